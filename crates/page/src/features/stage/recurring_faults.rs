//! The presses that start a fault that comes and goes.

use crate::features::commands::action::Command;
use crate::model::action::Action;
use crate::model::run::Run;
use crate::sim::schedule::Rhythm;
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Ends, Statement};

/// The number of clients in the page's own load.
const LOAD_CLIENTS: usize = 3;

/// Returns the press that starts a fault so that its effects can be seen: in real time, and with a load unless there is one.
pub(crate) fn start(run: &Run, fault: Statement) -> Action {
    let mut statements = start_load(run);
    statements.push(fault);
    Action::Command(Command::InRealTime(statements))
}

/// Returns the statements that start the page's own load; none if clients are sending one already.
pub(crate) fn start_load(run: &Run) -> Vec<Statement> {
    let cluster = &run.timeline.frame().cluster;
    let mut statements =
        Vec::from_iter((!cluster.settings.timers).then(|| Statement::Set(vec![Setting::Timers(true)])));
    if cluster.loads.is_empty() {
        let named = run.commands.find_named_clients(&run.timeline);
        // c1 stays free for lines that run as they are written.
        let clients = named.list_idle(cluster).filter(|id| *id != ClientId(1)).take(LOAD_CLIENTS);
        statements
            .extend(clients.map(|client| Statement::Load { client, load: Some(cluster.sustainable_load()) }));
    }
    statements
}

/// Returns the statement that lets the leader's link to the next server flap; `None` if there is no such link.
pub(crate) fn flap_leaders_link(run: &Run) -> Option<(Ends, Statement)> {
    let cluster = &run.timeline.frame().cluster;
    let mut running = cluster.machines.iter().filter(|(_, it)| it.is_running()).map(|(id, _)| *id);
    let one = cluster.leader().or_else(|| running.next())?;
    let other = running.find(|id| *id != one)?;
    let ends = Ends { from: one.min(other).into(), to: one.max(other).into(), both: true };
    Some((ends, Statement::Flap(ends, Rhythm::FLAP)))
}

/// Returns a link as buttons name it: `S1 – S2`, or `S1 → S2` for one direction.
pub(crate) fn name_link(Ends { from, to, both }: Ends) -> String {
    format!("{from} {} {to}", if both { '–' } else { '→' })
}
