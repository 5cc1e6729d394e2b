//! Builds the cases in which an expression is compared with Figure 2: all small ones, and a sample of larger ones.
//!
//! A case is left out only if it contradicts an invariant of Raft. So a version may rely on the invariants, for example
//! on committed entries never being in conflict. Some of the remaining cases can't occur either, which is why a
//! difference alone never counts as a bug.

use super::case::Case;
use super::rule::Rule;
use crate::decide::Dice;

/// The maximum values in a case.
#[derive(Clone, Copy)]
pub struct Bounds {
    log: i64,
    entries: i64,
    terms: i64,
    servers: i64,
}

const SMALL: Bounds = Bounds { log: 3, entries: 2, terms: 4, servers: 9 };

/// The bounds of the samples. They catch versions with constants, such as `10 * lastLogTerm + lastLogIndex`.
pub const LARGE: [Bounds; 4] = [
    Bounds { log: 6, entries: 5, terms: 6, servers: 13 },
    Bounds { log: 3, entries: 3, terms: 30, servers: 25 },
    Bounds { log: 24, entries: 12, terms: 3, servers: 5 },
    Bounds { log: 130, entries: 20, terms: 3, servers: 101 },
];

/// Chooses a number between two limits, both included. Returns `None` if there is no such number.
type Pick<'a> = &'a mut dyn FnMut(i64, i64) -> Option<i64>;

/// Lists each small case of a rule once.
#[derive(Clone, Debug)]
pub struct SmallCases {
    rule: Rule,
    /// The next case's first choices, each with its maximum. They count up like an odometer. `None` after the last case.
    choices: Option<Vec<(i64, i64)>>,
}

impl SmallCases {
    pub fn new(rule: Rule) -> SmallCases {
        SmallCases { rule, choices: Some(Vec::new()) }
    }
}

impl Iterator for SmallCases {
    type Item = Case;

    fn next(&mut self) -> Option<Case> {
        loop {
            let mut choices = self.choices.take()?;
            let mut position = 0;
            let case = build(self.rule, SMALL, &mut |low, high| {
                if position == choices.len() {
                    choices.push((low, high));
                }
                position += 1;
                (low <= high).then_some(choices[position - 1].0)
            });
            if let Some(last_open) = choices.iter().rposition(|(choice, high)| choice < high) {
                choices.truncate(last_open + 1);
                choices[last_open].0 += 1;
                self.choices = Some(choices);
            }
            if case.is_some() {
                return case;
            }
        }
    }
}

/// Draws a case, often with values at their limits. Returns `None` if the drawn values contradict an invariant.
pub fn draw_case(rule: Rule, bounds: Bounds, dice: &mut Dice) -> Option<Case> {
    build(rule, bounds, &mut |low, high| {
        (low <= high).then(|| match dice.below(6) {
            0 => low,
            1 | 2 => high,
            _ => low + dice.below((high - low + 1) as usize) as i64,
        })
    })
}

fn build(rule: Rule, bounds: Bounds, pick: Pick) -> Option<Case> {
    let mut case = Case::new(rule);
    match rule {
        Rule::Win => {
            case.servers = pick(1, bounds.servers)?;
            case.votes = pick(1, case.servers)?;
        }
        Rule::Count => {
            case.current_term = pick(1, bounds.terms)?;
            case.term = pick(1, case.current_term)?;
            case.is_vote_granted = pick(0, 1)? == 1;
            case.is_already_counted = pick(0, 1)? == 1;
        }
        Rule::Vote => build_vote(&mut case, bounds, pick)?,
        Rule::Accept => build_any_append(&mut case, bounds, pick)?,
        Rule::Delete | Rule::Follow => build_accepted_append(&mut case, bounds, pick)?,
        Rule::Commit => build_commit(&mut case, bounds, pick)?,
    }
    case.questions().next().map(|_| case)
}

fn build_server(case: &mut Case, bounds: Bounds, pick: Pick) -> Option<()> {
    case.current_term = pick(1, bounds.terms)?;
    case.log = build_terms(pick(0, bounds.log)?, 1, case.current_term, pick)?;
    case.commit_index = pick(0, case.last_index())?;
    Some(())
}

/// Chooses terms that never decrease. It begins with the last one, so that long logs end in every term.
fn build_terms(length: i64, low: i64, mut high: i64, pick: Pick) -> Option<Vec<i64>> {
    let mut terms = vec![0; length as usize];
    for term in terms.iter_mut().rev() {
        high = pick(low, high)?;
        *term = high;
    }
    Some(terms)
}

/// Chooses the entry that a message names in the sender's log.
fn build_named_entry(case: &mut Case, bounds: Bounds, max_term: i64, pick: Pick) -> Option<()> {
    case.named_index = pick(0, bounds.log)?;
    case.named_term = if case.named_index == 0 { 0 } else { pick(1, max_term)? };
    // Log Matching: the entries of a term begin at the same index in every log.
    let before_that_term = case.log.iter().position(|term| *term == case.named_term);
    before_that_term.is_none_or(|before| case.named_index > before as i64).then_some(())
}

fn build_vote(case: &mut Case, bounds: Bounds, pick: Pick) -> Option<()> {
    build_server(case, bounds, pick)?;
    case.term = pick(1, case.current_term)?;
    build_named_entry(case, bounds, case.term - 1, pick)?;
    case.candidate = 2;
    case.voted_for = Some(pick(0, 3)? as u8).filter(|vote| *vote > 0);
    Some(())
}

fn build_any_append(case: &mut Case, bounds: Bounds, pick: Pick) -> Option<()> {
    build_server(case, bounds, pick)?;
    case.term = pick(1, case.current_term)?;
    build_named_entry(case, bounds, case.term, pick)?;
    if case.term == case.current_term && !can_leader_have(case, case.named_index, case.named_term) {
        return None;
    }
    case.entries = vec![case.term; pick(0, bounds.entries)? as usize];
    case.leader_commit = pick(0, bounds.log)?;
    Some(())
}

fn build_accepted_append(case: &mut Case, bounds: Bounds, pick: Pick) -> Option<()> {
    build_server(case, bounds, pick)?;
    case.term = case.current_term;
    case.named_index = pick(0, case.last_index())?;
    case.named_term = case.term_at(case.named_index)?;
    case.leader_commit = pick(0, bounds.log + 1)?;
    let rest = &case.log[case.named_index as usize..];
    if case.rule == Rule::Follow {
        case.entries = rest[..pick(0, rest.len() as i64)? as usize].to_vec();
        return Some(());
    }
    // The message begins with entries that the follower has. After those, Log Matching allows no term in common.
    let (same, own) = rest.split_at(pick(0, bounds.entries.min(rest.len() as i64))? as usize);
    let min_term = same.last().copied().unwrap_or(case.named_term).max(1);
    let new = build_terms(pick(0, bounds.entries - same.len() as i64)?, min_term, case.term, pick)?;
    let first_new_index = case.named_index + same.len() as i64 + 1;
    let is_possible = |(term, index)| !own.contains(term) && can_leader_have(case, index, *term);
    let is_possible = new.iter().zip(first_new_index..).all(is_possible);
    case.entries = [same, &new].concat();
    is_possible.then_some(())
}

/// Whether the leader of the follower's term can have an entry. That leader has every committed entry (Leader
/// Completeness), and every entry of its own term with all entries before it (Log Matching).
fn can_leader_have(case: &Case, index: i64, term: i64) -> bool {
    let ends_in_this_term = case.log.last() == Some(&case.current_term);
    let shared = if ends_in_this_term { case.last_index() } else { case.commit_index };
    if index <= shared { case.term_at(index) == Some(term) } else { case.term_at(shared) <= Some(term) }
}

/// Gives some followers the entries up to one index. Each N is asked by itself, so several indexes would add nothing.
fn build_commit(case: &mut Case, bounds: Bounds, pick: Pick) -> Option<()> {
    build_server(case, bounds, pick)?;
    case.servers = pick(1, bounds.servers)?;
    for _ in 0..pick(0, case.servers - 1)? {
        let first = case.match_indexes.first().copied();
        case.match_indexes.push(first.or_else(|| pick(case.commit_index + 1, case.last_index()))?);
    }
    Some(())
}
