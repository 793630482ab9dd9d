# Paxos Made Moderately Complex: catalogue text. Text for runs and settings is in rules/runs/pmmc.ftl.

protocol-pmmc = Paxos Made Moderately Complex
kind-propose = propose
kind-collect = collect
role-leader = leader
role-leaders = leaders

# The catalogue also names the properties that a lesson violates.
property-slot-agreement = Higher ballots keep a slot’s chosen command
property-logs-agree = Replicas execute one sequence
property-linearizable = Clients’ results are linearizable
unchecked-label = Not checked:
unchecked-history = The client history has too many overlapping calls to decide whether it is linearizable.
lesson-is-unchecked = { $property } cannot be checked, because the run is too large
badge-unchecked = Not fully checked
