//! Example situations. Each is a script that sets up an interesting state and checks it with expectations.

pub mod scenarios;

use crate::words::language::{Phrase, phrase};

/// An example situation.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    /// Its name in addresses and bookmarks.
    pub id: &'static str,
    title: fn() -> Phrase,
    text: fn() -> Phrase,
    /// The script that sets it up.
    pub script: &'static str,
}

impl Example {
    /// Returns the title in the current language.
    pub fn title(&self) -> String {
        (self.title)().to_string()
    }

    /// Returns a one-sentence description in the current language.
    pub fn text(&self) -> String {
        (self.text)().to_string()
    }
}

impl PartialEq for Example {
    fn eq(&self, other: &Example) -> bool {
        self.id == other.id
    }
}

impl Eq for Example {}

/// All examples, in teaching order.
pub const EXAMPLES: &[Example] = &[
    Example {
        id: "split-vote",
        title: || phrase!("message.split_vote"),
        text: || phrase!("message.two_four"),
        script: include_str!("examples/split-vote.raft"),
    },
    Example {
        id: "figure-7",
        title: || phrase!("message.figure", n = 7_u32),
        text: || phrase!("message.new_leader"),
        script: include_str!("examples/figure-7.raft"),
    },
    Example {
        id: "figure-8",
        title: || phrase!("message.figure", n = 8_u32),
        text: || phrase!("message.entry_old"),
        script: include_str!("examples/figure-8.raft"),
    },
    Example {
        id: "stale-leader-read",
        title: || phrase!("message.stale_leader"),
        text: || phrase!("message.leader_was"),
        script: include_str!("examples/stale-read.raft"),
    },
    Example {
        id: "exactly-once",
        title: || phrase!("message.exactly_once"),
        text: || phrase!("message.leader_crashes"),
        script: include_str!("examples/exactly-once.raft"),
    },
    Example {
        id: "joint-consensus",
        title: || phrase!("message.joint_consensus"),
        text: || phrase!("message.two_three"),
        script: include_str!("examples/joint-consensus.raft"),
    },
    Example {
        id: "snapshot-catch-up",
        title: || phrase!("message.snapshot_catch"),
        text: || phrase!("message.server_slept"),
        script: include_str!("examples/snapshot.raft"),
    },
    Example {
        id: "six-hour-outage",
        title: || phrase!("message.six_hour"),
        text: || phrase!("message.one_link"),
        script: include_str!("examples/six-hour-outage.raft"),
    },
    Example {
        id: "lost-messages",
        title: || phrase!("message.lost_messages"),
        text: || phrase!("message.three_clients"),
        script: include_str!("examples/lost-messages.raft"),
    },
    Example {
        id: "a-crowd",
        title: || phrase!("message.crowd"),
        text: || phrase!("message.twenty_five"),
        script: include_str!("examples/crowd.raft"),
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use crate::script::run::{NoObserver, run};

    #[test]
    fn every_example_meets_its_expectations() {
        for Example { id, script, .. } in EXAMPLES {
            let script = Script::parse(script).unwrap_or_else(|error| panic!("{}", error.explain(id)));
            let report = run(&script, &mut NoObserver);
            let faults: Vec<String> = report.failures.iter().map(|failure| failure.explain(id)).collect();
            assert!(faults.is_empty() && report.violations.is_empty(), "{}", faults.join("\n"));
            assert!(report.passed > 1 && script.cases.len() == 1, "{id}");
        }
    }

    #[test]
    fn every_example_names_its_source() {
        assert!(EXAMPLES.iter().all(|example| example.script.contains("\n# Source: ")));
    }
}
