//! The console's state: its transcript, the current input and the input history.

pub(crate) mod line;

pub use crate::ui::state::console::talk::line::{Fault, Line, Words, follow};

use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::ui::base::direction::Direction;
use crate::ui::state::console::answer::{self, Said};
use crate::ui::state::console::offers::Offers;

/// Maximum length of the transcript. Older lines are dropped.
const MAX_LINES: usize = 300;
const MAX_HISTORY_LINES: usize = 200;

/// The console's state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Talk {
    /// The transcript, oldest first.
    pub lines: Vec<Line>,
    /// Number of lines dropped from the start of the transcript.
    pub gone: usize,
    /// The line being typed.
    pub input: String,
    /// Suggestions for the input.
    pub offers: Offers,
    /// Whether the transcript has been copied since its last line was added.
    pub copied: bool,
    /// Earlier inputs, oldest first.
    pub history: Vec<String>,
    /// The latest event at the playhead.
    event: EventId,
    /// Index of the history line shown in the input, or `None` for new text.
    recalled: Option<usize>,
    /// The input as it was before the user started browsing the history.
    draft: String,
}

impl Talk {
    /// Creates an empty console with the given input history.
    pub fn new(history: Vec<String>) -> Talk {
        Talk { history, ..Talk::default() }
    }

    /// Appends a line to the transcript.
    pub fn say(&mut self, at: Time, words: Words) {
        self.copied = false;
        self.lines.push(Line { at, event: self.event, later: false, undone: false, words });
        let surplus = self.lines.len().saturating_sub(MAX_LINES);
        self.gone += surplus;
        self.lines.drain(..surplus);
    }

    /// Removes the statement just entered at `now`, because it belongs to another run.
    pub fn unsay(&mut self, now: Time) {
        let is_statement = |line: &mut Line| matches!(line.words, Words::Typed { .. } | Words::Clicked(_));
        drop(self.lines.pop_if(|line| line.at == now && is_statement(line)));
    }

    /// Links the latest statement to the event that it caused.
    pub fn happened(&mut self, event: EventId) {
        self.event = event;
        let said = |line: &&mut Line| matches!(line.words, Words::Typed { .. } | Words::Clicked(_));
        self.lines.iter_mut().rev().find(said).into_iter().for_each(|line| line.event = event);
    }

    /// Marks the lines after `now` as undone and discards later answers, because the run was changed at that
    /// time.
    pub fn undo_after(&mut self, now: Time) {
        let event = self.event;
        for line in &mut self.lines {
            line.undone |= line.is_behind(now, event);
            line.later &= !line.undone;
            if let Words::Answer { said, .. } = &mut line.words {
                said.reopen(now);
            }
        }
    }

    /// Marks all statements as undone, because the run restarts.
    pub fn undo_all(&mut self) {
        self.event = EventId(0);
        self.undo_after(Time(0));
    }

    /// Detaches the transcript from its run when another run opens. The lines stay but lose their times.
    pub fn begin(&mut self) {
        self.event = EventId(0);
        for line in &mut self.lines {
            (line.at, line.event, line.later) = (Time(0), EventId(0), false);
            match &mut line.words {
                Words::Answer { whose, .. } => *whose = None,
                Words::Clicked(text) => line.words = Words::Typed { text: std::mem::take(text), fault: None },
                _ => {}
            }
        }
    }

    /// Replaces the input.
    pub fn type_in(&mut self, text: String) {
        self.input = text;
        self.recalled = None;
    }

    /// Returns the number of lines ever added, including dropped ones.
    pub fn said(&self) -> usize {
        self.gone + self.lines.len()
    }

    /// Returns whether there has been no error or refusal after the first `said` lines.
    pub fn is_fine_since(&self, said: usize) -> bool {
        let mut new = self.lines.iter().skip(said.saturating_sub(self.gone));
        !new.any(|line| matches!(line.words, Words::Refused(_) | Words::Error(_)))
    }

    /// Returns the latest error or refusal.
    pub fn trouble(&self) -> Option<&str> {
        self.lines.iter().rev().find_map(|line| match &line.words {
            Words::Refused(why) | Words::Error(why) => Some(why.as_str()),
            _ => None,
        })
    }

    /// Clears the transcript.
    pub fn clear(&mut self) {
        self.gone += self.lines.len();
        self.lines.clear();
    }

    /// Returns whether an arrow key moves through the suggestions rather than the history.
    pub fn chooses(&self, direction: Direction) -> bool {
        let listed = !self.offers.words.is_empty() && self.recalled.is_none();
        listed && (direction == Direction::Onward || self.offers.chosen.is_some())
    }

    /// Returns the transcript as plain text.
    pub fn text(&self) -> String {
        self.lines.iter().map(|line| format!("{line}\n")).collect()
    }

    /// Returns the trimmed input and clears it.
    pub fn take_input(&mut self) -> String {
        self.offers = Offers::default();
        self.recalled = None;
        std::mem::take(&mut self.input).trim().to_string()
    }

    /// Adds a line to the input history, unless it is empty or repeats the last one. Lines that failed are
    /// included, but a script's lines that never ran are not.
    pub fn remember(&mut self, line: &str) {
        if !line.trim().is_empty() && self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.into());
        }
        let surplus = self.history.len().saturating_sub(MAX_HISTORY_LINES);
        self.history.drain(..surplus);
    }

    /// Moves through the input history. Moving past the newest line restores the draft.
    pub fn recall(&mut self, direction: Direction) {
        let index = self.recalled.unwrap_or(self.history.len());
        let index = match direction {
            Direction::Back if index == 0 => return,
            Direction::Back => index - 1,
            Direction::Onward => (index + 1).min(self.history.len()),
        };
        self.offers = Offers::default();
        if self.recalled.is_none() {
            self.draft = self.input.clone();
        }
        self.recalled = (index < self.history.len()).then_some(index);
        self.input = self.history.get(index).unwrap_or(&self.draft).clone();
    }

    /// Adds a line that will show the answer to a client's latest request.
    pub fn ask(&mut self, at: Time, cluster: &Cluster, client: ClientId) {
        if let Some(sequence) = answer::latest_sequence(cluster, client) {
            self.say(at, Words::Answer { whose: Some((client, sequence)), said: Said::default() });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browsing_the_history_restores_the_draft() {
        let mut talk = Talk::new(vec!["SET x 1".into(), "GET x".into()]);
        talk.type_in("kill".into());
        let mut check = |direction, input: &str| {
            talk.recall(direction);
            assert_eq!(talk.input, input);
        };
        check(Direction::Back, "GET x");
        check(Direction::Back, "SET x 1");
        check(Direction::Back, "SET x 1");
        check(Direction::Onward, "GET x");
        check(Direction::Onward, "kill");
        check(Direction::Onward, "kill");
    }

    #[test]
    fn repeated_line_is_remembered_once() {
        let mut talk = Talk::default();
        for _ in 0..2 {
            talk.type_in(" GET x ".into());
            let line = talk.take_input();
            assert_eq!(line, "GET x");
            talk.remember(&line);
        }
        assert_eq!(talk.history, ["GET x"]);
        assert_eq!(talk.input, "");
    }

    #[test]
    fn changing_the_past_undoes_later_lines() {
        let mut talk = Talk::default();
        talk.say(Time(1), Words::Remark("kill S1".into()));
        talk.say(Time(3), Words::Remark("kill S2".into()));
        talk.undo_after(Time(2));
        assert_eq!(talk.lines.iter().map(|line| line.undone).collect::<Vec<_>>(), [false, true]);
    }

    #[test]
    fn copied_text_has_carets_under_the_error() {
        let mut talk = Talk::default();
        let fault = Some(Fault { column: 6, length: 2 });
        talk.say(Time(0), Words::Typed { text: "kill S9".into(), fault });
        talk.say(Time(0), Words::Error("unknown server S9".into()));
        talk.say(Time(450_000), Words::Clicked("kill S4".into()));
        assert_eq!(talk.text(), "kill S9\n     ^^\nunknown server S9\nat 450ms kill S4\n");
        assert!(!talk.is_fine_since(0) && talk.is_fine_since(2));
        talk.clear();
        assert_eq!((talk.text().as_str(), talk.said()), ("", 3));
    }

    #[test]
    fn oldest_lines_are_dropped() {
        let mut talk = Talk::default();
        for _ in 0..MAX_LINES + 3 {
            talk.say(Time(0), Words::Remark(String::new()));
        }
        assert_eq!((talk.lines.len(), talk.gone), (MAX_LINES, 3));
    }
}
