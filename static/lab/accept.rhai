// Only `this.disk` survives a crash.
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
    // Vote with send(from, accepted(ballot, value)).

}
