//! What is true of a cluster, read from its events and its fields without the code that writes the sentences.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::Invariant;
use crate::facts::label;
use crate::host::Answer;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note, Rejection};
use crate::raft::progress::Leader;
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Outcome, Trigger};
use crate::sim::machine::Machine;
use crate::sim::network::Flight;
use crate::sim::packet::{Body, Packet, Pattern};
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, DiskFault, Ends, Party, Statement};
use crate::store::wire::client_and_sequence;
use crate::store::{Bytes, Command, Response, decode_command};
use crate::story::commands::{name_lost, name_lost_briefly};
use crate::words;

/// What the events of a run have reported.
#[derive(Clone, Default)]
pub(super) struct Record {
    /// All calls, oldest first.
    pub requests: Vec<Request>,
    /// The highest index that a leader has committed.
    committed: Index,
    /// The term of each committed entry.
    pub committed_terms: BTreeMap<Index, Term>,
    /// The indexes of the committed writes.
    pub committed_writes: Vec<Index>,
    /// The keys to which those writes gave a value.
    pub saved_keys: BTreeSet<Bytes>,
    /// The latest committed configuration; `None` before the first change.
    pub configuration: Option<Configuration>,
    /// The event in which each server was last elected.
    pub elected_in: BTreeMap<ServerId, EventId>,
    /// The winner of each term, and the event in which it won.
    pub winners: BTreeMap<Term, (ServerId, EventId)>,
    /// All committed configurations, oldest first.
    pub configurations: Vec<Configuration>,
    /// The statements that ask a leader for a change, oldest first.
    pub changes: Vec<AskedChange>,
    /// The event of the latest `heal`, `partition` or `add`.
    pub changed_in: EventId,
    /// The client of the latest statement that sent a request.
    pub last_client: Option<u32>,
    /// The two ends of the link that was cut last.
    pub cut: Option<[ServerId; 2]>,
    /// The latest handover: from and to.
    pub handover: Option<(ServerId, ServerId)>,
    /// Each vote that was given: its term, the voter and the candidate.
    pub votes: BTreeSet<(Term, ServerId, ServerId)>,
    /// The term in which each server last sent a request for votes, or a pre-vote about that term.
    pub asked_for_votes: BTreeMap<ServerId, Term>,
    /// The highest commit index that each leader has sent to anybody.
    pub announced: BTreeMap<ServerId, Index>,
    /// The senders and receivers of entries and snapshots.
    pub sent_log: BTreeSet<(ServerId, Party)>,
    /// The leaders that have stepped down at some time.
    pub deposed: BTreeSet<ServerId>,
    /// The highest index at which a store has let keys expire; zero if none has.
    pub expired_at: Index,
    /// Whether a `hold` of future messages is in force.
    holds: bool,
    /// Whether Raft's guarantees no longer apply, because at some time a rule that protects an invariant was switched
    /// off, a disk forgot data, or every copy of a committed entry was wiped.
    pub is_tampered: bool,
    /// Whether a clock's speed or time was ever changed.
    pub has_touched_clocks: bool,
}

/// A request to change the members or the leader.
#[derive(Clone)]
pub(super) struct AskedChange {
    pub statement: Statement,
    pub event: EventId,
    /// The number of configurations that were committed before it.
    pub configurations_before: usize,
}

/// One call of a client.
#[derive(Clone)]
pub(super) struct Request {
    pub key: (u32, u64),
    pub label: String,
    /// The names of the write in the sentences that report its loss.
    pub lost_labels: [String; 2],
    /// The setting for how reads are served, as it was when the request began.
    pub reads: Reads,
    pub committed_at: Option<Index>,
    /// The number of committed entries that hold it.
    pub commits: usize,
    /// The highest committed index when it began.
    pub committed_before: Index,
    /// The lowest index that a store had applied when it answered; `None` if none has answered.
    pub answered_from: Option<Index>,
    /// Whether any server has ever applied it.
    pub was_applied: bool,
    /// What a store first made of it; `None` until one has applied it.
    pub response: Option<Response>,
    /// The servers that have applied it since their last crash.
    pub applied_on: BTreeSet<ServerId>,
    /// The servers that have sent an entry with it.
    pub sent_by: BTreeSet<ServerId>,
    /// The server that was asked last.
    pub asked: ServerId,
    /// How it ended, and the server whose answer ended it.
    pub end: Option<(Outcome, Option<ServerId>)>,
    /// The leader that was named in the answer that ended it; `None` if none was.
    pub named_leader: Option<ServerId>,
    /// The servers that have turned it away during a handover.
    pub refused_in_handover: BTreeSet<ServerId>,
}

impl Record {
    /// Takes note of the event that has just happened.
    pub fn add(&mut self, cluster: &Cluster, event: &Event) {
        if let Trigger::Act(statement) = &event.trigger {
            self.add_statement(event.id, statement);
            let is_held_by = |id: &ServerId| {
                log(cluster, *id).term(self.committed) == self.committed_terms.get(&self.committed).copied()
            };
            self.is_tampered |=
                matches!(**statement, Statement::Wipe(_)) && !cluster.machines.keys().any(is_held_by);
        }
        // A snapshot may remove an entry from the log in the same event that commits it, so the entry is taken from
        // `Applied` instead of the log.
        for news in &event.news {
            if let EventDetail::Applied { server, index, term, payload, .. } = news
                && *index == self.committed.next()
                && cluster.machines[server]
                    .host
                    .as_ref()
                    .is_none_or(|host| host.server.commit_index >= *index)
            {
                self.commit_next(*term, payload);
            }
        }
        for news in &event.news {
            if let EventDetail::Server(id, note) = news {
                self.add_note(cluster, event.id, *id, note);
            } else if let EventDetail::Expired { index, .. } = news {
                self.expired_at = self.expired_at.max(*index);
            } else {
                self.add_detail(cluster, event, news);
            }
        }
    }

    fn add_statement(&mut self, event: EventId, statement: &Statement) {
        use Statement::{Add, Demote, Promote, Reconfigure, Remove, Transfer};
        if let Add { .. }
        | Promote { .. }
        | Demote { .. }
        | Remove { .. }
        | Reconfigure { .. }
        | Transfer { .. } = statement
        {
            self.changes.push(AskedChange {
                statement: statement.clone(),
                event,
                configurations_before: self.configurations.len(),
            });
        }
        match statement {
            Statement::Heal(_) | Statement::Add { .. } | Statement::Partition(_) => self.changed_in = event,
            Statement::Cut(Ends { from: Party::Server(from), to: Party::Server(to), .. }) => {
                self.cut = Some([*from, *to])
            }
            Statement::Hold(Pattern::Fits { .. }) => self.holds = true,
            Statement::Clock(..) | Statement::ClockJump { .. } => self.has_touched_clocks = true,
            Statement::Ask { client, .. } => self.last_client = Some(client.0),
            Statement::Release(None) => self.holds = false,
            Statement::Break(rules) => {
                let protects =
                    |rule: &Rule| rule.info().breaks.is_none_or(|it| Invariant::named(it).is_some());
                self.is_tampered |= rules.iter().any(protects);
            }
            Statement::DiskFault(_, DiskFault::Forgets) => self.is_tampered = true,
            _ => {}
        }
    }

    fn add_note(&mut self, cluster: &Cluster, event: EventId, id: ServerId, note: &Note) {
        match note {
            Note::Committed { index, by: CommittedBy::Majority } => self.commit(log(cluster, id), *index),
            Note::Elected { term } => {
                self.elected_in.insert(id, event);
                self.winners.insert(*term, (id, event));
            }
            Note::VoteGranted { to, term, pre: false } => drop(self.votes.insert((*term, id, *to))),
            Note::SteppedDown { was: "leader", .. } => drop(self.deposed.insert(id)),
            Note::TransferStarted { to } => self.handover = Some((id, *to)),
            _ => {}
        }
    }

    fn commit(&mut self, log: &Log, last: Index) {
        while let Some(entry) = log.get(self.committed.next()).filter(|_| self.committed < last) {
            self.commit_next(entry.term, &entry.payload);
        }
    }

    fn commit_next(&mut self, term: Term, payload: &Payload) {
        self.committed = self.committed.next();
        let index = self.committed;
        self.committed_terms.insert(index, term);
        if let Payload::Command(bytes) = payload
            && let Ok((request, _)) = decode_command(bytes)
            && !request.command.reads_only()
        {
            self.committed_writes.push(index);
            if !matches!(request.command, Command::Del { .. }) {
                self.saved_keys.insert(request.command.key().to_vec());
            }
        }
        if let Payload::Configuration(configuration) = payload {
            self.configuration = Some(Configuration::clone(configuration));
            self.configurations.push(Configuration::clone(configuration));
        }
        if let Some(request) = self.find(request_key(payload)) {
            request.committed_at.get_or_insert(index);
            request.commits += 1;
        }
    }

    fn add_detail(&mut self, cluster: &Cluster, event: &Event, news: &EventDetail) {
        match news {
            EventDetail::Invoked { client, sequence, command } => self.requests.push(Request {
                key: (client.0, *sequence),
                label: label(command),
                lost_labels: [name_lost(command), name_lost_briefly(command)],
                reads: cluster.settings.reads,
                committed_at: None,
                commits: 0,
                committed_before: self.committed,
                answered_from: None,
                was_applied: false,
                response: None,
                applied_on: BTreeSet::new(),
                sent_by: BTreeSet::new(),
                asked: ServerId(0),
                end: None,
                named_leader: None,
                refused_in_handover: BTreeSet::new(),
            }),
            EventDetail::Asked { client, sequence, server, .. } => {
                self.find(Some((client.0, *sequence)))
                    .into_iter()
                    .for_each(|request| request.asked = *server);
            }
            EventDetail::Closed { client, sequence, outcome, .. } => {
                if let Some(request) = self.find(Some((client.0, *sequence))) {
                    let answer = find_answer(event);
                    request.end = Some((outcome.clone(), answer.map(|(sender, _)| sender)));
                    if let Some((_, Answer::NotLeader(leader))) = answer {
                        request.named_leader = *leader;
                    }
                }
            }
            EventDetail::Applied { server, payload, response, .. } => {
                if let Some(request) = self.find(request_key(payload)) {
                    request.was_applied = true;
                    request.response = request.response.take().or_else(|| response.clone());
                    request.applied_on.insert(*server);
                }
            }
            EventDetail::Sent(packet) => {
                self.add_message(packet);
                if let (Party::Server(id), Party::Client(client), Body::Reply(reply)) =
                    (packet.from, packet.to, &packet.body)
                    && let Some(request) = self.find(Some((client.0, reply.sequence_num)))
                {
                    let handover = Note::RequestRefused { why: Rejection::Transferring };
                    if event.notes().any(|(_, note)| *note == handover) {
                        request.refused_in_handover.insert(id);
                    }
                    let applied =
                        Index(cluster.machines[&id].host.as_ref().map_or(0, |host| host.store.applied()));
                    request.answered_from =
                        Some(request.answered_from.map_or(applied, |earlier| earlier.min(applied)));
                }
            }
            EventDetail::Crashed { server, .. } => {
                self.requests.iter_mut().for_each(|request| request.applied_on.retain(|id| id != server));
            }
            _ => {}
        }
    }

    fn add_message(&mut self, packet: &Packet) {
        let Party::Server(from) = packet.from else { return };
        match packet.message() {
            Some(Message::RequestVote(request) | Message::PreVote(request)) => {
                self.asked_for_votes.insert(from, request.term);
            }
            Some(Message::InstallSnapshot(snapshot)) => {
                self.announce(from, snapshot.last_included_index);
                self.sent_log.insert((from, packet.to));
            }
            Some(Message::AppendEntries(append)) => {
                self.announce(from, append.leader_commit);
                for entry in &append.entries {
                    self.sent_log.insert((from, packet.to));
                    if let Some(request) = self.find(request_key(&entry.payload)) {
                        request.sent_by.insert(from);
                    }
                }
            }
            _ => {}
        }
    }

    fn announce(&mut self, leader: ServerId, commit: Index) {
        let highest = self.announced.entry(leader).or_default();
        *highest = commit.max(*highest);
    }

    fn find(&mut self, key: Option<(u32, u64)>) -> Option<&mut Request> {
        self.requests.iter_mut().find(|request| Some(request.key) == key)
    }

    /// Returns whether the committed configuration lacks this server.
    pub fn is_removed(&self, id: ServerId) -> bool {
        self.configuration.as_ref().is_some_and(|members| !members.contains(id))
    }
}

/// The cluster at one moment.
pub(super) struct Facts<'a> {
    pub cluster: &'a Cluster,
    pub record: &'a Record,
    /// The running servers.
    pub running: Vec<&'a Server>,
    /// The voters and learners, as the ring draws them.
    pub voters: Vec<ServerId>,
    pub learners: Vec<ServerId>,
    /// The old voters of a joint change; empty if there is none.
    pub old_voters: Vec<ServerId>,
}

impl<'a> Facts<'a> {
    pub fn of(cluster: &'a Cluster, record: &'a Record) -> Facts<'a> {
        let hosts =
            cluster.machines.values().filter(|machine| !machine.paused).flat_map(|machine| &machine.host);
        let (voters, learners) = match words::configuration(cluster) {
            Some(members) => {
                (members.voters.iter().copied().collect(), members.learners.iter().copied().collect())
            }
            None => (cluster.machines.keys().copied().collect(), Vec::new()),
        };
        let old = words::configuration(cluster).and_then(|members| members.outgoing.as_ref());
        let old_voters = old.into_iter().flatten().copied().collect();
        Facts {
            cluster,
            record,
            running: hosts.map(|host| &host.server).collect(),
            voters,
            learners,
            old_voters,
        }
    }

    /// Returns the new and the old voters.
    pub fn all_voters(&self) -> BTreeSet<ServerId> {
        self.voters.iter().chain(&self.old_voters).copied().collect()
    }

    /// Returns the share of messages that each link between two members loses, in parts per million.
    fn losses(&self) -> impl Iterator<Item = u32> {
        let links = self
            .members()
            .flat_map(|from| self.members().filter(move |to| *to != from).map(move |to| (from, to)));
        let own =
            |(from, to): (ServerId, ServerId)| self.cluster.network.link_settings(from.into(), to.into());
        links.map(move |link| own(link).unwrap_or(&self.cluster.settings.link).loss.0).chain([self
            .cluster
            .settings
            .link
            .loss
            .0])
    }

    pub fn loses_messages(&self) -> bool {
        self.losses().any(|loss| loss > 0)
    }

    pub fn loses_everything(&self) -> bool {
        self.losses().all(|loss| loss == 1_000_000)
    }

    pub fn holds_messages(&self) -> bool {
        self.record.holds || self.cluster.network.in_flight.values().any(|flight| flight.held)
    }

    /// Returns whether lost or held messages decide what happens next.
    pub fn is_left_to_chance(&self) -> bool {
        self.loses_messages() || self.holds_messages()
    }

    /// Returns the leader if it is unchallenged, but its log has only entries of earlier terms, and some of those
    /// entries are uncommitted.
    pub fn leader_without_own_entry(&self) -> Option<ServerId> {
        let leader = self.server(self.leader()?).filter(|leader| self.is_unchallenged(leader.id))?;
        (leader.log.last_term() < leader.current_term && leader.commit_index < leader.log.last_index())
            .then_some(leader.id)
    }

    /// Returns whether a message is in flight or waits in a server's inbox, or a disk is busy.
    pub fn is_anything_under_way(&self) -> bool {
        let is_busy = |machine: &Machine| !machine.inbox.is_empty() || !machine.disk.pending.is_empty();
        !self.cluster.network.in_flight.is_empty() || self.cluster.machines.values().any(is_busy)
    }

    /// Returns the messages that are in flight or wait in a server's inbox.
    pub fn packets(&self) -> impl Iterator<Item = &'a Packet> {
        let flying = self.cluster.network.in_flight.values().map(|flight| &flight.packet);
        let inboxes = self.cluster.machines.values().flat_map(|machine| &machine.inbox);
        flying.chain(inboxes.filter_map(|item| item.packet())).map(|packet| &**packet)
    }

    /// Returns whether a candidate has sent the requests of its current election or pre-vote.
    pub fn has_asked_for_votes(&self, id: ServerId) -> bool {
        let terms = self.server(id).zip(self.record.asked_for_votes.get(&id));
        terms.is_some_and(|(server, asked)| *asked >= server.current_term)
    }

    /// Returns whether a leader has sent its log to a server, and their exchange goes on.
    pub fn is_served(&self, id: ServerId, leader: ServerId) -> bool {
        let ends: [Party; 2] = [id.into(), leader.into()];
        let is_between = |packet: &Packet| ends.contains(&packet.from) && ends.contains(&packet.to);
        self.record.sent_log.contains(&(leader, id.into()))
            && (self.packets().any(is_between) || self.is_writing(id))
    }

    /// Returns whether a server waits for its disk.
    pub fn is_writing(&self, id: ServerId) -> bool {
        let machine = &self.cluster.machines[&id];
        !machine.disk.pending.is_empty() || !machine.inbox.is_empty()
    }

    /// Returns whether a server is a candidate that won't win this term's election, even if all messages are delivered.
    pub fn has_lost(&self, id: ServerId) -> bool {
        let Some(server) = self.server(id) else { return false };
        let mut copy = self.cluster.clone();
        let term = server.current_term;
        let _ = copy.act(&Statement::Release(None));
        let _ = copy.act(&Statement::Settle(Vec::new()));
        let is_elected = |(winner, note): (ServerId, &Note)| winner == id && *note == Note::Elected { term };
        server.votes().is_some() && !copy.take_events().iter().flat_map(Event::notes).any(is_elected)
    }

    pub fn needed(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    pub fn members(&self) -> impl Iterator<Item = ServerId> {
        self.all_voters().into_iter().chain(self.learners.clone())
    }

    pub fn is_member(&self, id: ServerId) -> bool {
        self.members().any(|member| member == id)
    }

    pub fn server(&self, id: ServerId) -> Option<&'a Server> {
        self.running.iter().copied().find(|server| server.id == id)
    }

    pub fn runs(&self, id: ServerId) -> bool {
        self.server(id).is_some()
    }

    pub fn running_voters(&self) -> usize {
        self.voters.iter().filter(|id| self.runs(**id)).count()
    }

    pub fn is_down(&self, id: ServerId) -> bool {
        self.cluster.machines[&id].host.is_none()
    }

    pub fn is_paused(&self, id: ServerId) -> bool {
        self.cluster.machines[&id].paused
    }

    pub fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        from != to && self.cluster.network.is_cut(from.into(), to.into())
    }

    pub fn talk(&self, one: ServerId, other: ServerId) -> bool {
        self.runs(one) && self.runs(other) && !self.is_cut(one, other) && !self.is_cut(other, one)
    }

    /// Returns the state of a running server that believes it leads.
    pub fn leadership(&self, id: ServerId) -> Option<&'a Leader> {
        if let Role::Leader(leader) = &self.server(id)?.role { Some(leader) } else { None }
    }

    /// Returns the running leader of the highest term.
    pub fn leader(&self) -> Option<ServerId> {
        let leaders = self.running.iter().filter(|server| server.is_leader());
        leaders.max_by_key(|server| server.current_term).map(|server| server.id)
    }

    pub fn reaches_majority(&self, id: ServerId) -> bool {
        let has_majority =
            |voters: &[ServerId]| voters.iter().filter(|it| self.talk(id, **it)).count() > voters.len() / 2;
        has_majority(&self.voters) && (self.old_voters.is_empty() || has_majority(&self.old_voters))
    }

    /// Returns whether this server is the newest leader, and reaches a majority.
    pub fn can_save(&self, id: ServerId) -> bool {
        self.leader() == Some(id) && self.reaches_majority(id)
    }

    pub fn anyone_can_save(&self) -> bool {
        self.leader().is_some_and(|leader| self.reaches_majority(leader))
    }

    /// Returns whether a server has a majority of its own voters among those that it reaches and `agrees` accepts.
    pub fn has_own_majority(&self, id: ServerId, agrees: impl Fn(ServerId) -> bool) -> bool {
        let Some(own) = self.server(id).map(Server::configuration) else { return false };
        let mut sets = own.outgoing.iter().chain([&own.voters]);
        sets.all(|set| set.iter().filter(|it| self.talk(id, **it) && agrees(**it)).count() > set.len() / 2)
    }

    /// Returns whether a server reaches a majority of its own voters that have no newer log.
    pub fn would_be_elected(&self, id: ServerId) -> bool {
        let end = |id| (log(self.cluster, id).last_term(), log(self.cluster, id).last_index());
        self.has_own_majority(id, |voter| end(voter) <= end(id))
    }

    pub fn anyone_can_win(&self) -> bool {
        let can_win = |id: ServerId| {
            self.would_be_elected(id) || self.reaches_majority(id) && self.has_own_majority(id, |_| true)
        };
        self.counted_servers().into_iter().any(can_win)
    }

    /// Returns the voters, the leader, and the servers whose removal is in the newest log but isn't committed.
    fn counted_servers(&self) -> BTreeSet<ServerId> {
        let logs = self.cluster.machines.keys().map(|id| log(self.cluster, *id));
        let newest = logs.max_by_key(|log| (log.last_term(), log.last_index()));
        let is_in_newest =
            |id| newest.is_some_and(|log| log.configuration_at(log.last_index()).1.contains(id));
        let is_leaving = |id: &ServerId| !self.is_member(*id) && !self.is_out(*id) && !is_in_newest(*id);
        let leaving = self.cluster.machines.keys().copied().filter(is_leaving);
        self.all_voters().into_iter().chain(self.leader()).chain(leaving).collect()
    }

    pub fn is_newer(&self, id: ServerId, than: ServerId) -> bool {
        self.server(id)
            .zip(self.server(than))
            .is_some_and(|(one, other)| one.current_term > other.current_term)
    }

    /// Returns whether this leader can save, and no member that it reaches will make it step down.
    pub fn is_unchallenged(&self, leader: ServerId) -> bool {
        self.can_save(leader)
            && self.leadership(leader).is_some_and(|state| state.transfer.is_none())
            && !self.members().any(|id| self.talk(leader, id) && self.is_newer(id, leader))
    }

    /// Returns the voters that a chain of links joins to this one.
    pub fn side_of(&self, id: ServerId) -> Vec<ServerId> {
        let mut side = vec![id];
        let voters = self.counted_servers();
        while let Some(next) = voters.iter().find(|voter| {
            !side.contains(voter)
                && side.iter().any(|near| !self.is_cut(*near, **voter) || !self.is_cut(**voter, *near))
        }) {
            side.push(*next);
        }
        side
    }

    pub fn is_split(&self) -> bool {
        self.side_of(self.voters[0]).len() < self.counted_servers().len()
    }

    /// Returns whether a server is in neither the drawn nor the committed configuration.
    pub fn is_out(&self, id: ServerId) -> bool {
        let was_first = !log(self.cluster, id).prefix.configuration.voters.is_empty();
        !self.is_member(id)
            && self.record.configuration.as_ref().map_or(!was_first, |members| !members.contains(id))
    }

    /// Returns whether a server is out, but runs, believes that it may stand for election, and would be heard.
    pub fn disturbs(&self, id: ServerId) -> bool {
        let Some(server) = self.server(id).filter(|_| self.is_out(id)) else { return false };
        let own = server.configuration();
        let is_unsure = !own.voters.is_empty()
            && server.configuration_index() > server.commit_index
            && (!own.contains(id)
                || server.log.configuration_at(server.configuration_index().previous()).1.is_voter(id));
        let is_heard =
            own.voters.iter().any(|to| self.is_member(*to) && self.runs(*to) && !self.is_cut(id, *to));
        (own.is_voter(id) || is_unsure)
            && is_heard
            && self.cluster.settings.timers
            && !self.cluster.settings.server.stickiness
            && !self.cluster.settings.server.prevote
    }

    /// Returns whether a server disturbs whose removal is known, and not being undone.
    pub fn has_disturber(&self) -> bool {
        let is_back = |id: ServerId| {
            let mut logs = self.cluster.machines.keys().map(|other| log(self.cluster, *other));
            logs.any(|log| {
                let (index, latest) = log.configuration_at(log.last_index());
                index > self.record.committed && latest.contains(id)
            })
        };
        self.running.iter().any(|server| self.disturbs(server.id) && !is_back(server.id))
    }

    /// Returns whether a server has applied every committed entry.
    pub fn is_up_to_date(&self, id: ServerId) -> bool {
        let host = self.cluster.machines[&id].host.as_ref();
        host.is_some_and(|host| host.store.applied() >= self.record.committed.0)
    }

    /// Returns whether a server's log lacks an entry that this leader has committed.
    pub fn lags(&self, id: ServerId, leader: ServerId) -> bool {
        let committed = self.server(leader).map_or(Index(0), |server| server.commit_index);
        log(self.cluster, id).term(committed) != log(self.cluster, leader).term(committed)
    }

    /// Returns the index of a request in a server's log. Once it is applied, a repeat at another index doesn't count.
    pub fn copy_on(&self, id: ServerId, request: &Request) -> Option<Index> {
        if let Some(index) = request.committed_at.filter(|index| *index <= log(self.cluster, id).prefix.index)
        {
            return Some(index);
        }
        let mut entries = log(self.cluster, id).iter();
        let counts = |index| !request.was_applied || request.committed_at == Some(index);
        entries
            .find(|(index, entry)| counts(*index) && request_key(&entry.payload) == Some(request.key))
            .map(|(index, _)| index)
    }

    pub fn holders(&self, request: &Request) -> Vec<ServerId> {
        self.cluster.machines.keys().copied().filter(|id| self.copy_on(*id, request).is_some()).collect()
    }

    /// Returns whether a write can never be committed: its client has given up, and no copy of it has a chance.
    pub fn is_hopeless(&self, request: &Request) -> bool {
        request.end.is_some() && self.has_no_live_copy(request)
    }

    /// Returns whether a write is uncommitted, no request with it is in flight, and no entry with it could follow the
    /// committed entries.
    pub fn has_no_live_copy(&self, request: &Request) -> bool {
        let last_term = self.record.committed_terms.get(&self.record.committed).copied().unwrap_or_default();
        let is_alive = |(index, entry): (Index, &Entry)| {
            index > self.record.committed
                && entry.term >= last_term
                && request_key(&entry.payload) == Some(request.key)
        };
        let is_sent = |flight: &Flight| matches!(&flight.packet.body, Body::Request(it) if (it.client_id.0, it.sequence_num) == request.key);
        request.committed_at.is_none()
            && !self.cluster.machines.keys().any(|id| log(self.cluster, *id).iter().any(is_alive))
            && !self.cluster.network.in_flight.values().any(is_sent)
    }

    /// Returns the number of voters' receipts that a leader has for a request, and how many it needs. Returns `None`
    /// if the rule about entries of earlier terms keeps the leader from counting.
    pub fn receipts(&self, leader: ServerId, request: &Request) -> Option<(usize, usize)> {
        let (server, state, index) =
            (self.server(leader)?, self.leadership(leader)?, self.copy_on(leader, request)?);
        let counts_all = server.rules.broken().any(|rule| rule == Rule::CommitOwnTerm);
        let entry = server.log.get(index).filter(|entry| counts_all || entry.term == server.current_term)?;
        let has_receipt = |id: &&ServerId| match state.progress.get(*id) {
            Some(progress) => progress.match_index >= index,
            None => self.cluster.machines[&leader].disk.durable.log.get(index) == Some(entry),
        };
        let voters = &server.configuration().voters;
        Some((voters.iter().filter(has_receipt).count(), voters.len() / 2 + 1))
    }

    /// Returns whether a request of this client, or an answer to it, is in flight.
    pub fn is_travelling(&self, request: &Request) -> bool {
        let client = Party::Client(ClientId(request.key.0));
        let mut packets = self.cluster.network.in_flight.values().map(|flight| &flight.packet);
        packets.any(|packet| packet.from == client || packet.to == client)
    }
}

pub(super) fn log(cluster: &Cluster, id: ServerId) -> &Log {
    let machine = &cluster.machines[&id];
    machine.host.as_ref().map_or(&machine.disk.durable.log, |host| &host.server.log)
}

pub(super) fn request_key(payload: &Payload) -> Option<(u32, u64)> {
    if let Payload::Command(bytes) = payload { client_and_sequence(bytes) } else { None }
}

/// Returns the answer to a client that arrived in this event, and its sender.
fn find_answer(event: &Event) -> Option<(ServerId, &Answer)> {
    let packet =
        if let Trigger::Arrival(packet) = &event.trigger { packet } else { event.handled.as_ref()? };
    let (Party::Server(id), Body::Reply(reply)) = (packet.from, &packet.body) else { return None };
    Some((id, &reply.answer))
}
