//! Tracks which links were cut when. Periods never overlap, so neither do their labels.

use crate::raft::{ServerId, Time};
use crate::sim::statement::{Ends, Statement};

/// A period in which the same links were cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The start of the period.
    pub from: Time,
    /// The end, or `None` if it still lasts.
    pub to: Option<Time>,
    /// The partitions and cuts in force.
    pub parts: Vec<Part>,
}

/// A partition or a cut link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// The groups that a `partition` names.
    Partition(Vec<Vec<ServerId>>),
    /// The cut of one link.
    Link(Ends),
}

impl Cut {
    /// Returns the label: `partition S1 | S2 S3`, `cut S1 -> S2, S1 - S3`.
    pub fn text(&self) -> String {
        let description = |part: &Part| match part {
            Part::Partition(groups) => Statement::Partition(groups.clone()).to_string(),
            Part::Link(ends) => ends.to_string(),
        };
        let description = self.parts.iter().map(description).collect::<Vec<_>>().join(", ");
        if matches!(self.parts[..], [Part::Link(_), ..]) { format!("cut {description}") } else { description }
    }
}

/// Updates the periods for a statement executed at this time.
pub fn record_statement(cuts: &mut Vec<Cut>, statement: &Statement, at: Time) {
    let open = cuts.last().filter(|cut| cut.to.is_none()).map_or_else(Vec::new, |cut| cut.parts.clone());
    let parts = match statement {
        Statement::Partition(groups) => vec![Part::Partition(groups.clone())],
        Statement::Cut(ends) => open.iter().cloned().chain([Part::Link(*ends)]).collect(),
        Statement::Heal(None) => Vec::new(),
        Statement::Heal(Some(healed)) => {
            open.iter().filter_map(|part| remaining_cut(part, *healed)).collect()
        }
        _ => return,
    };
    if parts == open {
        return;
    }
    match cuts.last_mut() {
        Some(last) if last.from == at => drop(cuts.pop()),
        Some(last) if last.to.is_none() => last.to = Some(at),
        _ => {}
    }
    if !parts.is_empty() {
        cuts.push(Cut { from: at, to: None, parts });
    }
}

/// Returns what remains of a cut when a link, or one direction of it, is healed.
fn remaining_cut(part: &Part, healed: Ends) -> Option<Part> {
    let Part::Link(ends) = part else { return Some(part.clone()) };
    let there = ends.cover(ends.from, ends.to) && !healed.cover(ends.from, ends.to);
    let back = ends.cover(ends.to, ends.from) && !healed.cover(ends.to, ends.from);
    match (there, back) {
        (true, true) => Some(part.clone()),
        (true, false) => Some(Part::Link(Ends { both: false, ..*ends })),
        (false, true) => Some(Part::Link(Ends { from: ends.to, to: ends.from, both: false })),
        (false, false) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::parse_statement;

    /// Checks the periods that result from these statements, a millisecond apart.
    fn check(lines: &[&str], expected: &[(u64, Option<u64>, &str)]) {
        let mut cuts = Vec::new();
        for (ms, line) in lines.iter().enumerate() {
            record_statement(&mut cuts, &parse_statement(line), Time(ms as u64));
        }
        let found: Vec<_> = cuts.iter().map(|cut| (cut.from.0, cut.to.map(|to| to.0), cut.text())).collect();
        let expected: Vec<_> =
            expected.iter().map(|(from, to, text)| (*from, *to, text.to_string())).collect();
        assert_eq!(found, expected, "{lines:?}");
    }

    #[test]
    fn a_cut_lasts_until_it_is_healed() {
        check(&["partition S1", "heal"], &[(0, Some(1), "partition S1")]);
        check(&["cut S1 - S2", "heal S1 - S2"], &[(0, Some(1), "cut S1 - S2")]);
    }

    #[test]
    fn overlapping_cuts_share_one_label() {
        check(
            &["cut S1 -> S2", "cut S1 - S3", "heal S1 -> S3"],
            &[
                (0, Some(1), "cut S1 -> S2"),
                (1, Some(2), "cut S1 -> S2, S1 - S3"),
                (2, None, "cut S1 -> S2, S3 -> S1"),
            ],
        );
        check(
            &["cut S1 - S2", "partition S1 | S2"],
            &[(0, Some(1), "cut S1 - S2"), (1, None, "partition S1 | S2")],
        );
    }
}
