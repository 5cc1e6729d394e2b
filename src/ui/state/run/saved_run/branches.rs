//! Stores the branches of a run as comments before its script, so that running the file runs only the open
//! branch.
//!
//! ```text
//! # Branch 0, left at 1500000 us of 2000000 us: Main
//! #| cluster 5
//! #| …
//! # Branch 1 from 0 at 1862000 us, open: kill S1
//! ```

use std::rc::Rc;

use crate::raft::Time;
use crate::recording::{Moment, Origin, Recording};
use crate::ui::state::model::branches::{Branch, Branches, unique_name};

const HEADER_PREFIX: &str = "# Branch ";
const SCRIPT_PREFIX: &str = "#| ";

/// Serializes the branches. The open one gets only a header, because the rest of the file is its script.
pub fn write(branches: &Branches) -> String {
    branches.all.iter().map(|branch| write_branch(branch, branch.id == branches.open)).collect()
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
        let Some(header) = line.strip_prefix(HEADER_PREFIX).and_then(Header::read) else { continue };
        let mut script = String::new();
        while let Some(line) = lines.next_if(|line| line.starts_with(SCRIPT_PREFIX.trim_end())) {
            script += line.strip_prefix(SCRIPT_PREFIX).unwrap_or_default();
            script.push('\n');
        }
        let run = match header.moments {
            None => Some((open.clone(), now, latest)),
            Some((now, _)) => {
                Recording::from_script(&script).ok().map(|(run, end)| (run, now.within(end), end))
            }
        };
        let known = |id: u32| all.iter().any(|branch| branch.id == id);
        let Some((run, now, latest)) = run.filter(|_| !known(header.id)) else { continue };
        let left = header.left.filter(|(from, _)| known(*from));
        if header.moments.is_none() {
            branches.open = header.id;
        }
        let mut branch =
            Branch::read(header.id, unique_name(all.iter(), header.name), left, run, now, latest);
        branch.origin = Origin::of_script(&script).unwrap_or_default();
        all.push(branch);
    }
    // Without an open branch, the script cannot be placed in the tree.
    if all.iter().any(|branch| branch.id == branches.open && *branch.run == *open) {
        branches.all = Rc::new(all);
    }
    branches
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
    fn read(line: &str) -> Option<Header<'_>> {
        let (place, rest) = line.split_once(", ")?;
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
