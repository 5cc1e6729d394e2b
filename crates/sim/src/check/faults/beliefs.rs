//! Tests violations of True Refusals, True Matches, Lone Lease and Shared Majorities.

use super::*;
use crate::raft::note::Note;
use crate::raft::server::Role;
use crate::sim::fate::Fate;

fn call_closed(sequence: u64, outcome: Outcome) -> EventDetail {
    EventDetail::Closed { client: ClientId(1), sequence, asked: s(1), outcome }
}

/// Reports that S1 applied its fourth entry, the third request of c1.
fn applied(fixture: &mut Fixture) -> EventDetail {
    let entry = fixture.server(1).log.get(Index(4)).unwrap().clone();
    let (server, index, term, payload) = (s(1), Index(4), entry.term, entry.payload);
    EventDetail::Applied { server, index, term, payload, response: Some(Response::Ok), repeated: false }
}

#[test]
fn a_refused_write_that_is_applied() {
    const EXPECTED: &[(Invariant, &str)] =
        &[(TrueRefusals, "request 3 of c1 was reported as not executed, but S1 applied it at index 4")];
    check(|fixture| vec![call_closed(3, Outcome::Busy), applied(fixture)], EXPECTED);
    check(|fixture| vec![applied(fixture), call_closed(3, Outcome::NotLeader)], EXPECTED);
    check(|fixture| vec![call_closed(3, Outcome::Unknown), applied(fixture)], &[]);
    let command = Command::parse(&["SET", "z", "1"].map(Into::into)).unwrap();
    let ruled_out = EventDetail::Fate { client: ClientId(1), sequence: 3, command, fate: Fate::CannotHappen };
    check(|fixture| vec![call_closed(3, Outcome::Unknown), ruled_out, applied(fixture)], EXPECTED);
}

#[test]
fn an_entry_with_different_results_is_reported() {
    check(
        |fixture| {
            let first = applied(fixture);
            let EventDetail::Applied { index, term, payload, .. } = first.clone() else { unreachable!() };
            let response = Some(Response::Nil);
            vec![
                first,
                EventDetail::Applied { server: s(2), index, term, payload, response, repeated: false },
            ]
        },
        &[(StateMachineSafety, "S1 and S2 applied entry 4 with different results")],
    );
}

#[test]
fn a_match_index_beyond_the_followers_disk_is_reported() {
    let matched = |index| EventDetail::Server(s(1), Note::Matched { follower: s(2), index: Index(index) });
    check(|_| vec![matched(3)], &[]);
    check(
        |_| vec![matched(4)],
        &[(TrueMatches, "S1 believes that S2 has entry 4, but it is not on S2's disk")],
    );
    check(
        |fixture| {
            fixture.disk(2).append(noop(0));
            vec![matched(4)]
        },
        &[(TrueMatches, "S1 believes that S2 has entry 4, but it is not on S2's disk")],
    );
    // A follower in a later term may have deleted the entry after acknowledging it.
    check(
        |fixture| {
            fixture.checked.cluster.machines.get_mut(&s(2)).unwrap().disk.durable.current_term = Term(2);
            vec![matched(4)]
        },
        &[],
    );
}

#[test]
fn a_lease_held_after_a_later_election_is_reported() {
    let lease = |fixture: &mut Fixture, until: u64| {
        fixture.checked.cluster.settings.server.lease = true;
        let server = fixture.server(1);
        server.options.lease = true;
        let Role::Leader(leader) = &mut server.role else { unreachable!() };
        leader.lease_until = Some(Time(until));
        make_leader(fixture, 3, 2);
        let Role::Leader(leader) = &mut fixture.server(3).role else { unreachable!() };
        leader.lease_until = None;
    };
    check(
        |fixture| {
            lease(fixture, 1);
            vec![]
        },
        &[(LoneLease, "S1 holds a lease of term 1, though S3 has been elected in term 2")],
    );
    check(
        |fixture| {
            lease(fixture, 0);
            vec![]
        },
        &[],
    );
}

#[test]
fn configurations_with_disjoint_majorities_are_reported() {
    let append = |fixture: &mut Fixture, configuration: Configuration| {
        let entry = Entry { payload: Payload::Configuration(configuration.into()), ..noop(1) };
        fixture.server(1).log.append(entry);
    };
    let not_used = |index| format!("S1 does not use the configuration of index {index}, the last in its log");
    check(
        |fixture| {
            append(fixture, Configuration::of_voters(4));
            vec![]
        },
        &[(WellFormed, &not_used(5))],
    );
    let joint =
        Configuration { outgoing: Some(Configuration::of_voters(3).voters), ..Configuration::of_voters(9) };
    check(
        |fixture| {
            append(fixture, joint);
            append(fixture, Configuration::of_voters(9));
            vec![]
        },
        &[(WellFormed, &not_used(6))],
    );
    check(
        |fixture| {
            append(fixture, Configuration::of_voters(5));
            vec![]
        },
        &[
            (
                SharedMajorities,
                "the configuration at index 5 and the one before it in S1's log have majorities that do not overlap",
            ),
            (WellFormed, &not_used(5)),
        ],
    );
}
