// STUCK. The proposer never again sends a prepare to an acceptor that once rejected it.
// Schedule (3 acceptors): P1 starts ballot 1. P2's prepare(2) reaches a1, which then rejects prepare(1). All else is lost.
// a3 goes down. With a1,a2 up, P1's ballots 3, 5, ... ask only a2 and a3, and get one promise.
fn acceptor() { #{ disk: #{ p: 0, n: 0, v: () } } }

fn on_prepare(from, b) {
    if b < this.disk.p { send(from, reject(b, this.disk.p)); return; }
    this.disk.p = b;
    send(from, promise(b, this.disk.n, this.disk.v));
}

fn on_accept(from, b, v) {
    if b < this.disk.p { return; }
    this.disk = #{ p: b, n: b, v: v };
    send(from, accepted(b, v));
}

fn proposer() { #{ hostile: 0, b: 0, v: (), top: 0, yes: 0, acks: 0 } }

fn ones(mask) {
    let c = 0;
    for i in 1..=acceptor_count() { if mask.get_bit(i) { c += 1; } }
    c
}

fn on_propose(b, v) {
    this = #{ hostile: this.hostile, b: b, v: v, top: 0, yes: 0, acks: 0 };
    for i in 1..=acceptor_count() {
        if !this.hostile.get_bit(i) { send(i, prepare(b)); }
    }
}

fn on_reject(from, b, promised) { this.hostile |= 1 << from; }

fn on_promise(from, b, n, v) {
    if b != this.b || this.yes.get_bit(from) { return; }
    this.yes |= 1 << from;
    if n > this.top { this.top = n; this.v = v; }
    if ones(this.yes) == acceptor_count() / 2 + 1 { broadcast(accept(b, this.v)); }
}

fn on_accepted(from, b, v) {
    if b != this.b || this.acks.get_bit(from) { return; }
    this.acks |= 1 << from;
    if ones(this.acks) == acceptor_count() / 2 + 1 { decide(v); }
}
