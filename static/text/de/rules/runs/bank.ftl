# Ein repliziertes Bankkonto: Regeln und Quellen. $node ist das Replikat, das die Regel anwendet. Foliensatz: Andrew Helwers
# „The Paxos Protocol“ aus der Reihe Dr. TLA+.

rule-not-a-command = { $node } kennt keinen Befehl „{ $value }“. Es gibt „Withdraw $20“ und „Deposit $50“, mit jedem Betrag
source-not-a-command = Helwer, Folie 6: die Befehle des Kontos
rule-forward-command = { $node } reicht { $command } an { $to } weiter, wo die Befehle geordnet werden
source-forward-command = Helwer, Folie 5: Ein Knoten bearbeitet alle Anfragen von Clients
rule-number-command = { $node } weist { $command } Slot { $index } des Logs zu und sagt es jedem Replikat
source-number-command = Helwer, Folie 6: das Log. Um es trotz Ausfällen zu ordnen, braucht man Paxos
rule-log-entry = { $node } notiert { $command } in Slot { $index } des Logs
source-log-entry = Helwer, Folie 6: Jedes Replikat hat das Log
rule-know-entry = { $node } hat den Eintrag für Slot { $index } schon
source-know-entry = Helwer, Folie 4: Nachrichten können mehrfach zugestellt werden
rule-await-entry = { $node } wartet auf Slot { $missing } und führt spätere Einträge erst danach aus
source-await-entry = Helwer, Folie 6: Replikate führen Befehle in der Reihenfolge des Logs aus
rule-execute-command = { $node } führt { $command } aus: Der Kontostand ist ${ $balance }
source-execute-command = Helwer, Folie 6: Die Replikate sind Zustandsmaschinen
rule-refuse-withdrawal = { $node } lehnt { $command } ab: Der Kontostand ist nur ${ $balance }
source-refuse-withdrawal = Nicht im Foliensatz, der das Konto nie überzieht; jedes Replikat lehnt auf dieselbe Weise ab

# Was sonst nur von seinen Läufen gesagt wird.

field-balance = Kontostand
field-executed = ausgeführt
card-balance = Stand
broken-same-state = { $nodes } unterscheiden sich { $count ->
    [one] in ihrem ersten Befehl
   *[other] in ihren ersten { $count } Befehlen
}
check-no-livelock-bank = Nach einem Livelock wird hier nicht gesucht: Ein einziges Replikat ordnet die Befehle, ohne Konkurrenz.

help-kind-forward = reicht einen Befehl an das Replikat weiter, das die Befehle ordnet
help-kind-learn = nennt einen Eintrag des Logs

cluster-replicas = Replikate
cluster-balance = Kontostand am Anfang
cluster-order = Befehle werden ausgeführt
option-order-log = in der Reihenfolge des Logs
option-order-arrival = wie sie ankommen
