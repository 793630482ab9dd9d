// A crash resets every field except `this.disk`.
fn acceptor() {
    #{ promised: 0, voted: 0, value: () }
}

fn on_prepare(from, ballot) {
    if ballot > this.promised {
        this.promised = ballot;
        send(from, promise(ballot, this.voted, this.value));
    }
}

fn on_accept(from, ballot, value) {
    if ballot >= this.promised {
        this.promised = ballot;
        this.voted = ballot;
        this.value = value;
        send(from, accepted(ballot, value));
    }
}
