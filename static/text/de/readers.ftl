# Was nur die Leser von Lektionen und von Dateien anderer Programme sagen: die Kommandozeile und die Werkzeuge der Seite. Die
# Seite selbst kommt ohne aus. Wörter einer Lektion („run“, „deliver“, „chosen = foo“) sind in jeder Sprache dieselben.

lesson-too-long = So lang kann keine Lektion sein
lesson-no-head = Eine Lektion beginnt mit ihrem Kopf: Zeilen „key: value“ zwischen zwei Zeilen „---“
lesson-bad-head-line = „{ $text }“ hat nicht die Form „key: value“
lesson-unknown-key = Der unbekannte Schlüssel „{ $text }“ wird ignoriert
lesson-key-twice = „{ $text }“ steht zweimal im Kopf
lesson-key-missing = Der Kopf sagt nichts über „{ $key }“
lesson-bad-choice = „{ $text }“ ist nichts von: { $words }
lesson-bad-name = Ungültiger Knotenname „{ $text }“: Erlaubt sind höchstens 12 Buchstaben, Ziffern, „-“ und „_“, mit einem Buchstaben am Anfang
lesson-bad-proposer = „{ $text }“ ist nicht zu verstehen: Ein Proposer ist „NAME“, „NAME wants WERT“ oder „NAME wants WERT from NUMMER“
lesson-proposers = Ein Cluster hat 1 bis { $max } Proposer
lesson-acceptors = Ein Cluster hat 1 bis { $max } Acceptoren
lesson-bad-setting = „{ $text }“ lässt sich nicht als diese Einstellung lesen
lesson-members = Ein solcher Cluster hat 2 bis { $max } Knoten, jeder mit eigenem Namen
lesson-learners = Ein Cluster hat höchstens { $max } Learner
lesson-quorum = Ein Quorum ist mindestens ein Acceptor, und höchstens alle
lesson-names = Zwei Knoten des Clusters haben denselben Namen
lesson-first-number = Die erste Nummer eines Proposers ist mindestens 1
lesson-value = Ein Wert hat 1 bis { $max } Zeichen
lesson-unknown-scene = „{ $text }“ ist keine Szene aus dem Foliensatz der Lektion
lesson-fence-inside = Ein solcher Block steht am Rand, nicht in einer Liste oder einem Zitat
lesson-unknown-fence = Der Block „{ $text }“ wird als Code gezeigt. Meinst du „{ $nearest }“?
lesson-unknown-figure = „{ $text }“ ist keine Figur. Es gibt „majorities KNOTEN“, „failures KNOTEN“ und „roles“
lesson-figure-nodes = Eine Figur zeigt eine ungerade Zahl von Knoten, von 3 bis { $max }
lesson-paragraph = Der Text einer Frage, Antwort oder Erklärung fehlt
lesson-choices = Eine Frage hat mindestens zwei Antworten, „- falsch“ oder „+ richtig“, und genau eine davon ist richtig. Wo Antworten mit Fakten enden, „{"{"}chosen = foo{"}"}“, hat die richtige welche, und „+“ darf vor ihr stehen
lesson-no-explanation = Eine Frage endet mit ihrer Erklärung, „= Text“
lesson-undecided = Nach dieser Frage geschieht in ihrem Teil bis zur nächsten nichts, also stellt sich keine Antwort als richtig heraus
lesson-answers-nothing = Keine Frage dieses Teils wartet hier auf ihre Antwort
lesson-no-answer = Keine der Antworten stellt sich als richtig heraus: { $why }
lesson-two-answers = Das stellt sich als richtig heraus, und ebenso die Antwort in Zeile { $line }
lesson-wrong-answer = Das ist als richtige Antwort markiert, stellt sich aber nicht so heraus: { $why }
lesson-trial = Ein Versuch sagt, was mit denselben Knoten anders ist, geschrieben wie im Kopf der Lektion, und dann, was daraus wird, wie in „{"{"}promises: none; chosen = foo, bar{"}"}“. Anders sein kann: { $keys }
lesson-trial-idle = Das trifft schon in der Lektion selbst zu, zeigt also nichts von der anderen Einstellung
lesson-trial-fails = Am Kern ausprobiert, kommt es nicht dazu: { $why }
lesson-unknown-line = „{ $text }“ ist nicht zu verstehen. Eine Zeile sagt, was ein Knoten tut (A prepares 8, A sends accept, A wants foo), was mit einer Nachricht geschieht (deliver, drop, duplicate, hold, release), mit einem Timer (fire), einem Knoten (crash, restart, reboot, wipe) oder dem Netz (cut, mend, partition, heal), was zu erwarten ist, oder dass eine Frage entschieden ist (answer)
lesson-unknown-timer = „{ $text }“ ist kein Timer. Die Timer sind: { $timers }
lesson-not-sent-by-itself = Ein Proposer schickt von sich aus „accept“ oder „success“, nicht „{ $text }“
lesson-no-arrow = „{ $text }“ ist keine Nachricht: Eine Nachricht schreibt man „ART VON -> AN“, wie in „accept (8,A) A -> mid“
lesson-two-lists = „{ $text }“ hat mehrere Absender und mehrere Empfänger: Zähl nur die einen oder die anderen auf
lesson-bad-link = „{ $text }“ ist keine Verbindung: Eine Verbindung schreibt man „A - B“
lesson-unknown-expectation = „{ $text }“ kann man nicht erwarten. Es gibt „KNOTEN: FELD = WERT“, „KNOTEN: up“, „KNOTEN: down“, „chosen = WERT“, „chosen slot N = WERT“, „leaders = KNOTEN“, „in flight: …“, „no NACHRICHT“, „rule REGEL at KNOTEN“, „agreement holds“, „ballot N closed“, „possible: …“ und „cannot: …“
lesson-bad-chosen = Was gewählt wurde, erwartet man als „chosen = WERT“ oder „chosen = none“
lesson-bad-leaders = Wer führt, erwartet man als „leaders = KNOTEN, KNOTEN“ oder „leaders = none“
lesson-bad-in-flight = Was unterwegs ist, erwartet man als „in flight: ZAHL“ oder „in flight: NACHRICHT“
lesson-bad-rule = Eine Regel erwartet man als „rule REGEL at KNOTEN“
lesson-unknown-rule = Es gibt keine Regel „{ $text }“
lesson-bad-verdict = Eine Eigenschaft gilt („holds“) oder ist verletzt („broken“)
lesson-bad-field = „{ $text }“ hat nicht die Form „FELD = WERT“
lesson-impossible = Das kann nicht geschehen: { $why }
lesson-not-one-message = { $count ->
    [0] keine solche Nachricht ist unterwegs
   *[other] { $count } solche Nachrichten sind unterwegs
}. Unterwegs: { $list }
lesson-no-such-message = keine solche Nachricht ist unterwegs, die nicht zurückgehalten wird. Unterwegs: { $list }
lesson-no-timer-set = kein solcher Timer ist gestellt
lesson-nothing-in-flight = nichts
lesson-more-in-flight = { $list }; und { $count } weitere
lesson-expected = erwartet { $expected }, gefunden { $found }
lesson-is-up = { $node }: up
lesson-is-down = { $node }: down
lesson-nothing-chosen = chosen = none
lesson-chosen = chosen = { $values }
lesson-leaders = leaders = { $nodes }
lesson-count-in-flight = { $count } unterwegs: { $list }
lesson-no-rule = keine Regel
lesson-holds = { $property } holds
lesson-is-broken = { $property } broken
lesson-can = dass es geschehen kann
lessons-hold = { $lessons ->
    [one] 1 Lektion
   *[other] { $lessons } Lektionen
}, { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}, { $expectations ->
    [one] 1 Erwartung
   *[other] { $expectations } Erwartungen
}: alles trifft zu
lessons-fail = { $lessons ->
    [one] 1 Lektion
   *[other] { $lessons } Lektionen
}, { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}, { $expectations ->
    [one] 1 Erwartung
   *[other] { $expectations } Erwartungen
}: { $failures ->
    [one] 1 Fehler
   *[other] { $failures } Fehler
}
problem-file-events = Die Datei hat { $length } Ereignisse. Ein Lauf hat höchstens { $max }.
problem-file-names = Die Datei benennt { $length } Momente. Eine Datei benennt höchstens { $max }.
problem-file-json = Die Datei ist kein JSON: Zeile { $line }, Spalte { $column } ist nicht zu lesen.
problem-file-not-ours = Die Datei ist kein Lauf von Paxoscope: Ihr fehlt das Feld „paxoscope“ mit der Formatversion.
problem-file-version = Das Feld „paxoscope“ ist { $found }, muss aber eine ganze Zahl ohne Anführungszeichen sein, etwa 1.
problem-file-newer = Die Datei kommt von einer neueren Version dieser Seite: Sie hat Version { $version }.
problem-file-member = { $event ->
    [0] In der Datei
   *[other] In Ereignis { $event }
} kann „{ $key }“ nicht „{ $found }“ sein.
problem-file-missing = { $event ->
    [0] Die Datei
   *[other] Ereignis { $event }
} sagt nichts über „{ $key }“.
problem-trace-states = Der Trace hat { $length } Zustände. Ein Trace hat höchstens { $max }.
problem-trace-not-itf = Die Datei ist kein Trace im Informal Trace Format: Sie hat keine Zustände.
problem-trace-unknown = Zustand { $index } des Trace zeigt keine Variable, die diese Seite kennt.
problem-trace-start = Der Trace beginnt nicht da, wo ein Lauf seines Clusters beginnt.
problem-trace-unexplained = Nichts, was geschehen kann, führt zu Zustand { $index } des Trace.
problem-trace-too-hard = Es dauert zu lange, herauszufinden, was zu Zustand { $index } des Trace führt.
lesson-switches = Das passt nicht zu den anderen Einstellungen
lesson-no-such-step = { $node } kann diesen Schritt nur tun für: { $values }

# Die Berichte über Startpunkte und darüber, was abgedeckt ist.
starts-hold = { $lessons ->
    [one] 1 Startpunkt
   *[other] { $lessons } Startpunkte
}, { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}, { $expectations ->
    [one] 1 Erwartung
   *[other] { $expectations } Erwartungen
}: alles trifft zu
starts-fail = { $lessons ->
    [one] 1 Startpunkt
   *[other] { $lessons } Startpunkte
}, { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}, { $expectations ->
    [one] 1 Erwartung
   *[other] { $expectations } Erwartungen
}: { $failures ->
    [one] 1 Fehler
   *[other] { $failures } Fehler
}
start-shape = { $name }: Ein Startpunkt hat einen Teil mit einem Lauf und etwas zu lesen, und fragt nichts
coverage-place = { $lesson }, { $count ->
    [one] Schritt
   *[other] Schritte
} { $parts }
coverage-scene = { $places }: { $count ->
    [one] 1 Erwartung
   *[other] { $count } Erwartungen
}
coverage-missing = fehlt
coverage-total = { $covered } von { $total } Szenen abgedeckt

# Bilder für Folien.
picture-untitled = Ein Lauf von Paxos
picture-stage = { $run }: das Netz nach Schritt { $at }
picture-diagram = { $run }: Schritte { $from } bis { $to }
picture-pending = { $message } (unterwegs)
picture-held = { $message } (zurückgehalten)
picture-lost = { $message } (verloren)
picture-copy = { $message } (Duplikat)
picture-band-over = vorbei: { $what }

# Was in einer aufgezeichneten Lektion steht, bevor jemand sie schreibt.
record-title = Ein aufgezeichneter Lauf
record-summary = Was geschah, Schritt für Schritt.
record-part = Was geschah
record-prose = Schreib hierher, was zu sehen ist.
record-ambiguous = Schritt { $step } lässt sich in einer Lektion nicht erzählen: Es gibt mehrere Nachrichten, die gleich aussehen. Verwirf die anderen zuerst, oder stell sie zu.
own-too-long = Die Lektion ist zu lang für einen Link. Speichere sie als Datei.
own-bad-link = Dieser Link enthält keine Lektion: Vielleicht wurde er abgeschnitten.
lesson-not-applicable = „{ $text }“ passt nicht zu diesem Cluster ({ $protocol }). Seine Eigenschaften sind: { $properties }
lesson-run-too-large = Der Lauf ist zu groß. Erlaubt sind { $events } Schritte und, über alle Schritte summiert, { $messages } Nachrichten unterwegs
unmet-value = { $node } hat keinen Wert vorzuschlagen
unmet-higher = { $node } braucht eine höhere Nummer als die letzte, { $last }
unmet-next = { $node } kann diese Nummer nicht benutzen; die nächste ist { $next }
unmet-promises = { $node } hat { $have } von { $need } nötigen Versprechen
unmet-prepared = { $node } ist nicht in Phase 1 und muss erst vorbereiten
unmet-unsent = { $node } hat diese Nachricht für die Nummer schon gesendet
unmet-acceptances = { $node } weiß noch von keinem Quorum, das den Vorschlag akzeptiert hat
unmet-learners = { $node } sendet das nur mit „learning: proposer“ und mindestens einem Learner
unmet-coordinator = { $node } ist in { $state }, fragt nur in INIT nach Stimmen und verkündet nur die eigene Entscheidung, einmal
unmet-role = { $node } hat nicht die Rolle, zu der dieser Schritt gehört
unmet-request = { $node } wartet auf eine Antwort oder hat keine Anfragen mehr
unmet-state = { $node } kann diesen Schritt in diesem Zustand nicht tun: { $fields }
unmet-propose = { $node } kann nur als Leader vorschlagen, mit einer offenen Anfrage und ohne auf eine frühere zu warten
unmet-resend = { $node } hat keine Anfrage, die erneut zu senden wäre
unmet-execute = { $node } hat keine Anfrage, die ausgeführt werden kann
unmet-reply = { $node } hat keine ausgeführte Anfrage, die auf Antwort wartet
unmet-held = jede solche Nachricht wird festgehalten
lesson-misspelt-key = Der unbekannte Schlüssel „{ $text }“ wird ignoriert. Meinst du „{ $nearest }“?
lesson-fence-in-html = Ein Codeblock in diesem HTML wird als Text gezeigt. Schließ das Tag oder den Kommentar und lass vor dem Block eine Leerzeile
lesson-separator = „{ $text }“ wird als ein Knoten gelesen. Trenne Knoten mit „;“
lesson-both-roles = Ein Proposer heißt wie ein Acceptor. Für Server in beiden Rollen nenne jeden Proposer einmal unter den Acceptoren, ohne „from“, „stride“ und Learner
lesson-not-a-receiver = { $node } gehört nicht zu den Empfängern dieser Nachricht
lesson-foreign-ballot = Der Ballot „{ $text }“ gehört nicht { $node }
lesson-ambiguous-link = „{ $text }“ kann mehrere Verbindungen bedeuten. Setz Leerzeichen um den Strich zwischen den beiden Namen
lesson-value-none = ein gewählter Wert namens none. Ohne Anführungszeichen heißt none, dass nichts gewählt ist; schreib chosen = "none"
lesson-given-late = „given“-Zeilen müssen zusammen vor dem ersten Schritt der Lektion stehen
lesson-given-protocol = „given“ und „expect unreachable“ brauchen Paxos für einen Wert, mit Mehrheiten und allen Regeln
lesson-bad-given = Ungültiger Zustand „{ $text }“: Erwartet wird „ACCEPTOR: accepted = (BALLOT, WERT)“ oder „ACCEPTOR: promised = BALLOT“
lesson-given-twice = „{ $text }“ nennt ein Feld zum zweiten Mal
lesson-given-pair = Der Ballot „{ $text }“ nennt keinen Proposer. Schreib (3,P) oder 3.1, oder setz „numbers: plain“
lesson-impossible-vote = kein Lauf führt zu diesem Zustand, denn die Stimme von { $node } ist unmöglich
lesson-reachable = ein Lauf mit { $steps } Schritten, der dorthin führt
file-encoding = Zeile { $line } ist weder UTF-8 noch UTF-16. Öffne die Datei in einem Editor und speichere sie als UTF-8
own-go-to-line = Zu Zeile { $line }
lesson-suspect-name = „{ $text }“ wird als Name eines Knotens gelesen. Nenne die Knoten einzeln oder schreibe „none“
lesson-never-route = Diese Erwartung kann nie scheitern: { $from } sendet in diesem Protokoll kein { $kind } an { $to }
lesson-never-content = Diese Erwartung kann nie scheitern: „{ $text }“ ist kein Wert und keine Nachricht dieser Lektion. Schreib ART [BALLOT] [WERT] VON -> AN
lesson-surplus-cells = Diese Zeile hat mehr Zellen als der Tabellenkopf, und die überzähligen werden nicht gezeigt. Schreib einen Strich in einer Zelle oder Formel als \|
lesson-asks-whom = „asks { $text }“ ist kein Befehl. Schreib „prepares“, um Promises anzufordern, „wants WERT“, um einem Knoten einen Wert zu geben, oder nur „asks“ für die nächste Anfrage eines Clients
lesson-asks-value = „asks { $text }“ wird als „wants { $text }“ gelesen und gibt dem Knoten einen Wert
lesson-suspect-value = „{ $text }“ wird insgesamt als ein Wert gelesen. Schreib einen Wert ohne Anführungszeichen, ein erstes Ballot als „from 8“, einen Kommentar nach „ # “ und „;“ zwischen Knoten
lesson-hidden-script = Ein „run“-Block wird hier als Code angezeigt und nicht ausgeführt. Entferne die Einrückung oder schließe den Block davor
lesson-ballots-overlap = { $node } und { $owner } können beide Ballot { $ballot } benutzen, aber Paxos braucht eindeutige Ballots. Gib ihnen mit „from“ verschiedene erste Ballots und setze „stride“ (10, 100 oder 1000) höher als diese
lesson-shared-ballot = { $node } beginnt Ballot { $ballot }, das auch { $owner } gehört, aber Paxos braucht eindeutige Ballots. { $roles ->
    [apart] Wähle ein anderes Ballot. Oder gib allen Proposern mit „from“ verschiedene erste Ballots und setze einen Abstand über jedem Ballot des Skripts, etwa „stride: 10“ (oder 100 oder 1000)
   *[together] Schreibe „{ $node } prepares“ für ein eigenes Ballot, oder benutze „numbers: pairs“
}
lesson-answer-undecided = Der Checker kann „{ $text }“ weder bestätigen noch widerlegen, die Antwort gilt also ohne Beweis als falsch. Gib ihr prüfbare Fakten oder keine
lesson-unknown-value = Kein Proposer will „{ $text }“ oder hat es vorgeschlagen, also gilt das in jedem Lauf. Prüfe die Schreibweise
lesson-erratum = Diese Lektion stimmt nur mit einem Fehler früherer Versionen: { $bug }. Sie wird mit diesem Fehler abgespielt. Schreibe „{ $setting }“ in den Kopf, um ihn zu behalten, oder passe das Skript an
lesson-bad-slot = Erwartet wird „chosen slot N = WERT“ oder „chosen slot N = none“
lesson-no-slots = Dieses Protokoll hat kein Log. Schreibe „chosen = WERT“
lesson-slot-range = Das Log beginnt bei Slot { $first }
lesson-ballot-protocol = „ballot N closed“ braucht Paxos für einen einzelnen Wert
lesson-bad-ballot-state = Erwartet wird „ballot N closed“ oder „ballot N open“
lesson-ballot-voters = Acceptors, die darin abgestimmt haben oder es noch dürfen: { $count }
lesson-nested-possible = „possible“ und „impossible“ lassen sich nicht schachteln
lesson-is-possible = eine Fortsetzung, die dorthin führt
lesson-is-impossible = dass keine Fortsetzung dorthin führt
lesson-no-continuation = keine solche Fortsetzung in { $runs } zufälligen Läufen
lesson-impossible-undecided = keine Fortsetzung, doch beweisen lässt sich nur „impossible: chosen = WERT“ in Paxos für einen einzelnen Wert mit sicheren Regeln
lesson-task-no-goal = Dieser „task“-Block hat keine Zeile „goal:“ und wird deshalb als Code gezeigt
lesson-task-parts = Eine Aufgabe braucht einen Text, eine Zeile „hint:“ und eine Erklärung nach „=“
lesson-task-fail = Eine Zeile „fail:“ ist ein Satz, gefolgt von ihren Fakten in geschweiften Klammern
lesson-task-move = Unbekannter Zug „{ $text }“. Eine Aufgabe kann verbieten: { $moves }
lesson-task-no-solution = Eine Aufgabe braucht einen run-Block mit ihrer Lösung, vor der nächsten Frage, Aufgabe oder Überschrift
lesson-task-solved = Das Ziel gilt schon zu Beginn der Aufgabe
lesson-task-unsolved = Die Lösung der Aufgabe erreicht ihr Ziel nicht: { $why }
lesson-task-forbidden = Die Lösung der Aufgabe macht einen verbotenen Zug
lesson-task-fails = Die Lösung der Aufgabe erfüllt diese „fail:“-Bedingung
