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
ladder-end = Auf dieser Seite gibt es keine Sprosse.
ladder-too-long = Abläufe mit mehr als { $count } Schritten werden auf anderen Sprossen nicht versucht.
ladder-lead = Neunzehn Sprossen, und jede ändert eines an der darunter. Steig sie eine nach der anderen hinauf: Was eine Sprosse behebt, und woran sie noch immer scheitert, ist ein Lauf, den du durchgehen, ändern und auf der nächsten Sprosse versuchen kannst.
ladder-slides = { $several ->
    [yes] Folien { $slides }
   *[no] Folie { $slides }
}
ladder-adds = Ändert
ladder-fixes = Behebt
ladder-breaks = Scheitert noch an
ladder-messages = Neue Nachrichten
ladder-fields = Neuer Zustand
ladder-code = Was sich in den Regeln von { $title } ändert
ladder-try = Von Hand ausprobieren
rung-single-server-adds = Ein Server führt Anfragen in der Reihenfolge aus, in der er sie hört, und antwortet mit dem Zustand, in dem er dann ist.
rung-single-server-fixes = Noch nichts: Hier steht die Leiter, ein Dienst, dessen Clients eine einzige Folge von Zuständen sehen.
rung-single-server-breaks = Liveness: ein Absturz, und niemand antwortet mehr. Was die Clients vorher sahen, bleibt wahr.
rung-two-servers-adds = Ein zweiter Server tut dasselbe wie der erste; die beiden reden nicht miteinander.
rung-two-servers-fixes = Ein Absturz beendete den Dienst; jetzt antwortet der Server weiter, der übrig ist.
rung-two-servers-breaks = Zwei Server hören zwei Anfragen in verschiedener Reihenfolge: 4 Schritte, und zwei Clients sehen Zustände, die nicht zueinander passen.
rung-send-accept-adds = Ein Server führt: Er entscheidet, welche Anfrage als Nächstes kommt, und sagt es dem anderen, der nur folgt.
rung-send-accept-fixes = Server führen nicht mehr aus, wie sie hören, also dürfen Anfragen in jeder Reihenfolge ankommen.
rung-send-accept-breaks = Auch Accepts können sich überholen: 5 Schritte bis zum Widerspruch. Ein verlorenes Accept wird nie ersetzt.
rung-sequence-numbers-adds = Der Leader nummeriert seine Accepts; niemand achtet auf die Nummern.
rung-sequence-numbers-fixes = Für sich allein nichts: Jetzt wäre die Reihenfolge an den Nachrichten abzulesen, wann immer sie ankommen.
rung-sequence-numbers-breaks = Dieselben 5 Schritte wie darunter, denn Follower führen noch immer aus, was zuerst ankommt.
rung-discard-adds = Ein Follower akzeptiert nur die Nummer, die an der Reihe ist, und wirft alles andere weg.
rung-discard-fixes = Ein Accept, das ein anderes überholt, wird nicht zuerst ausgeführt: Der Zustand eines Followers ist einer, in dem der Leader war.
rung-discard-breaks = Liveness: ein Accept, das verloren geht oder zu früh kommt, und ein Follower führt von da an nichts mehr aus.
rung-buffer-adds = Ein Follower hebt ein Accept, das zu früh kommt, auf, bis seine Nummer an der Reihe ist.
rung-buffer-fixes = Was zu früh kam, ist nicht verloren: Ein Follower, der es weggeworfen hätte, müsste ohne auskommen.
rung-buffer-breaks = Liveness: Ein verlorenes Accept hinterlässt eine Lücke, die nichts füllt.
rung-retransmit-adds = Ein Follower beantwortet Accepts mit einem Learn; bis dahin werden sie noch einmal geschickt. (Was zu früh kommt, wird weggeworfen.)
rung-retransmit-fixes = Ein Accept, das verloren ging oder weggeworfen wurde, kommt noch einmal, also holt ein Follower auf.
rung-retransmit-breaks = Liveness: ein Absturz des Leaders, und niemand ordnet mehr.
rung-retrans-accept-adds = Der Leader ordnet die nächste Anfrage erst nach dem Learn für die letzte an.
rung-retrans-accept-fixes = Kein Accept überholt mehr ein anderes, und höchstens eine Anfrage ist zugleich in Arbeit.
rung-retrans-accept-breaks = Liveness: ein Absturz eines der beiden Server, und nichts Neues wird angeordnet.
rung-single-server-rule-adds = Ein Server, der den anderen für ausgefallen hält, macht allein weiter, zuerst mit dem, was er akzeptiert hat.
rung-single-server-rule-fixes = Ein Absturz beendet den Dienst nicht mehr: Wer übrig ist, braucht keine Antwort vom anderen.
rung-single-server-rule-breaks = Der Leader antwortet, sein Accept geht verloren, er stürzt ab: 5 Schritte; nur 4, wenn sich der Ausfalldetektor irrt.
rung-wait-for-learn-adds = Der Leader führt erst nach dem Learn aus, was er angeordnet hat. (Frühe Accepts werden aufgehoben.)
rung-wait-for-learn-fixes = Bevor ein Client sehen kann, was der Leader tat, hat der andere Server es akzeptiert und wird es zuerst tun.
rung-wait-for-learn-breaks = Zwei Server, die sich irrtümlich für ausgefallen halten: 4 Schritte. Mit genauen Detektoren: nichts.
rung-wait-for-learn-3-adds = Ein dritter Server: Eine Mehrheit muss akzeptiert haben, bevor der Leader ausführt. Wer den Leader verdächtigt, führt.
rung-wait-for-learn-3-fixes = Von zwei Seiten einer Partition hat nur eine die Mehrheit, also kommt nur eine voran.
rung-wait-for-learn-3-breaks = Liveness: ein Absturz und ein falscher Alarm, und zwei Anfragen blockieren eine Nummer. Gilt das letzte Accept: unsicher in 7 Schritten.
rung-leader-names-adds = Um zu führen, bittet ein Server eine Mehrheit um Promises; Accepts und Learns tragen den Namen des Leaders.
rung-leader-names-fixes = Wer versprochen hat, ignoriert den alten Leader, also kann von zwei Leadern nur noch einer eine Mehrheit bekommen.
rung-leader-names-breaks = Der neue Leader weiß nicht, was ausgeführt wurde: 9 Schritte. Und nachdem der letzte Name geführt hat, kann es niemand mehr.
rung-round-numbers-adds = Runden statt Namen: Jeder Server hat unendlich viele eigene und übernimmt mit einer höheren.
rung-round-numbers-fixes = Niemand ist für immer überholt: Ein Server, der schon geführt hat, kann wieder führen.
rung-round-numbers-breaks = Wie darunter, 9 Schritte: Ein Promise sagt dem neuen Leader nicht, was in früheren Runden akzeptiert wurde.
rung-leader-change-adds = Ein Promise sagt, was in welcher Runde akzeptiert wurde; der neue Leader schickt zuerst das Letzte davon noch einmal.
rung-leader-change-fixes = Was vielleicht ausgeführt ist, hat jemand akzeptiert, der jetzt verspricht, also macht der neue Leader damit weiter.
rung-leader-change-breaks = Keine Verletzung: Schlimmstenfalls überbieten sich Leader immer weiter, und nichts wird ausgeführt.
rung-five-servers-adds = Zwei weitere Server; eine Mehrheit sind drei, also braucht der Leader zwei Learns.
rung-five-servers-fixes = Zwei Server dürfen abstürzen statt einem, und drei bleiben, die eine Mehrheit sind.
rung-five-servers-breaks = Ein Follower führt bei einem Accept aus, von dem nur 2 von 5 wissen: 11 Schritte bis zum Widerspruch.
rung-all-to-all-learn-adds = Alle schicken allen Learns und führen erst aus, wenn bekannt ist, dass eine Mehrheit in derselben Runde akzeptiert hat.
rung-all-to-all-learn-fixes = Niemand führt aus, was keine Mehrheit in einer Runde akzeptiert hat: Jeder spätere Leader hört davon.
rung-all-to-all-learn-breaks = Keine Verletzung: Es kostet mehr Nachrichten, und Leader können sich für immer überbieten.
rung-await-commit-adds = Stattdessen gehen Learns nur an den Leader, der mit einem Commit sagt, dass er ausgeführt hat; darauf warten die anderen.
rung-await-commit-fixes = Dasselbe Problem mit weniger Nachrichten: Ein Commit sagt, dass eine Mehrheit in derselben Runde akzeptiert hat.
rung-await-commit-breaks = Keine Verletzung: Follower sind eine Nachricht später dran, und Leader können sich für immer überbieten.
rung-multi-paxos-adds = Alles zusammen, mit drei Servern: Learns an alle, Runden, Promises, die Akzeptiertes melden.
rung-multi-paxos-fixes = Nichts Neues zu beheben: Ein Leader bittet einmal um Promises und braucht dann je Anfrage einen Austausch.
rung-multi-paxos-breaks = Keine Verletzung: Eine Mehrheit muss laufen, und Leader können sich für immer überbieten.
rung-paxos-adds = Eine einzige Nummer, und anfangs führt niemand: Jede Instanz beginnt mit Prepare und Promise.
rung-paxos-fixes = Kein Leader wird vorausgesetzt: Multi-Paxos ist das hier, einmal für jede Nummer.
rung-paxos-breaks = Keine Verletzung: Proposer können sich für immer überbieten, und nur eine Anfrage wird ausgeführt.
