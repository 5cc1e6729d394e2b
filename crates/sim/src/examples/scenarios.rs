//! Scenarios: short scripted demonstrations. The notes in a script mark its key moments, where playback can pause and
//! between which a presenter can jump.

#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// Its name in links; it never changes.
    pub id: &'static str,
    pub title: &'static str,
    /// What happens, in a sentence.
    pub text: &'static str,
    /// What to look for, in a sentence.
    pub what_to_watch: &'static str,
    /// The slow-motion factor, chosen so that playback takes a minute and a half at most.
    pub slowdown: u32,
    /// Returns the script. Behind a function, the text isn't among the data that a first visit loads with this table.
    get_script: fn() -> &'static str,
}

impl PartialEq for Scenario {
    fn eq(&self, other: &Scenario) -> bool {
        self.id == other.id
    }
}

impl Eq for Scenario {}

/// All scenarios, starting with the best introduction.
pub const SCENARIOS: &[Scenario] = &[
    Scenario {
        id: "crash",
        title: "A crashed leader",
        text: "The leader crashes, and nobody tells the others.",
        what_to_watch: "Watch who takes over, and whether x is still there.",
        slowdown: 30,
        get_script: || include_str!("scenarios/crash.raft"),
    },
    Scenario {
        id: "split-brain",
        title: "Two leaders, one truth",
        text: "The network splits, and both sides have a leader.",
        what_to_watch: "Watch which of the two can save.",
        slowdown: 30,
        get_script: || include_str!("scenarios/split-brain.raft"),
    },
    Scenario {
        id: "six-hour-outage",
        title: "The six-hour outage",
        text: "One link fails, and no leader keeps the job.",
        what_to_watch: "Watch the crown, and the client that waits.",
        slowdown: 30,
        get_script: || include_str!("scenarios/six-hour-outage.raft"),
    },
    Scenario {
        id: "stale-read",
        title: "An answer from the past",
        text: "A replaced leader has not noticed yet.",
        what_to_watch: "Watch what it tells a reader.",
        slowdown: 30,
        get_script: || include_str!("scenarios/stale-read.raft"),
    },
    Scenario {
        id: "slow-disk",
        title: "One slow disk",
        text: "The leader is healthy, but its disk hangs.",
        what_to_watch: "Watch who takes its place.",
        slowdown: 30,
        get_script: || include_str!("scenarios/slow-disk.raft"),
    },
    Scenario {
        id: "regions",
        title: "Three regions",
        text: "Five servers are far apart, and one region fails.",
        what_to_watch: "Watch how long a write takes.",
        slowdown: 30,
        get_script: || include_str!("scenarios/regions.raft"),
    },
    Scenario {
        id: "expired-lock",
        title: "The lock that expired",
        text: "A lock's holder stalls, and writes too late.",
        what_to_watch: "Watch whose report stays.",
        slowdown: 10,
        get_script: || include_str!("scenarios/expired-lock.raft"),
    },
    Scenario {
        id: "rolling-restart",
        title: "A rolling restart",
        text: "Each server restarts in turn, first without a handover.",
        what_to_watch: "Watch how long the clients wait.",
        slowdown: 1,
        get_script: || include_str!("scenarios/rolling-restart.raft"),
    },
    FIGURE_8,
];

const FIGURE_8: Scenario = Scenario {
    id: "figure-8",
    title: "Copied, yet lost (Figure 8)",
    text: "Three of five servers have a copy, and it still gets lost.",
    what_to_watch: "Watch whether a leader counts it as saved.",
    slowdown: 30,
    get_script: || {
        concat!(include_str!("scenarios/figure-8.raft"), include_str!("scenarios/figure-8-d.raft"))
    },
};

/// Two scenarios for Figure 8 of the paper: one ends with the figure's step (d), the other with its step (e). Only the
/// first is among [`SCENARIOS`].
pub const FIGURE_8_ENDINGS: &[Scenario; 2] = &[
    FIGURE_8,
    Scenario {
        id: "figure-8-e",
        title: "Copied, and kept (Figure 8)",
        text: "The same beginning, but a newer entry reaches three servers in time.",
        get_script: || {
            concat!(include_str!("scenarios/figure-8.raft"), include_str!("scenarios/figure-8-e.raft"))
        },
        ..FIGURE_8
    },
];

impl Scenario {
    /// Returns the run, with a note at each turning point.
    pub fn script(&self) -> &'static str {
        (self.get_script)()
    }

    /// Returns the URL fragment that opens the scenario.
    pub fn fragment(&self) -> String {
        format!("#scenario={}", self.id)
    }

    /// Looks up a scenario by its id.
    pub fn find_by_id(id: &str) -> Option<&'static Scenario> {
        SCENARIOS.iter().chain(FIGURE_8_ENDINGS).find(|scenario| scenario.id == id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::CheckedCluster;
    use crate::raft::note::Note;
    use crate::recording::{Player, Recording};
    use crate::script::Script;
    use crate::script::run::{Observer, run};
    use crate::sim::event::{Event, Trigger};
    use crate::sim::statement::Statement;

    /// Records the elected leaders and the notes, in order.
    #[derive(Default)]
    struct EventLog {
        elected: Vec<String>,
        notes: Vec<String>,
    }

    impl Observer for EventLog {
        fn event(&mut self, event: &Event, _watched: &CheckedCluster) {
            let elected = event.notes().filter(|(_, note)| matches!(note, Note::Elected { .. }));
            self.elected.extend(elected.map(|(server, _)| server.to_string()));
            if let Trigger::Act(statement) = &event.trigger
                && let Statement::Note(text) = &**statement
            {
                self.notes.push(text.clone());
            }
        }
    }

    fn play(scenario: &Scenario) -> EventLog {
        let title = scenario.title;
        let script =
            Script::parse(scenario.script()).unwrap_or_else(|error| panic!("{}", error.explain(title)));
        let mut diary = EventLog::default();
        let report = run(&script, &mut diary);
        let faults: Vec<String> = report.failures.iter().map(|failure| failure.explain(title)).collect();
        assert!(faults.is_empty(), "{}", faults.join("\n"));
        assert!(report.violations.is_empty() && script.cases.len() == 1, "{title}: {:?}", report.violations);
        diary
    }

    /// In each script, a note's claim is checked by the expectations after it.
    #[test]
    fn every_scenario_meets_its_expectations() {
        for scenario in SCENARIOS.iter().chain(&FIGURE_8_ENDINGS[1..]) {
            let diary = play(scenario);
            assert!(diary.notes.len() >= 3, "{}: {:?}", scenario.title, diary.notes);
            assert!(scenario.script().contains("\n# Source: "), "{}", scenario.title);
            assert_eq!(Scenario::find_by_id(scenario.id), Some(scenario));
        }
    }

    /// Runs a scenario up to the line that starts with `end`, without `setting`, and then the lines of `ending`.
    fn check_without(id: &str, setting: &str, end: &str, ending: &str) {
        let script = Scenario::find_by_id(id).expect("it is there").script();
        let (beginning, _) = script.split_once(&format!("\n{end}")).expect("it has that line");
        assert!(beginning.contains(setting), "{id}");
        let script = Script::parse(&format!("{}\n{ending}", beginning.replace(setting, ""))).unwrap();
        let failures = run(&script, &mut EventLog::default()).failures;
        assert!(failures.is_empty(), "{}", failures[0].explain(id));
    }

    #[test]
    fn without_the_cure_the_outage_goes_on() {
        let ending = "run until S3 role=follower within 300ms\nrun 800ms\nexpect reply pending";
        check_without(
            "six-hour-outage",
            "set prevote=on stickiness=on",
            "run until S1 role=precandidate",
            ending,
        );
    }

    #[test]
    fn without_local_reads_the_old_leader_stays_silent() {
        let ending = "run 400ms\nexpect c3 reply pending\nexpect safe";
        check_without("stale-read", "set reads=local", "run until c3 reply", ending);
    }

    #[test]
    fn only_the_restart_without_a_handover_lets_a_client_wait_for_long() {
        let script = Scenario::find_by_id("rolling-restart").expect("it is there").script();
        let (recording, end) = Recording::of_text(script).unwrap();
        let second = recording.acts.iter().filter(|act| act.statement.starts_schedule()).nth(1).unwrap().at;
        let mut player = Player::open(recording).unwrap();
        player.run_to(end);
        let cluster = &player.checked().cluster;
        let mut longest = [0; 2];
        for call in cluster.clients.values().flat_map(|client| client.closed.iter()) {
            let half = &mut longest[usize::from(call.invoked_at >= second)];
            *half = (call.end.as_ref().unwrap().at - call.invoked_at).0.max(*half);
        }
        assert!(longest[0] > 1_000_000 && longest[1] < 200_000, "{longest:?}");
        assert!(!cluster.has_scheduled_faults());
    }

    #[test]
    fn leader_changes_match_the_scenario_text() {
        let elected = |id: &str| play(Scenario::find_by_id(id).expect("it is there")).elected;
        assert_eq!(elected("crash"), ["S1", "S3"]);
        assert_eq!(elected("split-brain"), ["S1", "S3"]);
        assert_eq!(elected("slow-disk"), ["S1", "S3"]);
        assert_eq!(elected("six-hour-outage"), ["S3", "S3", "S3"]);
    }
}
