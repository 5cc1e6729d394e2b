//! Stores the branches of a run as comments before its script, so that running the file runs only the open
//! branch.
//!
//! ```text
//! # Branch 0, left at 1500000 us of 2000000 us: Main
//! #| cluster 5
//! #| …
//! # Branch 1 from 0 at 1862000 us, open: kill S1
//! # What if: branch 1
//! ```
//!
//! A header has the branch's number and, after the colon, its name. `left at` gives the moment that the page last showed in
//! the branch, and `of` the branch's end. `from 0 at` gives its parent and the moment of the fork. The `#|` lines are the
//! branch's script. A "what if" without a caption of its own makes the run open at the parent.

use std::collections::BTreeSet;

use super::{BranchEntry, SavedBranch};
use crate::raft::Time;
use crate::recording::{Moment, Recording};

const HEADER_PREFIX: &str = "# Branch ";
const SCRIPT_PREFIX: &str = "#| ";
const WHAT_IF_PREFIX: &str = "# What if: branch ";

/// Serializes the branches. The open one gets only a header, because the rest of the file is its script.
pub(super) fn write(branches: &[BranchEntry]) -> String {
    let mut text = String::new();
    for entry in branches {
        text += &write_branch(entry);
        if entry.is_what_if {
            text += &format!("{WHAT_IF_PREFIX}{}\n", entry.id);
        }
    }
    text
}

fn write_branch(BranchEntry { id, name, parent, content, .. }: &BranchEntry) -> String {
    let from = parent.map_or(String::new(), |(from, at)| format!(" from {from} at {} us", at.0));
    let Some(branch) = content else { return format!("{HEADER_PREFIX}{id}{from}, open: {name}\n") };
    let script = branch.origin.comment() + &branch.write_script();
    let lines: String = script.lines().map(|line| format!("{SCRIPT_PREFIX}{line}\n")).collect();
    format!("{HEADER_PREFIX}{id}{from}, left at {} of {} us: {name}\n{lines}", branch.now, branch.end.0)
}

/// Adds the branches in a text to an empty list, and returns the header of the first one that had to be left out.
pub(super) fn read<'a>(text: &'a str, all: &mut Vec<BranchEntry>) -> Option<&'a str> {
    let mut ids = BTreeSet::new();
    let mut has_open = false;
    let mut unread = None;
    let mut lines = text.lines().peekable();
    while let Some(header) = lines.find(|line| line.starts_with(HEADER_PREFIX)) {
        let mut script = String::new();
        while let Some(line) = lines.next_if(|line| line.starts_with(SCRIPT_PREFIX.trim_end())) {
            script.extend([line.strip_prefix(SCRIPT_PREFIX).unwrap_or_default(), "\n"]);
        }
        let is_new = |entry: &BranchEntry| !ids.contains(&entry.id) && (entry.content.is_some() || !has_open);
        let Some(mut entry) = read_branch(header, &script).filter(is_new) else {
            unread = unread.or(Some(header));
            continue;
        };
        entry.parent.take_if(|(parent, _)| !ids.contains(parent));
        entry.is_what_if = lines.next_if(|line| line.starts_with(WHAT_IF_PREFIX)).is_some();
        ids.insert(entry.id);
        has_open |= entry.content.is_none();
        all.push(entry);
    }
    if has_open {
        return unread;
    }
    // Without an open branch, the script cannot be placed in the tree.
    all.clear();
    unread.or_else(|| text.lines().find(|line| line.starts_with(HEADER_PREFIX)))
}

fn read_branch(header: &str, script: &str) -> Option<BranchEntry> {
    let Header { id, parent, now, name } = Header::of_line(header)?;
    let mut content = None;
    if let Some(now) = now {
        let (recording, end, origin) = Recording::from_stored(script).ok()?;
        content = Some(SavedBranch { now: now.within(end), ..SavedBranch::new(recording, end, origin) });
    }
    Some(BranchEntry { id, name: name.into(), parent, is_what_if: false, content })
}

/// Returns whether a line is one of the comments that describe branches.
pub(super) fn is_about_branch(line: &str) -> bool {
    [HEADER_PREFIX, SCRIPT_PREFIX.trim_end(), WHAT_IF_PREFIX].iter().any(|start| line.starts_with(start))
}

/// Returns the id of a saved run's open branch; `None` if the run has no branches.
pub fn find_open_branch(text: &str) -> Option<u32> {
    text.lines().filter_map(Header::of_line).find(|header| header.now.is_none()).map(|header| header.id)
}

/// Returns the parent, the name and the script of each branch as one text, which is the same whichever branch is open.
/// It has only those lines of the scripts for which `counts` holds.
pub(super) fn list_content(text: &str, counts: impl Fn(&str) -> bool) -> String {
    // The first part has the script of a run without branches.
    let mut parts = vec![String::new()];
    let mut open = 0;
    for line in text.lines() {
        if let Some(header) = Header::of_line(line) {
            if header.now.is_none() {
                open = parts.len();
            }
            let from = header.parent.map_or(String::new(), |(from, at)| format!("{from} {}", at.0));
            parts.push(format!("{HEADER_PREFIX}{} {from}: {}\n", header.id, header.name));
            continue;
        }
        let (part, line) = match line.strip_prefix(SCRIPT_PREFIX) {
            Some(line) => (parts.len() - 1, line),
            None => (open, line),
        };
        if counts(line) {
            parts[part].extend([line, "\n"]);
        }
    }
    parts.concat()
}

/// The first line of a serialized branch.
struct Header<'a> {
    id: u32,
    parent: Option<(u32, Time)>,
    /// The playhead; `None` for the open branch.
    now: Option<Moment>,
    name: &'a str,
}

impl Header<'_> {
    fn of_line(line: &str) -> Option<Header<'_>> {
        let (place, rest) = line.strip_prefix(HEADER_PREFIX)?.split_once(", ")?;
        let (state, name) = rest.split_once(": ")?;
        let (id, parent) = match place.split_once(" from ") {
            None => (place, None),
            Some((id, from)) => {
                let (from, at) = from.split_once(" at ")?;
                (id, Some((from.parse().ok()?, Time(at.strip_suffix(" us")?.parse().ok()?))))
            }
        };
        let now = match state {
            "open" => None,
            _ => Some(Moment::read(state.strip_prefix("left at ")?.split_once(" of ")?.0)?),
        };
        Some(Header { id: id.parse().ok()?, parent, now, name })
    }
}
