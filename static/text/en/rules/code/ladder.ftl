# What each rung of the ladder changes, fixes and leaves unsolved, and the Ladder tab of the Space–time region.

ladder-same = The same schedule on the next rung
ladder-above = Above: { $title }
ladder-below = Below: { $title }
ladder-refused = Step { $step }: { $event }
ladder-all-apply = Every step is also possible on that rung.
ladder-some-apply = { $count ->
    [one] One step is not possible there:
   *[other] { $count } steps are not possible there:
}
ladder-go = Continue there
ladder-end = There is no rung in this direction.
ladder-too-long = Schedules of more than { $count } steps are not tried on other rungs.
ladder-lead = Each of the nineteen rungs makes one change to the rung below it. Climb them in order. Example runs show what a rung fixes and how it can still fail: step through them, change them and try them on the next rung.
ladder-slides = { $several ->
    [yes] Slides { $slides }
   *[no] Slide { $slides }
}
ladder-adds = Changes
ladder-fixes = Fixes
ladder-breaks = Remaining problem
ladder-messages = New messages
ladder-fields = New state
ladder-code = Rule changes in { $title }
ladder-try = Try it by hand
rung-single-server-adds = A server executes requests in the order they arrive and replies with its new state.
rung-single-server-fixes = Nothing yet. This is the baseline: all clients see one sequence of states.
rung-single-server-breaks = Liveness: a single crash stops the service. Earlier replies remain valid.
rung-two-servers-adds = A second server runs the same code. The two do not communicate.
rung-two-servers-fixes = A single crash no longer stops the service: the remaining server keeps replying.
rung-two-servers-breaks = Safety: the servers receive two requests in different orders, and clients see conflicting states after 4 steps.
rung-send-accept-adds = One server is the leader: it decides which request is next and tells the follower.
rung-send-accept-fixes = Servers execute requests in the leader’s order, so requests may arrive in any order.
rung-send-accept-breaks = Accepts can be reordered too, which violates safety in 5 steps. A lost accept is never resent.
rung-sequence-numbers-adds = The leader adds a sequence number to each accept, but the follower does not check it yet.
rung-sequence-numbers-fixes = Nothing yet, but a follower could now recover the order from the messages.
rung-sequence-numbers-breaks = The same violation in 5 steps, because the follower still executes accepts as they arrive.
rung-discard-adds = A follower accepts only the next sequence number and discards everything else.
rung-discard-fixes = Accepts are never executed out of order, so a follower passes through the same states as the leader.
rung-discard-breaks = Liveness: after one lost or early accept, a follower is stuck forever.
rung-buffer-adds = A follower buffers an early accept until its sequence number is next.
rung-buffer-fixes = An accept that arrives early is no longer lost.
rung-buffer-breaks = Liveness: a lost accept leaves a gap that is never filled.
rung-retransmit-adds = The leader resends each accept until the follower acknowledges it with a learn. (Early accepts are discarded.)
rung-retransmit-fixes = A lost or discarded accept is resent, so the follower catches up.
rung-retransmit-breaks = Liveness: if the leader crashes, no more requests are ordered.
rung-retrans-accept-adds = The leader orders the next request only after it receives the learn for the previous one.
rung-retrans-accept-fixes = At most one request is in progress at a time, so accepts cannot be reordered.
rung-retrans-accept-breaks = Liveness: if either server crashes, no more requests are ordered.
rung-single-server-rule-adds = A server that suspects the other has failed continues alone, starting with the requests it has accepted.
rung-single-server-rule-fixes = A single crash no longer stops the service: the survivor needs no reply from the other server.
rung-single-server-rule-breaks = Safety: the leader replies, its accept is lost, and it crashes. This takes 5 steps, or 4 with a false suspicion.
rung-wait-for-learn-adds = The leader executes a request only after it receives the learn for it. (Early accepts are buffered.)
rung-wait-for-learn-fixes = Before a client sees a result, the other server has accepted the request and will execute it before any new one.
rung-wait-for-learn-breaks = Split brain in 4 steps if each server wrongly suspects the other. Safe with accurate failure detectors.
rung-wait-for-learn-3-adds = A third server. The leader executes once a majority has accepted. A server that suspects the leader takes over.
rung-wait-for-learn-3-fixes = Only one side of a partition can have a majority, so only one side makes progress.
rung-wait-for-learn-3-breaks = Liveness: after a crash and a false suspicion, two requests block one slot. Last accept wins: unsafe in 7 steps.
rung-leader-names-adds = A server needs promises from a majority to become leader. Accepts and learns carry the leader’s name.
rung-leader-names-fixes = A server that has promised ignores the old leader, so only one of two leaders can still get a majority.
rung-leader-names-breaks = Unsafe in 9 steps: the new leader does not know what was executed. And nobody can replace the highest name.
rung-round-numbers-adds = Ballots (round numbers) replace names. Each server owns infinitely many and takes over with a higher one.
rung-round-numbers-fixes = No server is outranked permanently: a former leader can lead again.
rung-round-numbers-breaks = Still unsafe in 9 steps: a promise does not report what was accepted in earlier ballots.
rung-leader-change-adds = A promise reports accepted requests and their ballots. The new leader first resends the latest for each slot.
rung-leader-change-fixes = At least one promise reports any request that may have been executed, so the new leader preserves it.
rung-leader-change-breaks = No safety violation, but leaders may keep preempting each other so that nothing is executed (livelock).
rung-five-servers-adds = Two more servers; a majority is three, so the leader needs two learns.
rung-five-servers-fixes = The service survives two crashes instead of one: the remaining three servers are a majority.
rung-five-servers-breaks = Unsafe in 11 steps: a follower executes a request that only 2 of 5 servers have accepted.
rung-all-to-all-learn-adds = Each server sends learns to all others, and executes only once it knows a majority accepted in the same ballot.
rung-all-to-all-learn-fixes = A request is executed only after a majority accepts it in one ballot, so every later leader finds it.
rung-all-to-all-learn-breaks = No safety violation, but it takes more messages, and leaders may preempt each other forever.
rung-await-commit-adds = Learns go only to the leader, which executes the request and sends a commit. Followers wait for the commit.
rung-await-commit-fixes = The same problem, with fewer messages: a commit means that a majority has accepted in the same ballot.
rung-await-commit-breaks = No safety violation, but followers lag by one message delay, and leaders may preempt each other forever.
rung-multi-paxos-adds = All the pieces on three servers: all-to-all learns, ballots, and promises that report accepted requests.
rung-multi-paxos-fixes = Nothing new. A leader asks for promises once and then needs one round trip per request.
rung-multi-paxos-breaks = No safety violation, but a majority must be up, and leaders may preempt each other forever.
rung-paxos-adds = A single slot and no initial leader: every instance begins with prepare and promise.
rung-paxos-fixes = No initial leader is assumed. Multi-Paxos runs one such instance per slot.
rung-paxos-breaks = No safety violation, but proposers may preempt each other forever, and only one request is executed.
