//! Shrinks a counterexample.
//!
//! It removes statements singly, in pairs and in ranges, resets settings, and swaps or removes servers. A variant is
//! kept if it is cheaper and still breaks the same invariant.

use super::message_pattern::with_stable_pattern;
use super::moves::{MAX_CLIENTS, MAX_SERVERS};
use super::rename::Swap;
use super::run::{Length, SearchRun, SearchStep, Target};
use super::starting_points::AllRulesRun;
use crate::check::CheckedCluster;
use crate::raft::ServerId;
use crate::script::line::Line;
use crate::script::settings::changed_settings;
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::{ClientId, Party, Setup};

/// A run that reaches the target with its last step.
#[derive(Clone, Debug)]
pub(super) struct FailingRun {
    pub setup: Setup,
    pub steps: Vec<SearchStep>,
    pub length: Length,
}

/// The size of a run, compared by events, then messages, servers, settings and statements. Smaller is better.
type Cost = (usize, usize, u16, usize, usize);

/// Limits the quadratic search for pairs to this number of statements.
const MAX_PAIRED_STEPS: usize = 60;

impl FailingRun {
    /// Replays a run with messages named by content. Returns `None` if it misses the target.
    pub(crate) fn from_steps(setup: &Setup, steps: &[SearchStep], target: Target) -> Option<FailingRun> {
        let play = play_to_target(setup, steps, target, with_stable_pattern)?;
        // Message names must refer to the same messages in a replay.
        FailingRun::replay(setup, &play.steps, target)
    }

    fn replay(setup: &Setup, steps: &[SearchStep], target: Target) -> Option<FailingRun> {
        let play = play_to_target(setup, steps, target, |_, step| step.clone())?;
        Some(FailingRun { setup: setup.clone(), steps: play.steps, length: play.length })
    }

    pub fn cost(&self) -> Cost {
        let Length { events, messages } = self.length;
        (events, messages, self.setup.servers, changed_settings(&self.setup.settings).len(), self.steps.len())
    }

    /// Shrinks the run until no further reduction is found.
    pub fn shrunk(self, target: Target, may_remove_servers: bool) -> FailingRun {
        let mut best = self;
        loop {
            let before = best.cost();
            if may_remove_servers {
                remove_servers(&mut best, target);
            }
            for pass in [remove_ranges, reset_settings, try_swaps, remove_pairs] {
                pass(&mut best, target);
            }
            if best.cost() >= before {
                return best;
            }
        }
    }

    /// Shrinks the run quickly, by removing ranges only.
    pub(crate) fn shrink_quickly(mut self, target: Target) -> FailingRun {
        remove_ranges(&mut self, target);
        self
    }

    /// Adopts a variant if it reaches the target and is cheaper.
    fn try_variant(&mut self, setup: &Setup, steps: &[SearchStep], target: Target) -> bool {
        let Some(other) = FailingRun::replay(setup, steps, target) else { return false };
        let better = other.cost() < self.cost();
        if better {
            *self = other;
        }
        better
    }

    fn steps_without(&self, is_removed: impl Fn(usize) -> bool) -> Vec<SearchStep> {
        self.steps
            .iter()
            .enumerate()
            .filter(|(at, _)| !is_removed(*at))
            .map(|(_, step)| step.clone())
            .collect()
    }
}

/// Plays a run until it reaches the target. Returns `None` if it never does.
fn play_to_target(
    setup: &Setup,
    steps: &[SearchStep],
    target: Target,
    rewrite: impl Fn(&SearchRun, &SearchStep) -> SearchStep,
) -> Option<SearchRun> {
    let mut play = SearchRun::new(&CheckedCluster::new(setup).ok()?);
    let mut twin = match target {
        Target::Diverged(milestones) => Some((AllRulesRun::new(setup)?, milestones)),
        Target::Broken(_) => None,
    };
    steps
        .iter()
        .any(|step| {
            let _ = play.apply_step(rewrite(&play, step));
            match &mut twin {
                Some((twin, milestones)) => {
                    twin.has_diverged(&play) && play.milestones.has_reached(*milestones)
                }
                None => play.violation(target).is_some(),
            }
        })
        .then_some(play)
}

/// Tries removing ranges of statements, longest first.
fn remove_ranges(best: &mut FailingRun, target: Target) {
    let mut length = best.steps.len().div_ceil(2);
    while length > 0 {
        let mut from = best.steps.len();
        while from > 0 {
            from = from.min(best.steps.len()).saturating_sub(length);
            let steps = best.steps_without(|at| (from..from + length).contains(&at));
            best.try_variant(&best.setup.clone(), &steps, target);
        }
        length /= 2;
    }
}

/// Tries removing two statements at a time, because some can only be removed together.
fn remove_pairs(best: &mut FailingRun, target: Target) {
    let mut first = best.steps.len().min(MAX_PAIRED_STEPS);
    while first > 0 {
        first = first.min(best.steps.len()) - 1;
        let mut second = first + 1;
        while second < best.steps.len() {
            let steps = best.steps_without(|at| at == first || at == second);
            if !best.try_variant(&best.setup.clone(), &steps, target) {
                second += 1;
            }
        }
    }
}

/// Removes one server or two. Removing just one may leave the size of a majority unchanged.
fn remove_servers(best: &mut FailingRun, target: Target) {
    let may_remove_servers = |best: &FailingRun, goes: &[ServerId]| {
        let mut smaller = best.clone();
        for id in goes.iter().rev() {
            let swap = Swap { a: (*id).into(), b: ServerId(smaller.setup.servers).into() };
            smaller.steps = smaller.steps.iter().map(|step| swap.apply_to_step(step)).collect();
            smaller.setup.servers -= 1;
        }
        smaller
    };
    loop {
        let ids = || (1..=best.setup.servers).map(ServerId);
        let pairs = ids().flat_map(|a| ids().filter(move |b| a < *b).map(move |b| vec![a, b]));
        let goings: Vec<Vec<ServerId>> = ids().map(|id| vec![id]).chain(pairs).collect();
        let smaller = goings
            .iter()
            .map(|goes| may_remove_servers(best, goes))
            .filter(|smaller| smaller.setup.servers > 0);
        let smaller: Vec<FailingRun> = smaller.collect();
        if !smaller.iter().any(|smaller| best.try_variant(&smaller.setup, &smaller.steps, target)) {
            return;
        }
    }
}

/// Tries resetting each setting to its value in [`manual_settings`].
fn reset_settings(best: &mut FailingRun, target: Target) {
    // Keep the latency if the run waits, or messages would be delivered automatically.
    let passes = best.steps.iter().any(|step| matches!(step, SearchStep::Pass(_)));
    let may_go = |setting: &Setting| !(passes && matches!(setting, Setting::Latency(..)));
    let changed = |setup: &Setup| changed_settings(&setup.settings).into_iter();
    for setting in changed(&best.setup).filter(may_go) {
        let mut setup = Setup { settings: manual_settings(), ..best.setup.clone() };
        let others = changed(&best.setup).filter(|other| *other != setting);
        if setup.settings.set_all(&others.collect::<Vec<_>>()).is_ok() {
            best.try_variant(&setup, &best.steps.clone(), target);
        }
    }
}

fn manual_settings() -> Settings {
    let mut settings = Settings::default();
    let now = crate::raft::Micros(0);
    let _ = settings.set_all(&[Setting::Timers(false), Setting::Fsync(now, now)]);
    settings
}

/// Swaps two servers in one statement, or in all from there on.
fn try_swaps(best: &mut FailingRun, target: Target) {
    for from in (0..best.steps.len()).rev() {
        for swap in pairs_of(best.servers()) {
            for to in [from + 1, best.steps.len()] {
                let step = |(at, step): (usize, &SearchStep)| {
                    if (from..to).contains(&at) { swap.apply_to_step(step) } else { step.clone() }
                };
                let steps: Vec<SearchStep> = best.steps.iter().enumerate().map(step).collect();
                best.try_variant(&best.setup.clone(), &steps, target);
            }
        }
    }
}

impl FailingRun {
    /// Renumbers servers and clients in order of appearance, where possible.
    pub fn renumber(mut self, target: Target) -> FailingRun {
        let clients = (1..=MAX_CLIENTS).map(|id| Party::from(ClientId(id)));
        let servers = (1..=MAX_SERVERS.max(self.setup.servers)).map(|id| Party::from(ServerId(id)));
        let swaps: Vec<Swap> = pairs_of(servers).chain(pairs_of(clients)).collect();
        while swaps.iter().any(|swap| self.is_more_readable(*swap, target)) {}
        self
    }

    fn is_more_readable(&mut self, swap: Swap, target: Target) -> bool {
        let steps: Vec<SearchStep> = self.steps.iter().map(|step| swap.apply_to_step(step)).collect();
        let text = |steps: &[SearchStep]| -> Vec<String> {
            steps.iter().map(|step| Line::from(step.clone()).to_string()).collect()
        };
        if text(&steps) >= text(&self.steps) {
            return false;
        }
        let Some(other) = FailingRun::from_steps(&self.setup, &steps, target) else { return false };
        let better = other.cost() <= self.cost() && text(&other.steps) < text(&self.steps);
        if better {
            *self = other;
        }
        better
    }

    /// Returns the run's initial servers, plus one that it may add.
    fn servers(&self) -> impl Iterator<Item = Party> + Clone + use<> {
        (1..=self.setup.servers + 1).map(|id| ServerId(id).into())
    }
}

fn pairs_of(parties: impl Iterator<Item = Party> + Clone) -> impl Iterator<Item = Swap> {
    let others = parties.clone();
    parties.flat_map(move |a| others.clone().filter(move |b| a < *b).map(move |b| Swap { a, b }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Invariant;
    use crate::fixture::parse_statement;
    use crate::raft::rules::Rule;

    /// Shrinks a run of five servers with two leaders in one term.
    fn shrunk(may_remove_servers: bool) -> (FailingRun, Target) {
        let mut setup = Setup { servers: 5, settings: manual_settings(), ..Setup::default() };
        setup.settings.set(Setting::Noop(false)).unwrap();
        setup.rules.break_rule(Rule::OneVoteATerm);
        let text = "timeout S5|deliver S5 -> S4|deliver S5 -> S3|deliver S3 -> S5|kill S2|start S2|deliver S4 -> S5|beat S5\
                    |timeout S1|deliver S1 -> S3 RequestVote|deliver S1 -> S4|deliver S4 -> S1|deliver S1 -> S2\
                    |deliver S3 -> S1|timeout S2";
        let target = Target::Broken(Some(Invariant::ElectionSafety));
        let steps: Vec<SearchStep> = text.split('|').map(parse_statement).map(SearchStep::Do).collect();
        let broken = FailingRun::from_steps(&setup, &steps, target).unwrap();
        assert_eq!(broken.length, Length { events: 8, messages: 12 });
        (broken.shrunk(target, may_remove_servers), target)
    }

    #[test]
    fn a_shrunk_run_is_minimal_and_breaks_the_same_invariant() {
        let (broken, target) = shrunk(true);
        assert_eq!((broken.length, broken.setup.servers), (Length { events: 4, messages: 6 }, 3));
        assert_eq!(broken.setup.settings, manual_settings());
        let breaks = |steps: &[SearchStep]| FailingRun::replay(&broken.setup, steps, target).is_some();
        assert!(breaks(&broken.steps));
        assert!((0..broken.steps.len()).all(|leave| !breaks(&broken.steps_without(|at| at == leave))));
    }

    #[test]
    fn shrinking_can_keep_the_number_of_servers() {
        assert_eq!(shrunk(false).0.setup.servers, 5);
    }

    #[test]
    fn renumbering_makes_the_first_acting_server_s1() {
        let (broken, target) = shrunk(true);
        assert_eq!(Line::from(broken.renumber(target).steps[0].clone()).to_string(), "timeout S1");
    }
}
