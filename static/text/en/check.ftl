# The sandbox's model checker panel.
nav-check = Check
command-check = Check every schedule
check-title = Check every schedule
check-close = Back to settings
# The checker’s panel, verdicts and challenges.
check-lead = Searches every schedule within these bounds, shortest runs first. Any message may be delayed forever, which is equivalent to losing it.
check-goal = Look for
check-goal-all = any violated property
check-goal-chosen = a value being chosen
check-goal-value = “{ $value }” being chosen
check-goal-stuck = a deadlock
check-goal-livelock = a livelock: a fair loop that chooses nothing
check-goal-property = violation: { $property }
check-from-start = Check from the start
check-from-now = From here
check-cancel = Cancel
check-play = Play it
verdict-searching = Searching …
verdict-found = { $what } in { $steps ->
    [one] one step
   *[other] { $steps } steps
  } (shortest run)
verdict-found-now = { $what } already
verdict-after-opening = The count leaves out the steps before the search began.
verdict-broken = Violated
verdict-chosen = Chosen
verdict-stuck = Deadlocked
verdict-livelock = Livelock
verdict-found-loop = Livelock: after { $begin } steps, a loop of { $steps } steps
verdict-loop = The run shows one pass through the loop. Every message arrives, every enabled step is taken, and the system returns to the same state with higher ballots, so the loop can repeat forever.
verdict-loop-shortest = No loop is shorter.
verdict-loop-memory = The search reached its memory limit, so there may be a shorter loop.
verdict-loop-cut = States more than { $depth } steps away were not explored, so there may be a shorter loop.
verdict-brief = Equivalent states and orders of steps were explored only once, and obsolete messages were ignored.
check-unsplit = Partitions are not explored: there are too many ways to split more than { $most } nodes.
check-bounds = Bounds
verdict-complete = No violation found within these bounds
verdict-complete-note = Every state within the bounds was explored; the result does not extend beyond them. States are compared by 64-bit fingerprints, and the probability of a collision is { $chance }.
verdict-no-loop = Complete: there is no livelock here
verdict-no-loop-note = In a fair loop nothing fails, every message arrives, and a proposer waits for replies before retrying. The search explored every state reachable in this way without a new value being chosen, for any number of proposals. States are compared by 64-bit fingerprints, and the probability of a collision is { $chance }.
verdict-stopped-depth = Stopped at the step limit: nothing found so far
verdict-stopped-memory = Stopped at the memory limit: nothing found so far
verdict-stopped-note = Some states within the bounds were not explored, so this is not a proof.
verdict-here = The browser’s background worker is unavailable or was stopped, so the search is running from the beginning on the main thread. The page may respond slowly until it ends.
slow-check-pending = The optimized page is still being built, which takes several minutes. Until then, checks take about five times as long and give the same results.
slow-check-ready = The optimized page is ready. Let this check finish, or cancel and restart it to run at full speed.
slow-check-unavailable = This page was built without optimization, so checks take about five times as long. They give the same results.
verdict-within = Within: { $bounds }.
figure-states = states
figure-rate = states per second
figure-seconds = seconds
figure-depth = steps deep
figure-frontier = states queued
figure-memory = MB of memory
challenges-title = Challenges
challenge-hint = Hint
challenge-par = shortest: { $steps } steps
challenge-impossible = can it be done?
challenge-allowed = Allowed: any delay, { $faults }. No other faults.
challenge-crashes = { $count ->
    [one] one crash
   *[other] { $count } crashes
  }
challenge-timers = { $count ->
    [one] one timer
   *[other] { $count } timers
  }
challenge-beyond = This run does not count: more { $what } than the challenge allows.
challenge-so-far = { $steps ->
    [one] one step so far
   *[other] { $steps } steps so far
  }
challenge-reached = Solved in { $steps } steps. A shorter way exists.
challenge-best = your best: { $steps } steps
challenge-certified = you have seen the proof
challenge-certificate = The checker explored every schedule within the bounds: the goal is unreachable.
hint-next = Next: { $event }. After that { $left ->
    [0] the goal is reached
    [one] one step is left
   *[other] { $left } steps are left
  }.
hint-nothing = No schedule within the bounds reaches the goal from here. Step back.
hint-there = The goal is reached.
challenge-underdog = The underdog
  .lead = Paxos for one value: get P₂’s value, y, chosen.
challenge-split-vote = Split vote
  .lead = Servers vote only for the first value: reach a deadlock without any failures.
challenge-two-truths = Two truths
  .lead = Servers vote for every value: get two values chosen.
challenge-look-first = Check, then act
  .lead = Proposers check first but use no ballots: get two values chosen.
challenge-stubborn = Stubborn proposers
  .lead = Proposers use ballots but never adopt a value: get two values chosen.
challenge-two-kings = Two kings
  .lead = Election by heartbeats: get two leaders at once without losing a message.
challenge-left-waiting = Left waiting
  .lead = Two-phase commit: leave a participant unable to commit or abort.
challenge-half-married = Half married
  .lead = Three-phase commit: make one node commit and another abort.
challenge-two-stories = Two stories
  .lead = Two independent servers: make the clients see conflicting orders.
challenge-overtaken = Overtaken
  .lead = A leader without sequence numbers: cause an inconsistency anyway.
challenge-false-alarm = False alarm
  .lead = A failure detector may be wrong once: make the clients see conflicting states.
challenge-both-alone = Both alone
  .lead = The leader waits for a learn, but two failure detectors are wrong: make the clients see conflicting states.
challenge-small-quorum = One short
  .lead = A quorum of one out of three acceptors: get two commands into one slot.
challenge-undo-a-choice = Undo a choice
  .lead = Paxos with all its rules: get two values chosen. Try it, then let the checker search every schedule.
challenge-two-orders = Two orders
  .lead = Single-slot Paxos: make two servers execute different requests. Try it, then run the checker.
experiments-title = Experiments
experiment-breaks = violation in { $steps } steps
experiment-harmless = harmless

# Search bounds and their errors.
bound-proposals = proposals per node
bound-crashes = crashes
bound-restarts = restarts
bound-drops = losses
bound-duplicates = duplicates
bound-timers = timeouts
bound-partitions = partitions
bound-requests = manual requests
bound-depth = maximum steps
bound-memory = memory (MB)
problem-goal = “{ $goal }” does not apply to this protocol.
problem-bound-unknown = Unknown bound “{ $key }”.
problem-bound = “{ $name }” must be a whole number up to { $most }, not “{ $text }”. The bound is unchanged.
caveat-off = Switched off: { $rules }.
caveat-changed = Changed rules: { $rules }.
unsafe-notice = Unsafe on purpose: { $reasons }.
unsafe-off = the rule “{ $rule }” is switched off
unsafe-set = one rule now reads “{ $setting }: { $option }”
unsafe-bug = { $bug }
unsafe-quorums = two quorums need not intersect
caveat-quorums = Quorums must intersect
caveat-untried = Not tried: { $faults }.
check-continue = Continue until two values are chosen
coverage-choice = Some runs chose a value.
coverage-no-choice = Warning: no run chose a value.
coverage-decision = Some runs reached a decision.
coverage-no-decision = Warning: no run reached a decision.
coverage-no-execution = Warning: no run executed a command.
coverage-change = Some runs changed leader.
coverage-no-change = Warning: no run changed leader.
coverage-rival = In some runs, a second proposer took over.
coverage-no-rival = Warning: no run had a second proposer take over.
verdict-unreachable = Not reachable within these bounds
verdict-no-deadlock = No deadlock found within these bounds
preset-title = Standard check
preset-scope = What it searches
preset-run = Run the standard check
preset-replaces = It opens its own cluster, with your rules. Undo returns to your run.
preset-cluster = Cluster: { $nodes }.
preset-opening = First: { $events }.
preset-orders = Explores every order of messages.
preset-faults = Explores every order of messages, with up to { $faults }.
preset-goal = Looks for { $goal }.
check-custom = Custom check of this cluster
coverage-slots = { $slots ->
    [one] Some runs chose a value for 1 slot.
   *[other] Some runs chose values for { $slots } slots.
}
coverage-execution = { $slots ->
    [one] Some runs executed 1 command.
   *[other] Some runs executed { $slots } commands.
}
coverage-change-slots = { $slots ->
    [one] Some changed leader and filled 1 slot.
   *[other] Some changed leader and filled { $slots } slots.
}
preset-proposals = { $count ->
    [one] 1 proposal per node
   *[other] { $count } proposals per node
}
preset-crashes = { $count ->
    [one] 1 crash
   *[other] { $count } crashes
}
preset-restarts = { $count ->
    [one] 1 restart
   *[other] { $count } restarts
}
preset-drops = { $count ->
    [one] 1 lost message
   *[other] { $count } lost messages
}
preset-duplicates = { $count ->
    [one] 1 duplicate
   *[other] { $count } duplicates
}
preset-timers = { $count ->
    [one] 1 timeout
   *[other] { $count } timeouts
}
preset-partitions = { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
preset-property = Checks the property “{ $property }”.
preset-list = { $first } and { $last }

# The ballot search.
ballots-plan = A ballot search runs whole ballots one after another, with restarts in between: { $clusters }.
ballots-cluster = { $count } ballots on { $cluster }
ballots-pass = The ballot search found nothing in { $states } states. It has no late or duplicated messages.
ballots-found = The ballot search found it with { $cluster }. A shorter run may exist.
ballots-stall = The last ballot of this run does not decide, although it is the highest, a quorum is up and none of its messages is lost.
verdict-found-ballots = Violated in { $steps } steps (ballot search)
verdict-found-stall = No decision after { $steps } steps (ballot search)

# The random search.
random-plan = A random search adds competing commands, timeouts, crashes, restarts, and lost or duplicated messages on these clusters: { $clusters }.
random-plan-accurate = A random search adds crashes, restarts and accurate timeouts on these clusters: { $clusters }.
random-plan-variants = Some longer runs try the other settings that lessons use.
random-pass = Nothing found in { $runs } random runs. This is not a proof.
random-property = The run violates the property “{ $property }”.
random-invariant = The run breaks the invariant “{ $invariant }”. No safety property has failed yet, but safety depends on this invariant.
random-found = The random search found it with { $cluster }. No single step can be removed, but a shorter run may exist.
random-after-complete = The exhaustive search of the small cluster found nothing.
random-after-partial = The exhaustive search of the small cluster did not finish.
verdict-found-random = Violated in { $steps ->
    [one] one step
   *[other] { $steps } steps
  } (random search)
verdict-exhaustive-part = Exhaustive part: { $text }
verdict-two-parts = Only the small cluster was searched exhaustively. Larger clusters with faults were sampled in { $runs } random runs, which is not a proof.
verdict-sampling = Sampling larger clusters at random …
verdict-inaccurate = In this run, a timeout mistakes a running node for a crashed one, or the network is unreliable. The termination protocol assumes that neither happens.
figure-runs = random runs
invariant-executed-is-final = An executed slot never changes
invariant-promise-only-grows = A promised ballot never decreases
invariant-exactly-once = Each request is executed exactly once
invariant-known-configuration = A slot is proposed only to the configuration that the log gives it
invariant-adjacent-states = No operational node is READY after a commit, or in PRECOMMIT after an abort
check-from-opening = Check from the opening
experiment-breaks-after = violation { $steps } steps after a prepared opening

# Rules that released versions had by mistake.
caveat-bug = Deliberate bug: { $rules }.
erratum-notice = This run is replayed with a deliberate bug: { $bug }. Earlier versions of Paxoscope had this bug by default.
erratum-overwritten-slots = an executed slot can be overwritten
erratum-stale-reports = the backup coordinator trusts stale reports
erratum-merged-commands = replicas mistake one command for another
erratum-shared-ballots = servers share their ballots
erratum-listed-ranks = proposers rank in the order listed, whatever their names
cluster-switch-executed = An executed slot keeps its command
cluster-why-executed = a late accept from an old leader cannot replace it
cluster-switch-commands = Each request is its own command
cluster-why-commands = equal or reordered commands are all executed
cluster-switch-server-ballots = Each server has its own ballots
cluster-why-server-ballots = no two servers pick the same ballot
cluster-switch-ties = Names break ties between ballots
cluster-why-ties = 3.5 outranks 3.1, however the proposers are listed
cluster-switch-reads = Reads go through the log
challenge-no-faults = Allowed: any delay. No crashes, lost or duplicated messages, cut links or timeouts.
challenge-once = Each node may start one proposal or request.
challenge-shortest = Solved in { $steps } steps. No solution is shorter.
challenge-shown = This is a shortest solution, with { $steps } steps. Start again to solve it yourself.
challenge-show = Show a solution
challenge-prove = Search every schedule
challenge-next = Next challenge
cluster-why-reads = a local copy may be stale
erratum-remembered-start = a wiped server remembers the first election
erratum-logged-reads = reads go through the log although they are set to be local
erratum-reused-slots = a leader can propose another command in a slot that it has learned
erratum-lapsing-leases = a lease lapses before it is renewed, and has no margin for a slow clock
erratum-forgotten-slots = a restarted replica does not ask for the slots that it has forgotten
erratum-ignored-heartbeats = a server with a higher ballot can miss a reconfiguration for ever
random-plan-progress = To check progress, some runs then stop the faults and keep a quorum: every request must be answered, and every running server must catch up.
random-no-progress = After this run, a quorum is connected and no more faults occur. Yet with a fair schedule, a waiting or new request is not served, or a running server does not catch up.
random-found-stall = The random search found it with { $cluster }. A shorter run may exist.
verdict-found-no-progress = No progress after step { $steps } (random search)
verdict-vacuous = Inconclusive: nothing can be decided within these bounds
verdict-vacuous-note = Raise the bound “{ $bound }”, or run the standard check.
verdict-no-work = No proposer wants a value, and no client has a request.
invariant-one-value-per-ballot = A ballot has only one value
invariant-promise-reports-vote = A promise reports the last vote
invariant-no-vote-below-promise = No acceptor votes below its promise
