//! Links that are cut and healed again and again.

use super::state::Flapping;
use super::{Rhythm, Schedule, is_among};
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::sim::statement::{Ends, Refused};

impl Schedule {
    /// Returns the links that flap. Two directions are one link if one statement has started them.
    pub fn list_flapping_links(&self) -> Vec<Ends> {
        let mut links = Vec::new();
        for (&(from, to), flap) in &self.flaps {
            let both = self.flaps.get(&(to, from)).is_some_and(|back| back.started_by == flap.started_by);
            if !both || from < to {
                links.push(Ends { from, to, both });
            }
        }
        links
    }

    /// Returns whether any direction of a link flaps. `None` stands for all links.
    pub fn flaps(&self, ends: Option<Ends>) -> bool {
        self.flaps.keys().any(|direction| is_among(ends, direction))
    }

    /// Flips the directions of one `flap` whose time has come, and returns its event; `None` if there is none.
    pub(super) fn advance_flaps(&mut self, now: Time) -> Option<EventId> {
        let cause = self.flaps.values().find(|flap| flap.until <= now)?.started_by;
        for flap in self.flaps.values_mut().filter(|flap| flap.started_by == cause) {
            flap.is_down = !flap.is_down;
            flap.until = now + if flap.is_down { flap.rhythm.down } else { flap.rhythm.up };
        }
        Some(cause)
    }
}

impl Cluster {
    /// Lets a link flap, beginning with a cut.
    pub(in crate::sim) fn start_flapping(&mut self, ends: Ends, rhythm: Rhythm) -> Result<(), Refused> {
        let flap =
            Flapping { rhythm, is_down: true, until: self.now + rhythm.down, started_by: self.current.id };
        self.change_schedule(&|schedule, _| {
            schedule.flaps.extend(ends.directions().map(|direction| (direction, flap.clone())));
            Ok(())
        })
    }

    pub(in crate::sim) fn stop_flapping(&mut self, ends: Option<Ends>) -> Result<(), Refused> {
        self.change_schedule(&|schedule, _| {
            if !schedule.flaps(ends) {
                return Err(Refused::NoFlap);
            }
            schedule.flaps.retain(|direction, _| !is_among(ends, direction));
            Ok(())
        })
    }
}
