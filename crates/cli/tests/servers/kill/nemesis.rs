//! The faults and routines of the kill test.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::thread;
use std::time::Duration;

use nix::sys::signal::Signal;
use rand_core::Rng;
use rand_pcg::Pcg32;

use super::{Round, SERVERS};
use crate::harness::{Process, TestEnv, assert_contains};
use crate::timing::{MAX_WAIT, eventually};

/// A seat's other port is this far from its first one.
const PORT_STEP: u16 = 10;
/// The port of a restored server, or of a machine that must be refused.
const SPARE_PORT: u16 = 9;
const MAX_NAME: u16 = 25;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    Kill,
    KillTwo,
    KillAll,
    Pause,
    CutOff,
    SlowDiskAndKill,
    StopPolitely,
    MoveOne,
    MoveAll,
    Restore,
    /// Removes a server, tries its name with an empty folder, and lets two machines join under one new name.
    Replace,
}

use Fault::*;
const FAULTS: [Fault; 16] = [
    Kill,
    Kill,
    KillTwo,
    KillAll,
    Pause,
    Pause,
    CutOff,
    CutOff,
    SlowDiskAndKill,
    StopPolitely,
    StopPolitely,
    MoveOne,
    MoveAll,
    Restore,
    Replace,
    Replace,
];

/// One of the five members.
struct Seat {
    name: u16,
    folder: String,
    process: Option<Process>,
}

pub struct Nemesis<'a> {
    round: &'a Round,
    env: &'a TestEnv,
    seats: Vec<Seat>,
    clock_skew_flags: &'a str,
    random: Pcg32,
    /// The faults that are left of this pass. Each pass has all of them, in a random order.
    deck: Vec<Fault>,
    pub may_change_members: bool,
    pub counts: BTreeMap<Fault, u32>,
}

impl<'a> Nemesis<'a> {
    /// Starts the cluster.
    pub fn new(round: &'a Round, settings: &str, clock_skew_flags: &'a str, seed: u64) -> Nemesis<'a> {
        let seat = |(name, process)| Seat { name, folder: format!("data/s{name}"), process };
        let seats = (1..).zip(round.env.servers(SERVERS, settings)).map(seat).collect();
        let (random, deck, counts) = (Pcg32::new(seed, 0), Vec::new(), BTreeMap::new());
        Nemesis {
            round,
            env: &round.env,
            seats,
            clock_skew_flags,
            random,
            deck,
            may_change_members: false,
            counts,
        }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.random.next_u32() as usize % limit
    }

    fn sleep_up_to(&mut self, millis: usize) {
        thread::sleep(Duration::from_millis(self.below(millis) as u64));
    }

    fn draw_fault(&mut self) -> Fault {
        if self.deck.is_empty() {
            self.deck = FAULTS.into();
        }
        let nth = self.below(self.deck.len());
        match self.deck.swap_remove(nth) {
            Replace if !self.may_change_members || self.new_name() > MAX_NAME => self.draw_fault(),
            fault => fault,
        }
    }

    fn new_name(&self) -> u16 {
        self.seats.iter().map(|seat| seat.name + 1).max().unwrap()
    }

    /// Causes one fault, mostly at the leader, and repairs it after a while.
    pub fn cause_fault(&mut self) {
        self.sleep_up_to(40);
        let (any, other) = (self.below(SERVERS.into()), self.below(SERVERS.into()));
        let leader = self.env.leader(self.round.port(any));
        let leader = self.seats.iter().position(|seat| seat.name == leader).unwrap_or(any);
        let victim = if self.below(3) == 0 { any } else { leader };
        let (fault, name) = (self.draw_fault(), self.seats[victim].name);
        *self.counts.entry(fault).or_default() += 1;
        match fault {
            Kill => self.seats[victim].process = None,
            KillTwo => (self.seats[victim].process, self.seats[other].process) = (None, None),
            KillAll => self.kill_all(),
            Pause => self.seats[victim].process.iter().for_each(|process| process.signal(Signal::SIGSTOP)),
            CutOff => {
                let others = self.seats.iter().filter(|seat| seat.name != name);
                let rest: String = others.map(|seat| format!(" S{}", seat.name)).collect();
                self.run(any, &format!("partition S{name} |{rest}"));
                // Restart a server while the old leader may still hold its lease.
                self.seats[next(victim)].process = None;
                self.repair();
            }
            SlowDiskAndKill => {
                self.run(any, &format!("disk S{name} 40ms"));
                self.sleep_up_to(100);
                self.seats[victim].process = None;
            }
            StopPolitely => self.stop_politely(victim),
            MoveOne => self.move_seat(victim),
            MoveAll => {
                self.kill_all();
                (0..SERVERS.into()).for_each(|seat| self.move_seat(seat));
            }
            Restore => self.restore(any),
            Replace => return self.replace(victim),
        }
        self.sleep_up_to(800);
        self.repair();
        self.run(any, "heal");
        self.run(any, &format!("disk S{name} usual"));
    }

    fn run(&self, seat: usize, line: &str) {
        self.env.run_until_done(self.round.port(seat), line);
    }

    fn kill_all(&mut self) {
        self.seats.iter_mut().for_each(|seat| seat.process = None);
    }

    fn stop_politely(&mut self, seat: usize) {
        let process = self.seats[seat].process.take().unwrap();
        process.signal(Signal::SIGTERM);
        assert!(!process.ends_with(0).contains("replay differs"));
    }

    fn move_seat(&mut self, seat: usize) {
        self.seats[seat].process = None;
        self.round.ports[seat]
            .store((self.round.port(seat) + PORT_STEP) % (2 * PORT_STEP), Ordering::Relaxed);
    }

    /// Restores a backup beside the cluster. It must have all that was confirmed before it, and nothing that wasn't sent.
    fn restore(&mut self, seat: usize) {
        let counts = || self.round.counts.each_ref().map(|count| count.load(Ordering::Relaxed));
        let (before, file) = (counts(), format!("backup{}", self.counts[&Restore]));
        let address = self.env.address(self.round.port(seat));
        let backup = eventually("a backup", || self.env.client.get(&address, "/backup", MAX_WAIT));
        let after = counts();
        std::fs::write(self.env.path(&file), backup).unwrap();
        self.env.raftarium(&format!("restore {file} --dir {file}-server")).ends_with(0);
        let _server =
            self.env.try_serve_at(1, SPARE_PORT, &format!("--dir {file}-server")).wait_for("listens");
        for (id, (before, after)) in (1..).zip(before.into_iter().zip(after)) {
            let count: u64 = self.env.run_until_done(SPARE_PORT, &format!("INCR n{id} 0")).parse().unwrap();
            assert!(
                (before..=after + 1).contains(&count),
                "n{id} is {count} in a backup between {before} and {after}"
            );
        }
    }

    fn replace(&mut self, seat: usize) {
        let (old, new, port) = (self.seats[seat].name, self.new_name(), self.round.port(seat));
        let (member, other) = (self.round.port(next(seat)), self.round.port(next(next(seat))));
        self.env.remove(member, old);
        self.seats[seat].process = self.seats[seat].process.take().map(|it| it.wait_for("was removed"));
        self.stop_politely(seat);
        let wiped = self.env.try_serve_at(old, port, &format!("--dir wiped{old} {}", self.env.join(member)));
        assert_contains(&wiped.ends_with(2), "new name");

        let start = |(port, join): (u16, u16)| {
            let folder = format!("data/s{new}-{port}");
            let process =
                self.env.try_serve_at(new, port, &format!("--dir {folder} {}", self.env.join(join)));
            (folder, process)
        };
        let mut machines = Vec::from([(port, member), (SPARE_PORT, other)].map(start));
        let loser = eventually("one of two machines with the same name to end", || {
            machines.iter_mut().position(|(_, process)| process.has_ended())
        });
        assert_contains(&machines.remove(loser).1.ends_with(2), "new name");
        let (folder, winner) = machines.remove(0);
        let process = (loser == 1).then_some(winner.wait_for("has joined"));
        self.seats[seat] = Seat { name: new, folder, process };
        self.repair();
    }

    pub fn restart_all(&mut self) {
        self.kill_all();
        self.repair();
    }

    /// Resumes and restarts all servers, beginning with a random one. Each joins the next.
    fn repair(&mut self) {
        let first = self.below(SERVERS.into());
        for index in (first..first + usize::from(SERVERS)).map(|index| index % usize::from(SERVERS)) {
            let flags = if self.below(2) == 0 { self.clock_skew_flags } else { "" };
            let Seat { name, folder, process } = &mut self.seats[index];
            let options = format!("--dir {folder} {} {flags}", self.env.join(self.round.port(next(index))));
            let start =
                || self.env.try_serve_at(*name, self.round.port(index), &options).wait_for("listens on");
            let process = process.get_or_insert_with(start);
            assert!(!process.has_ended(), "S{name} ended by itself");
            assert!(!process.output().contains("replay differs"));
            process.signal(Signal::SIGCONT);
        }
    }
}

fn next(seat: usize) -> usize {
    (seat + 1) % usize::from(SERVERS)
}
