//! Opens the close-up, and steps from one decision to the next.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::inside::state::{Inside, InsideAction, Viewpoint};
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::ServerId;
use crate::raft::server::Effect;
use crate::recording::{Moment, Player};
use crate::sim::event::{Event, EventId};
use crate::sim::packet::{MessageId, Packet};
use crate::sim::statement::Statement;
use crate::story::inside::{Cause, CloseUp, decisions};
use crate::timeline::Timeline;
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// The tool, and all else that its steps may change.
pub struct Stepper<'a> {
    inside: &'a mut Inside,
    timeline: &'a mut Timeline,
    selection: &'a mut Option<Selection>,
    screen: &'a mut Screen,
}

impl Run {
    pub fn step_inside<'a>(&'a mut self, screen: &'a mut Screen) -> Stepper<'a> {
        Stepper {
            inside: &mut self.inside,
            timeline: &mut self.timeline,
            selection: &mut self.selection,
            screen,
        }
    }
}

impl Stepper<'_> {
    /// Opens the tool at a server.
    pub fn open(&mut self, server: ServerId) {
        self.screen.open_tool(Tool::Inside);
        *self.selection = None;
        self.inside.server = Some(server);
    }

    /// Opens the tool at the last input that a server has handled, even if that was only a heartbeat.
    pub(crate) fn open_at_last_input(&mut self, server: ServerId) {
        self.open(server);
        let last = self
            .timeline
            .player()
            .events()
            .iter()
            .rfind(|event| decisions::find_actor(event) == Some(server));
        if let Some(close_up) = last.and_then(|event| CloseUp::of(self.timeline.player(), event.id, server)) {
            self.inside.shown = Some(Rc::new(close_up));
            self.inside.valid_at = Some(self.find_viewpoint());
        }
    }

    pub fn update(&mut self, msg: InsideAction) {
        match msg {
            InsideAction::Step(direction) => self.step(direction),
            InsideAction::Follow(message) => self.follow(message),
            InsideAction::FollowWaiting(position) => self.follow_waiting(position),
            InsideAction::Visit(server, event) => self.visit(server, event),
            InsideAction::Show(server) => {
                *self.selection = server.map(Selection::Server);
                self.screen.hides_menu = true;
                self.inside.server = None;
            }
            InsideAction::SwitchGuessing => {
                self.inside.guesses_first ^= true;
                if self.inside.guesses_first && self.timeline.playback().playing && !self.timeline.is_live() {
                    self.timeline.playback_mut().pause(Pause::Waiting);
                }
                if self.inside.uncovered.take().is_some() {
                    self.inside.valid_at = None;
                }
            }
        }
    }

    fn step(&mut self, direction: Direction) {
        let Some(shown) = self.inside.shown.clone() else { return };
        let server = shown.server;
        let event = shown.event.as_ref().map(|event| event.id);
        let selected = self.find_viewpoint().message;
        match (direction, self.inside.uncovered.zip(event), selected) {
            (Direction::Onward, Some((count, _)), _) if count < shown.count_answers() => {
                self.inside.uncovered = Some(count + 1)
            }
            (Direction::Onward, Some((_, event)), _) => self.visit(server, event),
            (Direction::Onward, None, Some(message)) => self.follow(message),
            (Direction::Onward, None, None) => match decisions::find_next(self.timeline.player(), server) {
                Some(next) => self.approach(server, next),
                None => self.timeline.remark(phrase!("inside.no_next", s = server).to_string()),
            },
            (Direction::Back, Some((count @ 1.., _)), _) => self.inside.uncovered = Some(count - 1),
            (Direction::Back, ..) => match find_previous(self.timeline.player(), &shown) {
                Some(previous) => self.visit(server, previous),
                None => self.timeline.remark(phrase!("inside.no_previous", s = server).to_string()),
            },
        }
    }

    fn follow(&mut self, message: MessageId) {
        let sent_in = self.inside.shown.as_ref().and_then(|it| it.event.as_ref()).map(|event| event.id);
        let Some(end) = decisions::find_end(
            self.timeline.player(),
            sent_in.unwrap_or(last_event_id(self.timeline.player())),
            message,
        ) else {
            return self.timeline.remark(phrase!("inside.no_arrival").to_string());
        };
        match decisions::find_actor(&end) {
            Some(receiver) => self.approach(receiver, end.id),
            // The headline says that the message was lost, or waits at a paused server.
            None => self.timeline.go_to_event_id(end.id),
        }
    }

    /// Follows a message that waits for its sender's disk. If the sender crashes first, goes to that crash.
    fn follow_waiting(&mut self, position: usize) {
        let Some(shown) = self.inside.shown.clone() else { return };
        let effect = shown.after.host.as_ref().and_then(|host| host.held_back().nth(position));
        let Some(Effect::Send { to, message, .. }) = effect else { return };
        let is_message = |it: &Packet| {
            it.from == shown.server.into() && it.to == (*to).into() && it.message() == Some(message)
        };
        let since = shown.event.as_ref().map_or(last_event_id(self.timeline.player()), |event| event.id);
        let Some(release) = decisions::find_release(self.timeline.player(), since, shown.server, &is_message)
        else {
            return self.timeline.remark(phrase!("inside.no_release", s = shown.server).to_string());
        };
        match release.sent().find(|packet| is_message(packet)) {
            Some(packet) => self.follow(packet.id),
            None => self.visit(shown.server, release.id),
        }
    }

    /// With *Guess first*, takes playback back to just before the first decision that the server has made since the event
    /// `seen`. The decision that the class was already guessing may happen. Call it before the frame is drawn.
    pub(crate) fn stop_before_decision(&mut self, seen: EventId) {
        let Some(server) = self.inside.current(self.timeline, *self.selection).map(|shown| shown.server)
        else {
            return;
        };
        let guessed = self.inside.shown.as_ref().and_then(|it| Some(it.event.as_ref()?.id));
        let events = self.timeline.player().events();
        let mut new = events.partition_point(|event| event.id <= seen)..events.len();
        let has_checks = |event| {
            self.timeline
                .player()
                .observe(event, server)
                .is_some_and(|it| CloseUp::from(it).count_answers() > 0)
        };
        let decision = new.find_map(|at| {
            let (event, _) = decisions::find_latest(&events[..=at], 1, Some(server))?;
            (Some(event) != guessed && has_checks(event)).then_some(event)
        });
        if let Some(event) = decision {
            self.approach(server, event);
        }
    }

    /// Goes to a decision. With *Guess first*, stops just before the decision, so that no other view gives its outcome away.
    fn approach(&mut self, server: ServerId, event: EventId) {
        let coming = self
            .inside
            .guesses_first
            .then(|| self.timeline.player().observe(event, server))
            .flatten()
            .map(CloseUp::from);
        let Some(coming) = coming.filter(|it| it.count_answers() > 0) else {
            return self.visit(server, event);
        };
        let previous = EventId(event.0 - 1);
        if last_event_id(self.timeline.player()) == previous {
            // A step forward must not turn the clock back.
            self.timeline.go_to_event(self.timeline.moment());
        } else {
            self.timeline.go_to_event_id(previous);
        }
        // A timer must be seen to have run out. A message is easier to see on its way.
        if let (Some(Event { at, .. }), Cause::Input(_)) = (&coming.event, &coming.cause)
            && *at > self.timeline.now()
        {
            self.timeline.move_to(Moment { at: *at, after: Some(0) });
        }
        self.pin(coming);
        self.inside.uncovered = Some(0);
    }

    fn visit(&mut self, server: ServerId, event: EventId) {
        if let Some(close_up) = CloseUp::of(self.timeline.player(), event, server) {
            self.timeline.go_to_event_id(event);
            self.pin(close_up);
        }
    }

    /// Shows this close-up until its server decides something else.
    fn pin(&mut self, close_up: CloseUp) {
        *self.selection = Some(Selection::Server(close_up.server));
        self.screen.hides_menu = true;
        self.timeline.set_shows_event(true);
        let valid_at = Some(self.find_viewpoint());
        *self.inside = Inside {
            server: self.inside.server,
            shown: Some(Rc::new(close_up)),
            valid_at,
            guesses_first: self.inside.guesses_first,
            ..Inside::default()
        };
    }

    /// Shows the checks by which a server has refused a statement, if the tool is open.
    pub(crate) fn show_refusal(&mut self, statement: &Statement) {
        if self.screen.tool() == Some(Tool::Inside)
            && let Some(refusal) = self.timeline.player().observe_refusal(statement)
        {
            self.pin(refusal.into());
        }
    }

    fn find_viewpoint(&self) -> Viewpoint {
        self.inside.find_viewpoint(self.timeline, *self.selection)
    }
}

/// Returns the server's decision before the one that is shown.
pub(super) fn find_previous(player: &Player, shown: &CloseUp) -> Option<EventId> {
    let events = player.events();
    let count = events.partition_point(|it| shown.event.as_ref().is_none_or(|event| it.id < event.id));
    decisions::find_latest(&events[..count], count, Some(shown.server)).map(|(event, _)| event)
}
