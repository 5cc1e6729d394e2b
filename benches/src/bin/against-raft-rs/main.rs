//! Measures the core against raft-rs, on one thread and in memory.
//!
//! `against-raft-rs [WORD...]` measures the rows whose title contains the words. The candidates take turns, and the best
//! round of each counts. The word `schedules` compares what the two cores do instead.

mod raft_rs;
mod rows;
mod schedules;

use std::sync::LazyLock;
use std::time::Instant;

use raft_rs::RaftRs;
use raftarium_benches::ours::Ours;
use raftarium_benches::work::Work;
use rows::{ROWS, Row};

const ROUNDS: usize = 5;

fn main() {
    let words: Vec<String> = std::env::args().skip(1).collect();
    if words == ["schedules"] {
        return println!("{}", schedules::compare().unwrap_or_else(|difference| panic!("{difference}")));
    }
    println!("Thousands in a second; the best of {ROUNDS} rounds.\n");
    println!("| what | ours | raft-rs | batch_append | ours ÷ best of raft-rs |\n|---|--:|--:|--:|--:|");
    for row in ROWS.into_iter().filter(|row| words.iter().all(|word| row.title().contains(word))) {
        let [ours, plain, batched] = measure(row).map(|rate| rate / 1e3);
        let ratio = ours / plain.max(batched);
        println!("| {} | {ours:.0} | {plain:.0} | {batched:.0} | {ratio:.2} |", row.title());
    }
}

/// Returns the best rates of our core, and of raft-rs without and with `batch_append`.
fn measure(row: Row) -> [f64; 3] {
    let [mut ours, mut plain, mut batched] = [0.0_f64; 3];
    for _ in 0..ROUNDS {
        ours = ours.max(rate(row, row.prepare(Ours::new)));
        plain = plain.max(rate(row, row.prepare(|servers| RaftRs::new(servers, false))));
        batched = batched.max(rate(row, row.prepare(|servers| RaftRs::new(servers, true))));
    }
    [ours, plain, batched]
}

fn rate(row: Row, mut work: Box<dyn Work>) -> f64 {
    let start = seconds();
    work.run();
    row.count() as f64 / (seconds() - start)
}

/// Returns the CPU time of this thread, which other programs hardly affect. Outside Linux, returns the elapsed time.
fn seconds() -> f64 {
    static BEGAN: LazyLock<Instant> = LazyLock::new(Instant::now);
    // Yielding makes Linux update the figure. Otherwise it is up to one timer tick old.
    std::thread::yield_now();
    let on_core = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let nanoseconds = on_core.and_then(|line| line.split(' ').next()?.parse::<f64>().ok());
    nanoseconds.map_or_else(|| BEGAN.elapsed().as_secs_f64(), |nanoseconds| nanoseconds / 1e9)
}
