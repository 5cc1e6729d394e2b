//! Keeps a backup of the run, so that the page can offer it for download after a panic.
//!
//! The app's state is unusable after a panic, so the backup is made in advance. The recording is copied only
//! when it changes; other frames update just the times and the speed.

use std::cell::{Cell, RefCell};
use std::panic::PanicHookInfo;
use std::rc::Rc;

use web_sys::{Document, Element};

use crate::recording::Recording;
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::ui::browser::files;
use crate::ui::state::features::branches::state::Branches;
use crate::ui::state::features::commands::queue::state::Queue;
use crate::ui::state::features::runs::saved_run;
use crate::ui::state::model::run::Run;

/// The last known state of the run.
#[derive(Clone, Debug, Default)]
struct Backup {
    name: String,
    /// The open branch, whose waiting commands are in `queue`.
    open: SavedBranch,
    queue: Queue,
    branches: Branches,
    speed: usize,
}

thread_local! {
    static BACKUP: RefCell<Backup> = RefCell::default();
    static HAS_PANICKED: Cell<bool> = const { Cell::new(false) };
}

/// Installs the panic hook. It is set through Yew, which would otherwise replace it with its own.
pub fn install_hook() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        // Later input may panic again. Show only the first panic.
        if !HAS_PANICKED.replace(true) {
            show_panic_screen(info);
        }
    }));
}

/// Updates the backup from the model.
pub fn refresh(run: &Run) {
    BACKUP.with_borrow_mut(|last| {
        last.open.end = run.timeline.latest();
        last.open.now = run.timeline.moment();
        last.speed = run.timeline.playback().stop;
        last.queue.clone_from(run.commands.queue());
        let recording = run.timeline.player().recording();
        if last.name != run.name || !is_same(&last.open.recording, recording) {
            last.name.clone_from(&run.name);
            last.open.recording.clone_from(recording);
        }
        if last.branches.open != run.branches.open || !Rc::ptr_eq(&last.branches.all, &run.branches.all) {
            last.branches = run.branches.without_undo();
        }
    });
}

/// Compares two recordings cheaply. Checking the last statement is enough, because a recording changes only
/// at its end.
fn is_same(one: &Recording, other: &Recording) -> bool {
    one.acts.len() == other.acts.len() && one.acts.last() == other.acts.last() && one.setup == other.setup
}

/// Returns the name and text of the backed-up run.
pub fn last_run() -> (String, String) {
    BACKUP.with_borrow(|last| {
        let open = SavedBranch { waiting: saved_run::capture_queue(&last.queue), ..last.open.clone() };
        let branches = saved_run::capture_branches(&last.branches);
        let run = SavedRun { branches, speed: Some(last.speed), ..open.into() };
        (last.name.clone(), run.to_file())
    })
}

/// Shows the error screen. Each step is attempted even if an earlier one fails.
fn show_panic_screen(info: &PanicHookInfo) {
    let Some(page) = web_sys::window().and_then(|window| window.document()) else { return };
    let set = |id: &str, name: &str, value: &str| {
        page.get_element_by_id(id).map(|element| element.set_attribute(name, value))
    };
    set("app", "hidden", "");
    if let Some(broken) = page.get_element_by_id("broken") {
        // Removing an attribute cannot fail, even if it is absent.
        let _ = broken.remove_attribute("hidden");
    }
    // With this attribute set, the boot script stops passing input to the app.
    page.document_element().map(|root| root.set_attribute("data-broken", ""));
    set_text(&page, "broken-why", &info.to_string());
    let (name, text) = last_run();
    let name = files::file_name(&format!("{name}.raft"));
    if let Some(url) = files::url_of(&name, &text) {
        set("broken-run", "href", &url);
        set("broken-run", "download", &name);
    }
}

fn set_text(page: &Document, id: &str, text: &str) {
    let element: Option<Element> = page.get_element_by_id(id);
    if let Some(element) = element {
        element.set_text_content(Some(text));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture;
    use crate::ui::probes::Probes;
    use crate::ui::state::features::commands::action::{Command, UserAction};
    use crate::ui::state::model::action::{RingAction, SeekAction};
    use crate::ui::state::model::msg::Msg;
    use crate::ui::state::shell::model::Model;
    use crate::ui::state::shell::model::StartupInput;
    use crate::ui::state::shell::update::apply as update;

    #[test]
    fn backup_matches_the_current_run() {
        let mut model = page_fixture::in_new_tab(StartupInput::default());
        let kept = |model: &Model| {
            refresh(model.run());
            let script =
                |text: &str| text.lines().filter(|line| !line.starts_with("# Core ")).collect::<String>();
            let (name, text) = last_run();
            assert_eq!(
                (name, script(&text)),
                (model.run().name.clone(), script(&saved_run::write(model.run())))
            );
        };
        kept(&model);
        for msg in [
            Command::Shortcut(UserAction::SetX).into(),
            Msg::Frame(40_000.0),
            RingAction::SelectNth(1).into(),
            Command::Shortcut(UserAction::CrashOrStart).into(),
        ] {
            update(&mut model, msg);
            kept(&model);
        }
        update(&mut model, SeekAction::Start);
        update(&mut model, Command::Shortcut(UserAction::AddServer));
        kept(&model);
        let (_, text) = last_run();
        assert_eq!(
            saved_run::read(&text).expect("it can be opened").open.recording,
            *model.run().timeline.player().recording()
        );
    }
}
