# Atomares Commit: Regeln und Quellen. $node ist der Knoten, der die Regel anwendet.
#
# Gray: Notes on Data Base Operating Systems, 1978. Skeen: Nonblocking Commit Protocols, 1981. Skeen und Stonebraker: A
# Formal Model of Crash Recovery in a Distributed System, 1983. Bernstein, Hadzilacos und Goodman: Concurrency Control and
# Recovery in Database Systems, 1987. Mohan, Lindsay und Obermarck: Transaction Management in R*, 1986.

rule-change-vote = { $node } wird mit { $value } stimmen
source-change-vote = Ein Teilnehmer darf seine Meinung ändern, bis er abgestimmt hat
rule-ask-for-votes = { $node } fragt jeden Teilnehmer, ob er zum Commit bereit ist, und wartet auf die Stimmen
source-ask-for-votes = Gray: Der Koordinator sammelt Stimmen, bevor er entscheidet
rule-vote-yes = { $node } schreibt READY ins Log, stimmt mit Ja und darf nicht mehr von sich aus abbrechen
source-vote-yes = Gray: Wer zustimmt, muss nach jedem Ausfall noch abschließen oder zurücknehmen können
rule-vote-no = { $node } stimmt mit Nein und bricht ab: Ohne dieses Ja ist für niemanden ein Commit möglich
source-vote-no = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-vote-aborted = { $node } hat schon abgebrochen und stimmt mit Nein
source-vote-aborted = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-vote-once = { $node } hat schon abgestimmt und tut es nicht noch einmal
source-vote-once = Bernstein, Hadzilacos und Goodman, Kapitel 7: Ein Teilnehmer stimmt einmal
rule-count-yes = { $node } hat { $have } von { $need } Ja-Stimmen und wartet auf die anderen
source-count-yes = Gray: Ein Commit braucht Einstimmigkeit
rule-decide-commit = { $node } hat alle { $need } Ja-Stimmen und schreibt COMMIT ins Log: Die Entscheidung ist endgültig
source-decide-commit = Gray: Der Moment der Entscheidung ist der Commit-Eintrag im Log des Koordinators
rule-decide-abort = { $node } schreibt ABORT ins Log: { $from } hat mit Nein gestimmt
source-decide-abort = Gray: Eine Ablehnung genügt
rule-late-vote = { $node } ignoriert die Stimme von { $from }: Die Abstimmung ist vorbei
source-late-vote = Gray: Nach der Entscheidung zählt keine Stimme
rule-send-pre-commit = { $node } hat alle { $need } Ja-Stimmen und sendet vor der Entscheidung pre-commit
source-send-pre-commit = Skeen: Kein Commit, solange noch jemand in READY sein kann
rule-take-pre-commit = { $node } erfährt, dass alle mit Ja gestimmt haben, und bestätigt das
source-take-pre-commit = Skeen: ein Zustand zwischen READY und COMMIT
rule-ignore-pre-commit = { $node } ist in { $state } und ignoriert das pre-commit
source-ignore-pre-commit = Skeen: Nur von READY geht es zu PRECOMMIT
rule-count-ack = { $node } hat { $have } von { $need } Bestätigungen
source-count-ack = Skeen: Alle müssen in PRECOMMIT sein, bevor es ein Commit gibt
rule-acks-suffice = { $node } hat alle { $need } Bestätigungen und schreibt COMMIT ins Log: Die Entscheidung ist endgültig
source-acks-suffice = Skeen: Alle sind in PRECOMMIT, also ist ein Commit erlaubt
rule-late-ack = { $node } ignoriert die Bestätigung von { $from }: Er wartet auf keine
source-late-ack = Skeen: Nach der Entscheidung zählt keine Bestätigung
rule-tell-decision = { $node } sagt jedem Teilnehmer: { $state }
source-tell-decision = Gray: Die Entscheidung wird mitgeteilt, sobald sie im Log steht
rule-obey-decision = { $node } erhält die Entscheidung { $state } von { $from } und wendet sie an
source-obey-decision = Gray: Teilnehmer tun, was entschieden wurde
rule-know-decision = { $node } kennt die Entscheidung schon: { $state }
source-know-decision = Bernstein, Hadzilacos und Goodman, Kapitel 7: Nachrichten können zweimal kommen
rule-keep-decision = { $node } erhält { $state }, hat aber schon { $kept } entschieden, und Entscheidungen sind endgültig
source-keep-decision = Bernstein, Hadzilacos und Goodman, Kapitel 7: Kein Prozess nimmt seine Entscheidung zurück (AC2)
rule-abort-unasked = { $node } wurde bis zum Timeout nicht um eine Stimme gebeten und bricht ab
source-abort-unasked = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-abort-unanswered = { $node } hat beim Timeout { $have } von { $need } Stimmen und bricht ab
source-abort-unanswered = Gray: Der Koordinator darf abbrechen, solange er sich nicht für Commit entschieden hat
rule-ask-around = { $node } darf nach dem Timeout nicht allein entscheiden und fragt die anderen nach der Entscheidung
source-ask-around = Bernstein, Hadzilacos und Goodman, Kapitel 7: das kooperative Terminierungsprotokoll
rule-abort-ready = { $node } hat zu lange in READY gewartet und bricht ab
source-abort-ready = Vereinfachtes Drei-Phasen-Commit: Ohne Nachfrage wird angenommen, dass niemand Commit entscheidet
rule-commit-pre-committed = { $node } hat zu lange in PRECOMMIT gewartet und entscheidet Commit
source-commit-pre-committed = Vereinfachtes Drei-Phasen-Commit: Ohne Nachfrage wird angenommen, dass alle laufenden Knoten in PRECOMMIT sind
rule-commit-unacknowledged = { $node } hat beim Timeout { $have } von { $need } Bestätigungen und entscheidet Commit
source-commit-unacknowledged = Skeen und Stonebraker: Wer schweigt, gilt als ausgefallen und fragt nach der Rückkehr
rule-abort-when-asked = { $node } bricht ab, als { $from } nach der Entscheidung fragt: Ohne die eigene Stimme kann es noch kein Commit geben
source-abort-when-asked = Bernstein, Hadzilacos und Goodman, Kapitel 7: das kooperative Terminierungsprotokoll
rule-tell-state = { $node } meldet { $from } den Zustand { $state }
source-tell-state = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer die Entscheidung kennt, sagt sie denen, die fragen
rule-tell-doubt = { $node } meldet { $from } den Zustand { $state } und kennt die Entscheidung auch nicht
source-tell-doubt = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer unsicher ist, kann niemandem helfen
rule-note-doubt = { $node } hört, dass { $from } in { $state } und ebenfalls im Ungewissen ist (bisher { $have } von { $need })
source-note-doubt = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer von keiner Entscheidung hört, bleibt blockiert
rule-stale-answer = { $node } ignoriert die Antwort von { $from }: Er fragt nicht mehr nach der Entscheidung
source-stale-answer = Bernstein, Hadzilacos und Goodman, Kapitel 7: Nachrichten können spät kommen
rule-presume-abort = { $node } findet keine Entscheidung im Log und bricht ab: Niemand kann von einem Commit gehört haben
source-presume-abort = Gray: ohne Commit-Eintrag kein Commit; Mohan, Lindsay und Obermarck: presumed abort
rule-recover-unvoted = { $node } findet kein Ja im Log und bricht ab
source-recover-unvoted = Gray: Wer nicht zugestimmt hat, darf ablehnen
rule-recover-decision = { $node } findet { $state } im Log
source-recover-decision = Gray: Eine Entscheidung übersteht jeden Absturz
rule-recover-in-doubt = { $node } findet im Log { $state }, aber keine Entscheidung, und fragt die anderen
source-recover-in-doubt = Bernstein, Hadzilacos und Goodman, Kapitel 7: Die anderen haben inzwischen vielleicht entschieden

# Was sonst nur von seinen Läufen gesagt wird.

event-begin = { $node } bittet um Stimmen
event-send-commit = { $node } sagt allen: Commit
event-send-abort = { $node } sagt allen: Abbruch
event-request-vote = { $node } soll mit { $value } stimmen
offer-begin = Um Stimmen bitten
offer-send-commit = Allen Commit sagen
offer-send-abort = Allen Abbruch sagen
field-log = Log
field-vote = Stimme
field-yes-votes = Stimmen
field-acks = Bestätigungen
field-undecided = unentschieden
timer-timeout = Timeout
broken-same-decision = { $a } hat { $first } entschieden und { $b } { $then }
broken-unanimous-commit = { $node } hat Commit entschieden, obwohl { $missing } nicht mit Ja gestimmt hatte
broken-non-blocking = { $nodes } { $count ->
    [one] wartet
   *[other] warten
} auf { $away }, { $absent ->
    [one] und dieser Knoten ist ausgefallen
   *[other] und diese Knoten sind ausgefallen
}
waiting-for-cut-off = { $nodes } { $count ->
    [one] wartet
   *[other] warten
} auf { $away }, ausgefallen oder abgeschnitten
decided-nothing = noch nichts entschieden
decided-commit = { $nodes }: COMMIT entschieden
decided-abort = { $nodes }: ABORT entschieden
decided-both = COMMIT und ABORT!
propose-vote = Wie dieser Teilnehmer stimmen soll
check-no-livelock-commit = Nach einem Livelock wird hier nicht gesucht: Es gibt nur einen Koordinator, ohne Konkurrenz. Suche stattdessen nach einem Stillstand.

help-kind-can-commit = bittet um eine Stimme (Drei-Phasen-Commit; beim Zwei-Phasen-Commit: prepare)
help-kind-vote = sagt ja oder nein
help-kind-pre-commit = sagt, dass alle mit Ja gestimmt haben (Drei-Phasen-Commit)
help-kind-ack = bestätigt ein pre-commit
help-kind-commit = meldet einen gewählten Befehl oder die Entscheidung für Commit
help-kind-abort = verkündet die Entscheidung für Abbruch
help-kind-inquire = fragt nach einem gewählten Befehl oder nach der Entscheidung
help-kind-state = meldet den Zustand des Absenders

cluster-coordinator = Koordinator
cluster-vote = { $name } stimmt
rule-poll-states = { $node } hat zu lange gewartet und fragt alle nach ihrem Zustand
source-poll-states = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-await-backup = { $node } wartet auf die Entscheidung, denn { $from } ist noch in Betrieb
source-await-backup = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-backup-aborts = { $node } übernimmt als Koordinator, findet keinen durchgehend laufenden Knoten in PRECOMMIT und bricht ab
source-backup-aborts = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-backup-pre-commits = { $node } koordiniert als erster laufender Knoten. Ein Knoten ist in PRECOMMIT, also folgt der Commit, sobald alle laufenden dort sind
source-backup-pre-commits = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-backup-counts-ack = { $node } erfährt, dass { $from } in PRECOMMIT ist
source-backup-counts-ack = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-backup-commits = { $node } entscheidet Commit: Alle, die als laufend gelten, sind in PRECOMMIT
source-backup-commits = Skeens Terminierungsprotokoll: Ein Ersatzkoordinator entscheidet nach den Zuständen der laufenden Knoten
rule-tell-recovering = { $node } meldet { $from } den Neustart in { $state }, ohne Entscheidung
source-tell-recovering = Drei-Phasen-Commit: Wiederanlauf nach einem Neustart
rule-commit-after-total-failure = { $node } entscheidet Commit: Alle sind ohne Entscheidung neu gestartet, und alle haben mit Ja gestimmt
source-commit-after-total-failure = Drei-Phasen-Commit: Wiederanlauf nach einem Neustart
cluster-termination = Terminierungsprotokoll
option-termination-no = keines (vereinfacht)
option-termination-yes = nach Skeen
rules-termination = Drei-Phasen-Commit mit Terminierung
blocked-with-all-up = Alle Knoten laufen und sind im Ungewissen, und keine Regel lässt { $nodes } entscheiden
option-termination-stale-reports = mit veralteten Antworten (ein Fehler)
rule-poll-afresh = { $node } übernimmt als erster laufender Knoten und fragt erneut nach den Zuständen, die sich geändert haben können
source-poll-afresh = Skeens Terminierungsprotokoll: erst einen Ersatzkoordinator wählen, dann die Zustände sammeln
rule-doubt-pre-commit = { $node } bleibt in READY und bittet { $from }, das pre-commit zu wiederholen: Ein Ersatz für { $from } könnte abgebrochen haben
source-doubt-pre-commit = Hier nötig, weil Nachrichten eines abgestürzten Knotens spät ankommen können, was Skeens Netz ausschließt
rule-repeat-pre-commit = { $node } ist noch Koordinator und wiederholt das pre-commit an { $from }
source-repeat-pre-commit = Hier nötig, weil Nachrichten eines abgestürzten Knotens spät ankommen können, was Skeens Netz ausschließt
