//! Stores a statement's [line](CommandLine) in a comment after that statement. So nobody who edits the file can part the
//! two, and a release that doesn't know the comment drops it.
//!
//! ```text
//! at 862ms/0 kill S4 # typed waited=12ms text="crash s4, s5"
//! at 862ms/1 kill S5 # typed continues
//! ```

use crate::raft::Micros;
use crate::recording::{Author, CommandLine, Timed};
use crate::script::list_comment_words;
use crate::store::duration;
use crate::store::text::quoted;

const AUTHORS: [Author; 4] = [Author::Script, Author::Typed, Author::Pressed, Author::Page];

fn name_author(author: Author) -> &'static str {
    match author {
        Author::Script => "script",
        Author::Typed => "typed",
        Author::Pressed => "pressed",
        Author::Page => "page",
    }
}

/// Returns whether a statement's line is worth a comment.
pub(super) fn is_stored(act: &Timed) -> bool {
    act.line != CommandLine::default()
}

/// Returns what follows a recorded statement in its line of the script.
pub(super) fn write_after(act: &Timed) -> String {
    if is_stored(act) { write(&act.line) } else { String::new() }
}

/// Returns a line's comment, with the space before it.
pub(super) fn write(CommandLine { author, text, waited, continues }: &CommandLine) -> String {
    let mut comment = format!(" # {}", name_author(*author));
    if *continues {
        comment += " continues";
    }
    if waited.0 > 0 {
        comment += &format!(" waited={}", duration::print(waited.0));
    }
    if let Some(text) = text {
        comment += &format!(" text={}", quoted(text.as_bytes()));
    }
    comment
}

/// Reads the comment at the end of a script's line. Any other comment, or none, gives the default line.
pub(in crate::recording) fn read(script_line: &str) -> CommandLine {
    parse(&list_comment_words(script_line)).unwrap_or_default()
}

fn parse(words: &[String]) -> Option<CommandLine> {
    let (name, rest) = words.split_first()?;
    let author = AUTHORS.into_iter().find(|author| name_author(*author) == name)?;
    let mut line = CommandLine { author, ..CommandLine::default() };
    for word in rest {
        match word.split_once('=') {
            Some(("text", text)) => line.text = Some(text.into()),
            Some(("waited", time)) => line.waited = Micros(duration::parse(time)?),
            None if word == "continues" => line.continues = true,
            Some(_) | None => return None,
        }
    }
    Some(line)
}
