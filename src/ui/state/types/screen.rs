//! The state of the layout and the theme.

use crate::lesson::view::View;
use crate::ui::base::selection::Selection;
use crate::ui::state::types::panes::{Pane, Panes};

/// Which panes and dialogs are open, and how the page looks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Screen {
    /// The user's preferences.
    pub look: Preferences,
    /// Whether the system uses a dark theme.
    pub dark_system: bool,
    /// The left rail's tab.
    pub rail: Rail,
    /// Whether both side panes are hidden.
    pub folded: bool,
    /// Whether the presenter view is on.
    pub present: bool,
    /// Whether the page is embedded in another page.
    pub embedded: bool,
    /// The panel under the ring on a phone.
    pub panel: Panel,
    pub dialog: Option<Dialog>,
    /// Whether servers are being put into groups, for a partition.
    pub parting: bool,
    /// The panes that the visitor opened.
    pub open: Panes,
    /// While presenting, the panes that come back afterwards.
    pub(crate) open_before_presenting: Panes,
    /// The server or link whose menu shows all its actions; `None` if no menu does.
    pub(crate) expanded_menu: Option<Selection>,
    /// The view that the open lesson chose last; `None` outside lessons.
    pub(crate) lesson_view: Option<View>,
    /// Whether an embedded page has loaded the code for its strip of the whole run.
    pub(crate) has_strip: bool,
    /// Whether the visitor has chosen the paper's words. It is saved between visits.
    pub(crate) wants_paper_words: bool,
    /// Whether the visitor has switched them off in a lesson that chose them.
    pub(crate) overrules_lessons: bool,
    /// The fragment of the last address that was no lesson, scenario or puzzle.
    pub(crate) home_fragment: String,
    /// `None` if the visit began in the open lesson or scenario.
    pub(crate) home: Option<Home>,
    /// The site's languages; empty until the palette has been opened.
    pub(crate) languages: Vec<LanguageChoice>,
}

/// What the page showed before the visitor opened a lesson or a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Home {
    pub rail: Rail,
    pub panel: Panel,
    pub has_rail: bool,
    pub is_presenting: bool,
    /// Whether the run had changes that are worth saving.
    pub has_own_run: bool,
}

/// A language of the site.
#[doc(hidden)] // internal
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

/// The tabs of the left rail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rail {
    /// Lessons and challenges.
    Learn,
    Console,
    Events,
    Faults,
    Settings,
    /// Charts of the run's measurements.
    Figures,
    /// Switches that turn Raft's rules off.
    Rules,
    /// The clients' operations.
    Clients,
}

/// What a phone shows under the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The logs.
    Logs,
    /// The History, which is shown instead of the ring and the logs.
    History,
    /// The inspector.
    Server,
    /// The left rail.
    Rail,
    /// The left rail's Learn tab.
    Learn,
    /// The legend of the symbols.
    Legend,
}

/// The modal dialogs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// The list of shortcuts.
    Keys,
    /// The user's preferences.
    Look,
    /// The saved runs.
    Runs,
    Palette,
    NewRun,
    /// Saves a view as a picture.
    Picture,
    About,
    Branches,
    /// Compares two runs.
    Beside,
    Share,
    /// All scenarios.
    Scenarios,
    /// Term, leader, majority and the guarantees that are checked.
    Health,
    /// The short answer to *Why?*.
    Why,
    /// The header's overflow menu on a phone.
    Menu,
}

impl Screen {
    pub(crate) fn new(look: Preferences, dark_system: bool) -> Screen {
        Screen {
            look,
            dark_system,
            rail: Rail::Console,
            folded: false,
            present: false,
            embedded: false,
            panel: Panel::Logs,
            dialog: None,
            parting: false,
            open: Panes::default(),
            open_before_presenting: Panes::default(),
            expanded_menu: None,
            lesson_view: None,
            has_strip: false,
            wants_paper_words: false,
            overrules_lessons: false,
            home_fragment: String::new(),
            home: None,
            languages: Vec::new(),
        }
    }

    /// Opens the left rail at a tab.
    pub(crate) fn show_rail(&mut self, tab: Rail) {
        self.panel = if tab == Rail::Learn { Panel::Learn } else { Panel::Rail };
        (self.rail, self.folded) = (tab, false);
        self.open.set(Pane::Console, true);
    }

    /// Closes the inspector, so that the text under the ring is visible when a scenario or a situation opens. The
    /// inspector has nothing to show for the new run yet.
    pub(crate) fn make_room_for_text(&mut self) {
        if self.panel != Panel::History {
            self.panel = Panel::Logs;
        }
        self.open.set(Pane::Inspector, false);
    }

    /// Starts or ends the presenter view. Starting it closes all panes except that of an open lesson, and ending it
    /// restores them. An open History stays open, because it is a view of the run, like the ring.
    pub(crate) fn set_presenting(&mut self, present: bool) {
        let is_learning = self.rail == Rail::Learn && self.open.has(Pane::Console);
        let has_history = self.open.has(Pane::History);
        match (self.present, present) {
            (false, true) => self.open_before_presenting = std::mem::take(&mut self.open),
            (true, false) => self.open = self.open_before_presenting,
            (false, false) | (true, true) => return,
        }
        self.open.set(Pane::History, has_history);
        (self.present, self.panel) = (present, Panel::Logs);
        if is_learning {
            self.show_rail(Rail::Learn);
        }
    }

    /// Returns the panes to reopen at the next visit. A lesson's pane is left out, because its URL opens it, and
    /// so is the History, because a visit begins with the ring.
    pub(crate) fn panes_to_save(&self) -> Panes {
        let mut panes = if self.present { self.open_before_presenting } else { self.open };
        panes.set(Pane::Console, panes.has(Pane::Console) && self.rail != Rail::Learn);
        panes.set(Pane::History, false);
        panes
    }

    /// Returns whether the dark theme applies. The presenter view ignores the system's theme, because dark
    /// pages project badly in a lit room.
    pub fn is_dark(&self) -> bool {
        match self.look.theme {
            Theme::System => self.dark_system && !self.present,
            theme => theme == Theme::Dark,
        }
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

impl Panel {
    /// Returns the name used in the DOM.
    pub fn name(self) -> &'static str {
        match self {
            Panel::Logs => "logs",
            Panel::History => "history",
            Panel::Server => "server",
            Panel::Rail => "rail",
            Panel::Learn => "learn",
            Panel::Legend => "legend",
        }
    }

    /// Returns the pane that shows the same on a large screen; `None` for the logs, which are always there.
    pub(crate) fn pane(self) -> Option<Pane> {
        match self {
            Panel::Logs => None,
            Panel::History => Some(Pane::History),
            Panel::Server => Some(Pane::Inspector),
            Panel::Rail | Panel::Learn => Some(Pane::Console),
            Panel::Legend => Some(Pane::Legend),
        }
    }

    /// Returns the panel that shows a pane on a phone.
    pub(crate) fn of(pane: Pane) -> Panel {
        match pane {
            Pane::Console => Panel::Rail,
            Pane::History => Panel::History,
            Pane::Inspector => Panel::Server,
            Pane::Legend => Panel::Legend,
        }
    }
}
