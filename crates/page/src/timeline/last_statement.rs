//! The outcome of the latest statement, for `expect` to check.

use crate::recording::Player;
use crate::script::condition::{Scene, StatementEffects};
use crate::script::line::{Claim, Condition};
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;

/// Maximum number of events that one line may run for a caller that can't wait for frames.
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
}

/// What the latest statement has done, as far as its events have been looked at.
#[derive(Clone, Debug)]
pub struct KnownEffects {
    effects: StatementEffects,
    /// The latest event that `effects` includes.
    seen: EventId,
}

impl KnownEffects {
    pub fn of(statement: &LastStatement) -> KnownEffects {
        KnownEffects { effects: StatementEffects::new(statement.refused.clone()), seen: statement.after }
    }

    /// Returns the scene on which to check a condition. It looks only at new events, and only if the condition asks
    /// about them.
    pub fn update_scene<'a>(
        &'a mut self,
        player: &'a Player,
        condition: &Condition,
        asker: Option<ClientId>,
    ) -> Scene<'a> {
        if matches!(condition.claim, Claim::Sent(..) | Claim::Fired(..)) {
            let events = player.events();
            for event in &events[events.partition_point(|event| event.id <= self.seen)..] {
                self.effects.record_event(event, player.checked().cluster.rules);
                self.seen = event.id;
            }
        }
        Scene::new(player.checked(), &self.effects, asker)
    }
}

pub fn last_event_id(player: &Player) -> EventId {
    player.events().last().map_or(EventId(0), |event| event.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::{Line, parse_line};

    #[test]
    fn a_wait_looks_at_each_event_at_most_once() {
        let player = crate::fixture::play("run 1s");
        let mut known = KnownEffects::of(&LastStatement::default());
        let mut check = |text: &str| {
            let Ok(Some(Line::Expect(condition))) = parse_line(text) else { panic!("{text}") };
            (known.update_scene(&player, &condition, None).check(&condition), known.seen)
        };
        assert_eq!(check("expect leader"), (Ok(()), EventId(0)));
        let first = check("expect sent count=1");
        assert_eq!(first.1, last_event_id(&player));
        assert_eq!(check("expect sent count=1"), first, "the error has the number of messages");
    }
}
