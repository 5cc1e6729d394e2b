//! The runs that the page *Figure 2* offers. They are the scripts with which the rules are tested.

macro_rules! scripts {
    ($($id:literal),* $(,)?) => {
        &[$(($id, include_str!(concat!("../../../../../tests/scripts/rules/", $id, ".raft")))),*]
    };
}

/// Each rule's id, and a script that goes wrong without the rule.
pub(super) const RULE_SCRIPTS: &[(&str, &str)] = scripts![
    "apply-in-order",
    "back-up-next-index",
    "candidate-yields",
    "commit-own-term",
    "commit-up-to-new",
    "delete-conflicts",
    "keep-matching",
    "leader-append-only",
    "log-matching-check",
    "majority-commits",
    "majority-elects",
    "match-never-goes-back",
    "match-what-was-acknowledged",
    "one-vote-a-term",
    "persist-entries",
    "persist-term",
    "persist-vote",
    "random-timeout",
    "refuse-stale-term",
    "reset-timer-when-due",
    "step-down",
    "vote-for-fresh-log",
];
