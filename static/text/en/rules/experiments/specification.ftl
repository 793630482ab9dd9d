# The TLA+ specification beside the run. It is fetched with the rules.

spec-init = No step yet: Init holds.
spec-taken = { $action }
spec-stutter = A stuttering step: none of the specification’s variables changed.
spec-no-action = The specification forbids this step: it changes more than any single action does.
spec-nothing-to-answer = The specification forbids this step: it answers a message that was never sent.
spec-not-above-promise = The specification forbids this step: the acceptor has promised a higher ballot.
spec-wrong-report = The specification forbids this step: the promise does not report the acceptor’s latest vote.
spec-second-proposal = The specification forbids this step: a value has already been proposed in this ballot.
spec-not-shown-safe = The specification forbids this step: no quorum of promises shows that the value is safe.
spec-else-changed = The specification forbids this step: it changes state that the action must leave unchanged.
spec-none-yet = none for { $ballot } yet
spec-no-votes = no votes reported
spec-holds = holds
spec-violated = violated
spec-enabled = Enabled actions
spec-idle = Also enabled, but not possible in this run now
spec-idle-down = { $node } is down
spec-idle-lost = the message to it was lost
spec-idle-unheard = { $node } has not yet received promises from a quorum
spec-idle-given-up = its proposer has abandoned the ballot
spec-idle-other-value = { $node } proposes another value
spec-stays = holds for every step so far
spec-not-yet = not yet
spec-refute = Look for a behaviour that never decides
spec-tlc = TLC can check larger clusters on many machines. Save all three files, then run it with -deadlock MC.
