# Die Erklärungen der Regeln von Raft, mit ihren Abschnitten in der erweiterten Fassung des Papers.

rule-raft-adopt-term = { $node } wechselt von Term { $old } in den höheren Term { $term }
source-raft-adopt-term = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-step-down = { $node } wird Follower
source-raft-step-down = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-reject-old-term = { $node } weist { $from } ab, denn dessen Term { $theirs } liegt unter dem eigenen, { $own }
source-raft-reject-old-term = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-ignore-old-reply = { $node } ignoriert eine Antwort aus Term { $term }, der vorbei ist
source-raft-ignore-old-reply = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-ignore-late-reply = { $node } ignoriert die Antwort von { $from }: Die Wahl oder Anfrage ist vorbei
source-raft-ignore-late-reply = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.5
rule-raft-start-election = Der Timer von { $node } läuft ab: { $node } kandidiert in Term { $term } und stimmt für sich
source-raft-start-election = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-grant-vote = { $node } stimmt in Term { $term } für { $candidate }
source-raft-grant-vote = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2, §5.4.1
rule-raft-already-voted = { $node } verweigert { $candidate } die Stimme, denn es hat in Term { $term } für { $other } gestimmt
source-raft-already-voted = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-older-log = { $node } verweigert { $candidate } die Stimme: { $theirs ->
    [0] Das Log des Kandidaten ist leer
   *[other] Das Log des Kandidaten endet in Term { $theirs }
}, das eigene endet in Term { $own }
source-raft-older-log = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1
rule-raft-shorter-log = { $node } verweigert { $candidate } die Stimme: Das Log des Kandidaten hat die Länge { $theirs }, das eigene { $own }
source-raft-shorter-log = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1
rule-raft-count-vote = { $node } hat { $have } der { $need } nötigen Stimmen
source-raft-count-vote = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-note-refusal = { $node } bekommt die Stimme von { $from } nicht
source-raft-note-refusal = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-become-leader = { $node } ist Leader von Term { $term } und schickt seinen ersten Heartbeat
source-raft-become-leader = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-send-heartbeats = { $node } schickt jedem Follower die fehlenden Einträge oder einen Heartbeat
source-raft-send-heartbeats = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-append-command = { $node } hängt { $value } in Term { $term } an Index { $index } an und schickt es den Followern
source-raft-append-command = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-missing-entry = { $node } lehnt ab, denn es hat keinen Eintrag an Index { $index }
source-raft-missing-entry = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-other-entry = { $node } lehnt ab: Sein Eintrag an Index { $index } hat Term { $own }, der des Leaders Term { $term }
source-raft-other-entry = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-delete-conflict = { $node } löscht seinen widersprechenden Eintrag an Index { $index } und alle folgenden
source-raft-delete-conflict = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-delete-blindly = { $node } löscht seine Einträge ab Index { $index }, obwohl keiner widerspricht
source-raft-delete-blindly = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-store-entries = { $count ->
    [one] { $node } speichert { $value } an Index { $index }
   *[other] { $node } speichert die Einträge von Index { $index } bis { $last }
}
source-raft-store-entries = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-follow-leader = { $node } hört von seinem Leader { $leader } und startet seinen Wahl-Timer neu
source-raft-follow-leader = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-follow-commit = { $node } folgt dem Leader und erhöht seinen Commit-Index auf { $index }
source-raft-follow-commit = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-note-match = { $node } weiß, dass das Log von { $from } bis Index { $index } übereinstimmt
    .unless-full-quorums = { $node } nimmt an, dass das Log von { $from } bis Index { $index } übereinstimmt
source-raft-note-match = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-note-no-progress = { $node } erfährt von { $from } nichts Neues
source-raft-note-no-progress = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-back-up = { $node } senkt nextIndex für { $from } auf { $index } und versucht es erneut
source-raft-back-up = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-commit = { $node } erhöht seinen Commit-Index auf { $index }: Eine Mehrheit hat diesen Eintrag, und er stammt aus dem eigenen Term
    .unless-full-quorums = { $node } erhöht seinen Commit-Index auf { $index }: Für diesen Eintrag wurde eine Mehrheit gezählt
source-raft-commit = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3, §5.4.2
rule-raft-wait-for-own-term = Eine Mehrheit hat den Eintrag an Index { $index }, aber { $node } committet ihn nicht: Er stammt aus Term { $term }, nicht aus { $current }
source-raft-wait-for-own-term = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
rule-raft-commit-old-term = { $node } committet Index { $index }, weil eine Mehrheit ihn hat, obwohl er aus dem früheren Term { $term } stammt
source-raft-commit-old-term = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
rule-raft-apply = { $node } führt { $value } aus
source-raft-apply = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-skip-duplicate = { $node } überspringt { $value }, das es schon ausgeführt hat
source-raft-skip-duplicate = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-answer = { $node } meldet { $client }, dass { $value } ausgeführt ist
source-raft-answer = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-know-command = { $node } hat { $value } schon im Log
source-raft-know-command = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-redirect = { $node } verweist den Client an den Leader, { $leader }
source-raft-redirect = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-know-no-leader = { $node } verwirft { $value }, denn es kennt keinen Leader
source-raft-know-no-leader = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-send-command = { $node } schickt { $value } an { $to }
source-raft-send-command = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-retry-command = Der Timer von { $node } läuft ab: { $node } schickt { $value } erneut, an alle Server
source-raft-retry-command = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-take-reply = { $node } hört von { $from }, dass { $value } ausgeführt ist
source-raft-take-reply = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §8
