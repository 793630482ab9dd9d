// An old promise that reports the adopted value lowers that value's ballot, so a lower vote can then win.
fn acceptor() {
    #{ disk: #{ promised: 0, voted: 0, value: () } }
}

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

fn proposer() {
    #{ ballot: 0, value: (), highest: 0, promises: [], votes: [] }
}

fn on_propose(ballot, value) {
    this = proposer();
    this.ballot = ballot;
    this.value = value;
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    if voted > 0 && value == this.value && ballot < this.ballot { this.highest = voted; }
    if ballot != this.ballot || from in this.promises || is_quorum(this.promises) { return; }
    this.promises.push(from);
    if voted > this.highest {
        this.highest = voted;
        this.value = value;
    }
    if is_quorum(this.promises) { broadcast(accept(this.ballot, this.value)); }
}

fn on_accepted(from, ballot, value) {
    if ballot != this.ballot || from in this.votes || is_quorum(this.votes) { return; }
    this.votes.push(from);
    if is_quorum(this.votes) { decide(this.value); }
}

fn is_quorum(nodes) {
    nodes.len() > acceptor_count() / 2
}
