//! The invitation to the scenarios and the course, which ends the tour of the three buttons.

use crate::model::page::RunPage;
use crate::story::card::Card;

/// With more statements than this, or more actions beside the three buttons, a run is an experiment and no longer the tour.
const MAX_TOUR_STATEMENTS: usize = 30;
const MAX_OWN_ACTIONS: usize = 2;
/// The number of further actions for which the invitation keeps its place.
const MAX_FURTHER_ACTIONS: usize = 3;

/// The invitation comes once in a visit, and never leaves unless the visitor has just acted.
#[derive(Clone, Copy, Debug, Default)]
pub struct Invitation {
    /// The number of actions that weren't presses of the three buttons.
    own_actions: usize,
    /// The number of actions since the invitation came; `None` until it has.
    further_actions: Option<usize>,
}

impl Invitation {
    /// Takes note of the `card` about the visitor's last action, which may be a new action.
    pub fn update(&mut self, page: &RunPage, card: Option<&Card>, is_new_action: bool) {
        let is_press = |card: &Card| {
            page.run.timeline.frame().cluster.is_replay() || page.run.guide.pressed_at == Some(card.since)
        };
        self.own_actions += usize::from(is_new_action && card.is_some_and(|card| !is_press(card)));
        let is_tour = self.own_actions <= MAX_OWN_ACTIONS
            && page.run.timeline.player().executed_statement_count() <= MAX_TOUR_STATEMENTS;
        self.further_actions = match (self.further_actions, card) {
            (None, _) => card.is_some_and(|card| card.is_your_turn && is_press(card) && is_tour).then_some(0),
            (Some(actions), Some(_)) if !is_new_action => Some(actions),
            (Some(actions), Some(card)) if card.buttons.is_empty() => Some(actions + 1),
            // A card's own buttons need the place.
            (Some(_), _) => Some(MAX_FURTHER_ACTIONS + 1),
        };
    }

    pub fn is_shown(self) -> bool {
        self.further_actions.is_some_and(|actions| actions <= MAX_FURTHER_ACTIONS)
    }

    /// Returns whether the invitation has just come, so that it is the best next step.
    pub fn is_new(self) -> bool {
        self.further_actions == Some(0)
    }

    /// Returns whether the ring shows what can be pressed and dragged. A visitor who has done such things needs no hint.
    pub fn has_hints(self) -> bool {
        self.is_new() && self.own_actions == 0
    }
}
