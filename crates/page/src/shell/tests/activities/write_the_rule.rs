//! Tests *Write the rule*: drafts, links, late answers, and the way to a run and back.

use super::tab::Tab;
use crate::base::direction::Direction;
use crate::features::guide::stops;
use crate::features::lecture::items;
use crate::features::lessons::progress::Progress;
use crate::features::story::notes;
use crate::features::write_the_rule::state::{Outcome, RuleAction};
use crate::model::action::{Action, PageAction};
use crate::model::msg::Msg;
use crate::model::reply::{Reply, Ticket};
use crate::written_rule::{Check, Rule};

const RIGHT: &str = "votes > servers / 2";
const UNSAFE: &str = "votes >= servers / 2";

fn text(tab: &Tab) -> &str {
    tab.model.page().rule_sheet().unwrap().text(&tab.model.visitor.course)
}

fn outcome(tab: &Tab) -> &Outcome {
    tab.model.page().rule_sheet().unwrap().outcome(&tab.model.visitor.course)
}

fn is_solved(tab: &Tab) -> bool {
    tab.model.visitor.course.practice().rules.is_solved(Rule::Win)
}

/// Replies as the view does after a check.
fn answer(tab: &mut Tab, text: &str) {
    let expression = Rule::Win.parse(text).unwrap();
    let answer = Check::new(Rule::Win, expression.clone()).finish();
    tab.send(Msg::Reply(Ticket::Page, Reply::RuleChecked(Box::new((Rule::Win, expression, answer)))));
}

#[test]
fn a_draft_and_a_solved_rule_are_kept_and_a_late_answer_is_dropped() {
    let mut tab = Tab::open("#rule=win");
    tab.send(RuleAction::Correct(RIGHT.into()));
    tab.send(RuleAction::Correct("votes >\n100% (é)".into()));
    answer(&mut tab, RIGHT);
    assert!(matches!(outcome(&tab), Outcome::Mistake(_)) && !is_solved(&tab));
    tab.reload();
    assert_eq!((text(&tab), tab.address()), ("votes >\n100% (é)", "#rule=win"));
    tab.send(RuleAction::Correct(RIGHT.into()));
    answer(&mut tab, RIGHT);
    assert!(is_solved(&tab.open_beside()));
}

#[test]
fn the_draft_with_more_edits_stays_in_a_merge() {
    let stored = include_str!("../../../../../../tests/specimens/written-rule.txt");
    let mut progress = Progress::read(&stored.replace("17 (votes", "3 (servers"));
    progress.take(stored).unwrap();
    progress.take(&stored.replace("17 (votes", "5 (servers")).unwrap();
    assert_eq!(progress.practice.rules.text(Rule::Win), "votes > 2");
    assert_eq!(progress.write(), stored);
    assert!(Progress::is_cut_short(&stored[..stored.len() - 13]));
}

#[test]
fn neither_a_link_nor_a_class_changes_the_draft() {
    let mut tab = Tab::open("#rule=win");
    tab.send(RuleAction::Type("mine".into()));
    tab.click_link("#rule=win&text=votes%20>%201&&true&locks=hints");
    assert_eq!(text(&tab), "votes > 1&&true");
    tab.send(RuleAction::Correct(RIGHT.into()));
    answer(&mut tab, RIGHT);
    assert!(!is_solved(&tab));
    tab.reload();
    assert_eq!(text(&tab), RIGHT);
    tab.send(RuleAction::ShowDraft);
    tab.send(PageAction::Present);
    tab.send(RuleAction::Type("theirs".into()));
    tab.send(RuleAction::Open(Rule::Win));
    assert_eq!(text(&tab), "");
    tab.send(PageAction::Present);
    tab.send(RuleAction::ShowDraft);
    assert_eq!(text(&tab), "mine");
}

#[test]
fn an_unsafe_rule_plays_as_a_story_that_leads_back() {
    let mut tab = Tab::open("#rule=win");
    tab.send(RuleAction::Type(UNSAFE.into()));
    tab.send(Action::GoToStop(Direction::Onward));
    answer(&mut tab, UNSAFE);
    tab.send(Action::GoToStop(Direction::Onward));
    tab.reload();
    let slide = notes::slide(tab.model.run());
    assert!(slide.number == 1 && slide.count > 2, "{slide:?}");
    assert_eq!(items::find_shown(&tab.model.page()).unwrap().run_name(), Some("My rule: Win"));
    let leave = stops::heading::of(&tab.model.page()).unwrap().stops.leave;
    assert_eq!(leave.label, "Back to the rule");
    tab.send(leave.msg.unwrap());
    assert_eq!(text(&tab), UNSAFE);
}
