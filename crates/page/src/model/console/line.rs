//! A line of the console's transcript, kept consistent with the playhead.
//!
//! After seeking back, later statements are marked as not yet run, and answers show their status at that
//! time.

use std::fmt;
use std::rc::Rc;

use crate::base::clock;
use crate::model::console::ConsoleState;
use crate::model::console::answer::RequestStatus;
use crate::raft::Time;
use crate::recording::Frame;
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::words::language::phrase;

/// A transcript line and its position in the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub at: Time,
    /// The latest event after the line was run.
    pub event: EventId,
    /// Whether the line is after the playhead.
    pub later: bool,
    /// Whether the line was undone by a change earlier in the run.
    pub undone: bool,
    pub words: LineContent,
}

/// The content of a transcript line.
#[derive(Clone, Debug, PartialEq)]
pub enum LineContent {
    /// A typed statement, with the position of its error if it has one.
    Typed {
        text: String,
        fault: Option<ErrorSpan>,
    },
    /// A typed page command, which does not affect the run.
    Asked(String),
    /// A statement issued by a button or gesture.
    Clicked(String),
    /// The status of a client's request. `whose` is `None` for a change of members, and once its run has been
    /// closed.
    Answer {
        /// The request's client and sequence number.
        whose: Option<(ClientId, u64)>,
        /// The answer or progress to display.
        said: RequestStatus,
    },
    /// The reason why a statement was refused.
    Refused(String),
    /// An error message, for example about invalid syntax.
    Error(String),
    Help(String),
    /// An informational message.
    Remark(String),
}

/// The position of an error in a typed line, in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorSpan {
    /// The first column is 1.
    pub column: usize,
    pub length: usize,
}

impl Line {
    /// Returns whether the line comes after the given time or event. Lines with no effect on the run never
    /// do.
    pub fn is_after(&self, now: Time, event: EventId) -> bool {
        let did_nothing = matches!(
            self.words,
            LineContent::Asked(_) | LineContent::Error(_) | LineContent::Typed { fault: Some(_), .. }
        );
        !did_nothing && (self.at > now || self.event > event)
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let undone = if self.undone { "# undone: " } else { "" };
        write!(f, "{undone}")?;
        match &self.words {
            LineContent::Typed { text, fault: None } | LineContent::Asked(text) => f.write_str(text),
            LineContent::Typed { text, fault: Some(ErrorSpan { column, length }) } => {
                write!(f, "{text}\n{}{}", " ".repeat(column - 1), "^".repeat((*length).max(1)))
            }
            LineContent::Clicked(text) => {
                write!(f, "{} {text}", phrase!("reply.at", time = clock::milliseconds(self.at)))
            }
            LineContent::Answer { said, .. } => write!(f, "{}  {}", said.answer, said.more),
            LineContent::Help(text) => f.write_str(text),
            LineContent::Refused(text) | LineContent::Error(text) | LineContent::Remark(text) => {
                f.write_str(text)
            }
        }
    }
}

/// Updates the transcript for the playhead's position. Leaves the `Rc` untouched if nothing has changed.
pub fn sync(console: &mut Rc<ConsoleState>, frame: &Frame, now: Time) {
    let event = frame.event.as_ref().map_or(EventId(0), |event| event.id);
    let updates: Vec<(usize, bool, Option<RequestStatus>)> = console
        .lines
        .iter()
        .enumerate()
        .filter_map(|(index, line)| {
            let later = !line.undone && line.is_after(now, event);
            let said = match &line.words {
                LineContent::Answer { whose: Some((client, sequence)), said } if !line.undone && !later => {
                    said.changed_status(&frame.cluster, *client, *sequence)
                }
                LineContent::Answer { whose: None, said } if !line.undone && !later => {
                    said.changed_outcome(&frame.cluster)
                }
                _ => None,
            };
            (later != line.later || said.is_some()).then_some((index, later, said))
        })
        .collect();
    if updates.is_empty() && console.event == event {
        return;
    }
    let console = Rc::make_mut(console);
    console.event = event;
    for (index, later, new) in updates {
        console.lines[index].later = later;
        if let (LineContent::Answer { said, .. }, Some(new)) = (&mut console.lines[index].words, new) {
            *said = new;
        }
    }
}
