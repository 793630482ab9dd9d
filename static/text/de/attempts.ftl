# Die Versuche vor Paxos, ohne ihre Regeln: Die stehen in rules/. Foliensatz: Andrew Helwers „The Paxos Protocol“ aus der
# Reihe Dr. TLA+.

property-consistency = 1 Konsistenz: Nur ein Wert kann gewählt werden
property-immutability = 2 Unveränderlichkeit: Ein gewählter Wert wird nie ersetzt
property-durability = 3 Dauerhaftigkeit (Lebendigkeit): Solange eine Mehrheit läuft, geht es weiter
standstill-short-down = { $have } von { $of } laufen, { $need } nötig
standstill-short-cut = { $have } von { $of } erreichbar, { $need } nötig
standstill-nobody = Kein Knoten läuft, der vorschlägt: Bis einer neu startet, kann nur gewählt werden, was schon unterwegs ist
standstill-short-nobody = niemand schlägt vor
standstill-down = Von denen, die abstimmen, laufen nur { $have } von { $of }; { $need } sind nötig: Was ab jetzt vorgeschlagen wird, kann erst gewählt werden, wenn genug neu starten
standstill-cut = Kein Proposer erreicht mehr als { $have } von { $of }, die abstimmen; { $need } sind nötig: Was ab jetzt vorgeschlagen wird, kann erst gewählt werden, wenn genug Verbindungen wieder gehen

cluster-protocol = Protokoll
cluster-servers = Server
protocol-attempt-1 = Versuch 1: der erste Wert
protocol-attempt-2 = Versuch 2: jeder Wert
protocol-attempt-3 = Versuch 3: erst nachsehen
protocol-attempt-4 = Versuch 4: Nummern
protocol-attempt-4-continued = Versuch 4, weiter: Paxos mit Servern

broken-consistency = { $a } und { $b } wurden beide gewählt
broken-immutability = { $first } wurde bei Schritt { $step } gewählt, und { $then } bei Schritt { $later }
broken-durability = { $nodes } laufen, eine Mehrheit, aber kein Wert kann mehr { $need } Acceptoren finden: Jeder behält, was er hat
