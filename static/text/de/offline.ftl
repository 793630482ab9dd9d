# Gebrauch ohne Netz, neue Versionen.
offline-version = Paxoscope { $version }.
help-licenses = Lizenzen
offline-ready = Offline verfügbar.
offline-filling = Wird für die Offline-Nutzung gespeichert …
offline-take = Offline verfügbar machen (3 MB)
offline-take-pictures = Offline verfügbar machen, mit { $size } MB Bildern
offline-pictures-missing = Nur die Bilder, die du angesehen hast, sind gespeichert.
offline-update = Eine neue Version ist da. Dein Lauf bleibt beim Aktualisieren erhalten.
offline-update-now = Aktualisieren
offline-update-later = Später
offline-failed = Paxoscope konnte nicht für die Offline-Nutzung gespeichert werden. Prüfe Verbindung und freien Speicher.

download-pending = Wird geladen…
download-unbuilt = Das Labor, die Prüfungen und die Exporte werden noch gebaut. In ein bis zwei Minuten geht es von selbst weiter.
download-failed = Ein Teil der Seite wurde nicht geladen. Prüfe deine Verbindung. Deine Arbeit ist unverändert.
download-replaced = Paxoscope wurde aktualisiert, seit du es geöffnet hast. Lade die Seite neu, um weiterzumachen; deine Arbeit bleibt erhalten.
download-reload = Neu laden
