//! Two runs, one beside the other: until when they are the same, what differs first, and what came of each in
//! numbers.
//!
//! A run is compared event by event, so two runs with the same seed are the same until what was done to one of
//! them makes a difference, however late that shows.

mod apart;
mod counts;

use crate::raft::Time;
use crate::recording::{Player, Recording};
use crate::sim::event::Event;
use crate::sim::statement::Refused;
use crate::words;

pub use counts::Counts;

/// An event, and whether an invariant broke in it.
#[derive(Clone, Debug)]
pub struct Happened {
    /// The event.
    pub event: Event,
    /// Whether an invariant broke in it.
    pub broke: bool,
}

/// What came of comparing two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// So many events are the same in both.
    pub same: usize,
    /// The latest of them.
    pub until: Time,
    /// The first that is not; none: the runs are the same.
    pub first: Option<Difference>,
    /// What came of each.
    pub counts: [Counts; 2],
}

/// Where two runs part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The moment, the earlier of the two.
    pub at: Time,
    /// The first event in each that is not in the other, with its moment; none: it has no more events.
    pub events: [Option<(Time, String)>; 2],
}

/// Compares two recordings up to a moment each, but no more than so many events of each.
///
/// # Errors
/// If one of them cannot be set up.
pub fn recordings(
    left: (&Recording, Time),
    right: (&Recording, Time),
    most: usize,
) -> Result<Comparison, Refused> {
    let mut comparison = Comparison::default();
    // Until something else was done in one of them it is one run, and happens once.
    let mut one = Player::open(left.0.clone())?;
    let parting = parting(left.0, right.0).min(left.1).min(right.1);
    let before = |player: &Player| player.next_at().is_some_and(|at| at < parting);
    while comparison.same < most
        && before(&one)
        && let Some(happened) = step(&mut one)
    {
        comparison.counts.iter_mut().for_each(|counts| counts.take(&happened));
        comparison.same += 1;
        comparison.until = happened.event.at;
    }
    let mut other = one.clone();
    other.take_over(right.0.clone())?;
    if let Some(event) = one.events().last() {
        other.seek_event(event.id);
    }
    let rest = most - comparison.same;
    go_on(&mut comparison, happen(one, left.1).take(rest), happen(other, right.1).take(rest));
    Ok(comparison)
}

/// The moment before which nothing else was done in one than in the other.
fn parting(left: &Recording, right: &Recording) -> Time {
    if left.setup != right.setup {
        return Time(0);
    }
    let common = left.acts.iter().zip(right.acts.iter()).take_while(|(one, other)| one == other).count();
    let next = [left, right].into_iter().filter_map(|recording| Some(recording.acts.get(common)?.at));
    next.min().unwrap_or(Time(u64::MAX))
}

fn step(player: &mut Player) -> Option<Happened> {
    let event = player.step().then(|| player.events().last().cloned()).flatten()?;
    let broke = player.watched().witness.violations().last().is_some_and(|last| last.event == event.id);
    Some(Happened { event, broke })
}

/// What happens from here up to a moment.
fn happen(mut player: Player, end: Time) -> impl Iterator<Item = Happened> {
    std::iter::from_fn(move || {
        player.next_at().is_some_and(|at| at <= end).then(|| step(&mut player)).flatten()
    })
}

/// Compares what happened in two runs.
pub fn events(left: impl Iterator<Item = Happened>, right: impl Iterator<Item = Happened>) -> Comparison {
    let mut comparison = Comparison::default();
    go_on(&mut comparison, left, right);
    comparison
}

/// Goes on to compare: what happens in two runs from here on.
fn go_on(
    comparison: &mut Comparison,
    mut left: impl Iterator<Item = Happened>,
    mut right: impl Iterator<Item = Happened>,
) {
    loop {
        let pair = [left.next(), right.next()];
        for (happened, counts) in pair.iter().zip(&mut comparison.counts) {
            happened.iter().for_each(|happened| counts.take(happened));
        }
        match &pair {
            [None, None] => return,
            [one, other] if comparison.first.is_none() => match (one, other) {
                (Some(one), Some(other)) if one.event == other.event => {
                    comparison.same += 1;
                    comparison.until = one.event.at;
                }
                _ => comparison.first = Some(difference(one.as_ref(), other.as_ref())),
            },
            _ => {}
        }
    }
}

fn difference(left: Option<&Happened>, right: Option<&Happened>) -> Difference {
    let moments = left.iter().chain(&right).map(|happened| happened.event.at);
    let told = |one: Option<&Happened>, other: Option<&Happened>| {
        let (event, other) = (&one?.event, other.map(|other| &other.event));
        Some((event.at, apart::tell(event, other)))
    };
    Difference { at: moments.min().unwrap_or_default(), events: [told(left, right), told(right, left)] }
}

impl Comparison {
    /// The first difference in a sentence or two; `names` are those of the two runs.
    pub fn sentence(&self, names: [&str; 2]) -> String {
        let Some(first) = &self.first else {
            let count = self.same;
            return format!(
                "Both are the same, event for event: {count} events until {}.",
                words::moment(self.until)
            );
        };
        let begin = match self.same {
            0 => "They differ from the first event on.".to_string(),
            _ => format!("Both are the same until {}.", words::moment(self.until)),
        };
        let side = |event: &Option<(Time, String)>, name: &str| match event {
            Some((at, text)) => format!(" “{name}” at {}: {text}", words::moment(*at)),
            None => format!(" “{name}”: nothing more."),
        };
        format!("{begin}{}{}", side(&first.events[0], names[0]), side(&first.events[1], names[1]))
    }

    /// The counts side by side: what is counted, and how much it is in each.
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
    use crate::raft::rules::Rule;
    use crate::script;
    use crate::script::Line;
    use crate::sim::statement::{Setup, Statement};

    /// What is recorded of these statements, half a second apart, and when it ends.
    fn recorded(lines: &[&str]) -> (Recording, Time) {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in lines {
            player.run_to(Time(player.now().0 + 500_000));
            let Ok(Some(Line::Act(statement))) = script::parse_line(line) else { panic!("{line}") };
            player.act(statement).unwrap();
        }
        player.run_to(Time(3_000_000));
        (player.recording().clone(), player.now())
    }

    fn compare(left: &[&str], right: &[&str]) -> Comparison {
        let (left, right) = (recorded(left), recorded(right));
        recordings((&left.0, left.1), (&right.0, right.1), 100_000).unwrap()
    }

    #[test]
    fn a_run_is_as_itself() {
        let same = compare(&["SET x 1"], &["SET x 1"]);
        assert_eq!(same.first, None);
        assert_eq!(same.counts[0], same.counts[1]);
        assert_eq!(same.counts[0].answered, 1);
        assert!(same.sentence(["A", "B"]).starts_with("Both are the same, event for event"));
    }

    #[test]
    fn the_first_difference_is_what_was_done() {
        let found = compare(&["SET x 1", "kill S1"], &["SET x 1", "pause S2"]);
        let first = found.first.clone().unwrap();
        assert_eq!(first.at, Time(1_000_000));
        let [Some((_, left)), Some((_, right))] = first.events else { panic!("{first:?}") };
        assert!(left.starts_with("S1 crashes") && right.starts_with("S2 is paused"), "{left} {right}");
        assert_eq!((found.counts[0].crashes, found.counts[1].crashes), (1, 0));
        assert!(found.until < first.at && found.same > 10);
    }

    #[test]
    fn a_setting_makes_a_difference_where_it_is_first_felt() {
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
    fn two_runs_that_part_are_not_told_by_the_same_words() {
        let lines = ["kill S1", "SET x 1", "SET x 2", "start S1"];
        for setting in ["fsync=2..3ms", "reads=lease stickiness=on", "latency=12..15ms", "checkquorum=on"] {
            let (own, end) = recorded(&lines);
            let mut other = own.clone();
            let Ok(Some(Line::Act(Statement::Set(set)))) = script::parse_line(&format!("set {setting}"))
            else {
                panic!("{setting}")
            };
            other.setup.settings.set_all(&set).unwrap();
            let found = recordings((&own, end), (&other, end), 100_000).unwrap();
            let Some(Difference { events: [one, other], .. }) = found.first else { continue };
            assert_ne!(one, other, "{setting}");
        }
        let (own, end) = recorded(&lines);
        let mut other = own.clone();
        other.setup.rules.break_rule(Rule::PersistVote);
        let found = recordings((&own, end), (&other, end), 100_000).unwrap();
        let [one, other] = found.first.unwrap().events;
        assert_ne!(one, other);
    }
}
