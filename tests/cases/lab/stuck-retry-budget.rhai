// STUCK. "To prevent livelock" the proposer stops after four attempts, which it lists on its disk.
// Schedule (3 acceptors): every prepare of P1's ballots 1, 3, 5 and 7 is lost.
// With all nodes up, P1's ballots 9, 11, ... send nothing, even after a restart.
fn max_attempts() { 4 }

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

fn proposer() { #{ disk: #{ attempts: [] } } }

fn find_attempt(ballot) { this.disk.attempts.index_of(|a| a.ballot == ballot) }

fn on_propose(ballot, value) {
    if this.disk.attempts.len() >= max_attempts() {
        print("too much contention, leaving it to the other proposer");
        return;
    }
    this.disk.attempts.push(#{ ballot: ballot, value: value, top: 0, promises: [], votes: [] });
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    let i = this.find_attempt(ballot);
    if i < 0 { return; }
    let a = this.disk.attempts[i];
    if from in a.promises { return; }
    a.promises.push(from);
    if voted > a.top { a.top = voted; a.value = value; }
    this.disk.attempts[i] = a;
    if a.promises.len() == acceptor_count() / 2 + 1 { broadcast(accept(ballot, a.value)); }
}

fn on_accepted(from, ballot, value) {
    let i = this.find_attempt(ballot);
    if i < 0 || from in this.disk.attempts[i].votes { return; }
    this.disk.attempts[i].votes.push(from);
    if this.disk.attempts[i].votes.len() == acceptor_count() / 2 + 1 { decide(value); }
}
