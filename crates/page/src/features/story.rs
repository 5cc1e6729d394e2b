//! *Next* and *Back*: plays any run from stop to stop.
//!
//! The stops are the run's captions, or automatic ones if it has none. *Next* plays a [`Segment`] to the next stop and
//! waits there, and a second press arrives at once. A lesson plays its steps with the same kind of segment.
//!
//! An action during a story, or in a lesson's step without a task, begins a *"what if"*. Its stops are the automatic ones,
//! and after the last of them *Next* returns to the stop at which the visitor acted. While presenting, one press says so first.

pub mod action;
pub mod failure;
pub mod missing_rule;
pub mod notes;
pub mod opening;
pub mod situations;
pub mod waiting_press;

use crate::base::direction::Direction;
use crate::features::branches::notes::open_story;
use crate::features::demo;
use crate::features::guide::state::Guide;
use crate::features::lessons::LessonAction;
use crate::model::action::Action;
use crate::model::activity::{Move, Role, Story};
use crate::model::context::{Context, Request};
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::Time;
use crate::story::turning::stops::{self, Outcome, Position};
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::timeline::segment::{Segment, SegmentKind, is_note};
use crate::timeline::stop_search::{PressKind, find_end_of_repeats};
use crate::words::language::phrase;

/// Plays to the next stop, or returns to the previous one. At either end, it goes on with the lecture.
pub fn go(run: &mut Run, role: &mut Role, cx: &mut Context, direction: Direction) {
    if direction == Direction::Onward && Navigator::new(run, role, cx).arrive_at_once() {
        return;
    }
    run.timeline.finish_seek();
    run.guide.extends_demo &= direction == Direction::Onward;
    if notes::exist(run) && notes::find_story(run).is_none() && find_way_back(&cx.page(run, role)).is_none() {
        go_to_caption(run, role, cx, direction);
        return;
    }
    let outcome = run.timeline.search_stop(direction, PressKind::Story);
    let found = match &outcome {
        Outcome::Unfinished => return,
        Outcome::Settled => None,
        Outcome::Found(stop) => Some(stop.position),
    };
    if let Some(left_at) = find_way_back(&cx.page(run, role)) {
        let returns = match direction {
            Direction::Back => found.is_none_or(|(at, _)| at <= left_at),
            Direction::Onward => found.is_none() || only_repeats(run),
        };
        if returns && direction == Direction::Onward && announce_return(&mut run.guide, &mut run.timeline, cx)
        {
            return;
        }
        return if returns {
            resume(run, role, cx)
        } else {
            Navigator::new(run, role, cx).go_to_outcome(direction, outcome)
        };
    }
    let is_at_end = match direction {
        Direction::Back => run.timeline.player().events().is_empty(),
        // A cluster that never settles must not keep the clicker for ever.
        Direction::Onward => {
            cx.lecture
                .cursor()
                .and_then(|cursor| cursor.recorded_until)
                .is_some_and(|end| run.timeline.now() >= end)
                && stops::last(run.timeline.player()).is_none()
                || found.is_none()
        }
    };
    if !(is_at_end && cx.pass_on(direction)) {
        Navigator::new(run, role, cx).go_to_outcome(direction, outcome);
    }
}

/// Says that the next press leaves the "what if". Returns false if that has been said at this moment.
fn announce_return(guide: &mut Guide, timeline: &mut Timeline, cx: &Context) -> bool {
    let here = Some((timeline.player().edition(), timeline.player().time_and_event_count()));
    if std::mem::replace(&mut guide.announced_return, here) == here {
        return false;
    }
    // A pause that counts as chosen would show its own hint in place of the remark.
    timeline.playback_mut().pause(Pause::Waiting);
    timeline.playback_mut().forget_choice();
    let sentence =
        if cx.lecture.is_on() { phrase!("stops.returns.lecture") } else { phrase!("stops.returns") };
    timeline.remark(sentence.to_string());
    true
}

/// Returns whether the cluster never settles, as without a majority, and has shown that for long enough.
fn only_repeats(run: &Run) -> bool {
    run.timeline.now() >= find_end_of_repeats(run.timeline.player())
        && stops::last(run.timeline.player()).is_none()
}

/// Returns the time at which the visitor left a story or a lesson's step; `None` unless they are in a "what if".
pub(crate) fn find_way_back(page: &RunPage) -> Option<Time> {
    match page.role {
        Role::Lesson(lesson) => {
            lesson.at().away.then(|| lesson.at().left_at.map_or(Time(0), |(time, _)| time))
        }
        Role::FreePlay | Role::Story(_) | Role::Live => notes::find_what_if(page).map(|(_, time)| time),
    }
}

/// Returns from a "what if" to the stop at which it began. The "what if" stays as a branch.
pub fn resume(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if find_way_back(&cx.page(run, role)).is_none() {
        return;
    }
    if role.lesson().is_some() {
        return cx.request(Request::Act(Action::Lesson(LessonAction::ComeBack)));
    }
    open_story(run, role, cx);
    cx.screen.notice = None;
    // Without captions, the stop is the moment at which the branch was left.
    if !notes::exist(run) {
        return role.end_story();
    }
    notes::show_as_story(run, role, cx);
    go_to_stop(run, role, cx, notes::slide(run).number);
}

fn go_to_caption(run: &mut Run, role: &mut Role, cx: &mut Context, direction: Direction) {
    // An article has sized its embed for what the embed showed at first.
    if !cx.surface.keeps_layout() {
        notes::tell(role);
    }
    notes::update_ending(run, role, cx);
    let leaves_item = cx.lecture.is_on() && run.timeline.now() == Time(0) && notes::slide(run).number == 0;
    match (notes::find(run, direction), direction) {
        (Some(position), Direction::Onward) => Navigator::new(run, role, cx).play_to(position, None),
        (Some(position), Direction::Back) => Navigator::new(run, role, cx).arrive(position, None),
        (None, Direction::Back) if role.is_mistake() => cx.request(Request::Go(Move::Leave)),
        (None, Direction::Back) if notes::first_stop(&cx.page(run, role)) == 0 && !leaves_item => {
            go_to_stop(run, role, cx, 0)
        }
        (None, _) => _ = cx.pass_on(direction),
    }
}

/// Goes to the latest moment. Outside the presenter view, the author of a demo goes on recording there.
pub fn go_to_end(guide: &mut Guide, timeline: &mut Timeline, role: &Role, cx: &Context) {
    timeline.go_to_latest();
    guide.extends_demo |= role.behaviour(cx.surface).extends_prepared_run();
}

/// Jumps to the caption of this number, counted from 1, or to the beginning for 0.
pub(crate) fn go_to_stop(run: &mut Run, role: &mut Role, cx: &mut Context, number: usize) {
    cx.screen.dialog = None;
    run.guide.extends_demo = false;
    if !cx.surface.keeps_layout() {
        notes::tell(role);
    }
    notes::go_to_number(run, number);
    Navigator::new(run, role, cx).on_caption();
}

/// What is needed to go to a stop of the open run. It can't leave the run.
pub struct Navigator<'a> {
    run: &'a mut Run,
    /// A stop of a counterexample opens or closes *Inside*.
    screen: &'a mut Screen,
    are_captions_told: bool,
    /// Whether a lesson's segment or the real servers move time, so that *Next* can only jump.
    has_other_clock: bool,
}

impl<'a> Navigator<'a> {
    pub fn new(run: &'a mut Run, role: &Role, cx: &'a mut Context) -> Navigator<'a> {
        Navigator {
            are_captions_told: notes::are_told(&cx.page(run, role)),
            has_other_clock: role.is_staged() || cx.services.live.is_some(),
            run,
            screen: cx.screen,
        }
    }

    /// Goes to the next or previous automatic stop, even if the run has captions.
    pub(crate) fn go_to_automatic_stop(&mut self, direction: Direction) {
        self.run.timeline.finish_seek();
        if direction == Direction::Onward && self.arrive_at_once() {
            return;
        }
        let outcome = self.run.timeline.search_stop(direction, PressKind::TurningPoint);
        self.go_to_outcome(direction, outcome);
    }

    fn go_to_outcome(&mut self, direction: Direction, outcome: Outcome) {
        match (outcome, direction) {
            (Outcome::Found(stop), Direction::Onward) => self.play_to(stop.position, stop.sentence),
            (outcome, _) => self.run.timeline.jump_to_outcome(outcome),
        }
    }

    fn play_to(&mut self, position: Position, sentence: Option<String>) {
        let jumps = self.run.timeline.playback().reduced_motion || self.has_other_clock;
        let segment = if jumps {
            None
        } else {
            Segment::to_stop(self.run.timeline.player(), position, self.run.timeline.playback().slowdown())
        };
        if segment.is_none() {
            return self.arrive(position, sentence);
        }
        *self.run.timeline.segment_mut() = segment;
        self.run.guide.upcoming_sentence = sentence;
        // Shortening a wait adds a statement, which would move the stop.
        self.run.guide.stop_shortening_waits();
        self.run.timeline.playback_mut().reading_time_left = 0.0;
        self.run.timeline.playback_mut().play();
        self.run.viewport.return_to_playhead();
        self.run.timeline.expire_caption();
    }

    /// Skips to the stop that *Next* is playing to. Returns `false` if there is none.
    pub(crate) fn arrive_at_once(&mut self) -> bool {
        let Some(segment) =
            self.run.timeline.segment_mut().take_if(|segment| segment.kind == SegmentKind::Story)
        else {
            return false;
        };
        let sentence = self.run.guide.upcoming_sentence.take();
        self.arrive(segment.end, sentence);
        true
    }

    /// Jumps to a stop, and shows what belongs to its caption.
    pub fn arrive(&mut self, position: Position, sentence: Option<String>) {
        self.run.timeline.go_to_stop(position, sentence);
        if self.run.timeline.player().events().last().is_some_and(is_note) {
            // Without a guide, the headline has the caption.
            if !self.are_captions_told {
                self.run.timeline.set_shows_event(true);
            }
            self.on_caption();
        }
    }

    fn on_caption(&mut self) {
        let number = notes::count_passed(self.run.timeline.player(), &self.run.guide);
        failure::on_arrival(self.run, self.screen, number);
    }
}

/// Returns whether *Next* is playing to a stop.
pub fn is_under_way(run: &Run) -> bool {
    run.timeline.segment().is_some_and(|segment| segment.kind == SegmentKind::Story)
}

/// Ends the way to a stop once playback has paused, and makes *Play* wait at captions. A scenario or a presentation
/// waits until the next press. An embed or any other story waits long enough to read them.
pub fn sync(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if is_under_way(run) && !run.timeline.playback().is_advancing() {
        *run.timeline.segment_mut() = None;
    }
    // The visitor has captioned a "what if", or has deleted the story's own branch.
    if role.is_built_in_story() && !cx.page(run, role).is_prepared() && notes::are_told(&cx.page(run, role)) {
        *role = Role::Story(Story::Demo);
    }
    run.timeline.playback_mut().is_scenario = notes::are_told(&cx.page(run, role));
    if run.timeline.playback().is_scenario {
        sync_captions(run, role, cx);
    }
}

fn sync_captions(run: &mut Run, role: &Role, cx: &mut Context) {
    demo::update_marks(&mut run.demo, run.timeline.player());
    notes::update_ending(run, role, cx);
    if std::mem::take(&mut run.timeline.playback_mut().has_reached_note) {
        Navigator::new(run, role, cx).on_caption();
        let is_last = notes::find(run, Direction::Onward).is_none();
        if let Some(pause) = role.behaviour(cx.surface).pause_at_caption(is_last) {
            run.timeline.playback_mut().pause(pause);
        }
    }
}
