//! A lecture: a list of items that are presented one after another. It is the visitor's own list, or a prepared plan.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::lecture::item::Item;
use crate::features::lecture::plan;
use crate::raft::Time;

/// The visitor's own lecture.
#[derive(Clone, Debug, Default)]
pub struct OwnLecture {
    /// The visitor's own list. No two items have the same [key](Item::key).
    pub items: Vec<Item>,
    /// Whether the storage has been asked for `items`. A first visit doesn't ask until it needs them.
    pub is_requested: bool,
    /// The title of each step and challenge, by its address; empty until the list of lessons has loaded.
    pub titles: Rc<BTreeMap<String, String>>,
    /// What *Undo* can take back. The latest removal is the last.
    pub removals: Vec<Removal>,
}

/// The open place's part in a lecture, and what it edits of the visitor's own.
///
/// An activity knows only its own stops. When it has none left, it calls `Lecture::pass_on`, and
/// `tools/lecture/playing.rs` then opens the neighbouring item.
#[derive(Clone, Debug, Default)]
pub struct Lecture {
    /// `None` unless the open place belongs to a lecture.
    pub cursor: Option<Cursor>,
    /// A press for which the open activity had no stop.
    pub passed_press: Option<Direction>,
    /// The item whose saved run is being fetched.
    pub fetching: Option<Arrival>,
    /// The direction from which the open item was reached, until the item has loaded and shows its first or last stop.
    pub entering: Option<Direction>,
    /// The lecture that came in a link or a file, until the visitor keeps or declines it.
    pub received: Option<Parcel>,
    /// Whether `received` takes the place of `items` once its runs are stored, rather than joining them.
    pub is_replacing: bool,
    /// The minutes of the plan that replaces `items` if the visitor agrees.
    pub replacement: Option<u8>,
    /// The items that are ticked in the editor.
    pub ticked: Vec<Item>,
    /// The outcome of the latest attempt to share or keep a lecture.
    pub status: String,
}

/// A removal of items, or the replacement of the whole list.
#[derive(Clone, Debug, Default)]
pub struct Removal {
    /// The removed items, with their positions.
    pub removed: Vec<(usize, Item)>,
    /// The items that took their place; empty unless the list was replaced.
    pub added: Vec<Item>,
    /// Whether the visitor had chosen the paper's words before; `None` unless the replacement brought a wording.
    pub had_paper_words: Option<bool>,
}

impl Removal {
    pub(crate) fn items_mut(&mut self) -> impl Iterator<Item = &mut Item> {
        self.removed.iter_mut().map(|(_, item)| item).chain(&mut self.added)
    }
}

/// The current item. It is named rather than counted, because the list may change meanwhile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The minutes of the plan; `None` for the visitor's own lecture.
    pub plan: Option<u8>,
    pub item: Item,
    /// The time up to which the item's run was recorded when it opened; `None` if it isn't a story or a saved run.
    pub recorded_until: Option<Time>,
}

/// How an item is to be opened.
#[derive(Clone, Debug)]
pub struct Arrival {
    pub cursor: Cursor,
    /// `Onward` leads to the item's first stop, and `Back` to its last.
    pub direction: Direction,
    /// Whether this begins a presentation, rather than continuing one.
    pub is_start: bool,
}

/// A lecture on its way from one browser to another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parcel {
    pub items: Vec<Item>,
    /// The runs that the items name.
    pub runs: Vec<NamedRun>,
    /// `None` if the sender never chose a wording, and in format 1.
    pub has_paper_words: Option<bool>,
}

/// A run on its way from one browser to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedRun {
    pub name: String,
    /// The run as it is saved.
    pub text: String,
}

/// An action on a lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureAction {
    Add(Item),
    /// Adds the open run. The press that sends this message may also end the typing of the run's new name.
    AddOpenRun,
    Remove(Item),
    /// Swaps an item with the one before or after it.
    Move(Item, Direction),
    /// Gives the listed item this item's note.
    Annotate(Item),
    /// Ticks an item, or takes its tick away.
    Tick(Item),
    RemoveUnticked,
    UndoRemoval,
    /// Makes the plan with these minutes the visitor's lecture, or asks first if they have one.
    CopyPlan(u8),
    /// Agrees that the plan, or else the received lecture, replaces the visitor's lecture.
    Replace,
    /// Presents the visitor's lecture from this position.
    Present(usize),
    /// Presents the lecture that was given last, from the item at which it was left.
    Resume,
    /// Opens the item at this position of the lecture that is being given, as if reached in this direction.
    Jump(usize, Direction),
    /// Goes to a caption of the open comparison, counted from 1, or to its beginning for 0.
    GoToComparedStop(usize),
    Finish,
    /// Stores the received lecture.
    Keep {
        presents: bool,
    },
    /// Declines the received lecture, or the replacement by a plan.
    Decline,
}

impl Cursor {
    pub fn new(plan: Option<u8>, item: Item) -> Cursor {
        Cursor { plan, item, recorded_until: None }
    }
}

impl Lecture {
    /// Returns whether the open place belongs to a lecture.
    pub fn is_on(&self) -> bool {
        self.cursor.is_some()
    }

    pub(crate) fn is_at_comparison(&self) -> bool {
        self.cursor.as_ref().is_some_and(|cursor| !cursor.item.change.is_empty())
    }

    /// Returns the minutes of the plan that is being given, if one is.
    pub fn plan(&self) -> Option<u8> {
        self.cursor.as_ref()?.plan
    }

    /// Returns the items of the plan that is being given, or else the visitor's own.
    pub fn list<'a>(&self, own: &'a OwnLecture) -> Cow<'a, [Item]> {
        self.plan().map_or(Cow::Borrowed(&own.items[..]), |minutes| plan::list_items(minutes).into())
    }

    /// Returns the current item's position in [`Lecture::list`]; `None` outside a lecture.
    pub fn position(&self, own: &OwnLecture) -> Option<usize> {
        self.cursor.as_ref()?.item.find_in(&self.list(own))
    }

    /// Takes the list that the storage has. If the current item's run has another name there, the cursor goes with it. If
    /// the item was removed, the lecture ends.
    pub(crate) fn replace_items(&mut self, own: &mut OwnLecture, items: Vec<Item>) {
        let position = self.position(own);
        let before = std::mem::replace(&mut own.items, items);
        if self.position(own).is_none() {
            let successor = position.and_then(|position| own.items.get(position));
            let renamed =
                successor.filter(|item| item.run_name().is_some() && item.find_in(&before).is_none());
            self.cursor =
                self.cursor.take().zip(renamed).map(|(cursor, item)| Cursor { item: item.clone(), ..cursor });
        }
    }

    /// Hands a press over to the lecture. Returns `false` outside a lecture, where the activity decides what comes next.
    pub(crate) fn pass_on(&mut self, direction: Direction) -> bool {
        self.passed_press = self.is_on().then_some(direction);
        self.is_on()
    }
}
