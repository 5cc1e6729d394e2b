//! Compares two runs: finds their first difference and collects statistics for each.
//!
//! Runs are compared event by event, so a different setting shows up only where it first has an effect.

mod contrast;
mod counts;

use crate::raft::Time;
use crate::recording::{Bound, Player, Recording};
use crate::sim::event::Event;
use crate::sim::statement::{Refused, Statement};
use crate::words;
use crate::words::language::phrase;

pub use counts::Counts;

/// An event, and whether it violated an invariant.
#[derive(Clone, Debug)]
pub struct CheckedEvent {
    pub event: Event,
    pub broke: bool,
}

/// The result of comparing two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Number of events before the first difference.
    pub same: usize,
    /// The time of the last common event.
    pub until: Time,
    /// The first difference; `None` if the runs are the same.
    pub first: Option<Difference>,
    /// The statistics of each run.
    pub counts: [Counts; 2],
    /// The first recorded statement that each cluster refused, if any.
    pub refusals: [Option<(Time, Statement, Refused)>; 2],
}

/// The first pair of events that differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The time of the earlier event.
    pub at: Time,
    /// The time and description of each run's event; `None` for a run that has ended.
    pub events: [Option<(Time, String)>; 2],
}

/// Compares two recordings up to a time. It plays them piece by piece, so that a page needn't stand still meanwhile.
#[derive(Clone, Debug)]
pub struct Comparer {
    comparison: Comparison,
    left: Player,
    right: RightRun,
    end: Time,
}

#[derive(Clone, Debug)]
enum RightRun {
    /// Until this time, the left run stands for both.
    Common(Box<Recording>, Time),
    Apart(Box<Player>),
}

impl Comparer {
    /// Begins to compare. Each run keeps to the limit of memory, if there is one.
    ///
    /// # Errors
    /// If one of the runs cannot be set up.
    pub fn new(runs: [&Recording; 2], end: Time, memory_limit: Option<Bound>) -> Result<Comparer, Refused> {
        let open = |run: &Recording| {
            let mut player = Player::open(run.clone())?;
            memory_limit.into_iter().for_each(|limit| player.set_memory_limit(limit));
            Ok(player)
        };
        let [left, right] = runs;
        let right = match left.setup == right.setup {
            true => RightRun::Common(Box::new(right.clone()), divergence_time(left, right).min(end)),
            false => RightRun::Apart(Box::new(open(right)?)),
        };
        Ok(Comparer { comparison: Comparison::default(), left: open(left)?, right, end })
    }

    /// Plays at most `max` events of each run. Returns whether both have ended.
    pub fn advance(&mut self, max: u32) -> bool {
        (0..max).any(|_| !self.step())
    }

    /// Returns how much of the time has been compared, in percent.
    pub fn percent(&self) -> u64 {
        (self.left.now().0.saturating_mul(100) / self.end.0.max(1)).min(100)
    }

    /// Plays what is left. Returns the result, and both runs at their end.
    pub fn finish(mut self) -> (Comparison, [Player; 2]) {
        while self.step() {}
        let Comparer { mut comparison, left, right, end } = self;
        let RightRun::Apart(right) = right else { unreachable!("the runs part before they end") };
        let mut players = [left, *right];
        for (side, player) in players.iter_mut().enumerate() {
            player.seek(end);
            let figures = player.figures().up_to(player.now());
            comparison.counts[side].clients = vec![figures.clients().clone()];
            comparison.counts[side].refused_statements = figures.refused_statements;
            comparison.refusals[side] = player.timeline().refused.clone();
        }
        (comparison, players)
    }

    /// Plays the next event of each run. Returns `false` if neither has one.
    fn step(&mut self) -> bool {
        let pair = match &mut self.right {
            RightRun::Apart(right) => [step_until(&mut self.left, self.end), step_until(right, self.end)],
            RightRun::Common(_, until) if self.left.next_at().is_some_and(|at| at < *until) => {
                let happened = step_until(&mut self.left, self.end);
                [happened.clone(), happened]
            }
            RightRun::Common(run, _) => {
                let mut right = self.left.clone();
                right.switch_recording(Recording::clone(run)).expect("the set-up is the same");
                self.left.events().last().into_iter().for_each(|event| right.seek_event(event.id));
                self.right = RightRun::Apart(Box::new(right));
                return true;
            }
        };
        self.comparison.add(&pair) || matches!(self.right, RightRun::Common(..))
    }
}

/// Returns the time of the first statement that differs.
fn divergence_time(left: &Recording, right: &Recording) -> Time {
    let common = left.acts.iter().zip(right.acts.iter()).take_while(|(one, other)| one == other).count();
    let next = [left, right].into_iter().filter_map(|recording| Some(recording.acts.get(common)?.at));
    next.min().unwrap_or(Time(u64::MAX))
}

/// Plays the next event, unless it comes after `end`.
fn step_until(player: &mut Player, end: Time) -> Option<CheckedEvent> {
    let has_stepped = player.next_at().is_some_and(|at| at <= end) && player.step();
    let event = player.events().last().filter(|_| has_stepped)?.clone();
    let broke = player.checked().witness.violations().last().is_some_and(|last| last.event == event.id);
    Some(CheckedEvent { event, broke })
}

/// Compares two sequences of events.
pub fn events(
    mut left: impl Iterator<Item = CheckedEvent>,
    mut right: impl Iterator<Item = CheckedEvent>,
) -> Comparison {
    let mut comparison = Comparison::default();
    while comparison.add(&[left.next(), right.next()]) {}
    comparison
}

fn difference(left: Option<&CheckedEvent>, right: Option<&CheckedEvent>) -> Difference {
    let moments = left.iter().chain(&right).map(|happened| happened.event.at);
    let describe = |one: Option<&CheckedEvent>, other: Option<&CheckedEvent>| {
        let (event, other) = (&one?.event, other.map(|other| &other.event));
        Some((event.at, contrast::describe(event, other)))
    };
    Difference {
        at: moments.min().unwrap_or_default(),
        events: [describe(left, right), describe(right, left)],
    }
}

impl Comparison {
    /// Adds the next event of each run. Returns `false` if neither has one.
    fn add(&mut self, pair: &[Option<CheckedEvent>; 2]) -> bool {
        for (happened, counts) in pair.iter().zip(&mut self.counts) {
            happened.iter().for_each(|happened| counts.record(happened));
        }
        match pair {
            [None, None] => return false,
            _ if self.first.is_some() => {}
            [Some(one), Some(other)] if one.event == other.event => {
                self.same += 1;
                self.until = one.event.at;
            }
            [one, other] => self.first = Some(difference(one.as_ref(), other.as_ref())),
        }
        true
    }

    /// Describes the first difference, calling the runs by `names`.
    pub fn sentence(&self, names: [&str; 2]) -> String {
        let Some(first) = &self.first else {
            let count = self.same;
            return format!(
                "Both are the same, event for event: {count} events until {}.",
                words::format_time(self.until)
            );
        };
        let begin = match self.same {
            0 => "They differ from the first event on.".to_string(),
            _ => format!("Both are the same until {}.", words::format_time(self.until)),
        };
        let side = |event: &Option<(Time, String)>, name: &str| match event {
            Some((at, text)) => format!(" “{name}” at {}: {text}", words::format_time(*at)),
            None => format!(" “{name}”: nothing more."),
        };
        format!("{begin}{}{}", side(&first.events[0], names[0]), side(&first.events[1], names[1]))
    }

    /// Warns that a run has skipped some of its statements; `None` if it hasn't.
    pub fn warn_of_refusals(&self, side: usize) -> Option<String> {
        let (at, statement, why) = self.refusals[side].as_ref()?;
        let n = self.counts[side].refused_statements.max(1);
        let time = words::format_rounded_time(*at);
        Some(
            phrase!(
                "compare.not_run",
                n = n,
                line = statement.to_string(),
                time = time,
                reason = why.to_string()
            )
            .to_string(),
        )
    }

    /// Returns the statistics as rows of label, left value and right value.
    pub fn table(&self) -> Vec<(&'static str, String, String)> {
        let [left, right] = &self.counts;
        left.rows()
            .into_iter()
            .zip(right.rows())
            .map(|((what, one), (_, other))| (what, one, other))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figures::clients::TimeRange;
    use crate::fixture::run_line;
    use crate::raft::rules::Rule;
    use crate::script;
    use crate::script::Line;
    use crate::sim::statement::{Setup, Statement};

    fn recordings(runs: [&Recording; 2], end: Time) -> Comparison {
        Comparer::new(runs, end, None).unwrap().finish().0
    }

    /// Records these statements half a second apart. Returns the recording and its end.
    fn record_lines(lines: &[&str]) -> (Recording, Time) {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in lines {
            player.run_to(Time(player.now().0 + 500_000));
            run_line(&mut player, line);
        }
        player.run_to(Time(3_000_000));
        (player.recording().clone(), player.now())
    }

    fn compare(left: &[&str], right: &[&str]) -> Comparison {
        let (left, right) = (record_lines(left), record_lines(right));
        recordings([&left.0, &right.0], left.1.max(right.1))
    }

    fn find_row(comparison: &Comparison, label: &str) -> [String; 2] {
        let (_, left, right) = comparison.table().into_iter().find(|row| row.0 == label).expect(label);
        [left, right]
    }

    #[test]
    fn a_dead_cluster_has_the_worse_tail() {
        let found = compare(&["load c2"], &["load c2", "GET x", "GET x", "kill S1", "kill S2"]);
        assert_eq!(find_row(&found, "operations still waiting")[1], "1");
        assert_eq!(find_row(&found, "turns missed"), ["0", "10"]);
        assert_eq!(find_row(&found, "outages"), ["0", "2"]);
        assert_eq!(find_row(&found, "longest outage")[1], "500 ms");
        let [healthy, dead] = found.counts.map(|counts| {
            counts.clients[0].measure_latencies(TimeRange::up_to(Time(3_000_000))).percentile(99).unwrap()
        });
        assert!(healthy < 100_000 && dead > 950_000, "{healthy} {dead}");
    }

    #[test]
    fn what_a_slower_election_turns_away_is_reported() {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in ["run 500ms", "SET k v @leader", "remove leader", "run 3s"] {
            run_line(&mut player, line);
        }
        let mut slow = player.recording().clone();
        slow.setup.settings.server.election_timeout =
            (crate::raft::Micros(1_000_000), crate::raft::Micros(2_000_000));
        let found = recordings([player.recording(), &slow], player.now());
        assert_eq!(find_row(&found, "operations refused"), ["0", "1"]);
        assert_eq!(find_row(&found, "commands not run"), ["0", "1"]);
        assert_eq!(found.warn_of_refusals(0), None);
        assert!(found.warn_of_refusals(1).unwrap().contains("`remove S"));
    }

    #[test]
    fn a_run_equals_itself() {
        let same = compare(&["SET x 1"], &["SET x 1"]);
        assert_eq!(same.first, None);
        assert_eq!(same.counts[0], same.counts[1]);
        assert_eq!(find_row(&same, "operations answered"), ["1", "1"]);
        assert!(same.sentence(["A", "B"]).starts_with("Both are the same, event for event"));
    }

    #[test]
    fn the_first_difference_is_the_differing_statement() {
        let found = compare(&["SET x 1", "kill S1"], &["SET x 1", "pause S2"]);
        let first = found.first.clone().unwrap();
        assert_eq!(first.at, Time(1_000_000));
        let [Some((_, left)), Some((_, right))] = first.events else { panic!("{first:?}") };
        assert!(left.starts_with("S1 crashes") && right.starts_with("S2 is paused"), "{left} {right}");
        assert_eq!((found.counts[0].crashes, found.counts[1].crashes), (1, 0));
        assert!(found.until < first.at && found.same > 10);
    }

    #[test]
    fn settings_and_extra_statements_are_differences() {
        let found = compare(&["set fsync=0ms"], &["set fsync=1ms"]);
        assert_eq!(found.first.as_ref().unwrap().at, Time(500_000));
        let longer = compare(&[], &["SET x 1"]);
        assert!(
            longer.sentence(["A", "B"]).contains(" “B” at 0.500 s: c1 asks"),
            "{}",
            longer.sentence(["A", "B"])
        );
        assert_eq!(longer.table().len(), found.table().len());
    }

    #[test]
    fn differing_events_get_different_descriptions() {
        let lines = ["kill S1", "SET x 1", "SET x 2", "start S1"];
        for setting in ["fsync=2..3ms", "reads=lease stickiness=on", "latency=12..15ms", "checkquorum=on"] {
            let (own, end) = record_lines(&lines);
            let mut other = own.clone();
            let Ok(Some(Line::Act(Statement::Set(set)))) = script::parse_line(&format!("set {setting}"))
            else {
                panic!("{setting}")
            };
            other.setup.settings.set_all(&set).unwrap();
            let found = recordings([&own, &other], end);
            let Some(Difference { events: [one, other], .. }) = found.first else { continue };
            assert_ne!(one, other, "{setting}");
        }
        let (own, end) = record_lines(&lines);
        let mut other = own.clone();
        other.setup.rules.break_rule(Rule::PersistVote);
        let found = recordings([&own, &other], end);
        let [one, other] = found.first.unwrap().events;
        assert_ne!(one, other);
    }
}
