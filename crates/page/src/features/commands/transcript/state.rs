//! The transcript as the tool *Commands* shows it: commands with their answers, and what happened between them.
//!
//! It is derived from the open branch's recording, queue and output, by the parent module.

use std::rc::Rc;

use crate::features::commands::console::line::{ErrorSpan, LineContent};
use crate::model::action::Action;
use crate::raft::{Index, ServerId};
use crate::recording::Frame;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::timeline::target::SeekTarget;
use crate::words::join_sentences;

/// The transcript as of the playhead.
#[derive(Clone, Default)]
pub struct Transcript {
    /// The items, oldest first. Each `Rc` changes only with its content, so that views can compare pointers.
    pub items: Rc<Vec<Rc<Item>>>,
    /// The older commands whose answers have changed since the latest command, oldest change first.
    pub news: Vec<ItemKey>,
    /// The position of the first statement that was entered since the items were derived; `None` if none was.
    pub first_new_statement: Option<usize>,
    /// Whether the items have been copied since the last one was added.
    pub is_copied: bool,
    /// What a screen reader has yet to hear, oldest first.
    pub unspoken: Vec<String>,
    /// What the items were derived from; `None` before the first command.
    pub source: Option<(Rc<Frame>, Outline)>,
}

/// What decides which items a transcript has. While it stays the same, only open answers can change.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Outline {
    /// The recording's edition and the number of statements up to the playhead. Both are 0 for real servers, whose events
    /// are statements that no item lists.
    pub revision: u32,
    pub executed_statements: usize,
    pub first_listed: usize,
    /// The id that the console's next entry will get.
    pub next_entry: usize,
    /// The number of the console's entries up to the playhead.
    pub past_entries: usize,
    pub waiting_commands: usize,
    /// The number of those that had been entered at the playhead.
    pub entered_commands: usize,
    pub won_elections: usize,
    /// The event in which keys last expired; `None` if none has.
    pub latest_expiry: Option<u64>,
    /// Whether the field shows a mistake.
    pub has_mistake: bool,
    pub has_paper_words: bool,
    pub is_story: bool,
}

/// A command, or a line between commands.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub key: ItemKey,
    pub content: Content,
    /// Where the item happened, or the moment before its command ran; `None` if it hasn't, or in another branch.
    pub moment: Option<SeekTarget>,
    /// The event of its last statement; `None` unless it is recorded, and that event is in memory.
    pub event: Option<EventId>,
    pub is_later: bool,
    pub is_undone: bool,
}

/// The identity of an item while the transcript grows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ItemKey {
    /// The line that begins at this position of the recording.
    Recorded(usize),
    /// The place where that line was entered, if its answer is listed further down.
    Reference(usize),
    /// The console's entry with this id.
    Printed(usize),
    /// The elections after this event.
    Elections(EventId),
    /// The keys that expired from this entry on.
    Expiries(Index),
    /// The waiting command with this id.
    Waiting(usize),
    /// The count of the waiting commands that aren't listed.
    Unlisted,
    /// The count of the lines of a paste, by the id of its last waiting command.
    Paste(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    Command(Box<Answer>),
    /// A sentence about the cluster.
    Sentence(String),
    /// A line that is no part of an answer, such as help.
    Output(LineContent),
}

/// A command and what became of it. The field, the transcript and the screen reader all use these words.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The command as it was typed, or as it could have been.
    pub command: String,
    /// The position of a syntax error in `command`.
    pub fault: Option<ErrorSpan>,
    /// What a press did, such as `You crashed S4.`; `None` for a request and for a typed line.
    pub press: Option<String>,
    /// The outcome, such as `OK.`; empty while it is open. A hash has a line for each field.
    pub result: String,
    /// What follows the result, such as `Saved.`
    pub detail: String,
    /// Why a pending command is stuck; empty if nothing is known to be in its way.
    pub obstacle: String,
    /// The rows of a table, with the headings first; empty unless the answer is one.
    pub table: Vec<Vec<String>>,
    /// How long the command took, such as `52 ms`; empty unless it has succeeded and time has passed.
    pub took: String,
    /// The part of that time for which the page held the command back; empty if there is none.
    pub held: String,
    /// The client and the sequence number of a request.
    pub call: Option<(ClientId, u64)>,
    /// The server that got a request or a change.
    pub server: Option<ServerId>,
    /// The index of a write's entry; `None` if no log has it.
    pub entry: Option<Index>,
    pub is_typed: bool,
    /// Whether the outcome is still open.
    pub is_pending: bool,
    /// Whether it is pending, and no answer is on its way.
    pub is_stuck: bool,
    /// Whether it was refused, or had no effect and never will have.
    pub has_failed: bool,
    /// Whether the words can change although the outcome is known, as those of a watch do.
    pub can_change: bool,
    /// Whether the detail is an explanation that needs the room of all answers under the field.
    pub is_explained: bool,
    /// The label and the action of a button for the next step.
    pub offer: Option<(String, Action)>,
    /// The action of the button *Send now*; `None` unless the command is a request that waits.
    pub send_now: Option<Action>,
}

impl Answer {
    /// Returns the whole answer in one line, without the command.
    pub fn to_line(&self) -> String {
        let result = self.result.replace('\n', ", ");
        join_sentences([&result, &self.detail, &self.obstacle].into_iter().filter(|part| !part.is_empty()))
    }
}

impl Item {
    /// Returns the item's command and answer; `None` if the item is no command, or hasn't run at the playhead.
    pub fn answer(&self) -> Option<&Answer> {
        match &self.content {
            Content::Command(answer) if !self.is_later && !self.is_undone => Some(answer),
            Content::Command(_) | Content::Sentence(_) | Content::Output(_) => None,
        }
    }
}

impl Transcript {
    /// Returns the answer to the command with this key.
    pub fn find_answer(&self, key: ItemKey) -> Option<&Answer> {
        self.items.iter().rev().find(|item| item.key == key)?.answer()
    }

    /// Returns whether the answer to a typed command is on its way.
    pub fn awaits_answer(&self) -> bool {
        let mut answers = self.items.iter().filter_map(|item| item.answer());
        answers.any(|it| it.is_typed && it.is_pending && it.call.is_some() && !it.is_stuck)
    }

    /// Returns the transcript as plain text.
    pub(crate) fn to_text(&self) -> String {
        let mut text = String::new();
        for item in self.items.iter().filter(|item| !item.is_undone) {
            let lines = match &item.content {
                Content::Command(answer) => format!("> {}\n{}", answer.command, answer.to_line()),
                Content::Sentence(sentence) => format!("# {sentence}"),
                Content::Output(line) => line.to_string(),
            };
            text += lines.trim_end();
            text.push('\n');
        }
        text.replace(crate::store::shown::is_isolate, "")
    }
}
