//! Parses a question, its choices, and the conditions under which each choice is correct.

use super::super::{Fault, Goal, Passage};
use super::goal;
use crate::lesson::data::AnswerMethod;

/// A prediction to make.
#[derive(Clone, Debug)]
pub struct Ask {
    pub question: Passage,
    /// How it is answered.
    pub answer_method: AnswerMethod,
    pub choices: Vec<Choice>,
    /// The script that shows the answer.
    pub reveal: Passage,
}

/// A possible answer.
#[derive(Clone, Debug)]
pub struct Choice {
    pub text: Passage,
    /// Whether this is the correct answer.
    pub is_right: bool,
    /// Conditions that hold after the reveal if this prediction was right.
    pub when: Vec<Goal>,
    /// The misconception that it comes from.
    pub misconception: Option<Passage>,
    /// Why it is right or wrong.
    pub why: Option<Passage>,
}

/// Reads a question.
pub fn read(body: &Passage, reveal: Passage, faults: &mut Vec<Fault>) -> Ask {
    let mut question = Vec::new();
    let mut by = None;
    let mut choices: Vec<Choice> = Vec::new();
    for (below, line) in body.text.lines().enumerate() {
        let passage = |text: &str| Passage {
            file: body.file.clone(),
            line: body.line + below,
            text: text.trim().into(),
        };
        if let Some((is_right, text)) = parse_option(line) {
            choices.push(Choice {
                text: passage(text),
                is_right,
                when: Vec::new(),
                misconception: None,
                why: None,
            });
            continue;
        }
        match choices.last_mut() {
            None => match line.strip_prefix("by:").map(str::trim) {
                Some("server") => by = Some(AnswerMethod::Server),
                Some("servers") => by = Some(AnswerMethod::Servers),
                Some(_) => faults.push(body.fault_at(below, "expected `by: server` or `by: servers`")),
                None => question.push(line),
            },
            Some(_) if line.trim().is_empty() => {}
            Some(choice) => {
                let description =
                    line.strip_prefix(char::is_whitespace).and_then(|line| line.split_once(':'));
                match description.map(|(key, value)| (key.trim().to_lowercase(), passage(value)))
                    .as_ref()
                    .map(|(key, description)| (key.as_str(), description.clone()))
                {
                    Some(("when", description)) => choice.when.extend(goal(description).map_err(|fault| faults.push(fault))),
                    Some(("misconception", description)) => choice.misconception = Some(description),
                    Some(("why", description)) => choice.why = Some(description),
                    _ => faults.push(body.fault_at(
                        below,
                        "expected `- [x] …` or `- [ ] …`, or below one, indented by two, `when:`, `misconception:` or `why:`",
                    )),
                }
            }
        }
    }
    let question = Passage { text: question.join("\n").trim().into(), ..body.clone() };
    if question.text.is_empty() {
        faults.push(body.fault("expected a question before the options"));
    }
    let right = choices.iter().filter(|choice| choice.is_right).count();
    if right != 1 || choices.len() < 2 {
        let message = format!(
            "expected at least two options, one of them right (`[x]`); found {}, {right} right",
            choices.len()
        );
        faults.push(body.fault(message));
    }
    for choice in choices.iter().filter(|choice| choice.when.is_empty()) {
        faults.push(
            choice.text.fault("expected `  when: CONDITION` below: what holds if this is what happens"),
        );
    }
    Ask { question, answer_method: by.unwrap_or_else(|| infer_answer_method(&choices)), choices, reveal }
}

/// Returns how a question without `by:` is answered, judging by the form of its options.
fn infer_answer_method(choices: &[Choice]) -> AnswerMethod {
    let right = choices.iter().find(|choice| choice.is_right).map_or("", |choice| &choice.text.text);
    let is_number = |text: &str| text.parse::<u64>().is_ok();
    let can_be_typed = |choice: &Choice| choice.text.text.starts_with(|c: char| c.is_ascii_digit());
    if right.strip_prefix('S').is_some_and(is_number) {
        AnswerMethod::Server
    } else if is_number(right) && choices.iter().all(can_be_typed) {
        AnswerMethod::Number
    } else {
        AnswerMethod::Choice
    }
}

/// Parses `- [x] text` into whether it is right, and the text.
fn parse_option(line: &str) -> Option<(bool, &str)> {
    let (mark, text) =
        line.trim_start().strip_prefix(['-', '*', '+'])?.trim_start().strip_prefix('[')?.split_once(']')?;
    let text = text.strip_prefix(char::is_whitespace)?;
    match mark.trim() {
        "x" | "X" | "✓" | "✔" => Some((true, text)),
        "" => Some((false, text)),
        _ => None,
    }
}
