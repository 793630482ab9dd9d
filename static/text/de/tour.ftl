# Der Rundgang: Jeder Hinweis steht neben dem, was zu drücken ist, und braucht darum wenige Wörter.

tour-title = Rundgang
tour-begin = Drück hier: A schlägt vor.
tour-message = Zieh diese Nachricht zu ihrem Empfänger oder wähle sie.
tour-deliver = Stell sie zu.
tour-doomed = Zieh nun diese weg oder wähle sie.
tour-drop = Verwirf sie.
tour-go-on = Hier weiter.
tour-duel-prepare = P₁ und P₂ wollen verschiedene Werte. Beginne das Ballot von P₁.
tour-duel-deliver-prepares = Du bist das Netzwerk. Stelle die Prepares von P₁ zu: hier oder indem du jedes zu seinem Acceptor ziehst.
tour-duel-deliver-promises = Stelle nun die Promises zu.
tour-duel-preempt = P₁ hat ein Quorum. Lass P₂ ein höheres Ballot beginnen, bevor P₁ vorschlägt.
tour-duel-deliver-rival = Stelle die Prepares von P₂ zu.
tour-duel-propose = P₁ weiß nichts von Ballot 2. Lass P₁ vorschlagen.
tour-duel-deliver-accepts = Stelle die Accepts von P₁ zu. Bekommen sie eine Stimme?
tour-duel-go-on = Die Acceptors haben Ballot 1 abgelehnt. Lass nun P₂ fertig werden oder verdränge P₂ mit P₁. Zieh eine Nachricht weg, um sie zu verlieren, trenne die Knoten mit einer Linie oder wähle einen, um ihn abstürzen zu lassen.
tour-skip = Beenden
tour-again = Führ mich herum
