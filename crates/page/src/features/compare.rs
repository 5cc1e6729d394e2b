//! Compares the open run with another branch, or with a copy that has a different setting, rule, seed or kind of
//! rolling restart.

pub mod bookmark;
mod captions;
mod clock;
pub mod presses;
mod restarts;
pub mod state;
pub mod what_if;

use std::mem::discriminant;
use std::rc::Rc;

use crate::base::direction::Direction;
use crate::chart::words::name_settings;
use crate::compare::Comparer;
use crate::features::commands::queue::state::Queue;
use crate::features::compare::state::{
    Compare, CompareAction, ComparedStop, ComparedView, OtherRun, PendingComparison, RunComparison,
};
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Picture;
use crate::model::run::Run;
use crate::model::screen::{Dialog, Screen};
use crate::raft::rules::Rule;
use crate::raft::{Micros, Time};
use crate::recording::Recording;
use crate::script::{self, Line};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::stored::comparison::ComparisonBookmark;
use crate::timeline::Timeline;
use crate::timeline::job::{self, EVENTS_PER_BATCH, Job, MIN_FIRST_EVENTS};
use crate::timeline::playback::Pause;
use crate::words::language::{Phrase, Slot, phrase};

/// How far simulated runs are at least played beyond their last statement, so that its effect can be compared.
const MIN_AFTERMATH: Micros = Micros::millis(1_000);

/// Applies a user action to the comparison.
pub fn update(run: &mut Run, role: &Role, cx: &mut Context, msg: CompareAction) {
    let other = match msg {
        CompareAction::Branch(id) => OtherRun::Branch(id),
        CompareAction::With(line) => OtherRun::Changed(line.trim().into()),
        CompareAction::Step(_) | CompareAction::Seek(_) | CompareAction::First => {
            return run.compare.shown.iter_mut().for_each(|both| Rc::make_mut(both).move_playhead(&msg));
        }
    };
    run.compare.error = begin(run, role, cx, other, None).err().unwrap_or_default();
}

/// Begins to compare the open run with another. Does nothing if there is no such branch.
fn begin(
    run: &mut Run,
    role: &Role,
    cx: &mut Context,
    other: OtherRun,
    bookmark: Option<ComparisonBookmark>,
) -> Result<(), String> {
    let Some([own, second]) = find_runs(run, &other)? else { return Ok(()) };
    let runs = [&own.recording, &second.recording];
    let last_statement =
        runs.iter().flat_map(|run| run.acts.iter()).map(|act| act.at).max().unwrap_or_default();
    let latest = own.latest.max(second.latest);
    let until = match own.recording.is_real() {
        true => own.latest.min(second.latest),
        false => latest.max(last_statement + MIN_AFTERMATH),
    };
    let is_of_restarts = matches!(&other, OtherRun::Changed(line) if restarts::parse(line).is_some());
    let pending = PendingComparison {
        view: match cx.page(run, role).layout().picture {
            // The two restarts differ in what the clients see.
            _ if is_of_restarts => ComparedView::Results,
            Picture::History => ComparedView::Histories,
            Picture::Chart => ComparedView::Results,
            Picture::Ring | Picture::Logs | Picture::Puzzle => ComparedView::Rings,
        },
        comparer: Comparer::new(runs, until, run.timeline.player().bound()).map_err(|why| why.to_string())?,
        names: [own.name, second.name],
        queues: [own.queue, second.queue],
        other,
        end: latest.max(until),
        until,
        bookmark,
    };
    run.timeline.playback_mut().pause(Pause::Waiting);
    run.compare.shown = None;
    cx.screen.dialog = Some(Dialog::Comparison);
    run.compare.play_slice(&mut run.timeline, Box::new(pending), MIN_FIRST_EVENTS);
    Ok(())
}

impl Compare {
    /// Does one frame's part of the comparison that is under way.
    pub(crate) fn continue_job(&mut self, timeline: &mut Timeline) {
        timeline.set_job(None);
        if let Some(pending) = self.pending.take() {
            self.play_slice(timeline, pending, EVENTS_PER_BATCH);
        }
    }

    fn play_slice(&mut self, timeline: &mut Timeline, mut pending: Box<PendingComparison>, min_events: u32) {
        if job::play_slice(timeline.stopwatch(), min_events, &mut |max| pending.comparer.advance(max)) {
            self.shown = Some(Rc::new(finish(timeline.now(), *pending)));
        } else {
            timeline.set_job(Some(Job::Compare));
            self.pending = Some(pending);
        }
    }

    /// Returns how far the two runs have been played, in percent; `None` unless that is under way.
    pub fn progress(&self, timeline: &Timeline) -> Option<u64> {
        let pending = self.pending.as_ref().filter(|_| matches!(timeline.job(), Some(Job::Compare)))?;
        Some(pending.comparer.percent())
    }

    /// Ends the job once its dialog has closed, and closes a dialog that has nothing to show.
    pub(crate) fn sync(&mut self, timeline: &mut Timeline, screen: &mut Screen) {
        let is_open = screen.dialog == Some(Dialog::Comparison);
        match timeline.job() {
            Some(Job::Compare) if !is_open => {
                timeline.set_job(None);
                self.pending = None;
            }
            Some(Job::Compare) => {}
            _ => _ = screen.dialog.take_if(|_| is_open && self.shown.is_none()),
        }
    }

    /// Plays both runs for `wall` microseconds of real time, at the timeline's speed.
    pub(crate) fn advance(&mut self, timeline: &Timeline, wall: f64) {
        if let Some(both) = self.shown.as_mut().map(Rc::make_mut) {
            both.advance(wall, timeline.playback());
            job::play_slice(timeline.stopwatch(), 0, &mut |max| both.continue_recount(max));
        }
    }

    /// Applies an action of the time bar to both runs.
    pub(crate) fn steer(&mut self, timeline: &Timeline, action: &Action) {
        if let Some(both) = &mut self.shown {
            clock::steer(Rc::make_mut(both), timeline.playback(), action);
        }
    }

    /// Moves both runs. A press that changes nothing was at their first or last stop, and goes to the lecture.
    pub(crate) fn turn(&mut self, timeline: &Timeline, cx: &mut Context, direction: Direction) {
        let describe_stop = |compare: &Compare| {
            let both = compare.shown.as_ref().filter(|both| !both.is_moving())?;
            Some((both.players.each_ref().map(|player| player.time_and_event_count()), both.told.clone()))
        };
        let before = describe_stop(self);
        self.steer(timeline, &Action::GoToStop(direction));
        if before.is_some() && before == describe_stop(self) {
            cx.pass_on(direction);
        }
    }
}

/// Returns whether a line is a setting, a rule, a seed or a rolling restart that this release knows.
pub(crate) fn is_change(line: &str) -> bool {
    let is_setting =
        matches!(script::parse_line(&format!("set {line}")), Ok(Some(Line::Act(Statement::Set(_)))));
    is_setting || restarts::parse(line).is_some() || with_change(&Recording::default(), line).is_ok()
}

/// Returns a copy of the recording with `line` applied to its setup, and the titles of the original and the copy.
fn with_change(recording: &Recording, line: &str) -> Result<(Recording, [String; 2]), String> {
    let expected = phrase!("compare.expected").text();
    if recording.is_real() {
        return Err(phrase!("compare.is_real").to_string());
    }
    // `set` may be left out.
    let short = script::parse_line(&format!("set {line}")).ok().flatten();
    let short = short.filter(|line| matches!(line, Line::Act(Statement::Set(_))));
    let parsed = match short {
        Some(parsed) => Some(parsed),
        None => script::parse_line(line).map_err(|error| error.describe(line))?,
    };
    let mut changed = recording.clone();
    let titles = match parsed.ok_or(expected)? {
        Line::Act(Statement::Set(settings)) => {
            changed.setup.settings.set_all(&settings).map_err(|why| why.to_string())?;
            retain(&mut changed, |statement| remove_settings(statement, &settings));
            name_by_settings([recording, &changed].map(|run| list_last_values(run, &settings)))
        }
        Line::Act(Statement::Break(rules)) => {
            rules.iter().for_each(|rule| changed.setup.rules.break_rule(*rule));
            [recording, &changed].map(|run| name_by_rules(run, &rules).to_string())
        }
        Line::Act(Statement::Mend(rules)) => {
            rules.iter().for_each(|rule| changed.setup.rules.mend(*rule));
            retain(&mut changed, |statement| remove_rules(statement, &rules));
            [recording, &changed].map(|run| name_by_rules(run, &rules).to_string())
        }
        Line::Seed(seed) => {
            changed.setup.seed = seed;
            [recording.setup.seed, seed]
                .map(|seed| phrase!("compare.with", line = format!("seed {seed}")).to_string())
        }
        _ => return Err(expected.into()),
    };
    Ok((changed, titles))
}

fn name_by_rules(run: &Recording, rules: &[Rule]) -> Phrase {
    let in_force = run.ever_broken();
    match rules.iter().all(|rule| in_force.keep(*rule)) {
        true => phrase!("compare.rule.on", n = rules.len()),
        false => phrase!("compare.rule.off", n = rules.len()),
    }
}

/// Names two lists of the same settings: as the page offers them, or else by the values that differ.
fn name_by_settings(values: [Vec<Setting>; 2]) -> [String; 2] {
    let [one, other] = &values;
    [(one, other), (other, one)].map(|(own, other)| {
        let differing = own.iter().copied().filter(|it| own == other || !other.contains(it));
        name_settings(own)
            .unwrap_or_else(|| phrase!("compare.with", line = Slot::list(differing)).to_string())
    })
}

/// Returns the last value that a run gives to each of the compared settings.
fn list_last_values(run: &Recording, compared: &[Setting]) -> Vec<Setting> {
    let mut values = script::settings::all(&run.setup.settings).to_vec();
    for act in run.acts.iter() {
        if let Statement::Set(later) = &act.statement {
            values.extend_from_slice(later);
        }
    }
    let find_last =
        |setting: &Setting| values.iter().rfind(|it| discriminant(*it) == discriminant(setting)).copied();
    compared.iter().filter_map(find_last).collect()
}

/// Lets `keep` edit each statement, and drops those for which it returns false.
fn retain(recording: &mut Recording, keep: impl Fn(&mut Statement) -> bool) {
    let mut acts = std::mem::take(&mut recording.acts).iter().cloned().collect::<Vec<_>>();
    acts.retain_mut(|act| keep(&mut act.statement));
    recording.acts = acts.into_iter().collect();
}

/// Removes the settings that would override `once` from a statement. Returns false if it becomes empty.
fn remove_settings(statement: &mut Statement, once: &[Setting]) -> bool {
    let Statement::Set(settings) = statement else { return true };
    settings.retain(|later| !once.iter().any(|one| discriminant(one) == discriminant(later)));
    !settings.is_empty()
}

/// Removes the `mended` rules from a `break` statement. Returns false if it becomes empty.
fn remove_rules(statement: &mut Statement, mended: &[Rule]) -> bool {
    let Statement::Break(rules) = statement else { return true };
    rules.retain(|rule| !mended.contains(rule));
    !rules.is_empty()
}

/// One of the two runs, before it is played.
struct ComparedRun {
    name: String,
    recording: Recording,
    /// The latest moment that the run has reached.
    latest: Time,
    queue: Queue,
}

fn find_branch(run: &Run, id: u32) -> Option<ComparedRun> {
    if id == run.branches.open {
        let recording = run.timeline.player().recording().clone();
        return Some(ComparedRun {
            name: run.branches.name().into(),
            recording,
            latest: run.timeline.latest(),
            queue: run.commands.queue().clone(),
        });
    }
    let branch = run.branches.get(id)?;
    Some(ComparedRun {
        name: branch.name.clone(),
        recording: (*branch.run).clone(),
        latest: branch.latest,
        queue: branch.queue.clone(),
    })
}

/// Returns the runs to compare; `None` if a branch doesn't exist.
fn find_runs(run: &Run, other: &OtherRun) -> Result<Option<[ComparedRun; 2]>, String> {
    let find_pair = |one, other| Some([find_branch(run, one)?, find_branch(run, other)?]);
    match other {
        OtherRun::Branch(id) => Ok(run.branches.get(*id).and_then(|_| find_pair(run.branches.open, *id))),
        OtherRun::Branches(one, other) => Ok(find_pair(*one, *other)),
        OtherRun::Changed(line) if let Some(restart) = restarts::parse(line) => {
            restarts::make_runs(run, restart).map(Some)
        }
        OtherRun::Changed(line) => {
            let own = run.timeline.player().recording();
            let (changed, [own_title, title]) = with_change(own, line)?;
            let titled = |name, recording| ComparedRun {
                name,
                recording,
                latest: run.timeline.latest(),
                queue: run.commands.queue().clone(),
            };
            Ok(Some([titled(own_title, own.clone()), titled(title, changed)]))
        }
    }
}

/// Returns the comparison of two runs that have been played, at its bookmark or else at their first difference.
fn finish(now: Time, pending: PendingComparison) -> RunComparison {
    let PendingComparison { comparer, names, queues, other, end, until, view, bookmark } = pending;
    let (mut comparison, players) = comparer.finish();
    for (counts, queue) in comparison.counts.iter_mut().zip(queues) {
        // A comparison sends no waiting command. It counts one only where the page couldn't have sent it either.
        for record in counts.clients.iter_mut().filter(|record| record.is_down()) {
            queue.commands().for_each(|waiting| record.add_unsent(&waiting.statement, waiting.entered_at));
        }
    }
    let modified = players.each_ref().map(|player| broken_rules_label(player.recording()));
    let at = comparison.first.as_ref().map_or(now, |first| first.at);
    let mut both = RunComparison {
        names,
        players,
        other,
        end,
        until,
        at,
        comparison,
        recount: None,
        view,
        stop: ComparedStop::Beginning,
        searches: None,
        leg: None,
        plays_on: false,
        revision: 0,
        told: Default::default(),
        harms: Default::default(),
        modified,
        what_if: None,
        pressed: None,
        refusal: String::new(),
    };
    // The end of that time would be after its captions.
    let caption = captions::find_first_at(&both.players[0], at);
    both.arrive(caption.map_or(ComparedStop::at(at), ComparedStop::Caption));
    bookmark.iter().for_each(|bookmark| bookmark::go_to(&mut both, bookmark));
    both
}

/// Returns a label naming the rules that are off at any point in the run.
fn broken_rules_label(recording: &Recording) -> Option<String> {
    let rules: Vec<Rule> = recording.ever_broken().broken().collect();
    (!rules.is_empty()).then(|| phrase!("fault.rule", rule = Slot::rule_names(&rules)).to_string())
}

/// The size of one run's diagram in SVG units: its width, and the minimum total height of its rows.
pub const HISTORY_SIZE: (f64, f64) = (900.0, 150.0);
