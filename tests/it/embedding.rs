//! Tests what the core offers to a program that embeds it.

use raftarium::raft::effect::RequestId;
use raftarium::raft::membership::Change;
use raftarium::raft::message::{AppendEntries, ReadIndexReply, VoteReply};
use raftarium::raft::note::{Note, Rejection};
use raftarium::raft::{Configuration, Durable, Effect, Input, Message, Options, Rules, Server};
use raftarium::raft::{Index, Micros, RandomSource, ServerId, Term, Time};
use raftarium_node::live::settings::ClusterInfo;

struct Shortest;

impl RandomSource for Shortest {
    fn between(&mut self, low: Micros, _: Micros) -> Micros {
        low
    }
}

fn server(voters: u16) -> Server {
    let disk = Durable::new(Configuration::of_voters(voters));
    Server::new(ServerId(1), &disk, Options::recommended(), Rules::default(), false, Time(0), &mut Shortest)
}

/// Gives an input to a server whose disk is instant, and returns all effects.
fn step(server: &mut Server, input: Input) -> Vec<Effect> {
    let mut effects = Vec::new();
    server.step(Time(0), &mut Shortest, input, &mut effects);
    for effect in effects.clone() {
        if let Effect::Persist(id, _) = effect {
            effects.extend(step(server, Input::Synced(id)));
        }
    }
    effects
}

/// Returns a follower of S2 with this number of reads, whose questions are numbered from zero.
fn follower_with_reads(count: u64) -> Server {
    let mut follower = server(3);
    let heartbeat = AppendEntries {
        term: Term(1),
        leader_id: ServerId(2),
        prev_log_index: Index(0),
        prev_log_term: Term(0),
        entries: Vec::new(),
        leader_commit: Index(0),
        round: 0,
        number: 1,
    };
    step(&mut follower, Input::Receive { from: ServerId(2), message: Message::AppendEntries(heartbeat) });
    for request in (0..count).map(RequestId) {
        step(&mut follower, Input::Read { request, as_follower: true });
    }
    follower
}

/// Answers a question, and returns whether a read is served.
fn answer(follower: &mut Server, read: u64, index: u64) -> bool {
    let message = Message::ReadIndexReply(ReadIndexReply { term: Term(1), index: Index(index), read });
    let effects = step(follower, Input::Receive { from: ServerId(2), message });
    effects.iter().any(|effect| matches!(effect, Effect::Read { .. }))
}

#[test]
fn check_change_foretells_what_a_change_does() {
    let (one, two) = (ServerId(1), ServerId(2));
    let changes = [
        Change::Remove(one),
        Change::Promote(two),
        Change::Add { server: two, learner: true },
        Change::Promote(two),
        Change::Add { server: two, learner: false },
        Change::Add { server: ServerId(3), learner: true },
        Change::Remove(two),
    ];
    let (mut server, mut accepted) = (server(1), Vec::new());
    for change in [Change::Remove(two)].into_iter().chain(changes) {
        let foretold = server.check_change(&change);
        let refusal = step(&mut server, Input::Change(change)).into_iter().find_map(|effect| match effect {
            Effect::Note(Note::ChangeRefused { why }) => Some(why),
            _ => None,
        });
        assert_eq!(foretold.clone().err(), refusal);
        accepted.push(foretold.is_ok());
        step(&mut server, Input::ElectionTimeout);
    }
    assert_eq!(accepted, [false, false, false, true, false, true, false, true]);
}

#[test]
fn commands_that_are_proposed_together_share_a_write_and_a_message() {
    let mut leader = server(2);
    leader.options = Options { noop: false, max_uncommitted: 3, ..Options::default() };
    step(&mut leader, Input::ElectionTimeout);
    let vote = Message::RequestVoteReply(VoteReply { term: Term(1), vote_granted: true, number: 0 });
    step(&mut leader, Input::Receive { from: ServerId(2), message: vote });

    let mut effects = Vec::new();
    let proposals = (0..4).map(|number| (RequestId(number.into()), [number].into()));
    leader.propose_all(Time(0), &mut Shortest, proposals, &mut effects);
    effects.retain(|effect| !matches!(effect, Effect::Note(_)));
    let [
        Effect::Persist(_, write),
        Effect::Reject { request: RequestId(3), why: Rejection::Busy },
        Effect::Send { message: Message::AppendEntries(sent), .. },
    ] = &effects[..]
    else {
        panic!("{effects:?}");
    };
    assert_eq!(sent.entries.len(), 3);
    assert_eq!(write.entries, Some((Index(1), sent.entries.clone())));
}

#[test]
fn a_follower_forgets_unanswered_reads_on_request() {
    let mut follower = follower_with_reads(3);
    assert!(!answer(&mut follower, 0, 5), "it waits for index 5");
    assert_eq!(follower.forget_unanswered_reads(), 2);
    assert!(!answer(&mut follower, 1, 0));
}

#[test]
fn lost_answers_do_not_fill_a_followers_memory() {
    let mut follower = follower_with_reads(70_000);
    assert!(answer(&mut follower, 69_999, 0) && !answer(&mut follower, 0, 0));
    assert_eq!(follower.forget_unanswered_reads(), 65_535);
}

#[test]
fn the_recommended_options_are_those_of_real_servers() {
    let settings = ClusterInfo::new(1, "").unwrap().parse_settings().unwrap();
    assert_eq!(settings.server, Options::recommended());
}
