# Atomares Commit, ohne seine Regeln: Die stehen mit ihren Quellen in rules/.

refused-no-vote = Die Stimme eines Teilnehmers muss yes oder no sein

kind-can-commit = can-commit
kind-vote = vote
kind-pre-commit = pre-commit
kind-ack = ack
    .krishnamurthy = pong
kind-commit = commit
    .meling = Cmt
kind-abort = abort
kind-inquire = inquire
    .krishnamurthy = catch-up
kind-state = state

role-coordinator = Koordinator
role-coordinators = Koordinator
role-participant = Teilnehmer
role-participants = Teilnehmer

property-same-decision = Atomarität: Keine zwei Knoten entscheiden verschieden (AC1)
property-unanimous-commit = Commit nur, wenn alle mit Ja gestimmt haben (AC3)
property-non-blocking = Blockadefrei: Wer läuft, kann entscheiden

protocol-two-phase-commit = Zwei-Phasen-Commit
protocol-three-phase-commit = Drei-Phasen-Commit
