//! Measures the page's work per frame ([`frames`]), its longest tasks ([`tasks`]), and its memory use over half an hour ([`heap`]).
//!
//! `cargo xtask bench-ui` builds the release page and runs this. Each row gets a fresh browser. Arguments that are URLs
//! name other pages to measure for comparison. Other arguments select the rows whose first two columns contain them all,
//! such as `History ÷4`.

mod frames;
mod heap;
mod pastes;
mod tasks;

use frames::Row;

/// Positions of the speed slider: the default, and real time.
const DEFAULT_SPEED: usize = 2;
const REAL_TIME_SPEED: usize = 5;

/// Latencies so long that about five hundred messages are in flight.
const MANY_MESSAGES_SETUP: &[&str] =
    &["cluster 25", "set latency=90..130ms heartbeat=10ms election-timeout=2..4s", LOAD];
const LOAD: &str = "load c1 rate=50/s";
const SPLIT: &str =
    "partition S1 S2 S3 S4 S5 S6 S7 S8 S9 S10 S11 S12 | S13 S14 S15 S16 S17 S18 S19 S20 S21 S22 S23 S24 S25";

const ROWS: &[Row] = &[
    Row { title: "5 servers", speed: DEFAULT_SPEED, setup: &[] },
    Row { title: "5 servers, real time", speed: REAL_TIME_SPEED, setup: &[] },
    Row { title: "9 servers, load", speed: DEFAULT_SPEED, setup: &["cluster 9", LOAD] },
    Row { title: "9 servers, load, real time", speed: REAL_TIME_SPEED, setup: &["cluster 9", LOAD] },
    Row { title: "5 servers, History", speed: DEFAULT_SPEED, setup: &[] },
    Row { title: "5 servers, real time, History", speed: REAL_TIME_SPEED, setup: &[] },
    Row { title: "9 servers, load, History", speed: DEFAULT_SPEED, setup: &["cluster 9", LOAD] },
    Row { title: "9 servers, load, real time, History", speed: REAL_TIME_SPEED, setup: &["cluster 9", LOAD] },
    Row { title: "25 servers, load", speed: DEFAULT_SPEED, setup: &["cluster 25", LOAD] },
    Row { title: "25 servers, load, real time", speed: REAL_TIME_SPEED, setup: &["cluster 25", LOAD] },
    Row { title: "25 servers, a crowd", speed: DEFAULT_SPEED, setup: MANY_MESSAGES_SETUP },
    Row { title: "25 servers, whole split", speed: DEFAULT_SPEED, setup: &["cluster 25", SPLIT] },
    Row {
        title: "25 servers, partial split",
        speed: DEFAULT_SPEED,
        setup: &["cluster 25", SPLIT, "heal S2 - S25"],
    },
];

/// Returns a case in which five logs begin with this number of terms, each of this number of entries.
fn with_long_logs(title: &'static str, terms: usize, entries: usize) -> &'static Row {
    let log = Vec::from_iter((1..=terms).map(|term| format!("{term}*{entries}"))).join(",");
    let mut setup = vec!["cluster 5"];
    setup.extend((1..=5).map(|id| &*format!("given S{id} log={log}").leak()));
    setup.extend([LOAD, "play"]);
    Box::leak(Box::new(Row { title, speed: DEFAULT_SPEED, setup: setup.leak() }))
}

/// Returns a case in which 150 writes fill the transcript. `last_line` may clear it again, so that only the transcript differs.
fn with_transcript(title: &'static str, last_line: &'static str) -> &'static Row {
    let mut setup = vec!["pause", "cluster 5"];
    setup.extend(["INCR visits"; 150]);
    setup.extend(["run 10s", last_line, "load c2 rate=50/s", "play"]);
    Box::leak(Box::new(Row { title, speed: DEFAULT_SPEED, setup: setup.leak() }))
}

/// Returns a case in which 2,000 requests a second are answered for some time. Then the run goes on under the usual load.
fn with_requests(title: &'static str, run: &'static str) -> &'static Row {
    let prepare = ["pause", "cluster 3", "set latency=50..100us fsync=0ms", "run until leader"];
    let requests = ["load c1 rate=2000/s mix=get:9,set:1", run];
    let setup = [&prepare[..], &requests, &["set latency=10..15ms", LOAD, "play"]].concat();
    Box::leak(Box::new(Row { title, speed: DEFAULT_SPEED, setup: setup.leak() }))
}

fn main() {
    let (others, words): (Vec<String>, Vec<String>) =
        std::env::args().skip(1).partition(|argument| argument.contains("://"));
    let wanted = |title: &str| words.iter().all(|word| title.contains(word.as_str()));
    println!("Milliseconds on the CPU and counts are per frame; `÷4` is a CPU throttled four times.");
    println!("{}", frames::HEADING);
    let long_runs = [
        with_long_logs("5 servers, logs of 100 entries", 1, 100),
        with_long_logs("5 servers, logs of 10,000 entries and 100 terms", 100, 100),
        with_requests("1,000 requests, chart", "run 500ms"),
        with_requests("100,000 requests, chart", "run 50s"),
        with_transcript("5 servers, load, an empty transcript", "clear"),
        with_transcript("5 servers, load, a full transcript", "pause"),
    ];
    for throttle in [1, 4] {
        let rows =
            ROWS.iter().chain(long_runs).filter(|row| wanted(&format!("| {} | ÷{throttle} |", row.title)));
        rows.for_each(|row| frames::measure(row, throttle));
        others.iter().for_each(|address| frames::measure_other_page(address.clone(), throttle));
    }
    if wanted("paused") {
        frames::measure_paused();
    }
    if wanted("pasted writes") {
        pastes::measure();
    }
    if wanted("longest tasks") {
        tasks::measure();
    }
    if wanted("memory") {
        println!("\nWhat is kept of a run with one client, by minutes of playing.\n");
        heap::measure();
    }
}
