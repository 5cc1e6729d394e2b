//! The labels that say what a server is in the middle of.

use crate::facts::{Activity, Countdown};
use crate::raft::{Micros, ServerId};
use crate::ui::draw::geometry::text::break_in_two;
use crate::ui::draw::glyph::label::{Gauge, Line};
use crate::ui::draw::glyph::message::Form;
use crate::words::language::{Phrase, phrase};

/// Returns the sentence about an activity, and its short form.
pub(crate) fn describe(activity: &Activity) -> (Phrase, Phrase) {
    let millis = |micros: u64| micros.div_ceil(1_000);
    let add_clock = |label: Phrase, own: Option<Micros>| match own {
        Some(own) => phrase!("activity.own_clock", label = label, n = millis(own.0)),
        None => label,
    };
    let only = |words: Phrase| (words.clone(), words);
    match *activity {
        Activity::AwaitsDisk { .. } => (phrase!("activity.disk"), phrase!("activity.disk.short")),
        Activity::HasUnsavedVote { term, vote: Some(s) } => {
            only(phrase!("activity.disk.has", term = term, s = s))
        }
        Activity::HasUnsavedVote { term, vote: None } => {
            only(phrase!("activity.disk.has.no_vote", term = term))
        }
        Activity::HasFullDisk => only(phrase!("activity.disk.full")),
        Activity::HasLyingDisk => (phrase!("activity.disk.lies"), phrase!("activity.disk.lies.short")),
        Activity::HoldsLease(Countdown::Renewed) => only(phrase!("activity.lease")),
        Activity::HoldsLease(Countdown::Running { left, own, .. }) => (
            add_clock(phrase!("activity.lease.left", n = millis(left.0)), own),
            add_clock(phrase!("activity.lease.short", n = millis(left.0)), own),
        ),
        Activity::RefusesVotes(Countdown::Renewed) => only(phrase!("activity.sticky")),
        Activity::RefusesVotes(Countdown::Running { left, own, .. }) => (
            add_clock(phrase!("activity.sticky.left", n = millis(left.0)), own),
            add_clock(phrase!("activity.sticky.short", n = millis(left.0)), own),
        ),
        Activity::ReceivesSnapshot { bytes, size: Some(all) } => {
            (phrase!("activity.snapshot", n = bytes, all = all), phrase!("pill.snapshot"))
        }
        Activity::ReceivesSnapshot { bytes, size: None } => {
            (phrase!("activity.snapshot.open", n = bytes), phrase!("pill.snapshot"))
        }
        Activity::CatchesUp { entries, all } => (
            phrase!("activity.entries", n = entries, all = all),
            phrase!("activity.entries.short", n = entries, all = all),
        ),
        Activity::HandsOver { to } => {
            (phrase!("activity.handover", s = to), phrase!("activity.handover.short", s = to))
        }
    }
}

/// Returns the versions of an activity's label, from long to short.
pub(super) fn versions(server: ServerId, activity: &Activity) -> Vec<Vec<Line>> {
    let (long, short) = describe(activity);
    let [long, short] = [long, short].map(|words| words.to_string());
    if let Activity::AwaitsDisk { message, on_disk } = activity {
        let form = Form::of_raft_message(message, &[]);
        let parked = |words: &str| Line::Parked(form.clone(), words.into());
        let disk = on_disk.map(|(term, vote)| match vote {
            Some(s) => phrase!("activity.disk.has", term = term, s = s),
            None => phrase!("activity.disk.has.no_vote", term = term),
        });
        let whole = [parked(&long)].into_iter().chain(disk.map(|it| Line::Faint(it.to_string()))).collect();
        let stacked = vec![parked(""), Line::Plain(long.clone())];
        return vec![
            whole,
            vec![parked(&long)],
            stacked,
            vec![parked(&short)],
            vec![Line::Parked(form.fitted(0.0), String::new())],
        ];
    }
    let gauge = gauge(server, activity).map(Line::Gauge);
    let texts = [vec![&*long], break_in_two(&long), vec![&*short], break_in_two(&short), Vec::new()];
    // A bar without words could mean anything, but a leader has only one kind.
    let count = texts.len() - usize::from(!matches!(activity, Activity::HoldsLease(_)));
    let version = |lines: Vec<&str>| {
        gauge.clone().into_iter().chain(lines.into_iter().map(|it| Line::Plain(it.into()))).collect()
    };
    texts.into_iter().take(count).map(version).collect()
}

fn gauge(server: ServerId, activity: &Activity) -> Option<Gauge> {
    let (part, whole) = match *activity {
        Activity::HoldsLease(Countdown::Renewed) => (1, 1),
        Activity::HoldsLease(Countdown::Running { left, whole, .. })
        | Activity::RefusesVotes(Countdown::Running { left, whole, .. }) => (left.0, whole.0),
        Activity::ReceivesSnapshot { bytes, size } => (bytes, size?),
        Activity::CatchesUp { entries, all } => (entries, all),
        Activity::RefusesVotes(Countdown::Renewed)
        | Activity::AwaitsDisk { .. }
        | Activity::HasFullDisk
        | Activity::HasUnsavedVote { .. }
        | Activity::HasLyingDisk
        | Activity::HandsOver { .. } => return None,
    };
    Some(Gauge {
        percent: part.saturating_mul(100) / whole.max(1),
        lease: matches!(activity, Activity::HoldsLease(_)).then_some(server),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::list_activities;
    use crate::fixture::cluster;

    #[test]
    fn a_lease_names_the_servers_clock_only_if_that_is_wrong() {
        let label = |rate: &str| {
            let lines = format!("set stickiness=on reads=lease\ntimeout S1\nrun 400ms\nclock S1 {rate}");
            let cluster = cluster(&lines);
            describe(&list_activities(&cluster, cluster.now, true)[0].1).0.to_string()
        };
        let normal = label("100%");
        let own = normal.strip_prefix("read lease: ").and_then(|it| it.strip_suffix(" left")).unwrap();
        let slow = label("10%");
        assert!(slow.ends_with(&format!("left, {own} by its clock")) && !slow.starts_with(&normal), "{slow}");
    }
}
