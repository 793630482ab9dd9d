# The explanations of Raft’s rules, with their sections in the extended version of the paper.

rule-raft-adopt-term = { $node } moves from term { $old } to the higher term { $term }
source-raft-adopt-term = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-step-down = { $node } becomes a follower
source-raft-step-down = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-reject-old-term = { $node } rejects { $from }, whose term { $theirs } is below its own, { $own }
source-raft-reject-old-term = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-ignore-old-reply = { $node } ignores a reply from term { $term }, which is over
source-raft-ignore-old-reply = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.1
rule-raft-ignore-late-reply = { $node } ignores { $from }’s reply: that election or request is over
source-raft-ignore-late-reply = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.5
rule-raft-start-election = { $node } times out, becomes a candidate in term { $term } and votes for itself
source-raft-start-election = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-grant-vote = { $node } votes for { $candidate } in term { $term }
source-raft-grant-vote = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2, §5.4.1
rule-raft-already-voted = { $node } refuses { $candidate } its vote, because it has voted for { $other } in term { $term }
source-raft-already-voted = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-older-log = { $node } refuses { $candidate } its vote: { $theirs ->
    [0] the candidate’s log is empty
   *[other] the candidate’s log ends in term { $theirs }
}, and its own ends in term { $own }
source-raft-older-log = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1
rule-raft-shorter-log = { $node } refuses { $candidate } its vote: the candidate’s log has length { $theirs }, and its own has length { $own }
source-raft-shorter-log = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1
rule-raft-count-vote = { $node } has { $have } of the { $need } votes that it needs
source-raft-count-vote = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-note-refusal = { $node } does not get the vote of { $from }
source-raft-note-refusal = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-become-leader = { $node } is the leader of term { $term }, and sends its first heartbeat
source-raft-become-leader = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-send-heartbeats = { $node } sends each follower its missing entries, or a heartbeat
source-raft-send-heartbeats = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-append-command = { $node } appends { $value } at index { $index } in term { $term }, and sends it to the followers
source-raft-append-command = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-missing-entry = { $node } rejects the call, because it has no entry at index { $index }
source-raft-missing-entry = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-other-entry = { $node } rejects the call: its entry at index { $index } has term { $own }, and the leader’s has term { $term }
source-raft-other-entry = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-delete-conflict = { $node } deletes its conflicting entry at index { $index } and all that follow
source-raft-delete-conflict = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-delete-blindly = { $node } deletes its entries from index { $index }, although none conflicts
source-raft-delete-blindly = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-store-entries = { $count ->
    [one] { $node } stores { $value } at index { $index }
   *[other] { $node } stores the entries from index { $index } to { $last }
}
source-raft-store-entries = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-follow-leader = { $node } hears from its leader { $leader } and restarts its election timer
source-raft-follow-leader = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2
rule-raft-follow-commit = { $node } follows the leader, and raises its commit index to { $index }
source-raft-follow-commit = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-note-match = { $node } knows that the log of { $from } matches up to index { $index }
    .unless-full-quorums = { $node } takes the log of { $from } to match up to index { $index }
source-raft-note-match = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-note-no-progress = { $node } learns nothing new from { $from }
source-raft-note-no-progress = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-back-up = { $node } lowers nextIndex for { $from } to { $index } and tries again
source-raft-back-up = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-commit = { $node } raises its commit index to { $index }: a majority has that entry, which is from its own term
    .unless-full-quorums = { $node } raises its commit index to { $index }: it has counted a majority for that entry
source-raft-commit = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3, §5.4.2
rule-raft-wait-for-own-term = A majority has the entry at index { $index }, but { $node } does not commit it: it is from term { $term }, not { $current }
source-raft-wait-for-own-term = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
rule-raft-commit-old-term = { $node } commits index { $index } because a majority has it, although it is from the earlier term { $term }
source-raft-commit-old-term = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
rule-raft-apply = { $node } applies { $value }
source-raft-apply = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3
rule-raft-skip-duplicate = { $node } skips { $value }, which it has already applied
source-raft-skip-duplicate = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-answer = { $node } tells { $client } that { $value } is applied
source-raft-answer = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-know-command = { $node } already has { $value } in its log
source-raft-know-command = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-redirect = { $node } refers the client to the leader, { $leader }
source-raft-redirect = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-know-no-leader = { $node } drops { $value }, because it knows no leader
source-raft-know-no-leader = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-send-command = { $node } sends { $value } to { $to }
source-raft-send-command = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-retry-command = { $node } times out and sends { $value } again, to all servers
source-raft-retry-command = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
rule-raft-take-reply = { $node } hears from { $from } that { $value } is applied
source-raft-take-reply = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §8
