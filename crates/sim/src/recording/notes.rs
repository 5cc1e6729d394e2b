//! Adds and removes notes. A note does not affect the run, so later statements and the timeline are kept.

use std::mem::take;

use super::Timed;
use super::player::Player;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::statement::{Refused, Statement};

impl super::Recording {
    /// Returns the moment just after the first note, or `None` if there is no note.
    pub fn first_note(&self) -> Option<super::Moment> {
        let note = self.acts.iter().find(|act| matches!(act.statement, Statement::Note(_)))?;
        Some(super::Moment { at: note.at, after: Some(note.nth + 1) })
    }
}

impl Player {
    /// Adds a note at the current moment.
    ///
    /// # Errors
    /// If a note cannot be set now; nothing has changed then.
    pub fn note(&mut self, text: &str) -> Result<(), Refused> {
        let before = self.last_event_id();
        let mut whole = take(&mut self.timeline);
        let clients = self.farthest_clients.take();
        let noted = self.insert_statement(Statement::Note(text.into()));
        if noted.is_ok() {
            whole.renumber_after(before, 1);
        }
        self.timeline = whole;
        self.farthest_clients = clients;
        noted
    }

    /// Removes a note and seeks to the event before it. Returns the note with its position in the recording, or `None` if
    /// the event is not a note.
    pub fn remove_note(&mut self, event: EventId) -> Option<(usize, Timed)> {
        let is_note =
            |it: &Event| matches!(&it.trigger, Trigger::Act(act) if matches!(**act, Statement::Note(_)));
        self.seek_event(event);
        if !self.events().last().is_some_and(|last| last.id == event && is_note(last)) {
            return None;
        }
        // Statements without an event, such as `settle`, may have been executed since.
        let index = (0..self.executed_statements)
            .rfind(|index| matches!(self.recording.acts[*index].statement, Statement::Note(_)))?;
        self.seek_event(EventId(event.0 - 1));
        let mut later: Vec<Timed> = self.recording.acts.from(self.executed_statements).cloned().collect();
        // Statements without an event may also come before the note.
        let place = index - self.executed_statements;
        let note = later.remove(place);
        let mut whole = take(&mut self.timeline);
        let clients = self.farthest_clients.take();
        self.discard_future();
        self.farthest_clients = clients;
        whole.renumber_after(event, -1);
        self.timeline = whole;
        for act in later[place..].iter_mut().filter(|act| act.at == note.at) {
            act.nth = act.nth.saturating_sub(1);
        }
        self.recording.acts.extend(later);
        Some((index, note))
    }
}
