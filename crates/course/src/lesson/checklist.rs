//! What a learner must get right for a lesson to count, and the code that says that they have.
//!
//! A lesson's code is `NAME.BYTES`, like a [result code](super::code), but it holds nothing to replay. It is the page's
//! word, with checksums against copying errors. `docs/formats.md` describes the bytes.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::code::checksum;
use super::data::{LessonSummary, StepSummary};

/// The first byte of a lesson's code. The versions of a challenge's code begin at 1.
const VERSION: u8 = 0;
/// The number of letters after the dot.
const CODE_LETTERS: usize = 12;

/// The steps that decide whether a lesson counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Checklist {
    pub id: String,
    pub title: String,
    /// The lesson's questions, tasks and challenges. If it has none, all its steps, which only have to be opened.
    pub steps: Vec<StepSummary>,
}

impl Checklist {
    pub fn of(lesson: &LessonSummary) -> Checklist {
        let mut steps = lesson.steps.clone();
        if steps.iter().any(|step| !step.is_reading) {
            steps.retain(|step| !step.is_reading);
        }
        Checklist { id: lesson.id.clone(), title: lesson.title.clone(), steps }
    }

    /// Returns the code of a learner who has done all the steps.
    pub fn make_code(&self) -> String {
        print_code(&self.id, self.edition())
    }

    /// Returns a checksum of the steps' ids. Those are the same in every language, and their order doesn't count.
    fn edition(&self) -> [u8; 4] {
        let mut ids: Vec<&[u8]> = self.steps.iter().map(|step| step.id.as_bytes()).collect();
        ids.sort_unstable();
        checksum(&ids).to_be_bytes()
    }
}

fn print_code(lesson: &str, edition: [u8; 4]) -> String {
    let mut bytes = vec![VERSION];
    bytes.extend(edition);
    bytes.extend(checksum(&[lesson.as_bytes(), &bytes]).to_be_bytes());
    format!("{lesson}.{}", URL_SAFE_NO_PAD.encode(bytes))
}

/// Returns whether a code, which may be damaged, begins like a lesson's.
pub fn is_lesson_code(code: &str) -> bool {
    // In base64, these are the two letters that a zero byte can give.
    code.split_once('.').is_some_and(|(_, letters)| matches!(letters.as_bytes(), [b'A', b'A'..=b'P', ..]))
}

/// Returns whether a text is a lesson's code, for any edition of that lesson.
pub fn is_intact(code: &str) -> bool {
    let Some((lesson, letters)) = code.split_once('.') else { return false };
    let bytes = if letters.len() == CODE_LETTERS { URL_SAFE_NO_PAD.decode(letters).ok() } else { None };
    let Some(&[VERSION, a, b, c, d, ..]) = bytes.as_deref() else { return false };
    print_code(lesson, [a, b, c, d]) == code
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::homework::Item;

    /// Returns the checklist of a lesson with these steps. Those that begin with `read` have no exercise.
    fn list(steps: &[&str]) -> Checklist {
        let step = |id: &&str| StepSummary {
            id: (*id).into(),
            title: String::new(),
            is_reading: id.starts_with("read"),
            challenge: None,
        };
        Checklist::of(&LessonSummary {
            id: "votes".into(),
            title: String::new(),
            minutes: 1,
            question: String::new(),
            for_builders: false,
            steps: steps.iter().map(step).collect(),
        })
    }

    #[test]
    fn only_other_exercises_make_another_edition() {
        let code = list(&["read", "ask", "do"]).make_code();
        assert_eq!(list(&["do", "ask", "read-more"]).make_code(), code);
        assert_ne!(list(&["ask", "do", "ask-more"]).make_code(), code);
        assert_eq!(list(&["read", "read-more"]).steps.len(), 2, "a lesson without exercises is read");
    }

    #[test]
    fn a_code_with_any_other_letter_is_damaged() {
        let code = list(&["ask"]).make_code();
        assert_eq!((code.len(), Item::of_code(&code)), ("votes.".len() + 12, Item::Lesson("votes".into())));
        assert!(is_intact(&code));
        for position in 0..code.len() {
            let mut damaged = code.clone();
            damaged.replace_range(
                position..=position,
                if code[position..].starts_with('B') { "C" } else { "B" },
            );
            assert!(!is_intact(&damaged) && !is_intact(&code[..position]), "{damaged}");
        }
    }
}
