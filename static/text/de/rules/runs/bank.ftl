# Ein repliziertes Bankkonto: Regeln und Quellen. $node ist die Replik, die die Regel anwendet. Foliensatz: Andrew Helwers
# „The Paxos Protocol“ aus der Reihe Dr. TLA+.

rule-not-a-command = { $node } kennt keinen Befehl „{ $value }“. Es gibt „Withdraw $20“ und „Deposit $50“, mit jedem Betrag
source-not-a-command = Helwer, Folie 6: die Befehle des Kontos
rule-forward-command = { $node } reicht { $command } an { $to } weiter, wo die Befehle nummeriert werden
source-forward-command = Helwer, Folie 5: Ein Knoten bearbeitet alle Anfragen von Clients
rule-number-command = { $node } gibt { $command } die Stelle { $index } im Log und sagt es jeder Replik
source-number-command = Helwer, Folie 6: das Log. Wer es nummeriert, und das auch bei Ausfällen, dafür ist Paxos da
rule-log-entry = { $node } notiert { $command } an Stelle { $index } des Logs
source-log-entry = Helwer, Folie 6: Jede Replik hat das Log
rule-know-entry = { $node } hat den Eintrag an Stelle { $index } schon
source-know-entry = Helwer, Folie 4: Nachrichten können mehrfach zugestellt werden
rule-await-entry = { $node } wartet auf den Eintrag an Stelle { $missing }, bevor ausgeführt wird, was danach kommt
source-await-entry = Helwer, Folie 6: Repliken führen in der Reihenfolge des Logs aus
rule-execute-command = { $node } führt { $command } aus: Der Kontostand ist ${ $balance }
source-execute-command = Helwer, Folie 6: Die Repliken sind Zustandsmaschinen
rule-refuse-withdrawal = { $node } führt { $command } aus und lehnt ab: Auf dem Konto sind ${ $balance }
source-refuse-withdrawal = Nicht im Foliensatz, der nur abhebt, was da ist; jede Replik lehnt gleich ab

# Was sonst nur von seinen Läufen gesagt wird.

field-balance = Kontostand
field-executed = ausgeführt
card-balance = Stand
broken-same-state = { $nodes } unterscheiden sich { $count ->
    [one] in ihrem ersten Befehl
   *[other] in ihren ersten { $count } Befehlen
}
check-no-livelock-bank = Nach einem Livelock wird hier nicht gesucht: Eine Replik nummeriert die Befehle, und niemand macht ihr das streitig.

help-kind-forward = reicht einen Befehl an die Replik weiter, die nummeriert
help-kind-learn = nennt einen Eintrag des Logs

cluster-replicas = Repliken
cluster-balance = Kontostand am Anfang
cluster-order = Befehle werden ausgeführt
option-order-log = in der Reihenfolge des Logs
option-order-arrival = wie sie ankommen
