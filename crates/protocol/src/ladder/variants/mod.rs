//! The options that set the other rungs apart from Multi-Paxos.
//!
//! Every input that an option affects passes through here. If the option is set as in Multi-Paxos, the input is forwarded
//! to the handler of the same name in the parent module.

pub(super) mod acceptor;
pub(super) mod commit;
pub(super) mod leader;
pub(super) mod learner;
pub(super) mod replica;
