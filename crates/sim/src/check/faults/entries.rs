//! Tests violations of Log Matching, State Machine Safety and Committed Stays.

use super::*;

#[test]
fn two_entries_of_one_index_and_term() {
    check(
        |fixture| {
            fixture.server(2).log.append(noop(1));
            vec![]
        },
        &[(LogMatching, "S1 and S2 have an entry 4 of term 1, and their logs differ in that entry")],
    );
}

#[test]
fn two_logs_that_differ_before_an_entry_they_share() {
    check(
        |fixture| {
            fixture.server(2).log.append(noop(2));
            fixture.server(2).log.append(noop(3));
            fixture.check_all(vec![]);
            let fourth = fixture.server(1).log.get(Index(4)).unwrap().clone();
            fixture.server(3).log.append(fourth);
            fixture.server(3).log.append(noop(3));
            vec![]
        },
        &[(LogMatching, "S2 and S3 have an entry 5 of term 3, and their logs differ before it, at index 4")],
    );
}

#[test]
fn log_matching_also_covers_deleted_entries() {
    check(
        |fixture| {
            fixture.server(2).log.append(noop(2));
            fixture.check_all(vec![]);
            fixture.server(2).log.truncate(Index(4));
            fixture.check_all(vec![]);
            fixture.server(3).log.append(Entry { payload: Payload::Command(b"?"[..].into()), ..noop(2) });
            vec![]
        },
        &[(LogMatching, "S2 and S3 have an entry 4 of term 2, and their logs differ in that entry")],
    );
}

#[test]
fn different_entries_applied_at_one_index() {
    check(
        |_| vec![applied(2, 1, 2)],
        &[(StateMachineSafety, "S1 applied an entry of term 1 at index 1, but S2 applied one of term 2")],
    );
    check(
        |_| vec![applied(3, 2, 1), applied(3, 3, 1)],
        &[(StateMachineSafety, "S1 and S3 applied different entries of term 1 at index 2")],
    );
}

#[test]
fn a_snapshot_that_ends_with_another_term() {
    check(
        |fixture| {
            let configuration = Configuration::of_voters(3).into();
            fixture.server(2).log.compact(Prefix { index: Index(2), term: Term(7), configuration });
            vec![]
        },
        &[
            (WellFormed, "the terms in S2's log fall to 1 at index 3"),
            (StateMachineSafety, "S1 applied an entry of term 1 at index 2, but S2 applied one of term 7"),
        ],
    );
}

#[test]
fn equal_applied_indexes_and_different_states() {
    check(
        |fixture| {
            let command = Command::parse(&["SET", "x", "2"].map(Into::into)).unwrap();
            let request = Request::without_session(command);
            for id in [1, 3] {
                let host = fixture.checked.cluster.machines.get_mut(&s(id)).unwrap().host.as_mut().unwrap();
                if id == 3 {
                    host.store.apply(4, 0, &request, Guarantee::AtLeastOnce);
                }
                (host.server.last_applied, host.server.commit_index) = (Index(4), Index(4));
            }
            let fourth = fixture.server(1).log.get(Index(4)).unwrap().clone();
            fixture.disk(3).append(fourth.clone());
            fixture.server(3).log.append(fourth);
            vec![]
        },
        &[(StateMachineSafety, "S1 and S3 applied everything up to index 4, but their states differ")],
    );
}

#[test]
fn committed_without_a_majority() {
    check(
        |fixture| {
            fixture.server(1).commit_index = Index(4);
            vec![]
        },
        &[(CommittedStays, "S1 committed entry 4 of term 1, which no majority has on disk")],
    );
}

#[test]
fn committed_in_memory_only() {
    check(
        |fixture| {
            let fourth = fixture.server(1).log.get(Index(4)).unwrap().clone();
            fixture.server(2).log.append(fourth.clone());
            fixture.server(3).log.append(fourth);
            fixture.server(1).commit_index = Index(4);
            vec![]
        },
        &[(CommittedStays, "S1 committed entry 4 of term 1, which no majority has on disk")],
    );
}

#[test]
fn a_joint_commit_without_the_old_majority_is_reported() {
    check(
        |fixture| {
            let outgoing = Some([s(2), s(3)].into());
            let joint = Configuration { voters: [s(1)].into(), outgoing, learners: Default::default() };
            fixture.disk(1).append(Entry { payload: Payload::Configuration(joint.into()), ..noop(1) });
            fixture.server(1).log = fixture.disk(1).clone();
            fixture.check_all(vec![]);
            fixture.server(1).commit_index = Index(5);
            vec![]
        },
        &[
            (WellFormed, "S1 does not use the configuration of index 5, the last in its log"),
            (CommittedStays, "S1 committed entry 4 of term 1, which no majority has on disk"),
        ],
    );
}

#[test]
fn losing_a_committed_entry_is_reported() {
    check(
        |fixture| {
            fixture.disk(3).truncate(Index(3));
            vec![]
        },
        &[(CommittedStays, "S3 deleted entry 3 of term 1, which S1 committed in term 1")],
    );
}

#[test]
fn losing_a_snapshot_is_reported() {
    let snapshot = |index: u64| {
        let configuration = Configuration::of_voters(3).into();
        Log::after(Prefix { index: Index(index), term: Term(1), configuration })
    };
    check(
        |fixture| {
            *fixture.disk(3) = snapshot(3);
            fixture.check_all(vec![]);
            *fixture.disk(3) = snapshot(2);
            vec![]
        },
        &[(CommittedStays, "S3 deleted entry 3 of term 1, which S1 committed in term 1")],
    );
}

#[test]
fn losing_compacted_uncommitted_or_wiped_entries_is_allowed() {
    check(
        |fixture| {
            fixture.disk(1).truncate(Index(4));
            let configuration = Configuration::of_voters(3).into();
            *fixture.disk(2) = Log::after(Prefix { index: Index(3), term: Term(1), configuration });
            fixture.checked.act(&Statement::Kill(s(3))).unwrap();
            fixture.checked.act(&Statement::Wipe(s(3))).unwrap();
            vec![]
        },
        &[],
    );
}

fn applied(server: u16, index: u64, term: u64) -> EventDetail {
    let (server, index, term) = (s(server), Index(index), Term(term));
    EventDetail::Applied { server, index, term, payload: Payload::Noop, response: None, repeated: false }
}

#[test]
fn stores_are_compared_at_every_index_of_a_long_run() {
    let mut fixture = Fixture::new();
    let run = |fixture: &mut Fixture, statement: Statement| {
        fixture.checked.act(&statement).unwrap();
        fixture.checked.act(&Statement::Settle(vec![])).unwrap();
    };
    (0..70).for_each(|_| run(&mut fixture, ask("INCR n")));
    run(&mut fixture, Statement::Beat(s(1)));
    // This gives the same answers, and the second write below removes the difference again.
    let request = |line| {
        let Statement::Ask { operation, .. } = ask(line) else { unreachable!() };
        Request::without_session(operation.command)
    };
    for (id, line) in [(1, "SET x 2"), (2, "SET x 2"), (3, "SET x 3")] {
        let host = fixture.checked.cluster.machines.get_mut(&s(id)).unwrap().host.as_mut().unwrap();
        host.store.serve(&request(line), Guarantee::AtLeastOnce);
    }
    run(&mut fixture, Statement::Pause(s(3)));
    run(&mut fixture, ask("SET y 2"));
    run(&mut fixture, ask("SET x 4"));
    assert_eq!(fixture.violations(), []);
    run(&mut fixture, Statement::Resume(s(3)));
    assert_eq!(
        fixture.violations(),
        [(StateMachineSafety, "S1 and S3 applied everything up to index 75, but their states differ".into())]
    );
}

#[test]
fn an_incomplete_snapshot_is_reported() {
    let mut fixture = Fixture::new();
    let watched = &mut fixture.checked;
    watched.act(&Statement::Snapshot(s(3))).unwrap();
    watched.act(&Statement::Break(vec![crate::raft::rules::Rule::SnapshotCarriesSessions])).unwrap();
    watched.act(&Statement::Snapshot(s(2))).unwrap();
    watched.witness.check_snapshots(&watched.cluster);
    assert_eq!(
        fixture.violations(),
        [(StateMachineSafety, "S1 and S2 applied everything up to index 3, but their states differ".into())]
    );
}
