// CORRECT. Textbook NACKs and a named phase. The proposer abandons its ballot on the first
// rejection that proves a higher ballot exists. Stale NACKs and NACKs of duplicates are ignored.
fn acceptor() { #{ disk: #{ n_p: 0, n_a: 0, v_a: () } } }

fn on_prepare(from, n) {
    if n > this.disk.n_p {
        this.disk.n_p = n;
        send(from, promise(n, this.disk.n_a, this.disk.v_a));
    } else {
        send(from, reject(n, this.disk.n_p));
    }
}

fn on_accept(from, n, v) {
    if n >= this.disk.n_p {
        this.disk.n_p = n;
        this.disk.n_a = n;
        this.disk.v_a = v;
        send(from, accepted(n, v));
    } else {
        send(from, reject(n, this.disk.n_p));
    }
}

fn proposer() { #{ phase: "idle", n: 0, v: (), best: 0, heard: [] } }

fn enter(phase) {
    this.phase = phase;
    this.heard = [];
}

fn hear(who) {
    if !this.heard.contains(who) { this.heard.push(who); }
    2 * this.heard.len() > acceptor_count()
}

fn on_propose(n, v) {
    this.n = n;
    this.v = v;
    this.best = 0;
    this.enter("preparing");
    broadcast(prepare(n));
}

fn on_promise(from, n, n_a, v_a) {
    if this.phase != "preparing" || n != this.n { return; }
    if n_a > this.best { this.best = n_a; this.v = v_a; }
    if this.hear(from) {
        this.enter("accepting");
        broadcast(accept(n, this.v));
    }
}

fn on_accepted(from, n, v) {
    if this.phase != "accepting" || n != this.n { return; }
    if this.hear(from) {
        this.enter("done");
        decide(v);
    }
}

fn on_reject(from, n, promised) {
    if n == this.n && promised > n && this.phase != "done" {
        print(`ballot ${n} lost to ${promised}`);
        this.enter("idle");
    }
}
