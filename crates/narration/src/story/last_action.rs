//! Finds the last thing that the user did to the cluster among a run's latest statements.

use super::news::late_arrival;
use super::writes::recent_calls;
use crate::facts::{
    ChangeGoal, ChangeRequest, ChangeState, Standing, has_failed_to_join, latest_removal, recent_changes,
    running_servers, standing,
};
use crate::raft::membership::Change;
use crate::raft::{ServerId, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
use crate::sim::machine::Machine;
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Ends, Operation, Party, Statement};

/// Maximum number of statements that [`LastAction::find`] needs. It bounds the cost in long runs.
pub const MAX_STATEMENTS: usize = 64;

/// The action that the card speaks of.
#[derive(Clone, Debug)]
pub struct LastAction<'a> {
    pub(super) at: Time,
    pub(super) kind: ActionKind<'a>,
}

/// The actions that have a card of their own.
#[derive(Clone, Debug)]
pub(super) enum ActionKind<'a> {
    /// A write or a read.
    Request(ClientId, &'a Call),
    /// A crash or a pause.
    Stop(ServerId),
    /// A restart; `None` if the server isn't known.
    Start(Option<ServerId>),
    Resume(ServerId),
    /// One cut link, or `None` for a partition.
    Cut(Option<ServerLink>),
    /// One healed link, or `None` for all. `cut_at` is when the links were first cut.
    Heal {
        link: Option<ServerLink>,
        cut_at: Time,
    },
    SlowDown(ServerLink),
    /// `is_new` is false if the server has had a log before.
    Add {
        request: &'a ChangeRequest,
        server: ServerId,
        is_new: bool,
    },
    /// A removal, or a cure for a removed server that still runs.
    Remove(ServerId),
    /// A handover to this server.
    Transfer(&'a ChangeRequest, ServerId),
    /// Any other change of members.
    Change(&'a ChangeRequest),
    /// Any other statement, with its event if that is still kept. For a release, that is the message's arrival.
    Other(&'a Statement, Option<&'a Event>),
    /// A button was pressed on real servers, and their recording doesn't show its effect yet.
    Unknown,
}

/// A link between two servers, in one direction or both.
#[derive(Clone, Copy, Debug)]
pub(super) struct ServerLink {
    pub from: ServerId,
    pub to: ServerId,
    pub both: bool,
}

/// Statements with their times, newest first.
type History<'a, 'b> = &'b [(Time, &'a Statement)];

impl<'a> LastAction<'a> {
    /// Finds the last action among the latest `statements`, which are given newest first. Returns `None` if there is
    /// none. Statements that the page makes by itself don't count.
    pub fn find(
        cluster: &'a Cluster,
        statements: History<'a, '_>,
        events: &'a [Event],
    ) -> Option<LastAction<'a>> {
        statements.iter().enumerate().find_map(|(position, &(at, statement))| {
            let before = &statements[position + 1..];
            let is_by_user = !is_automatic(cluster, at, statement, before);
            is_by_user.then(|| {
                let kind =
                    classify(cluster, at, statement, before).filter(|kind| !is_overtaken(cluster, at, kind));
                LastAction {
                    at,
                    kind: kind.unwrap_or_else(|| {
                        let event = find_event(events, at, statement);
                        ActionKind::Other(
                            statement,
                            event.map(|act| late_arrival(events, act).unwrap_or(act)),
                        )
                    }),
                }
            })
        })
    }

    /// Returns when the action had run its course; `None` while its request or its change is under way.
    pub(super) fn find_end(&self) -> Option<Time> {
        match self.kind {
            ActionKind::Request(_, call) => call.end.as_ref().map(|end| end.at),
            ActionKind::Add { request, .. }
            | ActionKind::Transfer(request, _)
            | ActionKind::Change(request) => {
                matches!(request.state, ChangeState::Done | ChangeState::NotDone(_))
                    .then_some(request.updated_at)
            }
            ActionKind::Stop(_)
            | ActionKind::Start(_)
            | ActionKind::Resume(_)
            | ActionKind::Cut(_)
            | ActionKind::Heal { .. }
            | ActionKind::SlowDown(_)
            | ActionKind::Remove(_)
            | ActionKind::Other(..)
            | ActionKind::Unknown => Some(self.at),
        }
    }

    /// Returns the action for a button that was pressed on real servers. Their recording has only its effects.
    pub fn of_button(cluster: &'a Cluster, action: super::Action) -> LastAction<'a> {
        use super::{Action, Scene, writes};
        let kind = match action {
            Action::Write => writes::recent_writes(cluster)
                .first()
                .map(|(client, call)| ActionKind::Request(*client, call)),
            Action::Crash => Scene::of(cluster).down.first().map(|id| ActionKind::Stop(*id)),
            Action::Start => Some(ActionKind::Start(None)),
            Action::Split => cluster.network.any_cut().then_some(ActionKind::Cut(None)),
            Action::Heal => Some(ActionKind::Heal { link: None, cut_at: Time(0) }),
        };
        LastAction { at: cluster.now, kind: kind.unwrap_or(ActionKind::Unknown) }
    }
}

/// Returns whether a statement is no action of the user: a note, a client's timeout, what lets keys
/// expire, the `kill` that follows a removal, or what puts a new server on one side of a split.
///
/// A recording doesn't say who issued a statement, so this goes by the statement, its time `at`, and the statements
/// `before` it, newest first.
pub fn is_automatic(
    cluster: &Cluster,
    at: Time,
    statement: &Statement,
    before: &[(Time, &Statement)],
) -> bool {
    let Statement::Kill(id) = statement else {
        return matches!(
            statement,
            Statement::Note(_) | Statement::Real(_) | Statement::Timeout(Party::Client(_))
        ) || places_new_server(at, statement, before);
    };
    let follows_removal = before.iter().find_map(|(_, earlier)| match earlier {
        Statement::Remove { server, .. } if server == id => Some(true),
        Statement::Start(server) | Statement::Kill(server) if server == id => Some(false),
        _ => None,
    });
    // Before the statement, or on another branch, the cluster doesn't know how the removal ended.
    if cluster.now < at || latest_removal(cluster, *id).is_none() {
        return follows_removal == Some(true);
    }
    // The page switches a server off as soon as its removal is saved, however long that has taken.
    let has_just_removed = |request: &ChangeRequest| {
        request.goal == ChangeGoal::Members(Change::Remove(*id))
            && request.state == ChangeState::Done
            && request.updated_at <= at
            && at - request.updated_at < cluster.settings.server.election_timeout.0
    };
    follows_removal != Some(false) && recent_changes(cluster).any(has_just_removed)
}

/// Returns whether a statement changes the links of a server that was added in the same moment, during a split.
fn places_new_server(at: Time, statement: &Statement, before: History) -> bool {
    let is_about_link = |it: &Statement| matches!(it, Statement::Cut(_) | Statement::Heal(Some(_)));
    let simultaneous = before.iter().take_while(|(then, _)| *then == at);
    let added = match simultaneous.map(|(_, earlier)| *earlier).find(|earlier| !is_about_link(earlier)) {
        Some(Statement::Add { server, .. }) => std::slice::from_ref(server),
        Some(Statement::Reconfigure { voters, .. }) => voters,
        _ => return false,
    };
    let names_it = match statement {
        Statement::Cut(ends) | Statement::Heal(Some(ends)) => {
            added.iter().any(|id| ends.from == (*id).into())
        }
        other => matches!(other, Statement::Partition(_)),
    };
    names_it && first_cut(before).is_some()
}

/// Returns whether an action broke or mended something, and a fault that comes and goes may have undone that since.
fn is_overtaken(cluster: &Cluster, at: Time, kind: &ActionKind) -> bool {
    use ActionKind::{Cut, Heal, Resume, Start, Stop};
    matches!(kind, Stop(_) | Start(_) | Resume(_) | Cut(_) | Heal { .. })
        && cluster.schedule().is_some_and(|schedule| schedule.has_acted_since(at))
}

/// Returns the kind of a statement that has a card of its own.
fn classify<'a>(
    cluster: &'a Cluster,
    at: Time,
    statement: &Statement,
    before: History,
) -> Option<ActionKind<'a>> {
    let change = || recent_changes(cluster).find(|request| request.asked_at == at);
    Some(match statement {
        Statement::Ask { client, operation } => {
            ActionKind::Request(*client, find_call(cluster, *client, operation, at)?)
        }
        Statement::Kill(id) | Statement::Pause(id) | Statement::Start(id) | Statement::Resume(id)
            if standing(cluster, *id) == Standing::Removed =>
        {
            (!has_failed_to_join(cluster, *id)).then_some(ActionKind::Remove(*id))?
        }
        Statement::Kill(id) | Statement::Pause(id) => ActionKind::Stop(*id),
        Statement::Start(id) => ActionKind::Start(Some(*id)),
        Statement::Resume(id) => ActionKind::Resume(*id),
        Statement::Partition(_) => ActionKind::Cut(None),
        Statement::Cut(ends) => ActionKind::Cut(Some(server_link(ends)?)),
        Statement::Heal(ends) => ActionKind::Heal {
            link: ends.as_ref().and_then(server_link),
            cut_at: first_cut(before).unwrap_or(at),
        },
        Statement::Link(ends, settings) if settings.iter().any(|setting| is_slower(cluster, setting)) => {
            ActionKind::SlowDown(server_link(ends)?)
        }
        Statement::Add { server, learner: false, .. } => {
            ActionKind::Add { request: change()?, server: *server, is_new: is_new(cluster, *server, before) }
        }
        Statement::Remove { server, .. } => ActionKind::Remove(*server),
        Statement::Set(settings) if settings.contains(&Setting::Stickiness(true)) => {
            let mut running = running_servers(cluster).map(|server| server.id);
            ActionKind::Remove(running.find(|id| standing(cluster, *id) == Standing::Removed)?)
        }
        Statement::Transfer { to, .. } => ActionKind::Transfer(change()?, *to),
        Statement::Add { learner: true, .. }
        | Statement::Promote { .. }
        | Statement::Demote { .. }
        | Statement::Reconfigure { .. } => ActionKind::Change(change()?),
        _ => return None,
    })
}

/// Returns the call for an operation that was asked for at this time; `None` while it waits behind another.
fn find_call<'a>(
    cluster: &'a Cluster,
    client: ClientId,
    operation: &Operation,
    at: Time,
) -> Option<&'a Call> {
    let client = cluster.clients.get(&client).filter(|client| client.waiting.is_empty())?;
    recent_calls(client).find(|call| call.invoked_at >= at && *call.operation == *operation)
}

fn server_link(ends: &Ends) -> Option<ServerLink> {
    let (Party::Server(from), Party::Server(to)) = (ends.from, ends.to) else { return None };
    Some(ServerLink { from, to, both: ends.both })
}

/// Returns the time of the first cut since all links were last healed.
fn first_cut(before: History) -> Option<Time> {
    let since_healing = before.iter().take_while(|(_, statement)| **statement != Statement::Heal(None));
    let cuts = since_healing
        .filter(|(_, statement)| matches!(statement, Statement::Cut(_) | Statement::Partition(_)));
    cuts.map(|(at, _)| *at).min()
}

fn is_slower(cluster: &Cluster, setting: &Setting) -> bool {
    matches!(setting, Setting::Latency(shortest, _) if *shortest > cluster.settings.link.latency.1)
}

/// Returns whether a server was neither one of the first, nor added before.
fn is_new(cluster: &Cluster, id: ServerId, before: History) -> bool {
    let began_empty = |machine: &Machine| {
        // A snapshot overwrites this initial configuration, so a server that has a snapshot never counts as new.
        machine.disk.durable.log.prefix.configuration.voters.is_empty()
    };
    let names_it = |statement: &Statement| match statement {
        Statement::Add { server, .. } | Statement::Remove { server, .. } => *server == id,
        Statement::Reconfigure { voters, .. } => voters.contains(&id),
        _ => false,
    };
    cluster.machines.get(&id).is_some_and(began_empty)
        && !before.iter().any(|(_, statement)| names_it(statement))
}

/// Returns the last event at the time `at` that was triggered by `statement`.
fn find_event<'a>(events: &'a [Event], at: Time, statement: &Statement) -> Option<&'a Event> {
    let until_then = &events[..events.partition_point(|event| event.at <= at)];
    let mut then = until_then.iter().rev().take_while(|event| event.at == at);
    then.find(|event| matches!(&event.trigger, Trigger::Act(act) if **act == *statement))
}
