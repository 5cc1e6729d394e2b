//! The behaviours that depend only on where the page is shown.

use super::Mode;
use crate::model::screen::Theme;
use crate::model::surface::Surface;

impl Surface {
    pub(super) fn mode(&self) -> Mode {
        match (self.is_embedded, self.is_presenting) {
            (false, false) => Mode::Desk,
            (false, true) => Mode::Projector,
            (true, false) => Mode::Embed,
            (true, true) => Mode::ProjectedEmbed,
        }
    }

    /// Returns whether the page reads and writes the visitor's runs, lecture, panes and tab.
    pub fn uses_storage(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Projector => true,
            Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether a notice says what has become of a saved run, when no work is at risk.
    pub fn reports_on_storage(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Embed => true,
            Mode::Projector | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether the page adds entries to the browser's history. An embed shares that history with its article.
    pub fn owns_history(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Projector => true,
            Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether the clicker, Escape and the wheel go to an article when the page has no use for them.
    pub fn passes_on_input(&self) -> bool {
        match self.mode() {
            Mode::Embed | Mode::ProjectedEmbed => true,
            Mode::Desk | Mode::Projector => false,
        }
    }

    /// Returns whether the page offers to leave what it shows: for another run, other settings or another window.
    pub fn offers_detours(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Projector => true,
            Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether the page says that a command has begun a branch.
    pub fn shows_branches(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Projector => true,
            Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether the page keeps its first picture and guide, because an article has sized its frame for them.
    pub fn keeps_layout(&self) -> bool {
        match self.mode() {
            Mode::Embed | Mode::ProjectedEmbed => true,
            Mode::Desk | Mode::Projector => false,
        }
    }

    /// Returns whether a scenario waits until its text can have been read. An article has its own text.
    pub fn waits_for_reader(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Projector => true,
            Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether selecting something that has no menu opens *Inside*.
    pub fn opens_inside_on_selection(&self) -> bool {
        match self.mode() {
            Mode::Desk => true,
            Mode::Projector | Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether answers and attempts are the visitor's own, and so belong to their progress.
    pub fn records_answers(&self) -> bool {
        match self.mode() {
            Mode::Desk | Mode::Embed => true,
            Mode::Projector | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether questions go to a class. Each answer, explanation and mistake then waits for a press of its own.
    pub fn asks_class(&self) -> bool {
        match self.mode() {
            Mode::Projector | Mode::ProjectedEmbed => true,
            Mode::Desk | Mode::Embed => false,
        }
    }

    /// Returns whether a clicker's keys turn the stops, so that the command field mustn't keep the focus.
    pub fn has_clicker(&self) -> bool {
        match self.mode() {
            Mode::Projector | Mode::ProjectedEmbed => true,
            Mode::Desk | Mode::Embed => false,
        }
    }

    /// Returns whether text and pictures are drawn to be read across a room, in a size that the visitor can choose.
    pub fn has_large_type(&self) -> bool {
        match self.mode() {
            Mode::Projector | Mode::ProjectedEmbed => true,
            Mode::Desk | Mode::Embed => false,
        }
    }

    /// Returns whether a stop can be drawn as a slide.
    pub fn has_slides(&self) -> bool {
        match self.mode() {
            Mode::Projector => !self.is_small,
            Mode::Desk | Mode::Embed | Mode::ProjectedEmbed => false,
        }
    }

    /// Returns whether the page is dark with this theme. Dark pages project badly in a lit room.
    pub fn is_dark(&self, theme: Theme) -> bool {
        match (theme, self.mode()) {
            (Theme::System, Mode::Desk | Mode::Embed) => self.has_dark_system,
            (Theme::System, Mode::Projector | Mode::ProjectedEmbed) | (Theme::Light, _) => false,
            (Theme::Dark, _) => true,
        }
    }
}
