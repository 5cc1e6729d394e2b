//! Chooses the buttons of a task's box: one for each kind of action in the task's solution.
//!
//! A button offers every server or message that the action can apply to, and the buttons with short labels come first.
//! So they give away neither the solution's targets nor its order.

use crate::features::lessons::place::TaskControl;
use crate::features::stage::rewiring::split_off;
use crate::lesson::attempt::Assignment;
use crate::lesson::means::{only_write, parse_lines};
use crate::raft::{Micros, ServerId};
use crate::script::Line;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::packet::Pattern;
use crate::sim::statement::{ClientId, Ends, Operation, Party, Statement};
use crate::words::language::{Phrase, phrase};

/// A larger cluster has too many groups of servers to list.
const MAX_SERVERS_FOR_GROUPS: usize = 5;
const MAX_LISTED_MESSAGES: usize = 24;

type Targets = Vec<(String, Vec<Statement>)>;

pub(super) fn list(assignment: Assignment, cluster: &Cluster) -> Vec<TaskControl> {
    let mut controls = Vec::new();
    for line in parse_lines(assignment.solution) {
        controls.extend(match line {
            Line::Act(Statement::Ask { client, operation }) => {
                for_request(client, &operation, assignment, cluster)
            }
            Line::Act(statement) => {
                for_servers(&statement, cluster).or_else(|| for_network(&statement, cluster))
            }
            _ => None,
        });
    }
    controls.sort_by(|one, other| (one.label.len(), &one.label).cmp(&(other.label.len(), &other.label)));
    controls.dedup_by(|one, other| one.label == other.label);
    for control in &mut controls {
        control
            .targets
            .retain(|(_, statements)| statements.iter().all(|it| assignment.check_allowed(it).is_ok()));
    }
    controls
}

pub(super) fn has_slow_writes(cluster: &Cluster) -> bool {
    cluster.machines.values().any(|machine| machine.disk.own.unwrap_or(cluster.settings.fsync).1 > Micros(0))
}

/// Returns the label of a button that runs `settle`, which also finishes disk writes.
pub fn label_delivery(label: Phrase, has_slow_writes: bool) -> String {
    if has_slow_writes { phrase!("task.with_writes", action = label) } else { label }.to_string()
}

/// Returns the button for a client's command; `None` if the Write button sends that command.
fn for_request(
    client: ClientId,
    operation: &Operation,
    assignment: Assignment,
    cluster: &Cluster,
) -> Option<TaskControl> {
    let ask = |at| Statement::Ask { client, operation: Operation { at, ..operation.clone() } };
    let targets = if assignment.challenge.is_some() && operation.at.is_some() {
        list_servers(cluster, |_| true, &|id| ask(Some(id)))
    } else if only_write(assignment.solution).is_some_and(|(_, write)| write == *operation) {
        return None;
    } else {
        without_choice(ask(operation.at))
    };
    Some(TaskControl { label: operation.command.to_string(), targets })
}

/// Returns the button for a statement about one server; `None` for other statements.
fn for_servers(statement: &Statement, cluster: &Cluster) -> Option<TaskControl> {
    let running = |act: &dyn Fn(ServerId) -> Statement| list_servers(cluster, Machine::is_running, act);
    let not_leading =
        |act: &dyn Fn(ServerId) -> Statement| list_servers(cluster, |it| it.is_running() && !leads(it), act);
    let (label, targets) = match *statement {
        Statement::Timeout(Party::Server(_)) => {
            (phrase!("bar.time_out"), not_leading(&|id| Statement::Timeout(id.into())))
        }
        Statement::Transfer { at, .. } => {
            (phrase!("menu.lead"), not_leading(&|to| Statement::Transfer { to, at }))
        }
        Statement::Beat(_) => {
            (phrase!("inspector.heartbeat"), list_servers(cluster, leads, &Statement::Beat))
        }
        Statement::Kill(_) => (phrase!("menu.crash"), running(&Statement::Kill)),
        Statement::Start(_) => {
            (phrase!("menu.start"), list_servers(cluster, |it| it.host.is_none(), &Statement::Start))
        }
        Statement::Pause(_) => (phrase!("menu.pause"), running(&Statement::Pause)),
        Statement::Resume(_) => {
            (phrase!("menu.resume"), list_servers(cluster, |it| it.paused, &Statement::Resume))
        }
        Statement::Snapshot(_) => (phrase!("inspector.snapshot"), running(&Statement::Snapshot)),
        Statement::Sync(_) => (
            phrase!("task.finish_write"),
            list_servers(cluster, |it| !it.disk.pending.is_empty(), &Statement::Sync),
        ),
        Statement::Disk(_, None) => (phrase!("task.usual_disk"), running(&|id| Statement::Disk(id, None))),
        Statement::Remove { .. } => (
            phrase!("menu.remove"),
            list_servers(cluster, |_| true, &|server| Statement::Remove { server, at: None }),
        ),
        Statement::Add { learner, at, .. } => {
            let server = (1..).map(ServerId).find(|id| !cluster.machines.contains_key(id))?;
            (phrase!("seat.add"), without_choice(Statement::Add { server, learner, at }))
        }
        _ => return None,
    };
    Some(TaskControl { label: label.to_string(), targets })
}

/// Returns the button for a statement about links or messages; `None` for other statements.
fn for_network(statement: &Statement, cluster: &Cluster) -> Option<TaskControl> {
    let servers = cluster.machines.keys().copied();
    let (label, targets) = match statement {
        Statement::Partition(_) => {
            (phrase!("menu.cut_off"), servers.map(|id| (id.to_string(), split_off(cluster, &[id]))).collect())
        }
        Statement::Cut(Ends { to, both: false, .. }) => {
            let others = servers.map(Party::from).filter(|other| other != to);
            let links = others.flat_map(|other| [(*to, other), (other, *to)]);
            let cut = |(from, to): (Party, Party)| {
                (format!("{from} → {to}"), vec![Statement::Cut(Ends { from, to, both: false })])
            };
            (phrase!("menu.cut"), links.map(cut).collect())
        }
        Statement::Heal(None) => (phrase!("menu.heal"), without_choice(statement.clone())),
        Statement::Deliver(_) => (phrase!("task.deliver_one"), list_messages(cluster)),
        Statement::Settle(among) if !among.is_empty() && cluster.machines.len() <= MAX_SERVERS_FOR_GROUPS => {
            let label = label_delivery(phrase!("task.deliver_among"), has_slow_writes(cluster));
            return Some(TaskControl { label, targets: list_groups(cluster) });
        }
        _ => return None,
    };
    Some(TaskControl { label: label.to_string(), targets })
}

fn leads(machine: &Machine) -> bool {
    machine.host.as_ref().is_some_and(|host| host.server.is_leader())
}

fn without_choice(statement: Statement) -> Targets {
    vec![(String::new(), vec![statement])]
}

fn list_servers(
    cluster: &Cluster,
    fits: fn(&Machine) -> bool,
    act: &dyn Fn(ServerId) -> Statement,
) -> Targets {
    let fitting = cluster.machines.iter().filter(|(_, machine)| fits(machine));
    fitting.map(|(id, _)| (id.to_string(), vec![act(*id)])).collect()
}

fn list_messages(cluster: &Cluster) -> Targets {
    let packets = cluster.network.in_flight.values().take(MAX_LISTED_MESSAGES).map(|flight| &flight.packet);
    packets
        .map(|it| {
            (
                format!("{} → {} {}", it.from, it.to, it.kind()),
                vec![Statement::Deliver(Pattern::Number(it.id))],
            )
        })
        .collect()
}

/// Lists a delivery within each group that has at least two servers and leaves at least one out.
fn list_groups(cluster: &Cluster) -> Targets {
    let mut groups: Vec<Vec<Party>> = vec![Vec::new()];
    for id in cluster.machines.keys() {
        for mut group in groups.clone() {
            group.push(Party::Server(*id));
            groups.push(group);
        }
    }
    groups.retain(|group| (2..cluster.machines.len()).contains(&group.len()));
    let name = |group: &[Party]| group.iter().map(Party::to_string).collect::<Vec<_>>().join(" ");
    groups.into_iter().map(|group| (name(&group), vec![Statement::Settle(group)])).collect()
}
