//! Keeps the close-up on a server's latest decision.

pub mod state;
pub mod stepper;

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::inside::state::{Inside, Viewpoint};
use crate::features::inside::stepper::find_previous;
use crate::model::activity::Role;
use crate::model::layout::Tool;
use crate::model::screen::Screen;
use crate::sim::statement::Party;
use crate::story::inside::{CloseUp, decisions};
use crate::timeline::Timeline;
use crate::timeline::last_statement::last_event_id;

/// The number of events that are searched for the latest decision, so that a long run opens as fast as a short one.
const MAX_SEARCHED_EVENTS: usize = 2_000;
/// The real microseconds for which a decision stays under load or in real time, where nobody could read them all.
const MIN_READING_TIME: f64 = 900_000.0;

impl Inside {
    /// Brings the close-up up to date. `wall` is the real time that has passed, if only time has.
    pub fn sync(
        &mut self,
        timeline: &Timeline,
        selection: Option<Selection>,
        role: &Role,
        screen: &Screen,
        wall: Option<f64>,
    ) {
        if screen.tool() == Some(Tool::Inside) {
            self.refresh(timeline, selection, role, wall);
        } else if self.valid_at.is_some() {
            *self = Inside { guesses_first: self.guesses_first, ..Inside::default() };
        }
    }

    fn refresh(&mut self, timeline: &Timeline, selection: Option<Selection>, role: &Role, wall: Option<f64>) {
        let now = self.find_viewpoint(timeline, selection);
        self.age += wall.unwrap_or(0.0);
        let is_hectic = timeline.min_visible_flight().0 > 0 || !timeline.frame().cluster.loads.is_empty();
        let is_moving =
            wall.is_some() && (timeline.playback().playing && is_hectic || timeline.seek_goal().is_some());
        if self.valid_at == Some(now) || is_moving && self.valid_at.is_some() && self.age < MIN_READING_TIME {
            return;
        }
        let events = timeline.player().events();
        let cluster = &timeline.player().checked().cluster;
        let Some(server) = now.server.filter(|id| cluster.machines.contains_key(id)) else {
            // With no server chosen, the tool shows all of them.
            *self = Inside { valid_at: Some(now), guesses_first: self.guesses_first, ..Inside::default() };
            return;
        };
        let unseen = count_unseen_events(self, now);
        let searched = unseen.unwrap_or(MAX_SEARCHED_EVENTS);
        // The message that was selected in flight is shown when it arrives, even if it is only a heartbeat.
        let awaited = self.valid_at.filter(|before| now.message.is_none() && before.server == now.server);
        let arrival = awaited.and_then(|before| decisions::find_arrival(events, searched, before.message?));
        let latest = arrival.or_else(|| decisions::find_latest(events, searched, Some(server)));
        let own = || {
            events.iter().rev().take(searched).filter(|event| decisions::find_actor(event) == Some(server))
        };
        let event = latest
            .map(|(event, _)| event)
            .or_else(|| own().find(|it| it.sent().next().is_some()).map(|it| it.id));
        let is_quiet_since = own().next().is_some_and(|it| Some(it.id) != latest.map(|(event, _)| event));
        if latest.is_some() || unseen.is_none() {
            let shown = match now.message {
                Some(message) => CloseUp::of_flight(timeline.player(), message),
                None => event.and_then(|event| CloseUp::of(timeline.player(), event, server)),
            };
            let shown = shown.or_else(|| CloseUp::at_rest(cluster, server));
            *self =
                Inside { shown: shown.map(Rc::new), guesses_first: self.guesses_first, ..Inside::default() };
        }
        self.is_quiet_since |= is_quiet_since && now.message.is_none();
        // A selected server is shown only while it is selected. A lesson always shows some server.
        let is_selected = matches!(selection, Some(Selection::Server(_))) && role.lesson().is_none();
        self.server = now.server.filter(|_| !is_selected);
        self.valid_at = Some(now);
    }

    /// Returns the close-up that the tool shows; `None` if the tool is closed, or shows a link, an entry or a client.
    pub fn current(&self, timeline: &Timeline, selection: Option<Selection>) -> Option<&Rc<CloseUp>> {
        let is_of_server = matches!(selection, None | Some(Selection::Server(_)))
            || self.find_viewpoint(timeline, selection).message.is_some();
        self.shown.as_ref().filter(|_| is_of_server)
    }

    /// Returns whether *Guess first* is on, and has a check or a decision left in this direction.
    pub(crate) fn has_more_to_guess(
        &self,
        timeline: &Timeline,
        selection: Option<Selection>,
        direction: Direction,
    ) -> bool {
        let Some(shown) = self.current(timeline, selection).filter(|_| self.guesses_first) else {
            return false;
        };
        match (direction, self.uncovered) {
            (Direction::Onward, Some(_)) | (Direction::Back, Some(1..)) => true,
            (Direction::Onward, None) => {
                self.find_viewpoint(timeline, selection).message.is_some()
                    || decisions::find_next(timeline.player(), shown.server).is_some()
            }
            (Direction::Back, _) => find_previous(timeline.player(), shown).is_some(),
        }
    }

    fn find_viewpoint(&self, timeline: &Timeline, selection: Option<Selection>) -> Viewpoint {
        let mut now = Viewpoint {
            revision: timeline.player().edition(),
            event: last_event_id(timeline.player()),
            server: selection.and_then(Selection::server).or(self.server),
            message: None,
        };
        if let Some(Selection::Message(id)) = selection
            && let Some(flight) = timeline.frame().cluster.network.in_flight.get(&id)
            && let Party::Server(receiver) = flight.packet.to
        {
            now.server = Some(receiver);
            now.message = Some(id);
        }
        now
    }
}

/// Returns the number of events since the close-up was checked; `None` if more than that has changed.
fn count_unseen_events(inside: &Inside, now: Viewpoint) -> Option<usize> {
    let is_past = inside.uncovered.is_none()
        && inside.shown.as_ref().is_some_and(|it| it.event.is_some() && Some(it.server) == now.server);
    let before =
        inside.valid_at.filter(|before| is_past && Viewpoint { event: now.event, ..*before } == now)?;
    Some(now.event.0.checked_sub(before.event.0)? as usize).filter(|count| *count <= MAX_SEARCHED_EVENTS)
}
