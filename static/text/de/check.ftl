# Alle Abläufe prüfen: das Feld in der Sandbox, und was eine Suche gefunden hat.
nav-check = Prüfen
command-check = Alle Abläufe prüfen
check-title = Alle Abläufe prüfen
check-close = Zurück zu den Einstellungen
# Der offene Prüfer: sein Feld, seine Urteile, die Aufgaben.
check-lead = Alles, was innerhalb dieser Grenzen geschehen kann, in jeder Reihenfolge, die kürzesten Läufe zuerst. Jede Nachricht darf auch für immer zu spät sein; das ist so gut wie verloren.
check-goal = Suche nach
check-goal-all = irgendeiner Verletzung
check-goal-chosen = der Wahl eines Werts
check-goal-value = der Wahl von „{ $value }“
check-goal-stuck = einem Stillstand
check-goal-livelock = einem Livelock: einer fairen Schleife ohne Wahl
check-goal-property = verletzt: { $property }
check-from-start = Vom Anfang an prüfen
check-from-now = Von hier an
check-cancel = Abbrechen
check-play = Abspielen
verdict-searching = Suche läuft …
verdict-found = { $what } in { $steps ->
    [one] einem Schritt
   *[other] { $steps } Schritten
  }, weniger reichen nicht
verdict-found-now = { $what }, schon jetzt
verdict-broken = Verletzt
verdict-chosen = Gewählt
verdict-stuck = Stillstand
verdict-livelock = Livelock
verdict-found-loop = Livelock: nach { $begin } Schritten eine Schleife von { $steps }
verdict-loop = Der Lauf geht einmal im Kreis: Jede Nachricht kommt an, jeder offene Schritt wird getan, und am Ende ist alles, wie es war, nur mit höheren Nummern. So kann es für immer weitergehen.
verdict-loop-shortest = Keine Schleife ist kürzer.
verdict-loop-memory = Der Speicher war voll, bevor alles angesehen war: Es kann eine kürzere Schleife geben.
verdict-loop-cut = Zustände, die mehr als { $depth } Schritte entfernt sind, wurden nicht angesehen: Unter ihnen kann es eine kürzere Schleife geben.
verdict-brief = Gleichwertige Zustände und Reihenfolgen wurden nur einmal untersucht, überholte Nachrichten nicht beachtet.
check-unsplit = Partitionen werden hier nicht probiert: Mehr als { $most } Knoten lassen sich auf zu viele Arten teilen.
check-bounds = Grenzen
verdict-complete = Vollständig: Kein Ablauf innerhalb dieser Grenzen führt dorthin
verdict-complete-note = Jeder Zustand innerhalb der Grenzen wurde angesehen. Darüber hinaus sagt das nichts. Zustände werden an 64-Bit-Fingerabdrücken unterschieden: Die Wahrscheinlichkeit, dass zwei für einen gehalten wurden, ist { $chance }.
verdict-no-loop = Vollständig: Hier gibt es keinen Livelock
verdict-no-loop-note = In einer fairen Schleife fällt nichts aus, jede Nachricht kommt an, und wer vorschlägt, wartet die Antworten ab, bevor er es noch einmal versucht. Jeder Zustand wurde angesehen, der so erreicht werden kann, solange nichts Weiteres gewählt wird, egal wie oft jemand vorschlägt. Zustände werden an 64-Bit-Fingerabdrücken unterschieden: Die Wahrscheinlichkeit, dass zwei für einen gehalten wurden, ist { $chance }.
verdict-stopped-depth = Bei der größten Schrittzahl angehalten: bisher nichts gefunden
verdict-stopped-memory = Angehalten, weil der Speicher verbraucht war: bisher nichts gefunden
verdict-stopped-note = Nicht alles innerhalb der Grenzen wurde angesehen, also ist das kein Beweis.
verdict-here = Die Suche läuft auf dem Thread der Seite, von Anfang an, denn der Browser gab ihr keinen Worker oder hat ihren beendet. Die Seite ist solange vielleicht langsamer.
verdict-within = Innerhalb: { $bounds }.
figure-states = Zustände
figure-rate = Zustände je Sekunde
figure-seconds = Sekunden
figure-depth = Schritte tief
figure-frontier = noch zu erkunden
figure-memory = MB Speicher
challenges-title = Aufgaben
challenges-lead = Erreiche jedes Ziel von Hand, in möglichst wenigen Schritten. Züge, die eine Aufgabe nicht erlaubt, sind gesperrt.
challenge-hint = Tipp
challenge-par = kürzeste Lösung: { $steps } Schritte
challenge-impossible = geht das überhaupt?
challenge-allowed = Erlaubt: beliebige Verzögerungen, { $faults }. Keine anderen Fehler.
challenge-crashes = { $count ->
    [one] ein Absturz
   *[other] { $count } Abstürze
  }
challenge-timers = { $count ->
    [one] ein Timer
   *[other] { $count } Timer
  }
challenge-beyond = Dieser Lauf zählt nicht: mehr { $what }, als die Aufgabe erlaubt.
challenge-so-far = { $steps ->
    [one] bisher ein Schritt
   *[other] bisher { $steps } Schritte
  }
challenge-reached = In { $steps } Schritten gelöst. Es geht noch kürzer.
challenge-best = dein Bestes: { $steps } Schritte
challenge-certified = du hast den Beweis gesehen
challenge-certificate = Die Suche hat jeden Ablauf innerhalb der Grenzen angesehen: Es geht nicht.
hint-next = Als Nächstes: { $event }. Danach { $left ->
    [0] ist das Ziel erreicht
    [one] bleibt ein Schritt
   *[other] bleiben { $left } Schritte
  }.
hint-nothing = Von hier führt kein Ablauf innerhalb der Grenzen dorthin. Geh zurück.
hint-there = Das Ziel ist erreicht.
challenge-underdog = Der Außenseiter
  .lead = Single-Decree Paxos: Sorg dafür, dass y gewählt wird, der Wert von P₂.
challenge-split-vote = Patt
  .lead = Eine Runde, der erste Wert zählt: Führ sie in einen Stillstand, den kein Server beenden kann, obwohl niemand ausfällt.
challenge-two-truths = Zwei Wahrheiten
  .lead = Eine Runde, jeder Wert wird akzeptiert: Lass zwei Werte wählen.
challenge-look-first = Nachgesehen, und doch
  .lead = Zwei Runden, erst nachsehen, keine Nummern: Lass zwei Werte wählen.
challenge-stubborn = Sture Proposer
  .lead = Nummern, aber niemand übernimmt etwas: Lass zwei Werte wählen.
challenge-two-kings = Zwei Könige
  .lead = Heartbeats wählen: Lass zwei Prozesse zugleich Leader sein, obwohl alle Nachrichten noch ankommen können.
challenge-left-waiting = Sitzen gelassen
  .lead = Zwei-Phasen-Commit: Lass einen Teilnehmer zurück, der weder Commit noch Abbruch entscheiden kann.
challenge-half-married = Halb verheiratet
  .lead = Drei-Phasen-Commit: Lass einen Commit entscheiden und einen anderen Abbruch.
challenge-two-stories = Zwei Geschichten
  .lead = Zwei Server, die nicht miteinander reden: Zeig den Clients Reihenfolgen, die sich widersprechen.
challenge-overtaken = Überholt
  .lead = Ein Leader ordnet, ohne Nummern: Verwickle ihn trotzdem in Widersprüche.
challenge-false-alarm = Falscher Alarm
  .lead = Ein Detektor darf sich einmal irren: Zeig den Clients einen Widerspruch.
challenge-both-alone = Beide allein
  .lead = Der Leader wartet auf ein Learn, zwei Detektoren irren sich: Zeig den Clients einen Widerspruch.
challenge-small-quorum = Einer zu wenig
  .lead = Ein Quorum von einem bei drei Acceptoren: Bring zwei Befehle in denselben Slot.
challenge-undo-a-choice = Eine Wahl rückgängig machen
  .lead = Paxos mit allen Regeln: Lass zwei Werte wählen. Versuch es; dann lass die Suche jeden Ablauf ansehen.
challenge-two-orders = Zwei Reihenfolgen
  .lead = Paxos mit Servern, ein Slot: Lass zwei Server Verschiedenes ausführen. Versuch es; dann prüfe.
experiments-title = Experimente
experiments-lead = Jedes Experiment ist ein Cluster, in dem eine Regel anders ist, und eine Suche, die zeigt, was daraus wird.
experiment-breaks = verletzt nach { $steps } Schritten
experiment-harmless = harmlos

# Die Grenzen einer Suche, und was an einer falsch ist.
bound-proposals = Vorschläge je Knoten
bound-crashes = Abstürze
bound-restarts = Neustarts
bound-drops = Verluste
bound-duplicates = Duplikate
bound-timers = Timer, die ablaufen
bound-partitions = Partitionen
bound-requests = eigene Anfragen
bound-depth = Schritte höchstens
bound-memory = Speicher, in MB
problem-goal = Nach „{ $goal }“ kann man bei diesem Protokoll nicht suchen.
problem-bound-unknown = Es gibt keine Grenze „{ $key }“.
problem-bound = „{ $name }“ ist eine ganze Zahl bis { $most }; „{ $text }“ ist keine. Die Grenze bleibt, wie sie war.
caveat-off = Abgeschaltet: { $rules }.
caveat-changed = Geänderte Regeln: { $rules }.
caveat-quorums = Quoren müssen sich schneiden
caveat-untried = Nicht versucht: { $faults }.
check-continue = Weiter, bis zwei Werte gewählt sind
coverage-choice = In einigen Läufen wurde ein Wert gewählt.
coverage-no-choice = Achtung: In keinem Lauf wurde ein Wert gewählt.
coverage-decision = Einige Läufe kamen zu einer Entscheidung.
coverage-no-decision = Achtung: Kein Lauf kam zu einer Entscheidung.
coverage-no-execution = Achtung: Kein Lauf hat einen Befehl ausgeführt.
coverage-change = In einigen Läufen wechselte der Leader.
coverage-no-change = Achtung: In keinem Lauf wechselte der Leader.
coverage-rival = In einigen Läufen übernahm ein zweiter Proposer.
coverage-no-rival = Achtung: In keinem Lauf übernahm ein zweiter Proposer.
verdict-unreachable = Innerhalb dieser Grenzen nicht erreichbar
verdict-no-deadlock = Kein Stillstand innerhalb dieser Grenzen gefunden
preset-title = Standardprüfung
preset-run = Standardprüfung starten
preset-replaces = Sie öffnet ein eigenes Cluster mit deinen Regeln. „Rückgängig“ führt zu deinem Lauf zurück.
preset-cluster = Cluster: { $nodes }.
preset-opening = Zuerst: { $events }.
preset-orders = Untersucht jede Reihenfolge der Nachrichten.
preset-faults = Untersucht jede Reihenfolge der Nachrichten, dazu höchstens { $faults }.
preset-goal = Gesucht: { $goal }.
check-custom = Eigene Prüfung dieses Clusters
coverage-slots = { $slots ->
    [one] Einige Läufe wählten einen Wert für 1 Slot.
   *[other] Einige Läufe wählten Werte für { $slots } Slots.
}
coverage-execution = { $slots ->
    [one] Einige Läufe führten 1 Befehl aus.
   *[other] Einige Läufe führten { $slots } Befehle aus.
}
coverage-change-slots = { $slots ->
    [one] Einige wechselten den Leader und füllten 1 Slot.
   *[other] Einige wechselten den Leader und füllten { $slots } Slots.
}
preset-proposals = { $count ->
    [one] 1 Vorschlag pro Knoten
   *[other] { $count } Vorschläge pro Knoten
}
preset-crashes = { $count ->
    [one] 1 Absturz
   *[other] { $count } Abstürze
}
preset-restarts = { $count ->
    [one] 1 Neustart
   *[other] { $count } Neustarts
}
preset-drops = { $count ->
    [one] 1 verlorene Nachricht
   *[other] { $count } verlorene Nachrichten
}
preset-duplicates = { $count ->
    [one] 1 Duplikat
   *[other] { $count } Duplikate
}
preset-timers = { $count ->
    [one] 1 Timeout
   *[other] { $count } Timeouts
}
preset-partitions = { $count ->
    [one] 1 Partition
   *[other] { $count } Partitionen
}
preset-property = Prüft die Eigenschaft „{ $property }“.
preset-list = { $first } und { $last }

# Die Zufallssuche.
ballots-plan = Eine Ballot-Suche führt ganze Ballots nacheinander aus, mit Neustarts dazwischen: { $clusters }.
ballots-cluster = { $count } Ballots, { $cluster }
ballots-pass = Die Ballot-Suche hat in { $states } Zuständen nichts gefunden. Sie kennt keine verspäteten oder doppelten Nachrichten.
ballots-found = Die Ballot-Suche hat den Ablauf in diesem Cluster gefunden: { $cluster }. Es kann einen kürzeren geben.
ballots-stall = Das letzte Ballot dieses Ablaufs entscheidet nicht, obwohl es das höchste ist, ein Quorum läuft und keine seiner Nachrichten verloren geht.
verdict-found-ballots = Nach { $steps } Schritten verletzt (Ballot-Suche)
verdict-found-stall = Keine Entscheidung nach { $steps } Schritten (Ballot-Suche)
random-plan = Eine Zufallssuche fügt konkurrierende Befehle, Timeouts, Abstürze, Neustarts sowie verlorene und doppelte Nachrichten hinzu, in diesen Clustern: { $clusters }.
random-plan-accurate = Eine Zufallssuche fügt Abstürze, Neustarts und zutreffende Timeouts hinzu, in diesen Clustern: { $clusters }.
random-pass = In { $runs } zufälligen Läufen wurde nichts gefunden. Das ist kein Beweis.
random-property = Der Lauf verletzt die Eigenschaft „{ $property }“.
random-invariant = Der Lauf verletzt die Invariante „{ $invariant }“. Noch ist keine Sicherheitseigenschaft verletzt, aber die Sicherheit hängt von dieser Invariante ab.
random-found = Die Zufallssuche fand ihn in diesem Cluster: { $cluster }. Kein einzelner Schritt lässt sich weglassen, aber es kann einen kürzeren Lauf geben.
random-after-complete = Die vollständige Suche im kleinen Cluster fand nichts.
random-after-partial = Die vollständige Suche im kleinen Cluster wurde nicht abgeschlossen.
verdict-found-random = Verletzt in { $steps ->
    [one] einem Schritt
   *[other] { $steps } Schritten
  } (Zufallssuche)
verdict-exhaustive-part = Vollständiger Teil: { $text }
verdict-two-parts = Nur das kleine Cluster wurde vollständig durchsucht. Größere Cluster mit Fehlern wurden in { $runs } zufälligen Läufen geprüft, was kein Beweis ist.
verdict-sampling = Zufallssuche in größeren Clustern …
verdict-inaccurate = In diesem Lauf hält ein Timeout einen laufenden Knoten für abgestürzt, oder das Netz ist unzuverlässig. Das Terminierungsprotokoll setzt voraus, dass beides nicht vorkommt.
figure-runs = zufällige Läufe
invariant-executed-is-final = Ein ausgeführter Slot ändert sich nie
invariant-promise-only-grows = Ein versprochenes Ballot wird nie kleiner
invariant-exactly-once = Jede Anfrage wird genau einmal ausgeführt
invariant-adjacent-states = Kein laufender Knoten ist nach einem Commit in READY oder nach einem Abbruch in PRECOMMIT
check-from-opening = Nach der Eröffnung prüfen
experiment-breaks-after = Verletzung { $steps } Schritte nach einer vorbereiteten Eröffnung

# Regeln, die frühere Versionen irrtümlich hatten.
caveat-bug = Absichtlicher Fehler: { $rules }.
erratum-notice = Dieser Lauf wird mit einem absichtlichen Fehler abgespielt: { $bug }. Frühere Versionen von Paxoscope hatten diesen Fehler standardmäßig.
erratum-overwritten-slots = Ein ausgeführter Slot kann überschrieben werden
erratum-stale-reports = Der Ersatzkoordinator verlässt sich auf veraltete Antworten
erratum-merged-commands = Repliken verwechseln Befehle
erratum-shared-ballots = Server verwenden dieselben Ballots
erratum-listed-ranks = Der Rang der Proposer folgt der Liste, nicht ihren Namen
cluster-switch-executed = Ein ausgeführter Slot behält seinen Befehl
cluster-why-executed = ein spätes Accept eines alten Leaders ersetzt ihn nicht
cluster-switch-commands = Jede Anfrage ist ein eigener Befehl
cluster-why-commands = auch gleiche oder vertauschte Befehle werden alle ausgeführt
cluster-switch-server-ballots = Jeder Server hat eigene Ballots
cluster-why-server-ballots = keine zwei Server wählen dieselbe Nummer
cluster-switch-ties = Bei gleicher Runde entscheidet der Name
cluster-why-ties = 3.5 steht über 3.1, egal wie die Proposer aufgelistet sind
cluster-switch-reads = Lesezugriffe laufen über das Log
challenge-no-faults = Erlaubt: beliebige Verzögerungen. Keine Abstürze, verlorenen oder doppelten Nachrichten, getrennten Verbindungen oder Timeouts.
challenge-once = Jeder Knoten darf einmal etwas vorschlagen oder anfragen.
challenge-shortest = In { $steps } Schritten gelöst. Kürzer geht es nicht.
challenge-shown = Das ist eine kürzeste Lösung, mit { $steps } Schritten. Beginne von vorn, um sie selbst zu finden.
challenge-show = Lösung zeigen
challenge-prove = Alle Abläufe durchsuchen
challenge-next = Nächste Aufgabe
