//! The simulator: machines, disks, links and clients in virtual time.
//!
//! It contains no Raft logic. All randomness comes from one seed, with a separate stream for every timer, link, disk
//! and clock, so a change in one place doesn't shift the random numbers elsewhere.

pub mod event;
pub mod impossible;
pub mod packet;
pub mod partition;
pub mod settings;
mod share;
pub mod statement;

pub mod clock;
mod rng;

pub mod client;
pub mod clients;
pub mod disk;
pub mod machine;
pub mod network;

pub mod act;
mod calls;
pub mod changes;
pub mod cluster;
pub mod committed;
mod delivery;
mod early_expiry;
pub(crate) mod effect;
pub(crate) mod expired;
mod expiry;
pub mod fate;
mod leader;
pub mod leaders;
pub mod load;
mod lost;
pub mod observed;
pub mod parties;
pub mod real;
pub mod saved;
pub mod schedule;
pub mod setup;
pub mod shared_memory;
pub mod watch;
pub mod wire;

#[cfg(test)]
mod tests {
    use super::cluster::Cluster;
    use super::statement::{ClientId, Operation, ReadMode, Setup, Statement};
    use crate::raft::{Micros, Time};
    use crate::store::Command;

    fn ask(words: &[&str]) -> Statement {
        let words: Vec<Vec<u8>> = words.iter().map(|w| w.as_bytes().to_vec()).collect();
        let command = Command::parse(&words).unwrap();
        let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
        Statement::Ask { client: ClientId(1), operation }
    }

    fn run(cluster: &mut Cluster, span: Micros) -> Vec<super::event::Event> {
        let end = cluster.now + span;
        while cluster.next_at().is_some_and(|at| at <= end) {
            cluster.step();
        }
        cluster.pass_to(end);
        cluster.take_events()
    }

    #[test]
    fn a_fresh_cluster_elects_a_leader_and_answers_its_client() {
        let mut cluster = Cluster::new(&Setup { servers: 5, ..Setup::default() }).unwrap();
        run(&mut cluster, Micros::millis(1_000));
        let leader = cluster.leader().expect("a leader after a second");
        cluster.act(&ask(&["SET", "x", "1"])).unwrap();
        cluster.act(&ask(&["GET", "x"])).unwrap();
        let events = run(&mut cluster, Micros::millis(1_000));
        let client = &cluster.clients[&ClientId(1)];
        assert_eq!(client.closed.len(), 2, "{events:#?}");
        assert_eq!(client.believes, leader);
        assert_eq!(cluster.now, Time(2_000_000));
    }
}
