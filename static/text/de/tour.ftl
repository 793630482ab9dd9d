# Der Rundgang: Jeder Hinweis steht neben dem, was zu drücken ist, und braucht darum wenige Wörter.

tour-title = Rundgang
tour-begin = Drück hier: A schlägt vor.
tour-message = Wähle diese Nachricht.
tour-deliver = Stell sie zu.
tour-doomed = Wähle nun diese.
tour-drop = Verwirf sie.
tour-go-on = Hier weiter.
tour-skip = Beenden
tour-again = Führ mich herum
