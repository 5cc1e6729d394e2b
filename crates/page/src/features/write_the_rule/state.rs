//! The state, the actions and the addresses of *Write the rule*.

use std::rc::Rc;

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::base::direction::Direction;
use crate::features::lessons::course::Course;
use crate::features::script::link;
use crate::stored::tab::PlaceId;
use crate::words::language::{Phrase, phrase};
use crate::written_rule::{Answer, Expression, Mistake, Rule};

pub const RULE_FRAGMENT: &str = "#rule";

/// The open rule.
///
/// The field shows the learner's draft, which is kept only in their progress. So the field follows another tab, and
/// changes with the student.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleSheet {
    pub(super) rule: Rule,
    /// A link's or a class's text, which the field shows instead of the draft; `None` if it shows the draft.
    pub(super) other_text: Option<String>,
    pub(super) outcome: Outcome,
    /// The text of the field when `outcome` was set. Beside any other text, that outcome isn't shown.
    pub(super) outcome_text: String,
    /// The place in which the answer's run was opened; `None` until it is watched.
    pub(super) watched: Option<PlaceId>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    Unchecked,
    Mistake(Mistake),
    Checking(Expression),
    /// With `is_outdated`, the learner has edited the text since this answer.
    Answered {
        answer: Rc<Answer>,
        is_outdated: bool,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleAction {
    Open(Rule),
    Type(String),
    Check,
    /// Replaces the text, and checks it.
    Correct(String),
    /// Leaves a link's text for the learner's draft.
    ShowDraft,
    /// Makes a link's text the learner's draft.
    ReplaceDraft,
    Watch,
}

impl RuleSheet {
    pub(super) fn new(rule: Rule) -> RuleSheet {
        let outcome = Outcome::Unchecked;
        RuleSheet { rule, other_text: None, outcome, outcome_text: String::new(), watched: None }
    }

    pub fn rule(&self) -> Rule {
        self.rule
    }

    pub fn title(&self) -> Phrase {
        name_rule(self.rule)
    }

    pub(crate) fn watched(&self) -> Option<PlaceId> {
        self.watched
    }

    /// Returns the text in the field.
    pub fn text<'a>(&'a self, course: &'a Course) -> &'a str {
        self.other_text.as_deref().unwrap_or(self.draft(course))
    }

    fn draft<'a>(&self, course: &'a Course) -> &'a str {
        course.practice().rules.text(self.rule)
    }

    /// Returns whether the learner has a draft, and the field shows another text.
    pub fn hides_draft(&self, course: &Course) -> bool {
        self.other_text.is_some() && !self.draft(course).is_empty()
    }

    pub fn outcome(&self, course: &Course) -> &Outcome {
        if self.outcome_text == self.text(course) { &self.outcome } else { &Outcome::Unchecked }
    }

    /// Returns the expression that the view has to check; `None` unless an answer is awaited.
    pub fn awaited(&self, course: &Course) -> Option<&Expression> {
        if let Outcome::Checking(expression) = self.outcome(course) { Some(expression) } else { None }
    }

    /// Returns the next or the previous rule; `None` at the end of the list.
    pub fn neighbour(&self, direction: Direction) -> Option<Rule> {
        let position = self.rule as usize;
        let position = if direction == Direction::Onward { position + 1 } else { position.checked_sub(1)? };
        Rule::ALL.get(position).copied()
    }

    /// Returns the place's address. A draft stays out of it.
    pub(crate) fn fragment(&self) -> String {
        write_fragment(self.rule, self.other_text.as_deref())
    }

    /// Returns an address that opens the text in the field for anybody.
    pub(crate) fn fragment_to_share(&self, course: &Course) -> String {
        write_fragment(self.rule, Some(self.text(course)).filter(|text| !text.is_empty()))
    }

    pub(super) fn check(&mut self, text: String) {
        self.outcome = self.rule.parse(&text).map_or_else(Outcome::Mistake, Outcome::Checking);
        self.outcome_text = text;
        self.watched = None;
    }

    pub(super) fn check_unless_empty(&mut self, course: &Course) {
        let text = self.text(course);
        if !text.trim().is_empty() {
            self.check(text.into());
        }
    }
}

pub fn write_fragment(rule: Rule, text: Option<&str>) -> String {
    let fragment = format!("{RULE_FRAGMENT}={}", rule.id());
    match text {
        Some(text) => format!("{fragment}&text={}", utf8_percent_encode(text, NON_ALPHANUMERIC)),
        None => fragment,
    }
}

/// Returns the expression in a fragment. As in a link to a script, a typed `&&` belongs to it.
pub(crate) fn read_text(fragment: &str) -> Option<String> {
    let (_, encoded) = fragment.split_once("&text=").or_else(|| fragment.split_once("&amp;text="))?;
    Some(link::split(encoded).0)
}

pub fn name_rule(rule: Rule) -> Phrase {
    match rule {
        Rule::Win => phrase!("written.rule.win"),
        Rule::Count => phrase!("written.rule.count"),
        Rule::Vote => phrase!("written.rule.vote"),
        Rule::Accept => phrase!("written.rule.accept"),
        Rule::Delete => phrase!("written.rule.delete"),
        Rule::Follow => phrase!("written.rule.follow"),
        Rule::Commit => phrase!("written.rule.commit"),
    }
}
