//! Builds a step's run: everything that earlier steps did, followed by the stretch to show.

use crate::features::lessons::data::read::passage;
use crate::lesson::Stage;
use crate::lesson::data::{Lesson, Part, Step};
use crate::lesson::stage::begins_new_run;
use crate::raft::Time;
use crate::recording::Recording;
use crate::script::{Line, parse_line};
use crate::sim::statement::Statement;

/// A time, and the number of events that have happened at that time.
pub type Moment = (Time, u32);

/// A run that is to be played from one moment to another.
#[derive(Clone, Debug, PartialEq)]
pub struct StagedRun {
    pub recording: Recording,
    /// Where the segment begins.
    pub begin: Moment,
    /// Where it ends.
    pub end: Moment,
    /// The number of earlier notes at the time at which the segment begins.
    pub noted: usize,
    /// When each of its events happens.
    pub events: Vec<Time>,
}

/// Returns the scripts of all earlier steps, including their reveals and solutions.
pub(crate) fn earlier_scripts(lesson: &Lesson, step: usize) -> Vec<&str> {
    lesson.steps[..step].iter().flat_map(|step| [step.show.as_str(), reveal_or_solution(step)]).collect()
}

/// Splits the first script of a run into its set-up, which is skipped, and the story that the step's text is about.
///
/// The set-up ends with the last `run until` or `settle` before any note. Showing it would contradict the text for
/// several seconds: "S2 and S3 are down" beside a picture in which they still elect their first leader.
pub(crate) fn split_setup(script: &str) -> (&str, &str) {
    let (mut offset, mut end) = (0, 0);
    for line in script.split_inclusive('\n') {
        let follows_setup = end > 0 && end == offset;
        offset += line.len();
        match parse_line(line.trim_end()).ok().flatten() {
            Some(Line::Act(Statement::Note(_))) => break,
            Some(Line::RunUntil { .. } | Line::Act(Statement::Settle(_))) => end = offset,
            Some(Line::Expect(_) | Line::Run(_)) if follows_setup => end = offset,
            Some(_) | None => {}
        }
    }
    script.split_at(end)
}

/// Returns a step's reveal or solution.
pub(crate) fn reveal_or_solution(step: &Step) -> &str {
    match &step.part {
        Part::Ask(ask) => &ask.reveal,
        Part::Do(task) => &task.solution,
        Part::Read | Part::Challenge(_) => "",
    }
}

/// Plays the earlier scripts without showing them, and computes the events of the last one.
///
/// # Errors
/// If a script cannot be played.
pub fn stage(before: &[&str], last: &str) -> Result<StagedRun, String> {
    let mut stage = Stage::default();
    // `lesson check` has already reported any unexpected violation.
    stage.allow_violations();
    let mut pieces: Vec<&str> = before.to_vec();
    pieces.push(last);
    // Scripts before the last `case` have no effect.
    let first = pieces.iter().rposition(|piece| begins_new_run(piece)).unwrap_or(0);
    let (mut begin, mut happened, mut noted) = (stage.now(), 0, 0);
    for (index, piece) in pieces.iter().enumerate().skip(first) {
        if index + 1 == pieces.len() {
            (begin, happened, noted) = match index == first {
                true => Default::default(),
                false => (stage.now(), stage.events().len(), count_notes_now(&stage)),
            };
        }
        if let Some(fault) = stage.play(&passage((*piece).into())).first() {
            return Err(fault.message.clone());
        }
        stage.allow_violations();
    }
    Ok(StagedRun {
        recording: stage.recording(),
        begin,
        end: stage.now(),
        noted,
        events: stage.events()[happened..].to_vec(),
    })
}

/// Returns the number of notes at the run's current time.
fn count_notes_now(stage: &Stage) -> usize {
    let now = stage.acts().iter().rev().take_while(|act| act.at == stage.now().0);
    now.filter(|act| matches!(act.statement, Statement::Note(_))).count()
}
