//! Example situations. Each is a script that sets up an interesting state and checks it with expectations.

pub mod scenarios;

/// An example situation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    pub title: &'static str,
    /// A one-sentence description.
    pub text: &'static str,
    /// The script that sets it up.
    pub script: &'static str,
}

/// All examples, in teaching order.
pub const EXAMPLES: &[Example] = &[
    Example {
        title: "Split vote",
        text: "Two of four become candidates at once, each gets two votes, and the term ends without a leader.",
        script: include_str!("examples/split-vote.raft"),
    },
    Example {
        title: "Figure 7",
        text: "S1 is about to lead. S2 to S7 have the paper’s logs (a) to (f). All boxes are dashed: no server knows yet what is committed.",
        script: include_str!("examples/figure-7.raft"),
    },
    Example {
        title: "Figure 8",
        text: "An entry of an old term is on a majority, but is not committed.",
        script: include_str!("examples/figure-8.raft"),
    },
    Example {
        title: "Stale leader read",
        text: "A leader that was cut off and replaced answers a read from its own, old state.",
        script: include_str!("examples/stale-read.raft"),
    },
    Example {
        title: "Exactly once",
        text: "A leader crashes before it answers, the client asks again, and the command counts once.",
        script: include_str!("examples/exactly-once.raft"),
    },
    Example {
        title: "Joint consensus",
        text: "Two of three servers are replaced in one change; for a while both majorities decide.",
        script: include_str!("examples/joint-consensus.raft"),
    },
    Example {
        title: "Snapshot catch-up",
        text: "A server slept while the others compacted their logs, and needs a snapshot.",
        script: include_str!("examples/snapshot.raft"),
    },
    Example {
        title: "Six-hour outage",
        text: "One link of three fails, and the leader is deposed again and again, though a majority hears it.",
        script: include_str!("examples/six-hour-outage.raft"),
    },
    Example {
        title: "Lost messages",
        text: "Three clients, and a network that loses a tenth of all messages and doubles some.",
        script: include_str!("examples/lost-messages.raft"),
    },
    Example {
        title: "A crowd",
        text: "Twenty-five servers under load: thirteen must agree.",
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
        for Example { title, script, .. } in EXAMPLES {
            let script = Script::parse(script).unwrap_or_else(|error| panic!("{}", error.explain(title)));
            let report = run(&script, &mut NoObserver);
            let faults: Vec<String> = report.failures.iter().map(|failure| failure.explain(title)).collect();
            assert!(faults.is_empty() && report.violations.is_empty(), "{}", faults.join("\n"));
            assert!(report.passed > 1 && script.cases.len() == 1, "{title}");
        }
    }

    #[test]
    fn every_example_names_its_source() {
        assert!(EXAMPLES.iter().all(|example| example.script.contains("\n# Source: ")));
    }
}
