# Die Sprossen der Leiter: was jede ändert, was sie behebt und woran sie noch scheitert; und die Seite „Leiter“ neben dem Diagramm.

ladder-same = Derselbe Ablauf auf der nächsten Sprosse
ladder-above = Darüber: { $title }
ladder-below = Darunter: { $title }
ladder-refused = Schritt { $step }: { $event }
ladder-all-apply = Jeder Schritt ist auch dort möglich.
ladder-some-apply = { $count ->
    [one] Ein Schritt ist dort nicht möglich:
   *[other] { $count } Schritte sind dort nicht möglich:
}
ladder-go = Dort weitermachen
ladder-end = In dieser Richtung gibt es keine Sprosse.
ladder-too-long = Abläufe mit mehr als { $count } Schritten werden auf anderen Sprossen nicht versucht.
ladder-lead = Jede der neunzehn Sprossen ändert eine Sache an der Sprosse darunter. Steig sie der Reihe nach hinauf. Beispielläufe zeigen, was eine Sprosse behebt und woran sie noch scheitern kann: Geh sie durch, ändere sie und probiere sie auf der nächsten Sprosse aus.
ladder-slides = { $several ->
    [yes] Folien { $slides }
   *[no] Folie { $slides }
}
ladder-adds = Ändert
ladder-fixes = Behebt
ladder-breaks = Offenes Problem
ladder-messages = Neue Nachrichten
ladder-fields = Neuer Zustand
ladder-code = Was sich in den Regeln von { $title } ändert
ladder-try = Von Hand ausprobieren
rung-single-server-adds = Ein Server führt Anfragen in der Reihenfolge ihrer Ankunft aus und antwortet mit seinem neuen Zustand.
rung-single-server-fixes = Noch nichts. Das ist die Ausgangslage: Alle Clients sehen eine einzige Folge von Zuständen.
rung-single-server-breaks = Liveness: Ein einziger Absturz stoppt den Dienst. Frühere Antworten bleiben gültig.
rung-two-servers-adds = Ein zweiter Server führt denselben Code aus. Die beiden kommunizieren nicht.
rung-two-servers-fixes = Ein einzelner Absturz stoppt den Dienst nicht mehr: Der andere Server antwortet weiter.
rung-two-servers-breaks = Safety: Die Server erhalten zwei Anfragen in verschiedener Reihenfolge, und nach 4 Schritten sehen Clients widersprüchliche Zustände.
rung-send-accept-adds = Ein Server ist der Leader: Er entscheidet, welche Anfrage als Nächstes kommt, und sagt es dem Follower.
rung-send-accept-fixes = Server führen Anfragen in der Reihenfolge des Leaders aus, also dürfen sie in jeder Reihenfolge ankommen.
rung-send-accept-breaks = Auch Accepts können sich überholen, was Safety in 5 Schritten verletzt. Ein verlorenes Accept wird nie erneut gesendet.
rung-sequence-numbers-adds = Der Leader gibt jedem Accept eine Sequenznummer, aber der Follower prüft sie noch nicht.
rung-sequence-numbers-fixes = Noch nichts, aber ein Follower könnte die Reihenfolge jetzt an den Nachrichten ablesen.
rung-sequence-numbers-breaks = Dieselbe Verletzung in 5 Schritten, denn der Follower führt Accepts noch immer aus, wie sie ankommen.
rung-discard-adds = Ein Follower akzeptiert nur die nächste Sequenznummer und verwirft alles andere.
rung-discard-fixes = Accepts werden nie außer der Reihe ausgeführt, also durchläuft ein Follower dieselben Zustände wie der Leader.
rung-discard-breaks = Liveness: Nach einem verlorenen oder zu frühen Accept steckt ein Follower für immer fest.
rung-buffer-adds = Ein Follower puffert ein zu frühes Accept, bis dessen Sequenznummer an der Reihe ist.
rung-buffer-fixes = Ein Accept, das zu früh ankommt, geht nicht mehr verloren.
rung-buffer-breaks = Liveness: Ein verlorenes Accept hinterlässt eine Lücke, die nie gefüllt wird.
rung-retransmit-adds = Der Leader sendet jedes Accept erneut, bis der Follower es mit einem Learn bestätigt. (Zu frühe Accepts werden verworfen.)
rung-retransmit-fixes = Ein verlorenes oder verworfenes Accept wird erneut gesendet, also holt der Follower auf.
rung-retransmit-breaks = Liveness: Stürzt der Leader ab, werden keine Anfragen mehr geordnet.
rung-retrans-accept-adds = Der Leader ordnet die nächste Anfrage erst an, wenn er das Learn für die vorige hat.
rung-retrans-accept-fixes = Höchstens eine Anfrage ist zugleich in Arbeit, also können sich Accepts nicht überholen.
rung-retrans-accept-breaks = Liveness: Stürzt einer der beiden Server ab, werden keine Anfragen mehr geordnet.
rung-single-server-rule-adds = Ein Server, der den anderen für ausgefallen hält, macht allein weiter, zuerst mit dem, was er akzeptiert hat.
rung-single-server-rule-fixes = Ein Absturz beendet den Dienst nicht mehr: Wer übrig ist, braucht keine Antwort vom anderen.
rung-single-server-rule-breaks = Safety: Der Leader antwortet, sein Accept geht verloren, und er stürzt ab. Das dauert 5 Schritte, bei einem falschen Verdacht 4.
rung-wait-for-learn-adds = Der Leader führt eine Anfrage erst aus, wenn er das Learn dafür hat. (Zu frühe Accepts werden gepuffert.)
rung-wait-for-learn-fixes = Bevor ein Client ein Ergebnis sieht, hat der andere Server die Anfrage akzeptiert und führt sie vor jeder neuen aus.
rung-wait-for-learn-breaks = Split Brain in 4 Schritten, wenn beide Server einander zu Unrecht verdächtigen. Sicher, wenn sich die Ausfalldetektoren nie irren.
rung-wait-for-learn-3-adds = Ein dritter Server. Der Leader führt aus, sobald eine Mehrheit akzeptiert hat. Wer den Leader verdächtigt, übernimmt.
rung-wait-for-learn-3-fixes = Von zwei Seiten einer Partition hat nur eine die Mehrheit, also kommt nur eine voran.
rung-wait-for-learn-3-breaks = Liveness: Nach einem Absturz und einem falschen Verdacht blockieren zwei Anfragen einen Slot. Gilt das letzte Accept: unsicher in 7 Schritten.
rung-leader-names-adds = Um Leader zu werden, braucht ein Server Promises einer Mehrheit. Accepts und Learns tragen den Namen des Leaders.
rung-leader-names-fixes = Wer versprochen hat, ignoriert den alten Leader, also kann von zwei Leadern nur noch einer eine Mehrheit bekommen.
rung-leader-names-breaks = Unsicher in 9 Schritten: Der neue Leader weiß nicht, was ausgeführt wurde. Und den höchsten Namen kann niemand ablösen.
rung-round-numbers-adds = Ballots (Rundennummern) ersetzen die Namen. Jeder Server hat unendlich viele eigene und übernimmt mit einem höheren.
rung-round-numbers-fixes = Kein Server ist für immer unterlegen: Ein früherer Leader kann wieder führen.
rung-round-numbers-breaks = Weiter unsicher in 9 Schritten: Ein Promise meldet nicht, was in früheren Ballots akzeptiert wurde.
rung-leader-change-adds = Ein Promise meldet akzeptierte Anfragen und ihre Ballots. Der neue Leader sendet zuerst für jeden Slot die neueste erneut.
rung-leader-change-fixes = Jede Anfrage, die ausgeführt sein könnte, steht in mindestens einem Promise, also behält der neue Leader sie bei.
rung-leader-change-breaks = Safety gilt, aber Leader können einander immer wieder verdrängen, sodass nichts ausgeführt wird (Livelock).
rung-five-servers-adds = Zwei weitere Server; eine Mehrheit sind drei, also braucht der Leader zwei Learns.
rung-five-servers-fixes = Der Dienst übersteht zwei Abstürze statt einem: Die übrigen drei Server sind eine Mehrheit.
rung-five-servers-breaks = Unsicher in 11 Schritten: Ein Follower führt eine Anfrage aus, die nur 2 von 5 Servern akzeptiert haben.
rung-all-to-all-learn-adds = Jeder Server sendet Learns an alle anderen und führt erst aus, wenn er weiß, dass eine Mehrheit im selben Ballot akzeptiert hat.
rung-all-to-all-learn-fixes = Eine Anfrage wird erst ausgeführt, wenn eine Mehrheit sie in einem Ballot akzeptiert hat, also findet sie jeder spätere Leader.
rung-all-to-all-learn-breaks = Safety gilt, aber es kostet mehr Nachrichten, und Leader können einander endlos verdrängen.
rung-await-commit-adds = Learns gehen nur an den Leader, der die Anfrage ausführt und ein Commit sendet. Follower warten auf das Commit.
rung-await-commit-fixes = Dasselbe Problem mit weniger Nachrichten: Ein Commit sagt, dass eine Mehrheit im selben Ballot akzeptiert hat.
rung-await-commit-breaks = Safety gilt, aber Follower liegen eine Nachrichtenlaufzeit zurück, und Leader können einander endlos verdrängen.
rung-multi-paxos-adds = Alles zusammen auf drei Servern: Learns von allen an alle, Ballots und Promises, die akzeptierte Anfragen melden.
rung-multi-paxos-fixes = Nichts Neues. Ein Leader bittet einmal um Promises und braucht dann einen Umlauf je Anfrage.
rung-multi-paxos-breaks = Safety gilt, aber eine Mehrheit muss laufen, und Leader können einander endlos verdrängen.
rung-paxos-adds = Ein einziger Slot und anfangs kein Leader: Jede Instanz beginnt mit Prepare und Promise.
rung-paxos-fixes = Ein erster Leader wird nicht vorausgesetzt. Multi-Paxos führt eine solche Instanz je Slot aus.
rung-paxos-breaks = Safety gilt, aber Proposer können einander endlos verdrängen, und nur eine Anfrage wird ausgeführt.
