//! Gives each action to its handler.

use std::rc::Rc;

use crate::activities::lesson::{self, preview};
use crate::activities::{decide, live, puzzles, story};
use crate::base::selection::Selection;
use crate::first_screen::stage::{self, comparison, log_editor, repair, skip};
use crate::first_screen::{demo_editor, guide};
use crate::model::Model;
use crate::model::action::{
    Action, DownloadAction, FieldAction, HistoryAction, LeaveAction, OpenAction, PageAction, QueueAction,
    RingAction, SeekAction, StoryAction, TimeAction, ToolAction,
};
use crate::model::activity::Move;
use crate::model::editing::Edit;
use crate::model::explain::ExplainAction;
use crate::model::lesson::LessonAction;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::palette::PaletteAction;
use crate::model::reads;
use crate::model::screen::Dialog;
use crate::model::sharing::ShareAction;
use crate::model::stage::SkipTarget;
use crate::run::{assignment, autosave, branches, compare_runs};
use crate::shell::actions::act;
use crate::shell::{article, next};
use crate::time::{inside, scrubbing};
use crate::tools::console::{editing, script_runner};
use crate::tools::find::palette::ChosenAction;
use crate::tools::find::selection::{select, select_next, select_nth};
use crate::tools::find::{event_list, explain, palette, search};
use crate::tools::runs::{NewPace, opening};
use crate::tools::screen::{self, panes};
use crate::tools::{lecture, missing_rule, runs, scenario, sharing};
use crate::why::Subject;
use crate::{commands, figures};

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn dispatch(model: &mut Model, action: Action) {
    match action {
        Action::Command(command) => stage::controls::run_command(model, command),
        Action::Queue(action) => update_queue(model, action),
        Action::Seek(action) => seek(model, action),
        Action::Time(action) => update_time(model, action),
        Action::GoToStop(direction) => {
            if let Some(action) = next::turn(model, direction) {
                act(model, action);
            }
        }
        Action::Story(StoryAction::GoTo(stop)) => story::go_to_stop(model, stop),
        Action::Story(StoryAction::Resume) => story::resume(model),
        Action::Branch(action) => branches::change(model, action),
        Action::History(HistoryAction::Zoom { factor, x }) => scrubbing::zoom(&mut model.run, factor, x),
        Action::History(HistoryAction::Pan(pixels)) => scrubbing::pan(&mut model.run, pixels),
        Action::History(HistoryAction::LookAt(part)) => scrubbing::center_on(&mut model.run, part),
        Action::History(HistoryAction::Whole) => scrubbing::toggle_whole_run(&mut model.run),
        Action::Select(Some(Selection::Server(id))) if lesson::answers::press_server(model, id) => {}
        Action::Select(selection) => select(&mut model.run, &mut model.screen, selection),
        Action::Ring(action) => update_ring(model, action),
        Action::Edit(edit) => editing::edit(model, edit),
        Action::Field(action) => update_field(model, action),
        Action::Tool(action) => update_tool(model, action),
        Action::Events(action) => event_list::update(model, action),
        Action::Explain(action) => explain::update(model, action),
        Action::Inside(action) => inside::update(model, action),
        Action::LogEditor(action) => log_editor::update(model, action),
        Action::Compare(action) => compare_runs::update(model, action),
        Action::WhatIf(action) => comparison::update(model, *action),
        Action::Demo(action) => demo_editor::update(model, action),
        Action::Script(action) => script_runner::update(model, action),
        Action::Live(action) => {
            if let Some(event) = live::press(model, action) {
                explain::update(model, ExplainAction::Of(Subject::Event(event)));
            }
        }
        Action::Download(DownloadAction::Figures) => model.effects.push(export_figures(model)),
        Action::Download(DownloadAction::Picture(view, format)) => {
            model.runs.said.clear();
            model.effects.push(Effect::SavePicture(view, format));
        }
        Action::Open(action) => open(model, action),
        Action::Leave(action) => leave(model, action),
        Action::Runs(action) => runs::change(model, action),
        Action::Share(action) => sharing::update(model, action),
        Action::Search(action) => search::update(model, action),
        Action::Lecture(action) => lecture::update(model, *action),
        Action::Marks(action) => lesson::results::update(model, action),
        Action::Lesson(LessonAction::Leave) => lesson::opening::return_to_list(model),
        Action::Lesson(action) => update_course(model, |model| lesson::update(model, action)),
        Action::Puzzle(action) => puzzles::update(model, action),
        Action::Practice(action) => decide::controls::update(model, action),
        Action::Palette(action) => update_palette(model, action),
        Action::Show(Dialog::Palette) => palette::open(model),
        Action::Show(Dialog::Picture) => {
            sharing::update(model, ShareAction::Show);
            screen::open_dialog(model, Dialog::Picture);
        }
        Action::Show(dialog) => screen::open_dialog(model, dialog),
        Action::Escape => {
            if article::takes_escape(model) {
                article::pass_key(&mut model.article, "Escape");
            }
            screen::escape(&mut model.screen, &mut model.run.selection, &mut model.effects);
        }
        Action::Page(action) => update_page(model, action),
    }
}

fn update_queue(model: &mut Model, action: QueueAction) {
    match action {
        QueueAction::Cancel(id) => commands::cancel(model, id),
        QueueAction::SendNow(id) => {
            commands::send_now(model, id);
            screen::watch_command(&mut model.run, &mut model.screen);
        }
        QueueAction::Target(leader) => model.run.stage.target = Some(leader),
    }
}

fn seek(model: &mut Model, action: SeekAction) {
    match action {
        SeekAction::Step(direction) => model.run.step(direction),
        SeekAction::GoToTurningPoint(direction) => model.navigator().go_to_automatic_stop(direction),
        SeekAction::Start => model.run.go_to_start(),
        SeekAction::Latest if model.live.is_some() && live::go_to_present(model) => {}
        SeekAction::Latest => story::go_to_end(model),
        SeekAction::ToTime(time) => model.run.seek(time),
        SeekAction::GoTo(target) => model.run.go_to(target),
        SeekAction::BeforeViolation => model.run.go_before_violation(),
    }
}

fn update_time(model: &mut Model, action: TimeAction) {
    match action {
        TimeAction::PlayOrPause
            if model.live.is_some() && !model.run.playback.playing && live::catch_up(model) => {}
        TimeAction::PlayOrPause => model.run.play_or_pause(),
        TimeAction::Slower => model.run.playback.slower(),
        TimeAction::Faster => model.run.playback.faster(),
        TimeAction::Speed(stop) => model.run.playback.choose_speed(stop),
        TimeAction::SkipToAnswers => skip::start(model, SkipTarget::Answers),
        TimeAction::SkipToDeadline(deadline) => skip::start(model, SkipTarget::Deadline(deadline)),
        TimeAction::StopSkip => model.run.stage.skip = None,
    }
}

fn update_ring(model: &mut Model, action: RingAction) {
    match action {
        RingAction::SelectNth(position) => select_nth(&mut model.run, &mut model.screen, position),
        RingAction::SelectNext(kind) => select_next(model, kind),
        RingAction::ExpandMenu(expands) => {
            model.screen.expanded_menu = model.run.selection.filter(|_| expands)
        }
        RingAction::StartGrouping => model.screen.parting = true,
        RingAction::ReopenAlarm => {
            model.run.guide.alarm_reopened_at = Some(model.run.player.executed_statement_count())
        }
        RingAction::SwapPicture => model.screen.prefers_logs ^= true,
    }
}

fn update_field(model: &mut Model, action: FieldAction) {
    match action {
        FieldAction::Focus => screen::go_to_command(&mut model.effects, &model.screen, &model.lesson),
        FieldAction::AskName => {
            editing::edit(model, Edit::Draft(stage::controls::NAME_COMMAND.into()));
            model.run.stage.asks_name = true;
        }
        FieldAction::SwitchExactness => model.screen.runs_lines_exactly ^= true,
    }
}

fn update_tool(model: &mut Model, action: ToolAction) {
    match action {
        ToolAction::Open(tool) => stage::open_tool(model, tool),
        ToolAction::OpenSection(section) => {
            model.runs.said.clear();
            model.screen.open_section(section);
        }
        ToolAction::Toggle(pane) => panes::toggle(&mut model.screen, &mut model.run.selection, pane),
        ToolAction::Explain => guide::explain(model),
        ToolAction::EditLogs => log_editor::open(model),
        ToolAction::Close => screen::close_tool(&mut model.screen, &mut model.run.selection),
        ToolAction::Fold => model.screen.folded ^= true,
        ToolAction::ReadKey(key) => Rc::make_mut(&mut model.run.read_comparison).key = key,
        ToolAction::CompareReads => {
            let comparison = Rc::make_mut(&mut model.run.read_comparison);
            comparison.at = model.run.now;
            comparison.tried = reads::compare(&model.run.frame.cluster, &comparison.key.trim().into());
        }
    }
}

fn open(model: &mut Model, action: OpenAction) {
    match action {
        OpenAction::New => _ = runs::start_new_run(model, Model::first_setup(), NewPace::AsBefore),
        OpenAction::FreshCluster(servers) => guide::start_over(model, Some(servers), NewPace::AsBefore),
        OpenAction::OpeningScreen => guide::start_over(model, None, NewPace::Usual),
        OpenAction::Begin { name, script, play } => {
            _ = opening::start_from_script(model, name, &script, play)
        }
        OpenAction::Scenario(id) => _ = scenario::open(model, id),
        OpenAction::Ending(id) => scenario::open_ending(model, id),
        OpenAction::RunWithout(rule, script) => missing_rule::open(model, rule, script),
        OpenAction::RepairByEntry => repair::replay_by_entry(model),
        OpenAction::Saved(name) => {
            if autosave::may_leave(&mut model.runs) {
                autosave::schedule_save(model);
                model.effects.push(Effect::FetchRun(name));
            }
        }
        OpenAction::Text { name, text } => opening::on_text_loaded(model, &name, text),
        OpenAction::File { name, text } => {
            model.pending.opened_file = Some(name.strip_suffix(".raft").unwrap_or(&name).into());
            opening::on_text_loaded(model, &model.runs.unique_name(&name), text);
        }
    }
}

fn leave(model: &mut Model, action: LeaveAction) {
    match action {
        LeaveAction::Scenario => scenario::leave(model),
        LeaveAction::Course if model.shows_puzzles() => _ = model.go(Move::Leave),
        LeaveAction::Course => lesson::opening::leave(model),
        LeaveAction::Drafts => update_course(model, |model| {
            preview::close(model);
            lesson::opening::show_list(model);
        }),
    }
}

fn update_page(model: &mut Model, action: PageAction) {
    match action {
        PageAction::CloseDialog => model.screen.dialog = None,
        PageAction::OpenLibrary(shelf) => screen::open_library(model, shelf),
        PageAction::SetHomework => screen::open_homework_form(model),
        PageAction::Present => screen::toggle_presenting(model),
        PageAction::Blank => model.is_blank ^= true,
        PageAction::OpenNotes => model.effects.push(Effect::OpenNotes),
        PageAction::SwitchProse => Rc::make_mut(&mut model.lesson).at.is_prose_switched ^= true,
        PageAction::UnfoldLogs => Rc::make_mut(&mut model.lesson).at.shows_logs = true,
        PageAction::ChangeTheme => screen::change_theme(&mut model.screen, &mut model.effects),
        PageAction::SetPreferences(chosen) => {
            screen::apply_preferences(&mut model.screen, &mut model.effects, chosen)
        }
        PageAction::SwitchWords => screen::toggle_paper_words(model),
        PageAction::SetTextSize(size) => screen::set_text_size(model, size),
        PageAction::EnlargeText => screen::set_text_size(model, model.screen.text_size.larger()),
        PageAction::ShrinkText => screen::set_text_size(model, model.screen.text_size.smaller()),
        PageAction::ShowLocks => assignment::show_locks(model),
        PageAction::Define(text) => model.notice = Some(Notice { text, offer: None }),
        PageAction::Dismiss => model.notice = None,
        // The views carry these out.
        PageAction::ChooseLanguage(_) | PageAction::Visit(_) => {}
    }
}

/// Runs `handle`, which may load the list of lessons or the glossary. If either has changed, rebuilds the open palette.
pub(super) fn update_course(model: &mut Model, handle: impl FnOnce(&mut Model)) {
    let (index, glossary) = (model.lesson.index.clone(), model.lesson.glossary.clone());
    handle(model);
    if model.lesson.index != index || model.lesson.glossary != glossary {
        palette::rebuild(model);
    }
}

/// Applies input to the palette and then runs the chosen action, if any.
fn update_palette(model: &mut Model, action: PaletteAction) {
    if let Some(ChosenAction { msg, focus }) =
        palette::apply_input(&mut model.palette, &mut model.screen, action)
    {
        act(model, msg);
        model.effects.extend(focus);
    }
}

/// Returns the download of the figures as CSV. The file name shows whether rules are switched off.
fn export_figures(model: &Model) -> Effect {
    let figures = model.run.frame.figures.up_to(model.run.now);
    let rows = figures::rows(&figures).map(|row| row + "\n");
    let modified = if model.run.frame.cluster.rules.are_modified() { " modified Raft" } else { "" };
    let name = format!("{}{modified} figures.csv", model.runs.name);
    let text = format!("{}\n{}", figures::CSV_HEADER, rows.collect::<String>());
    Effect::Download { name, text }
}
