//! Journals become recordings.

use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use raftarium::script::file::MAX_SCRIPT_BYTES;
use raftarium_narration::why::{self, RootCause, Subject};
use raftarium_node::live::journal::{JournalEvent, Record, Segment};
use raftarium_node::live::merge::{Liveness, MergeError, Merger};
use raftarium_sim::recording::{Origin, Player, Recording};
use raftarium_sim::words::caption;

use super::*;
use crate::long_runs::sized;

fn first_segments(cluster: &MemoryCluster) -> Vec<(Segment, Liveness)> {
    let decode = |mut bytes: &[u8]| Segment::decode(&mut bytes).unwrap();
    cluster.servers.values().map(|server| (decode(&server.journal[&Time(0)]), server.liveness())).collect()
}

#[test]
fn a_crash_and_a_pause_appear_in_the_replay() {
    let mut cluster = elected("");
    let [leader, follower, other] = roles(&cluster);
    ask(&mut cluster, follower, "SET x 1").unwrap();
    cluster.server(other).is_paused = true;
    cluster.run(SECOND);
    cluster.server(other).is_paused = false;
    cluster.kill(leader, 0);
    cluster.run(Micros::millis(3000));
    let script = script_from(&cluster, Time(0));
    for line in [format!("pause {other}\n"), format!("resume {other}\n"), format!("kill {leader}\n")] {
        assert_eq!(script.matches(&line).count(), 1, "{line}");
    }
    assert!(script.matches("real digest").count() >= 6);
    assert_holds(&format!("{script}expect leader {}\nexpect all holds x=1", cluster.leader().unwrap()));
}

#[test]
fn a_replay_that_differs_is_reported() {
    let mut cluster = elected("");
    let [leader, ..] = roles(&cluster);
    ask(&mut cluster, leader, "SET x 1").unwrap();
    cluster.run(Micros::millis(3000));

    let edited = script_from(&cluster, Time(0)).replace("SET x 1", "SET x 2");
    assert!(problems(&edited)[0].contains("differs from the real server"));

    let mut segments = first_segments(&cluster);
    for record in segments.iter_mut().flat_map(|(segment, _)| &mut segment.records) {
        if let JournalEvent::Request(request) = &mut record.event {
            request.operation = operation("SET x 2").into();
        }
    }
    let merged = Merger::new(Time(0), segments).unwrap().advance(Micros(0));
    assert!(matches!(&merged, Err(MergeError::Differs(why)) if why.contains("AppendEntries")), "{merged:?}");
}

#[test]
fn the_judge_finds_a_real_stale_read_after_saved_disks() {
    let mut cluster = elected("reads=local");
    let [leader, follower, _] = roles(&cluster);
    ask(&mut cluster, leader, "SET x 1").unwrap();
    cluster.with_node(leader, |node, uptime| node.save(uptime));
    cluster.run(SECOND);
    ask(&mut cluster, follower, "GET x").unwrap();
    cluster.run(SECOND);
    assert_holds(&(script_from(&cluster, cluster.newest_epoch()) + "expect linearizable"));

    ask(&mut cluster, leader, "SET x 2").unwrap();
    assert_eq!(ask(&mut cluster, follower, "GET x").as_deref(), Ok("\"1\""));
    cluster.run(SECOND);
    assert_holds(&(script_from(&cluster, cluster.newest_epoch()) + "expect violated linearizability"));
}

#[test]
fn acting_on_a_real_run_continues_it_as_a_simulation() {
    let mut cluster = elected("");
    let [leader, ..] = roles(&cluster);
    ask(&mut cluster, ServerId(1), "INCR n").unwrap();
    cluster.with_node(leader, |node, uptime| node.save(uptime));
    cluster.run(SECOND);
    let (recording, _) = Recording::from_script(&script_from(&cluster, cluster.newest_epoch())).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.run_to(Time(500_000));
    player.act(Statement::Kill(leader)).unwrap();
    let branch = player.recording().to_script(Time(500_000));
    assert_holds(&format!(
        "{branch}INCR n\nrun until reply 2\nexpect not leader {leader}\nexpect linearizable"
    ));
}

#[test]
fn a_merger_waits_for_every_running_server() {
    let cluster = elected("");
    let mut segments = first_segments(&cluster);
    let records = &mut segments[2].0.records;
    let later = records.split_off(records.len() / 2);
    let reached = records.last().unwrap().at;
    let mut merger = Merger::new(Time(0), segments).unwrap();
    merger.advance(Micros(0)).unwrap();
    let first = merger.take_text();
    assert_eq!(Recording::from_script(&first).unwrap().1, reached);
    merger.extend(ServerId(3), later, Liveness::Running);
    merger.advance(Micros(0)).unwrap();
    assert_holds(&(first + &merger.take_text() + "expect leader"));

    let mut merger = Merger::new(Time(0), first_segments(&cluster)).unwrap();
    (1..=3).for_each(|id| merger.extend(ServerId(id), Vec::new(), Liveness::Paused));
    merger.advance(Micros(0)).unwrap();
    merger.extend(ServerId(3), vec![Record { at: reached, event: JournalEvent::Timer }], Liveness::Running);
    assert_eq!(merger.advance(Micros(0)), Err(MergeError::LateRecord));
}

#[test]
#[ignore = "needs 4 MB of requests; `cargo xtask long-runs` runs it"]
fn a_run_is_never_larger_than_a_script_may_be() {
    let mut cluster = elected("");
    let [leader, ..] = roles(&cluster);
    // Each of these bytes takes four characters in a script.
    let read = format!("GET \"{}\"", "\\x01".repeat(4000));
    (0..1100).for_each(|_| drop(ask(&mut cluster, leader, &read)));
    let mut merger = cluster.merger(Time(0));
    assert_eq!(merger.advance(Micros(0)), Err(MergeError::Full));
    assert!((MAX_SCRIPT_BYTES / 2..=MAX_SCRIPT_BYTES).contains(&merger.finish().len()));
}

#[test]
fn the_run_of_a_day_begins_at_its_newest_saved_disks() {
    let mut cluster = MemoryCluster::new(3, ClusterInfo::new(1, "").unwrap());
    cluster.kill(ServerId(3), 0);
    let minutes = sized(12, 24 * 60);
    for _ in 0..minutes {
        ask(&mut cluster, ServerId(1), "INCR minutes").unwrap();
        cluster.run(Micros::millis(60_000));
    }
    let script = script_from(&cluster, cluster.newest_epoch());
    assert!(script.len() < 1 << 20, "{} bytes", script.len());
    assert_holds(&format!(
        "{script}expect all holds minutes={minutes}\nexpect S3 state=crashed\nexpect linearizable"
    ));
}

#[test]
fn damaged_or_misplaced_lines_are_refused() {
    let script = script_from(&elected(""), Time(0));
    let saved = script.lines().find(|line| line.starts_with("saved S1")).unwrap();
    for end in "saved S1 x".len()..saved.len() {
        assert!(parse_line(&saved[..end]).unwrap_err().message().contains("damaged"), "{}", &saved[..end]);
    }
    assert!(problems("real timer S1")[0].contains("begins with `saved`"));
    assert!(problems(&format!("{saved}\ngiven S2 term=1\nrun 1s"))[0].contains("not with both"));
}

#[test]
fn a_real_run_of_format_1_still_opens() {
    let text = include_str!("../specimens/real/format-1.raft");
    let (recording, _) = Recording::from_script(text).unwrap();
    let start = Recording { setup: recording.setup, ..Recording::default() }.to_script(Time(0));
    assert_holds(&(start + "expect leader S1\nexpect S1 holds color=blue\nexpect S3 state=crashed"));
    // Another core may rightly play it differently.
    if Origin::of_script(text).unwrap().is_current() {
        assert_holds(&format!("{text}expect all holds n=1"));
    }
}

#[test]
fn a_forged_saved_state_causes_no_panic() {
    let (recording, _) = Recording::from_script(include_str!("../specimens/real/format-1.raft")).unwrap();
    let mut panics = Vec::new();
    for (server, saved) in recording.setup.saved.iter().enumerate() {
        let state = decompress_to_vec_zlib(&saved.bytes[1..]).unwrap();
        for at in (0..state.len()).step_by(sized(13, 1)) {
            // The last number is a billion.
            for number in [&[0][..], &[1], &[99], &[128, 128, 128, 128, 4]] {
                let forged = compress_to_vec_zlib(&[&state[..at], number, &state[at + 1..]].concat(), 0);
                let mut setup = recording.setup.clone();
                setup.saved[server].bytes = [&saved.bytes[..1], &forged].concat().into();
                let play = || {
                    let mut player = Player::new(setup).ok()?;
                    player.act(Statement::Start(ServerId(3))).ok()?;
                    (0..60).all(|_| player.step()).then_some(())
                };
                panics.extend(std::panic::catch_unwind(play).err().map(|_| (saved.server, at, number)));
            }
        }
    }
    assert_eq!(panics, []);
}

#[test]
fn large_values_are_compacted_early_so_that_saved_disks_stay_small() {
    let (mut cluster, mut random) = (elected(""), rand_pcg::Pcg32::new(1, 1));
    let writes = sized(200, 500);
    for _ in 0..writes {
        let value: String =
            (0..250).map(|_| format!("{:016x}", rand_core::Rng::next_u64(&mut random))).collect();
        ask(&mut cluster, ServerId(1), &format!("SET x {value}")).unwrap();
    }
    assert_holds(&(script_from(&cluster, Time(0)) + &format!("expect all snapshot>{}", writes - 100)));
    let (recording, _) = Recording::from_script(&script_from(&cluster, cluster.newest_epoch())).unwrap();
    assert!(recording.setup.saved.iter().all(|saved| saved.bytes.len() < 300_000));
}

#[test]
fn a_victory_is_explained_by_the_crash_even_if_the_run_begins_in_mid_term() {
    let mut cluster = elected("");
    let [leader, ..] = roles(&cluster);
    cluster.with_node(leader, |node, uptime| node.save(uptime));
    cluster.run(SECOND);
    cluster.kill(leader, 0);
    cluster.run(SECOND);
    let (recording, end) = Recording::from_script(&script_from(&cluster, cluster.newest_epoch())).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.run_to(end);
    let find =
        |text| player.events().iter().find(|event| caption(event).to_string().contains(text)).unwrap().id;
    assert!(find("Enough servers would vote") < find("it leads term"));
    let subject = Subject::Event(find("it leads term"));
    let explanation =
        why::why(&player.frame().cluster, player.events(), subject).unwrap().explanation.unwrap();
    assert_eq!(explanation.root_cause, RootCause::Down(vec![leader]));
}
