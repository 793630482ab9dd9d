# Ein repliziertes Bankkonto, ohne seine Regeln: Die stehen in rules/. Foliensatz: Andrew Helwers „The Paxos Protocol“ aus
# der Reihe Dr. TLA+.

kind-forward = forward
kind-learn = learn
    .krishnamurthy = executed
role-replica = Replikat
role-replicas = Replikate

property-same-state = Replikate stimmen nach gleich vielen Befehlen überein

protocol-bank = Repliziertes Bankkonto
rules-bank-arrival = Repliziertes Bankkonto, in Ankunftsreihenfolge
