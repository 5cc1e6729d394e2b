//! Turns a cluster into the marks that show it.
//!
//! Most events change little. Unchanged parts keep their `Rc`, so their components are skipped.

use std::cmp::Reverse;
use std::rc::Rc;
use std::sync::Arc;

use crate::facts::{Majority, Reply, Trace, is_slow_link};
use crate::raft::server::{Effect, Role, Server};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::machine::Machine;
use crate::sim::network::Flight;
use crate::sim::packet::{MessageId, Packet};
use crate::sim::statement::{ClientId, Party, ReadMode};
use crate::store::shown;
use crate::story::clients::name_fate;
use crate::ui::base::clients::drawn_clients;
use crate::ui::draw::glyph::client::{ClientMark, fit_words};
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::draw::glyph::server::{RoleMark, ServerMark, StateMark};
use crate::ui::draw::glyph::votes::Votes;
use crate::ui::state::features::lessons::requests::UpcomingRequest;
use crate::ui::view::ring::wording::{Wording, describe_call};
use crate::words;
use crate::words::language::phrase;

/// The number of clients that the plain stage has corners for. It draws those that wait, and then the latest.
const MAX_PLAIN_CLIENTS: usize = 3;
/// The number of characters of a client's lines. They are shortened further where their room is known.
const MAX_MARK_LETTERS: usize = 48;

/// Everything on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// The servers, in their order.
    pub servers: Rc<Vec<ServerMark>>,
    /// The clients that asked for something.
    pub clients: Rc<Vec<ClientMark>>,
    /// The links between servers, and those to clients that are cut.
    pub links: Rc<Vec<LinkMark>>,
    /// The messages in flight, oldest first.
    pub flights: Rc<Vec<FlightMark>>,
    /// The election timers.
    pub timers: Rc<Vec<TimerMark>>,
    /// The description for screen readers.
    pub summary: String,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct FlightMark {
    /// The message.
    pub packet: Arc<Packet>,
    /// Whether it stays in flight until it is delivered by hand.
    pub held: bool,
}

/// An election timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerMark {
    /// The server it belongs to.
    pub server: ServerId,
    /// When it fires, unless a message comes first.
    pub due: Time,
    /// The longest that any timer is set to.
    pub longest: Micros,
    /// Whether it can fire: the server isn't paused and timers are on.
    pub runs: bool,
}

/// The number of steps in a full circle, about half a pixel each.
const TIMER_STEPS: u64 = 500;

impl TimerMark {
    /// Returns the fraction of the longest timeout that is left. All timers step together, so one repaint serves
    /// them all.
    pub fn left(&self, now: Time) -> f64 {
        let step = (self.longest.0 / TIMER_STEPS).max(1);
        (self.due - Time(now.0 - now.0 % step)).0 as f64 / self.longest.0.max(1) as f64
    }
}

impl Scene {
    /// Returns the scene of a cluster, sharing unchanged parts with `before`.
    pub fn of(cluster: &Cluster, before: &Scene) -> Scene {
        Scene::with_wording(cluster, before, Wording::default())
    }

    /// Like [`Scene::of`], in the given wording.
    pub(crate) fn with_wording(cluster: &Cluster, before: &Scene, wording: Wording) -> Scene {
        Scene {
            servers: reuse_if_equal(
                &before.servers,
                cluster.machines.iter().map(|(id, machine)| server(cluster, *id, machine, wording)),
            ),
            clients: reuse_if_equal(&before.clients, clients(cluster, wording).into_iter()),
            links: reuse_if_equal(&before.links, links(cluster).into_iter()),
            flights: reuse_if_equal(&before.flights, cluster.network.in_flight.values().map(flight)),
            timers: reuse_if_equal(&before.timers, timers(cluster)),
            summary: words::summary(cluster),
        }
    }

    /// Labels the clients as beside an open question. Everyday words never say what became of a request.
    pub(crate) fn hide_fates(&mut self, cluster: &Cluster, wording: Wording) {
        self.clients = clients(cluster, Wording { quiz: wording.quiz || !wording.plain, ..wording }).into();
    }

    /// Shows a client with the request that it is about to send.
    pub(crate) fn add_upcoming(
        &mut self,
        UpcomingRequest { client, command, server, is_task }: &UpcomingRequest,
        wording: Wording,
    ) {
        let told = match server {
            _ if *is_task => phrase!("call.waits_for_you"),
            Some(server) => phrase!("call.soon.at", s = *server),
            None => phrase!("call.soon"),
        };
        let told = told.to_string();
        let name =
            if *is_task { format!("{client}, {told}") } else { format!("{client}, {command}, {told}") };
        let clients = Rc::make_mut(&mut self.clients);
        clients.retain(|mark| mark.id != *client);
        let wants =
            if wording.plain || *is_task { String::new() } else { fit_words(command, MAX_MARK_LETTERS) };
        let mark = ClientMark { is_upcoming: true, ..ClientMark::new(*client, wants, told, false, name) };
        clients.insert(clients.partition_point(|other| other.id < *client), mark);
    }

    /// Returns the servers' ids in order.
    pub fn server_ids(&self) -> Vec<ServerId> {
        self.servers.iter().map(|mark| mark.id).collect()
    }

    /// Returns the ids of the servers that are down.
    pub(crate) fn crashed_ids(&self) -> Vec<ServerId> {
        self.servers.iter().filter(|mark| mark.state == StateMark::Crashed).map(|mark| mark.id).collect()
    }

    /// Returns the state of a message's receiver, or `None` if that is a client.
    pub fn receiver(&self, message: MessageId) -> Option<StateMark> {
        let flight = self.flights.iter().find(|flight| flight.packet.id == message)?;
        self.servers.iter().find(|server| flight.packet.to == server.id.into()).map(|server| server.state)
    }

    /// Returns the clients' ids in order.
    pub fn client_ids(&self) -> Vec<ClientId> {
        self.clients.iter().map(|mark| mark.id).collect()
    }
}

fn reuse_if_equal<T: PartialEq>(before: &Rc<Vec<T>>, now: impl Iterator<Item = T>) -> Rc<Vec<T>> {
    let now: Vec<T> = now.collect();
    if **before == now { before.clone() } else { Rc::new(now) }
}

fn server(cluster: &Cluster, id: ServerId, machine: &Machine, wording: Wording) -> ServerMark {
    let (word, name) = (wording.role(cluster, id), words::server(cluster, id));
    let member = words::is_member(cluster, id);
    let (clock, has_slow_disk) =
        (words::wrong_clock(cluster, machine), words::has_slow_disk(cluster, machine));
    let Some(host) = &machine.host else {
        let term = machine.disk.durable.current_term;
        let (role, state) = (RoleMark::None, StateMark::Crashed);
        return ServerMark {
            id,
            term,
            role,
            state,
            member,
            word,
            name,
            writing: None,
            clock,
            clock_jumps: machine.clock_jumps,
            has_slow_disk,
            is_dim: false,
        };
    };
    let state = if machine.paused { StateMark::Paused } else { StateMark::Running };
    let term = host.server.current_term;
    let writing = (!machine.disk.pending.is_empty()).then(|| count_waiting_for_disk(machine));
    ServerMark {
        id,
        term,
        role: role(&host.server),
        state,
        member,
        word,
        name,
        writing,
        clock,
        clock_jumps: machine.clock_jumps,
        has_slow_disk,
        is_dim: false,
    }
}

fn role(server: &Server) -> RoleMark {
    match &server.role {
        Role::Leader(_) => RoleMark::Leader,
        Role::Candidate { .. } => RoleMark::Candidate(count_votes(server, false)),
        Role::PreCandidate { .. } => RoleMark::Candidate(count_votes(server, true)),
        Role::Follower { .. } if server.is_learner() => RoleMark::Learner,
        Role::Follower { .. } => RoleMark::Follower,
    }
}

/// Counts a candidate's votes. Of the two majorities of a joint configuration, the one that is further away is shown.
fn count_votes(server: &Server, pre: bool) -> Votes {
    let votes = Majority::of_votes(server).weakest();
    Votes { got: votes.count, needed: votes.needed(), voters: votes.voters.len(), pre }
}

/// Counts the messages and answers that wait for the disk.
fn count_waiting_for_disk(machine: &Machine) -> usize {
    let effects = machine.host.iter().flat_map(|host| host.held_back());
    effects.filter(|effect| matches!(effect, Effect::Send { .. } | Effect::Reject { .. })).count()
}

/// Returns the election timers. There are none while the clock is off, because none can run out then.
pub(super) fn timers(cluster: &Cluster) -> impl Iterator<Item = TimerMark> {
    let longest = cluster.settings.server.election_timeout.1;
    cluster.machines.iter().filter(|_| cluster.settings.timers).filter_map(move |(id, machine)| {
        let (due, _) = machine.election_due()?;
        Some(TimerMark { server: *id, due, longest, runs: machine.is_running() })
    })
}

fn flight(flight: &Flight) -> FlightMark {
    FlightMark { packet: flight.packet.clone(), held: flight.held }
}

/// Returns a link for each pair of members, and the clients' links that are cut. A leader that is removing itself
/// counts as a member, because it still sends messages.
fn links(cluster: &Cluster) -> Vec<LinkMark> {
    let configuration = words::configuration(cluster);
    let leader = cluster.leader();
    let is_linked = |id: &&ServerId| configuration.is_none_or(|c| c.contains(**id)) || leader == Some(**id);
    let members = cluster.machines.keys().filter(is_linked);
    let servers: Vec<Party> = members.map(|id| Party::from(*id)).collect();
    let pairs = servers.iter().enumerate().flat_map(|(i, a)| servers[i + 1..].iter().map(move |b| (*a, *b)));
    let clients = cluster.clients.keys().map(|id| Party::from(*id));
    let to_clients = clients.flat_map(|client| servers.iter().map(move |server| (client, *server)));
    let cut = to_clients.map(|ends| link(cluster, ends)).filter(|mark| mark.cut.0 || mark.cut.1);
    pairs.map(|ends| link(cluster, ends)).chain(cut).collect()
}

fn link(cluster: &Cluster, ends: (Party, Party)) -> LinkMark {
    let network = &cluster.network;
    let cut = (network.is_cut(ends.0, ends.1), network.is_cut(ends.1, ends.0));
    let slow = is_slow_link(cluster, ends.0, ends.1);
    LinkMark { ends, cut, slow }
}

/// Returns the clients that have sent a command.
fn clients(cluster: &Cluster, wording: Wording) -> Vec<ClientMark> {
    let mut drawn: Vec<&Client> = drawn_clients(cluster).collect();
    if wording.plain && cluster.loads.is_empty() {
        drawn
            .sort_by_key(|client| Reverse(client.latest().map(|call| (call.end.is_none(), call.invoked_in))));
        drawn.truncate(MAX_PLAIN_CLIENTS);
        drawn.sort_by_key(|client| client.id);
    }
    drawn.into_iter().filter_map(|asking| client(cluster, asking, wording)).collect()
}

fn client(cluster: &Cluster, client: &Client, wording: Wording) -> Option<ClientMark> {
    let call = client.latest()?;
    let fate = call.is_unknown().then(|| Trace::of(cluster, client.id, call));
    let was_answered = call.end.as_ref().is_some_and(|end| matches!(end.outcome, Outcome::Answered(_)));
    let told = match fate {
        Some(_) if was_answered => phrase!("tag.forgotten").text().into(),
        Some(_) if wording.quiz => phrase!("tag.gave_up").text().into(),
        Some(fate) => phrase!("tag.unknown.fate", fate = name_fate(&fate, cluster)).to_string(),
        None => describe_outcome(call),
    };
    let name = phrase!(
        "tag.name",
        c = client.id,
        command = &call.operation.command,
        state = &told,
        s = client.believes
    )
    .to_string();
    // In plain wording, one line tells it all, but it may leave the command out, as in "got 1". Beside an open question,
    // that line would seem to be the answer.
    let may_mislead = wording.quiz && call.end.is_some();
    let (wants, told) = match wording.plain && !may_mislead {
        true => (String::new(), fit_words(&describe_call(call), MAX_MARK_LETTERS)),
        false => (fit_words(&shown::command(&call.operation.command), MAX_MARK_LETTERS), told),
    };
    Some(ClientMark::new(client.id, wants, told, call.end.is_none(), name))
}

fn describe_outcome(call: &Call) -> String {
    match Reply::of(call) {
        Reply::Awaited if call.attempts > 1 => {
            phrase!("tag.asks.again", s = call.asked, n = call.attempts).to_string()
        }
        Reply::Awaited => phrase!("tag.asks", s = call.asked).to_string(),
        // Any server may answer a local read, and the client's card may be beside another server.
        Reply::Answered(response, _) if call.operation.how == ReadMode::Local => {
            let words = phrase!("tag.answered_by", s = call.asked, answer = shown::response(response));
            fit_words(&words.to_string(), MAX_MARK_LETTERS)
        }
        Reply::Answered(response, _) => fit_words(&shown::response(response), MAX_MARK_LETTERS),
        Reply::NotLeader => phrase!("tag.no_leader", s = call.asked).to_string(),
        Reply::Busy => phrase!("tag.busy").text().into(),
        Reply::TimedOut(_) => phrase!("tag.gave_up").text().into(),
        Reply::ServerUnsure => phrase!("tag.unknown").text().into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::statement::Ends;
    use crate::sim::statement::Setup;
    use crate::sim::statement::Statement;

    fn new_cluster(servers: u16) -> Cluster {
        Cluster::new(&Setup { servers, ..Setup::default() }).expect("it begins")
    }

    fn until_leader(cluster: &mut Cluster) -> ServerId {
        while cluster.leader().is_none() {
            cluster.step();
        }
        cluster.leader().expect("one leads")
    }

    #[test]
    fn unchanged_parts_are_reused() {
        let mut cluster = new_cluster(3);
        let leader = until_leader(&mut cluster);
        let before = Scene::of(&cluster, &Scene::default());
        let ends = Ends { from: ServerId(1).into(), to: ServerId(2).into(), both: false };
        cluster.act(&Statement::Cut(ends)).expect("it can be cut");
        let after = Scene::of(&cluster, &before);
        assert!(Rc::ptr_eq(&before.servers, &after.servers) && Rc::ptr_eq(&before.timers, &after.timers));
        assert!(!Rc::ptr_eq(&before.links, &after.links));
        assert_eq!(after.links.iter().filter(|link| link.cut == (true, false)).count(), 1);
        assert_eq!(after.timers.len(), 2, "all but {leader} wait");
    }

    #[test]
    fn every_pair_is_linked_once() {
        let scene = Scene::of(&new_cluster(5), &Scene::default());
        assert_eq!(scene.links.len(), 10);
        assert_eq!(scene.servers.len(), 5);
        assert!(scene.clients.is_empty());
    }

    #[test]
    fn a_leader_keeps_its_links_while_it_removes_itself() {
        let cluster = crate::fixture::cluster("timeout S1\nsettle\nremove S1");
        assert_eq!(Scene::of(&cluster, &Scene::default()).links.len(), 3);
    }

    #[test]
    fn a_candidate_shows_its_votes_and_its_write() {
        let mut cluster = new_cluster(3);
        cluster.act(&Statement::Timeout(Party::Server(ServerId(2)))).expect("it can");
        let scene = Scene::of(&cluster, &Scene::default());
        let candidate = &scene.servers[1];
        let votes = Votes { got: 1, needed: 2, voters: 3, pre: false };
        assert_eq!(candidate.role, RoleMark::Candidate(votes));
        assert_eq!(candidate.writing, Some(2), "both requests wait for the disk");
    }

    #[test]
    fn a_candidate_in_a_joint_change_shows_the_majority_that_is_further_away() {
        let cluster = crate::fixture::cluster(
            "set timers=off fsync=0ms membership=joint changes=book\ntimeout S1\nsettle\nadd S4 learner\nsettle\n\
             add S5 learner\nsettle\nreconfigure S3 S4 S5\ndeliver S1 -> S2 AppendEntries\ntimeout S2",
        );
        let votes = Votes { got: 0, needed: 2, voters: 3, pre: false };
        assert_eq!(Scene::of(&cluster, &Scene::default()).servers[1].role, RoleMark::Candidate(votes));
    }

    #[test]
    fn only_a_disk_that_is_slower_than_the_others_is_marked() {
        let lines = "set fsync=5ms\ndisk S1 100ms\ndisk S2 1ms\ndisk S3 100ms\ndisk S3 usual";
        let scene = Scene::of(&crate::fixture::cluster(lines), &Scene::default());
        let marks = scene.servers.iter().map(|mark| (mark.has_slow_disk, mark.name.ends_with("slow disk")));
        assert_eq!(marks.collect::<Vec<_>>(), [(true, true), (false, false), (false, false)]);
    }

    #[test]
    fn the_answer_to_a_local_read_names_its_server() {
        let told = |read: &str| {
            let lines = format!("set timers=off fsync=0ms\ntimeout S1\nsettle\n{read}\nsettle");
            let cluster = crate::fixture::cluster(&lines);
            Scene::of(&cluster, &Scene::default()).clients[0].told.clone()
        };
        assert_eq!([told("GET x @S2 local"), told("GET x")], ["S2 says nil", "nil"]);
    }

    #[test]
    fn a_write_without_an_answer_has_happened_only_if_it_changed_something() {
        let told = |write: &str| {
            let lines = format!("timeout S1\nrun 100ms\ncut S1 -> c1\n{write} @S1\nrun 1s");
            Scene::of(&crate::fixture::cluster(&lines), &Scene::default()).clients[0].told.clone()
        };
        assert_eq!(
            [told("SET x 1"), told("SET x 1 XX")],
            ["not told: it happened", "not told: nothing changed"]
        );
    }

    #[test]
    fn beside_an_open_question_an_earlier_answer_names_its_command() {
        let lines = "set timers=off fsync=0ms\ntimeout S1\nsettle\nINCR n\nsettle";
        let cluster = crate::fixture::cluster(lines);
        for plain in [false, true] {
            let mark = &clients(&cluster, Wording { plain, quiz: true })[0];
            assert_eq!([&mark.wants, &mark.told], ["INCR n", "1"]);
        }
    }

    #[test]
    fn a_client_names_its_write_once() {
        let cluster = crate::fixture::cluster("SET x 7");
        for plain in [false, true] {
            let mark = &clients(&cluster, Wording { plain, quiz: false })[0];
            assert_eq!(format!("{} {}", mark.wants, mark.told).matches('7').count(), 1, "{mark:?}");
        }
    }
}
