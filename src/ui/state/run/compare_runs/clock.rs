//! Moves two compared runs on one clock, from each stop of either run to the next.

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::Player;
use crate::story::narrate_run;
use crate::story::turning::stops::{self, AutomaticStop, moment_of};
use crate::ui::base::direction::Direction;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::time::notes;
use crate::ui::state::time::playback::Playback;
use crate::ui::state::types::compare_runs::{CompareMsg, ComparedView, Leg, RunComparison};
use crate::ui::state::types::last_statement::last_event_id;
use crate::ui::state::types::panes::Pane;
use crate::ui::state::types::screen::Rail;
use crate::ui::state::types::stretch::Stretch;
use crate::words::language::scenario_text;

/// Applies the page's own messages about time and the picture to the comparison. Returns `false` for other messages.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn intercept(model: &mut Model, msg: &Msg) -> bool {
    let Some(both) = model.beside.as_mut().map(Rc::make_mut) else { return false };
    if let Msg::Page(direction) = msg {
        both.plays_on = false;
        match direction {
            Direction::Onward => both.go_on(&model.playback),
            Direction::Back => both.go_back(),
        }
    } else if let Msg::Step(direction) = msg {
        move_playhead(model, &CompareMsg::Step(*direction));
    } else if matches!(msg, Msg::PlayOrPause) {
        both.plays_on = !both.is_moving();
        both.seek(both.at);
    } else if matches!(msg, Msg::Toggle(Pane::History)) {
        both.toggle(ComparedView::Histories);
    } else if matches!(msg, Msg::Rail(Rail::Figures)) {
        both.toggle(ComparedView::Results);
    } else {
        return false;
    }
    true
}

/// Plays both runs on for `wall` microseconds of real time.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn advance(model: &mut Model, wall: f64) {
    let Some(both) = model.beside.as_mut().map(Rc::make_mut) else { return };
    let before = both.players.each_ref().map(last_event_id);
    let Some(Leg { side, stretch, .. }) = &mut both.leg else {
        if both.plays_on {
            both.go_on(&model.playback);
        }
        return;
    };
    if stretch.advance(&mut both.players[*side], Some(wall), model.playback.slowdown()) {
        return both.go_on(&model.playback);
    }
    both.at = both.players[*side].now();
    both.players[1 - *side].run_to(both.at);
    if before != both.players.each_ref().map(last_event_id) {
        both.describe();
    }
}

pub(super) fn move_playhead(model: &mut Model, msg: &CompareMsg) {
    let Some(both) = model.beside.as_mut().map(Rc::make_mut) else { return };
    let at = match msg {
        CompareMsg::Seek(at) => *at,
        CompareMsg::First => both.comparison.first.as_ref().map_or(both.end, |first| first.at),
        CompareMsg::Step(Direction::Onward) => {
            both.players.iter().filter_map(Player::next_at).min().unwrap_or(both.end)
        }
        CompareMsg::Step(Direction::Back) => {
            let times = both.players.iter().flat_map(Player::events).map(|event| event.at);
            times.filter(|at| *at < both.at).max().unwrap_or_default()
        }
        CompareMsg::Branch(_) | CompareMsg::With(_) => return,
    };
    if both.view == ComparedView::Results {
        both.view = ComparedView::Rings;
    }
    both.plays_on = false;
    both.seek(at.min(both.end));
}

impl RunComparison {
    /// Jumps to a time, after all events at that time.
    pub(super) fn seek(&mut self, at: Time) {
        self.at = at;
        self.leg = None;
        self.players.iter_mut().for_each(|player| player.seek(at));
        self.describe();
    }

    /// Starts to play to the next stop, or arrives there if the runs are on their way.
    fn go_on(&mut self, playback: &Playback) {
        if let Some(Leg { stretch, stops, .. }) = self.leg.take() {
            return self.arrive(stretch.end.0, stops);
        }
        let stops = self.find_stops(Direction::Onward);
        let end = (self.end, 0);
        let positions = stops.each_ref().map(|stop| stop.as_ref().map_or(end, |it| it.position.min(end)));
        let side = usize::from(positions[1] < positions[0]);
        let jumps = playback.still && !self.plays_on || self.at >= self.end;
        match Stretch::to_stop(&self.players[side], positions[side], playback.slowdown()).filter(|_| !jumps) {
            Some(stretch) => self.leg = Some(Leg { side, stretch, stops }),
            None => self.arrive(positions[side].0, stops),
        }
    }

    fn go_back(&mut self) {
        // The clock can't tell apart the stops that have the same time, so all of them are left together.
        self.players.iter_mut().for_each(|player| player.go_to(moment_of((self.at, 0))));
        let stops = self.find_stops(Direction::Back);
        self.arrive(stops.iter().flatten().map(|stop| stop.position.0).max().unwrap_or_default(), stops);
    }

    /// Returns each run's nearest stop. If the first run has captions, only those are stops.
    fn find_stops(&self, direction: Direction) -> [Option<AutomaticStop>; 2] {
        let mut captions = notes::in_run(&self.players[0]).peekable();
        let caption = match (direction, captions.peek()) {
            (Direction::Onward, None) => return self.players.each_ref().map(stops::next),
            (Direction::Back, None) => return self.players.each_ref().map(stops::previous).map(Some),
            (Direction::Onward, Some(_)) => captions.find(|((at, _), _)| *at > self.at),
            (Direction::Back, Some(_)) => captions.rfind(|((at, _), _)| *at < self.at),
        };
        [
            caption.map(|(position, text)| AutomaticStop {
                position,
                sentence: Some(scenario_text(text).into()),
            }),
            None,
        ]
    }

    /// Jumps to a time. A run whose stop is at that time shows the stop's sentence.
    fn arrive(&mut self, at: Time, stops: [Option<AutomaticStop>; 2]) {
        self.seek(at);
        self.plays_on &= at < self.end;
        for (told, stop) in self.told.iter_mut().zip(stops) {
            if let Some(sentence) =
                stop.filter(|it| it.position.0 == at && !self.plays_on).and_then(|it| it.sentence)
            {
                *told = sentence;
            }
        }
    }

    /// Gives each run the sentence about its whole cluster.
    fn describe(&mut self) {
        self.edition = self.edition.wrapping_add(1);
        self.told = self.players.each_ref().map(|player| {
            let frame = player.frame();
            let narration = narrate_run(&frame.cluster, &frame.violations, player.events());
            // The headline assumes that all of Raft's rules are on.
            if frame.cluster.rules.are_modified() { narration.verdict } else { narration.headline }
        });
    }

    fn toggle(&mut self, view: ComparedView) {
        self.view = if self.view == view { ComparedView::Rings } else { view };
        self.edition = self.edition.wrapping_add(1);
    }
}
