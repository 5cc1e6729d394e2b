//! Moving between steps, and the actions within one.

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::branches::state::{BranchAction, UndoStep};
use crate::features::lessons::course::{Achievement, Course};
use crate::features::lessons::data;
use crate::features::lessons::link::Link;
use crate::features::lessons::own_run::{adopt_run, mark_stop};
use crate::features::lessons::place::{AnswerState, Explanation, SolutionState, StepState};
use crate::features::lessons::progress::StepOutcome;
use crate::features::lessons::renaming::rename_servers;
use crate::features::lessons::stage::{self, StagedRun};
use crate::features::lessons::state::{LessonAction, LessonState, LoadState};
use crate::features::lessons::sync::has_left_script;
use crate::features::lessons::{
    answers, attempt, consequence, evidence, homework, options, show, slide, subject,
};
use crate::features::result_codes::state::VERIFY_FRAGMENT;
use crate::features::runs::autosave;
use crate::features::share::assignment::{self, Reveal};
use crate::features::story::notes;
use crate::lesson::data::{Lesson, Part, Sheet};
use crate::lesson::stage::begins_new_run;
use crate::model::action::Action;
use crate::model::activity::Move;
use crate::model::context::{Context, Request};
use crate::model::layout::{LibraryTab, Tool};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::recording::Player;
use crate::story::turning::stops::{Position, moment_of};
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::timeline::segment::Segment;
use crate::words::language::phrase;

/// What is left to do after the state of a step has changed.
#[must_use]
pub enum Sequel {
    Nothing,
    /// Load the step's run again, and play its segment.
    Play,
    /// Load the step's run again, and skip to the end of its segment.
    Show,
    OpenStep(usize),
    /// Go on to a step in any lesson.
    Open(Link),
    /// Go to the neighbouring item of the lecture.
    PassOn(Direction),
    Leave,
}

pub(crate) fn carry_out(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, sequel: Sequel) {
    match sequel {
        Sequel::Nothing => {}
        Sequel::Play => load_step_run(lesson, run, cx, true),
        Sequel::Show => load_step_run(lesson, run, cx, false),
        Sequel::OpenStep(step) => open_step(lesson, run, cx, step),
        Sequel::Open(link) => go_on_to(lesson, run, cx, link),
        Sequel::PassOn(direction) => _ = cx.pass_on(direction),
        Sequel::Leave => cx.request(Request::Go(Move::Leave)),
    }
}

/// Handles a message for the open lesson or challenge.
pub fn step(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, learn: LessonAction) {
    let has_clicker = cx.surface.has_clicker() || lesson.is_in_lecture;
    let is_missing_item = lesson.is_in_lecture && pending_file(lesson).is_some();
    let find_explanation =
        |direction| slide::find_explanation(lesson, direction).filter(|_| cx.surface.asks_class());
    let has_attempt = lesson.at.actions > 0 && lesson.at.solution != SolutionState::Played;
    let has_steps = lesson.lesson.is_some();
    let before = lesson.clone();
    let sequel = match learn {
        LessonAction::Hint => return Rc::make_mut(lesson).at.hints += 1,
        LessonAction::CopyCode => return copy_code(lesson, cx, false),
        LessonAction::CopyResultLink => return copy_code(lesson, cx, true),
        LessonAction::Pick(id) => return answers::toggle_pick(lesson, id),
        LessonAction::Sweep(id) => return answers::add_pick(lesson, id),
        LessonAction::Wait => return consequence::let_time_pass(&mut run.timeline, lesson),
        LessonAction::Next if !has_steps && let Some(link) = homework::next(lesson, &cx.visitor.course) => {
            Sequel::Open(link)
        }
        LessonAction::Back if !has_steps && let Some(link) = homework::previous(lesson) => Sequel::Open(link),
        LessonAction::Next | LessonAction::Back if is_missing_item && lesson.error.is_none() => {
            return;
        }
        LessonAction::Next if is_missing_item => Sequel::PassOn(Direction::Onward),
        LessonAction::Back if is_missing_item => Sequel::PassOn(Direction::Back),
        _ if !lesson.is_loaded() => {
            cx.screen.open_library(LibraryTab::Lessons);
            return cx.request(Request::FetchIndex);
        }
        LessonAction::Next if let Some(part) = find_explanation(Direction::Onward) => {
            return explain(lesson, cx, part);
        }
        LessonAction::Back if let Some(part) = find_explanation(Direction::Back) => {
            return explain(lesson, cx, part);
        }
        LessonAction::Next if has_clicker || lesson.is_staged() && lesson.at.has_more_notes => {
            advance_within_step(&mut run.timeline, lesson, cx)
                .unwrap_or_else(|| find_next(lesson, &cx.visitor.course))
        }
        LessonAction::Next => find_next(lesson, &cx.visitor.course),
        // The clicker must find its way back from the run of a lecture's puzzle.
        LessonAction::Back if cx.lecture.is_on() && lesson.is_generated() && lesson.at.step == 0 => {
            Sequel::Leave
        }
        LessonAction::Back if has_clicker => {
            let cue = notes::find(run, Direction::Back);
            go_back_within_step(&mut run.timeline, lesson, cue).unwrap_or_else(|| go_back(lesson))
        }
        LessonAction::Back => go_back(lesson),
        LessonAction::Step(step) => Sequel::OpenStep(step),
        LessonAction::Skip => return show::finish(&mut run.timeline),
        LessonAction::Answer(choice) => answers::choose(lesson, choice),
        LessonAction::Number(text) => answers::type_number(lesson, &text),
        LessonAction::AnswerPicked => answers::answer_picked(lesson),
        LessonAction::Solution if !lesson.has_solution() => Sequel::Nothing,
        LessonAction::Solution => show_or_play_solution(&mut Rc::make_mut(lesson).at),
        LessonAction::Again => return start_again(lesson, run, cx),
        LessonAction::ResumeAttempt => return resume_attempt(lesson, run, cx),
        LessonAction::TakeOver => {
            attempt::keep(lesson, run, cx);
            mark_stop(lesson, run.timeline.player());
            return adopt_run(lesson, run, cx);
        }
        LessonAction::ComeBack => return return_to_step(lesson, run, cx),
        // `update` handles these.
        LessonAction::Show
        | LessonAction::Open(_)
        | LessonAction::Leave
        | LessonAction::Explain(..)
        | LessonAction::CloseAside
        | LessonAction::SwitchProse
        | LessonAction::UnfoldLogs
        | LessonAction::Retry
        | LessonAction::OpenReview
        | LessonAction::OpenDaily => Sequel::Nothing,
    };
    let replaces_run = matches!(sequel, Sequel::Play | Sequel::Show);
    if replaces_run {
        attempt::keep(&before, run, cx);
    }
    carry_out(lesson, run, cx, sequel);
    // Without a word, a saved entry would seem to change.
    if replaces_run && has_attempt && before.task().is_some() {
        let text = phrase!("task.is_reset").to_string();
        let undo = Action::Lesson(LessonAction::ResumeAttempt);
        cx.screen.notice = Some(Notice::new(text, phrase!("branches.undo").text(), undo));
    }
}

/// Replaces the played solution, or the task's beginning, by the attempt that was kept.
fn resume_attempt(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if cx.visitor.course.offers_attempt(lesson) {
        let sequel = restart(&mut Rc::make_mut(lesson).at);
        carry_out(lesson, run, cx, sequel);
        cx.request(Request::ResumeAttempt);
    }
}

/// Shows a part of the explanation on a slide. The close-up opens once the views are updated.
fn explain(lesson: &mut Rc<LessonState>, cx: &mut Context, part: Explanation) {
    if std::mem::replace(&mut Rc::make_mut(lesson).at.explanation, part) == Explanation::CloseUp {
        cx.screen.close_if_open(Tool::Inside);
    }
}

/// Advances within a step: through its notes, and for a presenter's clicker on to its end, then through an attempt, and then
/// to the answer or the solution. Returns `None` if nothing is left to show.
fn advance_within_step(
    timeline: &mut Timeline,
    lesson: &mut Rc<LessonState>,
    cx: &mut Context,
) -> Option<Sequel> {
    let asks = matches!(lesson.step().map(|step| &step.part), Some(Part::Ask(_)));
    let at = &lesson.at;
    let is_unsolved = lesson.has_solution() && at.reached.is_none() && at.solution != SolutionState::Played;
    match timeline.is_within_segment() {
        true if timeline.playback().playing => timeline.play_on(None),
        true => timeline.playback_mut().play(),
        false if asks && at.answer == AnswerState::Open => return Some(answers::reveal(lesson)),
        false if is_unsolved && at.actions > 0 && consequence::play_rest_of_attempt(timeline, lesson) => {}
        false if is_unsolved => match assignment::decide_reveal(cx) {
            Reveal::Show => {
                Rc::make_mut(lesson).at.solution = SolutionState::Played;
                return Some(Sequel::Play);
            }
            Reveal::Wait => {}
            Reveal::Skip => return None,
        },
        false => return None,
    }
    Some(Sequel::Nothing)
}

/// Undoes one press of a presenter's clicker: goes to the note before, or hides the answer or the solution. Returns
/// `None` at the step's first stop. `cue` is the note before the playhead, if there is one.
fn go_back_within_step(
    timeline: &mut Timeline,
    lesson: &mut Rc<LessonState>,
    cue: Option<Position>,
) -> Option<Sequel> {
    let begin = timeline.segment()?.begin;
    if let Some(cue) = cue.filter(|cue| *cue > begin) {
        timeline.go_to_event(moment_of(cue));
        return Some(Sequel::Nothing);
    }
    let at = &mut Rc::make_mut(lesson).at;
    if at.answer == AnswerState::Open && at.solution != SolutionState::Played {
        return None;
    }
    *at = at.restarted();
    Some(Sequel::Show)
}

/// Returns whether the open lesson or plan has more to show.
pub fn has_more(lesson_state: &LessonState) -> bool {
    match lesson_state.is_in_lecture {
        true => !lesson_state.has_ended_plan(),
        false => {
            lesson_state.lesson.as_ref().is_some_and(|lesson| lesson_state.at.step + 1 < lesson.steps.len())
        }
    }
}

/// Records whether the lesson is an item of a lecture, and whether it is the last item of a plan.
pub(crate) fn set_place_in_lecture(lesson: &mut Rc<LessonState>, is_item: bool, ends_plan: bool) {
    if (lesson.is_in_lecture, lesson.ends_plan) != (is_item, ends_plan) {
        let lesson = Rc::make_mut(lesson);
        lesson.is_in_lecture = is_item;
        lesson.ends_plan = ends_plan;
    }
}

/// Returns where *Next* leads from the end of a step.
fn find_next(lesson: &LessonState, course: &Course) -> Sequel {
    if lesson.is_in_lecture {
        Sequel::PassOn(Direction::Onward)
    } else if lesson.is_review || lesson.is_generated() && !has_more(lesson) {
        Sequel::Leave
    } else if has_more(lesson) {
        Sequel::OpenStep(lesson.at.step + 1)
    } else if lesson.homework_position().is_some() {
        homework::next(lesson, course).map_or(Sequel::Nothing, Sequel::Open)
    } else {
        next_lesson(lesson, course).map_or(Sequel::Nothing, |id| Sequel::Open(Link::lesson(&id, None)))
    }
}

/// Handles *Back* at the beginning of a step. The first step begins again.
fn go_back(lesson: &mut Rc<LessonState>) -> Sequel {
    match lesson.at.step.checked_sub(1) {
        _ if lesson.is_in_lecture => Sequel::PassOn(Direction::Back),
        Some(before) => Sequel::OpenStep(before),
        None if let Some(link) = homework::previous(lesson) => Sequel::Open(link),
        None => restart(&mut Rc::make_mut(lesson).at),
    }
}

/// Shows the step's last stop: its end, with the answer and its explanation, or with the solution.
pub(crate) fn show_outcome(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    attempt::keep(lesson, run, cx);
    let is_slide = cx.surface.asks_class();
    let open = Rc::make_mut(lesson);
    if open.is_asking() {
        open.at.answer = AnswerState::Given(None);
        if is_slide {
            open.at.explanation =
                open.offered_close_up().map_or(Explanation::Reason, |_| Explanation::CloseUp);
        }
    } else if open.has_solution() {
        open.at.solution = SolutionState::Played;
    }
    load_step_run(lesson, run, cx, false);
}

/// Returns the id of the lesson after the open one.
pub(crate) fn next_lesson(lesson_state: &LessonState, course: &Course) -> Option<String> {
    let (LoadState::Here(index), Some(lesson)) = (&course.index, &lesson_state.lesson) else { return None };
    let position = index.lessons.iter().position(|listed| listed.id == lesson.id)?;
    index.lessons.get(position + 1).map(|listed| listed.id.clone())
}

/// Opens a loaded lesson or challenge, if it is still wanted.
pub(crate) fn on_loaded(
    lesson_state: &mut Rc<LessonState>,
    run: &mut Run,
    cx: &mut Context,
    file: &str,
    text: Result<String, String>,
) {
    if pending_file(lesson_state).is_none_or(|lacking| lacking != file) {
        return;
    }
    let link = lesson_state.link.clone();
    let is_lesson = link.file == file && link.to_challenge().is_none();
    let read = text.and_then(|text| match is_lesson {
        true => data::lesson(&text).map(|lesson| begin_lesson(Rc::make_mut(lesson_state), lesson, &link)),
        false => data::sheet(&text).map(|sheet| begin_challenge(Rc::make_mut(lesson_state), sheet)),
    });
    match read {
        Ok(Sequel::OpenStep(step)) if lesson_state.is_review => begin_step(lesson_state, run, cx, step),
        Ok(Sequel::Play) => begin_run(lesson_state, run, cx),
        Ok(sequel) => carry_out(lesson_state, run, cx, sequel),
        Err(why) => Rc::make_mut(lesson_state).error = Some(why),
    }
}

/// Goes to another step, lesson or challenge within the open activity.
pub(crate) fn go_on_to(lesson_state: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, link: Link) {
    cx.request(Request::FetchIndex);
    cx.screen.dialog = None;
    if let Some(lesson) = lesson_state
        .lesson
        .as_ref()
        .filter(|_| !lesson_state.is_review && lesson_state.link.file == link.file)
    {
        let step = link.find_step(lesson).unwrap_or(0);
        // A link asks its question again, unlike *Back* and the list of steps.
        Rc::make_mut(lesson_state).forget_answer(step);
        return open_step(lesson_state, run, cx, step);
    }
    attempt::keep(lesson_state, run, cx);
    cx.screen.make_room_for_text();
    cx.screen.aside = None;
    cx.request(Request::Fetch(link.file.clone()));
    *run.timeline.segment_mut() = None;
    let LessonState { homework, is_in_lecture, ends_plan, .. } = (**lesson_state).clone();
    *lesson_state = Rc::new(LessonState { homework, is_in_lecture, ends_plan, ..LessonState::new(link) });
}

/// Returns the file that the panel is waiting for, if any.
pub fn pending_file(lesson: &LessonState) -> Option<String> {
    match (lesson.step().map(|step| &step.part), &lesson.sheet) {
        (Some(Part::Challenge(id)), None) => Some(Link::challenge(id).file),
        (Some(_), _) | (_, Some(_)) => None,
        (None, None) => Some(lesson.link.file.clone()),
    }
}

/// Forgets the lesson's error, and returns the file to request again.
pub(crate) fn retry(lesson: &mut LessonState) -> Option<String> {
    lesson.error = None;
    pending_file(lesson)
}

/// Returns the tab of the library that lists the open lesson; `None` if leaving the lesson opens no list.
pub(crate) fn find_list(lesson: &LessonState, is_presenting: bool) -> Option<LibraryTab> {
    if lesson.is_review {
        Some(LibraryTab::Practice)
    } else if lesson.link.to_challenge().is_some() {
        Some(LibraryTab::Challenges)
    } else {
        (lesson.puzzle.is_none() && !is_presenting).then_some(LibraryTab::Lessons)
    }
}

fn begin_lesson(lesson_state: &mut LessonState, lesson: Lesson, link: &Link) -> Sequel {
    let position = link.find_step(&lesson);
    // An author who renames the open step of a draft stays at that step.
    let step = position.unwrap_or(lesson_state.at.step.min(lesson.steps.len() - 1));
    lesson_state.is_review &= position.is_some();
    let renamed = lesson_state.is_review.then(|| rename_servers(&lesson, step, lesson_state.review_variant));
    lesson_state.lesson = Some(Rc::new(renamed.flatten().unwrap_or(lesson)));
    Sequel::OpenStep(step)
}

fn begin_challenge(lesson: &mut LessonState, sheet: Sheet) -> Sequel {
    lesson.sheet = Some(Rc::new(sheet));
    Sequel::Play
}

/// Opens a step of the current lesson.
pub(crate) fn open_step(lesson_state: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, step: usize) {
    let Some(lesson) = lesson_state.lesson.clone().filter(|lesson| step < lesson.steps.len()) else {
        return;
    };
    if lesson_state.is_review {
        // The other steps need the servers' original names.
        return go_on_to(lesson_state, run, cx, Link::lesson(&lesson.id, Some(&lesson.steps[step].id)));
    }
    begin_step(lesson_state, run, cx, step);
}

/// Like [`open_step`], also for the one step of a review.
pub(crate) fn begin_step(lesson_state: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, step: usize) {
    let Some(lesson) = lesson_state.lesson.clone() else { return };
    attempt::keep(lesson_state, run, cx);
    let begins_new_run = has_left_script(run.timeline.player(), lesson_state);
    // A lesson that has only just loaded has no servers yet.
    let is_next = step == lesson_state.at.step + 1 && !lesson_state.at.servers.is_empty();
    let earlier = is_next.then(|| options::read_assumptions(&run.timeline.player().checked().cluster));
    let here = &lesson.steps[step];
    let open = Rc::make_mut(lesson_state);
    let left =
        std::mem::replace(&mut open.at, StepState { step, begins_new_run, earlier, ..StepState::default() });
    open.given_answers.extend(left.find_given_answer().map(|answer| (left.step, answer)));
    // A class sees each question open, whatever its lecturer has answered.
    let is_alone = cx.surface.records_answers() && !open.is_in_lecture;
    if let Some(answer) = open.given_answers.remove(&step).filter(|_| is_alone) {
        open.at.repeat_answer(answer);
    }
    open.sheet = None;
    open.error = None;
    open.link = Link::lesson(&lesson.id, Some(&here.id));
    cx.screen.aside = None;
    if !open.is_generated() {
        let seen = Achievement::Step {
            lesson: lesson.id.clone(),
            step: here.id.clone(),
            outcome: StepOutcome::Seen,
        };
        cx.request(Request::Record(seen));
    }
    begin_run(lesson_state, run, cx);
    if let Part::Challenge(id) = &here.part {
        cx.request(Request::Fetch(Link::challenge(id).file));
    }
}

/// Plays the run of a step or challenge that has just opened, or goes on from the learner's earlier attempt.
fn begin_run(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    let is_answered = lesson.at.answer != AnswerState::Open;
    load_step_run(lesson, run, cx, !is_answered);
    attempt::request_resume(lesson, cx);
}

/// Loads the step's run, and either plays its segment or skips to the end.
pub(super) fn load_step_run(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, play: bool) {
    match build_step_run(lesson).and_then(|staged| open_staged_run(lesson, run, cx, &staged)) {
        Ok(()) if play && show::is_under_way(run) => run.timeline.playback_mut().play(),
        Ok(()) if play => {}
        Ok(()) => show::finish(&mut run.timeline),
        Err(why) => Rc::make_mut(lesson).error = Some(why),
    }
}

/// Builds the step's run, including the reveal or solution if the learner has got that far.
fn build_step_run(lesson_state: &LessonState) -> Result<StagedRun, String> {
    let (at, none) = (&lesson_state.at, Vec::new());
    let (mut before, show) = match (&lesson_state.sheet, &lesson_state.lesson) {
        (Some(sheet), _) => (none, sheet.challenge.start.text.as_str()),
        (None, Some(lesson)) => {
            (stage::earlier_scripts(lesson, at.step), lesson.steps[at.step].show.as_str())
        }
        (None, None) => (none, ""),
    };
    let further = match (lesson_state.step().map(|step| &step.part), lesson_state.task()) {
        (Some(Part::Ask(ask)), _) if at.answer != AnswerState::Open => Some(ask.reveal.as_str()),
        (_, Some(task)) if at.solution == SolutionState::Played => Some(task.solution.as_str()),
        _ => None,
    };
    let last = match further {
        Some(further) => {
            before.push(show);
            further
        }
        None if before.is_empty() || begins_new_run(show) => {
            let (setup, story) = stage::split_setup(show);
            before.extend((!setup.is_empty()).then_some(setup));
            story
        }
        None => show,
    };
    stage::stage(&before, last)
}

fn open_staged_run(
    lesson_state: &mut Rc<LessonState>,
    run: &mut Run,
    cx: &mut Context,
    staged: &StagedRun,
) -> Result<(), String> {
    let player = Player::open(staged.recording.clone()).map_err(|refused| refused.to_string())?;
    // A lesson loads after its link was read. A report about that link, or about the run that was left, must
    // outlast the loading.
    let report = cx
        .screen
        .notice
        .take()
        .filter(|it| cx.screen.unknown_lock.is_some() || autosave::is_about_unsaved_run(it));
    let replaced_what_if = autosave::warn_if_unsaved(cx.services, &run.name);
    run.replace(player, cx.screen);
    run.timeline.begin_lesson();
    cx.screen.notice = replaced_what_if.or(report);
    run.timeline.playback_mut().end_fast_forward();
    run.seen = None;
    run.timeline.play_to(staged.begin);
    let (slowed, events) =
        (run.timeline.playback().slowdown(), show::preview_events(run.timeline.player(), staged.end));
    let segment = Segment { end: staged.end, noted: staged.noted, ..Segment::empty(staged.begin) }.paced(
        staged.begin.0,
        &events,
        slowed,
    );
    run.timeline.playback_mut().pause(Pause::Waiting);
    run.timeline.playback_mut().forget_choice();
    *run.timeline.segment_mut() = Some(segment);
    let first = staged.recording.acts.len();
    let mut at_end = run.timeline.player().clone();
    show::play_to(&mut at_end, staged.end);
    let lesson_state = Rc::make_mut(lesson_state);
    lesson_state.at.shows_logs |= subject::needs_logs(lesson_state, &at_end.checked().cluster);
    lesson_state.at.subject = subject::of_step(lesson_state);
    let mut earlier =
        lesson_state.at.earlier.take().unwrap_or_else(|| options::read_earlier_assumptions(lesson_state));
    options::remove_secrets(&mut earlier.settings, lesson_state);
    lesson_state.at.earlier = Some(earlier);
    lesson_state.at.begins_new_run |= options::leaves_earlier_run(lesson_state);
    lesson_state.at.end = Some(at_end.time_and_event_count());
    lesson_state.at.servers = at_end.checked().cluster.machines.keys().copied().collect();
    (
        lesson_state.at.away,
        lesson_state.at.shown,
        lesson_state.at.setup_statement_count,
        lesson_state.at.reached,
    ) = (false, false, first, None);
    let name = lesson_state.lesson.as_ref().map(|lesson| &lesson.title);
    let name = name.or(lesson_state.sheet.as_ref().map(|sheet| &sheet.challenge.title)).cloned();
    run.name = cx.visitor.saved_runs.unique_name(&name.unwrap_or_default());
    Ok(())
}

/// Records the learner's prediction. `choice` is `None` if they skipped it or matched no option.
pub fn predict(lesson: &mut Rc<LessonState>, choice: Option<usize>) -> Sequel {
    let Some(Part::Ask(ask)) = lesson.step().map(|step| &step.part) else { return Sequel::Nothing };
    if lesson.at.answer != AnswerState::Open || choice.is_some_and(|choice| choice >= ask.choices.len()) {
        return Sequel::Nothing;
    }
    Rc::make_mut(lesson).at.answer = AnswerState::Given(choice);
    Sequel::Play
}

/// Shows the solution, or plays it if it is already shown.
fn show_or_play_solution(at: &mut StepState) -> Sequel {
    if at.solution == SolutionState::Closed {
        at.solution = SolutionState::Open;
        Sequel::Nothing
    } else {
        at.solution = SolutionState::Played;
        Sequel::Play
    }
}

/// Begins the step again. *Undo* brings an unfinished attempt at its task back.
fn start_again(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if attempt::is_open(lesson) && lesson.at.actions > 0 {
        // A solution that is still playing counts even so.
        attempt::keep(lesson, run, cx);
        attempt::forget(lesson, cx);
    }
    let at = &lesson.at;
    // The actions of a played solution must not come back as the learner's own.
    let is_own = at.actions > 0 && at.reached.is_none() && at.solution != SolutionState::Played;
    let has_attempt = is_own && lesson.is_staged() && lesson.task().is_some();
    let attempt = has_attempt.then(|| UndoStep::of_step(run));
    let sequel = restart(&mut Rc::make_mut(lesson).at);
    carry_out(lesson, run, cx, sequel);
    if let Some(attempt) = attempt {
        run.branches.undo_stack.push(attempt);
        let undo = Action::Branch(BranchAction::Undo);
        cx.screen.notice =
            Some(Notice::new(phrase!("task.is_reset").to_string(), phrase!("branches.undo").text(), undo));
    }
}

pub(super) fn restart(at: &mut StepState) -> Sequel {
    *at = StepState { hints: at.hints, ..at.restarted() };
    Sequel::Play
}

/// Returns to the step where the learner left it, without replaying its segment.
fn return_to_step(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if !lesson.at.away {
        return;
    }

    let at = &mut Rc::make_mut(lesson).at;
    let stop = at.left_at.take();
    if let AnswerState::Told(chosen, _) = at.answer {
        at.answer = AnswerState::Given(chosen);
    }
    load_step_run(lesson, run, cx, false);
    evidence::restore_close_up(run, cx);
    if let Some(stop) = stop.filter(|stop| *stop < run.timeline.player().time_and_event_count()) {
        run.timeline.go_to_event(moment_of(stop));
    }
    attempt::request_resume(lesson, cx);
}

/// Copies the open challenge's result code, or with `is_link` a link that checks it.
fn copy_code(lesson: &mut Rc<LessonState>, cx: &mut Context, is_link: bool) {
    let earlier = lesson.earlier_solution(&cx.visitor.course.progress).map(|(_, code)| code);
    let Some(code) = lesson.earned_code().or(earlier).cloned() else { return };
    cx.effects.push(match is_link {
        true => Effect::CopyAddress { fragment: format!("{VERIFY_FRAGMENT}={code}"), frame: None },
        false => Effect::Copy(code),
    });
    Rc::make_mut(lesson).at.copy_status = Some("");
}

/// Returns whether the link failed because the course has no such lesson or challenge.
pub fn is_unknown_link(lesson: &LessonState, course: &Course) -> bool {
    let LoadState::Here(index) = &course.index else { return false };
    let link = &lesson.link;
    let (id, listed) =
        link.to_challenge().map_or((&*link.file, &index.lessons), |id| (id, &index.challenges));
    let has_failed = lesson.error.is_some() && lesson.lesson.is_none() && lesson.sheet.is_none();
    has_failed && listed.iter().all(|entry| entry.id != id)
}
