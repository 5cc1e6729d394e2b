//! The options of the protocol that a step assumes: those that are on, and those that the step before had on.

use std::mem::discriminant;

use crate::lesson::means::parse_lines;
use crate::script::Line;
use crate::script::settings::{all, changed_settings};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::ui::state::model::lesson::LessonState;
use crate::ui::state::model::lesson::stage::{earlier_scripts, reveal_or_solution};

/// Returns whether a setting changes what servers or clients decide, and not just how long things take.
fn is_option(setting: Setting) -> bool {
    use Setting::*;
    match setting {
        Prevote(_) | Stickiness(_) | Checkquorum(_) | Reads(_) | Sessions(_) | SessionTimeout(_)
        | Membership(_) | Changes(_) | EarlySend(_) | Noop(_) | SnapshotEvery(_) | MaxBatch(_)
        | MaxInflight(_) | MaxUncommitted(_) | BackUp(_) | QuickRetry(_) | Expiry(_) => true,
        ElectionTimeout(..) | Heartbeat(_) | Latency(..) | Loss(_) | Duplicate(_) | Fsync(..)
        | ClockDrift(_) | Timers(_) | SnapshotChunk(_) | ClientTimeout(_) | Revisions(_) => false,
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

/// Returns the settings with which the step before ended. Leaves out those that this step's answer or solution sets, because
/// naming them would give it away.
pub(super) fn list_earlier(learning: &LessonState) -> Vec<Setting> {
    let (Some(lesson), Some(step)) = (&learning.lesson, learning.step()) else { return Vec::new() };
    let secret =
        read_settings(&[learning.task().map_or(reveal_or_solution(step), |task| task.solution.as_str())]);
    let mut earlier = read_settings(&earlier_scripts(lesson, learning.at.step));
    earlier.retain(|setting| find_alike(&secret, *setting).is_none());
    earlier
}

/// Returns the options to show with the picture. A lesson for beginners shows none.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn list(learning: &LessonState, cluster: &Cluster) -> Vec<Setting> {
    let unusual = changed_settings(&cluster.settings, cluster.rules);
    let has_changed =
        |now: Setting| find_alike(&learning.at.earlier_options, now).is_some_and(|before| before != now);
    let options = all(&cluster.settings, cluster.rules)
        .into_iter()
        .filter(|it| is_option(*it) && !learning.is_lesson_for_beginners());
    options.filter(|it| unusual.contains(it) || has_changed(*it)).collect()
}
