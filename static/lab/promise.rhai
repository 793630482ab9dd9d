// Only `this.disk` survives a crash.
fn acceptor() {
    #{ disk: #{ promised: 0, voted: 0, value: () } }
}

fn on_prepare(from, ballot) {
    // Reply with send(from, promise(ballot, voted, value)).

}
