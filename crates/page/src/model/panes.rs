//! The panes around the stage, and which of them are open.

use crate::model::layout::Tool;

/// A part of the page that can be opened and closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    /// The tool *Commands*.
    Console,
    /// The run as a diagram, in the ring's place.
    History,
    /// The clients' chart, in the ring's place.
    Chart,
    /// The details of what is selected.
    Inspector,
    /// The legend of the symbols.
    Legend,
}

impl Pane {
    /// All panes, in the order of their buttons.
    pub const ALL: [Pane; 5] = [Pane::Console, Pane::History, Pane::Chart, Pane::Inspector, Pane::Legend];

    /// Returns the tool that this pane opens; `None` for a picture.
    pub fn tool(self) -> Option<Tool> {
        match self {
            Pane::Console => Some(Tool::Commands),
            Pane::History | Pane::Chart => None,
            Pane::Inspector => Some(Tool::Inside),
            Pane::Legend => Some(Tool::Legend),
        }
    }

    /// Returns its name in storage.
    pub fn id(self) -> &'static str {
        match self {
            Pane::Console => "console",
            Pane::History => "history",
            Pane::Chart => "chart",
            Pane::Inspector => "inspector",
            Pane::Legend => "legend",
        }
    }
}

/// A set of panes; empty on a first visit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Panes([bool; Pane::ALL.len()]);

impl Panes {
    /// Reads what [`Panes::write`] wrote. Unknown words are skipped.
    pub fn read(text: &str) -> Panes {
        Panes(Pane::ALL.map(|pane| text.split(' ').any(|word| word == pane.id())))
    }

    /// Writes their ids, separated by spaces.
    pub fn write(self) -> String {
        self.iter().map(Pane::id).collect::<Vec<_>>().join(" ")
    }

    /// Returns whether this pane is in the set.
    pub fn has(self, pane: Pane) -> bool {
        self.0[pane as usize]
    }

    /// Adds or removes a pane. A picture takes the place of the other picture.
    pub fn set(&mut self, pane: Pane, is_open: bool) {
        if is_open && pane.tool().is_none() {
            self.set_picture(None);
        }
        self.0[pane as usize] = is_open;
    }

    /// Returns the picture that takes the ring's place; `None` if the ring is shown.
    pub fn picture(self) -> Option<Pane> {
        self.iter().find(|pane| pane.tool().is_none())
    }

    pub fn set_picture(&mut self, picture: Option<Pane>) {
        for pane in [Pane::History, Pane::Chart] {
            self.0[pane as usize] = picture == Some(pane);
        }
    }

    /// Returns the panes in the order of their buttons.
    pub fn iter(self) -> impl Iterator<Item = Pane> {
        Pane::ALL.into_iter().filter(move |pane| self.has(*pane))
    }
}
