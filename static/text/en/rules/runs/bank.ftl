# A replicated bank account: rules and sources. $node is the replica that applies the rule. The deck is Andrew Helwer’s
# “The Paxos Protocol” in the Dr. TLA+ series.

rule-not-a-command = { $node } does not recognise the command “{ $value }”. Use “Withdraw $20” or “Deposit $50”, with any amount
source-not-a-command = Helwer, slide 6: the account’s commands
rule-forward-command = { $node } forwards { $command } to { $to }, which orders the commands
source-forward-command = Helwer, slide 5: one node handles all client requests
rule-number-command = { $node } assigns { $command } to slot { $index } of the log and tells every replica
source-number-command = Helwer, slide 6: the log. Paxos is needed to order it despite failures
rule-log-entry = { $node } records { $command } in slot { $index } of its log
source-log-entry = Helwer, slide 6: every replica has the log
rule-know-entry = { $node } already has the entry for slot { $index }
source-know-entry = Helwer, slide 4: messages can be delivered several times
rule-await-entry = { $node } waits for slot { $missing } before it executes later entries
source-await-entry = Helwer, slide 6: replicas execute commands in log order
rule-execute-command = { $node } executes { $command }: the balance is ${ $balance }
source-execute-command = Helwer, slide 6: the replicas are state machines
rule-refuse-withdrawal = { $node } refuses { $command }: the balance is only ${ $balance }
source-refuse-withdrawal = Not in the deck, which never overdraws the account; every replica refuses in the same way

# Other messages specific to this protocol.

field-balance = balance
field-executed = executed
card-balance = balance
broken-same-state = { $nodes } differ in their first { $count ->
    [one] command
   *[other] { $count } commands
}
check-no-livelock-bank = The livelock search does not apply here: a single replica orders the commands, with no competitor.

# Message descriptions in the help dialog.
help-kind-forward = forwards a command to the replica that orders commands
help-kind-learn = announces a log entry

# The settings.
cluster-replicas = Replicas
cluster-balance = Initial balance
cluster-order = Commands are executed
option-order-log = in log order
option-order-arrival = as they arrive
