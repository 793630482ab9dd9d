# The rungs of the ladder, each with what it changes, fixes and leaves broken; and the page Ladder of the region Space–time.

ladder-same = The same schedule on the next rung
ladder-above = Above: { $title }
ladder-below = Below: { $title }
ladder-refused = Step { $step }: { $event }
ladder-all-apply = Every step is possible there, too.
ladder-some-apply = { $count ->
    [one] One step is not possible there:
   *[other] { $count } steps are not possible there:
}
ladder-go = Go on there
ladder-end = There is no rung on this side.
ladder-too-long = Schedules of more than { $count } steps are not tried on other rungs.
ladder-lead = Nineteen rungs, each the one below it and one change. Climb them one by one: what a rung fixes, and what still breaks it, is a run that you can step through, change, and try on the next rung.
ladder-slides = { $several ->
    [yes] Slides { $slides }
   *[no] Slide { $slides }
}
ladder-adds = Changes
ladder-fixes = Fixes
ladder-breaks = Still broken by
ladder-messages = New messages
ladder-fields = New state
ladder-code = What changes in the rules of { $title }
ladder-try = Try it by hand
rung-single-server-adds = A server executes requests in the order in which it hears them, and replies with the state that it is in then.
rung-single-server-fixes = Nothing yet: it is where the ladder stands, a service whose clients see one sequence of states.
rung-single-server-breaks = Liveness: one crash and nobody replies any more. What clients saw before stays true.
rung-two-servers-adds = A second server does the same as the first; the two don’t talk to each other.
rung-two-servers-fixes = One crash stopped the service; now the server that is left goes on replying.
rung-two-servers-breaks = Two servers hear two requests in different orders: 4 steps, and two clients see states that don’t fit.
rung-send-accept-adds = One server leads: it decides which request is next and tells the other, which only follows.
rung-send-accept-fixes = Servers no longer execute as they hear requests, so those may arrive in any order.
rung-send-accept-breaks = Accepts can overtake each other, too: 5 steps to a contradiction. A lost accept is never made up for.
rung-sequence-numbers-adds = The leader numbers its accepts; nobody looks at the numbers.
rung-sequence-numbers-fixes = Nothing by itself: now the order could be told from the messages, whenever they arrive.
rung-sequence-numbers-breaks = The same 5 steps as below, since followers still execute what arrives first.
rung-discard-adds = A follower accepts only the number that is next and discards everything else.
rung-discard-fixes = An accept that overtakes another is not executed first: a follower’s state is one that the leader was in.
rung-discard-breaks = Liveness: one accept that is lost, or too early, and a follower executes nothing from there on.
rung-buffer-adds = A follower keeps an accept that comes too early until its number is next.
rung-buffer-fixes = What came too early is not lost: a follower that discarded it would have had to do without.
rung-buffer-breaks = Liveness: one accept that is lost leaves a gap that nothing fills.
rung-retransmit-adds = A follower answers accepts by a learn; until then they are sent again. (What comes too early is discarded.)
rung-retransmit-fixes = An accept that was lost or discarded comes again, so a follower catches up.
rung-retransmit-breaks = Liveness: one crash of the leader, and nobody orders any more.
rung-retrans-accept-adds = The leader orders the next request only after the learn for the last one.
rung-retrans-accept-fixes = No accept overtakes another any more, and at most one request is under way at a time.
rung-retrans-accept-breaks = Liveness: one crash of either server, and nothing new is ordered.
rung-single-server-rule-adds = A server that believes the other one to have failed goes on alone, with what it has accepted first.
rung-single-server-rule-fixes = One crash no longer ends the service: who is left needs no answer from the other.
rung-single-server-rule-breaks = The leader replies, its accept is lost, it crashes: 5 steps; only 4 if the failure detector is wrong.
rung-wait-for-learn-adds = The leader executes what it has ordered only after the learn for it. (Early accepts are kept.)
rung-wait-for-learn-fixes = Before a client can see what the leader did, the other server has accepted it, and will do it first.
rung-wait-for-learn-breaks = Two servers that wrongly believe each other to have failed: 4 steps. With accurate detectors: nothing.
rung-wait-for-learn-3-adds = A third server: a majority must have accepted before the leader executes. Who suspects the leader leads.
rung-wait-for-learn-3-fixes = Of two sides of a partition only one has a majority, so only one makes progress.
rung-wait-for-learn-3-breaks = Liveness: a crash and a false alarm, and two requests block one number. If the last wins: unsafe in 7 steps.
rung-leader-names-adds = To lead, a server asks for promises of a majority; accepts and learns carry the leader’s name.
rung-leader-names-fixes = Who has promised ignores the old leader, so of two leaders only one can still get a majority.
rung-leader-names-breaks = The new leader does not know what was executed: 9 steps. And after the last name has led, nobody can.
rung-round-numbers-adds = Rounds instead of names: each server has infinitely many of its own, and takes over with a higher one.
rung-round-numbers-fixes = Nobody is outranked for good: a server that led before can lead again.
rung-round-numbers-breaks = As below, 9 steps: a promise does not tell the new leader what was accepted in earlier rounds.
rung-leader-change-adds = A promise tells what was accepted and in which round; the new leader first sends the latest of it again.
rung-leader-change-fixes = Whatever may have been executed was accepted by one who promises, so the new leader goes on with it.
rung-leader-change-breaks = No violation: at worst, leaders keep outranking each other and nothing is executed.
rung-five-servers-adds = Two more servers; a majority is three, so the leader needs two learns.
rung-five-servers-fixes = Two servers can crash instead of one, and three are left that are a majority.
rung-five-servers-breaks = A follower executes on an accept that only 2 of 5 know of: 11 steps to a contradiction.
rung-all-to-all-learn-adds = Everybody sends learns to everybody, and executes only when a majority is known to have accepted in the same round.
rung-all-to-all-learn-fixes = Nobody executes what no majority has accepted in one round: every later leader hears of it.
rung-all-to-all-learn-breaks = No violation: it takes more messages, and leaders may outrank each other for ever.
rung-await-commit-adds = Instead, learns go to the leader alone, which says by a commit that it has executed; the others await that.
rung-await-commit-fixes = The same problem with fewer messages: a commit says that a majority has accepted in the same round.
rung-await-commit-breaks = No violation: followers are a message later, and leaders may outrank each other for ever.
rung-multi-paxos-adds = Everything together, with three servers: learns to all, rounds, promises that tell what was accepted.
rung-multi-paxos-fixes = Nothing new to fix: a leader asks for promises once, and then needs one exchange for each request.
rung-multi-paxos-breaks = No violation: a majority must be up, and leaders may outrank each other for ever.
rung-paxos-adds = A single number, and nobody leads at first: every instance begins with prepare and promise.
rung-paxos-fixes = No leader is taken for granted: Multi-Paxos is this, once for each number.
rung-paxos-breaks = No violation: proposers may outrank each other for ever, and only one request is executed.
