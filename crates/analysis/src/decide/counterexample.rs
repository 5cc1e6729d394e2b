//! Finds the case that shows what a mistake can do, for the cases in which that mistake does no damage by itself.

use super::bank::{Bank, Case};
use crate::raft::rules::Rule;

/// Cases in the bank's format, for rules whose harm needs a crash or is rare in random runs. They are never asked.
const WRITTEN: [&str; 5] = [
    // A late heartbeat makes S2 delete an entry that it has acknowledged.
    "0 conflict 1 3 1 | 1t 12v1 13v1 21V11 1w 12a101 21A1011 | 12a1 | 3t 32v2 23V21",
    // S2 forgets its term, or its vote, and votes for a second candidate.
    "0 disk-term 0 3 1 | 1t 3t | 12v1 | 21V11 2r 32v1 23V11",
    "0 disk-vote 0 3 1 | 1t 3t | 12v1 | 21V11 2r 32v1 23V11",
    // S2 forgets an entry that it has acknowledged.
    "0 disk-entries 0 3 1 | 1t 12v1 13v1 21V11 1w | 12a101 | 21A1011 2r 3t 32v2 23V21",
    // S1 acknowledges entry 1, and S2 counts a copy of entry 2.
    "0 reply-reach 2 3 1 | 2t 21v1 12V11 2w 23a101 32A1011 23a1 21a101 2w | 12A1011 | 32A101 1t 13v2 31V21",
];

impl Bank {
    /// Returns the simplest case in which one slip against a rule leads to harm; `None` if no case is about that rule.
    pub fn find_counterexample(&self, rule: Rule) -> Option<Case> {
        let written: Vec<Case> = WRITTEN.into_iter().filter_map(Case::parse).collect();
        let mined = self.cases().iter().filter(|case| case.sequel.is_some() && case.topic.rule() == rule);
        let breaks_rule = |case: &&Case| case.decide().and_then(|it| case.rule_at_stake(&it)) == Some(rule);
        let size = |case: &&Case| (case.servers, case.sequel.as_ref().map(Vec::len), case.history.len());
        written.iter().find(breaks_rule).or_else(|| mined.filter(breaks_rule).min_by_key(size)).cloned()
    }
}
