// The table of reported values takes old promises unchecked, so a value's ballot can fall below a rival's.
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
    #{ ballot: 0, value: (), reports: #{}, promises: [], votes: [] }
}

fn on_propose(ballot, value) {
    this = proposer();
    this.ballot = ballot;
    this.value = value;
    broadcast(prepare(ballot));
}

fn on_promise(from, ballot, voted, value) {
    if is_quorum(this.promises) { return; }
    let key = `${value}`;
    let entry = #{ voted: voted, value: value };
    if ballot < this.ballot && voted > 0 { this.reports[key] = entry; }
    if ballot != this.ballot || from in this.promises { return; }
    this.promises.push(from);
    if voted > 0 && (!(key in this.reports) || voted > this.reports[key].voted) { this.reports[key] = entry; }
    if !is_quorum(this.promises) { return; }
    let highest = 0;
    for report in this.reports.values() {
        if report.voted > highest {
            highest = report.voted;
            this.value = report.value;
        }
    }
    broadcast(accept(this.ballot, this.value));
}

fn on_accepted(from, ballot, value) {
    if ballot != this.ballot || from in this.votes || is_quorum(this.votes) { return; }
    this.votes.push(from);
    if is_quorum(this.votes) { decide(this.value); }
}

fn is_quorum(nodes) {
    nodes.len() > acceptor_count() / 2
}
