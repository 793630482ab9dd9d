# The reading edition, and the page while it loads.

article-open = Step through this lesson
article-live = Interactive version
article-steps = { $count ->
        [one] Play step { $to }
       *[other] Play steps { $from } to { $to }
    }
article-events = What happens
article-caption = { $stop ->
        [0] The cluster at the start
       *[other] The cluster after step { $stop }
    }
article-answer = Answer
article-right = Answer { $number } is correct.
article-wrong = Why not { $number }?
article-previous = Previous: { $title }
article-next = Next: { $title }
loading-progress = Loading the interactive version…
loading-failed = The interactive version could not be loaded.
