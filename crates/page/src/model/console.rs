//! The console's state: its transcript, the current input and the input history.

pub mod answer;
pub mod issued;
pub mod line;
pub mod suggestions;

use std::rc::Rc;

pub use crate::model::console::line::{Line, LineContent, sync};

use crate::base::direction::Direction;
use crate::model::console::answer::RequestStatus;
use crate::model::console::issued::CommandRecord;
use crate::model::console::suggestions::Suggestions;
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;

/// Maximum length of the transcript. Older lines are dropped.
pub const MAX_LINES: usize = 300;
const MAX_HISTORY_LINES: usize = 200;

/// The console's state.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ConsoleState {
    /// The transcript, oldest first.
    pub lines: Vec<Line>,
    /// Number of lines dropped from the start of the transcript.
    pub gone: usize,
    /// The line being typed.
    pub input: String,
    /// Suggestions for the input.
    pub offers: Suggestions,
    /// Whether the transcript has been copied since its last line was added.
    pub copied: bool,
    /// Earlier inputs, oldest first.
    pub history: Vec<String>,
    /// The latest event at the playhead.
    event: EventId,
    /// The open run's commands that have an answer, in the order of their lines.
    commands: Vec<Rc<CommandRecord>>,
    /// The number of the first line that belongs to the open run.
    pub first_line_of_run: usize,
    /// Index of the history line shown in the input, or `None` for new text.
    history_index: Option<usize>,
    /// The input as it was before the user started browsing the history.
    draft: String,
}

impl ConsoleState {
    /// Creates an empty console with the given input history.
    pub fn new(history: Vec<String>) -> ConsoleState {
        ConsoleState { history, ..ConsoleState::default() }
    }

    /// Appends a line to the transcript.
    pub fn append(&mut self, at: Time, words: LineContent) {
        self.copied = false;
        self.lines.push(Line { at, event: self.event, later: false, undone: false, words });
        let surplus = self.lines.len().saturating_sub(MAX_LINES);
        self.gone += surplus;
        self.lines.drain(..surplus);
    }

    /// Removes the statement just entered at `now`, because it belongs to another run.
    pub fn remove_last_statement(&mut self, now: Time) {
        let is_statement =
            |line: &mut Line| matches!(line.words, LineContent::Typed { .. } | LineContent::Clicked(_));
        drop(self.lines.pop_if(|line| line.at == now && is_statement(line)));
        let end = self.total_lines();
        self.commands.retain(|command| command.line < end);
    }

    /// Links the latest statement to the event that it caused.
    pub fn link_to_event(&mut self, event: EventId) {
        self.event = event;
        let said =
            |line: &&mut Line| matches!(line.words, LineContent::Typed { .. } | LineContent::Clicked(_));
        self.lines.iter_mut().rev().find(said).into_iter().for_each(|line| line.event = event);
    }

    /// Marks the lines after `now` as undone and discards later answers, because the run was changed at that
    /// time.
    pub fn undo_after(&mut self, now: Time) {
        let event = self.event;
        for line in &mut self.lines {
            line.undone |= line.is_after(now, event);
            line.later &= !line.undone;
            if let LineContent::Answer { said, .. } = &mut line.words {
                said.reopen(now);
            }
        }
    }

    /// Detaches the transcript from its run when another run opens. The lines stay but lose their times.
    pub fn begin(&mut self) {
        self.event = EventId(0);
        self.commands.clear();
        self.first_line_of_run = self.total_lines();
        for line in &mut self.lines {
            (line.at, line.event, line.later) = (Time(0), EventId(0), false);
            match &mut line.words {
                LineContent::Answer { whose, said } => {
                    *whose = None;
                    said.change = None;
                }
                LineContent::Clicked(text) => {
                    line.words = LineContent::Typed { text: std::mem::take(text), fault: None }
                }
                _ => {}
            }
        }
    }

    /// Replaces the input.
    pub fn type_in(&mut self, text: String) {
        self.input = text;
        self.history_index = None;
    }

    /// Returns the number of lines ever added, including dropped ones.
    pub fn total_lines(&self) -> usize {
        self.gone + self.lines.len()
    }

    /// Returns whether there has been no error or refusal after the first `said` lines.
    pub fn has_no_error_since(&self, said: usize) -> bool {
        let mut new = self.lines.iter().skip(said.saturating_sub(self.gone));
        !new.any(|line| matches!(line.words, LineContent::Refused(_) | LineContent::Error(_)))
    }

    /// Returns the latest error or refusal.
    pub fn latest_error(&self) -> Option<&str> {
        self.lines.iter().rev().find_map(|line| match &line.words {
            LineContent::Refused(why) | LineContent::Error(why) => Some(why.as_str()),
            _ => None,
        })
    }

    /// Clears the transcript.
    pub fn clear(&mut self) {
        self.gone += self.lines.len();
        self.lines.clear();
    }

    /// Returns whether an arrow key moves through the suggestions rather than the history.
    pub fn arrow_selects_suggestion(&self, direction: Direction) -> bool {
        let listed = !self.offers.words.is_empty() && self.history_index.is_none();
        listed && (direction == Direction::Onward || self.offers.chosen.is_some())
    }

    /// Returns the transcript as plain text.
    pub fn text(&self) -> String {
        self.lines.iter().map(|line| format!("{line}\n")).collect()
    }

    /// Returns the trimmed input and clears it.
    pub fn take_input(&mut self) -> String {
        self.offers = Suggestions::default();
        self.history_index = None;
        std::mem::take(&mut self.input).trim().to_string()
    }

    /// Adds a line to the input history, unless it is empty or repeats the last one. Lines that failed are
    /// included, but a script's lines that never ran are not.
    pub fn add_to_history(&mut self, line: &str) {
        if !line.trim().is_empty() && self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.into());
        }
        let surplus = self.history.len().saturating_sub(MAX_HISTORY_LINES);
        self.history.drain(..surplus);
    }

    /// Moves through the input history. Moving past the newest line restores the draft.
    pub fn recall(&mut self, direction: Direction) {
        let index = self.history_index.unwrap_or(self.history.len());
        let index = match direction {
            Direction::Back if index == 0 => return,
            Direction::Back => index - 1,
            Direction::Onward => (index + 1).min(self.history.len()),
        };
        self.offers = Suggestions::default();
        if self.history_index.is_none() {
            self.draft = self.input.clone();
        }
        self.history_index = (index < self.history.len()).then_some(index);
        self.input = self.history.get(index).unwrap_or(&self.draft).clone();
    }

    /// Adds a line that will show the answer to a client's latest request.
    pub fn await_answer(&mut self, at: Time, cluster: &Cluster, client: ClientId) {
        if let Some(sequence) = answer::latest_sequence(cluster, client) {
            self.append(
                at,
                LineContent::Answer { whose: Some((client, sequence)), said: RequestStatus::default() },
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browsing_the_history_restores_the_draft() {
        let mut console = ConsoleState::new(vec!["SET x 1".into(), "GET x".into()]);
        console.type_in("kill".into());
        let mut check = |direction, input: &str| {
            console.recall(direction);
            assert_eq!(console.input, input);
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
        let mut console = ConsoleState::default();
        for _ in 0..2 {
            console.type_in(" GET x ".into());
            let line = console.take_input();
            assert_eq!(line, "GET x");
            console.add_to_history(&line);
        }
        assert_eq!(console.history, ["GET x"]);
        assert_eq!(console.input, "");
    }

    #[test]
    fn changing_the_past_undoes_later_lines() {
        let mut console = ConsoleState::default();
        console.append(Time(1), LineContent::Remark("kill S1".into()));
        console.append(Time(3), LineContent::Remark("kill S2".into()));
        console.undo_after(Time(2));
        assert_eq!(console.lines.iter().map(|line| line.undone).collect::<Vec<_>>(), [false, true]);
    }

    #[test]
    fn copied_text_has_carets_under_the_error() {
        let mut console = ConsoleState::default();
        let fault = Some(line::ErrorSpan { column: 6, length: 2 });
        console.append(Time(0), LineContent::Typed { text: "kill S9".into(), fault });
        console.append(Time(0), LineContent::Error("unknown server S9".into()));
        console.append(Time(450_000), LineContent::Clicked("kill S4".into()));
        assert_eq!(console.text(), "kill S9\n     ^^\nunknown server S9\nat 450ms kill S4\n");
        assert!(!console.has_no_error_since(0) && console.has_no_error_since(2));
        console.clear();
        assert_eq!((console.text().as_str(), console.total_lines()), ("", 3));
    }

    #[test]
    fn oldest_lines_are_dropped() {
        let mut console = ConsoleState::default();
        for _ in 0..MAX_LINES + 3 {
            console.append(Time(0), LineContent::Remark(String::new()));
        }
        assert_eq!((console.lines.len(), console.gone), (MAX_LINES, 3));
    }
}
