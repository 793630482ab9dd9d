# A student's code: what a step did. $node is the node that ran it.

rule-script-propose = { $node } is given ballot { $n } and the value { $value }
source-script-propose = The host calls on_propose with a ballot that nobody has used
rule-script-prepare = { $node } sends prepare { $n }
source-script-prepare = Paxos Made Simple §2.2, phase 1a
rule-script-promise = { $node } promises ballot { $n } and reports no vote
source-script-promise = Paxos Made Simple §2.2, phase 1b
rule-script-report = { $node } promises ballot { $n } and reports the vote { $vote }
source-script-report = Paxos Made Simple §2.2, phase 1b
rule-script-accept = { $node } sends accept { $proposal }
source-script-accept = Paxos Made Simple §2.2, phase 2a
rule-script-accepted = { $node } sends accepted { $proposal }
source-script-accepted = Paxos Made Simple §2.2, phase 2b
rule-script-decide = { $node } decides { $value }
source-script-decide = The code calls decide
rule-script-print = { $node } prints “{ $text }”
source-script-print = The code calls print
rule-script-update = { $node } changes its state and sends nothing
source-script-update = The code assigns to this
rule-script-ignore = { $node } does nothing
source-script-ignore = The code neither changes this nor sends a message
rule-script-fail = { $node } stops with an error
source-script-fail = A step that fails has no effect
rule-script-halted = { $node } has stopped with an error and does nothing
source-script-halted = A crash and a restart clear the error
rule-script-unsent = { $node } builds a message without sending it
source-script-unsent = A message must be passed to send or broadcast
