//! Tests violations of Election Safety, Leader Append-Only and Leader Completeness.

use super::*;

#[test]
fn two_leaders_in_a_term() {
    check(
        |fixture| {
            let role = fixture.server(1).role.clone();
            fixture.server(2).role = role;
            vec![]
        },
        &[(ElectionSafety, "S1 and S2 both became leader of term 1")],
    );
}

#[test]
fn a_leader_that_changes_term_counts_as_leader_of_the_new_term() {
    check(
        |fixture| {
            make_leader(fixture, 3, 2);
            fixture.check_all(vec![]);
            make_leader(fixture, 1, 2);
            vec![]
        },
        &[(ElectionSafety, "S3 and S1 both became leader of term 2")],
    );
}

#[test]
fn a_leader_that_loses_an_entry() {
    check(
        |fixture| {
            fixture.server(1).log.truncate(Index(4));
            vec![]
        },
        &[(LeaderAppendOnly, "S1 leads term 1 and lost its entry 4 of term 1")],
    );
}

#[test]
fn a_leader_that_changes_an_entry() {
    check(
        |fixture| {
            fixture.server(1).log.replace(Index(4), noop(2));
            vec![]
        },
        &[(LeaderAppendOnly, "S1 leads term 1 and lost its entry 4 of term 1")],
    );
}

#[test]
fn a_leader_without_a_committed_entry() {
    check(
        |fixture| {
            // Reset S3 as if it had always been away, so that its disk doesn't count as having lost entries.
            let empty = Log::new(Configuration::of_voters(3));
            let host = fixture.checked.cluster.machines.get_mut(&s(3)).unwrap().host.as_mut().unwrap();
            (host.server.log, host.store) = (empty, Store::new());
            (host.server.commit_index, host.server.last_applied) = (Index(0), Index(0));
            make_leader(fixture, 3, 2);
            vec![]
        },
        &[
            (LeaderAppendOnly, "S3 leads term 2 and lost its entry 1 of term 1"),
            (LeaderCompleteness, "S3 leads term 2 without entry 1 of term 1, which S1 committed in term 1"),
            (Monotonic, "S3's commit index went back from 3 to 0"),
            (Monotonic, "S3's applied index went back from 3 to 0"),
        ],
    );
}

#[test]
fn committing_an_entry_that_a_later_leader_lacks_is_reported() {
    check(
        |fixture| {
            make_leader(fixture, 3, 2);
            let fourth = fixture.server(1).log.get(Index(4)).unwrap().clone();
            fixture.disk(2).append(fourth);
            fixture.check_all(vec![]);
            fixture.server(1).commit_index = Index(4);
            vec![]
        },
        &[(LeaderCompleteness, "S3 leads term 2 without entry 4 of term 1, which S1 committed in term 1")],
    );
}

#[test]
fn completeness_also_covers_former_leaders() {
    check(
        |fixture| {
            make_leader(fixture, 3, 2);
            let fourth = fixture.server(1).log.get(Index(4)).unwrap().clone();
            fixture.disk(2).append(fourth);
            fixture.check_all(vec![]);
            fixture.checked.act(&Statement::Kill(s(3))).unwrap();
            fixture.server(1).commit_index = Index(4);
            vec![]
        },
        &[(LeaderCompleteness, "S3 leads term 2 without entry 4 of term 1, which S1 committed in term 1")],
    );
}
