//! Notes in a saved run that commands were still waiting, so that the page can say so when the run is opened again.
//!
//! The commands themselves aren't saved to run later, because the file would then play differently on the command line.
//!
//! ```text
//! # Not sent: branch 0, 5 from SET k2 v
//! ```

use crate::model::Model;
use crate::store::shown;
use crate::words::language::phrase;

pub(super) const PREFIX: &str = "# Not sent: branch ";
/// The number of characters of the first waiting command that are kept.
const MAX_COMMAND_LETTERS: usize = 60;

/// Returns a comment for each branch in which commands wait.
pub(super) fn write(model: &Model) -> String {
    let open = model.run.branches.open;
    let others = model.run.branches.all.iter().filter(|branch| branch.id != open);
    let mut text = String::new();
    for (id, queue) in [(open, &model.run.stage.queue)].into_iter().chain(others.map(|it| (it.id, &it.queue)))
    {
        if let Some(first) = queue.statements().next() {
            let first = shown::cut(&first.to_string(), MAX_COMMAND_LETTERS);
            text += &format!("{PREFIX}{id}, {} from {first}\n", queue.len());
        }
    }
    text
}

/// Says which commands a saved run lacks; `None` if it lacks none. The commands of the branch `restored` don't count.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn describe(text: &str, restored: Option<u32>) -> Option<String> {
    let comments = text.lines().take_while(|line| line.starts_with('#')).filter_map(read);
    let lacking: Vec<_> = comments.filter(|(id, ..)| Some(*id) != restored).collect();
    let count = lacking.iter().fold(0, |sum: usize, (_, count, _)| sum.saturating_add(*count));
    Some(phrase!("open.unsent", n = count, command = shown::line(lacking.first()?.2)).to_string())
}

/// Returns a comment's branch, its number of commands, and the first of them.
fn read(line: &str) -> Option<(u32, usize, &str)> {
    let (id, rest) = line.strip_prefix(PREFIX)?.split_once(", ")?;
    let (count, first) = rest.split_once(" from ")?;
    Some((id.parse().ok()?, count.parse().ok()?, first))
}
