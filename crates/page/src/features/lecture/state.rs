//! A lecture: a list of items that are presented one after another. It is the visitor's own list, or a prepared plan.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::plan;
use crate::features::lessons::data;
use crate::raft::Time;

/// The visitor's own lecture.
#[derive(Clone, Debug, Default)]
pub struct OwnLecture {
    /// The visitor's own list. No two items have the same [key](Item::key).
    pub(super) items: Vec<Item>,
    /// Whether the storage has been asked for `items`. A first visit doesn't ask until it needs them.
    pub(super) is_requested: bool,
    /// The title of each step and challenge, by its address; empty until the list of lessons has loaded.
    pub(super) titles: Rc<BTreeMap<String, String>>,
    /// What *Undo* can take back. The latest removal is the last.
    pub(super) removals: Vec<Removal>,
}

/// The open place's part in a lecture, and what it edits of the visitor's own.
///
/// An activity knows only its own stops. When it has none left, it calls `Lecture::pass_on`, and
/// the shell then opens the neighbouring item.
#[derive(Clone, Debug, Default)]
pub struct Lecture {
    /// `None` unless the open place belongs to a lecture.
    pub(super) cursor: Option<Cursor>,
    /// A press for which the open activity had no stop.
    pub(super) passed_press: Option<Direction>,
    /// The item whose saved run is being fetched.
    pub(super) fetching: Option<Arrival>,
    /// The direction from which the open item was reached, until the item has loaded and shows its first or last stop.
    pub(super) entering: Option<Direction>,
    /// The lecture that came in a link or a file, until the visitor keeps or declines it.
    pub(super) received: Option<Parcel>,
    /// Whether `received` takes the place of `items` once its runs are stored, rather than joining them.
    pub(super) is_replacing: bool,
    /// The minutes of the plan that replaces `items` if the visitor agrees.
    pub(super) replacement: Option<u8>,
    /// The items that are ticked in the editor.
    pub(super) ticked: Vec<Item>,
    /// The outcome of the latest attempt to share or keep a lecture.
    pub(super) status: String,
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
        own.is_requested = true;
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

    pub(crate) fn has_passed_press(&self) -> bool {
        self.passed_press.is_some()
    }

    pub(crate) fn take_passed_press(&mut self) -> Option<Direction> {
        self.passed_press.take()
    }

    pub fn cursor(&self) -> Option<&Cursor> {
        self.cursor.as_ref()
    }

    /// Makes the open place an item of a lecture, or with `None` takes it out of the lecture.
    pub(crate) fn set_cursor(&mut self, cursor: Option<Cursor>) {
        self.cursor = cursor;
    }

    /// Makes the open place the item that has just been reached in this direction.
    pub(crate) fn arrive(&mut self, cursor: Cursor, direction: Direction) {
        self.cursor = Some(cursor);
        self.entering = Some(direction);
    }

    /// Records that the item has loaded. Returns the direction in which it was reached; `None` if it had loaded before.
    pub(crate) fn enter(&mut self, recorded_until: Option<Time>) -> Option<Direction> {
        let direction = self.entering.take()?;
        self.cursor.as_mut()?.recorded_until = recorded_until;
        Some(direction)
    }

    pub(crate) fn await_run(&mut self, arrival: Arrival) {
        self.fetching = Some(arrival);
    }

    /// Returns the item whose saved run has just arrived; `None` if no item waits for a run.
    pub(crate) fn take_awaited(&mut self) -> Option<Arrival> {
        self.fetching.take()
    }

    /// Gives a run its new name in the list, in what *Undo* can bring back, and in the cursor.
    pub(crate) fn rename_run(&mut self, own: &mut OwnLecture, old: &String, new: &String) {
        LectureEdit::RenameRun(old.clone(), new.clone()).apply(&mut own.items);
        let removed = own
            .removals
            .iter_mut()
            .flat_map(|it| it.removed.iter_mut().map(|(_, item)| item).chain(&mut it.added));
        for item in removed.chain(self.cursor.as_mut().map(|cursor| &mut cursor.item)) {
            item.rename_run(&[(old, new)].into());
        }
    }

    /// Offers the visitor a lecture that has come in a link or a file.
    pub(crate) fn receive(&mut self, parcel: Parcel) {
        self.received = Some(parcel);
        self.replacement = None;
        self.status.clear();
    }

    pub fn received(&self) -> Option<&Parcel> {
        self.received.as_ref()
    }

    pub fn replacement(&self) -> Option<u8> {
        self.replacement
    }

    pub fn ticked(&self) -> &[Item] {
        &self.ticked
    }

    pub fn status(&self) -> &str {
        &self.status
    }

    pub(crate) fn set_status(&mut self, status: String) {
        self.status = status;
    }
}

impl OwnLecture {
    /// Takes the titles of all steps and challenges from the list of lessons.
    pub(crate) fn read_titles(&mut self, index: &str) {
        self.titles = Rc::new(data::read::titles(index).unwrap_or_default());
    }

    pub fn items(&self) -> &[Item] {
        &self.items
    }

    /// Returns whether an item opens the saved run with this name.
    pub fn has_run(&self, name: &str) -> bool {
        self.items.iter().any(|item| item.run_name() == Some(name))
    }

    pub fn latest_removal(&self) -> Option<&Removal> {
        self.removals.last()
    }

    /// Returns whether the storage has yet to be asked for the items, and counts it as asked.
    pub(crate) fn request_items(&mut self) -> bool {
        !std::mem::replace(&mut self.is_requested, true)
    }

    pub(crate) fn remove_run(&mut self, name: &str) {
        LectureEdit::RemoveRun(name.into()).apply(&mut self.items);
    }
}
