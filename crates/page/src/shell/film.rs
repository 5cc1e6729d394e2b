//! Plays a copy of a story as *Next* does, and returns the moments that an animation or a handout shows.
//!
//! Only the copy moves, so the visitor stays where they are, and cancelling has nothing to restore.

use std::ops::RangeInclusive;
use std::task::Poll;

use crate::activities::story;
use crate::base::direction::Direction;
use crate::first_screen::stops;
use crate::model::Model;
use crate::model::msg::Msg;
use crate::model::segment::Segment;
use crate::raft::Time;
use crate::shell::update::apply;
use crate::time::notes;

/// How long a frame shows while the story moves, in hundredths of a second, which are a GIF's unit.
pub const FRAME_TIME: u16 = 10;
/// How long a stop shows: a time to look at the picture, and a time to read each letter of the caption.
const MIN_REST: usize = 200;
const REST_PER_LETTER: usize = 5;
const MAX_REST: usize = 1_200;
/// *Next* takes at most four seconds. A way that takes longer than this ends with a jump.
const MAX_FRAMES_TO_A_STOP: usize = 60;
/// The number of events that are replayed before the browser gets a turn.
const MAX_EVENTS_AT_ONCE: u32 = 2_000;

/// What is made of a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Medium {
    Animation,
    /// One picture for each stop.
    Handout,
}

impl Medium {
    /// Returns the maximum number of stops, which bounds the time and the memory that making it takes.
    pub fn max_stops(self) -> usize {
        match self {
            Medium::Animation => 15,
            Medium::Handout => 60,
        }
    }
}

/// One picture of a film. [`Film::model`] has its cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shot {
    /// The latest stop, as a position in the list of stops, from 1.
    pub stop: usize,
    pub caption: String,
    /// Whether the picture rests at that stop.
    pub is_at_stop: bool,
    /// How long it shows, in hundredths of a second.
    pub duration: u16,
}

pub struct Film {
    model: Model,
    /// The stops that are still to be reached.
    stops: RangeInclusive<usize>,
    medium: Medium,
    /// Whether the story plays to the next stop. Otherwise it jumps there.
    is_playing: bool,
    /// The number of frames since the latest stop.
    frames_moved: usize,
}

/// Returns the number of stops of the open story; zero if the run is no story.
pub fn count_stops(model: &Model) -> usize {
    let is_story = notes::exist(model) && !model.lesson.is_staged() && notes::find_story(model).is_none();
    if is_story { stops::of_notes(model).0.list.len() } else { 0 }
}

/// Returns the caption of the stop at which a story stands; `None` outside stories, and before the first caption.
pub fn find_caption(model: &Model) -> Option<String> {
    let has_caption = count_stops(model) > 0 && notes::slide(model).number >= notes::first_stop(model);
    has_caption.then(|| stops::of_notes(model).1).filter(|caption| !caption.is_empty())
}

/// Returns a copy of the model that plays its story and nothing else.
pub fn copy_story(model: &Model) -> Model {
    let mut copy = model.clone();
    copy.run.operation_log = Default::default();
    copy.lecture = Default::default();
    copy.run.stage = Default::default();
    copy.run.script = None;
    copy.run.goal = None;
    copy.live = None;
    copy.run.run_comparison = None;
    copy.is_blank = false;
    copy.screen.dialog = None;
    copy.screen.close_tool();
    notes::show_as_story(&mut copy);
    copy
}

impl Film {
    /// Begins a film of a story from [`copy_story`]. The stops are positions in its list of stops, from 1.
    pub fn new(story: &Model, stops: RangeInclusive<usize>, medium: Medium) -> Film {
        let mut model = story.clone();
        model.run.playback.still = false;
        Film { model, stops, medium, is_playing: false, frames_moved: 0 }
    }

    /// Returns the story at the latest shot.
    pub fn model(&self) -> &Model {
        &self.model
    }

    /// Moves on to the next picture; `None` after the last. The way to a far stop takes many calls, which return `Pending`.
    pub fn next_shot(&mut self) -> Option<Poll<Shot>> {
        let stop = self.stops.clone().next()?;
        let number = stop - 1 + notes::first_stop(&self.model);
        let time = notes::moment_of_number(&self.model.run.player, &self.model.run.guide, number).at;
        self.is_playing = self.is_playing && self.move_one_frame(time);
        if self.is_playing {
            let caption = self.caption();
            return Some(Poll::Ready(Shot {
                stop: stop - 1,
                caption,
                is_at_stop: false,
                duration: FRAME_TIME,
            }));
        }
        self.model.navigator().arrive_at_once();
        if !self.model.run.player.seek_towards(time, MAX_EVENTS_AT_ONCE) {
            return Some(Poll::Pending);
        }
        story::go_to_stop(&mut self.model, number);
        self.stops.next();
        self.frames_moved = 0;
        self.is_playing = self.medium == Medium::Animation;
        let caption = self.caption();
        let duration = (MIN_REST + REST_PER_LETTER * caption.chars().count()).min(MAX_REST) as u16;
        Some(Poll::Ready(Shot { stop, caption, is_at_stop: true, duration }))
    }

    /// Plays for one frame towards the next stop, which is at `end`. Returns `false` if the story has arrived, or has to jump.
    fn move_one_frame(&mut self, end: Time) -> bool {
        if self.frames_moved == 0 {
            // *Next* would jump too, but without giving the browser a turn.
            if Segment::to_stop(&self.model.run.player, (end, 0), self.model.run.playback.slowdown())
                .is_none()
            {
                return false;
            }
            story::go(&mut self.model, Direction::Onward);
        }
        self.frames_moved += 1;
        if story::is_under_way(&self.model) {
            apply(&mut self.model, Msg::Frame(f64::from(FRAME_TIME) * 10_000.0));
        }
        story::is_under_way(&self.model) && self.frames_moved < MAX_FRAMES_TO_A_STOP
    }

    fn caption(&self) -> String {
        stops::of_notes(&self.model).1
    }
}
