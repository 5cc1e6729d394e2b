//! Converts between the page's run and its [stored form](crate::recording::saved).

pub mod unsent;

use std::rc::Rc;

use crate::features::branches::state::{Branch, Branches, unique_name};
use crate::features::commands::queue::state::Queue;
use crate::features::demo::state::hash_last_line;
use crate::features::runs::state::{TextHash, hash_text};
use crate::model::run::Run;
use crate::recording::saved::{
    self, BranchEntry, LoadError, MARK_COMMENT, NO_ENDING_COMMENT, SavedBranch, SavedRun, WaitingCommand,
};
use crate::script::meanings::Meanings;

/// Returns the text that the browser's storage and a file hold.
pub fn write(run: &Run) -> String {
    capture(run).to_file()
}

/// Returns all that is stored of a run.
pub fn capture(run: &Run) -> SavedRun {
    let now = run.timeline.reopening_moment();
    let open = SavedBranch {
        recording: run.timeline.player().recording().clone(),
        end: run.timeline.latest().max(now.at),
        now,
        origin: run.timeline.player().origin(),
        waiting: capture_queue(run.commands.queue()),
    };
    SavedRun {
        open,
        branches: capture_branches(&run.branches),
        speed: Some(run.timeline.playback().stop),
        comments: run.demo.write() + &run.branches.unknown_comments,
    }
}

pub fn capture_branches(branches: &Branches) -> Vec<BranchEntry> {
    let mut entries = Vec::new();
    for branch in branches.all.iter() {
        let content = (branch.id != branches.open).then(|| SavedBranch {
            recording: (*branch.run).clone(),
            end: branch.latest,
            now: branch.now,
            origin: branch.origin.clone(),
            waiting: capture_queue(&branch.queue),
        });
        let Branch { id, left: parent, is_what_if, .. } = *branch;
        entries.push(BranchEntry { id, name: branch.name.clone(), parent, is_what_if, content });
    }
    entries
}

pub fn capture_queue(queue: &Queue) -> Vec<WaitingCommand> {
    let commands = queue.commands().cloned();
    commands
        .map(|it| WaitingCommand { statement: it.statement, line: it.line, entered_at: it.entered_at })
        .collect()
}

/// Returns the branches of a stored run, with the comments that the page only has to keep.
pub(crate) fn restore_branches(run: &SavedRun) -> Branches {
    let mut all: Vec<Branch> = Vec::new();
    for entry in &run.branches {
        let content = entry.content.as_ref().unwrap_or(&run.open);
        all.push(Branch {
            id: entry.id,
            name: unique_name(all.iter(), &entry.name),
            left: entry.parent,
            run: Rc::new(content.recording.clone()),
            now: content.now,
            latest: content.end,
            origin: content.origin.clone(),
            console: Rc::default(),
            queue: restore_queue(content),
            is_what_if: entry.is_what_if,
        });
    }
    let mut unknown_comments = String::new();
    for line in run.comments.lines() {
        if ![MARK_COMMENT, NO_ENDING_COMMENT, unsent::PREFIX].iter().any(|start| line.starts_with(start)) {
            unknown_comments.extend([line, "\n"]);
        }
    }
    Branches { all: Rc::new(all), open: run.open_id(), unknown_comments, ..Branches::default() }
}

pub(crate) fn restore_queue(branch: &SavedBranch) -> Queue {
    let mut queue = Queue::default();
    queue.reopened_at = Some(branch.end);
    for WaitingCommand { statement, line, entered_at } in branch.waiting.iter().cloned() {
        queue.push(statement, line, entered_at);
    }
    queue
}

/// Parses the text of a stored run or a file.
///
/// # Errors
/// As for [`SavedRun::from_file`].
pub fn read(text: &str) -> Result<SavedRun, LoadError> {
    let mut run = SavedRun::from_file(text)?;
    // The comment has a hash of the last line as it was stored. Converting an old run may have changed that line.
    let stored = text.lines().rev().find_map(|line| line.strip_prefix("at ")?.split_once(' '));
    if let Some(((_, stored), converted)) = stored.zip(hash_last_line(&run.open.recording)) {
        let comment = |hash: TextHash| format!("{NO_ENDING_COMMENT}{hash}\n");
        run.comments = run.comments.replace(&comment(hash_text(stored)), &comment(converted));
    }
    Ok(run)
}

/// Hashes [what a visitor has made](saved::list_content) of a saved run.
pub(crate) fn hash_content(text: &str) -> TextHash {
    hash_text(&saved::list_content(text))
}

/// Returns whether two saved runs have the same content, also if only one of them has been converted from the old meanings.
pub(crate) fn is_copy_of(one: &str, other: &str) -> bool {
    let convert = |text: &str| Some(hash_content(&SavedRun { speed: Some(0), ..read(text).ok()? }.to_file()));
    hash_content(one) == hash_content(other)
        || Meanings::of_script(one) != Meanings::of_script(other)
            && convert(one).is_some_and(|run| Some(run) == convert(other))
}
