# The answers to "Why?". $slot is empty, or a space and cause-in-slot.

command-why = Why?
why-about = Why? { $subject }
why-close = Close the answer
cause-in-slot = in { $slot }
cause-unit = ballot
    .vocabulary-raft = term
cause-reported = { $node } voted for { $value }{ $slot } in ballot { $ballot }, and says so in its promise
cause-own-vote = { $node } itself voted for { $value }{ $slot } in ballot { $ballot }
cause-adopted = That is the highest vote that { $node } hears of, so it proposes { $value }
cause-must-adopt = That is the highest vote that { $node } hears of, so it must propose { $value }
cause-not-adopted = That is the highest vote that { $node } hears of, and yet it proposes { $value }
cause-no-report = { $nodes } reported no vote{ $slot }, so { $node } proposes { $value }
cause-no-op = { $nodes } reported no vote{ $slot }, so { $node } fills the gap with a no-op
cause-first-proposed = { $value } was first proposed by { $node }
cause-requested = The request for { $value } began at { $node }
cause-promised = { $node } had already promised ballot { $ballot }, so it refuses { $message } from { $from }
cause-unchosen = No quorum had voted for { $value }{ $slot } in one ballot
cause-disjoint = { $node } needs promises only from { $nodes }, so it hears from nobody who voted for { $value }: the quorums do not intersect
cause-elected = It has the support of { $nodes }
cause-ended-before = “{ $earlier }” had finished at { $client } before “{ $command }” began
cause-bug = { $bug ->
    [answers-before-recovery] { $node } answers a read before it has executed the slots that it recovered
    [counts-old-round] { $node } counts a reply from an earlier round
    [breaks-grant] { $node } promises a rival although its grant still runs
    [keeps-last-vote] { $node } overwrote { $old } with { $new }, and so no longer reports its highest vote
    [counts-promise-twice] { $node } counts { $message } from { $from } a second time, although a quorum needs different acceptors
    [counts-vote-twice] { $node } counts { $message } from { $from } a second time, although a quorum needs different acceptors
    [counts-other-promise] { $node } counts { $message } from { $from }, although that reply belongs to another { $unit }
    [counts-other-vote] { $node } counts { $message } from { $from }, although that reply belongs to another { $unit }
    [misjudges-log] { $node } answers { $from }’s request for a vote without regard to whose log is more up to date
    [destroys-entry] { $node } removes an entry from its log that it must keep
    [executes-twice] { $node } executes a request again, because it does not recognise the repetition
    [proposes-early] { $node } proposes without the promises of a quorum
    [ignores-report] { $node } proposes another command, although a promise reports a vote in that slot
    [picks-other-report] { $node } takes a reported vote that is not the one with the highest ballot
    [hides-votes] { $node } had voted, but its promise leaves that out
    [forgets-promise] { $node } lost its promise in a crash
    [forgets-vote] { $node } lost its vote in a crash
   *[forgets-ballot] { $node } lost its last ballot in a crash
}
