//! Reads what earlier releases kept of waiting commands. A tab's bookmark had those of the open branch, and a saved run only
//! a count for each branch:
//!
//! ```text
//! # Not sent: branch 0, 5 from SET k2 v
//! ```

use crate::recording::CommandLine;
use crate::recording::saved::{SavedRun, WaitingCommand};
use crate::script::{Line, parse_line};
use crate::store::shown;
use crate::words::language::phrase;

pub(super) const PREFIX: &str = "# Not sent: branch ";

/// Lets the commands of a bookmark wait in the branch `id`. Ignores damaged lines.
pub fn restore(run: &mut SavedRun, id: u32, lines: &[String]) {
    if lines.is_empty() {
        return;
    }
    let comments = run.comments.split_inclusive('\n');
    run.comments = comments.filter(|comment| read(comment).is_none_or(|(branch, ..)| branch != id)).collect();
    let closed =
        run.branches.iter_mut().find(|entry| entry.id == id).and_then(|entry| entry.content.as_mut());
    let branch = closed.unwrap_or(&mut run.open);
    branch.waiting.clear();
    for line in lines {
        if let Ok(Some(Line::Act(statement))) = parse_line(line) {
            branch.waiting.push(WaitingCommand {
                statement,
                line: CommandLine::default(),
                entered_at: branch.end,
            });
        }
    }
}

/// Says which commands a saved run lacks; `None` if it lacks none.
pub fn describe(run: &SavedRun) -> Option<String> {
    let lacking: Vec<_> = run.comments.lines().filter_map(read).collect();
    let count = lacking.iter().fold(0, |sum: usize, (_, count, _)| sum.saturating_add(*count));
    Some(phrase!("open.unsent", n = count, command = shown::line(lacking.first()?.2)).to_string())
}

/// Returns a comment's branch, its number of commands, and the first of them.
fn read(line: &str) -> Option<(u32, usize, &str)> {
    let (id, rest) = line.strip_prefix(PREFIX)?.split_once(", ")?;
    let (count, first) = rest.split_once(" from ")?;
    Some((id.parse().ok()?, count.parse().ok()?, first))
}
