//! Checks on random runs that an outage is a fact of the cluster, and that every view tells the same outages.

use std::collections::BTreeMap;

use raftarium::raft::log::Payload;
use raftarium::raft::note::Note;
use raftarium::raft::{Index, Micros, Term, Time};
use raftarium_analysis::compare::Comparer;
use raftarium_narration::chart::{Chart, Options, words};
use raftarium_narration::diagram::svg::Paint;
use raftarium_sim::figures::clients::{ClientRecord, Outage, TimeRange, WaitCause};
use raftarium_sim::figures::rows;
use raftarium_sim::recording::Player;
use raftarium_sim::sim::event::EventDetail;
use raftarium_sim::sim::statement::Setup;
use raftarium_sim::words::span;
use rand_core::Rng;
use rand_pcg::Pcg32;

use crate::fixture::{parse_statement, play_at_random, run_line};
use crate::long_runs::sized;

fn record_of(player: &Player) -> ClientRecord {
    player.figures().up_to(player.now()).clients().clone()
}

fn list_outages(player: &Player) -> Vec<Outage> {
    record_of(player).list_outages(TimeRange::up_to(player.now())).collect()
}

fn pick<'a>(random: &mut Pcg32, choices: &[&'a str]) -> &'a str {
    choices[random.next_u32() as usize % choices.len()]
}

/// Plays lines. A refused statement is skipped, such as one that starts a running server.
fn play(seed: u64, servers: u16, lines: &[String]) -> Player {
    let mut player = Player::new(Setup { servers, seed, ..Setup::default() }).unwrap();
    for line in lines {
        match line.starts_with("run ") {
            true => run_line(&mut player, line),
            false => _ = player.act(parse_statement(line)),
        }
    }
    player
}

/// Returns random faults of three servers, each followed by some time.
fn list_faults(random: &mut Pcg32, faults: &[&str], count: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for _ in 0..count {
        let one = random.next_u32() % 3;
        let other = (one + 1 + random.next_u32() % 2) % 3;
        let line = pick(random, faults).replace('A', &format!("S{}", one + 1));
        lines.push(line.replace('B', &format!("S{}", other + 1)));
        let longest = [1, 30_000, 600_000][random.next_u32() as usize % 3];
        lines.push(format!("run {}us", random.next_u32() % longest));
    }
    lines
}

const PLAIN_FAULTS: [&str; 9] =
    ["kill A", "start A", "start A", "partition A", "heal", "heal", "pause A", "resume A", "resume A"];

const OTHER_FAULTS: [&str; 17] = [
    "cut A -> B",
    "cut A -> B",
    "flap A -> B down=15ms up=15ms",
    "link A - B loss=100%",
    "link A - B loss=0%",
    "transfer A",
    "timeout A",
    "disk A full",
    "disk A blocks 200ms",
    "disk A usual",
    "disk A usual",
    "remove A",
    "add S4",
    "set noop=off",
    "set early-send=on",
    "set membership=joint",
    "break majority-commits",
];

fn play_with_faults(seed: u64) -> Player {
    let mut lines =
        Vec::from(["load c1 rate=20/s mix=set", "load c2 rate=10/s", "run 500ms"].map(String::from));
    let faults = [&PLAIN_FAULTS[..], &PLAIN_FAULTS, &OTHER_FAULTS].concat();
    lines.extend(list_faults(&mut Pcg32::new(seed, 0), &faults, 20));
    play(seed, 3, &lines)
}

/// Replays a run. Returns for each write when it was appended, and when a server first knew it to be committed.
fn list_commits(played: &Player) -> Vec<TimeRange> {
    let mut player = Player::open(played.recording().clone()).unwrap();
    let mut appended: BTreeMap<(Index, Term), Time> = BTreeMap::new();
    let mut commits = Vec::new();
    while player.next_at().is_some_and(|at| at <= played.now()) && player.step() {
        let event = player.events().last().unwrap();
        for news in &event.news {
            let EventDetail::Server(id, note) = news else { continue };
            let log = player.checked().cluster.machines[id].log();
            match *note {
                Note::Appended { index, term }
                    if log.get(index).is_some_and(|entry| matches!(entry.payload, Payload::Command(_))) =>
                {
                    appended.insert((index, term), event.at);
                }
                Note::Committed { index: last, .. } => {
                    let done = appended
                        .extract_if(.., |(index, term), _| *index <= last && log.term(*index) == Some(*term));
                    commits.extend(done.map(|(_, from)| TimeRange { from, to: event.at }));
                }
                _ => {}
            }
        }
    }
    commits
}

#[test]
fn no_write_is_committed_within_the_outage_in_which_it_arrived() {
    let mut totals = (0, 0);
    for seed in 0..sized(8, 400) {
        for player in [play_with_faults(seed), play_at_random(seed, 300)] {
            let (outages, commits) = (list_outages(&player), list_commits(&player));
            for outage in &outages {
                let is_within =
                    |write: &&TimeRange| outage.time.from < write.from && write.to < outage.time.to;
                assert_eq!(commits.iter().find(is_within), None, "seed {seed}: {outage:?}");
                let parts: u64 = outage.list_causes().iter().map(|(_, time)| time.0).sum();
                assert!(parts > 0 && parts == outage.time.length().0, "seed {seed}: {outage:?}");
            }
            assert!(outages.windows(2).all(|pair| pair[0].time.to <= pair[1].time.from), "seed {seed}");
            totals = (totals.0 + outages.len(), totals.1 + commits.len());
        }
    }
    assert!(totals.0 > 10 && totals.1 > 100, "{totals:?}");
}

#[test]
fn a_cluster_without_faults_has_no_outage() {
    for seed in 0..sized(8, 400) {
        let random = &mut Pcg32::new(seed, 1);
        let network =
            ["latency=0ms", "latency=1..2ms", "latency=1..25ms", "latency=80..150ms election-timeout=1..2s"];
        let options =
            ["noop=off", "prevote=on checkquorum=on", "early-send=on", "max-uncommitted=1", "fsync=10ms"];
        let mut lines = vec![format!("set {} {}", pick(random, &network), pick(random, &options))];
        for client in 1..=random.next_u32() % 4 {
            lines.push(format!("load c{client} rate={}/s", pick(random, &["1", "7", "40"])));
        }
        // Whatever happens to a client is no fault of the cluster.
        let troubles =
            ["cut c1 - A", "link c2 - A latency=400ms", "set client-timeout=20ms", "timeout c1", "heal"];
        lines.extend(list_faults(random, &troubles, 5));
        lines.push("run 3s".into());
        let player = play(seed, [1, 2, 3, 5][seed as usize % 4], &lines);
        assert_eq!(list_outages(&player), [], "seed {seed}: {lines:?}");
    }
}

/// Without timers, only the statements decide who leads. So the clients' messages can't change the course of the run.
#[test]
fn clients_neither_add_nor_hide_an_outage() {
    let faults = [
        "pause A",
        "resume A",
        "resume A",
        "cut A -> B",
        "partition A",
        "heal",
        "heal",
        "disk A full",
        "disk A usual",
    ];
    let mut total = 0;
    for seed in 0..sized(8, 400) {
        let faults = list_faults(&mut Pcg32::new(seed, 2), &faults, 12);
        let list_with = |clients: &[&str]| {
            let start = ["set timers=off", "timeout S1", "run 200ms"].iter().chain(clients);
            let lines = Vec::from_iter(start.map(ToString::to_string).chain(faults.clone()));
            Vec::from_iter(list_outages(&play(seed, 3, &lines)).iter().map(|outage| outage.time))
        };
        let idle = list_with(&[]);
        assert_eq!(list_with(&["load c1 mix=get", "load c2 mix=get", "cut c2 - S1"]), idle, "seed {seed}");
        // A write that gets through between two faults parts an outage, but the cluster is down for no longer.
        let loaded = list_with(&["load c1 rate=30/s mix=set", "load c2 mix=set", "cut c2 - S1"]);
        let is_covered = |part: &TimeRange| idle.iter().any(|outage| outage.within(*part) == Some(*part));
        assert!(loaded.iter().all(is_covered), "seed {seed}: {loaded:?} {idle:?}");
        let measure = |outages: &[TimeRange]| outages.iter().map(|it| it.length().0).sum::<u64>();
        let breaks = 20_000 * loaded.len().saturating_sub(idle.len()) as u64;
        assert!(measure(&loaded) + breaks >= measure(&idle), "seed {seed}: {loaded:?} {idle:?}");
        total += idle.len();
    }
    assert!(total > 5, "{total}");
}

/// Checks that the headline, the picture and the table of a range have its outages, each with its whole length.
fn check_range(record: &ClientRecord, all: &[Outage], range: TimeRange) {
    let inside = Vec::from_iter(all.iter().filter(|it| it.time.from < range.to && range.from < it.time.to));
    let chart = Chart::draw(record, &Options::for_file(Some(range)), &Paint::print());
    let headline = words::write_headline(record, &chart.summary);
    let table = words::write_table(record, range).concat().join("\n");
    let unnamed =
        table.lines().filter_map(|line| line.strip_prefix("and ")?.split(' ').next()?.parse::<usize>().ok());
    assert_eq!(table.matches("outage of ").count() + unnamed.sum::<usize>(), inside.len(), "{table}");
    assert_eq!(chart.summary.outages, inside.len());
    assert_eq!(headline.contains("only a part"), inside.iter().any(|it| it.is_cut_by(range)), "{headline}");
    let Some(longest) = inside.iter().map(|it| it.time.length()).max().map(span) else { return };
    assert!(headline.contains(&format!("for {longest}.")), "{headline}");
    assert!(table.contains(&format!("outage of {longest} ")), "{table}");
}

#[test]
fn all_views_give_the_same_outages() {
    for seed in 0..sized(4, 200) {
        let mut player = play_with_faults(seed);
        let (record, all, end) = (record_of(&player), list_outages(&player), player.now());
        let random = &mut Pcg32::new(seed, 3);
        check_range(&record, &all, TimeRange::up_to(end));
        for _ in 0..4 {
            let from = Time(random.next_u64() % end.0);
            check_range(
                &record,
                &all,
                TimeRange { from, to: from + Micros(1 + random.next_u64() % (end - from).0) },
            );
        }

        let seconds = |row: String| row.rsplit(',').next().unwrap().parse::<f64>().unwrap();
        let in_csv: f64 = rows(&player.figures().up_to(end)).map(seconds).sum();
        assert_eq!(
            (in_csv * 1e6).round() as u64,
            all.iter().map(|it| it.time.length().0).sum::<u64>(),
            "seed {seed}"
        );

        let (comparison, _) = Comparer::new([player.recording(); 2], end, None).unwrap().finish();
        let count = all.len().to_string();
        assert!(comparison.table().contains(&("outages", count.clone(), count)), "seed {seed}");

        for request in record.list_requests(TimeRange::up_to(end)) {
            let causes = record.list_wait_causes(&request);
            let down: u64 =
                all.iter().filter_map(|it| it.time.within(request.time())).map(|it| it.length().0).sum();
            let blamed = causes.iter().find(|(cause, _)| *cause == WaitCause::Outage);
            assert_eq!(blamed.map_or(0, |(_, time)| time.0), down, "seed {seed}: {request:?}");
        }

        player.seek(Time(end.0 / 3));
        player.seek(end);
        assert_eq!(list_outages(&player), all, "seed {seed}");
    }
}
