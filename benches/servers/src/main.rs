//! Measures three Raftarium servers beside three of etcd: writes a second, and the time from a leader's crash to the
//! next successful write.
//!
//! `bench-servers RAFTARIUM` needs `etcd` on the path, or named in `ETCD`. The systems take turns, and medians count.
//! `bench-servers RAFTARIUM size` compares two amounts of data instead.

mod cluster;
mod size;

use std::time::{Duration, Instant};

use cluster::{Cluster, System, Writer};
use tokio::task::JoinSet;
use tokio::time::sleep;

const ROUNDS: usize = 3;
const CLIENTS: [u64; 3] = [1, 16, 64];
const MEASURED_TIME: Duration = Duration::from_secs(3);
const CRASHES_PER_ROUND: usize = 7;
const RETRY_INTERVAL: Duration = Duration::from_millis(10);

#[tokio::main(flavor = "current_thread")]
async fn main() {
    if std::env::args().nth(2).is_some_and(|word| word == "size") {
        return size::measure();
    }
    let systems =
        [System::Raftarium, System::Etcd { election_millis: 1000 }, System::Etcd { election_millis: 150 }];
    let mut rows = systems.map(|system| (system, [const { Vec::new() }; CLIENTS.len() + 1]));
    for _ in 0..ROUNDS {
        for (system, [rates @ .., outages]) in &mut rows {
            let mut cluster = Cluster::start(*system).await;
            for _ in 0..CRASHES_PER_ROUND {
                outages.push(outage_millis(&mut cluster).await);
            }
            for (clients, rates) in CLIENTS.into_iter().zip(rates) {
                rates.push(writes_per_second(cluster.writer(cluster.leader().await), clients).await);
            }
        }
    }
    println!(
        "| | writes/s, 1 client | 16 clients | 64 clients | ms from a crash to a write |\n|---|--:|--:|--:|--:|"
    );
    for (system, columns) in rows {
        println!("| {system} | {} |", columns.map(summarize).join(" | "));
    }
}

/// Returns the median and the range.
fn summarize(mut values: Vec<u64>) -> String {
    values.sort_unstable();
    format!("{} ({}–{})", values[values.len() / 2], values[0], values[values.len() - 1])
}

/// Lets each client write again as soon as it has its answer.
async fn writes_per_second(writer: Writer, clients: u64) -> u64 {
    let began = Instant::now();
    let run_client = async move |writer: Writer, client: u64| {
        let mut confirmed = 0;
        while began.elapsed() < MEASURED_TIME {
            confirmed += u64::from(writer.put(client + confirmed * clients).await);
        }
        confirmed
    };
    let mut tasks = JoinSet::new();
    for client in 0..clients {
        let writer = writer.clone();
        tasks.spawn(async move { run_client(writer, client).await });
    }
    tasks.join_all().await.iter().sum::<u64>() * 1000 / began.elapsed().as_millis() as u64
}

/// Kills the leader right after a write, and keeps sending new writes to a follower until one succeeds.
async fn outage_millis(cluster: &mut Cluster) -> u64 {
    let leader = cluster.leader().await;
    let writer = cluster.writer((leader + 1) % 3);
    writer.put(0).await;
    let (began, mut attempts) = (Instant::now(), JoinSet::new());
    cluster.kill(leader);
    let outage = loop {
        assert!(began.elapsed() < Duration::from_secs(30), "no new leader");
        let writer = writer.clone();
        attempts.spawn(async move { writer.put(0).await });
        tokio::select! {
            Some(Ok(true)) = attempts.join_next() => break began.elapsed(),
            () = sleep(RETRY_INTERVAL) => {}
        }
    };
    cluster.restart(leader).await;
    outage.as_millis() as u64
}
