//! Generates random clusters and random statements for them.
//!
//! A seed determines a whole *world*. Each world uses some actions often and others never (*swarm testing*), which
//! finds more than using all of them.

mod dice;

pub mod kinds;

mod actions;
mod initial_state;
mod messages;
mod schedule;
mod settings;
mod setup;
mod unrestricted;

use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::{Setup, Statement};

pub use dice::Dice;

use actions::{ACTION_GROUPS, Action, RARE_ACTIONS};
use kinds::StatementKind;

/// A random setup and a generator of statements.
#[derive(Clone, Debug)]
pub struct World {
    /// The initial state.
    pub setup: Setup,
    /// The random number generator.
    pub dice: Dice,
    /// The actions to draw from. Repeated ones are more likely.
    action_mix: ActionMix,
    /// The average number of events per statement.
    events_per_statement: u64,
}

/// Settings that some worlds start with. Otherwise they would rarely be tested together with every statement.
const RARE_SETTINGS: [Setting; 2] = [Setting::Timers(false), Setting::Sessions(false)];

/// The actions of a world.
#[derive(Clone, Debug)]
enum ActionMix {
    /// Only actions that keep Raft's guarantees.
    Safe(Vec<Action>),
    /// Any statement, including changes to any setting.
    Unrestricted(Vec<StatementKind>),
}

impl World {
    /// Generates the world of a seed.
    pub fn new(seed: u64) -> World {
        World::with(seed, &[])
    }

    /// Generates the world of a seed with some settings fixed. They must be valid together.
    pub fn with(seed: u64, fixed: &[Setting]) -> World {
        let mut dice = Dice::new(seed);
        let setup = setup::random_setup(&mut dice, fixed);
        let mut action_mix: Vec<Action> =
            (0..2 + dice.throw(10)).flat_map(|_| dice.pick(&ACTION_GROUPS)).copied().collect();
        let events_per_statement = dice.pick(&[5, 15, 30, 60]);
        if seed % 4 == 3 {
            (0..1 + dice.throw(3)).for_each(|_| action_mix.extend(dice.pick(&RARE_ACTIONS)));
        }
        World { dice, setup, action_mix: ActionMix::Safe(action_mix), events_per_statement }
    }

    /// Generates a world that may use every statement and setting at any moment.
    pub fn unrestricted(seed: u64, fixed: &[Setting]) -> World {
        let mut world = World::with(seed, fixed);
        let (dice, setup) = (&mut world.dice, &mut world.setup);
        for _ in 0..dice.throw(8) {
            // A conflicting setting is skipped.
            let _ = setup.settings.set_all(&[settings::any_setting(dice)]);
        }
        if dice.one_in(4) {
            let _ = setup.settings.set(dice.pick(&RARE_SETTINGS));
        }
        let _ = setup.settings.set_all(fixed);
        if dice.one_in(8) {
            setup.given = initial_state::random_initial_states(dice, setup.servers);
        }
        world.action_mix = ActionMix::Unrestricted(unrestricted::action_mix(dice));
        world
    }

    /// Draws the next statement, or `None` to let the cluster run. The statement may be refused.
    pub fn statement(&mut self, cluster: &Cluster) -> Option<Statement> {
        if !self.dice.one_in(self.events_per_statement) {
            return None;
        }
        let asks = self.dice.one_in(2);
        match &self.action_mix {
            ActionMix::Safe(action_mix) => {
                let action = if asks { Action::ClientRequest } else { self.dice.pick(action_mix) };
                actions::random_statement(&mut self.dice, cluster, action)
            }
            ActionMix::Unrestricted(action_mix) => {
                let kind = if asks { StatementKind::Ask } else { self.dice.pick(action_mix) };
                unrestricted::random_statement(&mut self.dice, cluster, kind)
            }
        }
    }
}
