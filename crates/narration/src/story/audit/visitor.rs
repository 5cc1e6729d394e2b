//! A simulated visitor who takes random actions that the page offers. A third of all visitors use only the stage, and
//! never the console or the inspector.

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::sitting::{SITTING_ACTIONS, Sitting};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::{Ends, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::card::Card;
use crate::story::{Action, idle_client, offer, offers};

/// The numbers of events between two actions: from none to enough for an election.
const WAITS: [usize; 10] = [0, 1, 4, 7, 10, 20, 30, 50, 90, 150];
const VISIT_ACTIONS: usize = 8;
const SIZES: [u16; 10] = [1, 2, 3, 3, 4, 5, 5, 5, 5, 7];

pub(super) struct Visitor {
    rng: Pcg32,
    typed_commands: usize,
    uses_console: bool,
    /// The actions that are left of the current episode, last first; `None` for a visitor who plays no episodes.
    episode: Option<Vec<Vec<Statement>>>,
    /// `None` for a visitor who doesn't stay long.
    pub sitting: Option<Sitting>,
}

impl Visitor {
    pub fn new(seed: u64) -> Visitor {
        Visitor {
            rng: Pcg32::new(seed, 0),
            typed_commands: 0,
            uses_console: !seed.is_multiple_of(3),
            episode: None,
            sitting: None,
        }
    }

    /// Makes about half of the visitor's actions parts of episodes.
    pub fn with_episodes(self) -> Visitor {
        Visitor { episode: Some(Vec::new()), ..self }
    }

    /// Makes the visit a long sitting.
    pub fn with_sitting(self) -> Visitor {
        Visitor { sitting: Some(Sitting::default()), uses_console: false, ..self }
    }

    /// Returns whether the visitor leaves after this many actions. A sitting goes on until it is complete.
    pub fn is_done(&self, actions: usize) -> bool {
        match self.sitting {
            Some(sitting) => {
                actions >= SITTING_ACTIONS && sitting.is_complete() || actions >= 3 * SITTING_ACTIONS
            }
            None => actions >= VISIT_ACTIONS,
        }
    }

    /// Returns the number of servers to begin with.
    pub fn choose_size(&mut self) -> u16 {
        if self.sitting.is_some() {
            return 5;
        }
        SIZES[self.below(SIZES.len())]
    }

    /// Returns the settings to begin with.
    pub fn choose_settings(&mut self) -> Vec<Statement> {
        let count = if self.uses_console { self.below(3) } else { 0 };
        (0..count).map(|_| self.change_setting()).collect()
    }

    /// Returns whether to go back in time before the next action.
    pub fn goes_back(&mut self) -> bool {
        let goes_back = self.below(10) == 0;
        self.sitting.iter_mut().for_each(|sitting| sitting.has_gone_back |= goes_back);
        goes_back
    }

    /// Returns the number of events to watch.
    pub fn choose_wait(&mut self) -> usize {
        // A sitting watches longer, because its larger clusters need more events for the same step.
        let shortest = if self.sitting.is_some() { 4 } else { 0 };
        WAITS[shortest + self.below(WAITS.len() - shortest)]
    }

    /// Returns the statements of an action, which the cluster may refuse, and whether a removed server is switched off
    /// afterwards.
    pub fn choose_action(&mut self, cluster: &Cluster, card: Option<&Card>) -> (Vec<Statement>, bool) {
        if let Some(mut sitting) = self.sitting {
            let statements = self.continue_sitting(&mut sitting, cluster);
            self.sitting = Some(sitting);
            return (statements, self.below(4) > 0);
        }
        if self.episode.is_some() && self.below(3) > 0 {
            return (self.continue_episode(cluster), true);
        }
        let buttons = card.map_or(&[][..], |card| &card.buttons[..]);
        let statements = match self.below(12) {
            _ if self.uses_console && self.below(2) == 0 => self.use_console(cluster),
            0..=3 if !buttons.is_empty() => vec![buttons[self.below(buttons.len())].statement.clone()],
            0 | 4 => offer(cluster, Action::Write).statements,
            1 | 5 => offers(cluster)[1 + self.below(2)].statements.clone(),
            6 => vec![self.type_command(cluster)],
            2 | 7 => vec![self.press_link(cluster)],
            8 => vec![self.press_seat(cluster)],
            _ => vec![self.press_server(cluster)],
        };
        (statements, self.below(3) > 0)
    }

    /// Returns the next action of the current episode, or the first of a new one.
    fn continue_episode(&mut self, cluster: &Cluster) -> Vec<Statement> {
        let mut left = self.episode.take().unwrap_or_default();
        if left.is_empty() {
            left = self.choose_episode(cluster);
            left.reverse();
        }
        let next = left.pop().unwrap_or_default();
        self.episode = Some(left);
        next
    }

    fn type_command(&mut self, cluster: &Cluster) -> Statement {
        self.typed_commands += 1;
        let key = format!("k{}", self.typed_commands).into_bytes();
        let command = match self.below(8) {
            0 => Command::Set {
                key,
                value: b"a value that is far too long for a sentence".to_vec(),
                ttl: None,
            },
            1 => Command::HSet { key, fields: vec![(b"kind".to_vec(), b"cat".to_vec())] },
            2 => Command::SSet { key, members: vec![b"chess".to_vec()] },
            3 => Command::Del { keys: vec![key] },
            4 => Command::Incr { key, by: 1 },
            // This fails if x holds a number.
            5 => Command::SSet { key: b"x".to_vec(), members: vec![key] },
            _ => Command::Get { key },
        };
        let at = cluster.leader().filter(|_| self.below(4) > 0);
        let operation = Operation { command, at, how: ReadMode::AsSet, revision: None };
        Statement::Ask { client: idle_client(cluster), operation }
    }

    fn press_link(&mut self, cluster: &Cluster) -> Statement {
        let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
        if ids.len() == 1 {
            return self.press_seat(cluster);
        }
        let first = self.below(ids.len());
        let (from, to) = (ids[first].into(), ids[(first + 1 + self.below(ids.len() - 1)) % ids.len()].into());
        let ends = Ends { from, to, both: self.below(3) > 0 };
        match self.below(6) {
            _ if cluster.network.is_cut(from, to) => Statement::Heal(Some(ends)),
            0 => Statement::Link(ends, vec![Setting::Latency(Micros::millis(100), Micros::millis(100))]),
            _ => Statement::Cut(ends),
        }
    }

    fn press_seat(&self, cluster: &Cluster) -> Statement {
        let server = ServerId(cluster.machines.keys().last().map_or(0, |id| id.0) + 1);
        Statement::Add { server, learner: false, at: None }
    }

    fn press_server(&mut self, cluster: &Cluster) -> Statement {
        let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
        let id = ids[self.below(ids.len())];
        let machine = &cluster.machines[&id];
        match self.below(7) {
            0..=2 => Statement::Remove { server: id, at: None },
            _ if machine.host.is_none() => Statement::Start(id),
            3 => Statement::Kill(id),
            _ if machine.paused => Statement::Resume(id),
            4 => Statement::Pause(id),
            5 if ids.len() > 1 => {
                Statement::Partition(vec![vec![id], ids.into_iter().filter(|other| *other != id).collect()])
            }
            _ => Statement::Transfer { to: id, at: None },
        }
    }

    pub fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    pub fn below(&mut self, limit: usize) -> usize {
        self.rng.next_u32() as usize % limit
    }
}
