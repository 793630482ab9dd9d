# „Was wäre, wenn …“: einen Lauf mit einer Änderung wiederholen.
command-what-if = Was, wenn …
what-if-topic-lose = Nachricht verlieren
what-if-topic-crash = Knoten abstürzen lassen
what-if-topic-reboot = Knoten neu starten
what-if-topic-size = Cluster- oder Quorumgröße
what-if-topic-rule = Regel abschalten
what-if-no-options = In diesem Lauf lässt sich nichts dergleichen ändern.
what-if-not-applicable = Die Änderung „{ $change }“ passt nicht zu diesem Lauf. Wähle eine andere.
what-if-all = alle
what-if-on = an
what-if-off = aus
what-if-now = Jetzt
what-if-step = Schritt { $step }: { $text }
what-if-before = Vor Schritt { $step }: { $text }
what-if-instead = { $name } (jetzt { $now })
what-if-question = Was, wenn { $clause }?
what-if-lost = Was, wenn { $message } von { $from } an { $to } verloren gegangen wäre?
what-if-crashed = { $step ->
    [0] Was, wenn { $node } jetzt abstürzt?
   *[other] Was, wenn { $node } vor Schritt { $step } abgestürzt wäre?
}
what-if-rebooted = { $step ->
    [0] Was, wenn { $node } jetzt abstürzt und neu startet?
   *[other] Was, wenn { $node } vor Schritt { $step } abgestürzt und neu gestartet wäre?
}
what-if-sized = es { $count } { $nodes } gäbe
what-if-promise-quorum = das Promise-Quorum { $option } wäre
what-if-accept-quorum = das Accept-Quorum { $option } wäre
what-if-switched = „{ $setting }“ { $option } wäre
what-if-replaced = statt „{ $setting }“ gälte: „{ $option }“
what-if-set = die Regel „{ $setting }: { $option }“ gälte
what-if-original = So war es
what-if-changed = Mit der Änderung
what-if-skipped = Übersprungen: { $reason }.
what-if-delayed = Das geschieht erst später. Vorerst gilt: { $reason }.
what-if-absent = { $node } gibt es nicht
what-if-node-down = { $node } ist ausgefallen
what-if-reply = { $event } (von { $node })
what-if-never-sent = diese Nachricht wurde nicht gesendet
what-if-no-quorum = Das Quorum ist jetzt { $need }, also genügt das nicht.
what-if-all-commit = alle haben COMMIT entschieden
what-if-all-abort = alle haben ABORT entschieden
what-if-nothing-executed = noch nichts ausgeführt
what-if-learned = gelernt von { $nodes }
what-if-outlook = Ohne weitere Fehler bis zum Ende: { $outcome }
what-if-parts = Die Läufe trennen sich in Schritt { $step }.
what-if-never-parts = Die ursprünglichen Schritte verlaufen wie zuvor.
what-if-same = In diesem Lauf ist das Ergebnis dasselbe.
what-if-same-later = Das Ergebnis ist dasselbe, sobald beide zu Ende gelaufen sind.
what-if-differs-later = Die Ergebnisse unterscheiden sich, sobald beide zu Ende gelaufen sind.
what-if-differs = Die Ergebnisse unterscheiden sich.
what-if-skipped-count = { $count ->
    [one] Ein Schritt übersprungen
   *[other] { $count } Schritte übersprungen
}
what-if-skips-one = Der ursprüngliche Schritt { $first } entfällt.
what-if-skips-several = Die ursprünglichen Schritte { $first } bis { $last } entfallen.
what-if-step-from = Ab Schritt { $step } zeigen
what-if-carry-on = Von Hand fortsetzen
what-if-search = Lauf suchen, in dem es schadet
what-if-copy = Link kopieren
what-if-copy-by-hand = Kopiere den Link aus der Adresszeile
what-if-back-to-run = Zurück zum Lauf
what-if-back-to-slide = Zurück zur Folie
cluster-replayed = Mit diesen Einstellungen wiederholte Schritte: { $kept } von { $count }.
cluster-skipped = Übersprungene Schritte
what-if-final = Nach dem letzten Schritt
what-if-at-violation = Bei der Verletzung
what-if-gap = die Lücke in Slot { $slot } blockiert die Ausführung
what-if-outranked = ein neuer Leader ist nötig
what-if-down = Ausgefallen: { $nodes }
what-if-outlook-retry = Bis zum Ende, mit einem neuen Ballot von { $node }: { $outcome }
    .raft = Bis zum Ende, mit { $node } als Kandidat: { $outcome }
what-if-new-nodes = Neue Knoten erhalten nur, was alle erreicht hat. So kann eine Runde das größere Quorum verfehlen.
what-if-sends = Gesendet wird { $message }.
what-if-removed-nodes = Niemand übernimmt die Rolle von { $nodes }.
what-if-new-nodes-split = Neue Knoten gehören zur größeren Seite der Partition und erhalten nur, was dort alle erreicht hat.
