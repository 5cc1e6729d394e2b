//! The one value that describes the page's layout, and the names of its tools and dialogs.

use crate::words::language::{Phrase, phrase};

/// What the frame shows. The page's regions and the classes that the stylesheets read both follow from this value.
///
/// It never depends on the length of a text, so no text can move a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    pub surface: SurfaceKind,
    pub picture: Picture,
    /// Who speaks in the guide; `None` if there is no guide.
    pub narrator: Option<Narrator>,
    pub tool: Option<Tool>,
    pub overlay: Option<Overlay>,
}

impl Layout {
    /// Returns whether *Data* and *Commands* each have a cell, if the window has room for three columns.
    pub fn has_commands_cell(self) -> bool {
        let has_own_column =
            matches!(self.narrator, Some(Narrator::Lesson | Narrator::Puzzle | Narrator::Case));
        self.surface == SurfaceKind::Page && !has_own_column
    }
}

/// Where the frame is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SurfaceKind {
    Page,
    Presenting,
    Embedded,
}

/// What the picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    /// The ring and the logs. A small screen with an open tool shows only the ring.
    Ring,
    /// The same, but that small screen shows only the logs.
    Logs,
    History,
    /// The clients' chart.
    Chart,
    /// The table of a log puzzle, or a case of *Be a server*.
    Puzzle,
}

impl Picture {
    /// Returns whether it shows the run over time, and so takes the room of the ring, the logs and the data.
    pub fn is_over_time(self) -> bool {
        matches!(self, Picture::History | Picture::Chart)
    }
}

/// The kind of narration in the guide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Narrator {
    /// Free play, which has no guide. The line under the headline explains the last action.
    Card,
    /// A scenario, a situation or a run with notes.
    Notes,
    Script,
    /// A lesson or a challenge.
    Lesson,
    Puzzle,
    /// A case of *Be a server* or a rule to write, which fills the stage with its own words and needs no guide.
    Case,
}

/// Declares [`Tool`] from one row for each tool: its id, its name and its description.
macro_rules! tools {
    ($($tool:ident: $id:literal, $name:expr, $description:expr;)*) => {
        /// A tool at the side of the picture. At most one is open.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Tool {
            $($tool),*
        }

        impl Tool {
            /// All tools, in the order in which they are offered.
            pub const ALL: [Tool; [$($id),*].len()] = [$(Tool::$tool),*];

            /// Returns the name in bookmarks, and the value of the attribute `data-tool`.
            pub fn id(self) -> &'static str {
                match self {
                    $(Tool::$tool => $id),*
                }
            }

            pub fn name(self) -> &'static str {
                match self {
                    $(Tool::$tool => $name),*
                }
                .text()
            }

            /// Returns what the menu says about the tool.
            pub fn describe(self) -> Phrase {
                match self {
                    $(Tool::$tool => $description),*
                }
            }
        }
    };
}

tools! {
    Commands: "commands", phrase!("rail.commands"), phrase!("main_menu.commands");
    Inside: "inside", phrase!("tool.inside"), phrase!("main_menu.inside");
    Why: "why", phrase!("stage.why"), phrase!("main_menu.why");
    Events: "events", phrase!("rail.events"), phrase!("main_menu.events");
    Settings: "settings", phrase!("rail.settings"), phrase!("main_menu.settings");
    Rules: "rules", phrase!("rail.rules"), phrase!("main_menu.rules");
    Figures: "figures", phrase!("rail.figures"), phrase!("main_menu.figures");
    Branches: "branches", phrase!("dialog.branches"), phrase!("main_menu.branches");
    Editor: "editor", phrase!("editor.title"), phrase!("main_menu.editor");
    Data: "data", phrase!("data.title"), phrase!("main_menu.data");
    Legend: "legend", phrase!("dock.legend"), phrase!("main_menu.legend");
}

/// A part of a tool that is drawn only on request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// All of a server's state, or all of a message's fields and bytes.
    More,
    Health,
    Clients,
    /// The events that the History has in sight.
    InSight,
    Faults,
    AllSettings,
    NewRun,
    /// The transcript of *Commands*, which a phone shows only on request.
    Transcript,
}

impl Section {
    pub fn tool(self) -> Tool {
        match self {
            Section::Transcript => Tool::Commands,
            Section::More => Tool::Inside,
            Section::Health => Tool::Why,
            Section::Clients | Section::InSight => Tool::Events,
            Section::Faults | Section::AllSettings | Section::NewRun => Tool::Settings,
        }
    }
}

/// A modal dialog. At most one is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    Library(LibraryTab),
    Share,
    Search,
    Menu,
    /// Two branches side by side. They take the whole window.
    Comparison,
}

/// A tab of the library.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LibraryTab {
    #[default]
    Scenarios,
    Lessons,
    Challenges,
    Practice,
    /// The page *Figure 2*, with the position of its marked row. It takes the place of the tabs.
    Figure2(Option<u8>),
    Runs,
    Teaching,
    /// The prepared lectures and the visitor's own, for the presenter view. It takes the place of the tabs.
    Lectures,
}
