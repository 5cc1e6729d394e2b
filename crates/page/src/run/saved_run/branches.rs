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

use std::rc::Rc;

use crate::model::branches::{Branch, Branches, unique_name};
use crate::raft::Time;
use crate::recording::{Moment, Origin, Recording};

const HEADER_PREFIX: &str = "# Branch ";
const SCRIPT_PREFIX: &str = "#| ";
const WHAT_IF_PREFIX: &str = "# What if: branch ";

/// Serializes the branches. The open one gets only a header, because the rest of the file is its script.
pub fn write(branches: &Branches) -> String {
    let mut text = String::new();
    for branch in branches.all.iter() {
        text += &write_branch(branch, branch.id == branches.open);
        if branch.is_what_if {
            text += &format!("{WHAT_IF_PREFIX}{}\n", branch.id);
        }
    }
    text
}

fn write_branch(branch: &Branch, open: bool) -> String {
    let Branch { id, name, left, run, now, latest, origin, .. } = branch;
    let from = left.map_or(String::new(), |(from, at)| format!(" from {from} at {} us", at.0));
    if open {
        return format!("{HEADER_PREFIX}{id}{from}, open: {name}\n");
    }
    let script = format!("{}{}", origin.comment(), run.to_script(*latest));
    let lines: String = script.lines().map(|line| format!("{SCRIPT_PREFIX}{line}\n")).collect();
    format!("{HEADER_PREFIX}{id}{from}, left at {now} of {} us: {name}\n{lines}", latest.0)
}

/// Parses the branches in a file whose script is `open`. Malformed branches are skipped.
pub fn read(text: &str, open: &Recording, now: Moment, latest: Time) -> Branches {
    let mut branches = Branches::default();
    let mut all: Vec<Branch> = Vec::new();
    let mut lines = text.lines().peekable();
    while let Some(line) = lines.next() {
        let Some(header) = Header::of_line(line) else { continue };
        let mut script = String::new();
        while let Some(line) = lines.next_if(|line| line.starts_with(SCRIPT_PREFIX.trim_end())) {
            script += line.strip_prefix(SCRIPT_PREFIX).unwrap_or_default();
            script.push('\n');
        }
        let run = match header.moments {
            None => Some((open.clone(), now, latest, Origin::default())),
            Some((now, _)) => Recording::from_stored(&script)
                .ok()
                .map(|(run, end, origin)| (run, now.within(end), end, origin)),
        };
        let known = |id: u32| all.iter().any(|branch| branch.id == id);
        let Some((run, now, latest, origin)) = run.filter(|_| !known(header.id)) else { continue };
        let left = header.left.filter(|(from, _)| known(*from));
        if header.moments.is_none() {
            branches.open = header.id;
        }
        let mut branch =
            Branch::read(header.id, unique_name(all.iter(), header.name), left, run, now, latest);
        branch.origin = origin;
        branch.is_what_if = lines.next_if(|line| line.starts_with(WHAT_IF_PREFIX)).is_some();
        all.push(branch);
    }
    // Without an open branch, the script cannot be placed in the tree.
    if all.iter().any(|branch| branch.id == branches.open && *branch.run == *open) {
        branches.all = Rc::new(all);
    }
    branches
}

/// Returns whether a line is one of the comments that describe branches.
pub(super) fn is_about_branch(line: &str) -> bool {
    [HEADER_PREFIX, SCRIPT_PREFIX.trim_end(), WHAT_IF_PREFIX].iter().any(|start| line.starts_with(start))
}

/// Returns the header of the first branch in `text` that [`read`] has left out of `branches`.
pub(super) fn find_skipped<'a>(text: &'a str, branches: &Branches) -> Option<&'a str> {
    let mut ids = branches.all.iter().map(|branch| branch.id);
    text.lines().filter(|line| line.starts_with(HEADER_PREFIX)).find(|line| {
        let id = Header::of_line(line).map(|header| header.id);
        id.is_none() || id != ids.next()
    })
}

/// Returns the id of the open branch; `None` if the run has no branches.
pub fn find_open(text: &str) -> Option<u32> {
    text.lines().filter_map(Header::of_line).find(|header| header.moments.is_none()).map(|header| header.id)
}

/// Returns the parent, the name and the script of each branch as one text, which is the same whichever branch is open.
/// It has only those lines of the scripts for which `counts` holds.
pub(super) fn list_content(text: &str, counts: impl Fn(&str) -> bool) -> String {
    // The first part has the script of a run without branches.
    let mut parts = vec![String::new()];
    let mut open = 0;
    for line in text.lines() {
        if let Some(header) = Header::of_line(line) {
            if header.moments.is_none() {
                open = parts.len();
            }
            let from = header.left.map_or(String::new(), |(from, at)| format!("{from} {}", at.0));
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
    left: Option<(u32, Time)>,
    /// The playhead and the end of the branch, or `None` for the open branch.
    moments: Option<(Moment, Time)>,
    name: &'a str,
}

impl Header<'_> {
    fn of_line(line: &str) -> Option<Header<'_>> {
        let (place, rest) = line.strip_prefix(HEADER_PREFIX)?.split_once(", ")?;
        let (state, name) = rest.split_once(": ")?;
        let (id, left) = match place.split_once(" from ") {
            None => (place, None),
            Some((id, from)) => {
                let (from, at) = from.split_once(" at ")?;
                (id, Some((from.parse().ok()?, parse_micros(at)?)))
            }
        };
        let moments = match state {
            "open" => None,
            _ => {
                let (now, latest) = state.strip_prefix("left at ")?.split_once(" of ")?;
                Some((Moment::read(now)?, parse_micros(latest)?))
            }
        };
        Some(Header { id: id.parse().ok()?, left, moments, name })
    }
}

fn parse_micros(text: &str) -> Option<Time> {
    text.strip_suffix(" us")?.parse().ok().map(Time)
}
