//! Guides a new visitor: the Write, Crash and Split buttons, the short answer to *Why?*, and prompts when idle.

pub mod alarm;
pub mod invitation;
pub mod second_line;
pub mod short_answer;
pub mod state;
pub mod stops;

use std::rc::Rc;

use crate::features::commands;
use crate::features::guide::alarm::Alarm;
use crate::features::guide::state::Guide;
use crate::features::lessons::requests::fit_to_task;
use crate::features::lessons::slide;
use crate::features::real_servers;
use crate::features::slide::is_open as is_slide;
use crate::features::story::notes;
use crate::features::why;
use crate::features::why::state::ExplainAction;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::{Narrator, Tool};
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{ServerId, Time};
use crate::recording::{Author, CommandLine};
use crate::sim::event::Trigger;
use crate::sim::statement::Statement;
use crate::story::card::Card;
use crate::story::last_action::{LastAction, MAX_STATEMENTS};
use crate::story::{self, Narration, Offer, Scene, Step, Suggestion, harm};
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::timeline::segment::is_note;
use crate::words::language::phrase;

/// Idle microseconds after which a client writes.
const IDLE_TIME_BEFORE_WRITE: f64 = 10_000_000.0;
/// Idle microseconds after which a suggestion appears beside the leader.
const IDLE_TIME_BEFORE_SUGGESTION: f64 = 25_000_000.0;
/// A longer frame means that the tab was hidden, which doesn't count as watching.
const MAX_FRAME_DURATION: f64 = 120_000.0;

/// Fits a button to the side that the user has chosen, and to a lesson's task.
pub fn adapt_offer(page: &RunPage, offer: Offer) -> Offer {
    let offer = story::write_after(page.run.commands.queue().statements(), offer);
    let mut offer =
        story::redirect_write(&page.run.timeline.frame().cluster, offer, page.run.commands.target());
    if let Some(lesson) = page.lesson() {
        offer = fit_to_task(lesson, offer);
    }
    if !page.policy().allows_all(&offer.statements) {
        offer.statements.clear();
    }
    offer
}

/// Shows the short answer to *Why?*, or explains the selected message. A simulated run waits meanwhile, so that the answer
/// can be read.
pub fn explain(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if let Some(message) = why::selected_message(&cx.page(run, role)) {
        return why::update(run, role, cx, ExplainAction::Of(message));
    }
    run.explanation = None;
    cx.screen.open_tool(Tool::Why);
    if !run.timeline.is_live() {
        run.timeline.playback_mut().pause(Pause::Why);
    }
}

/// Runs the statements that fix the cluster's problem, and resumes playback.
pub(crate) fn apply_remedy(run: &mut Run, role: &mut Role, cx: &mut Context, statements: Vec<Statement>) {
    cx.screen.dialog = None;
    cx.screen.close_if_open(Tool::Why);
    commands::press(run, role, cx, statements);
    run.timeline.playback_mut().resume();
}

/// Returns whether the user has paused and then done something that has no result until playback resumes.
pub fn awaits_play(run: &Run) -> bool {
    let is_action =
        |trigger: &Trigger| matches!(trigger, Trigger::Act(it) if !matches!(**it, Statement::Note(_)));
    let has_acted = run.timeline.now() >= run.timeline.latest()
        && run.timeline.player().events().last().is_none_or(|event| is_action(&event.trigger))
        && run.timeline.player().next_at().is_some();
    run.timeline.playback().is_pause_chosen() && (has_acted || !run.commands.queue().is_empty())
}

/// Returns the tour's next step and the card about the user's last action; `None` where the page doesn't guide.
pub fn advise(page: &RunPage) -> Option<(Step, Option<Card>)> {
    let cluster = &page.run.timeline.frame().cluster;
    if page.layout().narrator != Some(Narrator::Card) || cluster.rules.are_modified() {
        return None;
    }
    let next = real_servers::adapt_suggestion(page, story::next(cluster, &page.run.guide.tried));
    let card = card(page, &next);
    Some((if card.as_ref().is_some_and(|card| card.is_under_way) { Step::Wait } else { next.step }, card))
}

/// Returns the card about the user's last action before the playhead; `None` if there was none.
pub fn card(page: &RunPage, next: &Suggestion) -> Option<Card> {
    let cluster = &page.run.timeline.frame().cluster;
    // A lesson's set-up isn't the learner's doing, and the card might answer its question.
    if page.lesson().is_some() && (page.run.guide.is_untouched() || page.is_asking()) {
        return None;
    }
    if cluster.is_replay() {
        return Some(Card::of(cluster, &LastAction::of_button(cluster, page.run.guide.tried.latest?), next));
    }
    let acts = &page.run.timeline.player().recording().acts;
    // Neither the page's first write nor a story's script is the user's doing.
    let story = notes::find_what_if(page).and_then(|(branch, _)| page.run.branches.get(branch));
    let scripted =
        story.map(|story| story.run.acts.iter().zip(acts.iter()).take_while(|(a, b)| a == b).count());
    let first = scripted.unwrap_or_else(|| usize::from(begins_with_idle_write(page.run)));
    let executed = first..page.run.timeline.player().executed_statement_count();
    let latest = executed.rev().take(MAX_STATEMENTS).filter_map(|position| acts.get(position));
    let statements: Vec<_> = latest.map(|act| (act.at, &act.statement)).collect();
    Some(Card::of(
        cluster,
        &LastAction::find(cluster, &statements, page.run.timeline.player().events())?,
        next,
    ))
}

/// Returns whether the page made the run's first statement by itself. A recording doesn't say so, but the user is
/// unlikely to begin with the same write.
pub fn begins_with_idle_write(run: &Run) -> bool {
    let acts = &run.timeline.player().recording().acts;
    let Some(first @ Statement::Ask { operation, .. }) = acts.get(0).map(|act| &act.statement) else {
        return false;
    };
    (run.guide.has_only_auto_write || acts.len() > 1)
        && operation.at.is_some_and(|leader| *first == story::first_write(leader))
}

/// Returns the leader beside which a suggestion is shown; `None` unless the visitor has only watched for a while.
pub fn suggestion(run: &Run) -> Option<ServerId> {
    run.guide
        .idle_time
        .filter(|idle| *idle >= IDLE_TIME_BEFORE_SUGGESTION)
        .and_then(|_| run.timeline.frame().cluster.leader())
}

/// Advances the guide by `wall` real microseconds. It runs during the jump in which playback has advanced.
pub fn tick(guide: &mut Guide, timeline: &mut Timeline, wall: f64) {
    guide.idle_time = guide.idle_time.map(|idle| idle + wall.min(MAX_FRAME_DURATION));
    if guide.idle_time.is_some_and(|idle| idle >= IDLE_TIME_BEFORE_WRITE)
        && guide.writes_example
        && !guide.has_only_auto_write
        && let Some(leader) = timeline.player().checked().cluster.leader()
    {
        guide.has_only_auto_write =
            timeline.act(story::first_write(leader), CommandLine::by(Author::Page)).is_ok();
    }
    if guide.shortens_waits && !Rc::ptr_eq(&timeline.player().frame(), timeline.frame()) {
        shorten_waits(timeline);
    }
}

/// Fast-forwards to an election, and lets a client give up on a dead server.
fn shorten_waits(timeline: &mut Timeline) {
    let cluster = &timeline.player().checked().cluster;
    let scene = Scene::of(cluster);
    let is_electing = cluster.network.in_flight.values().any(|flight| flight.packet.kind().contains("Vote"));
    let fast_forwards = scene.working_leader().is_none() && scene.majority_side.is_some() && !is_electing;
    // A statement at an earlier playhead position would replace the rest of the run.
    let is_present = timeline.player().now() > timeline.latest();
    if let Some(timeout) = story::prompt_retry(cluster).filter(|_| is_present) {
        _ = timeline.act(timeout, CommandLine::by(Author::Page));
    }
    timeline.playback_mut().fast_forwards = fast_forwards;
}

/// Updates what depends on the rest of the model, after each message.
pub fn sync(guide: &Guide, timeline: &mut Timeline, is_connected: bool) {
    // Real servers don't pause. With them, a pause never counts as chosen, so that the next action resumes playback.
    if is_connected && timeline.player().recording().is_real() {
        timeline.playback_mut().forget_choice();
    }
    if timeline.playback().playing {
        timeline.set_shows_event(false);
    }
    let playback = timeline.playback_mut();
    playback.fast_forwards &= guide.shortens_waits;
    if !playback.is_scenario || !playback.playing {
        playback.reading_time_left = 0.0;
    }
}

/// Returns the sentence that describes the whole cluster.
pub fn write_headline(page: &RunPage, narration: &Narration) -> String {
    let cluster = &page.run.timeline.frame().cluster;
    let alarm = Alarm::of(page);
    if page.is_asking() {
        phrase!("story.question").to_string()
    } else if is_about_harm(page) && !alarm.reports_loss(page.run) {
        describe_harm(page).unwrap_or_default()
    } else if cluster.rules.are_modified() && !alarm.reports_loss(page.run) {
        story::describe_modified(cluster)
    } else {
        narration.headline.clone()
    }
}

/// Returns a lesson's headline about harm. A lesson for beginners hasn't introduced the guarantees' names, even if the
/// visitor has chosen the paper's words.
fn describe_harm(page: &RunPage) -> Option<String> {
    let frame = page.run.timeline.frame();
    let events = page.run.timeline.player().events();
    if page.lesson().is_some_and(|lesson| lesson.is_lesson_for_beginners()) {
        return harm::describe_for_beginners(&frame.cluster, &frame.violations, events);
    }
    harm::list_sentences(&frame.cluster, &frame.violations, events, Time(0)).into_iter().next()
}

/// Returns whether a lesson's headline has to report harm. A lesson may hide the red line, which reports harm elsewhere.
pub fn is_about_harm(page: &RunPage) -> bool {
    (page.lesson().is_some() || is_slide(page)) && !page.is_asking() && Alarm::of(page) != Alarm::None
}

/// Returns whether the sentence on top describes the whole cluster in plain words, rather than the latest event.
pub fn shows_headline(page: &RunPage) -> bool {
    let shown = &page.run.timeline.throttled_frame().told;
    let is_remark = shown.at.is_some() && shown.event.is_none();
    // The guide has the captions, so the headline doesn't repeat them.
    if page.lesson().is_none() && !is_remark && notes::are_told(page) {
        return !page.run.timeline.shows_event()
            || page.run.timeline.player().events().last().is_some_and(is_note);
    }
    if page.surface.is_presenting && !is_remark && slide::has_caption_as_text(page) {
        return true;
    }
    // Later events must not make a cluster look healthy that has lost a saved entry.
    let alarm = Alarm::of(page);
    let has_loss = alarm.reports_loss(page.run) && !shown.broken;
    let is_old_harm = shown.broken && alarm == Alarm::Shrunk;
    let keeps_harm = is_about_harm(page) && !shown.broken && !page.run.timeline.playback().playing;
    if (page.lesson().is_some_and(|lesson| lesson.is_for_beginners())
        || has_loss
        || is_old_harm
        || keeps_harm)
        && !page.run.timeline.shows_event()
    {
        return !is_remark;
    }
    // Before a task's first action, the latest event is only a leftover of its set-up.
    let is_untouched = page.lesson().is_some_and(|lesson| {
        lesson.is_staged() && lesson.task().is_some() && lesson.at().shown && lesson.at().actions == 0
    });
    // With a rule off, the headline can say little, so it describes the events while the run plays.
    let is_expert = (page.lesson().is_some() && !is_untouched)
        || page.run.timeline.frame().cluster.rules.are_modified() && page.run.timeline.playback().playing;
    let is_latest = page.run.timeline.playback().playing
        || shown.event == page.run.timeline.frame().event.as_ref().map(|event| event.id);
    let is_echo = shown.event.is_some() && shown.event == page.run.guide.statement_event && is_latest;
    let is_alarm = shown.broken && page.unmodified_scenario().is_none();
    // The sentence about an event might answer a lesson's question.
    (page.is_asking() && !is_remark)
        || !(is_expert || page.run.timeline.shows_event() || is_remark || is_echo || is_alarm)
}
