//! Moves two compared runs on one clock, from each stop of either run to the next.

use super::captions;
use crate::base::direction::Direction;
use crate::features::compare::state::{CompareAction, ComparedStop, ComparedView, Leg, RunComparison};
use crate::features::story::action::StoryAction;
use crate::features::story::notes;
use crate::model::action::{Action, SeekAction, TimeAction, ToolAction};
use crate::model::layout::Tool;
use crate::model::panes::Pane;
use crate::raft::Time;
use crate::recording::Player;
use crate::story::harm::write_red_line;
use crate::story::narrate_run;
use crate::story::turning::stops::{AutomaticStop, Outcome, Position, moment_of};
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Playback;
use crate::timeline::segment::Segment;
use crate::timeline::stop_search::StopSearch;
use crate::words::language::scenario_text;

/// Applies one of the page's own actions about time or the picture to the comparison.
pub(crate) fn steer(both: &mut RunComparison, playback: &Playback, action: &Action) {
    match action {
        Action::GoToStop(direction) => both.turn(*direction, playback),
        Action::Seek(SeekAction::Step(direction)) => both.move_playhead(&CompareAction::Step(*direction)),
        Action::Time(TimeAction::PlayOrPause) => both.play_or_pause(),
        Action::Tool(ToolAction::Toggle(Pane::History)) => both.toggle(ComparedView::Histories),
        Action::Tool(ToolAction::Open(Tool::Figures) | ToolAction::Toggle(Pane::Chart)) => {
            both.toggle(ComparedView::Results)
        }
        Action::Story(StoryAction::Resume) if both.what_if.is_some() => both.resume(),
        _ => return,
    }
    both.close_menu();
}

/// A stop, and its position in the run that leads the way there.
struct Destination {
    stop: ComparedStop,
    side: usize,
    position: Position,
}

impl Destination {
    fn of_first_run(stop: ComparedStop, position: Position) -> Destination {
        Destination { stop, side: 0, position }
    }
}

impl RunComparison {
    /// Handles *Next* and *Back*. *Next* plays to the next stop, or arrives there if the runs are on their way.
    pub fn turn(&mut self, direction: Direction, playback: &Playback) {
        self.plays_on = false;
        match (self.leg.take(), direction) {
            (Some(leg), Direction::Onward) => self.arrive(leg.stop),
            (_, _) => self.head_for_stop(direction, playback),
        }
    }

    /// Plays both runs on for `wall` microseconds of real time.
    pub fn advance(&mut self, wall: f64, playback: &Playback) {
        let before = self.players.each_ref().map(last_event_id);
        let Some(Leg { side, segment, stop }) = &mut self.leg else {
            let searched = self.searches.as_ref().map(|searches| searches[0].direction);
            if let Some(direction) = searched.or(self.plays_on.then_some(Direction::Onward)) {
                self.head_for_stop(direction, playback);
            }
            return;
        };
        if segment.advance(&mut self.players[*side], Some(wall), playback.slowdown()) {
            let stop = stop.clone();
            return self.arrive(stop);
        }
        self.at = self.players[*side].now();
        let other = &mut self.players[1 - *side];
        match stop {
            ComparedStop::Caption(number) => captions::play_towards(other, *number, self.at),
            ComparedStop::Beginning | ComparedStop::Time { .. } => other.run_to(self.at),
        }
        if before != self.players.each_ref().map(last_event_id) {
            self.describe();
        }
    }

    fn play_or_pause(&mut self) {
        let was_moving = self.is_moving();
        self.pause();
        self.plays_on = !was_moving;
        self.describe();
    }

    pub fn pause(&mut self) {
        self.plays_on = false;
        self.searches = None;
        if self.leg.take().is_some() {
            self.stop = ComparedStop::at(self.at);
        }
    }

    /// Closes the menu, and the message about a refused action.
    fn close_menu(&mut self) {
        self.pressed = None;
        self.refusal.clear();
    }

    pub(super) fn move_playhead(&mut self, msg: &CompareAction) {
        let at = match msg {
            CompareAction::Seek(at) => *at,
            CompareAction::First => self.comparison.first.as_ref().map_or(self.end, |first| first.at),
            CompareAction::Step(Direction::Onward) => {
                self.players.iter().filter_map(Player::next_at).min().unwrap_or(self.end)
            }
            CompareAction::Step(Direction::Back) => {
                let times = self.players.iter().flat_map(Player::events).map(|event| event.at);
                times.filter(|at| *at < self.at).max().unwrap_or_default()
            }
            CompareAction::Branch(_) | CompareAction::With(_) => return,
        };
        if self.view == ComparedView::Results {
            self.view = ComparedView::Rings;
        }
        self.plays_on = false;
        self.close_menu();
        self.arrive(ComparedStop::at(at));
    }

    /// Starts to play to the next stop, or jumps to the previous one. If the first run has captions, only those are stops,
    /// except in a "what if".
    fn head_for_stop(&mut self, direction: Direction, playback: &Playback) {
        let has_captions = self.what_if.is_none() && notes::in_run(&self.players[0]).next().is_some();
        let found = if has_captions {
            Some(self.find_caption(direction))
        } else {
            self.find_automatic_stop(direction)
        };
        let Some(Destination { stop, side, position }) = found else { return };
        if self.leaves_what_if(direction, position.0) {
            return self.resume();
        }
        let jumps =
            direction == Direction::Back || playback.reduced_motion && !self.plays_on || self.at >= self.end;
        let segment =
            if jumps { None } else { Segment::to_stop(&self.players[side], position, playback.slowdown()) };
        match segment {
            Some(segment) => self.leg = Some(Leg { side, segment, stop }),
            None => self.arrive(stop),
        }
    }

    /// Returns the nearest caption, or else the end or the beginning.
    fn find_caption(&self, direction: Direction) -> Destination {
        let player = &self.players[0];
        let caption = captions::find_neighbour(player, direction)
            .and_then(|number| Some((number, notes::in_run(player).nth(number)?.0)));
        match (caption, direction) {
            (Some((number, position)), _) => {
                Destination::of_first_run(ComparedStop::Caption(number), position)
            }
            (None, Direction::Onward) => {
                // A story's conclusion stays, unless further statements outdate it.
                let conclusion =
                    captions::find_conclusion(player).map(|text| scenario_text(text).to_string());
                let stop = ComparedStop::Time { at: self.end, sentences: [conclusion, None] };
                Destination::of_first_run(stop, (self.end, 0))
            }
            (None, Direction::Back) => Destination::of_first_run(ComparedStop::Beginning, (Time(0), 0)),
        }
    }

    /// Returns the nearest automatic stop of either run, or else the end; `None` if the search needs further frames.
    fn find_automatic_stop(&mut self, direction: Direction) -> Option<Destination> {
        let stops = self.search_stops(direction)?;
        let end = (self.end, 0);
        let positions = stops.each_ref().map(|stop| stop.as_ref().map_or(end, |it| it.position.min(end)));
        let side = usize::from(match direction {
            Direction::Onward => positions[1] < positions[0],
            Direction::Back => positions[1] > positions[0],
        });
        let at = positions[side].0;
        let sentences = stops.map(|stop| stop.filter(|it| it.position.0 == at)?.sentence);
        Some(Destination { stop: ComparedStop::Time { at, sentences }, side, position: positions[side] })
    }

    /// Searches for one frame. Returns each run's nearest automatic stop, if it has one, once both searches have finished.
    fn search_stops(&mut self, direction: Direction) -> Option<[Option<AutomaticStop>; 2]> {
        let begun = self.searches.take().filter(|searches| searches[0].direction == direction);
        if begun.is_none() && direction == Direction::Back {
            // The clock can't tell apart the automatic stops that have the same time, so all of them are left together.
            self.players.iter_mut().for_each(|player| player.go_to(moment_of((self.at, 0))));
        }
        let begin = || Box::new(self.players.each_ref().map(|player| StopSearch::new(player, direction)));
        let mut searches = begun.unwrap_or_else(begin);
        let outcomes = searches.each_mut().map(StopSearch::advance);
        if outcomes.contains(&Outcome::Unfinished) {
            self.searches = Some(searches);
            return None;
        }
        for (search, player) in (*searches).into_iter().zip(&mut self.players) {
            search.hand_over(player);
        }
        Some(outcomes.map(|outcome| if let Outcome::Found(stop) = outcome { Some(stop) } else { None }))
    }

    /// Jumps to a stop, and shows its sentences unless playback goes on. A caption that doesn't exist is ignored.
    pub(super) fn arrive(&mut self, stop: ComparedStop) {
        let mut shown = [None, None];
        match &stop {
            ComparedStop::Beginning => {
                self.at = Time(0);
                self.players.iter_mut().for_each(|player| player.go_to(moment_of((self.at, 0))));
            }
            ComparedStop::Caption(number) => {
                let Some(((at, _), text)) = notes::in_run(&self.players[0]).nth(*number) else { return };
                self.at = at;
                // The caption may not hold for the other run.
                shown[0] = Some(scenario_text(text).to_string());
                self.players.iter_mut().for_each(|player| captions::go_to(player, *number, at));
            }
            ComparedStop::Time { at, sentences } => {
                self.at = self.end.min(*at);
                shown.clone_from(sentences);
                self.players.iter_mut().for_each(|player| player.seek(self.at));
            }
        }
        self.stop = stop;
        self.leg = None;
        self.searches = None;
        self.plays_on &= self.at < self.end;
        self.describe();
        for (told, sentence) in self.told.iter_mut().zip(shown) {
            if let Some(sentence) = sentence.filter(|_| !self.plays_on) {
                *told = sentence;
            }
        }
    }

    /// Gives each run the sentence about its whole cluster.
    fn describe(&mut self) {
        self.revision = self.revision.wrapping_add(1);
        for (side, player) in self.players.iter().enumerate() {
            let frame = player.frame();
            let narration = narrate_run(&frame.cluster, &frame.violations, player.events());
            self.harms[side] = write_red_line(&frame.cluster, &frame.violations, player.events());
            self.told[side] = match &self.harms[side] {
                Some(harm) => harm.clone(),
                // The headline assumes that all of Raft's rules are on.
                None if frame.cluster.rules.are_modified() => narration.meaning,
                None => narration.headline,
            };
        }
    }

    fn toggle(&mut self, view: ComparedView) {
        self.view = if self.view == view { ComparedView::Rings } else { view };
        self.revision = self.revision.wrapping_add(1);
    }
}
