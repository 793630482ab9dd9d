# Live questions. The students' page has its texts in static/class/texts.js.

class-label = Live questions
class-code = Show the room code
class-start = Open a lesson and present it to start.
class-present = Present to the class
class-joined = { $count ->
    [one] 1 has joined
   *[other] { $count } have joined
}
class-answered-of = { $count ->
    [one] 1 of { $phones } has answered
   *[other] { $count } of { $phones } have answered
}
class-answered = { $count ->
    [one] 1 answer
   *[other] { $count } answers
}
class-open = Vote now
class-open-again = Discuss, then vote again
class-closed = The vote is closed
class-close = Close the vote
class-ask-again = Ask again
class-reveal = Show the answer
class-percent = { $percent }%
class-offline = No connection to the phones. The counts are kept, and you can count hands.
class-refused = The server has no free room. You can count hands.
class-key-required = This server opens a room only with the link that it printed, or with its key.
class-enter-key = Enter the key
class-other-tab = Another tab has taken over the class.
class-superseded = The phones follow another browser.
class-other-question = The phones still vote on another tab’s question.
class-take-over = Continue here
class-room = Room
class-room-closed = Room: closed to newcomers
class-close-room = Close to newcomers
class-admit = Admit newcomers
class-confirm-afresh = Yes, everybody joins again
class-start-afresh = Start afresh with a new code
class-download = Download the counts (CSV)
class-csv-lesson = Lesson
class-csv-question = Question
class-csv-round = Round
class-csv-answer = Answer
class-csv-right = Right
class-csv-phones = Phones
class-csv-hands = Hands
class-csv-date = Date
