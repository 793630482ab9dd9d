# Leader election by heartbeats. Its rules are in rules/. The deck is Andrew Helwer’s “The Paxos Protocol”
# in the Dr. TLA+ series.

kind-heartbeat = heartbeat
    .krishnamurthy = ping

next-several = { $event }, and { $count } more
property-one-leader = At most one leader at a time

protocol-election = Leader election by heartbeats
