//! Statements about links and messages in flight.

use std::sync::Arc;

use super::ActResult;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::{Cluster, Due};
use crate::sim::event::{EventDetail, Loss};
use crate::sim::network::Flight;
use crate::sim::packet::{Packet, Pattern};
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Ends, Operation, Refused};

impl Cluster {
    pub(super) fn partition(&mut self, groups: &[Vec<ServerId>]) -> ActResult {
        let named: Vec<ServerId> = groups.iter().flatten().copied().collect();
        if let Some(id) = named.iter().find(|id| !self.machines.contains_key(id)) {
            return Err(Refused::NoSuchServer(*id));
        }
        // The unnamed servers all have the group `None`.
        let group = |id: ServerId| groups.iter().position(|g| g.contains(&id));
        let ids: Vec<ServerId> = self.machines.keys().copied().collect();
        for from in &ids {
            for to in ids.iter().filter(|to| *to != from) {
                let together = group(*from) == group(*to);
                let ends = Ends { from: (*from).into(), to: (*to).into(), both: false };
                self.network.set_cut(ends, !together);
            }
        }
        self.lose_on_cut_links();
        Ok(())
    }

    pub(super) fn cut(&mut self, ends: Ends) -> ActResult {
        self.network.set_cut(ends, true);
        self.lose_on_cut_links();
        Ok(())
    }

    /// Drops the messages on cut links, except held ones.
    pub(super) fn lose_on_cut_links(&mut self) {
        let lost = |f: &&Flight| !f.held && self.network.is_cut(f.packet.from, f.packet.to);
        let lost: Vec<Arc<Packet>> =
            self.network.in_flight.values().filter(lost).map(|f| f.packet.clone()).collect();
        for packet in lost {
            self.remove_in_flight(&packet);
            self.emit(EventDetail::Lost(packet, Loss::Cut));
        }
    }

    pub(super) fn link(&mut self, ends: Ends, settings: &[Setting]) -> ActResult {
        let common = self.settings.link.clone();
        self.network.set_link(ends, &common, |link| settings.iter().for_each(|s| link.put(*s)));
        self.shorten_travel_times();
        Ok(())
    }

    /// Removes a message from the network.
    pub(super) fn remove_in_flight(&mut self, packet: &Packet) {
        self.unqueue(Due::Arrival(packet.id));
        self.network.in_flight.remove(&packet.id);
    }

    pub(super) fn find(&self, pattern: &Pattern) -> Result<Arc<Packet>, Refused> {
        let found = self.network.oldest(pattern).map(|flight| flight.packet.clone());
        found.ok_or(Refused::NoSuchMessage)
    }

    /// Holds future messages that match the pattern. If it is a message number, holds that message in flight.
    pub(super) fn hold(&mut self, pattern: &Pattern) {
        self.network.hold(pattern.clone());
        if let Pattern::Number(id) = pattern
            && let Some(flight) = self.network.in_flight.get_mut(id)
        {
            flight.held = true;
            self.unqueue(Due::Arrival(*id));
        }
    }

    pub(super) fn release(&mut self, pattern: Option<&Pattern>) {
        self.network.release(pattern.cloned());
        let fits = |f: &&mut Flight| f.held && pattern.is_none_or(|p| p.fits(&f.packet));
        for flight in self.network.in_flight.values_mut().filter(fits) {
            flight.held = false;
            let at = flight.packet.arrives_at.max(self.now);
            self.queue.insert((at, flight.queue_order), Due::Arrival(flight.packet.id));
        }
    }

    pub(super) fn drop_message(&mut self, pattern: &Pattern) -> ActResult {
        let packet = self.find(pattern)?;
        self.remove_in_flight(&packet);
        self.emit(EventDetail::Lost(packet, Loss::Dropped));
        Ok(())
    }

    pub(super) fn deliver_message(&mut self, pattern: &Pattern) -> ActResult {
        let packet = self.find(pattern)?;
        self.remove_in_flight(&packet);
        self.arrive(&packet);
        Ok(())
    }

    /// Postpones a message's arrival, even if it is held.
    pub(super) fn delay(&mut self, pattern: &Pattern, by: Micros) -> ActResult {
        let packet = self.find(pattern)?;
        if let Some(flight) = self.network.in_flight.get_mut(&packet.id) {
            flight.extra_delay = Micros(flight.extra_delay.0.saturating_add(by.0));
        }
        self.reschedule(packet.id, packet.arrives_at + by);
        Ok(())
    }

    pub(super) fn duplicate(&mut self, pattern: &Pattern) -> ActResult {
        let packet = self.find(pattern)?;
        let rest = packet.arrives_at - self.now;
        let delayed = self.network.in_flight.get(&packet.id).map_or(Micros(0), |flight| flight.extra_delay);
        let copy = self.copy(&packet, rest);
        self.network.in_flight.entry(copy).and_modify(|flight| flight.extra_delay = delayed);
        Ok(())
    }

    pub(super) fn submit_operation(&mut self, client: ClientId, operation: &Operation) -> ActResult {
        if let Some(id) = operation.at.filter(|id| !self.machines.contains_key(id)) {
            return Err(Refused::NoSuchServer(id));
        }
        self.call(client, operation.clone());
        Ok(())
    }
}
