//! Measures what ten times the data costs: loading, listing, a snapshot, a join and a restart. Linux only.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};
use std::{fs, thread};

use tempfile::TempDir;

use crate::cluster::{CLIENT_PORT, Process, init_raftarium, raftarium};
use crate::{ROUNDS, summarize};

const SIZES: [usize; 2] = [10_000, 100_000];
const VALUE_BYTES: usize = 100;
const CLIENTS: usize = 16;
const REDIS_PORT: usize = 23_021;
const ROWS: [&str; 10] = [
    "loading, ms",
    "`DBSIZE`, µs",
    "a step of `SCAN`, µs",
    "a snapshot at the leader, ms",
    "a fourth server joins, ms",
    "written by the new server, % of the data",
    "written by any other, % of the data",
    "elections during all that",
    "memory of the leader, MB",
    "a restart until ready, ms",
];

pub fn measure() {
    let mut columns = SIZES.map(|_| ROWS.map(|_| Vec::new()));
    for _ in 0..ROUNDS {
        for (keys, rows) in SIZES.into_iter().zip(&mut columns) {
            rows.iter_mut().zip(measure_round(keys)).for_each(|(row, value)| row.push(value));
        }
    }
    println!("| keys | {} | {} |\n|---|--:|--:|", SIZES[0], SIZES[1]);
    let [small, large] = columns.map(|rows| rows.map(summarize));
    for ((name, small), large) in ROWS.iter().zip(small).zip(large) {
        println!("| {name} | {small} | {large} |");
    }
}

fn measure_round(keys: usize) -> [u64; ROWS.len()] {
    let folder = TempDir::new_in("target").expect("this runs in the project's folder");
    init_raftarium(&folder.path().join("0"));
    let start = |n: usize| {
        let mut command = raftarium(n);
        Process::spawn(
            command.arg(folder.path().join(n.to_string())).arg(format!("--redis-port={}", REDIS_PORT + n)),
        )
    };
    let mut servers = Vec::from([0, 1, 2].map(start));
    wait_for_voters(3);
    let term = metric(0, "term");
    let loading = time(|| load(keys));
    let mut client = Redis::connect();
    let count = median(|| assert_eq!(client.run(&["DBSIZE"]), format!(":{keys}")));
    let mut cursor = "0".to_string();
    let scan = median(|| cursor = client.run(&["SCAN", &cursor]));
    // A write waits for the snapshot to reach the disk.
    let snapshot = time(|| drop((http(0, "POST /do", "snapshot S1"), http(0, "POST /do", "DEL none"))));
    thread::sleep(Duration::from_secs(1));

    let written = |server: &Process| process_figure(server, "io", "wchar:");
    let before: Vec<u64> = servers.iter().map(written).collect();
    let joining = time(|| {
        servers.push(start(3));
        wait_for_voters(4);
    });
    thread::sleep(Duration::from_secs(1));
    let percent = |bytes: u64| 100 * bytes / (keys * (key(0).len() + VALUE_BYTES)) as u64;
    let by_others = servers.iter().zip(before).map(|(server, before)| written(server) - before).max();
    let (by_new, by_others) = (percent(written(&servers[3])), percent(by_others.unwrap()));
    let (elections, memory) =
        (metric(0, "term").unwrap() - term.unwrap(), process_figure(&servers[0], "status", "VmRSS:"));

    servers.remove(1);
    let restart = time(|| {
        servers.push(start(1));
        wait_until(|| http(1, "GET /readyz", "").is_some());
    });
    [
        loading / 1000,
        count,
        scan,
        snapshot / 1000,
        joining / 1000,
        by_new,
        by_others,
        elections,
        memory / 1000,
        restart / 1000,
    ]
}

fn key(number: usize) -> String {
    format!("key{number:06}")
}

/// Lets each client set its share of the keys, one at a time.
fn load(keys: usize) {
    let run_client = |first| {
        let (mut client, value) = (Redis::connect(), "x".repeat(VALUE_BYTES));
        (first..keys).step_by(CLIENTS).for_each(|n| assert_eq!(client.run(&["SET", &key(n), &value]), "+OK"));
    };
    thread::scope(|scope| (0..CLIENTS).for_each(|first| drop(scope.spawn(move || run_client(first)))));
}

/// Returns the microseconds that something takes.
fn time(work: impl FnOnce()) -> u64 {
    let began = Instant::now();
    work();
    began.elapsed().as_micros() as u64
}

fn median(mut work: impl FnMut()) -> u64 {
    let mut times = [0; 51].map(|_| time(&mut work));
    times.sort_unstable();
    times[times.len() / 2]
}

fn wait_until(holds: impl Fn() -> bool) {
    let began = Instant::now();
    while !holds() {
        assert!(began.elapsed() < Duration::from_secs(60), "the servers don't get ready");
        thread::sleep(Duration::from_millis(10));
    }
}

fn wait_for_voters(count: usize) {
    wait_until(|| {
        (0..count).all(|n| metric(n, "voters") == Some(count as u64) && http(n, "GET /readyz", "").is_some())
    });
}

/// Returns the response to a request, or `None` unless it succeeds.
fn http(n: usize, line: &str, body: &str) -> Option<String> {
    let (mut stream, mut response) =
        (TcpStream::connect(format!("127.0.0.1:{}", CLIENT_PORT + n)).ok()?, String::new());
    let head =
        format!("{line} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: {}", body.len());
    stream.write_all(format!("{head}\r\n\r\n{body}").as_bytes()).ok()?;
    stream.read_to_string(&mut response).ok()?;
    response.starts_with("HTTP/1.1 200").then_some(response)
}

fn metric(n: usize, name: &str) -> Option<u64> {
    number_after(&http(n, "GET /metrics", "")?, &format!("raftarium_{name} "))
}

fn process_figure(process: &Process, file: &str, name: &str) -> u64 {
    number_after(&fs::read_to_string(format!("/proc/{}/{file}", process.0.id())).unwrap(), name).unwrap()
}

fn number_after(text: &str, name: &str) -> Option<u64> {
    text.lines().find_map(|line| line.strip_prefix(name))?.split_whitespace().next()?.parse().ok()
}

struct Redis(BufReader<TcpStream>);

impl Redis {
    fn connect() -> Redis {
        Redis(BufReader::new(TcpStream::connect(format!("127.0.0.1:{REDIS_PORT}")).unwrap()))
    }

    /// Runs a command, and returns the first value of its reply.
    fn run(&mut self, words: &[&str]) -> String {
        let parts: String = words.iter().map(|word| format!("${}\r\n{word}\r\n", word.len())).collect();
        self.0.get_mut().write_all(format!("*{}\r\n{parts}", words.len()).as_bytes()).unwrap();
        let (mut first, mut missing) = (None, 1);
        while missing > 0 {
            let line = (&mut self.0).lines().next().unwrap().unwrap();
            match line.strip_prefix('*') {
                Some(count) => missing = missing + count.parse::<usize>().unwrap() - 1,
                None if line.starts_with('$') => {}
                None => (first, missing) = (first.or(Some(line)), missing - 1),
            }
        }
        first.unwrap()
    }
}
