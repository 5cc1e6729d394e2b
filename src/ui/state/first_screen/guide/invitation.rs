//! The invitation to the scenarios and the course, which ends the tour of the three buttons.

use crate::story::card::Card;
use crate::ui::state::model::Model;

/// A run with more statements than this is an experiment, and no longer the tour.
const MAX_TOUR_STATEMENTS: usize = 30;
/// The number of further actions for which the invitation keeps its place.
const MAX_FURTHER_ACTIONS: usize = 3;

/// The state of the invitation. It comes once in a visit, and never leaves unless the visitor has just acted.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) enum Invitation {
    #[default]
    NotYet,
    /// It is on the screen, and the visitor has acted this many times since it came.
    Shown(usize),
    Over,
}

impl Invitation {
    /// Returns the state for the `card` about the visitor's last action, which may be a new action.
    pub fn update(self, model: &Model, card: Option<&Card>, is_new_action: bool) -> Invitation {
        let is_in_tour = model.guide.statement_event.is_none()
            && model.player.executed_statement_count() <= MAX_TOUR_STATEMENTS;
        match (self, card) {
            (Invitation::NotYet, Some(card)) if card.is_your_turn && is_in_tour => Invitation::Shown(0),
            (Invitation::NotYet | Invitation::Over, _) => self,
            (Invitation::Shown(_), Some(_)) if !is_new_action => self,
            (Invitation::Shown(actions), Some(card))
                if actions < MAX_FURTHER_ACTIONS && card.buttons.is_empty() =>
            {
                Invitation::Shown(actions + 1)
            }
            (Invitation::Shown(_), _) => Invitation::Over,
        }
    }
}
