//! The stops of a message log: its first and last line, the evidence for a fault, the fault, and each hint.

use raftarium_page::features::guide::stops::state::{Control, Stop, Stops};

use std::collections::BTreeMap;

use super::ViewerMsg;
use crate::foreign::Run;
use crate::foreign::log::StepId;

/// Returns the stops at the step `now`. `opening` is the step at which the log opened.
pub(super) fn of(run: &Run, now: StepId, opening: StepId) -> Stops<ViewerMsg> {
    let mut kinds = BTreeMap::from([(0, ""), (opening, ""), (run.log.steps.len() - 1, "")]);
    kinds.extend(run.fault.iter().flat_map(|fault| &fault.evidence).map(|step| (*step, "")));
    kinds.extend(run.hints.iter().map(|hint| (hint.step, "Hint. ")));
    let fault = run.fault.as_ref().map(|fault| fault.step);
    kinds.extend(fault.map(|step| (step, "The fault. ")));

    let passed = kinds.range(..=now).count();
    let mut list = Vec::new();
    for (nth, (step, kind)) in kinds.iter().enumerate() {
        let title = format!("{kind}Line {}: {}", run.log.steps[*step].line, run.log.describe(*step)[0]);
        list.push(Stop {
            title,
            result: ("", ""),
            is_current: nth + 1 == passed,
            open: ViewerMsg::Seek(*step),
        });
    }
    let seek = |label, step: Option<StepId>| Control { label, msg: step.map(ViewerMsg::Seek) };
    let next = match fault.filter(|fault| (opening..*fault).contains(&now)) {
        Some(fault) => seek("Show the fault", Some(fault)),
        None => seek("Next", kinds.keys().copied().find(|step| *step > now)),
    };
    Stops {
        title: if run.log.name.is_empty() { "Your Raft".into() } else { run.log.name.clone() },
        summary: String::new(),
        position: Some((passed, list.len())),
        list,
        extras: Vec::new(),
        leave: Control::new("Close", ViewerMsg::Close),
        back: seek("Back", kinds.keys().copied().rfind(|step| *step < now)),
        next,
        is_unfinished: false,
    }
}
