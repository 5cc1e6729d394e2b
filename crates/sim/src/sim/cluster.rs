//! The cluster: servers, disks, links, clients and the event queue, as one value.
//!
//! Timers aren't queued. The next event is the earliest of all deadlines and queued events. Events at the same time
//! happen in the order in which they were scheduled.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use super::changes::ChangeRequest;
use super::clients::Clients;
use super::committed::Committed;
use super::event::{Event, EventDetail, EventId, Loss, Trigger};
use super::expired::Expiry;
use super::fate::is_session_expired;
use super::leaders::{self, ElectedLeader};
use super::load::Generator;
use super::machine::{InboxItem, Machine, Timer};
use super::network::{Flight, Network};
use super::observed::Repeat;
use super::packet::{Body, ClientReply, MessageId, Packet, WatchReply};
use super::real::Replay;
use super::schedule::state::Schedule;
use super::settings::Settings;
use super::statement::{ClientId, DiskFault, Given, Party};
use crate::host::{Action, Answer, Host, HostContext};
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::rules::Rules;
use crate::raft::server::{Input, Write, WriteId};
use crate::raft::{Index, Micros, ServerId, Time};

/// The whole state of a run. Only statements and events change it: see [`Cluster::act`] and [`Cluster::step`].
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The current simulation time.
    pub now: Time,
    /// The settings in force.
    pub settings: Settings,
    /// The rules in force.
    pub rules: Rules,
    /// The servers' machines.
    pub machines: BTreeMap<ServerId, Machine>,
    /// All clients that have appeared so far.
    pub clients: Clients,
    /// The load generators.
    pub loads: BTreeMap<ClientId, Generator>,
    /// The faults that come and go; `None` until the first one.
    pub(super) schedule: Option<Arc<Schedule>>,
    /// Links and messages.
    pub network: Network,
    pub(super) seed: u64,
    /// The number of servers at the start and the `given` lines; `None` if there are no such lines.
    pub given: Option<(u16, Arc<[Given]>)>,
    /// `None` unless real servers are being replayed.
    pub(super) replay: Option<Box<Replay>>,
    pub(super) queue: BTreeMap<(Time, u64), Due>,
    events: Vec<Event>,
    pub(super) current: CurrentEvent,
    /// How long the statement that is running has waited for its turn. It never affects what happens.
    pub(crate) waited: Micros,
    refused: Vec<EventDetail>,
    events_now: u32,
    next_order: u64,
    next_event: EventId,
    /// The number of events that the script's current line may still cause. Only `Session` heeds it.
    pub(crate) events_left: u64,
    pub(super) next_message: MessageId,
    /// The highest index that any server has applied.
    pub(super) highest_applied: Index,
    pub(super) committed: Committed,
    pub(crate) leaders: Arc<Vec<ElectedLeader>>,
    pub(super) changes: Arc<Vec<ChangeRequest>>,
    /// The latest expiries, oldest first.
    pub(crate) expiries: ChunkedVec<Expiry>,
    /// The digest of the store after each entry applied in the latest event, or `None` if digests are off.
    pub(crate) store_digests: Option<Vec<(ServerId, Index, u64)>>,
}

/// A queued event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    Arrival(MessageId),
    Written(ServerId),
}

/// The next event: a queued one or a timer.
#[derive(Clone, Copy, Debug)]
enum NextEvent {
    Queued(Due),
    Timer(ServerId),
    ClientTimer(ClientId),
    WatchTimer(ClientId, u64),
    Load(ClientId),
    Expiry(ServerId),
    Schedule,
}

/// The event that is happening.
#[derive(Clone, Debug, Default)]
pub(super) struct CurrentEvent {
    pub(super) id: EventId,
    pub(super) handled_packet: Option<Arc<Packet>>,
    /// Whether to check, when the event ends, which writes with an unknown outcome can no longer happen.
    pub(super) should_check_fates: bool,
    details: Vec<EventDetail>,
}

// Stepping.
impl Cluster {
    pub(super) fn empty(seed: u64, settings: Settings, rules: Rules) -> Cluster {
        Cluster {
            now: Time(0),
            settings,
            rules,
            machines: BTreeMap::new(),
            clients: Clients::default(),
            loads: BTreeMap::new(),
            schedule: None,
            network: Network::new(seed),
            seed,
            given: None,
            replay: None,
            queue: BTreeMap::new(),
            events: Vec::new(),
            current: CurrentEvent::default(),
            waited: Micros(0),
            refused: Vec::new(),
            events_now: 0,
            next_order: 1,
            next_event: EventId(1),
            events_left: u64::MAX,
            next_message: MessageId(1),
            highest_applied: Index(0),
            committed: Committed::default(),
            leaders: Arc::default(),
            changes: Arc::default(),
            expiries: ChunkedVec::default(),
            store_digests: None,
        }
    }

    /// Makes every server take a digest of its store after every entry. The run itself doesn't change.
    pub(crate) fn with_store_digests(mut self) -> Cluster {
        self.store_digests = Some(Vec::new());
        self.machines.values_mut().flat_map(|machine| &mut machine.host).for_each(Host::enable_digests);
        self
    }

    /// Runs the next event. Returns false if nothing is scheduled.
    pub fn step(&mut self) -> bool {
        let Some((at, next)) = self.next() else { return false };
        self.pass_to(at);
        match next {
            NextEvent::Queued(due) => {
                self.queue.pop_first();
                self.process_due(due);
            }
            NextEvent::Timer(id) => self.fire_server_timer(id),
            NextEvent::ClientTimer(id) => self.fire_client_timer(id),
            NextEvent::WatchTimer(id, number) => self.fire_watch_timer(id, number),
            NextEvent::Load(id) => self.send_next_load_operation(id),
            NextEvent::Expiry(id) => self.propose_expiry(id),
            NextEvent::Schedule => self.run_schedule(),
        }
        true
    }

    /// Returns the time of the next event, or `None` if nothing is scheduled.
    pub fn next_at(&self) -> Option<Time> {
        self.next().map(|(at, _)| at)
    }

    /// Advances the time without running events. `to` must not be after the next event.
    pub fn pass_to(&mut self, to: Time) {
        if to > self.now {
            self.now = to;
            self.events_now = 0;
        }
    }

    /// Returns the number of events that have happened at the current simulation time.
    pub fn events_now(&self) -> u32 {
        self.events_now
    }

    /// Returns the events since the last call, oldest first.
    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    /// Returns the running leader with the highest term, even if a candidate has a higher one.
    pub fn leader(&self) -> Option<ServerId> {
        let running = self.machines.values().filter(|machine| machine.is_running());
        let servers = running.filter_map(|machine| Some(&machine.host.as_ref()?.server));
        let leaders = servers.filter(|server| server.is_leader());
        Some(leaders.max_by_key(|server| (server.current_term, Reverse(server.id)))?.id)
    }

    /// Returns the highest index that any server has applied, even one that has crashed since.
    pub fn highest_applied(&self) -> Index {
        self.highest_applied
    }

    /// Whether both servers are running and the link between them works both ways.
    pub fn can_talk(&self, one: ServerId, other: ServerId) -> bool {
        let runs = |id| self.machines.get(&id).is_some_and(Machine::is_running);
        let is_cut = |from: ServerId, to: ServerId| self.network.is_cut(from.into(), to.into());
        runs(one) && runs(other) && (one == other || !is_cut(one, other) && !is_cut(other, one))
    }

    /// Returns the cluster as it is described to people: a link whose own settings lose every message is a cut link.
    /// Where the common setting loses everything too, nothing changes, because that has words of its own.
    pub fn with_total_loss_as_cuts(&self) -> Cow<'_, Cluster> {
        let mut cluster = Cow::Borrowed(self);
        let has_such_link = self.network.own_settings().any(|(_, link)| link.loses_everything());
        if has_such_link && !self.settings.link.loses_everything() {
            cluster.to_mut().network.replace_total_loss();
        }
        cluster
    }

    /// Runs one event of a `settle` among these parties (all if empty): the oldest write, or else the oldest message.
    /// Returns false if there is none.
    pub fn settle_once(&mut self, among: &[Party]) -> bool {
        let meant = |party: Party| among.is_empty() || among.contains(&party);
        let writes = self.machines.iter().filter(|(id, _)| meant(Party::Server(**id)));
        let writes = writes.filter(|(_, machine)| machine.disk.can_finish());
        let first = writes.filter_map(|(id, m)| Some((m.disk.pending.front()?.began_in, *id))).min();
        if let Some((_, id)) = first {
            self.unqueue(Due::Written(id));
            self.process_due(Due::Written(id));
            return true;
        }
        let fits = |f: &&Flight| !f.held && meant(f.packet.from) && meant(f.packet.to);
        let Some(id) = self.network.in_flight.values().find(fits).map(|f| f.packet.id) else { return false };
        self.unqueue(Due::Arrival(id));
        self.process_due(Due::Arrival(id));
        true
    }

    fn next(&self) -> Option<(Time, NextEvent)> {
        if self.is_replay() {
            return None;
        }
        let queued =
            self.queue.first_key_value().map(|((at, order), due)| (*at, *order, NextEvent::Queued(*due)));
        let timers = self.machines.iter().filter(|(_, m)| m.is_responsive());
        let timers =
            timers.filter_map(|(id, m)| m.timer.map(|t| (t.at, t.queue_order, NextEvent::Timer(*id))));
        let clients = self.clients.next_timeout().map(|timeout| match timeout.watch {
            Some(number) => (timeout.at, timeout.queue_order, NextEvent::WatchTimer(timeout.client, number)),
            None => (timeout.at, timeout.queue_order, NextEvent::ClientTimer(timeout.client)),
        });
        let loads = self.loads.iter().map(|(id, load)| (load.at, load.queue_order, NextEvent::Load(*id)));
        let expiry = if self.settings.expiry { self.next_expiry() } else { None };
        let expiry = expiry.map(|(at, id)| (at, u64::MAX, NextEvent::Expiry(id)));
        let timers = timers.chain(clients).chain(loads).chain(expiry);
        let timers = timers.filter(|_| self.settings.timers);
        // A fault comes first at its time, and even with `timers=off`, so that no setting can move it.
        let fault = self.schedule().and_then(|it| it.next_at(self)).map(|at| (at, 0, NextEvent::Schedule));
        let first = queued.into_iter().chain(timers).chain(fault).min_by_key(|(at, order, _)| (*at, *order));
        first.map(|(at, _, next)| (at.max(self.now), next))
    }

    pub(super) fn process_due(&mut self, due: Due) {
        match due {
            Due::Arrival(id) => {
                let Some(flight) = self.network.in_flight.remove(&id) else { return };
                self.begin_event();
                self.arrive(&flight.packet);
                self.end_event(Some(flight.packet.sent_in), Trigger::Arrival(flight.packet));
            }
            Due::Written(id) => {
                self.begin_event();
                let cause = self.finish_write(id);
                self.end_event(cause, Trigger::Written(id));
            }
        }
    }

    pub(super) fn fire_server_timer(&mut self, id: ServerId) {
        let cause = self.machines.get(&id).and_then(|m| m.timer).map(|t| t.since);
        self.begin_event();
        self.with_host(id, |host, call| host.input(Input::Due, call));
        self.end_event(cause, Trigger::Timer(id));
    }

    fn fire_client_timer(&mut self, id: ClientId) {
        let cause = self.clients.get(&id).and_then(|c| c.deadline).map(|d| d.since);
        self.begin_event();
        self.client_timed_out(id);
        self.end_event(cause, Trigger::ClientTimer(id));
    }
}

// Watches.
impl Cluster {
    fn fire_watch_timer(&mut self, id: ClientId, number: u64) {
        let watch = self.clients.get(&id).and_then(|c| c.watches.iter().find(|watch| watch.number == number));
        let cause = watch.map(|watch| watch.deadline.since);
        self.begin_event();
        self.watch_timed_out(id, number);
        self.end_event(cause, Trigger::ClientTimer(id));
    }
}

// Events.
impl Cluster {
    pub(super) fn begin_event(&mut self) {
        self.refused.clear();
        self.store_digests.iter_mut().for_each(Vec::clear);
        self.current = CurrentEvent { id: self.next_event, ..CurrentEvent::default() };
        self.next_event = EventId(self.next_event.0 + 1);
    }

    pub(super) fn end_event(&mut self, cause: Option<EventId>, trigger: Trigger) {
        if self.current.should_check_fates {
            self.rule_out_lost_writes();
        }
        self.clients.update_indexes();
        let CurrentEvent { id, handled_packet: handled, details: news, .. } =
            std::mem::take(&mut self.current);
        let event = Event { id, at: self.now, cause, trigger, handled, news };
        if !self.changes.is_empty() {
            self.update_changes(&event);
        }
        self.update_lost_entries(&event);
        self.events.push(event);
        self.events_now += 1;
    }

    /// Returns when the statement that is running was entered.
    pub(super) fn entered_at(&self) -> Time {
        Time(self.now.0.saturating_sub(self.waited.0))
    }

    /// Cancels the current event, because its statement was refused.
    pub(super) fn cancel_event(&mut self) {
        self.next_event = self.current.id;
        self.refused = std::mem::take(&mut self.current).details;
    }

    /// Returns the server's notes on the latest statement if it was refused; otherwise empty.
    pub fn refusal_details(&self) -> &[EventDetail] {
        &self.refused
    }

    /// Returns the details of the current event so far.
    pub(super) fn current_details(&self) -> &[EventDetail] {
        &self.current.details
    }

    pub(super) fn emit(&mut self, news: EventDetail) {
        self.network.count(&news);
        self.current.details.push(news);
    }

    pub(super) fn allocate_order(&mut self) -> u64 {
        self.next_order += 1;
        self.next_order
    }

    pub(super) fn unqueue(&mut self, due: Due) {
        let key = self.queue.iter().find(|(_, d)| **d == due).map(|(key, _)| *key);
        key.and_then(|key| self.queue.remove(&key));
    }
}

// Servers and their disks.
impl Cluster {
    /// Calls a server's host, if it is up, and carries out the resulting actions.
    pub(super) fn with_host(&mut self, id: ServerId, act: impl FnOnce(&mut Host, &mut HostContext)) {
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let Some(host) = &mut machine.host else { return };
        let mut call = HostContext {
            now: machine.clock.local_time(self.now),
            chance: &mut machine.rng,
            actions: Vec::new(),
        };
        let led_up_to = host.server.is_leader().then_some(host.server.commit_index);
        act(host, &mut call);
        if self.replay.is_some() {
            self.committed.adopt(&host.server, &call.actions);
        }
        self.committed.update(&host.server, &call.actions, led_up_to);
        if let Some(digests) = self.store_digests.as_mut().filter(|_| !host.digests.is_empty()) {
            digests.extend(host.digests.drain(..).map(|(index, digest)| (id, index, digest)));
        }
        let actions = call.actions;
        self.carry_out(id, actions);
        self.set_timer(id);
    }

    pub(super) fn carry_out(&mut self, id: ServerId, actions: Vec<Action>) {
        let mut done = Vec::new();
        for action in actions {
            match action {
                Action::Write(..) if self.disk_fails(id) => return self.crash(id),
                Action::Write(write_id, write) => done.extend(self.write(id, write_id, write)),
                Action::Send { to, message } => self.send(id.into(), to.into(), Body::Server(message)),
                Action::Answer { client, sequence, answer } => {
                    if matches!(answer, Answer::Done(_)) {
                        self.observe_answer(id, ClientId(client), sequence);
                    } else if matches!(answer, Answer::NotLeader(_)) {
                        self.observe_refusal(id, ClientId(client), sequence);
                    }
                    let reply = ClientReply { sequence_num: sequence, answer };
                    self.send(id.into(), ClientId(client).into(), Body::Reply(reply));
                }
                Action::Tell { client, watch, report } => {
                    self.send(id.into(), ClientId(client).into(), Body::News(WatchReply { watch, report }));
                }
                Action::Applied { index, term, payload, response, repeated, asked } => {
                    let has_expired = response.as_ref().is_some_and(is_session_expired);
                    if let Some((client, sequence)) =
                        asked.filter(|_| index > self.highest_applied && !has_expired)
                    {
                        let repeat = if repeated { Repeat::Recognised } else { Repeat::CarriedOut };
                        self.observe_repeat(ClientId(client), sequence, repeat);
                        if let Some(response) = response.as_ref().filter(|_| !repeated) {
                            self.observe_effect(ClientId(client), sequence, response);
                        }
                    }
                    self.emit(EventDetail::Applied { server: id, index, term, payload, response, repeated });
                    self.record_applied(index, asked.filter(|_| !repeated));
                }
                Action::Expired { index, keys, values } => {
                    self.observe_expiry(index, &keys, values);
                    self.emit(EventDetail::Expired { server: id, index, keys });
                }
                Action::Note(note) => {
                    leaders::observe(&mut self.leaders, id, &note, (self.now, self.current.id.0));
                    self.emit(EventDetail::Server(id, note));
                }
            }
        }
        for write_id in done {
            self.with_host(id, |host, call| host.synced(write_id, call));
        }
    }

    /// Begins a write. Returns its id if it finished at once.
    fn write(&mut self, id: ServerId, write_id: WriteId, write: Write) -> Option<WriteId> {
        let (now, fsync, event) = (self.now, self.settings.fsync, self.current.id);
        let disk = &mut self.machines.get_mut(&id)?.disk;
        let was_idle = disk.pending.is_empty();
        self.current.should_check_fates |= disk.would_delete(&write);
        let until = match &mut self.replay {
            Some(replay) => disk.replay_write(write_id, write, replay.durations.write.take(), now, event),
            None => disk.write(write_id, write, fsync, now, event),
        };
        if disk.pending.is_empty() {
            return Some(write_id);
        }
        if was_idle {
            self.await_write(id);
        }
        self.emit(EventDetail::WriteBegan { server: id, until });
        None
    }

    fn disk_fails(&self, id: ServerId) -> bool {
        self.machines.get(&id).is_some_and(|machine| machine.disk.fault == Some(DiskFault::Fails))
    }

    /// Schedules the end of a disk's oldest write, unless the disk is full.
    pub(super) fn await_write(&mut self, id: ServerId) {
        let disk = self.machines.get(&id).map(|machine| &machine.disk).filter(|disk| disk.can_finish());
        if let Some(at) = disk.and_then(|disk| disk.pending.front()).map(|write| write.done) {
            let order = self.allocate_order();
            self.queue.insert((at, order), Due::Written(id));
        }
    }

    /// Crashes a server. Its memory and its pending writes are lost.
    pub(super) fn crash(&mut self, id: ServerId) {
        self.unqueue(Due::Written(id));
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let held_back = machine.host.take().map_or(0, |host| host.held_back().count());
        if let Some(replay) = &mut self.replay {
            replay.interrupted.insert(id, machine.disk.pending.clone());
        }
        let writes = machine.disk.crash();
        machine.paused = false;
        machine.timer = None;
        let waiting: Vec<InboxItem> = machine.inbox.drain(..).collect();
        self.emit(EventDetail::Crashed { server: id, writes, held_back });
        for arrived in waiting {
            if let InboxItem::Message(packet) = arrived {
                self.emit(EventDetail::Lost(packet, Loss::ReceiverDown));
            }
        }
    }

    /// Finishes a disk's oldest write and returns the event in which it began.
    pub(super) fn finish_write(&mut self, id: ServerId) -> Option<EventId> {
        let machine = self.machines.get_mut(&id)?;
        self.current.should_check_fates |= machine.disk.would_delete(&machine.disk.pending.front()?.write);
        let done = machine.disk.finish_first()?;
        if machine.paused {
            machine.inbox.push_back(InboxItem::Written(done.id));
        }
        let running = machine.is_running();
        // A server that was paused must first learn of earlier writes.
        let earlier = if running { take_finished_writes(&mut machine.inbox) } else { Vec::new() };
        self.await_write(id);
        self.emit(EventDetail::WriteEnded { server: id });
        if running {
            for write in earlier.into_iter().chain([done.id]) {
                self.with_host(id, |host, call| host.synced(write, call));
            }
            self.read_inbox(id);
        }
        Some(done.began_in)
    }

    /// Processes a server's inbox until it is empty or the server blocks on its disk again.
    pub(super) fn read_inbox(&mut self, id: ServerId) {
        // A real server reads one message at a time, and its journal says when.
        if self.is_replay() {
            return;
        }
        let next = |cluster: &mut Cluster| {
            cluster.machines.get_mut(&id).filter(|machine| machine.is_responsive())?.inbox.pop_front()
        };
        while let Some(arrived) = next(self) {
            match arrived {
                InboxItem::Message(packet) => self.arrive(&packet),
                InboxItem::Written(write) => self.with_host(id, |host, call| host.synced(write, call)),
            }
        }
    }

    /// Schedules a server's timer for its next deadline.
    pub(super) fn set_timer(&mut self, id: ServerId) {
        let order = self.allocate_order();
        let (now, since) = (self.now, self.current.id);
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let deadline = machine.host.as_ref().and_then(|host| host.server.next_deadline());
        let at = deadline.map(|deadline| machine.clock.simulation_time(deadline).max(now));
        if machine.timer.map(|t| t.at) != at {
            machine.timer = at.map(|at| Timer { at, since, queue_order: order });
        }
    }
}

/// Takes the writes that are done out of an inbox, oldest first.
fn take_finished_writes(inbox: &mut VecDeque<InboxItem>) -> Vec<WriteId> {
    let written = |arrived: &InboxItem| match arrived {
        InboxItem::Written(write) => Some(*write),
        InboxItem::Message(_) => None,
    };
    let writes = inbox.iter().filter_map(written).collect();
    inbox.retain(|arrived| written(arrived).is_none());
    writes
}
