# Die Antworten auf „Warum?“. $slot ist leer, oder ein Leerzeichen und cause-in-slot.

command-why = Warum?
why-about = Warum? { $subject }
why-close = Antwort schließen
cause-in-slot = in { $slot }
cause-unit = Ballot
    .vocabulary-raft = Term
cause-reported = { $node } hat{ $slot } in Ballot { $ballot } für { $value } gestimmt und meldet das im Versprechen
cause-own-vote = { $node } hat selbst{ $slot } in Ballot { $ballot } für { $value } gestimmt
cause-adopted = Das ist die höchste Stimme, von der { $node } erfährt, also lautet der Vorschlag { $value }
cause-must-adopt = Das ist die höchste Stimme, von der { $node } erfährt, also muss der Vorschlag { $value } lauten
cause-not-adopted = Das ist die höchste Stimme, von der { $node } erfährt, und doch lautet der Vorschlag { $value }
cause-no-report = Kein Versprechen von { $nodes } meldet eine Stimme{ $slot }, also schlägt { $node } { $value } vor
cause-no-op = Kein Versprechen von { $nodes } meldet eine Stimme{ $slot }, also füllt { $node } die Lücke mit einem No-op
cause-first-proposed = { $value } hat zuerst { $node } vorgeschlagen
cause-requested = Die Anfrage nach { $value } begann bei { $node }
cause-promised = { $node } hatte schon Ballot { $ballot } versprochen und lehnt deshalb { $message } von { $from } ab
cause-unchosen = Kein Quorum hatte{ $slot } in einem Ballot für { $value } gestimmt
cause-disjoint = { $node } braucht nur Versprechen von { $nodes } und hört so von niemandem, der für { $value } gestimmt hat: Die Quoren überschneiden sich nicht
cause-elected = Unterstützt wird das von { $nodes }
cause-ended-before = „{ $earlier }“ war bei { $client } beendet, bevor „{ $command }“ begann
cause-bug = { $bug ->
    [answers-before-recovery] { $node } beantwortet einen Lesezugriff, bevor die übernommenen Slots ausgeführt sind
    [counts-old-round] { $node } zählt eine Antwort aus einer früheren Runde
    [breaks-grant] { $node } gibt einem Rivalen ein Versprechen, obwohl der eigene Grant noch läuft
    [keeps-last-vote] { $node } hat { $old } mit { $new } überschrieben und meldet deshalb nicht mehr seine höchste Stimme
    [counts-promise-twice] { $node } zählt { $message } von { $from } ein zweites Mal, obwohl ein Quorum verschiedene Acceptors braucht
    [counts-vote-twice] { $node } zählt { $message } von { $from } ein zweites Mal, obwohl ein Quorum verschiedene Acceptors braucht
    [counts-other-promise] { $node } zählt { $message } von { $from }, obwohl diese Antwort zu einem anderen { $unit } gehört
    [counts-other-vote] { $node } zählt { $message } von { $from }, obwohl diese Antwort zu einem anderen { $unit } gehört
    [misjudges-log] { $node } beantwortet die Stimmanfrage von { $from }, ohne zu beachten, wessen Log aktueller ist
    [destroys-entry] { $node } entfernt einen Eintrag aus dem Log, der bleiben muss
    [executes-twice] { $node } führt eine Anfrage noch einmal aus, ohne die Wiederholung zu erkennen
    [proposes-early] { $node } schlägt vor, ohne die Versprechen eines Quorums zu haben
    [ignores-report] { $node } schlägt einen anderen Befehl vor, obwohl ein Versprechen für diesen Slot eine Stimme meldet
    [picks-other-report] { $node } übernimmt eine gemeldete Stimme, die nicht den höchsten Ballot hat
    [hides-votes] { $node } hatte schon gestimmt, doch das Versprechen verschweigt es
    [forgets-promise] { $node } hat bei einem Absturz sein Versprechen verloren
    [forgets-vote] { $node } hat bei einem Absturz seine Stimme verloren
   *[forgets-ballot] { $node } hat bei einem Absturz seinen letzten Ballot verloren
}
