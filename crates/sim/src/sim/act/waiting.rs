//! Adjusts running waits when settings change. A shorter value applies at once, and `timers=on` restarts every timer.

use std::sync::Arc;

use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::{Cluster, Due};
use crate::sim::packet::{MessageId, Packet};

impl Cluster {
    /// Shortens timers, client timeouts, writes and messages, so that none takes longer than if it began now.
    pub(super) fn shorten_waits(&mut self) {
        let ids: Vec<ServerId> = self.machines.keys().copied().collect();
        for id in ids {
            self.with_host(id, |host, call| host.server.shorten_timers(call.now, call.chance));
            self.shorten_writes(id);
        }
        let latest = self.now + self.settings.client_timeout;
        self.clients.change_deadlines(&|deadline| deadline.at = deadline.at.min(latest));
        self.shorten_travel_times();
    }

    /// Restarts every timer, because time spent with `timers=off` must not count towards a timeout.
    pub(super) fn restart_timers(&mut self) {
        let ids: Vec<ServerId> = self.machines.keys().copied().collect();
        for id in ids {
            self.with_host(id, |host, call| host.server.restart_timers(call.now, call.chance));
        }
        let (now, since) = (self.now, self.current.id);
        let at = now + self.settings.client_timeout;
        self.clients.change_deadlines(&|deadline| (deadline.at, deadline.since) = (at, since));
        self.loads.values_mut().for_each(|load| load.restart(now, since));
    }

    /// Shortens pending writes to the longest time that a new write could take.
    pub(super) fn shorten_writes(&mut self, id: ServerId) {
        let (now, fsync) = (self.now, self.settings.fsync);
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let before = machine.disk.pending.front().map(|write| write.done);
        machine.disk.shorten_pending(fsync, now);
        let after = machine.disk.pending.front().map(|write| write.done);
        if after != before {
            self.unqueue(Due::Written(id));
            self.await_write(id);
        }
    }

    /// Caps the remaining travel time of each message at its link's maximum latency, plus any time added by `delay`.
    pub(super) fn shorten_travel_times(&mut self) {
        let latest = |packet: &Packet, delayed: Micros| {
            let own = self.network.link_settings(packet.from, packet.to);
            self.now + own.unwrap_or(&self.settings.link).latency.1 + delayed
        };
        let late = self.network.in_flight.iter().filter_map(|(id, flight)| {
            let latest = latest(&flight.packet, flight.extra_delay);
            (flight.packet.arrives_at > latest).then_some((*id, latest))
        });
        let late: Vec<(MessageId, Time)> = late.collect();
        late.into_iter().for_each(|(id, at)| self.reschedule(id, at));
    }

    /// Changes a message's arrival time.
    pub(super) fn reschedule(&mut self, id: MessageId, at: Time) {
        self.unqueue(Due::Arrival(id));
        let Some(flight) = self.network.in_flight.get_mut(&id) else { return };
        Arc::make_mut(&mut flight.packet).arrives_at = at;
        if !flight.held {
            self.queue.insert((at, flight.queue_order), Due::Arrival(id));
        }
    }
}
