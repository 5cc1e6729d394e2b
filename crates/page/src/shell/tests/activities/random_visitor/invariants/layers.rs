//! Invariant 15: Back closes what the visitor has opened over a place, before it leaves that place.

use super::super::observation::{Observation, Surface};
use super::super::step::{Aim, Step, Verb};
use super::{Change, Violation, require};

/// On a phone, a menu, a tool and a picture can lie over the presenter view.
const MAX_PRESSES: usize = 5;

pub fn check_back(change: &Change) -> Result<(), Violation> {
    let (before, after) = (change.before, change.after);
    let is_by_control = change.step.verb.is_offered() || change.step.verb == Verb::Key;
    let has_stayed = before.place.id == after.place.id && change.intent.action != Aim::Open;
    if !is_by_control || !has_stayed || after.surface == Surface::Embed {
        return Ok(());
    }
    type IsOpen = fn(&Observation) -> bool;
    let layers: [(&str, IsOpen); 2] = [
        ("a dialog", |page| page.has_dialog),
        ("the presenter view", |page| page.surface == Surface::Presenter),
    ];
    for (name, is_open) in layers {
        if is_open(before) || !is_open(after) {
            continue;
        }
        let mut session = change.session_after.clone();
        let mut page = after.clone();
        for _ in 0..MAX_PRESSES {
            if is_open(&page) && page.place.id == after.place.id {
                session.take(&Step::new(Verb::Back, ""));
                page = session.observe();
            }
        }
        let has_closed = !is_open(&page) && page.place.id == after.place.id;
        require(has_closed, format!("Back doesn't close {name}"), || change.show_both())?;
    }
    Ok(())
}
