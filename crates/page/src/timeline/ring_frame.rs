//! The moment that the ring's elements and the clock show. In real time most events change only dots and
//! timers, which are on a canvas, so the rest moves only with the texts.

use std::rc::Rc;

use crate::raft::{Micros, Time};
use crate::recording::Frame;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::story::tallies::Tallies;
use crate::timeline::Timeline;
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

impl Timeline {
    /// Returns the counts of votes and copies at the playhead.
    pub fn tallies(&self) -> Tallies {
        let events = self.player.events();
        let last = self.frame.event.as_ref().map(|event| event.id);
        Tallies::of(&self.frame.cluster, &events[..events.partition_point(|event| Some(event.id) <= last)])
    }
}

impl RingFrame {
    /// Returns the timeline's present. `revision` changes whenever the page needs a full render.
    pub fn of(timeline: &Timeline, revision: u32) -> RingFrame {
        RingFrame::with_tallies(timeline, revision, Rc::new(timeline.tallies()))
    }

    /// Returns the timeline's current state, like `RingFrame::of`, but reuses the tallies of `self` if the timeline's frame
    /// hasn't changed.
    pub fn next(&self, timeline: &Timeline, revision: u32) -> RingFrame {
        match Rc::ptr_eq(&self.frame, &timeline.frame) {
            true => RingFrame::with_tallies(timeline, revision, self.tallies.clone()),
            false => RingFrame::of(timeline, revision),
        }
    }

    fn with_tallies(timeline: &Timeline, revision: u32, tallies: Rc<Tallies>) -> RingFrame {
        let texts = (revision, timeline.throttled_frame.told.clone());
        RingFrame {
            frame: timeline.frame.clone(),
            now: timeline.now,
            lost: timeline.lost.clone(),
            tallies,
            texts,
        }
    }

    /// Returns whether the ring may go on showing this frame. A change of role or term always shows at once.
    pub fn may_stay(&self, timeline: &Timeline, revision: u32) -> bool {
        let min_flight = timeline.min_visible_flight();
        min_flight.0 > 0
            && (timeline.now < self.now + CLOCK_INTERVAL || !timeline.throttled_frame.is_at(&timeline.frame))
            && self.texts.0 == revision
            && Rc::ptr_eq(&self.texts.1, &timeline.throttled_frame.told)
            && Rc::ptr_eq(&self.lost, &timeline.lost)
            && differ_only_on_the_canvas(&self.frame.cluster, &timeline.frame.cluster, min_flight)
    }
}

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
