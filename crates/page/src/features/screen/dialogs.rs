//! Opens dialogs.

use crate::features::runs::autosave;
use crate::model::activity::Activity;
use crate::model::context::Context;
use crate::model::layout::{LibraryTab, Section, Tool};
use crate::model::screen::Dialog;

/// Opens a dialog, or the tool that has its content. The palette has its own `open`, which also fills it.
pub(crate) fn open(activity: &Activity, cx: &mut Context, dialog: Dialog) {
    // Clear the old status message, which would be misleading in a new dialog.
    cx.screen.status.clear();
    cx.screen.is_run_too_large =
        cx.page_of(activity).with_run().is_some_and(|page| !autosave::is_storable(&page));
    match dialog {
        Dialog::NewRun => cx.screen.open_section(Section::NewRun),
        Dialog::Health => cx.screen.open_section(Section::Health),
        Dialog::Branches => cx.screen.open_tool(Tool::Branches),
        Dialog::Scenarios => cx.screen.open_library(LibraryTab::Scenarios),
        Dialog::Keys
        | Dialog::Preferences
        | Dialog::Runs
        | Dialog::Palette
        | Dialog::Picture
        | Dialog::About
        | Dialog::Offline
        | Dialog::Comparison
        | Dialog::Share
        | Dialog::Menu => {}
    }
    cx.screen.dialog = Some(dialog);
}
