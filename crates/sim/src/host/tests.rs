//! Tests which effects wait for a write.

use super::*;
use crate::raft::Micros;
use crate::raft::configuration::Configuration;
use crate::raft::message::RequestVote;

struct ShortestTimeout;

impl RandomSource for ShortestTimeout {
    fn between(&mut self, low: Micros, _: Micros) -> Micros {
        low
    }
}

fn with_context<T>(act: impl FnOnce(&mut HostContext) -> T) -> (T, Vec<Action>) {
    let mut call = HostContext { now: Time(0), chance: &mut ShortestTimeout, actions: Vec::new() };
    let result = act(&mut call);
    (result, call.actions)
}

fn host() -> Host {
    let disk = Durable::new(Configuration::of_voters(3));
    with_context(|call| Host::start(ServerId(1), &disk, Options::default(), Rules::default(), false, call)).0
}

fn ask_for_vote(host: &mut Host, term: u64) -> Vec<Action> {
    let (from, term) = (ServerId(2), Term(term));
    let (last_log_index, last_log_term, transfer) = (Index(0), Term(0), false);
    let request =
        RequestVote { term, candidate_id: from, last_log_index, last_log_term, transfer, number: 0 };
    let message = Message::RequestVote(request);
    with_context(|call| host.input(Input::Receive { from, message }, call)).1
}

fn count_sends(actions: &[Action]) -> usize {
    actions.iter().filter(|action| matches!(action, Action::Send { .. })).count()
}

fn writes(actions: &[Action]) -> Vec<WriteId> {
    let id = |action: &Action| match action {
        Action::Write(id, _) => Some(*id),
        _ => None,
    };
    actions.iter().filter_map(id).collect()
}

#[test]
fn a_server_persists_before_it_sends() {
    let mut host = host();
    let actions = ask_for_vote(&mut host, 1);
    assert_eq!((count_sends(&actions), writes(&actions).len()), (0, 1));
    assert_eq!(host.held_back().count(), 1);
    let (_, actions) = with_context(|call| host.synced(writes(&actions)[0], call));
    assert_eq!(count_sends(&actions), 1);
}

#[test]
fn each_answer_waits_for_its_own_write() {
    let mut host = host();
    let first = writes(&ask_for_vote(&mut host, 1));
    let second = writes(&ask_for_vote(&mut host, 2));
    assert_eq!((first.len(), second.len()), (1, 1));
    assert_eq!(count_sends(&with_context(|call| host.synced(first[0], call)).1), 1);
    assert_eq!(count_sends(&with_context(|call| host.synced(second[0], call)).1), 1);
}

#[test]
fn effects_without_a_write_stay_in_order() {
    let mut host = host();
    let write = writes(&ask_for_vote(&mut host, 2));
    let denial = ask_for_vote(&mut host, 1);
    assert_eq!((count_sends(&denial), writes(&denial).len()), (0, 0));
    assert_eq!(count_sends(&with_context(|call| host.synced(write[0], call)).1), 2);
}
