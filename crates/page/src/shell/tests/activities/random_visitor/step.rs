//! The steps of a visit. Each is one line of text, such as `palette Remove S3 from the cluster`.

use std::fmt;

use crate::script::{Line, parse_line};
use crate::sim::statement::Statement;

/// How the visitor acts. The step's text says on what.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// Begins the visit at an address, with an empty storage.
    Open,
    /// Like `Open`, in an article's embed.
    Embed,
    /// Presses the button with this label.
    Press,
    /// Chooses an item in the menu of a server, link or message.
    Menu,
    Palette,
    /// Presses the shortcut of the action with this name.
    Key,
    /// Types into the command field, without Enter.
    Type,
    /// Types a line into the command field, and presses Enter.
    Enter,
    Paste,
    /// Lets this number of frames pass.
    Frames,
    /// Follows a link to an address.
    Link,
    Back,
    Forward,
    Reload,
    /// Lets the reply with this name arrive.
    Deliver,
    /// Lets the request for this reply fail.
    Fail,
    /// Changes the storage or the window.
    Browser,
}

impl Verb {
    const ALL: [Verb; 17] = {
        use Verb::*;
        [
            Open, Embed, Press, Menu, Palette, Key, Type, Enter, Paste, Frames, Link, Back, Forward, Reload,
            Deliver, Fail, Browser,
        ]
    };

    pub fn name(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    /// Returns whether the page has offered the step. A shortcut or a typed line is the visitor's own idea.
    pub fn is_offered(self) -> bool {
        matches!(self, Verb::Press | Verb::Menu | Verb::Palette)
    }

    pub fn is_typed(self) -> bool {
        matches!(self, Verb::Enter | Verb::Paste)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub verb: Verb,
    pub text: String,
}

impl Step {
    pub fn new(verb: Verb, text: impl Into<String>) -> Step {
        Step { verb, text: text.into() }
    }

    /// Parses one step from each line that isn't empty.
    pub fn parse_all(lines: &str) -> Vec<Step> {
        let mut steps = Vec::new();
        for line in lines.lines().filter(|line| !line.is_empty()) {
            let (name, text) = line.split_once(' ').unwrap_or((line, ""));
            let verb = Verb::ALL.into_iter().find(|verb| verb.name() == name);
            steps.push(Step::new(
                verb.unwrap_or_else(|| panic!("`{line}` is no step")),
                text.replace("\\n", "\n"),
            ));
        }
        steps
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(format!("{} {}", self.verb.name(), self.text.replace('\n', "\\n")).trim_end())
    }
}

/// What a step is meant to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Aim {
    Command,
    /// Sends a text that is no command.
    Mistake,
    /// Changes the text in the command field.
    Edit,
    /// Cancels a waiting command, or sends it before its turn.
    Queue,
    PlayOrPause,
    Seek,
    Skip,
    Undo,
    Redo,
    Branch,
    Search,
    /// Opens another run or activity.
    Open,
    Leave,
    /// Goes on in a lesson, a story, a script, a puzzle or a round.
    Proceed,
    /// Changes only what is shown, such as a tool or the selection.
    Look,
    Wait,
    Link,
    /// The browser's Back or Forward.
    History,
    Reload,
    Reply,
    FailedReply,
    Browser,
}

impl Aim {
    pub const ALL: [Aim; 22] = {
        use Aim::*;
        [
            Command,
            Mistake,
            Edit,
            Queue,
            PlayOrPause,
            Seek,
            Skip,
            Undo,
            Redo,
            Branch,
            Search,
            Open,
            Leave,
            Proceed,
            Look,
            Wait,
            Link,
            History,
            Reload,
            Reply,
            FailedReply,
            Browser,
        ]
    };
}

/// An action with its statements, which only [`Aim::Command`] has.
#[derive(Clone, Debug)]
pub struct Intent {
    pub action: Aim,
    pub statements: Vec<Statement>,
}

impl From<Aim> for Intent {
    fn from(action: Aim) -> Intent {
        Intent { action, statements: Vec::new() }
    }
}

impl Intent {
    /// Returns the intent of a control with these statements. One without any only says what to select first.
    pub fn of_statements(statements: Vec<Statement>) -> Intent {
        Intent { action: if statements.is_empty() { Aim::Look } else { Aim::Command }, statements }
    }

    /// Returns the intent of lines in the script language. A line that is no statement decides for all.
    pub fn of_lines(text: &str) -> Intent {
        let mut statements = Vec::new();
        for line in text.lines() {
            match parse_line(line) {
                Ok(Some(Line::Act(statement))) => statements.push(statement),
                Ok(Some(Line::Cluster(_) | Line::Seed(_))) => return Aim::Open.into(),
                Ok(Some(Line::Run(_) | Line::RunUntil { .. } | Line::Step(_) | Line::At { .. })) => {
                    return Aim::Seek.into();
                }
                Ok(_) => return Aim::Look.into(),
                Err(_) => return Aim::Mistake.into(),
            }
        }
        Intent::of_statements(statements)
    }
}

/// Writes a statement as a visitor would type it. The page chooses a request's client and server.
pub fn spell(statement: &Statement) -> String {
    match statement {
        Statement::Ask { operation, .. } => operation.command.to_string(),
        other => other.to_string(),
    }
}

/// Returns the first word of a statement, such as `kill` or `SET`.
pub fn first_word(statement: &Statement) -> String {
    spell(statement).split(' ').next().unwrap_or_default().into()
}
