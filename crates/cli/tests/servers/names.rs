//! One name is one disk, and servers find each other wherever they are.

use nix::sys::signal::Signal;

use crate::harness::{Process, assert_contains, with_env};
use crate::timing::{assume, eventually};

const CALM: &str = "--set election-timeout=600..1200ms";

/// Waits until one of the machines has ended, and returns its position.
#[track_caller]
fn find_loser(machines: &mut [Process]) -> usize {
    eventually("one of two machines with the same name to end", || {
        machines.iter_mut().position(Process::has_ended)
    })
}

#[test]
fn of_two_machines_that_join_under_one_name_through_different_members_only_one_ever_counts() {
    with_env(|env| {
        let mut servers = env.servers(2, CALM);
        let is_known_at = |n| env.wait_for_status(n, "S3", |it| it.contacts.keys().any(|id| id.0 == 3));
        servers[1] = None;
        // Without S2, S1 can't commit. It is killed before it could append the first machine's disk.
        env.wait_for_status(1, "no leader", |it| it.leader.is_none());
        let first = env.try_serve_at(3, 3, &format!("--dir first {}", env.join(1)));
        is_known_at(1);
        env.wait_for_status(1, "no pending write", |it| it.pending_writes == 0);
        (servers[0], _) = (None, drop(first));
        servers[1] = Some(env.serve(2, ""));
        let second = env.try_serve_at(3, 4, &format!("--dir second {}", env.join(2)));
        is_known_at(2);

        servers[0] = Some(env.serve(1, ""));
        let mut machines = vec![env.try_serve_at(3, 3, &format!("--dir first {}", env.join(1))), second];
        let loser = find_loser(&mut machines);
        assert_contains(&machines.remove(loser).ends_with(2), "already has another machine as S3");
        let _winner = machines.remove(0).wait_for("has joined");

        // Each member in turn makes a majority with the winner, also the one that first heard of the loser.
        servers[1] = None;
        env.run_until_done(1, "SET order paid");
        servers[0] = None;
        servers[1] = Some(env.serve(2, ""));
        assert_eq!(env.run_until_done(2, "GET order"), "\"paid\"");
        let again = env.try_serve_at(3, 5, &format!("--dir {}", ["first", "second"][loser]));
        assert_contains(&again.ends_with(2), "already has another machine as S3");
    });
}

#[test]
fn a_member_that_missed_a_join_believes_the_machine_that_the_log_names() {
    with_env(|env| {
        let mut servers = env.servers(3, CALM);
        // Only S3 ever hears of the wrong S4.
        (servers[0], servers[1]) = (None, None);
        env.wait_for_status(3, "no leader", |it| it.leader.is_none());
        let wrong = env.try_serve_at(4, 5, &format!("--dir wrong {}", env.join(3)));
        env.wait_for_status(3, "S4", |it| it.contacts.keys().any(|id| id.0 == 4));
        drop(wrong);
        env.run(3, "heal");
        servers[2] = None;

        let [first, second] = [1, 2].map(|n| env.serve(n, ""));
        let _right = env.serve(4, &env.join(1)).wait_for("has joined");
        env.remove(4, 1);
        env.run(4, "SET x 1");
        env.wait_until_ready(4);
        drop((first, second));
        let _third = env.serve(3, "");
        assert_eq!(env.run_until_done(3, "GET x"), "\"1\"");
    });
}

#[test]
fn a_copy_of_a_folder_is_refused() {
    with_env(|env| {
        let mut servers = env.servers(3, CALM);
        env.transfer(1, 1);
        servers[2].as_ref().unwrap().signal(Signal::SIGSTOP);
        env.copy_folder("data/s3", "copy");
        servers[2].as_ref().unwrap().signal(Signal::SIGCONT);
        let refusal = || env.try_serve_at(3, 4, "--dir copy").ends_refused_by_others();
        env.wait_until_ready(3);
        assert_contains(&refusal(), "is a copy of S3's folder");

        env.run(1, "SET x 1");
        env.wait_for_status(1, "that all have its last entry", |it| {
            assume(it.is_leader(), "S1 stays the leader");
            it.match_indexes.values().all(|index| *index == it.last_index)
        });
        servers[2] = None;
        assert_contains(&refusal(), "has confirmed entries that it lacks");
        servers[2] = Some(env.serve(3, ""));
        env.wait_for_status(1, "the second start of S3", |it| it.contacts.values().any(|it| it.starts == 2));
        servers[2] = None;
        assert_contains(&refusal(), "has been started since");
    });
}

#[test]
fn a_folder_and_its_copy_that_start_together_do_not_both_go_on() {
    with_env(|env| {
        drop(env.servers(2, CALM));
        env.copy_folder("data/s2", "copy");
        let copy = env.try_serve_at(2, 4, "--dir copy").wait_for("listens");
        let mut machines = vec![copy, env.serve(2, "")];
        let _first = env.serve(1, "");
        let ended = find_loser(&mut machines);
        assert_contains(&machines.remove(ended).ends_with(2), "One of the two folders is a copy");
    });
}

#[test]
fn a_copy_from_when_the_founder_was_alone_ends_when_it_meets_the_others() {
    with_env(|env| {
        drop(env.servers(1, ""));
        env.copy_folder("data/s1", "copy");
        drop(env.servers(3, ""));
        let copy = env.try_serve_at(1, 1, "--dir copy").wait_for("is the leader");
        env.run(1, "SET x copy");
        let _others = [2, 3].map(|n| env.serve(n, ""));
        assert_contains(&copy.ends_with(2), "S1's folder is an old copy");
        assert_eq!(env.run_until_done(2, "GET x"), "nil");
    });
}

#[test]
fn a_removed_server_says_so_until_it_is_added_again() {
    with_env(|env| {
        let mut servers = env.servers(3, CALM);
        for is_leader in [true, false] {
            let leader = env.leader(2);
            let removed = if is_leader { leader } else { leader % 3 + 1 };
            let other = removed % 3 + 1;
            env.remove(other, removed);
            // The output alone won't do, because the same server may be removed in both rounds.
            eventually("the server to know that it was removed", || {
                env.try_get(removed, "/readyz").is_err_and(|error| error.1.contains("was removed"))
            });
            let slot = &mut servers[usize::from(removed) - 1];
            *slot = slot.take().map(|server| server.wait_for("was removed"));
            let refusal = env.try_run(removed, "SET x 1").unwrap_err();
            assert_eq!(refusal.0, 503);
            assert_contains(&refusal.1, "not a member");
            assert_contains(
                &env.try_http(removed, "POST /do?client=1&number=1", "", "SET x 1").1,
                "was removed",
            );
            env.add(other, removed);
            env.run(removed, "SET x 1");
        }
    });
}

#[test]
fn servers_that_all_move_find_each_other_in_any_order() {
    with_env(|env| {
        drop(env.servers(3, ""));
        // Each row has a server, its port, and the port that it joins.
        let moves: [&[(u16, u16, Option<u16>)]; 3] = [
            &[(3, 13, Some(11)), (1, 11, Some(12)), (2, 12, Some(11))],
            // The ports are only rotated.
            &[(1, 12, None), (2, 13, None), (3, 11, None)],
            // S3 knows nobody, and only S1 knows S3, but has a leader without it.
            &[(1, 1, Some(3)), (2, 2, Some(1)), (3, 3, None)],
        ];
        for (round, starts) in (1..).zip(moves) {
            let mut servers = Vec::new();
            for (nth, (n, port, join)) in starts.iter().enumerate() {
                if (round, nth) == (3, 2) {
                    env.wait_until_ready(1);
                }
                let options = join.map(|port| env.join(port)).unwrap_or_default();
                servers.push(env.try_serve_at(*n, *port, &options).wait_for("listens"));
            }
            starts.iter().for_each(|(_, port, _)| env.wait_until_ready(*port));
            assert_eq!(env.run(starts[0].1, "INCR n"), round.to_string());
        }
    });
}

#[test]
fn a_new_server_waits_for_the_one_that_it_joins() {
    with_env(|env| {
        let second = env.try_serve(2, &env.join(1)).wait_for("keeps trying");
        let _first = env.serve(1, "");
        second.wait_for("has joined");
    });
}
