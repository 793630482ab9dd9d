# Was die Seite über ihre Werkzeuge sagt: Bilder, Traces und Codes, die neben ihr entstehen.

tools-code = Der QR-Code wird gezeichnet …
tools-save = „{ $name }“ wird vorbereitet …
tools-open = Die Datei wird gelesen …
tools-again = Noch einmal versuchen

problem-tools-lost = Die Hintergrundaufgabe wurde abgebrochen, vielleicht aus Speichermangel. Der Lauf ist unverändert.
problem-no-png = Als PNG ist das Bild diesem Browser zu groß. Nimm weniger Schritte oder SVG.
problem-tools-other = Paxoscope wurde aktualisiert, seit du es geöffnet hast. Lade die Seite neu, um Bilder, Dateien und Traces zu nutzen; dein Lauf bleibt erhalten.
tools-replay = Der Lauf wird nachgespielt … { $percent } %
export-itf-unreadable = Paxoscope kann diesen Trace nicht wieder öffnen, weil er { $megabytes } MB oder { $states } Zustände überschreitet. Speichere den Lauf als Datei, um ihn zu behalten.
export-file-unreadable = Paxoscope kann diese Datei nicht wieder öffnen, weil sie { $megabytes } MB überschreitet.
export-mermaid-too-long = Das Diagramm hat { $length } Zeichen, aber Mermaid zeigt höchstens { $limit } an. Exportiere weniger Schritte oder verwende SVG.
export-no-grid = Dieser Lauf hat keine Tabelle, die sich in diesem Format exportieren lässt.
export-itf-huge = Dieser Trace wäre größer als { $megabytes } MB. Speichere den Lauf als Datei und wandle ihn mit „paxoscope export DATEI --itf TRACE“ um.
