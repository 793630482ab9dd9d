# Wörter der Seite, auf der ein Besuch beginnt.

home-title = Paxos, Nachricht für Nachricht
home-lead = Mit Paxos einigen sich Rechner auf einen Wert, obwohl Nachrichten verloren gehen und Rechner abstürzen. Führe das echte Protokoll aus, bewege jede Nachricht selbst und sieh, warum es funktioniert.
home-first-minute = Deine erste Minute
home-by-hand = Zwei Proposer, von Hand
home-resume = Weiter: { $title }
home-continue = { $count ->
    [one] Weiter, wo du warst: dein Lauf mit einem Schritt
   *[other] Weiter, wo du warst: dein Lauf mit { $count } Schritten
}

search-label = Lektionen und Startpunkte durchsuchen
search-hint = Suche: Livelock, Quorum, 3PC …
search-found = { $lessons ->
    [0] Keine Lektion
    [one] Eine Lektion
   *[other] { $lessons } Lektionen
} und { $starts ->
    [0] kein Startpunkt
    [one] ein Startpunkt
   *[other] { $starts } Startpunkte
} gefunden.
search-nothing = Hier passt nichts zu „{ $text }“. Versuch es mit einem Wort aus einem Titel, dem Namen eines Dozenten oder der Kennung einer Szene wie R4.
search-part = in „{ $part }“

reading-new = noch nicht gelesen
reading-begun = angefangen
reading-done = zu Ende gelesen
entry-fails = verletzt: { $properties }

deck-read = { $done ->
    [0] { $count } Lektionen
   *[other] { $done } von { $count } gelesen
}
deck-none = Neben den Vorlesungen
deck-none-lead = Der Kurs und weitere Themen

what-if-title = Was wäre, wenn …
what-if-lead = Läufe, angehalten im spannenden Moment. Geh zurück und sieh, wie es dazu kam, oder mach weiter, wie du magst.
starts-crashes = Jemand stürzt ab
starts-network = Das Netz macht Ärger
starts-numbers = Zwei Proposer und ihre Ballots
starts-quorums = Andere Cluster
starts-attempts = Vor Paxos
starts-slots = „Moderately Complex“, mit einer geänderten Regel
starts-by-hand = Von Hand, von null an
start-two-proposers = Zwei Proposer, von Hand
start-two-proposers-summary = Drei Acceptoren, ein Learner: alles, was ein Duell braucht.
start-five-acceptors = Fünf Acceptoren, die antworten
start-five-acceptors-summary = Zwei dürfen abstürzen, und wer zu spät kommt, erfährt es.
start-told-by-proposer = Der Proposer sagt es weiter
start-told-by-proposer-summary = Thomas Marshalls Cluster: Acceptoren antworten dem Proposer, er sagt es drei Learnern.
start-crowd = Gedränge
start-crowd-summary = Drei Proposer, neun Acceptoren: Lass den Zufall spielen, und teile das Netz 3–3–3.
start-split-quorums = Quoren, die sich nicht treffen
start-split-quorums-summary = Zwei von vier sind keine Mehrheit: Zwei Werte können gewählt werden. Probier es aus.
start-eyebrow = Was wäre, wenn …
start-return = Zurück zum Startpunkt
home-decks = Vorlesungen
home-sandbox = Stell Nachrichten zu, verwirf sie, lass Knoten abstürzen oder wähle ein anderes Protokoll.
home-scenarios = Übernimm einen Lauf nach einem Absturz, einer Partition oder einer verlorenen Nachricht.
home-break = Brich ein Protokoll
home-challenges = Erreiche ein Ziel in so wenigen Schritten wie der Model Checker.
home-experiments = Schalte eine Regel von Paxos ab und finde heraus, wozu sie da ist.
challenge-restart = Neu beginnen
lesson-standard-terms = Standardbegriffe
duel-label = Proposer im Duell
duel-status = Ballot { $ballot }, und nichts ist gewählt. Kannst du das Duell beenden?
duel-over = Ein Proposer wartet, also bringt der andere { $value } durch.
duel-preempt = Höheres Ballot
duel-back-off = Abwarten
duel-again = Neues Duell
learn-title = Paxos lernen
learn-lead = Vom Konsensproblem bis zum replizierten Log in der Praxis. Du sagst voraus, was geschieht, löst Aufgaben auf der Bühne und schließt mit einem Test ab.
learn-progress = { $done } von { $count } geschafft{ $minutes ->
    [0] {""}
   *[other] {" "}· noch { $minutes } Min.
}
learn-minutes = { $minutes } Min.
learn-start = Kurs beginnen
learn-continue = Kurs fortsetzen
raft-title = Von Paxos zu Raft
raft-lead = Raft löst dasselbe Problem wie Multi-Paxos, meist mit denselben Ideen. Der Hauptunterschied ist, wie ein neuer Leader zum Log kommt.
raft-ballot = Ballot
    .raft = Term
raft-slot = Slot
    .raft = Log-Index
raft-roles = Proposer, Acceptor
    .raft = Candidate oder Leader, Follower
raft-phase-1 = Phase 1: prepare, promise
    .raft = Wahl: RequestVote und die Antwort
raft-phase-2 = Phase 2: accept, accepted
    .raft = Replikation: AppendEntries und die Antwort
raft-chosen = Gewählt, ausgeführt
    .raft = Committed, applied
raft-adoption = Jeder Server kann Leader werden und übernimmt die gemeldeten Werte.
    .raft = Ein Server stimmt nur für einen Kandidaten, dessen Log mindestens so aktuell ist wie sein eigenes.
start-servers = Server in beiden Rollen
start-servers-summary = Fünf Server, die vorschlagen und akzeptieren, mit Ballots in der Form Runde.Server.
home-course-start = Kurs beginnen
home-course-continue = Kurs fortsetzen
preview-title = Probleme im Kursordner
preview-stale = Hat eine Datei einen Fehler, zeigt die Seite ihre letzte funktionierende Fassung.
backup-title = Sicherung
backup-lead = Deine Entwürfe und dein Fortschritt liegen nur in diesem Browser.
backup-export = Sicherung exportieren
backup-import = Sicherung importieren
backup-imported = Importiert: { $drafts ->
    [one] { $drafts } Entwurf
   *[other] { $drafts } Entwürfe
} und dein Fortschritt in { $lessons ->
    [one] { $lessons } Lektion
   *[other] { $lessons } Lektionen
}.
