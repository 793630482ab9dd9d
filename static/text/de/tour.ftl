# Der Rundgang: Jeder Hinweis steht neben dem, was zu drücken ist, und braucht darum wenige Wörter.

tour-title = Rundgang
tour-begin = Drück hier: A schlägt vor.
tour-message = Wähle diese Nachricht.
tour-deliver = Stell sie zu.
tour-doomed = Wähle nun diese.
tour-drop = Verwirf sie.
tour-go-on = Hier weiter.
tour-duel-prepare = A und B wollen verschiedene Werte. Beginne das Ballot von A.
tour-duel-deliver-prepares = Du bist das Netzwerk. Stelle die Prepares von A zu.
tour-duel-deliver-promises = Stelle nun die Promises zu.
tour-duel-preempt = A hat ein Quorum. Lass B ein höheres Ballot beginnen, bevor A vorschlägt.
tour-duel-deliver-rival = Stelle die Prepares von B zu.
tour-duel-propose = A weiß nichts von Ballot 2. Lass A vorschlagen.
tour-duel-deliver-accepts = Stelle die Accepts von A zu. Bekommen sie eine Stimme?
tour-duel-go-on = Die Acceptors haben Ballot 1 abgelehnt. Lass nun B fertig werden oder verdränge B mit A. Wähle einen Knoten, um ihn abstürzen zu lassen.
tour-duel-new-run = Das ist dein früherer Lauf. Beginne für die Tour einen neuen.
tour-skip = Beenden
tour-again = Führ mich herum
