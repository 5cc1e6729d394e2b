//! Compares a rolling restart without a handover to one with a handover.

use super::ComparedRun;
use crate::features::stage::recurring_faults::start_load;
use crate::model::run::Run;
use crate::raft::Micros;
use crate::recording::{Recording, Timed};
use crate::script::{self, Line};
use crate::sim::schedule::RollingRestart;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// The time that a restart may take beyond its rhythm and its elections, because leaders stay up after they hand over.
const HANDOVER_TIME: Micros = Micros::millis(2_000);

/// Returns the restart that a line starts; `None` for any other line.
pub(super) fn parse(line: &str) -> Option<RollingRestart> {
    match script::parse_line(line) {
        Ok(Some(Line::Act(Statement::RollingRestart(restart)))) => restart,
        Ok(_) | Err(_) => None,
    }
}

/// Returns two copies of the run, whose rolling restarts hand over only in the second. If the run has no rolling restart,
/// both get one at the playhead, under load.
pub(super) fn make_runs(run: &Run, wanted: RollingRestart) -> Result<[ComparedRun; 2], String> {
    let mut recording = run.timeline.player().recording().clone();
    if recording.is_real() {
        return Err(phrase!("compare.is_real").to_string());
    }
    let mut latest = run.timeline.latest();
    if find_last_restart(&recording).is_none() {
        recording.acts.truncate(run.timeline.player().executed_statement_count());
        latest = run.timeline.player().now();
        let statements = start_load(run).into_iter().chain([Statement::RollingRestart(Some(wanted))]);
        for (statement, nth) in statements.zip(run.timeline.player().checked().cluster.events_now()..) {
            recording.acts.push(Timed::new(latest, nth, statement));
        }
    }
    Ok([false, true].map(|hands_over| {
        let mut recording = recording.clone();
        super::retain(&mut recording, |statement| {
            if let Statement::RollingRestart(Some(restart)) = statement {
                restart.hands_over = hands_over;
                if wanted.rhythm != RollingRestart::default().rhythm {
                    restart.rhythm = wanted.rhythm;
                }
            }
            true
        });
        let end = find_last_restart(&recording).map(|(act, restart)| act.at + estimate_time(run, restart));
        let name =
            if hands_over { phrase!("compare.restart.handover") } else { phrase!("compare.restart.plain") };
        let latest = end.map_or(latest, |end| end.max(latest));
        ComparedRun { name: name.to_string(), recording, latest, queue: run.commands.queue().clone() }
    }))
}

fn find_last_restart(recording: &Recording) -> Option<(&Timed, RollingRestart)> {
    recording.acts.iter().rev().find_map(|act| {
        let Statement::RollingRestart(Some(restart)) = act.statement else { return None };
        Some((act, restart))
    })
}

/// Returns a time within which a healthy cluster finishes a restart.
fn estimate_time(run: &Run, restart: RollingRestart) -> Micros {
    let cluster = &run.timeline.frame().cluster;
    let turn = restart.rhythm.down.0 + restart.rhythm.up.0;
    let election = cluster.settings.server.election_timeout.1.0;
    Micros(cluster.machines.len() as u64 * turn + 2 * election + HANDOVER_TIME.0)
}
