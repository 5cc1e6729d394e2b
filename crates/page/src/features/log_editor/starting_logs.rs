//! Starts a new run from the present logs, after the user has changed some of them.

use crate::features::branches::state::BranchAction;
use crate::features::log_editor::state::StartingLogs;
use crate::features::runs::autosave;
use crate::features::runs::state::show_name;
use crate::model::action::Action;
use crate::model::notice::Notice;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::puzzle::find_earliest_term;
use crate::raft::log::{Log, Payload};
use crate::raft::{Index, ServerId, Term};
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::{Given, GivenEntries, Setup, Statement};
use crate::store::decode_command;
use crate::story::sides::is_gone;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Reads the logs of all servers from S1 to the last server that hasn't left the cluster. Configuration entries become
/// entries without a command.
pub fn read(cluster: &Cluster) -> StartingLogs {
    let count = cluster.machines.keys().rfind(|id| !is_gone(cluster, **id)).map_or(1, |id| id.0);
    let mut logs = StartingLogs::default();
    for (server, id) in (1..=count).map(ServerId).enumerate() {
        let machine = cluster.machines.get(&id);
        logs.table.down.extend(machine.is_none_or(|it| it.host.is_none()).then_some(server));
        let log = machine.map(log_of);
        let mut terms = log.map_or_else(Vec::new, |log| recover_compacted_terms(cluster, log));
        for (index, entry) in log.into_iter().flat_map(|log| log.iter()) {
            let term = entry.term.0 as usize;
            if let Payload::Command(bytes) = &entry.payload
                && let Ok((request, _)) = decode_command(bytes)
            {
                logs.commands.insert((index.0 as usize, term), request.command);
            }
            terms.push(term);
        }
        logs.table.logs.push(terms);
    }
    logs
}

fn log_of(machine: &Machine) -> &Log {
    machine.host.as_ref().map_or(&machine.disk.durable.log, |host| &host.server.log)
}

/// Returns the terms of the entries that a snapshot has replaced in `log`. If the run began with the snapshot, a term
/// may be known nowhere. That entry gets the term of the entry after it.
fn recover_compacted_terms(cluster: &Cluster, log: &Log) -> Vec<usize> {
    let mut terms = Vec::new();
    let mut term = log.prefix.term;
    for index in (1..=log.prefix.index.0).rev().map(Index) {
        term = cluster.committed().term(index).or_else(|| find_term(cluster, index, term)).unwrap_or(term);
        terms.push(term.0 as usize);
    }
    terms.reverse();
    terms
}

/// Finds the term that the leader of `later_term` had at `index`. Any log with an entry of that leader at or after
/// `index` shows it (Log Matching). Returns `None` if there is no such log.
fn find_term(cluster: &Cluster, index: Index, later_term: Term) -> Option<Term> {
    cluster.machines.values().map(log_of).find_map(|log| {
        let term = log.term(index)?;
        (index.0..=log.last_index().0).any(|at| log.term(Index(at)) == Some(later_term)).then_some(term)
    })
}

/// Fills in the command of each entry in `given` that was typed as only a term, using the command that `logs` has at
/// the same index and term. Otherwise two entries with the same index and term would differ, which breaks Log Matching.
pub(crate) fn with_known_commands(mut given: Given, logs: &StartingLogs) -> Given {
    let first = given.snapshot.map_or(1, |(index, _)| index.0 as usize + 1);
    let typed = std::mem::take(&mut given.log);
    let entries = typed.iter().flat_map(|entries| std::iter::repeat_n(entries, entries.times));
    for (GivenEntries { term, command, .. }, index) in entries.zip(first..) {
        let command = command.as_ref().or(logs.commands.get(&(index, term.0 as usize))).cloned();
        given.push(GivenEntries { term: *term, command, times: 1 });
    }
    given
}

/// Returns the set-up of a run with these logs and the present settings. `given` replaces one server's state.
pub fn setup(open: Option<&Timeline>, logs: &StartingLogs, mut given: Option<Given>) -> Setup {
    let rows = &logs.table.logs;
    // The servers start in the highest term that occurs anywhere. If they started in a lower term, one of them could be
    // elected for a term that already has entries, which can't happen in Raft. Some logs need an even later term, whose
    // leader only copied old entries.
    let terms = rows.iter().flatten().copied().chain(find_earliest_term(rows).filter(|term| *term > 0));
    let mut highest = terms.max().map(|term| Term(term as u64));
    if let Some(given) = &mut given {
        let last_term = given.log.last().map(|entries| entries.term);
        highest = highest.max(last_term).max(given.term);
        given.term = given.term.or(highest);
    }
    let row = |(terms, id): (&Vec<usize>, u16)| {
        let mut row = Given {
            server: ServerId(id),
            term: highest,
            vote: None,
            snapshot: None,
            log: Vec::new(),
            commit: None,
        };
        for (term, index) in terms.iter().zip(1..) {
            let command = logs.commands.get(&(index, *term)).cloned();
            row.push(GivenEntries { term: Term(*term as u64), command, times: 1 });
        }
        row
    };
    let mut all: Vec<Given> = rows.iter().zip(1..).map(row).filter(|row| row.term.is_some()).collect();
    all.retain(|row| given.as_ref().is_none_or(|given| given.server != row.server));
    all.extend(given);
    let mut setup = Setup { servers: rows.len() as u16, given: all, ..Setup::default() };
    // Keep the seed, settings and rules, unless they come from real servers, whose settings don't suit a simulated run.
    if let Some(open) = open.filter(|open| !open.player().recording().is_real()) {
        let cluster = &open.frame().cluster;
        (setup.seed, setup.settings, setup.rules) =
            (open.player().recording().setup.seed, cluster.settings.clone(), cluster.rules);
    }
    setup
}

/// Creates a paused run in which the servers of `down` have crashed.
///
/// # Errors
///
/// If the set-up contradicts itself.
pub fn begin(setup: Setup, down: &[usize]) -> Result<Run, String> {
    let mut player = Player::new(setup).map_err(|refused| refused.to_string())?;
    for server in down {
        player.act(Statement::Kill(ServerId(*server as u16 + 1))).map_err(|refused| refused.to_string())?;
    }
    let mut run = Run::new(player);
    run.timeline.playback_mut().pause(Pause::Chosen);
    Ok(run)
}

/// Returns the notice for a run that starts from logs, in place of the open one.
pub fn announce(page: &Page) -> Notice {
    let text = match page.run().filter(|_| autosave::needs_saving(page)) {
        Some(open) => phrase!("editor.started.kept", name = show_name(&open.name)),
        None => phrase!("editor.started"),
    };
    Notice::new(text.to_string(), phrase!("message.undo").text(), Action::Branch(BranchAction::Undo))
}
