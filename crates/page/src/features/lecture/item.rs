//! An item of a lecture, its stored form, and the changes to a list of items. `docs/formats.md` describes the form.

use std::collections::{BTreeMap, BTreeSet};

use crate::stored::lecture::ItemFields;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub subject: Subject,
    /// The setting, rule or seed of a second run to compare with, or two branches; empty if the item is no comparison.
    pub change: String,
    /// The speaker's note, as plain text.
    pub note: String,
}

/// What an item opens.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The saved run of this name.
    Run(String),
    /// Something built in, such as `#scenario=crash`.
    Address(String),
    /// The text of an item that this release can't read. It is written back unchanged.
    Unknown(String),
}

impl Item {
    fn new(subject: Subject) -> Item {
        Item { subject, change: String::new(), note: String::new() }
    }

    pub fn of_run(name: &str) -> Item {
        Item::new(Subject::Run(name.into()))
    }

    pub(crate) fn of_address(address: &str) -> Item {
        Item::new(Subject::Address(address.into()))
    }

    /// Returns what identifies the item in a list.
    pub fn key(&self) -> (&Subject, &str) {
        (&self.subject, &self.change)
    }

    pub fn find_in(&self, items: &[Item]) -> Option<usize> {
        items.iter().position(|item| item.key() == self.key())
    }

    pub fn run_name(&self) -> Option<&str> {
        if let Subject::Run(name) = &self.subject { Some(name) } else { None }
    }

    /// Gives the item's run its new name, if `new_names` has one for it.
    pub(crate) fn rename_run(&mut self, new_names: &BTreeMap<&String, &String>) {
        if let Subject::Run(name) = &mut self.subject
            && let Some(new) = new_names.get(&*name).map(|new| new.to_string())
        {
            *name = new;
        }
    }
}

/// Reads a stored line: a run's name, or a tab character and JSON.
impl From<String> for Item {
    fn from(line: String) -> Item {
        let Some(json) = line.strip_prefix('\t') else { return Item::of_run(&line) };
        let ItemFields { run, address, change, note } = serde_json::from_str(json).unwrap_or_default();
        match (run.is_empty(), address.is_empty()) {
            (false, true) => Item { subject: Subject::Run(run), change, note },
            (true, false) => Item { subject: Subject::Address(address), change, note },
            _ => Item::new(Subject::Unknown(json.replace(['\n', '\r'], " "))),
        }
    }
}

impl From<Item> for String {
    fn from(Item { subject, change, note }: Item) -> String {
        let fields = match subject {
            Subject::Run(name) if change.is_empty() && note.is_empty() => return name,
            Subject::Unknown(text) => return format!("\t{text}"),
            Subject::Run(run) => ItemFields { run, change, note, ..ItemFields::default() },
            Subject::Address(address) => ItemFields { address, change, note, ..ItemFields::default() },
        };
        format!("\t{}", serde_json::to_string(&fields).expect("strings always serialize"))
    }
}

/// A change to a lecture. It names its items, so it also applies to a list that another tab has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureEdit {
    /// Puts these items at the end, also those that are listed already.
    Append(Vec<Item>),
    /// Appends those of these items that aren't listed yet.
    Include(Vec<Item>),
    Remove(Vec<Item>),
    /// Removes these items, except those that have got another note since.
    Withdraw(Vec<Item>),
    /// Puts items back at these positions, which ascend.
    Restore(Vec<(usize, Item)>),
    Swap(Item, Item),
    /// Gives the listed item this item's note.
    Annotate(Item),
    /// Removes all items of a run.
    RemoveRun(String),
    /// Replaces a run's first name by the second.
    RenameRun(String, String),
}

impl LectureEdit {
    pub fn apply(&self, items: &mut Vec<Item>) {
        match self {
            LectureEdit::Append(new) => {
                let earlier = extract(items, new);
                items.extend_from_slice(new);
                items.extend(earlier);
            }
            LectureEdit::Include(new) => items.extend_from_slice(new),
            LectureEdit::Remove(removed) => _ = extract(items, removed),
            LectureEdit::Withdraw(added) => items.retain(|item| {
                item.find_in(added).is_none_or(|at| !item.note.is_empty() && item.note != added[at].note)
            }),
            LectureEdit::Restore(removed) => {
                for (position, item) in removed {
                    items.insert(items.len().min(*position), item.clone());
                }
            }
            LectureEdit::Swap(one, other) => {
                if let Some((one, other)) = one.find_in(items).zip(other.find_in(items)) {
                    items.swap(one, other);
                }
            }
            LectureEdit::Annotate(item) => {
                if let Some(position) = item.find_in(items) {
                    items[position].note.clone_from(&item.note);
                }
            }
            LectureEdit::RemoveRun(name) => items.retain(|item| item.run_name() != Some(name.as_str())),
            LectureEdit::RenameRun(old, new) => {
                let new_names = BTreeMap::from([(old, new)]);
                items.iter_mut().for_each(|item| item.rename_run(&new_names));
            }
        }
        merge_duplicates(items);
    }
}

/// Takes the wanted items out of a list, and returns them as they were listed.
fn extract(items: &mut Vec<Item>, wanted: &[Item]) -> Vec<Item> {
    let keys: BTreeSet<_> = wanted.iter().map(Item::key).collect();
    let (extracted, rest) = items.drain(..).partition(|item| keys.contains(&item.key()));
    *items = rest;
    extracted
}

/// Keeps the first of the items with the same key. It also gets the note of the last, so that a lecture or a backup
/// that arrives overwrites no note.
fn merge_duplicates(items: &mut Vec<Item>) {
    let mut positions = BTreeMap::new();
    let mut other_notes = BTreeMap::new();
    for item in std::mem::take(items) {
        let position = *positions.entry((item.subject.clone(), item.change.clone())).or_insert(items.len());
        if position == items.len() {
            items.push(item);
        } else {
            other_notes.insert(position, item.note);
        }
    }
    for (position, other) in other_notes {
        let note = &mut items[position].note;
        if other.contains(note.as_str()) {
            *note = other;
        } else if !note.contains(&other) {
            *note = format!("{note}\n{other}");
        }
    }
}
