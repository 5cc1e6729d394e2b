//! The outcome of the latest statement, for `expect` to check.

use crate::recording::Player;
use crate::script::condition::{Scene, StatementEffects};
use crate::script::line::Condition;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;

/// Maximum number of events that one `step` or `run until` may run.
pub(crate) const MAX_STATEMENT_EVENTS: u64 = 100_000;

/// The latest statement that was not an expectation.
#[derive(Clone, Debug, Default)]
pub struct LastStatement {
    /// The last event before the statement.
    pub after: EventId,
    /// Why it was refused, if it was.
    pub refused: Option<String>,
    /// The client of the latest operation.
    pub asker: Option<ClientId>,
}

impl LastStatement {
    /// Starts tracking a statement that is about to run.
    pub fn since(player: &Player) -> LastStatement {
        LastStatement { after: last_event_id(player), ..LastStatement::default() }
    }

    /// Checks a condition. The error describes what was found instead.
    pub fn check(&self, player: &Player, condition: &Condition) -> Result<(), String> {
        let watched = player.checked();
        let mut effects = StatementEffects { refused: self.refused.clone(), ..StatementEffects::default() };
        let events = player.events();
        let new = events.partition_point(|event| event.id <= self.after);
        let rules = watched.cluster.rules;
        events[new..].iter().for_each(|event| effects.record_event(event, rules));
        let scene = Scene {
            cluster: &watched.cluster,
            violations: watched.witness.violations(),
            history: watched.witness.history(),
            deeds: &effects,
            asker: self.asker,
        };
        scene.check(condition)
    }
}

pub fn last_event_id(player: &Player) -> EventId {
    player.events().last().map_or(EventId(0), |event| event.id)
}
