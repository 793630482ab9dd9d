fn proposer() {
    #{ ballot: 0, value: (), highest: 0, promises: [], votes: [] }
}

fn on_propose(ballot, value) {
    this = #{ ballot: ballot, value: value, highest: 0, promises: [], votes: [] };
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    // Start phase 2 with broadcast(accept(ballot, value)).

}

fn is_quorum(nodes) {
    nodes.len() > acceptor_count() / 2
}
