# The reading edition, and the page while it loads.

article-open = Diese Lektion Schritt für Schritt
article-live = Interaktive Fassung
article-steps = { $count ->
        [one] Schritt { $to } abspielen
       *[other] Schritte { $from } bis { $to } abspielen
    }
article-events = Was geschieht
article-caption = { $stop ->
        [0] Der Cluster am Anfang
       *[other] Der Cluster nach Schritt { $stop }
    }
article-answer = Antwort
article-right = Antwort { $number } ist richtig.
article-wrong = Warum nicht { $number }?
article-previous = Zurück: { $title }
article-next = Weiter: { $title }
loading-progress = Die interaktive Fassung wird geladen …
loading-failed = Die interaktive Fassung konnte nicht geladen werden.
