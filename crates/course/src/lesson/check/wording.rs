//! Finds questions that a slide can't show without their step's prose, and explanations that seem to contradict an answer.

use crate::lesson::Fault;
use crate::lesson::course::Course;
use crate::lesson::read::{Ask, Part};

/// The words with which a sentence continues an earlier one.
const CONTINUATIONS: [&str; 8] = ["and", "but", "so", "then", "again", "it", "they", "that"];
/// Words that point at something which the prose has described.
const REFERENCES: [&str; 9] = [
    "that moment",
    "that very",
    "after that",
    "that question",
    "this time",
    "the message",
    "the answer",
    "the vote",
    "the entry",
];

/// Returns a warning for each question or goal whose first sentence refers to the prose, and for each explanation that
/// begins with "Yes" or "No".
pub fn find_unclear_wording(course: &Course) -> Vec<Fault> {
    let mut warnings = Vec::new();
    for step in course.lessons.iter().flat_map(|lesson| &lesson.steps) {
        let text = match &step.part {
            Part::Ask(ask) => {
                warnings.extend(check_explanations(ask));
                &ask.question
            }
            Part::Do(task) => &task.text,
            Part::Read | Part::Challenge(_) => continue,
        };
        if let Some(words) = find_reference(&text.text) {
            warnings.push(text.fault(format!(
                "\"{words}\" refers to the prose, which a slide hides: expected what it stands for"
            )));
        }
    }
    warnings
}

/// Returns the words in a text's first sentence that refer to an earlier sentence, if any do.
fn find_reference(text: &str) -> Option<&'static str> {
    let sentence = text.split(['.', '?', '!']).next()?.to_lowercase();
    let words: Vec<&str> = sentence.split(|letter: char| !letter.is_alphanumeric()).collect();
    let spaced = format!(" {} ", words.join(" "));
    let continuation = CONTINUATIONS.into_iter().find(|word| words.first() == Some(word));
    continuation.or_else(|| REFERENCES.into_iter().find(|phrase| spaced.contains(&format!(" {phrase} "))))
}

/// An explanation is shown after whichever answer the reader gave, so its own "Yes" or "No" may seem to judge that answer.
fn check_explanations(ask: &Ask) -> Vec<Fault> {
    let mut warnings = Vec::new();
    for why in ask.choices.iter().filter_map(|choice| choice.why.as_ref()) {
        let opening = why.text.split([',', '.', '!', ':']).next().unwrap_or_default();
        if matches!(opening, "Yes" | "No") {
            warnings.push(
                why.fault(format!("\"{opening}\" may follow the opposite answer: expected only the reason")),
            );
        }
    }
    warnings
}
