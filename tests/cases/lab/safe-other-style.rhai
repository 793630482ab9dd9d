// Unlike the reference: other fields, () for no vote, replies to stale requests, closures and methods.
fn acceptor() { #{ disk: #{ floor: -1, vote: () } } }

fn on_prepare(from, n) {
    if n < this.disk.floor { return; }
    this.disk.floor = n;
    let vote = this.disk.vote ?? [(), ()];
    send(from, promise(n, vote[0], vote[1]));
}

// Always answers with the latest vote, or with ballot 0 if there is none.
fn on_accept(from, n, v) {
    if n >= this.disk.floor { this.disk = #{ floor: n, vote: [n, v] }; }
    let vote = this.disk.vote ?? [0, ()];
    send(from, accepted(vote[0], vote[1]));
}

fn proposer() { #{ n: () } }

fn on_propose(n, v) {
    this = #{ n: n, own: v, phase: "prepare", replies: #{} };
    for to in 1..=acceptor_count() { send(to, prepare(n)); }
}

fn note(from, reply) {
    this.replies[`${from}`] = reply;
    this.replies.len() * 2 > acceptor_count()
}

fn on_promise(from, n, voted, v) {
    if n == this.n && this.phase == "prepare" && this.note(from, #{ n: voted, v: v }) {
        let votes = this.replies.values().filter(|it| it.n != ());
        votes.sort(|a, b| b.n - a.n);
        broadcast(accept(n, if votes.is_empty() { this.own } else { votes[0].v }));
        this.phase = "accept";
        this.replies = #{};
    }
}

fn on_accepted(from, n, v) {
    if n == this.n && this.phase == "accept" && this.note(from, true) { decide(v); }
}
