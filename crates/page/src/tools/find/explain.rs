//! Answers "Why?" questions, seeks to their causes, and replays a run without a rule.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::commands;
use crate::model::Model;
use crate::model::console::line::LineContent;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::time::playback::Pause;
use crate::raft::rules::Rule;
use crate::run::autosave;
use crate::run::branches;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::why::{self, Subject};
use crate::words;
use crate::words::language::{Slot, name_rule, phrase};

use crate::model::explain::{ExplainAction, OpenExplanation};

/// Applies a user action to the "Why?" view.
pub fn update(model: &mut Model, msg: ExplainAction) {
    match msg {
        ExplainAction::Selected => match model.run.selection.and_then(subject).or(caption_subject(model)) {
            Some(subject) if !is_being_explained(model, subject) => {
                show_explanation(&mut model.run, &mut model.screen, subject)
            }
            // The inspector shows nothing else for an event, so keep the answer open.
            Some(Subject::Event(_)) => {}
            Some(_) => close(&mut model.screen, &mut model.run.explanation, &mut model.run.selection),
            None => {}
        },
        ExplainAction::Told => {
            if let Some(subject) = caption_subject(model) {
                show_explanation(&mut model.run, &mut model.screen, subject);
            }
        }
        ExplainAction::Of(subject) => show_explanation(&mut model.run, &mut model.screen, subject),
        ExplainAction::Go(event) => seek_to_cause(&mut model.run, event),
        ExplainAction::WhatIfNot(rule) => replay_without_rule(model, rule),
    }
}

fn is_being_explained(model: &Model, subject: Subject) -> bool {
    model.run.explanation.as_ref().is_some_and(|asked| asked.why.subject == subject)
}

fn caption_subject(model: &Model) -> Option<Subject> {
    selected_message(model).or(model.run.caption.event().map(Subject::Event))
}

/// Returns the selected message as the subject of *Why?*; `None` also if the answer could give a lesson's away.
pub fn selected_message(model: &Model) -> Option<Subject> {
    let Some(Selection::Message(id)) = model.run.selection else { return None };
    // A held message stays selected while the run plays on.
    let is_looked_at = model.has_menu() || !model.run.playback.playing;
    (is_looked_at && !model.lesson.is_asking()).then_some(Subject::Message(id))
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
pub fn show_explanation(run: &mut Run, screen: &mut Screen, subject: Subject) {
    let events = match subject {
        Subject::Event(_) => run.player.kept_events(),
        _ => run.player.events(),
    };
    let Some(why) = why::why_among(&run.frame.cluster, &run.frame.violations, events, subject) else {
        return;
    };
    let event = why.event.and_then(|id| why::find(events, id));
    let news = event
        .map_or_else(Vec::new, |event| event.news.iter().map(|news| words::sentence(news).text).collect());
    run.explanation = Some(Rc::new(OpenExplanation { why, news }));
    if let Subject::Event(id) = subject {
        run.selection = Some(Selection::Event(id));
    }
    run.playback.pause(Pause::Why);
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
    run.playback.pause(Pause::Why);
    let asked = run.explanation.clone();
    run.player.seek_event(event);
    run.sync();
    run.explanation = asked;
}

/// Saves the run and opens a copy in which `rule` is switched off just before the explained event. A real run gets a
/// simulated branch instead.
fn replay_without_rule(model: &mut Model, rule: Rule) {
    let Some(event) = model.run.explanation.as_ref().and_then(|asked| asked.why.event) else { return };
    if rule.info().breaks.is_none() {
        return model
            .run
            .caption
            .refuse(model.run.now, &phrase!("why.fixed.named", rule = name_rule(rule)).to_string());
    }
    model.run.playback.pause(Pause::Waiting);
    model.screen.close_tool();
    if model.run.player.recording().is_real() {
        model.run.player.seek_event(EventId(event.0.saturating_sub(1)));
        model.run.sync();
        return commands::press(model, [Statement::Break(vec![rule])]);
    }
    let latest = model.run.latest;
    if !autosave::branch_off(model, &phrase!("why.without.name", rule = name_rule(rule)).to_string()) {
        return;
    }
    // The captions no longer hold without the rule.
    model.end_story();
    branches::push_step(model);
    model.run.player.seek_event(EventId(event.0.saturating_sub(1)));
    let position = model.run.player.executed_statement_count();
    match model.run.player.insert_statement(Statement::Break(vec![rule])) {
        Ok(()) => model.run.output_mut().shift_after(position, 1),
        Err(refused) => model.run.caption.refuse(model.run.now, &refused.to_string()),
    }
    (model.run.selection, model.run.explanation) = (None, None);
    model.run.caption = Default::default();
    model.run.sync();
    model.run.latest = latest.max(model.run.now);
    let remark =
        phrase!("open.without", name = &model.runs.name, rule = Slot::rule_names(&[rule])).to_string();
    model.run.print(LineContent::Remark(remark));
    model.effects.push(Effect::SaveRun);
}
