//! Finds questions that can be answered from the form of their options, without understanding them.

use crate::lesson::Fault;
use crate::lesson::course::Course;
use crate::lesson::data::AnswerMethod;
use crate::lesson::read::{Ask, Part};

/// How many percentage points a habit may score above chance.
const MAX_ADVANTAGE: u64 = 8;
/// A habit must also win this many answers more than chance, because a few questions always show some pattern.
const MIN_EXTRA_ANSWERS: u64 = 2;
/// The score of one right answer. It can be shared evenly among up to ten options.
const FULL_SCORE: u64 = 2520;
/// Options that differ by no more than this number of characters look alike.
const MAX_UNNOTICED_CHARS: usize = 20;
const NEGATIONS: [&str; 8] = ["no", "not", "cannot", "nobody", "nothing", "none", "never", "neither"];

/// Returns whether a reader with some habit would choose the option at this position.
type Habit = fn(&[&str], usize) -> bool;

const HABITS: [(&str, Habit); 11] = [
    ("the shortest option", |all, at| all.iter().all(|other| length(other) >= length(all[at]))),
    ("the longest option", |all, at| all.iter().all(|other| length(other) <= length(all[at]))),
    ("an option with a reason", |all, at| has_reason(all[at])),
    ("an option without a reason", |all, at| !has_reason(all[at])),
    ("an option that says no", |all, at| says_no(all[at])),
    ("an option that doesn't say no", |all, at| !says_no(all[at])),
    ("the first option", |_, at| at == 0),
    ("the second option", |_, at| at == 1),
    ("the third option", |_, at| at == 2),
    ("the fourth option", |_, at| at == 3),
    ("the last option", |all, at| at + 1 == all.len()),
];

/// Returns a warning for each question whose options differ in form, and for each habit, such as always choosing the
/// shortest option, that beats chance in the course as a whole.
pub fn find_guessable_answers(course: &Course) -> Vec<Fault> {
    let steps = course.lessons.iter().flat_map(|lesson| &lesson.steps);
    let all: Vec<&Ask> =
        steps.filter_map(|step| if let Part::Ask(ask) = &step.part { Some(ask) } else { None }).collect();
    let mut shown = all.clone();
    shown.retain(|ask| matches!(ask.answer_method, AnswerMethod::Choice | AnswerMethod::Server));
    let mut warnings: Vec<Fault> = shown.iter().filter_map(|ask| check_form(ask)).collect();
    for (name, habit) in HABITS {
        // The app hides the options of a typed or picked answer, but the printed pages list them.
        warnings.extend(check_habit(name, habit, &shown).or_else(|| check_habit(name, habit, &all)));
    }
    warnings
}

fn check_form(ask: &Ask) -> Option<Fault> {
    let options = list_options(ask);
    let reasons = options.iter().filter(|option| has_reason(option)).count();
    if reasons > 0 && reasons < options.len() {
        return Some(
            ask.question
                .fault("only some options give a reason: expected a reason in all of them, or in none"),
        );
    }
    let shortest = options.iter().map(|option| length(option)).min()?;
    let longest = options.iter().map(|option| length(option)).max()?;
    let message =
        format!("one option has {shortest} characters and another {longest}: expected similar lengths");
    (longest - shortest > shortest.max(MAX_UNNOTICED_CHARS)).then(|| ask.question.fault(message))
}

/// Returns a warning at the first question that rewards a habit, if the habit beats chance.
fn check_habit(name: &str, habit: Habit, questions: &[&Ask]) -> Option<Fault> {
    let example = questions.iter().find(|ask| score(ask, habit) > score_by_chance(ask))?;
    let total: u64 = questions.iter().map(|ask| score(ask, habit)).sum();
    let chance: u64 = questions.iter().map(|ask| score_by_chance(ask)).sum();
    let best = FULL_SCORE * questions.len() as u64;
    let advantage = total.saturating_sub(chance);
    if advantage * 100 <= best * MAX_ADVANTAGE || advantage < MIN_EXTRA_ANSWERS * FULL_SCORE {
        return None;
    }
    let percent = |points: u64| (points * 100 + best / 2) / best;
    Some(example.question.fault(format!(
        "always choosing {name} answers {}% of {} questions, such as this one, and chance answers {}%: expected at \
         most {MAX_ADVANTAGE} points more",
        percent(total), questions.len(), percent(chance)
    )))
}

/// Returns a habit's expected score. The reader guesses among the options that fit the habit, or among all if none does.
fn score(ask: &Ask, habit: Habit) -> u64 {
    let options = list_options(ask);
    let chosen: Vec<usize> = (0..options.len()).filter(|at| habit(&options, *at)).collect();
    let right = chosen.iter().filter(|at| ask.choices[**at].is_right).count();
    (FULL_SCORE * right as u64).checked_div(chosen.len() as u64).unwrap_or(score_by_chance(ask))
}

fn score_by_chance(ask: &Ask) -> u64 {
    FULL_SCORE / ask.choices.len().max(1) as u64
}

fn list_options(ask: &Ask) -> Vec<&str> {
    ask.choices.iter().map(|choice| choice.text.text.as_str()).collect()
}

/// Returns the number of characters, without the marks for code and emphasis.
fn length(option: &str) -> usize {
    option.chars().filter(|letter| !"`*".contains(*letter)).count()
}

fn has_reason(option: &str) -> bool {
    option.contains(": ") || option.contains('：') || has_word(option, &["because", "since"])
}

fn says_no(option: &str) -> bool {
    option.contains("n't") || option.contains("n’t") || has_word(option, &NEGATIONS)
}

fn has_word(option: &str, words: &[&str]) -> bool {
    option
        .to_lowercase()
        .split(|letter: char| !letter.is_alphabetic() && letter != '-')
        .any(|word| words.contains(&word))
}
