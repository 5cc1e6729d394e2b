//! The state of the layout and the theme.

use crate::base::selection::Selection;
use crate::features::commands::console::state::ConsoleState;
use crate::features::script::state::ScriptDraft;
use crate::features::search::state::Palette;
use crate::features::share::state::Sharing;
use crate::lesson::view::View;
use crate::model::layout::{LibraryTab, Overlay, Section, Tool};
use crate::model::notice::Notice;
use crate::model::panes::{Pane, Panes};
use crate::model::surface::Surface;
use std::rc::Rc;

/// What a place shows around its activity: the open tool and dialog with their state, and the notice.
#[derive(Clone, Default)]
pub struct Screen {
    pub notice: Option<Notice>,
    /// The outcome of the latest action in a dialog.
    pub status: String,
    /// The outcome of saving or opening a backup.
    pub backup_status: String,
    /// Whether the open run could only be saved as a file when the dialog opened.
    pub is_run_too_large: bool,
    pub palette: Rc<Palette>,
    pub sharing: Sharing,
    /// The latest file that didn't open, as the visitor has corrected it so far.
    pub script_draft: Option<ScriptDraft>,

    /// The command field.
    pub field: Rc<ConsoleState>,
    /// Whether the library opens with *Set homework* unfolded.
    pub shows_homework_form: bool,
    /// The open explanation: `glossary` or `misconceptions`, and the entry's name.
    pub aside: Option<(&'static str, String)>,
    /// A name among the locks of this place's link that is no lock.
    pub unknown_lock: Option<String>,
    /// Whether a clicker's key has blanked the presenter view.
    pub is_blank: bool,
    /// Whether the open tool is hidden.
    pub folded: bool,
    pub dialog: Option<Dialog>,
    /// Whether servers are being put into groups, for a partition.
    pub parting: bool,
    /// The panes that the visitor opened.
    pub open: Panes,
    tool: Option<Tool>,
    /// The part of the tool that was asked for; `None` for its main part.
    section: Option<Section>,
    /// The library's tab while `dialog` is `Dialog::Scenarios`.
    library_tab: LibraryTab,
    /// While presenting, the tool that comes back afterwards.
    tool_before_presenting: Option<Tool>,
    /// Whether a small screen shows the logs beside a tool, rather than the ring.
    pub prefers_logs: bool,
    /// Whether the selection's menu has given way to a tool.
    pub hides_menu: bool,
    /// The server or link whose menu shows all its actions; `None` if no menu does.
    pub expanded_menu: Option<Selection>,
    /// The view that the open lesson chose last; `None` outside lessons.
    pub lesson_view: Option<View>,
    /// Whether the open story names the clients' chart as the subject of its present stop.
    pub is_chart_subject: bool,
}

/// A language of the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LanguageChoice {
    pub code: String,
    /// The language's name in that language, such as "Español".
    pub name: String,
    /// The language's name in the page's current language and in English.
    pub other_names: String,
}

/// The user's preferences, which are saved between visits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preferences {
    /// Light or dark.
    pub theme: Theme,
    /// Whether single-letter shortcuts are enabled. They get in the way of speech input.
    pub letters: bool,
}

impl Default for Preferences {
    fn default() -> Preferences {
        Preferences { theme: Theme::System, letters: true }
    }
}

/// Light or dark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Use the system's theme.
    #[default]
    System,
    Light,
    Dark,
}

/// The size of the text in the presenter view, where the browser's zoom has little effect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TextSize {
    #[default]
    Normal,
    Large,
    Largest,
}

impl TextSize {
    /// Returns the factor by which text grows. `styles/grid.css` has the same values.
    pub fn scale(self) -> f64 {
        match self {
            TextSize::Normal => 1.0,
            TextSize::Large => 1.15,
            TextSize::Largest => 1.3,
        }
    }
}

/// The modal dialogs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The list of shortcuts.
    Keys,
    /// The user's preferences.
    Preferences,
    /// The saved runs.
    Runs,
    Palette,
    NewRun,
    /// Saves a view as a picture.
    Picture,
    About,
    /// The menu, which says whether the page works without a network.
    Offline,
    Branches,
    /// Compares two runs.
    Comparison,
    Share,
    /// All scenarios.
    Scenarios,
    /// Term, leader, majority and the guarantees that are checked.
    Health,
    /// The header's overflow menu on a phone.
    Menu,
}

impl Screen {
    pub fn tool(&self) -> Option<Tool> {
        self.tool.filter(|_| !self.folded)
    }

    pub fn section(&self) -> Option<Section> {
        self.section
    }

    /// Opens a tool in place of any other tool or dialog.
    pub(crate) fn open_tool(&mut self, tool: Tool) {
        self.tool = Some(tool);
        self.section = None;
        self.folded = false;
        self.dialog = None;
        self.hides_menu = true;
    }

    pub(crate) fn open_section(&mut self, section: Section) {
        self.open_tool(section.tool());
        self.section = Some(section);
    }

    pub(crate) fn close_tool(&mut self) {
        self.tool = None;
        self.section = None;
        self.dialog = self.overlay().and(self.dialog);
    }

    /// Closes the open tool only if it is this one.
    pub(crate) fn close_if_open(&mut self, tool: Tool) {
        if self.tool == Some(tool) {
            self.close_tool();
        }
    }

    /// Returns the open dialog. Some values of `dialog` name a tool instead.
    pub fn overlay(&self) -> Option<Overlay> {
        match self.dialog? {
            Dialog::Scenarios => Some(Overlay::Library(self.library_tab)),
            Dialog::Runs => Some(Overlay::Library(LibraryTab::Runs)),
            Dialog::Share | Dialog::Picture => Some(Overlay::Share),
            Dialog::Palette | Dialog::Keys => Some(Overlay::Search),
            Dialog::Menu | Dialog::Preferences | Dialog::About | Dialog::Offline => Some(Overlay::Menu),
            Dialog::Comparison => Some(Overlay::Comparison),
            Dialog::NewRun | Dialog::Branches | Dialog::Health => None,
        }
    }

    /// Returns the library's open tab; `None` if the library is closed.
    pub fn library_tab(&self) -> Option<LibraryTab> {
        if let Some(Overlay::Library(library_tab)) = self.overlay() { Some(library_tab) } else { None }
    }

    pub fn open_library(&mut self, library_tab: LibraryTab) {
        self.library_tab = library_tab;
        self.dialog = Some(if library_tab == LibraryTab::Runs { Dialog::Runs } else { Dialog::Scenarios });
    }

    pub(crate) fn close_library(&mut self) {
        if self.library_tab().is_some() {
            self.dialog = None;
        }
    }

    /// Closes the tool and the dialog, so that a new lesson, scenario or situation begins in full sight.
    pub(crate) fn make_room_for_text(&mut self) {
        self.close_tool();
        self.dialog = None;
    }

    /// Starts or ends the presenter view. Starting it closes the tool, and ending it restores that tool. *Inside*
    /// stays open, because it is made for lectures.
    pub(crate) fn set_presenting(&mut self, surface: &mut Surface, present: bool) {
        if surface.is_presenting == present {
            return;
        }
        let before = std::mem::replace(&mut self.tool_before_presenting, self.tool.filter(|_| present));
        let close_up = self.tool.filter(|tool| *tool == Tool::Inside);
        self.close_tool();
        self.tool = close_up.or(before);
        surface.is_presenting = present;
    }

    /// Returns the tool to reopen at the next visit, as a set of panes. Only the tools of the time bar are remembered.
    pub fn panes_to_save(&self, surface: &Surface) -> Panes {
        let tool = if surface.is_presenting { self.tool_before_presenting } else { self.tool };
        let mut panes = Panes::default();
        for pane in Pane::ALL {
            panes.set(pane, tool.is_some() && pane.tool() == tool);
        }
        panes
    }
}

impl Theme {
    /// Returns the name used in the DOM and in storage.
    pub fn name(self) -> &'static str {
        match self {
            Theme::System => "system",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// Parses a theme's name. Unknown names give the system's theme.
    pub fn named(name: &str) -> Theme {
        [Theme::Light, Theme::Dark].into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}

impl TextSize {
    /// Returns the name used in the DOM and in storage.
    pub fn name(self) -> &'static str {
        match self {
            TextSize::Normal => "normal",
            TextSize::Large => "large",
            TextSize::Largest => "largest",
        }
    }

    /// Parses a size's name. Unknown names give the normal size.
    pub fn named(name: &str) -> TextSize {
        [TextSize::Large, TextSize::Largest].into_iter().find(|size| size.name() == name).unwrap_or_default()
    }

    pub fn larger(self) -> TextSize {
        if self == TextSize::Normal { TextSize::Large } else { TextSize::Largest }
    }

    pub fn smaller(self) -> TextSize {
        if self == TextSize::Largest { TextSize::Large } else { TextSize::Normal }
    }
}
