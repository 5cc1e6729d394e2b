//! What a teacher's site publishes in place of a challenge's solution.
//!
//! The page derives a challenge's buttons, its default client and its layout from the solution. An outline gives the same
//! results. But it lacks what the student has to find out: the order of the actions, their targets, and the waits.

use serde::{Deserialize, Serialize};

use super::means::parse_lines;
use crate::raft::{Micros, ServerId, Term};
use crate::script::line::{Claim, ClaimSubject, Condition, FieldClaim, Item, ServerField, Value};
use crate::script::settings::{SettingInfo, name_and_value};
use crate::script::{Line, parse_line};
use crate::sim::packet::{MessageId, Pattern};
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{Ends, Operation, Party, Statement};
use crate::store::Command;

/// Takes the place of a server that the student must choose.
const ANY: ServerId = ServerId(MAX_SERVERS);

/// The kinds of action in a solution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outline {
    /// A line for each kind, in alphabetical order. It can be parsed, but isn't meant to be played.
    pub script: String,
    /// The result of [`count_first_actions`] for the solution.
    pub first_actions: usize,
}

impl Outline {
    pub fn of(solution: &str) -> Outline {
        let mut lines: Vec<Line> = Vec::new();
        for line in parse_lines(solution).flat_map(blank_line) {
            if !lines.iter().any(|earlier| is_redundant(&line, earlier)) {
                lines.push(line);
            }
        }
        lines.sort_by_cached_key(sort_key);
        let script = lines.iter().map(|line| format!("{line}\n")).collect();
        Outline { script, first_actions: count_first_actions(solution) }
    }
}

/// Returns how many actions a solution takes before it lets time pass.
pub fn count_first_actions(solution: &str) -> usize {
    let lines = parse_lines(solution).filter(|line| !matches!(line, Line::Expect(_)));
    lines.take_while(|line| matches!(line, Line::Act(_))).count()
}

/// Returns whether a line would add nothing to the buttons that an earlier line gives.
fn is_redundant(line: &Line, earlier: &Line) -> bool {
    let (Line::Act(statement), Line::Act(other)) = (line, earlier) else { return line == earlier };
    match (statement, other) {
        // *Write* takes a solution's `SET` only if there is no second one, and *Deliver all messages* runs every `release`.
        (Statement::Ask { operation: Operation { command: Command::Set { .. }, .. }, .. }, _)
        | (Statement::Release(_), _) => false,
        (Statement::Transfer { .. }, Statement::Transfer { .. })
        | (Statement::Add { .. }, Statement::Add { .. })
        | (Statement::Cut(_), Statement::Cut(_)) => true,
        _ => statement == other,
    }
}

/// Returns a line's place in the outline. The lines of one button keep their order, because the button depends on it.
fn sort_key(line: &Line) -> String {
    match line {
        Line::Act(Statement::Ask { operation, .. }) => operation.command.to_string(),
        Line::Act(Statement::Release(_)) => "release".into(),
        other => other.to_string(),
    }
}

/// Returns what the page needs of a line. Whatever isn't listed here stays private, also a new kind of line.
fn blank_line(line: Line) -> Vec<Line> {
    let wait = Line::Run(Micros::millis(1));
    match line {
        Line::Act(Statement::Set(settings)) => {
            // The page puts either the lists or the sliders first, so one example of the sort is enough.
            let is_list = |name| SettingInfo::named(name).is_some_and(|info| !info.choices().is_empty());
            let example = |it| if is_list(name_and_value(it).0) { "prevote=off" } else { "loss=0%" };
            settings.into_iter().filter_map(|it| parse_line(&format!("set {}", example(it))).ok()?).collect()
        }
        Line::Act(statement) => blank_statement(statement).map(Line::Act).into_iter().collect(),
        Line::Run(_) => vec![wait],
        Line::RunUntil { condition, .. } => [vec![wait], blank_claim(condition.claim)].concat(),
        Line::Expect(condition) => blank_claim(condition.claim),
        _ => Vec::new(),
    }
}

/// Returns a statement without the targets that its button leaves to the student; `None` if the page doesn't need it.
fn blank_statement(statement: Statement) -> Option<Statement> {
    Some(match statement {
        Statement::Ask { client, operation } => {
            Statement::Ask { client, operation: Operation { at: operation.at.map(|_| ANY), ..operation } }
        }
        Statement::Timeout(Party::Server(_)) => Statement::Timeout(ANY.into()),
        Statement::Transfer { at, .. } => Statement::Transfer { to: ANY, at },
        Statement::Beat(_) => Statement::Beat(ANY),
        Statement::Kill(_) => Statement::Kill(ANY),
        Statement::Start(_) => Statement::Start(ANY),
        Statement::Pause(_) => Statement::Pause(ANY),
        Statement::Resume(_) => Statement::Resume(ANY),
        Statement::Snapshot(_) => Statement::Snapshot(ANY),
        Statement::Sync(_) => Statement::Sync(ANY),
        Statement::Disk(_, None) => Statement::Disk(ANY, None),
        Statement::Add { learner, at, .. } => Statement::Add { server: ANY, learner, at },
        Statement::Remove { .. } => Statement::Remove { server: ANY, at: None },
        Statement::Reconfigure { .. } => Statement::Reconfigure { voters: vec![ANY], at: None },
        Statement::Partition(_) => Statement::Partition(vec![vec![ANY]]),
        Statement::Cut(ends @ Ends { both: false, .. }) => Statement::Cut(Ends { from: ANY.into(), ..ends }),
        Statement::Deliver(_) => Statement::Deliver(Pattern::Number(MessageId(1))),
        Statement::Settle(among) if !among.is_empty() => Statement::Settle(vec![ANY.into()]),
        Statement::Settle(_) | Statement::Heal(None) | Statement::Release(_) => statement,
        _ => return None,
    })
}

/// Returns expectations that say only what a claim is about, such as the logs or the data.
fn blank_claim(claim: Claim) -> Vec<Line> {
    let subject = ClaimSubject::One(ANY);
    let claims = match claim {
        Claim::Fields(_, fields) => {
            fields.into_iter().filter_map(blank_field).map(|it| Claim::Fields(subject, vec![it])).collect()
        }
        Claim::Holds(..) | Claim::Lacks(..) => vec![Claim::Holds(subject, Item::Key(b"x"[..].into(), None))],
        Claim::Violated(_) => vec![claim],
        _ => Vec::new(),
    };
    claims.into_iter().map(|claim| Line::Expect(Condition::that(claim))).collect()
}

fn blank_field(claim: FieldClaim) -> Option<FieldClaim> {
    let value = match claim.value {
        Value::Number(_) => Value::Number(1),
        Value::Terms(_) => Value::Terms(vec![Term(1)]),
        Value::Word(_) | Value::Server(_) | Value::Servers(_) => return None,
    };
    let field = match claim.field {
        ServerField::Next(_) | ServerField::Match(_) => ServerField::Last,
        other => other,
    };
    Some(FieldClaim { field, value, ..claim })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn solutions_that_differ_in_order_targets_and_waits_have_one_outline() {
        let one = "kill S1\nkill S2\nGET x @S3\nnote \"the trick\"\nset stickiness=on\nrun until S3 commit=4\n\
                   partition S1 | S2 S3\nclock S1 10%\ntimeout S2 # the trick\n";
        let other = "timeout S4\nset checkquorum=on\npartition S4 S5\nGET x @S1\nkill S5\nrun 3s\nexpect S1 commit=2\n";
        let expected = "GET x @S25\nexpect S25 commit=1\nkill S25\npartition S25\nrun 1ms\nset prevote=off\ntimeout S25\n";
        assert_eq!([Outline::of(one).script, Outline::of(other).script], [expected; 2]);
    }

    #[test]
    fn the_number_of_first_actions_stays() {
        assert_eq!(Outline::of("kill S1\nexpect leader\nkill S2\nrun 1s\nkill S3").first_actions, 2);
    }
}
