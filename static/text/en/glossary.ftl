# The glossary: one notion, and what each lecture calls it. This is the one source of terms: the page `#/glossary` shows them,
# and wherever a lesson, a rule or a property mentions one, it is marked and explained.
#
# `glossary-terms` lists them in their order. Of each, `term-…` is the common word, with each lecture's own words as
# attributes: “–” where a lecture has none, and nothing where it says the same, or where the word stands in `kind-…` already,
# since messages are named there. `meaning-…` explains it in a sentence or two. `forms-…` lists what is marked in texts; “–” for nothing.

glossary-terms = number value proposer leader acceptor learner server replica quorum prepare promise accept accepted refusal promised last-accepted chosen decided learned slot duel storage scout commander

term-number = proposal number
    .javed = proposal number, sqn
    .helwer = proposal ID
    .krishnamurthy = ballot
    .meling = round
meaning-number = Says which attempt a message belongs to. No two proposers use the same one, and of two numbers the higher counts.
forms-number = proposal number, proposal numbers, proposal ID, proposal IDs, ballot, ballots, round number, round numbers, round 1, round 2, round 3, round 4, round 5, round 6, round 7, round 8, round 9, its round, higher round, new round, equal rounds

term-value = value
    .helwer = value, client request
    .krishnamurthy = command
    .meling = request
meaning-value = What is to be agreed on: a word here, an update of a bank account elsewhere. Paxos does not care which one wins, only that just one does.
forms-value = –

term-proposer = proposer
    .helwer = proposer, leader
    .krishnamurthy = leader
    .meling = leader
meaning-proposer = Wants a value to be chosen. It asks for promises first, and then for votes.
forms-proposer = proposer, proposers

term-leader = leader
    .marshall = distinguished proposer
    .javed = master proposer
meaning-leader = The one proposer that the others leave alone, so that somebody gets through. Agreement is safe without one; progress needs one.
forms-leader = leader, leaders, distinguished proposer

term-acceptor = acceptor
    .meling = server
meaning-acceptor = Votes. It promises not to vote below a number, and remembers what it promised and what it voted for.
forms-acceptor = acceptor, acceptors

term-learner = learner
    .helwer = replica
    .krishnamurthy = replica
    .meling = server
meaning-learner = Wants to know which value was chosen, and has no vote.
forms-learner = learner, learners

term-server = server
    .marshall = node
    .javed = machine
    .helwer = process
    .krishnamurthy = machine
meaning-server = A machine that takes part. It may play one role, or all of them at once.
forms-server = server, servers

term-replica = replica
    .marshall = –
    .meling = server
meaning-replica = One of several copies of a service. All of them run the same commands in the same order, and so stay equal.
forms-replica = replica, replicas

term-quorum = quorum
    .marshall = majority
    .krishnamurthy = majority
    .meling = majority
meaning-quorum = Enough acceptors to go on: usually more than half. Any two quorums share an acceptor, which reports its own last vote to a later proposer.
forms-quorum = quorum, quorums, majority, majorities

term-prepare = prepare
meaning-prepare = The first question of a proposer (phase 1a): will you promise to ignore all numbers below mine? In a commit protocol: can you commit?
forms-prepare = prepare, prepares, prep, p1a

term-promise = promise
meaning-promise = The answer to prepare (phase 1b): I vote for nothing numbered below, and this is what I voted for last.
forms-promise = promise, promises, promised, prom, p1b

term-accept = accept
meaning-accept = The second question of a proposer (phase 2a): vote for this value, at this number.
forms-accept = accept, acc, p2a

term-accepted = accepted
meaning-accepted = The vote, and the message that reports it (phase 2b). A value is chosen once a quorum has voted for it under the same proposal number.
forms-accepted = accepted, acceptance, acceptances, lrn, p2b

term-refusal = refusal
    .marshall = –
    .javed = reject or ignore
    .helwer = Rejected
    .krishnamurthy = a higher ballot in the answer
    .meling = ignore
meaning-refusal = What comes back, if anything does, when a number is below what was promised. Silence is as safe; an answer saves time.
forms-refusal = rejects, rejected, refusal, refusals, preempted

term-promised = highest promise
    .marshall = highest proposed
    .javed = max proposal number, n′
    .helwer = proposal ID seen
    .krishnamurthy = ballot_num
    .meling = rnd
meaning-promised = The number below which an acceptor no longer votes. It has to survive a crash.
forms-promised = highest promise, highest proposed, max n, proposal ID seen, ballot_num, rnd

term-last-accepted = last vote
    .marshall = highest accepted
    .javed = v, the value of n′
    .helwer = accepted ID and value
    .krishnamurthy = accepted
    .meling = vrnd, vval
meaning-last-accepted = The proposal that an acceptor has accepted with the highest number. It reports it with every promise, and it has to survive a crash.
forms-last-accepted = last vote, highest accepted, vrnd, vval

term-chosen = chosen
    .javed = agreed
    .meling = safe to execute
meaning-chosen = A quorum has accepted the same value under the same proposal number. From that moment nothing else can be chosen, even while nobody knows of it yet.
forms-chosen = chosen

term-decided = decided
    .marshall = –
    .javed = –
    .helwer = –
    .meling = executed
meaning-decided = The outcome is settled, and somebody knows it and acts on it.
forms-decided = decided

term-learned = learned
    .marshall = learned, by success
    .javed = learned, by a proposer in phase 1
    .helwer = –
    .krishnamurthy = decision received
    .meling = learn (Lrn) is a vote
meaning-learned = A learner has heard what was chosen. Take care with lectures: one of them calls the vote itself “learn”.
forms-learned = learned

term-slot = slot
    .marshall = –
    .javed = –
    .helwer = log entry
    .meling = sequence number
meaning-slot = A place in the list of commands. For each of them Paxos is run once.
forms-slot = slot, slots, sequence number, sequence numbers

term-duel = duel
    .marshall = duelling proposers
    .javed = –
    .helwer = livelock
    .krishnamurthy = preempted again and again
    .meling = –
meaning-duel = Two proposers outbid each other for ever, each just before the other gets its votes. Nothing wrong is chosen, but nothing is chosen at all.
forms-duel = duel, duels, livelock, livelocks

term-storage = stable storage
    .marshall = –
    .javed = –
    .helwer = –
    .meling = –
meaning-storage = What a crash can’t erase, a disk for instance. Promises and votes stand there before they are answered.
forms-storage = stable storage

term-scout = scout
    .marshall = –
    .javed = –
    .helwer = –
    .krishnamurthy = leader
    .meling = –
meaning-scout = The subprocess of a leader that runs phase 1 for one ballot. It sends p1a and collects p1b replies until a majority has adopted the ballot or a reply names a higher one.
forms-scout = scout, scouts

term-commander = commander
    .marshall = –
    .javed = –
    .helwer = –
    .krishnamurthy = leader
    .meling = –
meaning-commander = The subprocess of a leader that runs phase 2 for one ballot, slot and command. It sends p2a and notifies the replicas once a majority has accepted.
forms-commander = commander, commanders

glossary-title = Glossary
glossary-lead = Five lectures, five vocabularies: what each of them calls the same thing.
glossary-common = Paxoscope
glossary-link = Other lectures’ words
