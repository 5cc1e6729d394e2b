//! Plays a copy of a story as *Next* does, and returns the moments that an animation or a handout shows.
//!
//! Only the copy moves, so the visitor stays where they are, and cancelling has nothing to restore.

use std::ops::RangeInclusive;

use crate::ui::base::direction::Direction;
use crate::ui::state::activities::story;
use crate::ui::state::first_screen::stops;
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::shell::update::apply;
use crate::ui::state::time::notes;

/// How long a frame shows while the story moves, in hundredths of a second, which are a GIF's unit.
pub(crate) const FRAME_TIME: u16 = 10;
/// How long a stop shows: a time to look at the picture, and a time to read each letter of the caption.
const MIN_REST: usize = 200;
const REST_PER_LETTER: usize = 5;
const MAX_REST: usize = 1_200;
/// *Next* takes at most four seconds. A way that takes longer than this ends with a jump.
const MAX_FRAMES_TO_A_STOP: usize = 60;

/// What is made of a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Medium {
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
pub(crate) struct Shot {
    /// The latest stop, as a position in the list of stops, from 1.
    pub stop: usize,
    pub caption: String,
    /// Whether the picture rests at that stop.
    pub is_at_stop: bool,
    /// How long it shows, in hundredths of a second.
    pub duration: u16,
}

pub(crate) struct Film {
    model: Model,
    /// The stops that are still to be reached.
    stops: RangeInclusive<usize>,
    medium: Medium,
    has_begun: bool,
    /// The number of frames since the latest stop.
    frames_moved: usize,
}

/// Returns the number of stops of the open story; zero if the run is no story.
pub(crate) fn count_stops(model: &Model) -> usize {
    let is_story = notes::exist(model) && !model.learning.is_staged() && notes::find_story(model).is_none();
    if is_story { stops::of_notes(model).0.list.len() } else { 0 }
}

/// Returns the caption of the stop at which a story stands; `None` outside stories, and before the first caption.
pub(crate) fn find_caption(model: &Model) -> Option<String> {
    let has_caption = count_stops(model) > 0 && (model.is_prepared() || notes::slide(model).number > 0);
    has_caption.then(|| stops::of_notes(model).1).filter(|caption| !caption.is_empty())
}

/// Returns a copy of the model that plays its story and nothing else.
pub(crate) fn copy_story(model: &Model) -> Model {
    let mut copy = model.clone();
    copy.trails = Default::default();
    copy.playlist = Default::default();
    copy.stage = Default::default();
    copy.stepping = None;
    copy.live = None;
    copy.beside = None;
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
        model.playback.still = false;
        Film { model, stops, medium, has_begun: false, frames_moved: 0 }
    }

    /// Returns the story at the latest shot.
    pub fn model(&self) -> &Model {
        &self.model
    }

    /// Moves on to the next picture; `None` after the last.
    pub fn next_shot(&mut self) -> Option<Shot> {
        let stop = self.stops.clone().next()?;
        if std::mem::replace(&mut self.has_begun, true)
            && self.medium == Medium::Animation
            && self.move_one_frame()
        {
            return Some(Shot {
                stop: stop - 1,
                caption: self.caption(),
                is_at_stop: false,
                duration: FRAME_TIME,
            });
        }
        self.stops.next();
        self.frames_moved = 0;
        // The list of one of our own stories begins with its beginning, and any other with its first caption.
        let number = stop - usize::from(self.model.is_prepared());
        self.model.navigator().arrive_at_once();
        story::go_to_stop(&mut self.model, number);
        // A long run takes several frames to seek in.
        while self.model.goal.is_some() {
            apply(&mut self.model, Msg::Tick(0.0));
        }
        let caption = self.caption();
        let duration = (MIN_REST + REST_PER_LETTER * caption.chars().count()).min(MAX_REST) as u16;
        Some(Shot { stop, caption, is_at_stop: true, duration })
    }

    /// Plays for one frame towards the next stop. Returns `false` once the story has arrived there.
    fn move_one_frame(&mut self) -> bool {
        if self.frames_moved == 0 {
            story::go(&mut self.model, Direction::Onward);
        }
        self.frames_moved += 1;
        if story::is_under_way(&self.model) {
            apply(&mut self.model, Msg::Tick(f64::from(FRAME_TIME) * 10_000.0));
        }
        story::is_under_way(&self.model) && self.frames_moved < MAX_FRAMES_TO_A_STOP
    }

    fn caption(&self) -> String {
        stops::of_notes(&self.model).1
    }
}
