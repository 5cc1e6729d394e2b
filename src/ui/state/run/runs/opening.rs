//! Opens a text as a saved run or as a script. On an error the current run stays open.

use crate::examples::EXAMPLES;
use crate::lesson::parcel;
use crate::recording::ReadError;
use crate::recording::link::is_link;
use crate::ui::state::console::script_runner::open_script_case;
use crate::ui::state::console::state::line::LineContent;
use crate::ui::state::lesson;
use crate::ui::state::lesson::progress::Progress;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::notice::Notice;
use crate::ui::state::run::notes::open_story;
use crate::ui::state::run::runs::autosave::{may_leave, schedule_save};
use crate::ui::state::run::runs::{RunsMsg, SavedRunInfo, hash_text, playlist, print_line};
use crate::ui::state::run::saved_run::{self, LoadError};
use crate::ui::state::run::{branches, loading, scenario, sharing};
use crate::ui::state::time::notes;
use crate::words::language::phrase;
use crate::words::with_gap;

/// Reopens the run from the last visit, if there is one.
pub fn resume(model: &mut Model, kept: Vec<SavedRunInfo>, left: Option<(String, String)>) {
    model.runs.kept = kept;
    model.runs.name = model.runs.new_name();
    let Some((name, text)) = left else { return };
    match open(model, &text) {
        Ok(()) => {
            model.runs.name = name;
            model.runs.seen.set(Some(hash_text(&text)));
            notes::open_at_first(model);
        }
        Err(why) => {
            let why = phrase!("open.unreadable", name = name, why = why).to_string();
            model.telling.refuse(model.now, &why);
            print_line(model, LineContent::Refused(why.clone()));
            model.runs.said = why;
        }
    }
}

/// Starts a new run from a script, such as an example's.
pub(crate) fn start_from_script(model: &mut Model, name: Option<String>, script: &str, play: bool) {
    if !may_leave(model) {
        return;
    }
    let is_new_run = name.is_none();
    if !is_new_run {
        leave_lesson(model);
    }
    let name = name.map_or_else(|| model.runs.new_name(), |name| model.runs.unique_name(&name));
    let begin = |model: &mut Model| match EXAMPLES.iter().find(|example| example.script == script) {
        Some(example) => {
            scenario::open_situation(model, example);
            Ok(())
        }
        None => open_script_case(model, script, 0),
    };
    match branches::replace_run(model, begin) {
        Ok(()) => {
            model.runs.said = format!("{name} has begun.");
            model.runs.name = name;
            // Close the finished script of a new run: the user chose the settings in a dialog, and has never seen the
            // script that was made from them.
            model.stepping.take_if(|script| is_new_run && script.next().is_none());
            model.playback.playing = play && !model.playback.is_pause_chosen;
            model.screen.make_room_for_text();
            schedule_save(model);
        }
        Err(why) => {
            model.runs.said = phrase!("open.cannot_begin", why = why).to_string();
        }
    }
}

/// Opens a text that was read from storage or a file: a run, a link, a lesson or lesson progress.
pub(crate) fn on_text_loaded(model: &mut Model, name: &str, text: Result<String, String>) {
    if text.as_ref().is_ok_and(|text| Progress::is_progress_file(text)) {
        return lesson::import_opened_file(model, text);
    }
    if let Some(files) = text.as_ref().ok().and_then(|text| parcel::of_text(name, text)) {
        return sharing::open_own_lesson(model, Ok(files), "");
    }
    let is_parcel = |text: &str| text.lines().next().is_some_and(|first| first.contains(parcel::MARK));
    if let Some(link) = text.as_ref().ok().filter(|text| is_parcel(text) || is_link(text)) {
        return sharing::open(model, link);
    }
    let kept = model.runs.kept.iter().any(|kept| kept.name == name);
    if !may_leave(model) {
        // Use a notice, because no dialog is open when a file is dropped.
        model.notice = Some(Notice::new(
            model.runs.said.clone(),
            phrase!("open.export").text(),
            Msg::Runs(RunsMsg::Export),
        ));
        return;
    }
    if kept {
        leave_lesson(model);
    }
    let begun =
        |text: String| branches::replace_run(model, |model| open(model, &text)).map(|()| hash_text(&text));
    match text.and_then(begun) {
        Ok(seen) => {
            model.runs.seen.set(Some(seen));
            let own = name.strip_suffix(".raft").unwrap_or(name);
            model.runs.name = if kept { name.into() } else { model.runs.unique_name(own) };
            model.runs.said = format!("{} is open.", model.runs.name);
            model.screen.dialog = None;
            if model.stepping.is_none() {
                open_story(model);
                notes::open_at_first(model);
            }
            playlist::on_opened(model);
            schedule_save(model);
        }
        Err(why) => {
            let why = why.trim_end_matches(['.', '?']);
            model.runs.said = format!("{name} cannot be opened: {why}. Your run is unchanged.");
            model.notice = Some(Notice { text: model.runs.said.clone(), offer: None });
            print_line(model, LineContent::Refused(model.runs.said.clone()));
        }
    }
}

/// Leaves the open lesson, so that the next run gets the clicker. The browser's Back button returns to the lesson.
fn leave_lesson(model: &mut Model) {
    if model.learning.link.is_some() {
        model.errands.push(SideEffect::PushAddress("#".into()));
        lesson::opening::leave(model);
    }
}

/// Shows a warning about a file in the console, and after any notice that opening it caused.
pub(crate) fn warn(model: &mut Model, text: String) {
    print_line(model, LineContent::Remark(text.clone()));
    match &mut model.notice {
        Some(notice) if notice.text.contains(&text) => {}
        Some(notice) => notice.text = with_gap(&notice.text) + &text,
        None => model.notice = Some(Notice { text, offer: None }),
    }
}

/// Opens a text as a run. On an error, the model is unchanged.
fn open(model: &mut Model, text: &str) -> Result<(), String> {
    match saved_run::read(text) {
        Ok(kept) => loading::open_saved_run(model, kept, text),
        Err(LoadError::CutShort) => Err(phrase!("open.cut_short").text().into()),
        Err(LoadError::NoText) => Err(phrase!("open.no_text").text().into()),
        Err(LoadError::Newer(why)) => Err(phrase!("open.newer", why = why.to_string()).to_string()),
        Err(LoadError::Unread(ReadError::NoScript(why))) => {
            Err(phrase!("open.unknown", why = why.to_string()).to_string())
        }
        Err(LoadError::Unread(ReadError::OnlyScript(_))) => open_script_case(model, text, 0),
    }
}
