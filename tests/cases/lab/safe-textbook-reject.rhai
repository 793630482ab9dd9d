fn acceptor() { #{ disk: #{ promised: 0, voted: 0, value: () } } }
fn proposer() { #{ ballot: 0, value: (), best: 0, heard: [], votes: [], phase: 0 } }
fn on_propose(ballot, value) { this.ballot = ballot; this.value = value; this.best = 0; this.heard = []; this.votes = []; this.phase = 1; broadcast(prepare(ballot)); }
fn on_prepare(from, ballot) {
  if ballot > this.disk.promised { this.disk.promised = ballot; send(from, promise(ballot, this.disk.voted, this.disk.value)); }
  else { send(from, reject(ballot, this.disk.promised)); }
}
fn on_accept(from, ballot, value) {
  if ballot >= this.disk.promised { this.disk.promised = ballot; this.disk.voted = ballot; this.disk.value = value; send(from, accepted(ballot, value)); }
  else { send(from, reject(ballot, this.disk.promised)); }
}
fn on_promise(from, ballot, voted, value) {
  if this.phase != 1 || ballot != this.ballot || from in this.heard { return; }
  this.heard.push(from);
  if voted > this.best { this.best = voted; this.value = value; }
  if this.heard.len() * 2 > acceptor_count() { this.phase = 2; broadcast(accept(ballot, this.value)); }
}
fn on_accepted(from, ballot, value) {
  if this.phase != 2 || ballot != this.ballot || from in this.votes { return; }
  this.votes.push(from);
  if this.votes.len() * 2 > acceptor_count() { this.phase = 3; decide(value); }
}
fn on_reject(from, ballot, promised) { if ballot == this.ballot { this.phase = 0; } }
