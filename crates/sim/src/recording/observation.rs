//! Watches one server during one event. The event is played again on a copy, so the run itself is never watched.

use super::player::Player;
use super::replay::Replay;
use crate::raft::ServerId;
use crate::raft::observation::Checked;
use crate::raft::server::Input;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::{MessageId, Pattern};
use crate::sim::statement::{Party, Statement};

/// What one event did to one server.
#[derive(Clone, Debug)]
pub struct Observation {
    pub server: ServerId,
    pub event: Event,
    /// The server's inputs with their checks, in order. A server that resumes, for example, reads its whole inbox.
    pub steps: Vec<(Input, Vec<Checked>)>,
    pub before: Machine,
    pub after: Machine,
    /// Whether timers fire by themselves.
    pub has_timers: bool,
}

impl Player {
    /// Watches a server during an event, which may be after the playhead. Returns `None` if the event or the server doesn't
    /// exist.
    pub fn observe(&self, event: EventId, server: ServerId) -> Option<Observation> {
        self.replay_up_to(EventId(event.0.checked_sub(1)?)).observe_next(self, server)
    }

    /// Returns a copy of the run that is just after an event.
    pub fn replay_up_to(&self, event: EventId) -> Replay {
        let mut replay = self.replay_from(event..=event);
        replay.run(self, event, &mut |_, _| true);
        replay
    }

    /// Watches a server refuse a statement, such as a second change of members. A refused statement has no event, so the
    /// result has the id of the latest event. Returns `None` if no server refuses the statement.
    pub fn observe_refusal(&self, statement: &Statement) -> Option<Observation> {
        let original = &self.checked.cluster;
        let mut cluster = original.clone();
        original.machines.keys().for_each(|id| watch(&mut cluster, *id));
        cluster.act(&*original.resolve_leader(statement).ok()?).err()?;
        let mut all = original.machines.keys().map(|id| (*id, take_steps(&mut cluster, *id)));
        let (server, steps) = all.find(|(_, steps)| !steps.is_empty())?;
        let trigger = Trigger::Act(statement.clone().into());
        let news = cluster.refusal_details().to_vec();
        let event =
            Event { id: self.last_event_id(), at: self.now(), cause: None, trigger, handled: None, news };
        let before = original.machines[&server].clone();
        let has_timers = original.settings.timers;
        Some(Observation { server, event, steps, after: before.clone(), before, has_timers })
    }

    /// Delivers a message in flight to a copy of the cluster, and watches its receiver. Returns `None` if there is no such
    /// message, or if it goes to a client.
    pub fn observe_delivery(&self, message: MessageId) -> Option<Observation> {
        let original = &self.checked.cluster;
        let Party::Server(server) = original.network.in_flight.get(&message)?.packet.to else { return None };
        let mut cluster = original.clone();
        watch(&mut cluster, server);
        cluster.act(&Statement::Deliver(Pattern::Number(message))).ok()?;
        Some(Observation {
            server,
            event: cluster.take_events().pop()?,
            steps: take_steps(&mut cluster, server),
            before: original.machines.get(&server)?.clone(),
            after: cluster.machines.remove(&server)?,
            has_timers: original.settings.timers,
        })
    }
}

impl Replay {
    /// Plays the next event, and watches a server during it.
    pub fn observe_next(&mut self, player: &Player, server: ServerId) -> Option<Observation> {
        let before = self.checked().cluster.machines.get(&server).cloned();
        watch(&mut self.copy.checked.cluster, server);
        let mut event = None;
        self.run(player, EventId(self.last_event().0 + 1), &mut |played, _| {
            event = Some(played.clone());
            true
        });
        let steps = take_steps(&mut self.copy.checked.cluster, server);
        let after = self.checked().cluster.machines.get(&server)?.clone();
        Some(Observation {
            server,
            event: event?,
            steps,
            before: before.unwrap_or_else(|| after.clone()),
            after,
            has_timers: self.checked().cluster.settings.timers,
        })
    }
}

fn watch(cluster: &mut Cluster, id: ServerId) {
    if let Some(host) = cluster.machines.get_mut(&id).and_then(|it| it.host.as_mut()) {
        host.observed = Some(Vec::new());
    }
}

fn take_steps(cluster: &mut Cluster, id: ServerId) -> Vec<(Input, Vec<Checked>)> {
    cluster.machines.get_mut(&id).and_then(|it| it.host.as_mut()?.observed.take()).unwrap_or_default()
}
