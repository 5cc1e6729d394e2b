//! Stores each waiting command in a comment, with the time at which it was entered. The comment names its branch, because
//! earlier releases keep it as an unknown one while they open another branch.
//!
//! ```text
//! # Waiting in branch 0: at 900ms SET k2 v # typed
//! ```

use std::collections::BTreeMap;

use super::{SavedBranch, SavedRun, WaitingCommand};
use crate::recording::CommandLine;
use crate::script::line::Line;
use crate::script::parse::exact_line;

pub(super) const PREFIX: &str = "# Waiting in branch ";

pub(super) fn write(run: &SavedRun) -> String {
    let mut text = String::new();
    for (id, branch) in run.list_branches() {
        for WaitingCommand { statement, line, entered_at } in &branch.waiting {
            let act = Some(Box::new(Line::Act(statement.clone())));
            let entered = Line::At { time: *entered_at, nth: None, line: act };
            text += &format!("{PREFIX}{id}: {entered}{}\n", line.write_comment());
        }
    }
    text
}

/// Gives the branches of a run their commands, and returns the first comment that can't be read. The commands of a
/// branch that an earlier release has deleted are dropped.
pub(super) fn read<'a>(text: &'a str, run: &mut SavedRun) -> Option<&'a str> {
    let mut by_branch: BTreeMap<u32, Vec<WaitingCommand>> = BTreeMap::new();
    let mut unread = None;
    for comment in text.lines().filter(|line| line.starts_with(PREFIX)) {
        match read_comment(comment) {
            Some((id, command)) => by_branch.entry(id).or_default().push(command),
            None => unread = unread.or(Some(comment)),
        }
    }
    let mut fill = |id: u32, branch: &mut SavedBranch| {
        branch.waiting = by_branch.remove(&id).unwrap_or_default();
        for command in &mut branch.waiting {
            command.entered_at = command.entered_at.min(branch.end);
        }
    };
    fill(run.open_id(), &mut run.open);
    for entry in &mut run.branches {
        if let Some(branch) = &mut entry.content {
            fill(entry.id, branch);
        }
    }
    unread
}

fn read_comment(comment: &str) -> Option<(u32, WaitingCommand)> {
    let (id, text) = comment.strip_prefix(PREFIX)?.split_once(": ")?;
    let Line::At { time, nth: None, line: Some(act) } = exact_line(text).ok()?? else { return None };
    let Line::Act(statement) = *act else { return None };
    Some((
        id.parse().ok()?,
        WaitingCommand { statement, line: CommandLine::read_comment(text), entered_at: time },
    ))
}
