//! Gives each action to its handler.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::features::article;
use crate::features::be_a_server;
use crate::features::be_a_server::state::{PracticeAction, Source};
use crate::features::branches;
use crate::features::chart;
use crate::features::commands;
use crate::features::commands::action::FieldAction;
use crate::features::commands::console::editing;
use crate::features::commands::skip;
use crate::features::compare;
use crate::features::compare::presses;
use crate::features::demo::editor;
use crate::features::guide;
use crate::features::history::scrubbing;
use crate::features::inspector::selection::{select, select_next, select_nth};
use crate::features::lessons;
use crate::features::lessons::course::{loading, review, students};
use crate::features::lessons::state::{HandInAction, LoadState};
use crate::features::log_editor;
use crate::features::puzzles;
use crate::features::puzzles::state::PuzzleAction;
use crate::features::result_codes;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::NewPace;
use crate::features::screen::{self, dialogs, layers, panes, preferences};
use crate::features::script;
use crate::features::search::action::PaletteAction;
use crate::features::search::{self as palette, ChosenAction};
use crate::features::share::assignment;
use crate::features::share::handout::Handout;
use crate::features::share::state::ShareAction;
use crate::features::stage::{self, repair};
use crate::features::story::action::StoryAction;
use crate::features::story::{self, Navigator};
use crate::features::write_the_rule;
use crate::features::write_the_rule::state::RuleAction;
use crate::features::{events, why};
use crate::figures;
use crate::lesson::hand_in::is_saved_hand_in;
use crate::model::action::{
    Action, DownloadAction, LeaveAction, OpenAction, PageAction, RingAction, SeekAction, TimeAction,
    ToolAction,
};
use crate::model::activity::{Move, Role};
use crate::model::context::Context;
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::{Run, first_setup};
use crate::model::screen::Dialog;
use crate::raft::ServerId;
use crate::shell::actions::act;
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::shell::runs::opening;
use crate::shell::{self, exercises, next, saving, scenarios, search, settings, sharing};
use crate::timeline::job::SkipTarget;
use crate::words::language::{name_rule, phrase};

pub(super) fn dispatch(model: &mut Model, action: Action) {
    match action {
        Action::Command(command) => {
            model.with_run(|run, role, cx| commands::controls::run_command(run, role, cx, command))
        }
        Action::Queue(action) => {
            model.with_run(|run, role, cx| commands::controls::update_queue(run, role, cx, action))
        }
        Action::Seek(SeekAction::Latest)
            if model.services.live.is_some() && shell::live::go_to_present(model) => {}
        Action::Time(TimeAction::PlayOrPause)
            if model.services.live.is_some()
                && !model.page().is_playing()
                && shell::live::catch_up(model) => {}
        Action::Seek(action) => model.with_run(|run, role, cx| seek(run, role, cx, action)),
        Action::Time(action) => model.with_run(|run, role, cx| update_time(run, role, cx, action)),
        Action::GoToStop(direction) => {
            if let Some(action) = next::turn(model, direction) {
                act(model, action);
            }
        }
        Action::Story(StoryAction::GoTo(stop)) => {
            model.with_run(|run, role, cx| story::go_to_stop(run, role, cx, stop))
        }
        Action::Story(StoryAction::Resume) => model.with_run(story::resume),
        Action::Branch(action) => model.with_run(|run, role, cx| branches::change(run, role, cx, action)),
        Action::History(action) => model.with_run(|run, _, _| {
            scrubbing::update(&mut run.viewport, &run.timeline, &mut run.hovered, action)
        }),
        Action::Chart(action) => model.with_run(|run, role, cx| chart::update(run, role, cx, action)),
        Action::Select(Some(Selection::Server(id))) if answers_with_server(model, id) => {}
        Action::Select(selection) => model.with_run(|run, _, cx| select(run, cx, selection)),
        Action::Ring(action) => model.with_run(|run, _, cx| update_ring(run, cx, action)),
        Action::Edit(edit) => model.with_activity(|activity, cx| editing::edit(activity, cx, edit)),
        Action::Field(FieldAction::Focus) => model.with_run(|_, role, cx| screen::go_to_command(role, cx)),
        Action::Field(FieldAction::AskName) => model.with_activity(commands::controls::ask_name),
        Action::Field(FieldAction::SwitchExactness) => model.visitor.runs_lines_exactly ^= true,
        Action::Tool(ToolAction::Close) => {
            model.with_selection(|selection, cx| screen::close_tool(cx.screen, selection))
        }
        Action::Tool(action) => model.with_run(|run, role, cx| update_tool(run, role, cx, action)),
        Action::Events(action) => model.with_run(|run, role, cx| events::update(run, role, cx, action)),
        Action::Explain(action) => model.with_run(|run, role, cx| why::update(run, role, cx, action)),
        Action::Inside(action) => model.with_run(|run, _, cx| run.step_inside(cx.screen).update(action)),
        Action::LogEditor(action) => shell::log_editor::update(model, action),
        Action::Compare(action) => model.with_run(|run, role, cx| compare::update(run, role, cx, action)),
        Action::WhatIf(action) => model.with_run(|run, role, cx| {
            let policy = cx.page(run, role).policy();
            presses::update(&mut run.compare, policy, cx, *action)
        }),
        Action::Demo(action) => model.with_run(|run, role, cx| editor::update(run, role, cx, action)),
        Action::Script(action) => model.with_run(|run, role, cx| script::update(run, role, cx, action)),
        Action::Live(action) => shell::live::press(model, action),
        Action::Download(DownloadAction::Figures) => {
            model.effects.extend(model.place.activity.run().map(export_figures))
        }
        Action::Download(DownloadAction::Picture(view, format)) => {
            model.place.screen.status.clear();
            model.effects.push(Effect::SavePicture(view, format));
        }
        Action::Open(action) => open(model, action),
        Action::Leave(action) => leave(model, action),
        Action::Runs(action) => shell::runs::change(model, action),
        Action::Share(action) => sharing::update(model, action),
        Action::Search(action) => search::update(model, action),
        Action::Lecture(action) => shell::lecture::update(model, *action),
        Action::HandIn(action) => {
            if action == HandInAction::Save {
                // A solution that is still playing belongs in the file.
                model.with_run(lessons::attempt::keep_open);
            }
            let homework = model.page().lesson().map(|lesson| lesson.homework().clone());
            model.with_course(|course, cx| students::update(course, cx, homework.as_ref(), action));
        }
        Action::Marks(action) => shell::lessons::update_marks(model, action),
        Action::Lesson(action) => update_course(model, |model| shell::lessons::update(model, action)),
        Action::Puzzle(PuzzleAction::Show) => exercises::open_table(model, puzzles::read_address("")),
        Action::Puzzle(action) => model.with_puzzle(|open, cx| puzzles::update(open, cx, action)),
        Action::Practice(PracticeAction::Start(skill)) => {
            _ = model.open(be_a_server::start(
                Source::Own(skill),
                model.visit.next_place(),
                &model.visitor.course,
            ))
        }
        Action::Practice(PracticeAction::StartRule(id)) => exercises::open_round(model, Source::of_round(id)),
        Action::Practice(PracticeAction::Retry) => {
            loading::set_bank(&mut model.visitor.course, LoadState::Not)
        }
        Action::Practice(PracticeAction::LoadMissed) => model.with_course(review::load_missed),
        Action::Practice(PracticeAction::AskAgain(lesson, step)) => {
            model.with_course(|course, cx| review::open_missed(course, cx, &lesson, &step))
        }
        Action::Practice(action) => {
            model.with_round(|round, cx| be_a_server::controls::update(round, cx, action))
        }
        Action::Rule(RuleAction::Open(rule)) => model.with_context(|cx| write_the_rule::open(cx, rule, None)),
        Action::Rule(action) => model.with_rule(|sheet, cx| write_the_rule::update(sheet, cx, action)),
        Action::Palette(action) => update_palette(model, action),
        Action::Show(Dialog::Palette) => shell::palette::open(model),
        Action::Show(Dialog::Picture) => {
            sharing::update(model, ShareAction::Show);
            model.with_activity(|activity, cx| dialogs::open(activity, cx, Dialog::Picture));
        }
        Action::Show(dialog) => model.with_activity(|activity, cx| dialogs::open(activity, cx, dialog)),
        Action::Escape => {
            if layers::passes_on_escape(&model.page()) {
                article::pass_key(&mut model.surface.article, "Escape");
            }
            let top = layers::list_open(&model.page()).next();
            model.with_selection(|selection, cx| layers::escape(top, selection, cx));
        }
        Action::Page(action) => update_page(model, action),
    }
}

fn seek(run: &mut Run, role: &Role, cx: &mut Context, action: SeekAction) {
    match action {
        SeekAction::Step(direction) => run.timeline.step(direction),
        SeekAction::GoToTurningPoint(direction) => {
            Navigator::new(run, role, cx).go_to_automatic_stop(direction)
        }
        SeekAction::Start => run.timeline.go_to_start(),

        SeekAction::Latest => story::go_to_end(&mut run.guide, &mut run.timeline, role, cx),
        SeekAction::ToTime(time) => run.timeline.seek(time),
        SeekAction::GoTo(target) => run.timeline.go_to(target),
        SeekAction::BeforeViolation => run.timeline.go_before_violation(),
    }
}

fn update_time(run: &mut Run, role: &mut Role, cx: &mut Context, action: TimeAction) {
    match action {
        TimeAction::PlayOrPause => run.timeline.play_or_pause(),
        TimeAction::Slower => run.timeline.playback_mut().slower(),
        TimeAction::Faster => run.timeline.playback_mut().faster(),
        TimeAction::Speed(stop) => run.timeline.playback_mut().choose_speed(stop),
        TimeAction::SkipToAnswers => skip::start(run, role, cx, SkipTarget::Answers),
        TimeAction::SkipToDeadline(deadline) => skip::start(run, role, cx, SkipTarget::Deadline(deadline)),
        TimeAction::StopSkip => _ = run.timeline.take_skip(),
    }
}

fn update_ring(run: &mut Run, cx: &mut Context, action: RingAction) {
    match action {
        RingAction::SelectNth(position) => select_nth(run, cx, position),
        RingAction::SelectNext(kind) => select_next(run, cx, kind),
        RingAction::ExpandMenu(expands) => cx.screen.expanded_menu = run.selection.filter(|_| expands),
        RingAction::StartGrouping => cx.screen.parting = true,
        RingAction::ReopenAlarm => run.guide.reopen_alarm(&run.timeline),
        RingAction::SwapPicture => cx.screen.prefers_logs ^= true,
    }
}

fn update_tool(run: &mut Run, role: &mut Role, cx: &mut Context, action: ToolAction) {
    match action {
        ToolAction::Open(tool) => stage::open_tool(run, role, cx, tool),
        ToolAction::OpenSection(section) => {
            cx.screen.status.clear();
            cx.screen.open_section(section);
        }
        ToolAction::Toggle(pane) => panes::toggle(cx.screen, cx.surface, &mut run.selection, pane),
        ToolAction::Explain => guide::explain(run, role, cx),
        ToolAction::EditLogs => log_editor::open(&mut run.log_editor, &run.timeline, cx.screen),
        // It needs no run, so `dispatch` handles it.
        ToolAction::Close => {}
        ToolAction::Fold => cx.screen.folded ^= true,
        ToolAction::ReadKey(key) => Rc::make_mut(&mut run.read_comparison).set_key(key),
        ToolAction::CompareReads => Rc::make_mut(&mut run.read_comparison).try_reads(&run.timeline),
    }
}

fn open(model: &mut Model, action: OpenAction) {
    match action {
        OpenAction::New => _ = shell::runs::start_new_run(model, first_setup(), NewPace::AsBefore),
        OpenAction::FreshCluster(servers) => shell::runs::start_over(model, Some(servers), NewPace::AsBefore),
        OpenAction::OpeningScreen => shell::runs::start_over(model, None, NewPace::Usual),
        OpenAction::FromSurvivor => shell::runs::recovery::start_from_survivor(model),
        OpenAction::Begin { name, script, play } => opening::start_from_script(model, name, &script, play),
        OpenAction::Scenario(id) => _ = scenarios::open(model, id),
        OpenAction::Ending(id) => {
            if scenarios::open(model, id) {
                model.with_run(|run, _, _| {
                    story::notes::go_to_number(run, story::opening::SHARED_FIGURE_8_NOTES)
                });
            }
        }
        OpenAction::RunWithout(rule, script) => {
            let name = model
                .visitor
                .saved_runs
                .unique_name(&phrase!("found.name", rule = name_rule(rule)).to_string());
            opening::on_text_loaded(model, &name, Ok(story::missing_rule::add_captions(rule, script)));
            if model.activity().run().is_some_and(|run| run.save_error.is_none()) {
                model.with_run(story::notes::open_at_first);
            }
        }
        OpenAction::RepairByEntry => model.with_run(repair::replay_by_entry),
        OpenAction::Saved(name) => {
            if model.place.may_leave() {
                saving::schedule_save(model);
                model.effects.push(Effect::FetchRun(name));
            }
        }
        OpenAction::Text { name, text } => opening::on_text_loaded(model, &name, text),
        OpenAction::File { name, text: Ok(text) } if is_saved_hand_in(&text) => {
            shell::lessons::update_marks(
                model,
                MarksAction::AddFiles(vec![result_codes::read_file(&name, &text)]),
            );
        }
        OpenAction::File { name, text } => {
            model.services.pending.opened_file = Some(name.strip_suffix(".raft").unwrap_or(&name).into());
            opening::on_text_loaded(model, &model.visitor.saved_runs.unique_name(&name), text);
        }
    }
}

fn leave(model: &mut Model, action: LeaveAction) {
    match action {
        LeaveAction::Scenario => model.with_run(story::opening::leave),
        LeaveAction::Course if model.page().shows_puzzles() => _ = model.go(Move::Leave),
        LeaveAction::Course => shell::lessons::leave(model),
        LeaveAction::Drafts => update_course(model, |model| {
            drafts::close(model);
            model.with_course(loading::show_list);
        }),
    }
}

fn update_page(model: &mut Model, action: PageAction) {
    let text_size = model.visitor.text_size;
    let Model { visitor, surface, effects, .. } = model;
    match action {
        PageAction::CloseDialog => model.place.screen.dialog = None,
        PageAction::OpenLibrary(library_tab) => settings::open_library(model, library_tab),
        PageAction::SetHomework => settings::open_homework_form(model),
        PageAction::SaveOneFile => {
            // The menu would cover the progress.
            model.place.screen.dialog = None;
            effects.push(Effect::SaveOneFile(Handout::of_page(model.services.drafts.clone())));
        }
        PageAction::Present => settings::toggle_presenting(model),
        PageAction::Blank => model.place.screen.is_blank ^= true,
        PageAction::OpenNotes => model.effects.push(Effect::OpenNotes),
        PageAction::ChangeTheme => preferences::change_theme(visitor, surface, effects),
        PageAction::SetPreferences(chosen) => preferences::apply(visitor, chosen, effects),
        PageAction::SwitchWords => settings::toggle_paper_words(model),
        PageAction::SetTextSize(size) => preferences::set_text_size(visitor, surface, size, effects),
        PageAction::EnlargeText => preferences::set_text_size(visitor, surface, text_size.larger(), effects),
        PageAction::ShrinkText => preferences::set_text_size(visitor, surface, text_size.smaller(), effects),
        PageAction::ShowLocks => model.with_context(assignment::show_locks),
        PageAction::Define(text) => model.place.screen.notice = Some(Notice { text, offer: None }),
        PageAction::Dismiss => model.place.screen.notice = None,
        // The views carry these out.
        PageAction::ChooseLanguage(_) | PageAction::Visit(_) => {}
    }
}

/// Runs `handle`, which may load the list of lessons or the glossary. If either has changed, rebuilds the open palette.
pub(super) fn update_course(model: &mut Model, handle: impl FnOnce(&mut Model)) {
    let (index, glossary) = (model.visitor.course.index().clone(), model.visitor.course.glossary().clone());
    handle(model);
    if *model.visitor.course.index() != index || *model.visitor.course.glossary() != glossary {
        model.with_activity(|activity, cx| palette::rebuild(activity, cx));
    }
}

/// Applies input to the palette and then runs the chosen action, if any.
fn update_palette(model: &mut Model, action: PaletteAction) {
    let chosen = model.with_activity(|activity, cx| palette::apply_input(activity, cx, action));
    if let Some(ChosenAction { msg, focus }) = chosen {
        act(model, msg);
        model.effects.extend(focus);
    }
}

/// Returns the download of the figures as CSV. The file name shows whether rules are switched off.
fn export_figures(run: &Run) -> Effect {
    let mut figures = run.timeline.frame().figures.up_to(run.timeline.now());
    run.commands
        .queue()
        .commands()
        .for_each(|waiting| figures.add_unsent(&waiting.statement, waiting.entered_at));
    let rows = figures::rows(&figures).map(|row| row + "\n");
    let modified = if run.timeline.frame().cluster.rules.are_modified() { " modified Raft" } else { "" };
    let name = format!("{}{modified} figures.csv", run.name);
    let text = format!("{}\n{}", figures::csv_header(), rows.collect::<String>());
    Effect::Download { name, text }
}

/// Takes a pressed server as the answer to a lesson's question. Returns `false` if no question asks for one.
fn answers_with_server(model: &mut Model, id: ServerId) -> bool {
    let mut is_answer = false;
    model.with_lesson(|open, run, cx| is_answer = lessons::answers::press_server(open, run, cx, id));
    is_answer
}
