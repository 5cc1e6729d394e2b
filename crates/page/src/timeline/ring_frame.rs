//! The moment that the ring's elements and the clock show. In real time most events change only dots and
//! timers, which are on a canvas, so the rest moves only with the texts.

use std::rc::Rc;

use crate::model::page::RunPage;
use crate::raft::{Micros, Time};
use crate::recording::Frame;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::story::tallies::Tallies;
use crate::timeline::caption::CaptionText;
use crate::timeline::lost::{LostMark, is_dot};
use crate::words;

/// How often the clock moves while nothing happens.
const CLOCK_INTERVAL: Micros = Micros::millis(100);

pub struct RingFrame {
    pub frame: Rc<Frame>,
    pub now: Time,
    pub lost: Rc<Vec<LostMark>>,
    pub tallies: Rc<Tallies>,
    /// The edition and the caption of the texts at that time.
    texts: (u32, Rc<CaptionText>),
}

impl RingFrame {
    /// Returns the model's present.
    pub fn of(page: &RunPage) -> RingFrame {
        let (events, last) = (page.run.player.events(), page.run.frame.event.as_ref().map(|event| event.id));
        let events = &events[..events.partition_point(|event| Some(event.id) <= last)];
        RingFrame::with_tallies(page, Rc::new(Tallies::of(&page.run.frame.cluster, events)))
    }

    /// Returns the model's current state, like `RingFrame::of`, but reuses the tallies of `self` if the model's frame
    /// hasn't changed.
    pub fn next(&self, page: &RunPage) -> RingFrame {
        match Rc::ptr_eq(&self.frame, &page.run.frame) {
            true => RingFrame::with_tallies(page, self.tallies.clone()),
            false => RingFrame::of(page),
        }
    }

    fn with_tallies(page: &RunPage, tallies: Rc<Tallies>) -> RingFrame {
        let texts = (page.surface.revision, page.run.throttled_frame.told.clone());
        RingFrame {
            frame: page.run.frame.clone(),
            now: page.run.now,
            lost: page.run.lost.clone(),
            tallies,
            texts,
        }
    }

    /// Returns whether the ring may go on showing this frame. A change of role or term always shows at once.
    pub fn may_stay(&self, page: &RunPage) -> bool {
        let min_flight = page.run.min_visible_flight();
        min_flight.0 > 0
            && (page.run.now < self.now + CLOCK_INTERVAL || !page.run.throttled_frame.is_at(&page.run.frame))
            && self.texts.0 == page.surface.revision
            && Rc::ptr_eq(&self.texts.1, &page.run.throttled_frame.told)
            && Rc::ptr_eq(&self.lost, &page.run.lost)
            && differ_only_on_the_canvas(&self.frame.cluster, &page.run.frame.cluster, min_flight)
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn differ_only_on_the_canvas(one: &Cluster, other: &Cluster, min_flight: Micros) -> bool {
    let role = |machine: &Machine| {
        (words::role(machine), machine.host.as_ref().map(|host| host.server.current_term))
    };
    let has_only_dots = |cluster: &Cluster| {
        let flights = &cluster.network.in_flight;
        flights.values().all(|flight| is_dot(&flight.packet, flight.held, flights.len(), min_flight))
    };
    one.machines.values().map(role).eq(other.machines.values().map(role))
        && has_only_dots(one)
        && has_only_dots(other)
}
