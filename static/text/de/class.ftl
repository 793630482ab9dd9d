class-label = Live-Fragen
class-code = Raumcode zeigen
class-start = Öffne eine Lektion und präsentiere sie.
class-present = Vor dem Kurs präsentieren
class-joined = { $count ->
    [one] 1 ist dabei
   *[other] { $count } sind dabei
}
class-answered-of = { $count ->
    [one] 1 von { $phones } hat geantwortet
   *[other] { $count } von { $phones } haben geantwortet
}
class-answered = { $count ->
    [one] 1 Antwort
   *[other] { $count } Antworten
}
class-open = Jetzt abstimmen
class-open-again = Diskutiert und stimmt noch einmal ab
class-closed = Abstimmung beendet
class-close = Abstimmung beenden
class-ask-again = Noch einmal fragen
class-reveal = Antwort zeigen
class-percent = { $percent } %
class-offline = Keine Verbindung zu den Handys. Die Stimmen bleiben erhalten, und du kannst Handzeichen zählen.
class-refused = Der Server hat keinen freien Raum. Du kannst Handzeichen zählen.
class-key-required = Dieser Server öffnet einen Raum nur mit dem Link aus seinem Terminal oder mit seinem Schlüssel.
class-enter-key = Schlüssel eingeben
class-other-tab = Ein anderer Tab hat den Raum übernommen.
class-superseded = Die Handys folgen einem anderen Browser.
class-other-question = Die Handys stimmen noch über die Frage eines anderen Tabs ab.
class-take-over = Hier weitermachen
class-room = Raum
class-room-closed = Raum: Beitritt gesperrt
class-close-room = Beitritt sperren
class-admit = Beitritt erlauben
class-confirm-afresh = Ja, alle treten neu bei
class-start-afresh = Mit neuem Code neu beginnen
class-download = Stimmen herunterladen (CSV)
class-csv-lesson = Lektion
class-csv-question = Frage
class-csv-round = Runde
class-csv-answer = Antwort
class-csv-right = Richtig
class-csv-phones = Handys
class-csv-hands = Handzeichen
class-csv-date = Datum
