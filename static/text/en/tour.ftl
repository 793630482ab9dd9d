# The tour: each hint appears next to its control, so it can be short.

tour-title = Tour
tour-begin = Press to start A’s proposal.
tour-message = Drag this message to its receiver, or select it.
tour-deliver = Deliver it.
tour-doomed = Now drag this one away, or select it.
tour-drop = Drop it.
tour-go-on = Press to continue.
tour-duel-prepare = P₁ and P₂ want different values. Start P₁’s ballot.
tour-duel-deliver-prepares = You are the network. Deliver P₁’s prepares, here or by dragging each to its acceptor.
tour-duel-deliver-promises = Now deliver the promises.
tour-duel-preempt = P₁ has a quorum. Before it proposes, let P₂ start a higher ballot.
tour-duel-deliver-rival = Deliver P₂’s prepares.
tour-duel-propose = P₁ has not heard of ballot 2. Let it propose.
tour-duel-deliver-accepts = Deliver P₁’s accepts. Will they get a vote?
tour-duel-go-on = The acceptors refused ballot 1. Now let P₂ finish, or preempt it with P₁. Drag a message away to lose it, draw a line to partition the nodes, or select one to crash it.
tour-skip = Skip
tour-again = Show me around
