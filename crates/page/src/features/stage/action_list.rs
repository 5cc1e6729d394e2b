//! Lists what can be done to a server, a link or a message.
//!
//! The menus, the bar under the ring, the inspector, the palette and the keys all read these lists, so an action has the
//! same name and the same effect everywhere.

use crate::base::selection::Selection;
use crate::facts::{ClockState, NORMAL_CLOCK_RATE, is_slow_link, running_server};
use crate::features::commands::action::UserAction;
use crate::features::stage::rewiring::split_off;
use crate::features::stage::zone::Zone;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::network::Flight;
use crate::sim::schedule::Rhythm;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{Ends, Party, Statement};
use crate::story::{self, Action as Button};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// The latency of a link that is slowed down.
const SLOW_LATENCY: Micros = Micros::millis(100);
const HALF_CLOCK_RATE: Share = Share(500_000);

/// One thing that can be done to a server, a link or a message.
#[derive(Clone, Debug, PartialEq)]
pub struct ListedAction {
    pub symbol: Symbol,
    pub label: String,
    /// The tooltip; empty if the label says enough.
    pub hint: &'static str,
    pub statements: Vec<Statement>,
    /// The keyboard action that triggers this action; `None` if there is none.
    pub key: Option<UserAction>,
    /// Whether the action makes sense now. If not, menus leave it out, and the inspector shows it disabled.
    pub is_enabled: bool,
    /// Whether a short menu shows the action at once, rather than only after a press on *More*.
    pub is_main: bool,
}

/// The picture on a button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Crash,
    Start,
    Pause,
    Cut,
    OneWay,
    Heal,
    Slow,
    Leader,
    Remove,
    Log,
    Message(Zone),
}

impl ListedAction {
    fn new(symbol: Symbol, label: Phrase, statements: impl Into<Vec<Statement>>) -> ListedAction {
        let (label, statements) = (label.to_string(), statements.into());
        let is_enabled = !statements.is_empty();
        ListedAction { symbol, label, hint: "", statements, key: None, is_enabled, is_main: true }
    }

    fn with_hint(self, hint: Phrase) -> ListedAction {
        ListedAction { hint: hint.text(), ..self }
    }

    fn with_key(self, key: UserAction) -> ListedAction {
        ListedAction { key: Some(key), ..self }
    }

    fn enabled_if(self, condition: bool) -> ListedAction {
        ListedAction { is_enabled: self.is_enabled && condition, ..self }
    }

    fn main_if(self, is_main: bool) -> ListedAction {
        ListedAction { is_main, ..self }
    }
}

/// Returns the actions for the selected item; empty if the item no longer exists. For a log entry, returns the actions
/// of the entry's server.
pub fn of_selection(cluster: &Cluster, selection: Selection) -> Vec<ListedAction> {
    match selection {
        Selection::Server(id) | Selection::Entry(id, _) => of_server(cluster, id),
        Selection::Link(ends) => of_link(cluster, ends),
        Selection::Message(id) => cluster.network.in_flight.get(&id).map_or_else(Vec::new, of_message),
        Selection::Client(_) | Selection::Event(_) => Vec::new(),
    }
}

/// Returns a server's actions. Opposite actions, such as crashing and starting, have the same position in the list.
pub fn of_server(cluster: &Cluster, id: ServerId) -> Vec<ListedAction> {
    let Some(machine) = cluster.machines.get(&id) else { return Vec::new() };
    let (is_up, is_member) = (machine.host.is_some(), words::is_member(cluster, id));
    let is_voter = words::configuration(cluster).is_some_and(|it| it.voters.contains(&id));
    let is_learner = words::configuration(cluster).is_some_and(|it| it.learners.contains(&id));
    // The action to make this server the leader is also enabled during an election, so that no other button moves into
    // its place. The stage then delays the transfer until there is a leader.
    // A handover to a server that the leader can't reach would only stop the writes for a while.
    let is_reachable_follower = |leader| leader != id && cluster.can_talk(leader, id);
    let may_lead = machine.is_running() && is_voter && cluster.leader().is_none_or(is_reachable_follower);
    let lead = [Statement::Transfer { to: id, at: None }];
    let lead = ListedAction::new(Symbol::Leader, phrase!("menu.lead"), lead)
        .with_hint(phrase!("inspector.transfer_leadership"));
    let (incoming, outgoing) = (one_way_links(cluster, id, true), one_way_links(cluster, id, false));
    vec![
        power(id, is_up, is_member).with_key(UserAction::CrashOrStart),
        timer(id, machine).with_key(UserAction::TimeOut).enabled_if(is_up),
        pause(id, machine).with_key(UserAction::PauseOrResume).enabled_if(is_up).main_if(is_member),
        connection(cluster, id).with_key(UserAction::Isolate).main_if(is_up && is_member),
        lead.with_key(UserAction::MakeLeader).enabled_if(may_lead),
        membership(id, is_member, is_up).enabled_if(
            cluster.machines.len() > 1 && (is_member || is_up || !machine.disk.wiped && !cluster.is_replay()),
        ),
        one_way(cluster, incoming, phrase!("inspector.cant_hear"), phrase!("menu.hear_again"))
            .with_hint(phrase!("inspector.drop_all")),
        one_way(cluster, outgoing, phrase!("inspector.cant_send"), phrase!("menu.send_again"))
            .with_hint(phrase!("inspector.drop_all_messages")),
        clock(id, ClockState::of(cluster, machine)).with_key(UserAction::SlowClock).main_if(false),
        ListedAction::new(Symbol::Log, phrase!("inspector.snapshot"), [Statement::Snapshot(id)])
            .with_hint(phrase!("inspector.compact_log"))
            .with_key(UserAction::Snapshot)
            .enabled_if(is_up)
            .main_if(false),
        ListedAction::new(Symbol::Log, phrase!("bar.wipe"), [Statement::Wipe(id)])
            .with_hint(phrase!("inspector.erase_everything"))
            .enabled_if(!is_up && !machine.disk.wiped)
            .main_if(is_member),
        voting(cluster, id).with_key(UserAction::Promote).enabled_if(is_member).main_if(is_learner),
        write(cluster, id).main_if(false),
    ]
}

/// Returns the action that sends the write of the *Write* button to a member that doesn't lead.
fn write(cluster: &Cluster, id: ServerId) -> ListedAction {
    let mut statements = story::offer(cluster, Button::Write).statements;
    if let [Statement::Ask { operation, .. }] = &mut statements[..] {
        operation.at = Some(id);
    }
    let refuses = running_server(cluster, id).is_some_and(|server| !server.is_leader());
    // A real server finds the leader for its client.
    ListedAction::new(Symbol::Log, phrase!("menu.write"), statements)
        .with_hint(phrase!("menu.write.hint"))
        .enabled_if(refuses && words::is_member(cluster, id) && !cluster.is_replay())
}

fn power(id: ServerId, is_up: bool, is_member: bool) -> ListedAction {
    let (symbol, label, statement) = match (is_up, is_member) {
        (true, true) => (Symbol::Crash, phrase!("menu.crash"), Statement::Kill(id)),
        (false, true) => (Symbol::Start, phrase!("menu.start"), Statement::Start(id)),
        (true, false) => (Symbol::Start, phrase!("menu.switch_off"), Statement::Kill(id)),
        (false, false) => (Symbol::Start, phrase!("menu.switch_on"), Statement::Start(id)),
    };
    ListedAction::new(symbol, label, [statement]).with_hint(phrase!("inspector.crash_server"))
}

fn timer(id: ServerId, machine: &Machine) -> ListedAction {
    let leads = machine.host.as_ref().is_some_and(|host| host.server.is_leader());
    let (label, statement) = match leads {
        true => (phrase!("inspector.heartbeat"), Statement::Beat(id)),
        false => (phrase!("bar.time_out"), Statement::Timeout(id.into())),
    };
    ListedAction::new(Symbol::Slow, label, [statement])
        .with_hint(phrase!("inspector.fire_timer"))
        .main_if(!leads)
}

fn pause(id: ServerId, machine: &Machine) -> ListedAction {
    let (symbol, label, statement) = match machine.paused {
        true => (Symbol::Start, phrase!("menu.resume"), Statement::Resume(id)),
        false => (Symbol::Pause, phrase!("menu.pause"), Statement::Pause(id)),
    };
    ListedAction::new(symbol, label, [statement]).with_hint(phrase!("inspector.freeze_process"))
}

fn membership(server: ServerId, is_member: bool, is_up: bool) -> ListedAction {
    let (remove, add) =
        (Statement::Remove { server, at: None }, Statement::Add { server, learner: false, at: None });
    match is_member {
        true => ListedAction::new(Symbol::Remove, phrase!("menu.remove"), [remove])
            .with_hint(phrase!("inspector.remove_from"))
            .with_key(UserAction::Remove),
        false if is_up => ListedAction::new(Symbol::Heal, phrase!("menu.add"), [add]),
        false => ListedAction::new(Symbol::Heal, phrase!("menu.add"), [add, Statement::Start(server)]),
    }
}

fn voting(cluster: &Cluster, server: ServerId) -> ListedAction {
    let (demote, promote) = (Statement::Demote { server, at: None }, Statement::Promote { server, at: None });
    match words::configuration(cluster).is_some_and(|it| it.is_voter(server)) {
        true => ListedAction::new(Symbol::Remove, phrase!("inspector.demote"), [demote])
            .with_hint(phrase!("inspector.make_voter")),
        false => ListedAction::new(Symbol::Heal, phrase!("inspector.promote"), [promote])
            .with_hint(phrase!("inspector.make_learner")),
    }
}

fn clock(id: ServerId, state: ClockState) -> ListedAction {
    let (label, rate) = match state {
        ClockState::Slow | ClockState::Fast => (phrase!("inspector.reset_clock"), NORMAL_CLOCK_RATE),
        ClockState::Normal => (phrase!("inspector.slow_clock"), HALF_CLOCK_RATE),
    };
    ListedAction::new(Symbol::Slow, label, [Statement::Clock(id, rate)])
        .with_hint(phrase!("inspector.switch_clock"))
}

fn other_servers(cluster: &Cluster, id: ServerId) -> impl Iterator<Item = ServerId> {
    cluster.machines.keys().copied().filter(move |other| *other != id)
}

/// Returns *Cut off*, or *Reconnect* for a server that is cut off from all others.
fn connection(cluster: &Cluster, id: ServerId) -> ListedAction {
    let is_cut = |one: ServerId, other: ServerId| cluster.network.is_cut(one.into(), other.into());
    let others = || other_servers(cluster, id);
    if others().next().is_none() || others().any(|other| !is_cut(id, other) || !is_cut(other, id)) {
        let action = ListedAction::new(Symbol::Cut, phrase!("menu.cut_off"), split_off(cluster, &[id]));
        return action.with_hint(phrase!("inspector.cut_off"));
    }
    // A plain `heal` is shorter, but heals all links. If any other link is cut, even a client's, heal only this
    // server's links to the other servers.
    let heal =
        |other: ServerId| Statement::Heal(Some(Ends { from: id.into(), to: other.into(), both: true }));
    let is_own = |link| matches!(link, (Party::Server(from), Party::Server(to)) if from == id || to == id);
    let statements = match !cluster.network.cuts().all(is_own) {
        true => others().map(heal).collect(),
        false => vec![Statement::Heal(None)],
    };
    ListedAction::new(Symbol::Heal, phrase!("menu.reconnect"), statements)
}

fn one_way_links(cluster: &Cluster, id: ServerId, is_incoming: bool) -> Vec<Ends> {
    let link = |other: ServerId| {
        let (from, to) = if is_incoming { (other, id) } else { (id, other) };
        Ends { from: from.into(), to: to.into(), both: false }
    };
    other_servers(cluster, id).map(link).collect()
}

/// Returns an action that cuts every link in `links` that still works. If all are cut already, the action heals them.
fn one_way(cluster: &Cluster, links: Vec<Ends>, cut_label: Phrase, heal_label: Phrase) -> ListedAction {
    let (cut, working): (Vec<_>, Vec<_>) =
        links.into_iter().partition(|it| cluster.network.is_cut(it.from, it.to));
    let (symbol, label, statements): (_, _, Vec<_>) = match working.is_empty() && !cut.is_empty() {
        true => (Symbol::Heal, heal_label, cut.into_iter().map(|link| Statement::Heal(Some(link))).collect()),
        false => (Symbol::OneWay, cut_label, working.into_iter().map(Statement::Cut).collect()),
    };
    ListedAction::new(symbol, label, statements).main_if(false)
}

/// Returns a link's actions.
pub fn of_link(cluster: &Cluster, Ends { from, to, .. }: Ends) -> Vec<ListedAction> {
    let (there, back) = (cluster.network.is_cut(from, to), cluster.network.is_cut(to, from));
    let both = Ends { from, to, both: true };
    let mut directions = [direction(from, to, there), direction(to, from, back)];
    // Repeated presses of the key cut one way, both ways and the other way, and then heal the link.
    directions[usize::from(there != back)].key = Some(UserAction::CutOrCopy);
    let [first, second] = directions;
    vec![
        ListedAction::new(Symbol::Cut, phrase!("menu.cut"), [Statement::Cut(both)])
            .enabled_if(!(there && back)),
        ListedAction::new(Symbol::Heal, phrase!("menu.heal"), [Statement::Heal(Some(both))])
            .enabled_if(there || back),
        first,
        second,
        latency(cluster, both).enabled_if(!(there && back)),
        flap(cluster, both),
    ]
}

/// Returns the action that lets a link flap, or ends its flapping.
pub fn flap(cluster: &Cluster, link: Ends) -> ListedAction {
    if cluster.schedule().is_some_and(|schedule| schedule.flaps(Some(link))) {
        return ListedAction::new(Symbol::Heal, phrase!("menu.flap.off"), [Statement::FlapOff(Some(link))]);
    }
    ListedAction::new(Symbol::Cut, phrase!("menu.flap"), [Statement::Flap(link, Rhythm::FLAP)])
        .with_hint(phrase!("help.faults.flap"))
        .enabled_if(!cluster.network.is_cut(link.from, link.to))
}

fn direction(from: Party, to: Party, is_cut: bool) -> ListedAction {
    let ends = Ends { from, to, both: false };
    let (label, statement) = match is_cut {
        true => (phrase!("menu.heal.one_way", from = from, to = to), Statement::Heal(Some(ends))),
        false => (phrase!("bar.cut", from = from, to = to), Statement::Cut(ends)),
    };
    ListedAction::new(if is_cut { Symbol::Heal } else { Symbol::OneWay }, label, [statement])
}

fn latency(cluster: &Cluster, link: Ends) -> ListedAction {
    let usual = cluster.settings.link.latency;
    // If the whole network is slow already, a slowed link gets twice the network's maximum latency.
    let slow = SLOW_LATENCY.max(Micros(usual.1.0.saturating_mul(2)));
    let (label, (low, high)) = match is_slow_link(cluster, link.from, link.to) {
        true => (phrase!("menu.speed_up"), usual),
        false => (phrase!("menu.slow_down"), (slow, slow)),
    };
    ListedAction::new(Symbol::Slow, label, [Statement::Link(link, vec![Setting::Latency(low, high)])])
}

/// Returns a message's actions: one for each drop zone that the message can be dragged to.
pub fn of_message(flight: &Flight) -> Vec<ListedAction> {
    let action = |zone: Zone| ListedAction {
        symbol: Symbol::Message(zone),
        label: zone.word(flight.held).into(),
        hint: "",
        statements: vec![zone.statement(&flight.packet, flight.held)],
        key: Some(zone.action()),
        is_enabled: true,
        is_main: true,
    };
    Zone::ALL.map(action).into()
}
