//! Reads recorded histories and judges whether they are linearizable.
//!
//! A text holds Jepsen's maps, a log with one step per line, or our own JSON ([`raftarium_analysis::export::history`]).

mod arguments;
mod counter;
mod edn;
mod forms;
mod log;
mod maps;
mod objects;
mod place;
mod queue;
mod set;
mod steps;
mod table;
#[cfg(test)]
mod tests;
mod transaction;
mod workload;

use crate::check::linearize::Verdict;
use crate::check::recorded::cell::Value;
use crate::check::recorded::{Calls, Lookahead, order, smallest};
use crate::export::history;
use crate::script::error::escaped;
use crate::store::text::quoted;
use objects::{Conflict, Object};
use steps::{Action, Kind, Step};
use workload::Workload;

/// Maximum number of search steps spent on narrowing a violation down to a few calls.
const MAX_BLAME_STEPS: usize = 2_000_000;

/// Maximum number of calls that are listed for one conflict.
const MAX_LISTED_CALLS: usize = 50;

/// The result for one history.
pub struct Judgement {
    pub verdict: Verdict,
    /// Lines that explain the verdict.
    pub explanation: Vec<String>,
}

/// Judges a history in at most `budget` steps for each key. Registers and counters start at `initial`, if it is given.
pub fn judge_text(text: &str, budget: usize, initial: Option<&str>) -> Result<Judgement, String> {
    let steps = match (maps::detect(text), text.trim_start().chars().next()) {
        (Some(reader), _) => maps::read(text, reader)?,
        (None, None) => return Err("is empty; expected a recorded history".into()),
        (None, Some('{' | '[')) => {
            return history::read_within(text, budget).map(|runs| judge_runs(&runs, budget));
        }
        (None, Some(_)) => log::read(text)?,
    };
    if steps.is_empty() {
        return Err("holds no call; expected a recorded history".into());
    }
    let mut steps: Vec<Step> = steps.into_iter().flatten().collect();
    steps::infer_actions(&mut steps);
    let workload = Workload::prepare(&mut steps)?;
    let objects = objects::group_by_object(&steps, workload)?;
    let initial = match initial {
        Some("nil") => None,
        Some(value) => Some(value.into()),
        None => default_initial(steps.iter()),
    };
    forms::check(&steps, workload, &initial)?;
    let mut judgement = judge_objects(&objects, workload, &initial, budget)?;
    judgement.explanation.extend(workload.consistency_note().map(String::from));
    if workload == Workload::Register && judgement.verdict == Verdict::NotLinearizable {
        judgement.explanation.extend(register_hint(&objects, &initial, budget).map(String::from));
    }
    Ok(judgement)
}

/// Returns a hint if another checker might accept this non-linearizable history because it makes different assumptions.
fn register_hint(objects: &[Object], initial: &Value, budget: usize) -> Option<&'static str> {
    // Knossos' models often start at 0, and a history does not record that.
    let zero = Some("0".into());
    let fits_zero = |object: &Object| match object.has_transactions() {
        true => order(&object.as_table(&zero), &mut { budget }) == Verdict::Linearizable,
        false => order(&object.as_register(&zero), &mut { budget }) == Verdict::Linearizable,
    };
    if initial.is_none() && objects.iter().all(fits_zero) {
        return Some("it is linearizable if registers start at 0 instead of nil: use `--initial 0`");
    }
    let hint = "judged for strict serializability; a weaker level, such as read committed, may allow this";
    objects.iter().any(Object::has_transactions).then_some(hint)
}

/// Returns the default initial value: the empty string for a key-value history such as porcupine's, otherwise `nil`.
fn default_initial<'a>(mut steps: impl Iterator<Item = &'a Step>) -> Value {
    let reads_nil = |step: &Step| {
        (step.kind, step.action) == (Kind::Ok, Action::Get) && steps::value_of(&step.value).is_none()
    };
    steps
        .all(|step| matches!(step.action, Action::Get | Action::Put | Action::Append) && !reads_nil(step))
        .then(|| "".into())
}

/// Judges histories in our own format, with the checker that watches live runs.
fn judge_runs(runs: &[history::RunHistory], budget: usize) -> Judgement {
    let mut judgement = Judgement { verdict: Verdict::Linearizable, explanation: Vec::new() };
    for run in runs {
        let verdict = run.history.verdict_after(budget);
        judgement.verdict = judgement.verdict.max(verdict);
        let name = run.name.as_ref().filter(|_| runs.len() > 1);
        let of = name.map_or_else(String::new, |name| format!("{}: ", quoted(name.as_bytes())));
        judgement.explanation.extend(run.broken.iter().map(|why| format!("{of}{why}")));
        if verdict == Verdict::NotDecided {
            judgement.explanation.push(format!("{of}{}", describe_exhausted_budget(budget)));
        }
    }
    judgement
}

/// Judges each object separately: a history is linearizable if each object's is (Herlihy and Wing 1990).
fn judge_objects(
    objects: &[Object],
    workload: Workload,
    initial: &Value,
    budget: usize,
) -> Result<Judgement, String> {
    let mut judgement = Judgement { verdict: Verdict::Linearizable, explanation: Vec::new() };
    for object in objects {
        match workload {
            Workload::Register if object.has_transactions() => {
                judgement.check_object(object, &object.as_table(initial), budget)
            }
            Workload::Register => judgement.check_object(object, &object.as_register(initial), budget),
            Workload::Set => judgement.record_conflict(object, set::find_conflict(object)?),
            Workload::Queue => judgement.record_conflict(object, queue::find_conflict(object)?),
            Workload::Counter => {
                let initial = initial.as_deref().map_or(Ok(0), str::parse::<i64>);
                let initial =
                    initial.map_err(|_| "is a counter's history, so `--initial` takes an integer")?;
                let calls = counter::calls(object, initial.into())?;
                match counter::find_read_out_of_bounds(object, calls.state) {
                    None => judgement.check_object(object, &calls, budget),
                    conflict => judgement.record_conflict(object, conflict),
                }
            }
        }
    }
    Ok(judgement)
}

impl Judgement {
    /// Records a conflict, if there is one.
    fn record_conflict(&mut self, object: &Object, conflict: Option<Conflict>) {
        let Some(Conflict { reason, calls }) = conflict else { return };
        self.verdict = Verdict::NotLinearizable;
        self.explanation.push(format!("{}{}:", object.key_prefix(), escaped(&reason)));
        let omitted = calls.len().saturating_sub(MAX_LISTED_CALLS);
        self.explanation.extend((omitted > 0).then(|| format!("  ({omitted} earlier not shown)")));
        self.explanation.extend(calls[omitted..].iter().map(|call| format!("  {}", call.describe())));
    }

    /// Searches for an order, and records the result.
    fn check_object<M: Lookahead>(&mut self, object: &Object, calls: &Calls<M>, budget: usize) {
        let verdict = order(calls, &mut { budget });
        self.verdict = self.verdict.max(verdict);
        match verdict {
            Verdict::Linearizable => {}
            Verdict::NotDecided => {
                self.explanation.push(format!("{}{}", object.key_prefix(), describe_exhausted_budget(budget)))
            }
            Verdict::NotLinearizable => {
                let blamed = smallest(calls, MAX_BLAME_STEPS);
                let calls = blamed.iter().map(|index| &object.operations[*index]);
                self.record_conflict(object, Some(Conflict::new(describe_conflict(blamed.len()), calls)));
            }
        }
    }
}

fn describe_exhausted_budget(budget: usize) -> String {
    format!("{budget} steps did not suffice to find an order, nor to rule it out")
}

fn describe_conflict(calls: usize) -> String {
    match calls {
        1 => "no order explains this answer, whatever else happened".into(),
        calls => format!("no order explains these {calls} answers, whatever else happened"),
    }
}
