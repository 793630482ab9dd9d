# A replicated bank account. Its rules are in rules/. The deck is Andrew Helwer’s “The Paxos Protocol” in
# the Dr. TLA+ series.

kind-forward = forward
kind-learn = learn
    .krishnamurthy = executed
role-replica = replica
role-replicas = replicas

property-same-state = Replicas agree after the same number of commands

protocol-bank = Replicated bank account
rules-bank-arrival = Replicated bank account, in arrival order
