# Paxos Made Moderately Complex: das Formular in der Sandbox, und was der Katalog sagt. Was nur von Läufen gesagt wird, steht
# in rules/pmmc.ftl.

protocol-pmmc = Paxos Made Moderately Complex
kind-propose = propose
kind-collect = collect
role-leader = Leader
role-leaders = Leader

# Was am Ende einer Lektion verletzt ist, steht auch im Katalog.
property-slot-agreement = Höhere Ballots behalten, was für einen Slot gewählt ist
property-logs-agree = Replikate führen eine einzige Folge aus
property-linearizable = Ergebnisse der Clients sind linearisierbar
unchecked-label = Nicht geprüft:
unchecked-history = Die Historie der Clients hat zu viele überlappende Aufrufe, um über ihre Linearisierbarkeit zu entscheiden.
lesson-is-unchecked = { $property } lässt sich nicht prüfen, weil der Lauf zu groß ist
badge-unchecked = Nicht vollständig geprüft
