//! Answers "Why?" questions, seeks to their causes, and replays a run without a rule.

pub mod state;

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::features::branches;
use crate::features::commands;
use crate::features::commands::console::line::LineContent;
use crate::features::runs::autosave;
use crate::features::why::state::{ExplainAction, OpenExplanation};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::rules::Rule;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::timeline::playback::Pause;
use crate::why::Subject;
use crate::words::language::{Slot, name_rule, phrase};

/// Applies a user action to the "Why?" view.
pub fn update(run: &mut Run, role: &mut Role, cx: &mut Context, msg: ExplainAction) {
    match msg {
        ExplainAction::Selected => {
            match run.selection.and_then(subject).or(caption_subject(&cx.page(run, role))) {
                Some(subject) if !is_being_explained(run, subject) => {
                    show_explanation(run, cx.screen, subject)
                }
                // The inspector shows nothing else for an event, so keep the answer open.
                Some(Subject::Event(_)) => {}
                Some(_) => close(cx.screen, &mut run.explanation, &mut run.selection),
                None => {}
            }
        }
        ExplainAction::Told => {
            if let Some(subject) = caption_subject(&cx.page(run, role)) {
                show_explanation(run, cx.screen, subject);
            }
        }
        ExplainAction::Of(subject) => show_explanation(run, cx.screen, subject),
        ExplainAction::Go(event) => seek_to_cause(run, event),
        ExplainAction::WhatIfNot(rule) => replay_without_rule(run, role, cx, rule),
    }
}

fn is_being_explained(run: &Run, subject: Subject) -> bool {
    run.explanation.as_ref().is_some_and(|asked| asked.why().subject == subject)
}

fn caption_subject(page: &RunPage) -> Option<Subject> {
    selected_message(page).or(page.run.timeline.caption().event().map(Subject::Event))
}

/// Returns the selected message as the subject of *Why?*; `None` also if the answer could give a lesson's away.
pub(crate) fn selected_message(page: &RunPage) -> Option<Subject> {
    let Some(Selection::Message(id)) = page.run.selection else { return None };
    // A held message stays selected while the run plays on.
    let is_looked_at = page.has_menu() || !page.run.timeline.playback().playing;
    (is_looked_at && !page.is_asking()).then_some(Subject::Message(id))
}

/// Returns the subject of "Why?" for a selected item.
pub fn subject(selection: Selection) -> Option<Subject> {
    Some(match selection {
        Selection::Server(id) => Subject::Role(id),
        Selection::Message(id) => Subject::Message(id),
        Selection::Link(ends) => Subject::Link(ends.from, ends.to),
        Selection::Entry(id, index) => Subject::Entry(id, index),
        Selection::Client(id) => Subject::Client(id),
        Selection::Event(id) => Subject::Event(id),
    })
}

/// Explains `subject`, pauses the run and brings the answer into view.
pub(crate) fn show_explanation(run: &mut Run, screen: &mut Screen, subject: Subject) {
    show_with_request(run, screen, subject, String::new());
}

/// Like [`show_explanation`], below a text about the request or outage that was pressed in the chart.
pub(crate) fn show_with_request(run: &mut Run, screen: &mut Screen, subject: Subject, request: String) {
    run.clear_stale_selection();
    let Some(explanation) = OpenExplanation::of(&run.timeline, subject, request) else { return };
    run.explanation = Some(Rc::new(explanation));
    if let Subject::Event(id) = subject {
        run.selection = Some(Selection::Event(id));
    }
    run.timeline.playback_mut().pause(Pause::Why);
    screen.open_tool(Tool::Why);
}

fn close(screen: &mut Screen, asked: &mut Option<Rc<OpenExplanation>>, selection: &mut Option<Selection>) {
    screen.close_if_open(Tool::Why);
    *asked = None;
    if matches!(*selection, Some(Selection::Event(_))) {
        *selection = None;
    }
}

/// Seeks to an event while keeping the answer open.
fn seek_to_cause(run: &mut Run, event: EventId) {
    run.timeline.playback_mut().pause(Pause::Why);
    let asked = run.explanation.clone();
    run.timeline.move_to_event(event);
    run.clear_stale_selection();
    run.explanation = asked;
}

/// Saves the run and opens a copy in which `rule` is switched off just before the explained event. A real run gets a
/// simulated branch instead.
fn replay_without_rule(run: &mut Run, role: &mut Role, cx: &mut Context, rule: Rule) {
    let Some(event) = run.explanation.as_ref().and_then(|asked| asked.why().event) else { return };
    if rule.info().breaks.is_none() {
        return run.timeline.refuse(&phrase!("why.fixed.named", rule = name_rule(rule)).to_string());
    }
    run.timeline.playback_mut().pause(Pause::Waiting);
    cx.screen.close_tool();
    if run.timeline.player().recording().is_real() {
        run.timeline.move_to_event(EventId(event.0.saturating_sub(1)));
        return commands::press(run, role, cx, [Statement::Break(vec![rule])]);
    }
    if !autosave::branch_off(run, cx, &phrase!("why.without.name", rule = name_rule(rule)).to_string()) {
        return;
    }
    // The captions no longer hold without the rule.
    role.end_story();
    branches::push_step(run, role, cx);
    match run.timeline.insert_before(event, Statement::Break(vec![rule])) {
        Ok(position) => run.output_mut().shift_after(position, event, 1),
        Err(refused) => run.timeline.refuse(&refused.to_string()),
    }
    (run.selection, run.explanation) = (None, None);
    let remark = phrase!("open.without", name = &run.name, rule = Slot::rule_names(&[rule])).to_string();
    run.print(LineContent::Remark(remark));
}
