# Der Code von Studierenden: was ein Schritt getan hat. $node ist der ausführende Knoten.

rule-script-propose = { $node } erhält Ballot { $n } und den Wert { $value }
source-script-propose = Die Umgebung ruft on_propose mit einem unbenutzten Ballot auf
rule-script-prepare = { $node } sendet Prepare { $n }
source-script-prepare = Paxos Made Simple §2.2, Phase 1a
rule-script-promise = { $node } verspricht Ballot { $n } und meldet keine Stimme
source-script-promise = Paxos Made Simple §2.2, Phase 1b
rule-script-report = { $node } verspricht Ballot { $n } und meldet die Stimme { $vote }
source-script-report = Paxos Made Simple §2.2, Phase 1b
rule-script-accept = { $node } sendet Accept { $proposal }
source-script-accept = Paxos Made Simple §2.2, Phase 2a
rule-script-accepted = { $node } sendet Accepted { $proposal }
source-script-accepted = Paxos Made Simple §2.2, Phase 2b
rule-script-decide = { $node } entscheidet { $value }
source-script-decide = Der Code ruft decide auf
rule-script-print = { $node } gibt „{ $text }“ aus
source-script-print = Der Code ruft print auf
rule-script-update = { $node } ändert seinen Zustand und sendet nichts
source-script-update = Der Code verändert this
rule-script-ignore = { $node } tut nichts
source-script-ignore = Der Code verändert this nicht und sendet keine Nachricht
rule-script-fail = { $node } bricht mit einem Fehler ab
source-script-fail = Ein fehlgeschlagener Schritt hat keine Wirkung
rule-script-halted = { $node } ist nach einem Fehler stehen geblieben und tut nichts
source-script-halted = Absturz und Neustart löschen den Fehler
rule-script-unsent = { $node } erzeugt eine Nachricht, ohne sie zu senden
source-script-unsent = Eine Nachricht muss an send oder broadcast übergeben werden
