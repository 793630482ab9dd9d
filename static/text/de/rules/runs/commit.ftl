# Atomares Commit: Regeln und Quellen. $node ist der Knoten, der die Regel anwendet.
#
# Gray: Notes on Data Base Operating Systems, 1978. Skeen: Nonblocking Commit Protocols, 1981. Skeen und Stonebraker: A
# Formal Model of Crash Recovery in a Distributed System, 1983. Bernstein, Hadzilacos und Goodman: Concurrency Control and
# Recovery in Database Systems, 1987. Mohan, Lindsay und Obermarck: Transaction Management in R*, 1986.

rule-change-vote = { $node } wird mit { $value } stimmen
source-change-vote = Ein Teilnehmer darf stimmen, wie er mag, bis er gestimmt hat
rule-ask-for-votes = { $node } fragt jeden Teilnehmer, ob er zum Commit bereit ist, und wartet auf die Stimmen
source-ask-for-votes = Gray: Der Koordinator fragt erst und entscheidet danach
rule-vote-yes = { $node } stimmt mit Ja: Im Log steht READY, und ab jetzt ist kein eigenmächtiger Abbruch mehr erlaubt
source-vote-yes = Gray: Wer zustimmt, muss abschließen und zurücknehmen können, was auch ausfällt
rule-vote-no = { $node } stimmt mit Nein und bricht ab: Ohne dieses Ja ist für niemanden ein Commit möglich
source-vote-no = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-vote-aborted = { $node } stimmt mit Nein: hat schon abgebrochen
source-vote-aborted = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-vote-once = { $node } hat gestimmt und stimmt nicht noch einmal
source-vote-once = Bernstein, Hadzilacos und Goodman, Kapitel 7: Ein Teilnehmer stimmt einmal
rule-count-yes = { $node } hat { $have } von { $need } Ja-Stimmen und wartet auf die anderen
source-count-yes = Gray: Ein Commit braucht jede Stimme
rule-decide-commit = { $node } hat alle { $need } Ja-Stimmen und schreibt COMMIT ins Log: Es ist entschieden
source-decide-commit = Gray: Der Moment der Entscheidung ist der Commit-Eintrag im Log des Koordinators
rule-decide-abort = { $node } schreibt ABORT ins Log: { $from } hat mit Nein gestimmt
source-decide-abort = Gray: Eine Ablehnung genügt
rule-late-vote = { $node } braucht die Stimme von { $from } nicht mehr
source-late-vote = Gray: Nach der Entscheidung zählt keine Stimme
rule-send-pre-commit = { $node } hat alle { $need } Ja-Stimmen und sagt das allen, noch vor der Entscheidung
source-send-pre-commit = Skeen: Kein Commit, solange noch jemand in READY sein kann
rule-take-pre-commit = { $node } weiß, dass alle mit Ja gestimmt haben, und bestätigt das
source-take-pre-commit = Skeen: ein Zustand zwischen READY und COMMIT
rule-ignore-pre-commit = { $node } ist in { $state } und kann mit einem pre-commit nichts anfangen
source-ignore-pre-commit = Skeen: Nur von READY geht es zu PRECOMMIT
rule-count-ack = { $node } hat { $have } von { $need } Bestätigungen
source-count-ack = Skeen: Alle sollen in PRECOMMIT sein, bevor es ein Commit gibt
rule-acks-suffice = { $node } hat alle { $need } Bestätigungen und schreibt COMMIT ins Log: Es ist entschieden
source-acks-suffice = Skeen: Alle sind in PRECOMMIT, also ist ein Commit erlaubt
rule-late-ack = { $node } braucht die Bestätigung von { $from } nicht mehr
source-late-ack = Skeen: Nach der Entscheidung zählt keine Bestätigung
rule-tell-decision = { $node } sagt jedem Teilnehmer: { $state }
source-tell-decision = Gray: Die Entscheidung wird mitgeteilt, sobald sie im Log steht
rule-obey-decision = { $node } hört { $state } von { $from } und endet damit
source-obey-decision = Gray: Teilnehmer tun, was entschieden wurde
rule-know-decision = { $node } weiß schon: { $state }
source-know-decision = Bernstein, Hadzilacos und Goodman, Kapitel 7: Nachrichten können zweimal kommen
rule-keep-decision = { $node } hört { $state }, hat aber { $kept } entschieden, und eine Entscheidung ist nicht zurückzunehmen
source-keep-decision = Bernstein, Hadzilacos und Goodman, Kapitel 7: Kein Prozess nimmt seine Entscheidung zurück (AC2)
rule-abort-unasked = { $node } hat zu lange darauf gewartet, gefragt zu werden, und bricht ab: gestimmt ist noch nicht
source-abort-unasked = Gray: Jeder Teilnehmer darf ablehnen, bevor er zugestimmt hat
rule-abort-unanswered = { $node } hat zu lange auf Stimmen gewartet, hat { $have } von { $need }, und bricht ab
source-abort-unanswered = Gray: Der Koordinator darf abbrechen, solange er sich nicht für Commit entschieden hat
rule-ask-around = { $node } hat zu lange gewartet und darf nicht allein entscheiden: fragt alle nach der Entscheidung
source-ask-around = Bernstein, Hadzilacos und Goodman, Kapitel 7: das kooperative Terminierungsprotokoll
rule-abort-ready = { $node } hat zu lange in READY gewartet und bricht ab
source-abort-ready = Vereinfachtes Drei-Phasen-Commit: Ohne Nachfrage wird angenommen, dass niemand Commit entscheidet
rule-commit-pre-committed = { $node } hat zu lange in PRECOMMIT gewartet und entscheidet Commit
source-commit-pre-committed = Vereinfachtes Drei-Phasen-Commit: Ohne Nachfrage wird angenommen, dass alle laufenden Knoten in PRECOMMIT sind
rule-commit-unacknowledged = { $node } hat zu lange auf Bestätigungen gewartet, hat { $have } von { $need }, und entscheidet Commit
source-commit-unacknowledged = Skeen und Stonebraker: Wer schweigt, gilt als ausgefallen und fragt nach der Rückkehr
rule-abort-when-asked = { $node } bricht ab, weil { $from } fragt: gestimmt ist noch nicht, also kann es nirgends ein Commit geben
source-abort-when-asked = Bernstein, Hadzilacos und Goodman, Kapitel 7: das kooperative Terminierungsprotokoll
rule-tell-state = { $node } sagt { $from }, in { $state } zu sein
source-tell-state = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer die Entscheidung kennt, sagt sie denen, die fragen
rule-tell-doubt = { $node } sagt { $from }, in { $state } zu sein und die Entscheidung auch nicht zu kennen
source-tell-doubt = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer unsicher ist, kann niemandem helfen
rule-note-doubt = { $node } hört, dass { $from } in { $state } ist und keine Entscheidung kennt: Das sind { $have } von { $need }
source-note-doubt = Bernstein, Hadzilacos und Goodman, Kapitel 7: Wer von keiner Entscheidung hört, bleibt blockiert
rule-stale-answer = { $node } kann mit dieser Antwort von { $from } nichts anfangen
source-stale-answer = Bernstein, Hadzilacos und Goodman, Kapitel 7: Nachrichten können spät kommen
rule-presume-abort = { $node } findet keine Entscheidung im Log und bricht ab: Niemand kann von einem Commit gehört haben
source-presume-abort = Gray: ohne Commit-Eintrag kein Commit; Mohan, Lindsay und Obermarck: presumed abort
rule-recover-unvoted = { $node } findet kein Ja im Log und bricht ab
source-recover-unvoted = Gray: Wer nicht zugestimmt hat, darf ablehnen
rule-recover-decision = { $node } findet { $state } im Log
source-recover-decision = Gray: Eine Entscheidung übersteht jeden Absturz
rule-recover-in-doubt = { $node } findet { $state } im Log und keine Entscheidung: fragt alle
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
broken-unanimous-commit = { $node } hat Commit entschieden, und { $missing } hatte nicht mit Ja gestimmt
broken-non-blocking = { $nodes } { $count ->
    [one] wartet
   *[other] warten
} auf { $away }, { $absent ->
    [one] und dieser Knoten ist aus
   *[other] und diese Knoten sind aus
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
check-no-livelock-commit = Nach einem Livelock wird hier nicht gesucht: Es gibt einen Koordinator, und niemand macht ihm etwas streitig. Suche nach einem Stillstand.

help-kind-can-commit = bittet um eine Stimme (Drei-Phasen-Commit; beim Zwei-Phasen-Commit: prepare)
help-kind-vote = sagt ja oder nein
help-kind-pre-commit = sagt, dass alle mit Ja gestimmt haben (Drei-Phasen-Commit)
help-kind-ack = bestätigt das
help-kind-commit = sagt, dass entschieden ist: Commit
help-kind-abort = sagt, dass entschieden ist: Abbruch
help-kind-inquire = fragt nach der Entscheidung
help-kind-state = antwortet mit einem Zustand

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
