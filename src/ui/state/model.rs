//! What the interface knows: the run, where in it we are, and what is open on the screen.

use std::rc::Rc;

use crate::raft::{ServerId, Time};
use crate::recording::link::locks::Locks;
use crate::recording::{Bound, Frame, Moment, Player};
use crate::ui::base::selection::Selection;
use crate::ui::state::console::talk::Talk;
use crate::ui::state::find::listing::found::Found;
use crate::ui::state::find::reads::Comparison;
use crate::ui::state::find::trail;
use crate::ui::state::items::Palette;
use crate::ui::state::msg::Errand;
use crate::ui::state::notice::Notice;
use crate::ui::state::telling::Telling;
use crate::ui::state::time::lost::LostMark;
use crate::ui::state::time::playback::Playback;
use crate::ui::state::time::reading::Reading;
use crate::ui::state::time::upright::Upright;
use crate::ui::state::time::window::Window;
use crate::ui::state::types::asking::Asked;
use crate::ui::state::types::branches::Branches;
use crate::ui::state::types::comparing::Beside;
use crate::ui::state::types::drafting::Drafts;
use crate::ui::state::types::guide::Guide;
use crate::ui::state::types::hearing::Heard;
use crate::ui::state::types::learning::Learning;
use crate::ui::state::types::listing::Listing;
use crate::ui::state::types::panes::Panes;
use crate::ui::state::types::runs::{Runs, Shelved};
use crate::ui::state::types::screen::{Look, Screen};
use crate::ui::state::types::searching::Searching;
use crate::ui::state::types::sharing::Sharing;
use crate::ui::state::types::stepping::Stepping;
use crate::ui::state::types::stretch::Stretch;

/// The state of the whole interface.
#[derive(Clone)]
pub struct Model {
    /// The run.
    pub player: Player,
    /// The moment shown: the same until something happens.
    pub frame: Rc<Frame>,
    /// The moment as texts, tables and the history show it.
    pub reading: Reading,
    /// The time shown, which moves from frame to frame while playing.
    pub now: Time,
    /// The latest time reached; to be found again after going back.
    pub latest: Time,
    /// Whether and how fast time moves.
    pub playback: Playback,
    /// The sentence on top.
    pub telling: Telling,
    /// What was said and answered.
    pub talk: Rc<Talk>,
    /// Messages lost of late.
    pub lost: Rc<Vec<LostMark>>,
    /// What expectations look back on.
    pub heard: Heard,
    /// What is chosen.
    pub selection: Option<Selection>,
    /// The list of events.
    pub listing: Rc<Listing>,
    /// Which events fit into it.
    pub found: Found,
    /// What is pointed at.
    pub pointed: Option<Selection>,
    /// What was asked about last, with the answer; none: nothing is.
    pub asked: Option<Rc<Asked>>,
    /// What clients' operations went through.
    pub trails: trail::Shared,
    /// Four ways to read, as they were compared last.
    pub comparison: Rc<Comparison>,
    /// The search for a run that breaks a rule.
    pub searching: Rc<Searching>,
    /// Everything that can be done, while it is searched.
    pub palette: Rc<Palette>,
    /// Which part of the run is seen.
    pub window: Window,
    /// The same from top to bottom, for a phone.
    pub upright: Upright,
    /// What this run could have been, and what can be undone.
    pub branches: Branches,
    /// Two runs that are compared.
    pub beside: Option<Rc<Beside>>,
    /// Why two runs could not be compared.
    pub said_beside: String,
    /// The address that is shown to be sent.
    pub sharing: Sharing,
    /// What is not in the reader's hands: the page was opened by an assignment.
    pub locks: Locks,
    /// Lessons and challenges.
    pub learning: Rc<Learning>,
    /// Lessons in the making, that are shown in place of the course.
    pub drafts: Option<Rc<Drafts>>,
    /// The stretch of the run that a lesson shows.
    pub stretch: Option<Stretch>,
    /// A script that is stepped through.
    pub stepping: Option<Rc<Stepping>>,
    /// Many lines are said at once: what they came to is taken over behind the last.
    pub hurries: bool,
    /// What just became of the run as a whole.
    pub notice: Option<Notice>,
    /// Where the run is on its way to.
    pub goal: Option<Time>,
    /// Whether the hand that drags the playhead moved since the last frame.
    pub hand_moved: bool,
    /// It was said how this version plays a run that another one made.
    pub told_of_origin: bool,
    /// It was told that the run takes much memory.
    pub is_large: bool,
    /// What is open.
    pub screen: Screen,
    /// The runs that are kept, and which of them this is.
    pub runs: Runs,
    /// What is to be done outside, in order.
    pub errands: Vec<Errand>,
    pub(crate) guide: Guide,
    /// The key that was just pressed outside the command line; `None` once anything else was done.
    pub(crate) last_key: Option<LastKey>,
}

/// A key that may turn out to be part of a word.
#[derive(Clone)]
pub(crate) enum LastKey {
    /// It acted as a shortcut at this time of the page, in milliseconds.
    Shortcut { letter: String, at: f64, before: Box<Model> },
    /// It went to the command line, which may not have the focus yet.
    Typed { at: f64 },
}

/// What is remembered from session to session.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remembered {
    /// What was chosen once and for all.
    pub look: Look,
    /// Whether the reader's system is dark.
    pub dark_system: bool,
    /// What was typed.
    pub history: Vec<String>,
    /// Whether the reader asked for less motion.
    pub still: bool,
    /// The names and sizes of the runs that are kept.
    pub runs: Vec<Shelved>,
    /// What was done in lessons.
    pub progress: String,
    /// What stands behind the `#` of the address.
    pub fragment: String,
    /// Whether the address asks for the page to stand in another.
    pub embedded: bool,
    /// The run that was open when the page was left: its name and its text.
    pub left_open: Option<(String, String)>,
    /// Whether that was at this very address: the page was loaded anew.
    pub returns: bool,
    /// The panes that were open.
    pub panes: Panes,
}

impl Model {
    /// From now on, no more memory than this is to be used.
    pub fn keep_within(&mut self, bound: Bound) {
        self.player.keep_within(bound);
    }

    /// Where the playhead was dragged, as long as the run is on its way there. Towards what has not happened yet, it moves
    /// with the run.
    pub fn dragged_to(&self) -> Option<Time> {
        self.goal.filter(|goal| *goal <= self.player.chronicle().until())
    }

    /// The moment shown, to the event: where the playhead is dragged to, even if the run is yet on its way there.
    pub fn moment(&self) -> Moment {
        self.dragged_to().map_or_else(|| self.player.moment(), Moment::end_of)
    }

    /// The server that is selected, if it is one.
    pub fn selected_server(&self) -> Option<ServerId> {
        match self.selection {
            Some(Selection::Server(id) | Selection::Entry(id, _)) => Some(id),
            _ => None,
        }
    }
}
