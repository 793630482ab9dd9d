# Gebrauch ohne Netz, neue Versionen.
offline-version = Paxoscope { $version }.
offline-ready = Geht auch ohne Netz.
offline-filling = Wird für den Gebrauch ohne Netz vorbereitet …
offline-take = Für den Gebrauch ohne Netz behalten (2 MB)
offline-update = Eine neue Version ist da. Dein Lauf bleibt.
offline-update-now = Aktualisieren
offline-update-later = Später
offline-failed = Paxoscope konnte nicht für die Nutzung ohne Netz gespeichert werden. Prüfe Verbindung und freien Speicher.
