# Atomic commitment: rules and sources. $node is the node that applies the rule.
#
# Gray: Notes on Data Base Operating Systems, 1978. Skeen: Nonblocking Commit Protocols, 1981. Skeen and Stonebraker: A
# Formal Model of Crash Recovery in a Distributed System, 1983. Bernstein, Hadzilacos and Goodman: Concurrency Control and
# Recovery in Database Systems, 1987. Mohan, Lindsay and Obermarck: Transaction Management in R*, 1986.

rule-change-vote = { $node } will vote { $value }
source-change-vote = A participant may change its mind until it has voted
rule-ask-for-votes = { $node } asks every participant whether it can commit, and waits for the votes
source-ask-for-votes = Gray: the coordinator collects votes before it decides
rule-vote-yes = { $node } logs READY and votes yes: it may no longer abort on its own
source-vote-yes = Gray: a participant that agrees must be able to commit or undo after any failure
rule-vote-no = { $node } votes no and aborts: without its yes nobody can commit
source-vote-no = Gray: every participant may refuse before it has agreed
rule-vote-aborted = { $node } votes no: it has already aborted
source-vote-aborted = Gray: every participant may refuse before it has agreed
rule-vote-once = { $node } has voted and does not vote again
source-vote-once = Bernstein, Hadzilacos and Goodman, chapter 7: a participant votes once
rule-count-yes = { $node } has { $have } of { $need } yes votes, and waits for the others
source-count-yes = Gray: committing requires a unanimous vote
rule-decide-commit = { $node } has all { $need } yes votes and writes COMMIT to its log: the decision is final
source-decide-commit = Gray: the moment of decision is the commit record in the coordinator’s log
rule-decide-abort = { $node } writes ABORT to its log: { $from } has voted no
source-decide-abort = Gray: one refusal suffices
rule-late-vote = { $node } ignores { $from }’s vote: the voting is over
source-late-vote = Gray: votes after the decision are ignored
rule-send-pre-commit = { $node } has all { $need } yes votes and sends pre-commit before it decides
source-send-pre-commit = Skeen: nobody commits while somebody may still be in READY
rule-take-pre-commit = { $node } learns that every participant voted yes and sends an acknowledgement
source-take-pre-commit = Skeen: a state between READY and COMMIT
rule-ignore-pre-commit = { $node } is in { $state } and ignores the pre-commit
source-ignore-pre-commit = Skeen: only READY leads to PRECOMMIT
rule-count-ack = { $node } has { $have } of { $need } acknowledgements
source-count-ack = Skeen: every node must be in PRECOMMIT before any node commits
rule-acks-suffice = { $node } has all { $need } acknowledgements and writes COMMIT to its log: the decision is final
source-acks-suffice = Skeen: every node is in PRECOMMIT, so it is safe to commit
rule-late-ack = { $node } ignores { $from }’s acknowledgement: it is not waiting for any
source-late-ack = Skeen: acknowledgements after the decision are ignored
rule-tell-decision = { $node } tells every participant: { $state }
source-tell-decision = Gray: the decision is announced once it is in the log
rule-obey-decision = { $node } receives the decision { $state } from { $from } and applies it
source-obey-decision = Gray: participants follow the decision
rule-know-decision = { $node } already knows the decision: { $state }
source-know-decision = Bernstein, Hadzilacos and Goodman, chapter 7: messages may be duplicated
rule-keep-decision = { $node } receives { $state }, but it has already decided { $kept }, and decisions are final
source-keep-decision = Bernstein, Hadzilacos and Goodman, chapter 7: no process reverses its decision (AC2)
rule-abort-unasked = { $node } times out before it is asked to vote, and aborts
source-abort-unasked = Gray: every participant may refuse before it has agreed
rule-abort-unanswered = { $node } times out with { $have } of { $need } votes and aborts
source-abort-unanswered = Gray: the coordinator may abort as long as it has not decided to commit
rule-ask-around = { $node } times out but may not decide alone, so it asks the others for the decision
source-ask-around = Bernstein, Hadzilacos and Goodman, chapter 7: the cooperative termination protocol
rule-abort-ready = { $node } times out in READY and aborts
source-abort-ready = Simplified three-phase commit: it assumes, without asking, that nobody will commit
rule-commit-pre-committed = { $node } times out in PRECOMMIT and commits
source-commit-pre-committed = Simplified three-phase commit: it assumes, without asking, that every operational node is in PRECOMMIT
rule-commit-unacknowledged = { $node } times out with { $have } of { $need } acknowledgements and commits
source-commit-unacknowledged = Skeen and Stonebraker: a silent node is presumed down and will ask when it recovers
rule-abort-when-asked = { $node } aborts when { $from } asks for the decision: it has not voted, so nobody can have committed
source-abort-when-asked = Bernstein, Hadzilacos and Goodman, chapter 7: the cooperative termination protocol
rule-tell-state = { $node } tells { $from } that it is in { $state }
source-tell-state = Bernstein, Hadzilacos and Goodman, chapter 7: a process that knows the decision shares it on request
rule-tell-doubt = { $node } tells { $from } that it is in { $state }: it does not know the decision either
source-tell-doubt = Bernstein, Hadzilacos and Goodman, chapter 7: an uncertain process cannot help others decide
rule-note-doubt = { $node } hears that { $from } is in { $state } and is also in doubt ({ $have } of { $need } so far)
source-note-doubt = Bernstein, Hadzilacos and Goodman, chapter 7: a process that cannot learn the decision stays blocked
rule-stale-answer = { $node } ignores the answer from { $from }: it is no longer asking for the decision
source-stale-answer = Bernstein, Hadzilacos and Goodman, chapter 7: messages may be delayed
rule-presume-abort = { $node } finds no decision in its log, and aborts: nobody can have been told to commit
source-presume-abort = Gray: no commit record, no commit; Mohan, Lindsay and Obermarck: presumed abort
rule-recover-unvoted = { $node } finds no yes vote in its log and aborts
source-recover-unvoted = Gray: a participant that has not agreed may refuse
rule-recover-decision = { $node } finds { $state } in its log
source-recover-decision = Gray: a decision survives any crash
rule-recover-in-doubt = { $node } finds { $state } but no decision in its log, so it asks the others
source-recover-in-doubt = Bernstein, Hadzilacos and Goodman, chapter 7: the others may have decided meanwhile

# Other messages specific to this protocol.

event-begin = { $node } asks for votes
event-send-commit = { $node } tells everybody to commit
event-send-abort = { $node } tells everybody to abort
event-request-vote = tell { $node } to vote { $value }
offer-begin = Ask for votes
offer-send-commit = Tell everybody to commit
offer-send-abort = Tell everybody to abort
field-log = log
field-vote = vote
field-yes-votes = votes
field-acks = acks
field-undecided = undecided
timer-timeout = time-out
broken-same-decision = { $a } decided { $first }, but { $b } decided { $then }
broken-unanimous-commit = { $node } committed although { $missing } had not voted yes
broken-non-blocking = { $nodes } { $count ->
    [one] waits
   *[other] wait
} for { $away }, { $absent ->
    [one] which is down
   *[other] which are down
}
waiting-for-cut-off = { $nodes } { $count ->
    [one] waits
   *[other] wait
} for { $away }, down or cut off
decided-nothing = nothing decided yet
decided-commit = { $nodes } decided COMMIT
decided-abort = { $nodes } decided ABORT
decided-both = COMMIT and ABORT!
propose-vote = Vote to cast
check-no-livelock-commit = The livelock search does not apply here: there is a single coordinator, with no competitor. Look for a deadlock instead.

# Message descriptions in the help dialog.
help-kind-can-commit = asks for a vote (three-phase commit; in two-phase commit: prepare)
help-kind-vote = says yes or no
help-kind-pre-commit = announces that everybody has voted yes (three-phase commit)
help-kind-ack = acknowledges a pre-commit
help-kind-commit = announces a chosen command, or the decision to commit
help-kind-abort = announces the decision to abort
help-kind-inquire = asks for a chosen command, or for the decision
help-kind-state = reports the sender’s state

# The settings.
cluster-coordinator = Coordinator
cluster-vote = { $name } votes
rule-poll-states = { $node } times out and asks everybody for their state
source-poll-states = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-await-backup = { $node } waits for the decision, because { $from } is still operational
source-await-backup = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-backup-aborts = As backup coordinator, { $node } aborts: no operational node is in PRECOMMIT, and restarted nodes do not count
source-backup-aborts = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-backup-pre-commits = { $node } is the first operational node, so it acts as coordinator. A node is in PRECOMMIT, so it commits once all operational nodes are
source-backup-pre-commits = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-backup-counts-ack = { $node } learns that { $from } is in PRECOMMIT
source-backup-counts-ack = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-backup-commits = { $node } commits: every node that it believes operational is in PRECOMMIT
source-backup-commits = Skeen’s termination protocol: a backup coordinator decides from the states of the operational nodes
rule-tell-recovering = { $node } tells { $from } that it has restarted in { $state } and does not know the decision
source-tell-recovering = Three-phase commit: recovery after a restart
rule-commit-after-total-failure = { $node } commits: every node has restarted without a decision, and all have voted yes
source-commit-after-total-failure = Three-phase commit: recovery after a restart
cluster-termination = Termination protocol
option-termination-no = none (simplified)
option-termination-yes = Skeen’s
rules-termination = Three-phase commit with termination
blocked-with-all-up = Every node is up and in doubt, and no rule lets { $nodes } decide
option-termination-stale-reports = with stale reports (a bug)
rule-poll-afresh = { $node } is the first operational node, so it takes over and asks again for the states, which may have changed
source-poll-afresh = Skeen’s termination protocol: first elect a backup coordinator, then collect the states
rule-doubt-pre-commit = { $node } stays in READY and asks { $from } to repeat its pre-commit: a backup may have replaced { $from } and aborted
source-doubt-pre-commit = Needed here because a crashed node’s messages can arrive late, which Skeen’s network rules out
rule-repeat-pre-commit = { $node } is still the coordinator and repeats its pre-commit to { $from }
source-repeat-pre-commit = Needed here because a crashed node’s messages can arrive late, which Skeen’s network rules out
