# Atomic commitment. Its rules are in rules/, with their sources.

refused-no-vote = A participant’s vote must be yes or no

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

role-coordinator = coordinator
role-coordinators = coordinator
role-participant = participant
role-participants = participants

property-same-decision = Atomicity: no two nodes decide differently (AC1)
property-unanimous-commit = No node commits unless all voted yes (AC3)
property-non-blocking = Non-blocking: every node that is up can decide

protocol-two-phase-commit = Two-phase commit
protocol-three-phase-commit = Three-phase commit
