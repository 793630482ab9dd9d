# The tour: each hint appears next to its control, so it can be short.

tour-title = Tour
tour-begin = Press to start A’s proposal.
tour-message = Select this message.
tour-deliver = Deliver it.
tour-doomed = Now select this one.
tour-drop = Drop it.
tour-go-on = Press to continue.
tour-skip = Skip
tour-again = Show me around
