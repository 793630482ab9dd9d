# Alle Abläufe prüfen: das Feld in der Sandbox, und was eine Suche gefunden hat.
nav-check = Prüfen
command-check = Alle Abläufe prüfen
check-title = Alle Abläufe prüfen
check-close = Zurück zu den Einstellungen
# Der offene Prüfer: sein Feld, seine Urteile, die Aufgaben.
check-lead = Durchsucht jeden Ablauf innerhalb dieser Grenzen, die kürzesten Läufe zuerst. Jede Nachricht darf sich für immer verspäten, was einem Verlust gleichkommt.
check-goal = Suche nach
check-goal-all = irgendeiner Verletzung
check-goal-chosen = der Wahl eines Werts
check-goal-value = der Wahl von „{ $value }“
check-goal-stuck = einem Stillstand
check-goal-livelock = einem Livelock: einer fairen Schleife ohne Wahl
check-goal-property = Verletzung: { $property }
check-from-start = Vom Anfang an prüfen
check-from-now = Von hier an
check-cancel = Abbrechen
check-play = Abspielen
verdict-searching = Suche läuft …
verdict-found = { $what } in { $steps ->
    [one] einem Schritt
   *[other] { $steps } Schritten
  } (kürzester Lauf)
verdict-found-now = { $what }, schon jetzt
verdict-after-opening = Die Schritte vor dem Beginn der Suche sind nicht mitgezählt.
verdict-broken = Verletzt
verdict-chosen = Gewählt
verdict-stuck = Stillstand
verdict-livelock = Livelock
verdict-found-loop = Livelock: nach { $begin } Schritten eine Schleife von { $steps }
verdict-loop = Der Lauf zeigt einen Durchgang der Schleife. Jede Nachricht kommt an, jeder mögliche Schritt wird ausgeführt, und das System kehrt mit höheren Ballots in denselben Zustand zurück. Die Schleife kann sich also endlos wiederholen.
verdict-loop-shortest = Keine Schleife ist kürzer.
verdict-loop-memory = Die Suche hat ihre Speichergrenze erreicht. Es kann also eine kürzere Schleife geben.
verdict-loop-cut = Zustände, die mehr als { $depth } Schritte entfernt sind, wurden nicht untersucht. Es kann also eine kürzere Schleife geben.
verdict-brief = Gleichwertige Zustände und Reihenfolgen wurden nur einmal untersucht, überholte Nachrichten nicht beachtet.
check-unsplit = Partitionen werden nicht untersucht: Mehr als { $most } Knoten lassen sich auf zu viele Arten teilen.
check-bounds = Grenzen
verdict-complete = Keine Verletzung innerhalb dieser Grenzen gefunden
verdict-complete-note = Jeder Zustand innerhalb der Grenzen wurde untersucht; darüber hinaus gilt das Ergebnis nicht. Zustände werden anhand von 64-Bit-Fingerabdrücken verglichen. Die Wahrscheinlichkeit einer Kollision ist { $chance }.
verdict-no-loop = Vollständig: Hier gibt es keinen Livelock
verdict-no-loop-note = In einer fairen Schleife fällt nichts aus, jede Nachricht kommt an, und ein Proposer wartet die Antworten ab, bevor er es erneut versucht. Die Suche hat jeden Zustand untersucht, der so erreichbar ist, ohne dass ein neuer Wert gewählt wird, bei beliebig vielen Vorschlägen. Zustände werden anhand von 64-Bit-Fingerabdrücken verglichen. Die Wahrscheinlichkeit einer Kollision ist { $chance }.
verdict-stopped-depth = An der Schrittgrenze angehalten: bisher nichts gefunden
verdict-stopped-memory = An der Speichergrenze angehalten: bisher nichts gefunden
verdict-stopped-note = Einige Zustände innerhalb der Grenzen wurden nicht untersucht, also ist das kein Beweis.
verdict-here = Der Hintergrund-Worker des Browsers ist nicht verfügbar oder wurde beendet. Die Suche läuft deshalb von vorn im Haupt-Thread. Bis sie endet, reagiert die Seite vielleicht langsam.
slow-check-pending = Die optimierte Seite wird noch gebaut; das dauert einige Minuten. Bis dahin brauchen Prüfungen etwa fünfmal so lange, bei gleichem Ergebnis.
slow-check-ready = Die optimierte Seite ist fertig. Diese Prüfung läuft langsam weiter; nach Abbrechen und erneutem Start läuft sie mit voller Geschwindigkeit.
slow-check-unavailable = Diese Seite wurde ohne Optimierung gebaut. Prüfungen brauchen daher etwa fünfmal so lange, bei gleichem Ergebnis.
verdict-within = Innerhalb: { $bounds }.
figure-states = Zustände
figure-rate = Zustände je Sekunde
figure-seconds = Sekunden
figure-depth = Schritte tief
figure-frontier = noch zu erkunden
figure-memory = MB Speicher
challenges-title = Aufgaben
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
challenge-best = dein Rekord: { $steps } Schritte
challenge-certified = du hast den Beweis gesehen
challenge-certificate = Der Checker hat jeden Ablauf innerhalb der Grenzen untersucht: Das Ziel ist unerreichbar.
hint-next = Als Nächstes: { $event }. Danach { $left ->
    [0] ist das Ziel erreicht
    [one] bleibt ein Schritt
   *[other] bleiben { $left } Schritte
  }.
hint-nothing = Von hier führt kein Ablauf innerhalb der Grenzen zum Ziel. Geh zurück.
hint-there = Das Ziel ist erreicht.
challenge-underdog = Der Außenseiter
  .lead = Paxos für einen Wert: Sorg dafür, dass y gewählt wird, der Wert von P₂.
challenge-split-vote = Patt
  .lead = Server stimmen nur für den ersten Wert: Erreiche einen Stillstand, ohne dass etwas ausfällt.
challenge-two-truths = Zwei Wahrheiten
  .lead = Server stimmen für jeden Wert: Sorg dafür, dass zwei Werte gewählt werden.
challenge-look-first = Prüfen, dann handeln
  .lead = Proposer sehen erst nach, haben aber keine Ballots: Sorg dafür, dass zwei Werte gewählt werden.
challenge-stubborn = Sture Proposer
  .lead = Proposer haben Ballots, übernehmen aber nie einen Wert: Sorg dafür, dass zwei Werte gewählt werden.
challenge-two-kings = Zwei Könige
  .lead = Wahl durch Heartbeats: Erreiche zwei Leader zugleich, ohne eine Nachricht zu verlieren.
challenge-left-waiting = Sitzen gelassen
  .lead = Zwei-Phasen-Commit: Lass einen Teilnehmer zurück, der weder Commit noch Abbruch entscheiden kann.
challenge-half-married = Halb verheiratet
  .lead = Drei-Phasen-Commit: Bring einen Knoten zum Commit und einen anderen zum Abbruch.
challenge-two-stories = Zwei Geschichten
  .lead = Zwei unabhängige Server: Lass die Clients widersprüchliche Reihenfolgen sehen.
challenge-overtaken = Überholt
  .lead = Ein Leader ohne Sequenznummern: Erzeuge trotzdem einen Widerspruch.
challenge-false-alarm = Falscher Alarm
  .lead = Ein Ausfalldetektor darf sich einmal irren: Lass die Clients widersprüchliche Zustände sehen.
challenge-both-alone = Beide allein
  .lead = Der Leader wartet auf ein Learn, aber zwei Ausfalldetektoren irren sich: Lass die Clients widersprüchliche Zustände sehen.
challenge-small-quorum = Einer zu wenig
  .lead = Einer von drei Acceptoren genügt als Quorum: Bring zwei Befehle in denselben Slot.
challenge-undo-a-choice = Eine Wahl rückgängig machen
  .lead = Paxos mit allen Regeln: Sorg dafür, dass zwei Werte gewählt werden. Versuch es, und lass dann den Checker jeden Ablauf durchsuchen.
challenge-two-orders = Zwei Reihenfolgen
  .lead = Paxos mit einem Slot: Lass zwei Server verschiedene Anfragen ausführen. Versuch es, und starte dann den Checker.
experiments-title = Experimente
experiment-breaks = verletzt nach { $steps } Schritten
experiment-harmless = harmlos

# Die Grenzen einer Suche, und was an einer falsch ist.
bound-proposals = Vorschläge je Knoten
bound-crashes = Abstürze
bound-restarts = Neustarts
bound-drops = Verluste
bound-duplicates = Duplikate
bound-timers = Timeouts
bound-partitions = Partitionen
bound-requests = eigene Anfragen
bound-depth = Schritte höchstens
bound-memory = Speicher, in MB
problem-goal = Nach „{ $goal }“ kann man bei diesem Protokoll nicht suchen.
problem-bound-unknown = Es gibt keine Grenze „{ $key }“.
problem-bound = „{ $name }“ muss eine ganze Zahl bis { $most } sein, nicht „{ $text }“. Die Grenze bleibt unverändert.
caveat-off = Abgeschaltet: { $rules }.
caveat-changed = Geänderte Regeln: { $rules }.
unsafe-notice = Absichtlich unsicher: { $reasons }.
unsafe-off = Die Regel „{ $rule }“ ist ausgeschaltet
unsafe-set = Eine Regel lautet jetzt „{ $setting }: { $option }“
unsafe-bug = { $bug }
unsafe-quorums = Zwei Quoren müssen sich nicht schneiden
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
preset-scope = Was durchsucht wird
preset-run = Standardprüfung starten
preset-replaces = Sie öffnet einen eigenen Cluster mit deinen Regeln. „Rückgängig“ führt zu deinem Lauf zurück.
preset-cluster = Cluster: { $nodes }.
preset-opening = Zuerst: { $events }.
preset-orders = Untersucht jede Reihenfolge der Nachrichten.
preset-faults = Untersucht jede Reihenfolge der Nachrichten, dazu höchstens { $faults }.
preset-goal = Sucht nach { $goal }.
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
ballots-found = Die Ballot-Suche hat den Lauf in diesem Cluster gefunden: { $cluster }. Es kann einen kürzeren geben.
ballots-stall = Das letzte Ballot dieses Laufs entscheidet nicht, obwohl es das höchste ist, ein Quorum läuft und keine seiner Nachrichten verloren geht.
verdict-found-ballots = Nach { $steps } Schritten verletzt (Ballot-Suche)
verdict-found-stall = Keine Entscheidung nach { $steps } Schritten (Ballot-Suche)
random-plan = Eine Zufallssuche fügt konkurrierende Befehle, Timeouts, Abstürze, Neustarts sowie verlorene und doppelte Nachrichten hinzu, in diesen Clustern: { $clusters }.
random-plan-accurate = Eine Zufallssuche fügt Abstürze, Neustarts und zutreffende Timeouts hinzu, in diesen Clustern: { $clusters }.
random-plan-variants = Einige längere Läufe probieren die anderen Einstellungen aus, die Lektionen verwenden.
random-pass = In { $runs } zufälligen Läufen wurde nichts gefunden. Das ist kein Beweis.
random-property = Der Lauf verletzt die Eigenschaft „{ $property }“.
random-invariant = Der Lauf verletzt die Invariante „{ $invariant }“. Noch ist keine Safety-Eigenschaft verletzt, aber Safety hängt von dieser Invariante ab.
random-found = Die Zufallssuche fand ihn in diesem Cluster: { $cluster }. Kein einzelner Schritt lässt sich weglassen, aber es kann einen kürzeren Lauf geben.
random-after-complete = Die vollständige Suche im kleinen Cluster fand nichts.
random-after-partial = Die vollständige Suche im kleinen Cluster wurde nicht abgeschlossen.
verdict-found-random = Verletzt in { $steps ->
    [one] einem Schritt
   *[other] { $steps } Schritten
  } (Zufallssuche)
verdict-exhaustive-part = Vollständiger Teil: { $text }
verdict-two-parts = Nur der kleine Cluster wurde vollständig durchsucht. Größere Cluster mit Fehlern wurden in { $runs } zufälligen Läufen geprüft, was kein Beweis ist.
verdict-sampling = Zufallssuche in größeren Clustern …
verdict-inaccurate = In diesem Lauf hält ein Timeout einen laufenden Knoten für abgestürzt, oder das Netz ist unzuverlässig. Das Terminierungsprotokoll setzt voraus, dass beides nicht vorkommt.
figure-runs = zufällige Läufe
invariant-executed-is-final = Ein ausgeführter Slot ändert sich nie
invariant-promise-only-grows = Ein versprochenes Ballot wird nie kleiner
invariant-exactly-once = Jede Anfrage wird genau einmal ausgeführt
invariant-known-configuration = Ein Slot wird nur der Konfiguration vorgeschlagen, die das Log ihm zuweist
invariant-adjacent-states = Kein laufender Knoten ist nach einem Commit in READY oder nach einem Abbruch in PRECOMMIT
check-from-opening = Ab der Eröffnung prüfen
experiment-breaks-after = Verletzung { $steps } Schritte nach einer vorbereiteten Eröffnung

# Regeln, die frühere Versionen irrtümlich hatten.
caveat-bug = Absichtlicher Fehler: { $rules }.
erratum-notice = Dieser Lauf wird mit einem absichtlichen Fehler abgespielt: { $bug }. Frühere Versionen von Paxoscope hatten diesen Fehler standardmäßig.
erratum-overwritten-slots = Ein ausgeführter Slot kann überschrieben werden
erratum-stale-reports = Der Ersatzkoordinator verlässt sich auf veraltete Antworten
erratum-merged-commands = Replikate verwechseln Befehle
erratum-shared-ballots = Server verwenden dieselben Ballots
erratum-listed-ranks = Der Rang der Proposer folgt der Liste, nicht ihren Namen
cluster-switch-executed = Ein ausgeführter Slot behält seinen Befehl
cluster-why-executed = ein spätes Accept eines alten Leaders ersetzt ihn nicht
cluster-switch-commands = Jede Anfrage ist ein eigener Befehl
cluster-why-commands = auch gleiche oder vertauschte Befehle werden alle ausgeführt
cluster-switch-server-ballots = Jeder Server hat eigene Ballots
cluster-why-server-ballots = keine zwei Server wählen dasselbe Ballot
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
cluster-why-reads = eine lokale Kopie kann veraltet sein
erratum-remembered-start = Ein gelöschter Server erinnert sich an die erste Wahl
erratum-logged-reads = Lesezugriffe laufen über das Log, obwohl sie lokal sein sollen
erratum-reused-slots = ein Leader kann in einem Slot, den er gelernt hat, einen anderen Befehl vorschlagen
erratum-lapsing-leases = ein Lease verfällt vor seiner Erneuerung und hat keinen Spielraum für eine langsame Uhr
erratum-forgotten-slots = ein neu gestartetes Replikat fragt nicht nach den Slots, die es vergessen hat
erratum-ignored-heartbeats = Ein Server mit höherem Ballot kann eine Rekonfiguration für immer verpassen
random-plan-progress = Um den Fortschritt zu prüfen, enden in manchen Läufen die Fehler, und ein Quorum bleibt: Jede Anfrage muss beantwortet werden, und jeder laufende Server muss aufholen.
random-no-progress = Nach diesem Lauf ist ein Quorum verbunden, und es gibt keine Fehler mehr. Trotzdem wird bei fairem Ablauf eine wartende oder neue Anfrage nicht bedient, oder ein laufender Server holt nicht auf.
random-found-stall = Die Zufallssuche fand ihn mit { $cluster }. Es kann einen kürzeren Lauf geben.
verdict-found-no-progress = Kein Fortschritt nach Schritt { $steps } (Zufallssuche)
verdict-vacuous = Ohne Aussage: In diesen Grenzen kann nichts entschieden werden
verdict-vacuous-note = Erhöhe die Grenze „{ $bound }“ oder starte die Standardprüfung.
verdict-no-work = Kein Proposer will einen Wert, und kein Client hat eine Anfrage.
invariant-one-value-per-ballot = Ein Ballot hat nur einen Wert
invariant-promise-reports-vote = Ein Versprechen meldet die letzte Stimme
invariant-no-vote-below-promise = Kein Akzeptor stimmt unter seinem Versprechen
