//! Suggestions for the command line: completions of the last word, or matching lines from the history.

use crate::base::direction::Direction;

const MAX_SUGGESTIONS: usize = 60;

/// The current list of suggestions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Suggestions {
    /// The words, or whole lines of the history.
    pub words: Vec<String>,
    /// Index of the selected suggestion.
    pub chosen: Option<usize>,
    /// Byte offset of the word that a completion replaces.
    start: usize,
    /// Whether the suggestions come from a history search.
    pub of_history: bool,
}

impl Suggestions {
    /// Suggests `words` for the word at `start`, unless the only one is already typed in full.
    pub(crate) fn of_words(line: &str, start: usize, mut words: Vec<String>) -> Suggestions {
        let typed = line.get(start..).unwrap_or("");
        if words.len() == 1 && words[0].eq_ignore_ascii_case(typed) {
            words.clear();
        }
        words.truncate(MAX_SUGGESTIONS);
        Suggestions { words, start, ..Suggestions::default() }
    }

    /// Suggests the history lines that contain `typed`, newest first and without duplicates.
    pub fn of_history(typed: &str, history: &[String]) -> Suggestions {
        let typed = typed.trim().to_lowercase();
        let mut words: Vec<String> = Vec::new();
        for line in history.iter().rev() {
            if line.to_lowercase().contains(&typed) && !words.contains(line) && words.len() < MAX_SUGGESTIONS
            {
                words.push(line.clone());
            }
        }
        let chosen = (!words.is_empty()).then_some(0);
        Suggestions { words, chosen, start: 0, of_history: true }
    }

    /// Returns whether the list is shown. A history search is shown even without matches.
    pub fn are_open(&self) -> bool {
        self.of_history || !self.words.is_empty()
    }

    /// Moves the selection. Moving back from the first suggestion clears it.
    pub fn choose(&mut self, direction: Direction) {
        let last = self.words.len().checked_sub(1);
        self.chosen = match (direction, self.chosen) {
            (Direction::Onward, None) => last.map(|_| 0),
            (Direction::Onward, Some(index)) => last.map(|last| (index + 1).min(last)),
            (Direction::Back, None | Some(0)) => None,
            (Direction::Back, Some(index)) => Some(index - 1),
        };
    }

    /// Returns `line` with the given suggestion applied.
    pub fn apply(&self, line: &str, index: usize) -> Option<String> {
        let word = self.words.get(index)?;
        if self.of_history {
            return Some(word.clone());
        }
        let before = line.get(..self.start)?;
        let space = if word.ends_with(['=', ':', '@']) { "" } else { " " };
        Some(format!("{before}{word}{space}"))
    }

    /// Extends `line` by the suggestions' common prefix, or returns `None` if that adds nothing.
    pub(crate) fn extend_by_common_prefix(&self, line: &str) -> Option<String> {
        let before = line.get(..self.start).filter(|_| !self.of_history && !self.words.is_empty())?;
        let longer = format!("{before}{}", common_prefix(&self.words));
        (longer.len() > line.len()).then_some(longer)
    }
}

fn common_prefix(words: &[String]) -> &str {
    let first = &words[0];
    let shared = |word: &String| {
        let same = first.char_indices().zip(word.chars()).find(|((_, a), b)| !a.eq_ignore_ascii_case(b));
        same.map_or(first.len().min(word.len()), |((at, _), _)| at)
    };
    let length = words.iter().map(shared).min().unwrap_or(0);
    first.get(..length).unwrap_or("")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(all: &[&str]) -> Vec<String> {
        all.iter().map(|word| (*word).to_string()).collect()
    }

    #[test]
    fn completes_up_to_the_common_prefix() {
        let offers =
            Suggestions::of_words("break commit", 6, words(&["commit-own-term", "commit-up-to-new"]));
        assert_eq!(offers.extend_by_common_prefix("break commit").as_deref(), Some("break commit-"));
        assert_eq!(offers.extend_by_common_prefix("break commit-"), None);
        assert_eq!(offers.apply("break commit", 1).as_deref(), Some("break commit-up-to-new "));
        assert_eq!(offers.apply("break commit", 2), None);
        let setting = Suggestions::of_words("set pre", 4, words(&["prevote="]));
        assert_eq!(setting.apply("set pre", 0).as_deref(), Some("set prevote="));
        assert!(!Suggestions::of_words("kill S1", 5, words(&["S1"])).are_open(), "it stands there");
    }

    #[test]
    fn arrow_keys_move_and_clear_the_selection() {
        let mut offers = Suggestions::of_words("", 0, words(&["a", "b"]));
        let mut check = |direction, expected| {
            offers.choose(direction);
            assert_eq!(offers.chosen, expected);
        };
        check(Direction::Back, None);
        check(Direction::Onward, Some(0));
        check(Direction::Onward, Some(1));
        check(Direction::Onward, Some(1));
        check(Direction::Back, Some(0));
        check(Direction::Back, None);
    }

    #[test]
    fn history_search_lists_the_newest_match_first() {
        let history = words(&["SET x 1", "kill S1", "SET y 2", "SET x 1"]);
        let found = |typed: &str| Suggestions::of_history(typed, &history).words;
        assert_eq!(found("set"), ["SET x 1", "SET y 2"]);
        assert_eq!(found(""), ["SET x 1", "SET y 2", "kill S1"]);
        let none = Suggestions::of_history("frob", &history);
        assert!(none.are_open() && none.chosen.is_none(), "one sees that there is none");
        assert_eq!(Suggestions::of_history("ki", &history).apply("ki", 0).as_deref(), Some("kill S1"));
    }
}
