// UNSAFE. Reported votes are keyed by ballot and the keys sorted as strings, so "9" beats "10".
// Schedule (3 acceptors; P1 wants x, P2 wants y; unmentioned messages are lost): ballots 1-8 are lost.
// P1 ballot 9: a1,a2 promise; only a1 votes x. P2 ballot 10: a2,a3 promise and vote, y is chosen.
// P1 ballot 11: a1 reports (9,x), a2 reports (10,y); P1 picks x; a1,a2 vote, x is chosen too.
fn acceptor() { #{ disk: #{ promised: 0, voted: 0, value: () } } }

fn on_prepare(from, ballot) {
    if ballot > this.disk.promised {
        this.disk.promised = ballot;
        send(from, promise(ballot, this.disk.voted, this.disk.value));
    }
}

fn on_accept(from, ballot, value) {
    if ballot >= this.disk.promised {
        this.disk = #{ promised: ballot, voted: ballot, value: value };
        send(from, accepted(ballot, value));
    }
}

fn proposer() { #{ ballot: 0, by_ballot: #{}, senders: #{}, acks: #{}, sent: false } }

fn on_propose(ballot, value) {
    this = proposer();
    this.ballot = ballot;
    this.by_ballot["0"] = value;
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    if ballot != this.ballot || this.sent { return; }
    this.senders[`${from}`] = true;
    if voted != 0 { this.by_ballot[`${voted}`] = value; }
    if this.senders.len() > acceptor_count() / 2 {
        let ks = this.by_ballot.keys();
        ks.sort();
        let top = ks.pop();
        this.sent = true;
        broadcast(accept(ballot, this.by_ballot[top]));
    }
}

fn on_accepted(from, ballot, value) {
    if ballot != this.ballot { return; }
    this.acks[`${from}`] = true;
    if this.acks.len() > acceptor_count() / 2 { decide(value); }
}
