fn proposer() {
    #{ ballot: 0, value: (), highest: 0, promises: [], votes: [] }
}

fn on_propose(ballot, value) {
    this = #{ ballot: ballot, value: value, highest: 0, promises: [], votes: [] };
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    if ballot != this.ballot || from in this.promises || is_quorum(this.promises) { return; }
    this.promises.push(from);
    if voted > this.highest {
        this.highest = voted;
        this.value = value;
    }
    if is_quorum(this.promises) { broadcast(accept(this.ballot, this.value)); }
}

fn on_accepted(from, ballot, value) {
    // Announce the result with decide(value).

}

fn is_quorum(nodes) {
    nodes.len() > acceptor_count() / 2
}
