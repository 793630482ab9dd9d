# Experiments that switch off a rule of Raft: name, explanation and source.

experiment-raft-any-log = Voting for any log
experiment-why-raft-any-log = A voter ignores the candidate’s log. S₁ has just appended x. If x commits without one follower, that follower can still win the next election, and overwrite it.
experiment-source-raft-any-log = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1

experiment-raft-longest-log = Voting for the longest log
experiment-why-raft-longest-log = A voter compares only the lengths of the logs. S₁ has appended x, and S₂ has started an election. An uncommitted entry of an old term makes a log as long as a committed entry of a new term does.
experiment-source-raft-longest-log = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.1

experiment-raft-forgotten-vote = Forgetting the vote
experiment-why-raft-forgotten-vote = votedFor is not on stable storage. S₂ has started an election. A server that restarts can vote for a second candidate in the same term.
experiment-source-raft-forgotten-vote = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.2

experiment-raft-old-replies = Counting old replies
experiment-why-raft-old-replies = A candidate counts votes from any term. S₂ has timed out twice. A vote for its first election can arrive during the second, when the voter is free to support someone else.
experiment-source-raft-old-replies = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.1

experiment-raft-truncation = Truncating without a conflict
experiment-why-raft-truncation = A follower deletes everything after the entries that it is sent. S₁ has sent a heartbeat and then x. If the heartbeat arrives last, it deletes an entry that the follower has confirmed.
experiment-source-raft-truncation = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.3

experiment-raft-old-commit = Committing an old entry by counting
experiment-why-raft-old-commit = A leader commits any entry that a majority has. S₁ has appended x in term 1, and S₂ y in term 2; neither entry has reached anyone. S₁ can lead again and spread x, but the log of S₂ beats every log that ends with x.
experiment-source-raft-old-commit = Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm §5.4.2
