//! How a statement came into a run: who made it, how it was spelt, and when it was entered.

use super::text::list_comment_words;
use crate::raft::Micros;
use crate::store::duration;
use crate::store::text::quoted;

/// The line by which a statement was entered.
///
/// Each recorded statement has one, so whatever copies, cuts or edits a recording keeps the lines in step. A line never
/// changes how a run plays. The default is the line of a statement of which nothing more is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandLine {
    pub author: Author,
    /// The text as it was entered; `None` if that is how the statement is printed anyway.
    pub text: Option<String>,
    /// How long the line waited for its turn before the statement ran.
    pub waited: Micros,
    /// `None` if the line ran at once, or was stored by a release that didn't note its turn.
    pub turn: Option<Turn>,
    /// Whether the statement belongs to the line of the statement before it, as the second of `kill S4 S5` does. The
    /// line's first statement has its text.
    pub continues: bool,
}

/// Where a line that had to wait was entered among the other lines of the same microsecond.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The number of statements that had run in that microsecond. Captions don't count, because they can be added later.
    pub after: u32,
    /// A number that is higher for each line that joins the queue.
    pub number: u32,
}

/// Who made a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Author {
    /// A script, a story or a search. Also the author of all lines in a run that was stored without them.
    #[default]
    Script,
    /// The visitor, by typing or pasting.
    Typed,
    /// The visitor, with a button, a key or a gesture.
    Pressed,
    /// The page itself, as when it switches a removed server off.
    Page,
}

impl CommandLine {
    /// Creates a line that has the usual spelling, and hasn't waited.
    pub fn by(author: Author) -> CommandLine {
        CommandLine { author, ..CommandLine::default() }
    }

    /// Returns the comment that stores this line, with the space before it.
    pub(crate) fn write_comment(&self) -> String {
        let CommandLine { author, text, waited, turn, continues } = self;
        let mut comment = format!(" # {}", author.name());
        if *continues {
            comment += " continues";
        }
        if waited.0 > 0 {
            comment += &format!(" waited={}", duration::print(waited.0));
        }
        if let Some(Turn { after, number }) = turn {
            comment += &format!(" turn={after}/{number}");
        }
        if let Some(text) = text {
            comment += &format!(" text={}", quoted(text.as_bytes()));
        }
        comment
    }

    /// Reads the comment at the end of a script's line. Any other comment, or none, gives the default line.
    pub(crate) fn read_comment(script_line: &str) -> CommandLine {
        parse(&list_comment_words(script_line)).unwrap_or_default()
    }
}

impl Author {
    const ALL: [Author; 4] = [Author::Script, Author::Typed, Author::Pressed, Author::Page];

    fn name(self) -> &'static str {
        match self {
            Author::Script => "script",
            Author::Typed => "typed",
            Author::Pressed => "pressed",
            Author::Page => "page",
        }
    }
}

fn parse(words: &[String]) -> Option<CommandLine> {
    let (name, rest) = words.split_first()?;
    let mut line = CommandLine::by(Author::ALL.into_iter().find(|author| author.name() == name)?);
    for word in rest {
        match word.split_once('=') {
            Some(("text", text)) => line.text = Some(text.into()),
            Some(("waited", time)) => line.waited = Micros(duration::parse(time)?),
            Some(("turn", turn)) => {
                let (after, number) = turn.split_once('/')?;
                line.turn = Some(Turn { after: after.parse().ok()?, number: number.parse().ok()? });
            }
            None if word == "continues" => line.continues = true,
            Some(_) | None => return None,
        }
    }
    Some(line)
}
