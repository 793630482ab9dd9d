# The tour: each hint appears next to its control, so it can be short.

tour-title = Tour
tour-begin = Press to start A’s proposal.
tour-message = Select this message.
tour-deliver = Deliver it.
tour-doomed = Now select this one.
tour-drop = Drop it.
tour-go-on = Press to continue.
tour-duel-prepare = A and B want different values. Start A’s ballot.
tour-duel-deliver-prepares = You are the network. Deliver A’s prepares.
tour-duel-deliver-promises = Now deliver the promises.
tour-duel-preempt = A has a quorum. Before it proposes, let B start a higher ballot.
tour-duel-deliver-rival = Deliver B’s prepares.
tour-duel-propose = A has not heard of ballot 2. Let it propose.
tour-duel-deliver-accepts = Deliver A’s accepts. Will they get a vote?
tour-duel-go-on = The acceptors refused ballot 1. Now let B finish, or preempt it with A. Select a node to crash it.
tour-duel-new-run = This is your earlier run. Start a new one for the tour.
tour-skip = Skip
tour-again = Show me around
