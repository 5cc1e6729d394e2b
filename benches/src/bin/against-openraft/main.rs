//! Measures the library against openraft, set up like openraft's own benchmark (`benchmarks/minimal` in its repository).
//!
//! Three nodes run in one process, with their logs in memory and no network. Both libraries get the same [`clients`]
//! and threads. They take turns, and the median round of each counts.

mod clients;
mod echo;
mod openraft_nodes;
mod our_nodes;

use std::fmt::{self, Display, Formatter};

use clients::measure;
use echo::Echo;
use openraft_nodes::OpenraftNodes;
use our_nodes::OurNodes;

const ROUNDS: usize = 5;
const CLIENTS: [u64; 3] = [1, 64, 4096];

/// Takes the number of threads for the nodes. The default leaves one core to the clients.
fn main() {
    let threads = match std::env::args().nth(1) {
        Some(threads) => threads.parse().expect("a number of threads"),
        None => std::thread::available_parallelism().map_or(1, |cores| (cores.get() - 1).max(1)),
    };
    println!("Thousands of writes a second; the median and the range of {ROUNDS} rounds.");
    println!("Threads of the nodes: {threads}.\n");
    println!("| clients | openraft | `propose_here` | ÷ openraft | `propose` | ÷ openraft | no Raft |");
    println!("|--:|--:|--:|--:|--:|--:|--:|");
    let candidates =
        [measure::<OpenraftNodes>, measure::<OurNodes<false>>, measure::<OurNodes<true>>, measure::<Echo>];
    for clients in CLIENTS {
        let rounds = [(); ROUNDS].map(|()| candidates.map(|measure| measure(clients, threads) / 1e3));
        let [theirs, here, once, echo] = [0, 1, 2, 3].map(|column| Rates::new(rounds.map(|it| it[column])));
        let [here_ratio, once_ratio] = [&here, &once].map(|ours| ours.median / theirs.median);
        println!("| {clients} | {theirs} | {here} | {here_ratio:.1} | {once} | {once_ratio:.1} | {echo} |");
    }
}

/// A cell of the table.
struct Rates {
    lowest: f64,
    median: f64,
    highest: f64,
}

impl Rates {
    fn new(mut rates: [f64; ROUNDS]) -> Rates {
        rates.sort_by(f64::total_cmp);
        Rates { lowest: rates[0], median: rates[ROUNDS / 2], highest: rates[ROUNDS - 1] }
    }
}

impl Display for Rates {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{:.0} ({:.0}–{:.0})", self.median, self.lowest, self.highest)
    }
}
