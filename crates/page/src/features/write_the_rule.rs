//! *Write the rule*: takes a learner's version of a rule, has it checked, and opens its run as a story.
//!
//! The view does the check between the browser's events, and replies with the answer.

pub mod drafts;
pub mod state;

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::lessons::course::Achievement;
use crate::features::lessons::subject;
use crate::features::write_the_rule::drafts::RuleProgress;
use crate::features::write_the_rule::state::{Outcome, RuleAction, RuleSheet};
use crate::model::activity::{Activity, Role, Story};
use crate::model::context::{Context, Request};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::raft::Time;
use crate::recording::{Player, Recording};
use crate::timeline::seek::BEGINNING;
use crate::words::language::phrase;
use crate::written_rule::{Answer, Expression, MAX_LENGTH, Rule};

/// The number of characters that are kept of a text. That leaves room to shorten a rule that is too long.
const MAX_KEPT_LENGTH: usize = 4 * MAX_LENGTH;

/// Opens a rule with the text of a link, or else with the learner's draft. A class begins with an empty field.
pub fn open(cx: &mut Context, rule: Rule, linked: Option<&str>) {
    let mut sheet = RuleSheet::new(rule);
    sheet.other_text = linked.map(limit_length).or((!cx.surface.records_answers()).then(String::new));
    if !cx.surface.asks_class() {
        sheet.check_unless_empty(&cx.visitor.course);
    }
    cx.request(Request::Open(Activity::Rule(Rc::new(sheet))));
}

pub fn update(sheet: &mut RuleSheet, cx: &mut Context, action: RuleAction) {
    match action {
        // The shell handles it, because it needs no open rule.
        RuleAction::Open(_) => {}
        RuleAction::Type(text) => edit(sheet, cx, limit_length(&text)),
        RuleAction::Check => sheet.check(sheet.text(&cx.visitor.course).into()),
        RuleAction::Correct(text) => {
            let text = limit_length(&text);
            edit(sheet, cx, text.clone());
            sheet.check(text);
        }
        RuleAction::ShowDraft => {
            sheet.other_text = None;
            sheet.check_unless_empty(&cx.visitor.course);
        }
        RuleAction::ReplaceDraft => {
            if let Some(text) = sheet.other_text.take() {
                record(cx, RuleProgress::Draft(sheet.rule, text.clone()));
                sheet.check(text);
            }
        }
        RuleAction::Watch => watch(sheet, cx),
    }
}

/// Shows the answer of a check, unless the text has changed since the check began.
pub fn accept(sheet: &mut RuleSheet, cx: &mut Context, checked: &(Rule, Expression, Answer)) {
    let (rule, expression, answer) = checked;
    if sheet.rule != *rule || sheet.awaited(&cx.visitor.course) != Some(expression) {
        return;
    }
    let is_own = sheet.other_text.is_none() && cx.surface.records_answers();
    if is_own && matches!(answer, Answer::Agrees { .. }) {
        record(cx, RuleProgress::Solved(sheet.rule));
    }
    sheet.outcome = Outcome::Answered { answer: Rc::new(answer.clone()), is_outdated: false };
}

/// Handles a clicker. Going on checks the rule, then plays its run, and then asks for the next rule.
pub fn turn(sheet: &mut RuleSheet, cx: &mut Context, direction: Direction) {
    let has_text = !sheet.text(&cx.visitor.course).trim().is_empty();
    match (direction, sheet.outcome(&cx.visitor.course)) {
        (Direction::Onward, Outcome::Checking(_)) => {}
        (Direction::Onward, Outcome::Unchecked | Outcome::Answered { is_outdated: true, .. }) if has_text => {
            sheet.check_unless_empty(&cx.visitor.course)
        }
        (Direction::Onward, Outcome::Answered { answer, is_outdated: false })
            if matches!(**answer, Answer::Unsafe(_)) && sheet.watched.is_none() =>
        {
            watch(sheet, cx)
        }
        _ if cx.pass_on(direction) => {}
        _ => sheet.neighbour(direction).into_iter().for_each(|rule| open(cx, rule, None)),
    }
}

/// Begins a lecture's item at its question, or at its answer.
pub(crate) fn enter_in_lecture(sheet: &mut RuleSheet, cx: &Context, shows_answer: bool) {
    sheet.outcome = Outcome::Unchecked;
    if shows_answer {
        sheet.check_unless_empty(&cx.visitor.course);
    }
}

fn edit(sheet: &mut RuleSheet, cx: &mut Context, text: String) {
    // The answer stays in sight, so that the learner can correct the rule beside its case.
    sheet.outcome = match sheet.outcome(&cx.visitor.course) {
        Outcome::Answered { answer, .. } => Outcome::Answered { answer: answer.clone(), is_outdated: true },
        Outcome::Unchecked | Outcome::Mistake(_) | Outcome::Checking(_) => Outcome::Unchecked,
    };
    sheet.outcome_text.clone_from(&text);
    if cx.surface.records_answers() && !sheet.hides_draft(&cx.visitor.course) {
        sheet.other_text = None;
        record(cx, RuleProgress::Draft(sheet.rule, text));
    } else {
        sheet.other_text = Some(text);
    }
}

fn record(cx: &mut Context, progress: RuleProgress) {
    cx.request(Request::Record(Achievement::Rule(progress)));
}

/// Opens the run of an unsafe rule as the visitor's own story.
fn watch(sheet: &mut RuleSheet, cx: &mut Context) {
    let Outcome::Answered { answer, .. } = sheet.outcome(&cx.visitor.course) else { return };
    let Answer::Unsafe(story) = &**answer else { return };
    let (player, end) = match open_player(&story.script) {
        Ok(opened) => opened,
        Err(why) => {
            let text = phrase!("written.unplayable", why = why).to_string();
            return cx.screen.notice = Some(Notice { text, offer: None });
        }
    };
    let mut run = Box::new(Run::new(player));
    run.timeline.restore(BEGINNING, end);
    run.name = cx.visitor.saved_runs.unique_name(&phrase!("written.run", rule = sheet.title()).to_string());
    subject::keep_comments(&mut run.branches, &story.script);
    sheet.watched = Some(cx.visit.next_place());
    cx.request(Request::Open(Activity::Run(run, Role::Story(Story::Demo))));
}

fn open_player(script: &str) -> Result<(Player, Time), String> {
    let (recording, end) = Recording::of_text(script)?;
    Ok((Player::open(recording).map_err(|why| why.to_string())?, end))
}

fn limit_length(text: &str) -> String {
    // A text field would drop the carriage returns, and then differ from the state.
    text.chars().filter(|character| *character != '\r').take(MAX_KEPT_LENGTH).collect()
}
