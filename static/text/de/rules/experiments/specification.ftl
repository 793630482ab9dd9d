# Die TLA+-Spezifikation neben dem Lauf. Sie wird mit den Regeln geholt.

spec-init = Noch kein Schritt: Init gilt.
spec-taken = { $action }
spec-stutter = Ein Stotterschritt: Keine Variable der Spezifikation hat sich geändert.
spec-no-action = Die Spezifikation verbietet diesen Schritt: Er ändert mehr als jede einzelne Aktion.
spec-nothing-to-answer = Die Spezifikation verbietet diesen Schritt: Er beantwortet eine Nachricht, die nie geschickt wurde.
spec-not-above-promise = Die Spezifikation verbietet diesen Schritt: Der Acceptor hat ein höheres Ballot versprochen.
spec-wrong-report = Die Spezifikation verbietet diesen Schritt: Das Promise meldet nicht die letzte Stimme des Acceptors.
spec-second-proposal = Die Spezifikation verbietet diesen Schritt: In diesem Ballot wurde schon ein Wert vorgeschlagen.
spec-not-shown-safe = Die Spezifikation verbietet diesen Schritt: Kein Quorum von Promises zeigt, dass der Wert sicher ist.
spec-else-changed = Die Spezifikation verbietet diesen Schritt: Er ändert Zustand, den die Aktion unverändert lassen muss.
spec-none-yet = noch keine für { $ballot }
spec-no-votes = keine Stimmen gemeldet
spec-holds = gilt
spec-violated = verletzt
spec-enabled = Erlaubte Aktionen
spec-idle = Auch erlaubt, aber in diesem Lauf gerade nicht möglich
spec-idle-down = { $node } ist ausgefallen
spec-idle-lost = die Nachricht dorthin ging verloren
spec-idle-unheard = { $node } hat noch keine Promises von einem Quorum
spec-idle-given-up = der Proposer hat das Ballot aufgegeben
spec-idle-other-value = { $node } schlägt einen anderen Wert vor
spec-stays = gilt für jeden Schritt bisher
spec-not-yet = noch nicht
spec-refute = Verhalten suchen, das nie entscheidet
spec-tlc = TLC kann größere Cluster auf vielen Rechnern prüfen. Speichere alle drei Dateien und starte es mit -deadlock MC.
