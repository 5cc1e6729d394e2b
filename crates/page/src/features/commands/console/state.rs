//! The console: the line that is being typed, the earlier ones, and what *Commands* lists.

use crate::base::direction::Direction;
use crate::features::commands::console::suggestions::Suggestions;

const MAX_HISTORY_LINES: usize = 200;

/// The state of the command field.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ConsoleState {
    /// The line being typed.
    pub input: String,
    /// Suggestions for the input.
    pub offers: Suggestions,
    /// Index of the history line shown in the input, or `None` for new text.
    history_index: Option<usize>,
    /// The input as it was before the user started browsing the history.
    draft: String,
}

/// The lines that the visitor has entered.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct InputHistory {
    /// Oldest first.
    pub lines: Vec<String>,
}

impl InputHistory {
    /// Adds a line, unless it is empty or repeats the last one. Lines that failed are included, but a script's lines that
    /// never ran are not.
    pub fn add(&mut self, line: &str) {
        if !line.trim().is_empty() && self.lines.last().is_none_or(|last| last != line) {
            self.lines.push(line.into());
        }
        let surplus = self.lines.len().saturating_sub(MAX_HISTORY_LINES);
        self.lines.drain(..surplus);
    }
}

impl ConsoleState {
    /// Replaces the input.
    pub fn type_in(&mut self, text: String) {
        self.input = text;
        self.history_index = None;
    }

    /// Returns whether an arrow key moves through the suggestions rather than the history.
    pub(crate) fn arrow_selects_suggestion(&self, direction: Direction) -> bool {
        let listed = !self.offers.words.is_empty() && self.history_index.is_none();
        listed && (direction == Direction::Onward || self.offers.chosen.is_some())
    }

    /// Returns the trimmed input and clears it.
    pub(crate) fn take_input(&mut self) -> String {
        self.offers = Suggestions::default();
        self.history_index = None;
        std::mem::take(&mut self.input).trim().to_string()
    }

    /// Moves through the input history. Moving past the newest line restores the draft.
    pub(crate) fn recall(&mut self, history: &[String], direction: Direction) {
        let index = self.history_index.unwrap_or(history.len());
        let index = match direction {
            Direction::Back if index == 0 => return,
            Direction::Back => index - 1,
            Direction::Onward => (index + 1).min(history.len()),
        };
        self.offers = Suggestions::default();
        if self.history_index.is_none() {
            self.draft = self.input.clone();
        }
        self.history_index = (index < history.len()).then_some(index);
        self.input = history.get(index).unwrap_or(&self.draft).clone();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browsing_the_history_restores_the_draft() {
        let mut console = ConsoleState::default();
        console.type_in("kill".into());
        let mut check = |direction, input: &str| {
            console.recall(&["SET x 1".into(), "GET x".into()], direction);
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
        let mut history = InputHistory::default();
        ["GET x", "GET x", " "].into_iter().for_each(|line| history.add(line));
        assert_eq!(history.lines, ["GET x"]);
    }
}
