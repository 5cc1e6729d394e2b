//! What is open and how it looks.

use crate::ui::state::types::panes::{Pane, Panes};

/// What is open and how it looks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Screen {
    /// What was chosen once and for all.
    pub look: Look,
    /// Whether the reader's system is dark.
    pub dark_system: bool,
    /// The left rail's tab.
    pub rail: Rail,
    /// Whether both sides are folded away.
    pub folded: bool,
    /// Whether a room looks on: larger, and without the sides.
    pub present: bool,
    /// Whether it stands in another page.
    pub embedded: bool,
    /// A phone shows one of these under the ring.
    pub panel: Panel,
    /// What lies over everything.
    pub dialog: Option<Dialog>,
    /// Whether servers are being put into groups, for a partition.
    pub parting: bool,
    /// The panes that the visitor opened.
    pub open: Panes,
    /// While presenting, the panes that come back afterwards.
    pub(crate) open_at_desk: Panes,
    /// Whether lessons show the history. They do until it is closed, whatever is open outside them.
    pub(crate) lesson_history: bool,
}

/// What a reader chooses for this and all later visits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    /// Light or dark.
    pub theme: Theme,
    /// Whether single letters do something: who speaks to the machine, or bumps keys, does without.
    pub letters: bool,
}

impl Default for Look {
    fn default() -> Look {
        Look { theme: Theme::System, letters: true }
    }
}

/// Light or dark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// As the reader's system has it.
    #[default]
    System,
    /// Ink on paper.
    Light,
    /// Chalk on slate.
    Dark,
}

/// The tabs of the left rail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rail {
    /// Lessons and challenges.
    Learn,
    /// What was said, and the line to say more.
    Console,
    /// What happened.
    Events,
    /// Which links work.
    Faults,
    /// What the run is set to.
    Settings,
    /// What the run measured.
    Figures,
    /// The rules, to switch off.
    Rules,
    /// The clients' operations.
    Clients,
}

/// What a phone shows under the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The logs.
    Logs,
    /// The history, from top to bottom.
    History,
    /// The inspector.
    Server,
    /// The left rail.
    Rail,
    /// The lesson in it.
    Learn,
    /// What the marks mean.
    Legend,
}

/// What lies over everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// All keys.
    Keys,
    /// How the page looks.
    Look,
    /// The runs that are kept.
    Runs,
    /// Everything that can be done.
    Palette,
    /// What a new run begins with.
    NewRun,
    /// Which view is to be saved as a picture.
    Picture,
    /// What this is.
    About,
    /// What this run could have been.
    Branches,
    /// Two runs, one above the other.
    Beside,
    /// The address of the run.
    Share,
    /// All scenarios.
    Scenarios,
    /// Term, leader, majority and the guarantees that are checked.
    Health,
    /// The short answer to *Why?*.
    Why,
    /// What a phone's header has no room for.
    Menu,
}

impl Screen {
    pub(crate) fn new(look: Look, dark_system: bool) -> Screen {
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
            open_at_desk: Panes::default(),
            lesson_history: true,
        }
    }

    /// Opens the left rail at a tab.
    pub(crate) fn show_rail(&mut self, tab: Rail) {
        self.panel = if tab == Rail::Learn { Panel::Learn } else { Panel::Rail };
        (self.rail, self.folded) = (tab, false);
        self.open.set(Pane::Console, true);
    }

    /// Starts or ends the presenter view. It starts without panes, except for a lesson.
    pub(crate) fn set_presenting(&mut self, present: bool) {
        let is_learning = self.rail == Rail::Learn && self.open.has(Pane::Console);
        match (self.present, present) {
            (false, true) => self.open_at_desk = std::mem::take(&mut self.open),
            (true, false) => self.open = self.open_at_desk,
            (false, false) | (true, true) => return,
        }
        (self.present, self.panel) = (present, Panel::Logs);
        if is_learning {
            self.show_rail(Rail::Learn);
        }
    }

    /// Returns the panes that are open at the next visit. A lesson isn't: its address opens it.
    pub(crate) fn lasting_panes(&self) -> Panes {
        let mut panes = if self.present { self.open_at_desk } else { self.open };
        panes.set(Pane::Console, panes.has(Pane::Console) && self.rail != Rail::Learn);
        panes
    }

    /// Whether it is dark now. A room is rarely dark: on a projector only who chose it has it so.
    pub fn is_dark(&self) -> bool {
        match self.look.theme {
            Theme::System => self.dark_system && !self.present,
            theme => theme == Theme::Dark,
        }
    }
}

impl Theme {
    /// Its name on the page and in storage.
    pub fn name(self) -> &'static str {
        match self {
            Theme::System => "system",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// The theme of this name; of any other, the system's.
    pub fn named(name: &str) -> Theme {
        [Theme::Light, Theme::Dark].into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}

impl Panel {
    /// Its name on the page.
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
