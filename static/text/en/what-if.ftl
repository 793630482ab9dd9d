# "What if…": replaying a run under one change.
command-what-if = What if…
what-if-topic-lose = Lose a message
what-if-topic-crash = Crash a node
what-if-topic-reboot = Reboot a node
what-if-topic-size = Resize the cluster or a quorum
what-if-topic-rule = Turn off a rule
what-if-no-options = This run has nothing of that kind to change.
what-if-not-applicable = The change “{ $change }” does not apply to this run. Choose another.
what-if-all = all
what-if-on = on
what-if-off = off
what-if-now = Now
what-if-step = Step { $step }: { $text }
what-if-before = Before step { $step }: { $text }
what-if-instead = { $name } (now { $now })
what-if-question = What if { $clause }?
what-if-lost = What if { $message } from { $from } to { $to } had been lost?
what-if-crashed = { $step ->
    [0] What if { $node } crashed now?
   *[other] What if { $node } had crashed before step { $step }?
}
what-if-rebooted = { $step ->
    [0] What if { $node } crashed and restarted now?
   *[other] What if { $node } had crashed and restarted before step { $step }?
}
what-if-sized = there were { $count } { $nodes }
what-if-promise-quorum = the promise quorum were { $option }
what-if-accept-quorum = the accept quorum were { $option }
what-if-switched = “{ $setting }” were { $option }
what-if-replaced = “{ $setting }” were changed to “{ $option }”
what-if-set = the rule were “{ $setting }: { $option }”
what-if-original = As it happened
what-if-changed = With the change
what-if-skipped = Skipped: { $reason }.
what-if-delayed = It happens only later. For now, { $reason }.
what-if-absent = there is no { $node }
what-if-node-down = { $node } is down
what-if-reply = { $event } (from { $node })
what-if-never-sent = that message has not been sent
what-if-no-quorum = The quorum is now { $need }, so that is not enough.
what-if-all-commit = everybody decided COMMIT
what-if-all-abort = everybody decided ABORT
what-if-nothing-executed = nothing executed yet
what-if-learned = learned by { $nodes }
what-if-outlook = Run to the end without more faults: { $outcome }
what-if-parts = The runs part at step { $step }.
what-if-never-parts = The original steps all go as before.
what-if-same = In this run, the outcome is the same.
what-if-same-later = The outcome is the same once both have run to the end.
what-if-differs-later = The outcomes differ once both have run to the end.
what-if-differs = The outcomes differ.
what-if-skipped-count = { $count ->
    [one] One step skipped
   *[other] { $count } steps skipped
}
what-if-skips-one = The original step { $first } is skipped.
what-if-skips-several = The original steps { $first } to { $last } are skipped.
what-if-step-from = Step from { $step }
what-if-carry-on = Carry on by hand
what-if-search = Search for a run that it breaks
what-if-copy = Copy link
what-if-copy-by-hand = Copy the link from the address bar
what-if-back-to-run = Back to the run
what-if-back-to-slide = Back to the slide
cluster-replayed = Steps replayed with these settings: { $kept } of { $count }.
cluster-skipped = Skipped steps
what-if-final = After the last step
what-if-at-violation = At the violation
what-if-gap = the gap in slot { $slot } blocks execution
what-if-outranked = a new leader is needed
what-if-down = Down: { $nodes }
what-if-outlook-retry = Run to the end, with a new ballot from { $node }: { $outcome }
    .raft = Run to the end, with { $node } as candidate: { $outcome }
what-if-new-nodes = New nodes get only what reached everyone, so a round can miss the larger quorum.
what-if-sends = It sends { $message }.
what-if-removed-nodes = Nobody takes over the part of { $nodes }.
what-if-new-nodes-split = New nodes join the larger side of the partition, and get only what reached everyone there.
