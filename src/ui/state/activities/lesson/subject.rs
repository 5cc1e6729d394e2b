//! What a step or a scenario is about, so that the page gives it the room. Its scripts and conditions show that in every
//! language.

use crate::lesson::Goal;
use crate::raft::Index;
use crate::raft::log::{Log, Payload};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::ui::state::activities::lesson::LessonState;
use crate::ui::state::model::Model;
use crate::ui::state::model::lesson::data::{Part, Step, Task};
use crate::ui::state::model::lesson::place::AnswerState;

/// What scripts and conditions contain if they are about the data.
const DATA_WORDS: [&str; 6] = ["holds ", "lacks ", "GET ", "INCR ", "agree", "applied"];
/// What conditions contain if they are about the logs.
const LOG_WORDS: [&str; 7] = [" log", " last", " first", " snapshot", " commit", " match(", " next("];
/// What scripts contain if they add entries to the logs.
const WRITE_WORDS: [&str; 6] = ["SET ", "DEL ", "INCR ", "CAS ", "add S", "remove S"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Subject {
    pub has_data: bool,
    /// Whether a scenario speaks of terms. A lesson chooses its words itself.
    pub has_terms: bool,
}

/// Returns the subject of what is open.
pub(crate) fn of(model: &Model) -> Subject {
    let is_free = model.learning.link.is_none() && model.activity().scenario().is_none();
    if is_free { FREE_PLAY } else { find(model) }
}

const FREE_PLAY: Subject = Subject { has_data: true, has_terms: false };

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn find(model: &Model) -> Subject {
    let learning = &model.learning;
    let scenario = model.activity().scenario();
    let texts = match (&learning.sheet, &learning.lesson, scenario) {
        (Some(sheet), ..) if learning.is_staged() => texts_of_task(&sheet.task),
        (None, Some(lesson), _) if learning.is_staged() => {
            // A step without scripts speaks of the picture that the one before has left.
            let earlier = lesson.steps.iter().take(learning.at.step + 1).rev();
            earlier.map(texts_of_step).find(|texts| texts.iter().any(|it| !it.is_empty())).unwrap_or_default()
        }
        (_, _, Some(scenario)) => {
            let has =
                |word| scenario.script.lines().any(|line| line.contains("note ") && line.contains(word));
            let has_data = has(" data ") || model.unmodified_scenario().is_none();
            return Subject { has_data, has_terms: has(" term") };
        }
        _ => return FREE_PLAY,
    };
    let has = |words: &[&str]| texts.iter().any(|text| words.iter().any(|word| text.contains(word)));
    Subject { has_data: has(&DATA_WORDS) || learning.is_for_beginners(), has_terms: false }
}

pub(super) fn texts_of_step(step: &Step) -> Vec<&str> {
    let mut texts = match &step.part {
        Part::Read | Part::Challenge(_) => Vec::new(),
        Part::Ask(ask) => {
            ask.choices.iter().flat_map(|choice| &choice.when).map(text_of).chain([&*ask.reveal]).collect()
        }
        Part::Do(task) => texts_of_task(task),
    };
    texts.push(&step.show);
    texts
}

pub(super) fn texts_of_task(task: &Task) -> Vec<&str> {
    task.goals.iter().map(text_of).chain([&*task.solution]).collect()
}

fn text_of(goal: &Goal) -> &str {
    &goal.said.text
}

/// Returns whether a step's answers or goals are about the logs. A step without either is judged by its last `expect`.
pub(super) fn is_about_logs(step: &Step) -> bool {
    let is_match = |text: &str| LOG_WORDS.iter().any(|word| text.contains(word));
    match &step.part {
        Part::Ask(ask) => ask.choices.iter().flat_map(|choice| &choice.when).map(text_of).any(is_match),
        Part::Do(task) => task.goals.iter().map(text_of).any(is_match),
        Part::Read | Part::Challenge(_) => {
            step.show.lines().rfind(|line| line.starts_with("expect ")).is_some_and(is_match)
        }
    }
}

/// What one line can say about the logs of all servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LogSummary {
    Empty,
    /// All logs begin at the same index, and end with the same entry at this index.
    Equal(Index),
    Different,
}

pub(crate) fn summarize_logs(cluster: &Cluster) -> LogSummary {
    let ends = |log: &Log| (log.first_index(), log.last_index(), log.last_term());
    let mut all = cluster.machines.values().map(Machine::log).map(ends);
    let Some(first) = all.next() else { return LogSummary::Empty };
    match first {
        _ if all.any(|other| other != first) => LogSummary::Different,
        (_, Index(0), _) => LogSummary::Empty,
        (_, last, _) => LogSummary::Equal(last),
    }
}

/// Returns whether the open step needs the logs in full. `at_end` is the cluster at which the step's playback ends.
///
/// A task is judged by what the learner is going to do, so that its controls stay in place. A question is judged by what
/// there is to see, and again once it is answered.
pub(super) fn needs_logs(learning: &LessonState, at_end: &Cluster) -> bool {
    let changes_logs = |text: &str| LOG_WORDS.iter().chain(&WRITE_WORDS).any(|word| text.contains(word));
    if learning.task().is_some_and(|task| texts_of_task(task).into_iter().any(changes_logs)) {
        return true;
    }
    let is_subject = learning.step().is_some_and(|step| {
        let is_revealed = learning.at.answer != AnswerState::Open;
        let reveals_change = matches!(&step.part, Part::Ask(ask) if is_revealed && changes_logs(&ask.reveal));
        reveals_change || is_about_logs(step) || spells_out_logs(step)
    });
    // The first leader's no-op alone decides nothing.
    let has_entries = at_end.machines.values().map(Machine::log).any(|log| {
        log.last_index() > Index(1) || log.iter().any(|(_, entry)| entry.payload != Payload::Noop)
    });
    match summarize_logs(at_end) {
        LogSummary::Empty => false,
        LogSummary::Equal(_) => is_subject,
        LogSummary::Different => is_subject || has_entries,
    }
}

/// Returns whether a step's script checks the terms in a log, as it does when the step's text describes that log.
fn spells_out_logs(step: &Step) -> bool {
    step.show.lines().any(|line| line.starts_with("expect ") && line.contains(" log="))
}

/// Returns whether a phone shows one line in place of the logs.
pub(crate) fn folds_logs(learning: &LessonState) -> bool {
    learning.link.is_some() && !learning.at.shows_logs && !learning.at.away
}
