# Experimente, die eine Regel von Raft abschalten: Name, Erklärung und Quelle.

experiment-raft-any-log = Für jedes Log stimmen
experiment-why-raft-any-log = Ein Wähler ignoriert das Log des Kandidaten. S₁ hat gerade x angehängt. Wird x ohne einen Follower committet, kann dieser trotzdem die nächste Wahl gewinnen und x überschreiben.
experiment-source-raft-any-log = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1

experiment-raft-longest-log = Für das längste Log stimmen
experiment-why-raft-longest-log = Ein Wähler vergleicht nur die Länge der Logs. S₁ hat x angehängt, und S₂ hat eine Wahl begonnen. Ein nicht committeter Eintrag eines alten Terms macht ein Log genauso lang wie ein committeter eines neuen.
experiment-source-raft-longest-log = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1

experiment-raft-forgotten-vote = Die Stimme vergessen
experiment-why-raft-forgotten-vote = votedFor liegt nicht auf stabilem Speicher. S₂ hat eine Wahl begonnen. Ein Server, der neu startet, kann im selben Term für einen zweiten Kandidaten stimmen.
experiment-source-raft-forgotten-vote = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.2

experiment-raft-old-replies = Alte Antworten zählen
experiment-why-raft-old-replies = Ein Kandidat zählt Stimmen aus jedem Term. Der Timer von S₂ ist zweimal abgelaufen. Eine Stimme für seine erste Wahl kann während der zweiten ankommen, in der der Wähler jemand anderen unterstützen darf.
experiment-source-raft-old-replies = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.1

experiment-raft-truncation = Ohne Konflikt kürzen
experiment-why-raft-truncation = Ein Follower löscht alles hinter den Einträgen, die er bekommt. S₁ hat einen Heartbeat geschickt und dann x. Kommt der Heartbeat zuletzt an, löscht er einen Eintrag, den der Follower bestätigt hat.
experiment-source-raft-truncation = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.3

experiment-raft-old-commit = Einen alten Eintrag durch Zählen committen
experiment-why-raft-old-commit = Ein Leader committet jeden Eintrag, den eine Mehrheit hat. S₁ hat x in Term 1 angehängt und S₂ y in Term 2; kein Eintrag hat jemanden erreicht. S₁ kann wieder führen und x verbreiten, aber das Log von S₂ schlägt jedes, das mit x endet.
experiment-source-raft-old-commit = Ongaro und Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
