//! What a step assumes: its unusual options and broken rules, and whatever has changed since the step before.

use std::mem::discriminant;

use crate::facts::has_deadlines;
use crate::features::lessons::place::Assumptions;
use crate::features::lessons::stage::{earlier_scripts, reveal_or_solution};
use crate::features::lessons::state::LessonState;
use crate::lesson::data::Part;
use crate::lesson::means::parse_lines;
use crate::lesson::stage::begins_new_run;
use crate::raft::rules::Rule;
use crate::script::Line;
use crate::script::settings::{all, changed_settings};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;

/// Returns whether a setting changes what servers or clients decide, or when they decide it. The speed of the network and
/// the disks can be seen in the picture.
fn is_option(setting: Setting) -> bool {
    use Setting::*;
    match setting {
        Prevote(_) | Stickiness(_) | Checkquorum(_) | Reads(_) | Sessions(_) | SessionTimeout(_)
        | Membership(_) | Changes(_) | EarlySend(_) | Noop(_) | SnapshotEvery(_) | MaxBatch(_)
        | MaxInflight(_) | MaxUncommitted(_) | BackUp(_) | QuickRetry(_) | Expiry(_) => true,
        ElectionTimeout(..) | Heartbeat(_) | ClientTimeout(_) | Timers(_) => true,
        Latency(..) | Loss(_) | Duplicate(_) | Fsync(..) | ClockDrift(_) | SnapshotChunk(_)
        | Revisions(_) => false,
    }
}

/// Returns the settings that the last run of these scripts has set, each with its last value.
fn read_settings(scripts: &[&str]) -> Vec<Setting> {
    let mut settings: Vec<Setting> = Vec::new();
    for line in scripts.iter().flat_map(|script| parse_lines(script)) {
        if let Line::Act(Statement::Set(new)) = line {
            settings.retain(|old| find_alike(&new, *old).is_none());
            settings.extend(new);
        } else if matches!(line, Line::Case(_)) {
            settings.clear();
        }
    }
    settings
}

fn find_alike(settings: &[Setting], setting: Setting) -> Option<Setting> {
    settings.iter().copied().find(|it| discriminant(it) == discriminant(&setting))
}

/// Returns what was assumed in a run that the learner leaves.
pub(super) fn read_assumptions(cluster: &Cluster) -> Assumptions {
    Assumptions { settings: all(&cluster.settings).to_vec(), broken_rules: cluster.rules.broken().collect() }
}

/// Returns what the step before assumes, for a learner who hasn't come from there. A task's solution is left out, because
/// the learner may still want to find it.
pub(super) fn read_earlier_assumptions(lesson_state: &LessonState) -> Assumptions {
    let Some(lesson) = &lesson_state.lesson else { return Assumptions::default() };
    let mut scripts = earlier_scripts(lesson, lesson_state.at.step);
    if matches!(lesson.steps[..lesson_state.at.step].last().map(|step| &step.part), Some(Part::Do(_))) {
        scripts.pop();
    }
    let mut broken_rules = Vec::new();
    for line in scripts.iter().flat_map(|script| parse_lines(script)) {
        match line {
            Line::Case(_) => broken_rules.clear(),
            Line::Act(Statement::Break(rules)) => broken_rules.extend(rules),
            Line::Act(Statement::Mend(rules)) => broken_rules.retain(|rule| !rules.contains(rule)),
            _ => {}
        }
    }
    Assumptions { settings: read_settings(&scripts), broken_rules }
}

/// Removes the settings that the open step's answer or solution sets, because naming them would give it away.
pub(super) fn remove_secrets(settings: &mut Vec<Setting>, lesson: &LessonState) {
    let Some(step) = lesson.step() else { return };
    let secret =
        read_settings(&[lesson.task().map_or(reveal_or_solution(step), |task| task.solution.as_str())]);
    settings.retain(|setting| find_alike(&secret, *setting).is_none());
}

/// Returns whether the open step leaves the run of the step before for a new one.
pub(super) fn leaves_earlier_run(lesson: &LessonState) -> bool {
    let Some(step) = lesson.step().filter(|_| lesson.at.step > 0 && !lesson.is_review) else {
        return false;
    };
    matches!(step.part, Part::Challenge(_)) || begins_new_run(&step.show)
}

/// Returns the rules to show with the picture, each with whether it is on: those that are off, and those that were off in
/// the step before. A lesson for beginners shows none.
pub fn list_rules(lesson: &LessonState, cluster: &Cluster) -> Vec<(Rule, bool)> {
    if lesson.is_lesson_for_beginners() {
        return Vec::new();
    }
    let mut rules: Vec<(Rule, bool)> = cluster.rules.broken().map(|rule| (rule, false)).collect();
    for rule in lesson.at.earlier.iter().flat_map(|earlier| &earlier.broken_rules) {
        if rules.iter().all(|(listed, _)| listed != rule) {
            rules.push((*rule, true));
        }
    }
    rules
}

/// Returns the options to show with the picture. A lesson for beginners shows none.
pub fn list(lesson: &LessonState, cluster: &Cluster) -> Vec<Setting> {
    let unusual = changed_settings(&cluster.settings);
    let earlier = lesson.at.earlier.as_ref().map_or(&[][..], |earlier| &earlier.settings);
    let has_changed = |now: Setting| find_alike(earlier, now).is_some_and(|before| before != now);
    let options =
        all(&cluster.settings).into_iter().filter(|it| is_option(*it) && !lesson.is_lesson_for_beginners());
    // A lesson from an old link has `expiry=off` throughout.
    let matters = |setting: &Setting| !matches!(setting, Setting::Expiry(_)) || has_deadlines(cluster);
    options.filter(matters).filter(|it| unusual.contains(it) || has_changed(*it)).collect()
}
