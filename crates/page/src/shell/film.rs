//! Plays a copy of a story as *Next* does, and returns the moments that an animation or a handout shows.
//!
//! Only the copy moves, so the visitor stays where they are, and cancelling has nothing to restore.

use std::ops::RangeInclusive;
use std::task::Poll;

use crate::base::direction::Direction;
use crate::features::guide::stops;
use crate::features::story;
use crate::features::story::notes;
use crate::model::activity::Activity;
use crate::model::msg::Msg;
use crate::model::page::RunPage;
use crate::model::services::Services;
use crate::model::surface::Surface;
use crate::model::visit::Place;
use crate::raft::Time;
use crate::shell::model::Model;
use crate::shell::update::apply;
use crate::timeline::segment::Segment;

/// How long a frame shows while the story moves, in hundredths of a second, which are a GIF's unit.
pub(crate) const FRAME_TIME: u16 = 10;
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

/// One picture of a film. [`Film::page`] has its cluster.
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
    story: Story,
    /// The stops that are still to be reached.
    stops: RangeInclusive<usize>,
    medium: Medium,
    /// Whether the story plays to the next stop. Otherwise it jumps there.
    is_playing: bool,
    /// The number of frames since the latest stop.
    frames_moved: usize,
}

/// Returns the number of stops of the open story; zero if the run is no story.
pub fn count_stops(page: &RunPage) -> usize {
    let is_story = notes::exist(page.run) && !page.is_staged() && notes::find_story(page.run).is_none();
    if is_story { stops::of_notes(page).0.list.len() } else { 0 }
}

/// Returns the caption of the stop at which a story stands; `None` outside stories, and before the first caption.
pub fn find_caption(page: &RunPage) -> Option<String> {
    let has_caption = count_stops(page) > 0 && notes::slide(page.run).number >= notes::first_stop(page);
    has_caption.then(|| stops::of_notes(page).1).filter(|caption| !caption.is_empty())
}

/// Returns a copy of the model that presents its story and nothing else.
pub fn copy_story(page: &RunPage) -> Story {
    let mut run = Box::new(page.run.clone());
    run.commands = Default::default();
    run.script = None;
    run.timeline.cancel_seek();
    run.compare = Default::default();
    run.timeline.playback_mut().reduced_motion = false;
    let mut place = Place::new(Activity::Run(run, page.role.clone()));
    place.screen.open = page.screen.open;
    let mut model = Model {
        visitor: page.visitor.clone(),
        surface: Surface { is_presenting: true, is_embedded: false, is_small: false, ..page.surface.clone() },
        services: Services { live: None, ..page.services.clone() },
        place,
        visit: page.visit.clone(),
        effects: Vec::new(),
        requests: Vec::new(),
        last_key: None,
    };
    model.with_run(notes::show_as_story);
    Story(model)
}

impl Film {
    /// Begins a film of a story from [`copy_story`]. The stops are positions in its list of stops, from 1.
    pub fn new(story: &Story, stops: RangeInclusive<usize>, medium: Medium) -> Film {
        Film { story: story.clone(), stops, medium, is_playing: false, frames_moved: 0 }
    }

    /// Returns the story at the latest shot.
    pub fn page(&self) -> RunPage<'_> {
        self.story.page()
    }

    /// Moves on to the next picture; `None` after the last. The way to a far stop takes many calls, which return `Pending`.
    pub fn next_shot(&mut self) -> Option<Poll<Shot>> {
        let stop = self.stops.clone().next()?;
        let page = self.page();
        let number = stop - 1 + notes::first_stop(&page);
        let time = notes::moment_of_number(page.run.timeline.player(), &page.run.guide, number).at;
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
        let has_arrived = self.story.0.try_with_run(|run, role, cx| {
            story::Navigator::new(run, role, cx).arrive_at_once();
            run.timeline.play_towards(time, MAX_EVENTS_AT_ONCE)
        })?;
        if !has_arrived {
            return Some(Poll::Pending);
        }
        self.story.0.with_run(|run, role, cx| story::go_to_stop(run, role, cx, number));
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
            let run = self.page().run;
            if Segment::to_stop(run.timeline.player(), (end, 0), run.timeline.playback().slowdown()).is_none()
            {
                return false;
            }
            self.story.0.with_run(|run, role, cx| story::go(run, role, cx, Direction::Onward));
        }
        self.frames_moved += 1;
        if story::is_under_way(self.page().run) {
            apply(&mut self.story.0, Msg::Frame(f64::from(FRAME_TIME) * 10_000.0));
        }
        story::is_under_way(self.page().run) && self.frames_moved < MAX_FRAMES_TO_A_STOP
    }

    fn caption(&self) -> String {
        stops::of_notes(&self.page()).1
    }
}

/// A copy of the page that shows only a story.
#[derive(Clone)]
pub struct Story(Model);

impl Story {
    pub fn page(&self) -> RunPage<'_> {
        self.0.page().with_run().expect("a story was copied from a run, and only time moves in it")
    }
}
