//! Opens a text as a saved run or as a script. On an error the current run stays open.

use crate::examples::EXAMPLES;
use crate::features::branches::notes::open_story;
use crate::features::commands::console::line::LineContent;
use crate::features::lecture::state::Arrival;
use crate::features::lessons::course::progress_file;
use crate::features::lessons::subject;
use crate::features::runs::NewPace;
use crate::features::runs::file_kind::FileKind;
use crate::features::runs::loading;
use crate::features::runs::saved_run;
use crate::features::runs::state::{RunsAction, show_name};
use crate::features::script;
use crate::features::script::link;
use crate::features::script::state::{ScriptDraft, ScriptRunner};
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::{Role, Story};
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::recording::ReadError;
use crate::recording::saved::{LoadError, SavedRun};
use crate::script::{Script, parse_lines};
use crate::shell::lecture;
use crate::shell::model::Model;
use crate::shell::runs::open_free_play;
use crate::shell::saving::schedule_save;
use crate::shell::{scenarios, sharing};
use crate::words::language::phrase;

/// Reopens the run from the last visit, if there is one.
pub fn resume(run: &mut Run, role: &mut Role, cx: &mut Context, left: Option<(String, String)>) {
    run.name = cx.visitor.saved_runs.new_name(None);
    let Some((name, text)) = left else { return };
    match read(&text).and_then(|content| open(run, role, cx, content, &text)) {
        Ok(()) => {
            run.name = name;
            run.seen = Some(saved_run::hash_content(&text));
            notes::open_at_first(run, role, cx);
        }
        Err(why) => {
            let why = phrase!("open.unreadable", name = name, why = why).to_string();
            run.timeline.refuse(&why);
            run.print(LineContent::Refused(why.clone()));
            cx.screen.status = why;
        }
    }
}

/// Leaves the "what if" in which the last visit has ended, for the run's story.
pub(crate) fn leave_abandoned_what_if(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if notes::find_story(run).is_some() {
        open_story(run, role, cx);
        run.branches.clear_undo_stack();
        notes::open_at_first(run, role, cx);
    }
}

/// Starts a new run from a script, such as an example's. Without a name, the script comes from the form for a new run.
pub(crate) fn start_from_script(model: &mut Model, name: Option<String>, script: &str, play: bool) {
    let has_opened = match EXAMPLES.iter().find(|example| example.script == script) {
        Some(example) => scenarios::open_story(
            model,
            Story::Situation(example),
            example.script,
            &name.unwrap_or_else(|| example.title()),
        ),
        None => open_script(model, name, script).unwrap_or_else(|why| {
            model.place.screen.status = phrase!("open.cannot_begin", why = why).to_string();
            false
        }),
    };
    if has_opened {
        model.with_run(|run, _, cx| {
            cx.screen.status = phrase!("message.has_begun", run = show_name(&run.name)).to_string();
            if play {
                run.timeline.playback_mut().resume();
            }
        });
        schedule_save(model);
    }
}

/// Opens a script as a new run. Returns `false` if the open run can't be left.
fn open_script(model: &mut Model, name: Option<String>, script: &str) -> Result<bool, String> {
    let script = script::read_case(script, 0)?;
    if let Some((_, why)) = script.failed {
        return Err(why);
    }
    if !open_free_play(model, if name.is_none() { NewPace::AsBefore } else { NewPace::Usual }) {
        return Ok(false);
    }
    let opened = model.try_with_run(|run, role, cx| {
        script::open_case(run, role, cx, script)?;
        match name {
            Some(name) => run.name = cx.visitor.saved_runs.unique_name(&name),
            // The user chose the settings in a form, and has never seen the script that was made from them.
            None => drop(run.script.take_if(|script| script.next().is_none())),
        }
        Ok(true)
    });
    opened.unwrap_or(Ok(false))
}

/// Opens a text that was read from storage or a file: a run, a link, a lesson or a backup.
pub(crate) fn on_text_loaded(model: &mut Model, name: &str, text: Result<String, String>) {
    let arrival = model.place.lecture.take_awaited();
    match text.as_deref().map(|text| FileKind::parse(name, text)) {
        Ok(FileKind::Backup) => {
            return model.with_course(|course, cx| progress_file::import(course, cx, &text));
        }
        Ok(FileKind::Lesson(files)) => return sharing::open_own_lesson(model, files),
        Ok(FileKind::Link(link)) => return sharing::open(model, link),
        Ok(FileKind::Run) | Err(_) => {}
    }
    let kept = model.visitor.saved_runs.has(name);
    if !model.place.may_leave() {
        // Use a notice, because no dialog is open when a file is dropped.
        model.place.screen.notice = Some(Notice::new(
            model.place.screen.status.clone(),
            phrase!("open.export").text(),
            Action::Runs(RunsAction::Export),
        ));
        return;
    }
    let editable = text.as_ref().ok().filter(|text| text.len() <= link::MAX_SCRIPT_BYTES).cloned();
    if let Err(why) = text.and_then(|text| open_text(model, name, &text, kept, arrival.clone())) {
        // The next press of the clicker goes on after the run that can't be opened.
        if let Some(arrival) = arrival.filter(|arrival| !arrival.is_start) {
            model.place.lecture.set_cursor(Some(arrival.cursor));
        }
        let (why, wrong_lines) = why.split_at(why.find('\n').unwrap_or(why.len()));
        let why = why.trim_end_matches(['.', '?']);
        let summary = phrase!("message.cannot_opened", run = show_name(name), why = why).to_string();
        model.place.screen.status = summary + wrong_lines;
        let draft =
            editable.filter(|_| !wrong_lines.is_empty()).map(|text| ScriptDraft { name: name.into(), text });
        let offer = draft.is_some().then(|| (phrase!("open.correct").text(), Action::Show(Dialog::Runs)));
        if draft.is_some() {
            model.place.screen.script_draft = draft;
        }
        let text = model.place.screen.status.clone();
        model.place.screen.notice = Some(Notice { text: text.clone(), offer });
        model.with_run(|run, _, _| run.print(LineContent::Refused(text)));
    }
}

/// Opens the text of a saved run, or with `is_saved` false the text of a file. On an error, the model is unchanged.
fn open_text(
    model: &mut Model,
    name: &str,
    text: &str,
    is_saved: bool,
    arrival: Option<Arrival>,
) -> Result<(), String> {
    let previous = model.visit.place();
    let content = read(text)?;
    if !open_free_play(model, NewPace::Usual) {
        return Ok(());
    }
    model.try_with_run(|run, role, cx| open(run, role, cx, content, text)).transpose()?;
    model.with_run(|run, role, cx| {
        run.seen = is_saved.then(|| saved_run::hash_content(text));
        let stem = name.strip_suffix(".raft").filter(|it| !it.is_empty()).unwrap_or(name);
        run.name = if is_saved { name.into() } else { cx.visitor.saved_runs.unique_name(stem) };
        cx.screen.status = phrase!("message.open", run = show_name(&run.name)).to_string();
        if run.script.is_none() {
            open_story(run, role, cx);
            notes::open_at_first(run, role, cx);
        } else {
            script::open_story_at_end(run, role, cx);
        }
    });
    arrival.into_iter().for_each(|arrival| lecture::arrive(model, arrival, previous));
    schedule_save(model);
    Ok(())
}

/// What a text has turned out to be.
enum Content {
    Run(Box<SavedRun>),
    Script(Box<ScriptRunner>),
}

/// Reads a text as a run or as a script, and checks that its cluster can be set up.
fn read(text: &str) -> Result<Content, String> {
    match saved_run::read(text) {
        Ok(run) => {
            run.open.recording.check_setup()?;
            Ok(Content::Run(Box::new(run)))
        }
        Err(LoadError::CutShort) => Err(phrase!("open.cut_short").text().into()),
        Err(LoadError::NoText) => Err(phrase!("open.no_text").text().into()),
        Err(LoadError::Newer(why)) => Err(phrase!("open.newer", why = why.to_string()).to_string()),
        Err(LoadError::Unread(ReadError::NoScript(_))) => Err(describe_unreadable(text)),
        Err(LoadError::Unread(ReadError::OnlyScript(_))) => {
            Ok(Content::Script(Box::new(script::read_case(text, 0)?)))
        }
    }
}

/// Says why a text is no valid script, and names all its wrong lines.
fn describe_unreadable(text: &str) -> String {
    let has_statement = text.lines().any(|line| parse_lines(line).is_ok_and(|it| !it.is_empty()));
    match Script::parse(text) {
        Err(all) if has_statement || all.errors.len() > 1 => {
            format!("{}\n{}", phrase!("open.wrong_lines", n = all.errors.len()), link::describe_errors(&all))
        }
        Err(all) => {
            let (error, line) = &all.errors[0];
            let why = phrase!("open.line", n = error.line, why = error.describe(line));
            phrase!("open.unknown", why = why).to_string()
        }
        Ok(_) => phrase!("open.unknown", why = phrase!("open.empty")).to_string(),
    }
}

/// Replaces the run with what [`read`] has found in `text`.
fn open(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    content: Content,
    text: &str,
) -> Result<(), String> {
    match content {
        Content::Run(recording) => loading::open_saved_run(run, role, cx, &recording)?,
        Content::Script(script) => script::open_case(run, role, cx, *script)?,
    }
    subject::keep_comments(&mut run.branches, text);
    Ok(())
}
