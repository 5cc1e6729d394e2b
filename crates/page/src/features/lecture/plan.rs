//! The lecture plans of `docs/plans.md`, as lists of steps.

use crate::features::lecture::item::Item;
use crate::features::lessons::data::IndexEntry;
use crate::features::lessons::link::Link;
use crate::words::language::{Phrase, phrase};

/// Each stop of the 90-minute plan: its file, its step, the time at which it starts, and what to say. A challenge has no
/// step.
const STOPS: &[(&str, &str, &str, Phrase)] = &[
    ("01-one-server", "one-server-one-store", "0:00", phrase!("plan.cue.1")),
    ("01-one-server", "it-crashes", "1:00", phrase!("plan.cue.2")),
    ("01-one-server", "a-second-server", "2:15", phrase!("plan.cue.3")),
    ("01-one-server", "more-than-half", "3:45", phrase!("plan.cue.4")),
    ("01-one-server", "lose-one", "5:15", phrase!("plan.cue.5")),
    ("02-leader-election", "nobody-leads-yet", "7:15", phrase!("plan.cue.6")),
    ("02-leader-election", "a-candidate-asks-for-votes", "8:30", phrase!("plan.cue.7")),
    ("02-leader-election", "why-a-majority", "9:45", phrase!("plan.cue.8")),
    ("02-leader-election", "make-one-lead", "11:30", phrase!("plan.cue.9")),
    ("05-replication", "a-command-becomes-an-entry", "12:45", phrase!("plan.cue.10")),
    ("05-replication", "on-its-way", "13:45", phrase!("plan.cue.11")),
    ("06-committed", "two-of-five", "15:15", phrase!("plan.cue.12")),
    ("06-committed", "three-of-five", "16:15", phrase!("plan.cue.13")),
    ("06-committed", "committed-is-for-ever", "18:30", phrase!("plan.cue.14")),
    ("07-partitions", "two-and-three", "20:15", phrase!("plan.cue.15")),
    ("07-partitions", "the-other-side", "21:30", phrase!("plan.cue.16")),
    ("07-partitions", "only-one-of-them-can-do-anything", "22:45", phrase!("plan.cue.17")),
    ("07-partitions", "healed", "24:30", phrase!("plan.cue.18")),
    ("07-partitions", "what-the-client-knows", "25:45", phrase!("plan.cue.19")),
    ("16-pre-vote", "the-outage", "27:00", phrase!("plan.cue.20")),
    ("16-pre-vote", "the-same-with-pre-vote", "28:45", phrase!("plan.cue.21")),
    ("challenge-stop-the-service", "", "29:30", phrase!("plan.cue.22")),
    ("challenge-two-leaders", "", "32:30", phrase!("plan.cue.23")),
    ("09-election-restriction", "somebody-missed-something", "50:00", phrase!("plan.cue.24")),
    ("09-election-restriction", "make-somebody-lead", "51:15", phrase!("plan.cue.25")),
    ("09-election-restriction", "more-up-to-date", "52:00", phrase!("plan.cue.26")),
    ("09-election-restriction", "why-that-is-enough", "53:15", phrase!("plan.cue.27")),
    ("09-election-restriction", "without-the-rule", "55:00", phrase!("plan.cue.28")),
    ("11-crash-and-disk", "a-server-writes-before-it-speaks", "56:15", phrase!("plan.cue.29")),
    ("11-crash-and-disk", "if-it-speaks-first", "57:30", phrase!("plan.cue.30")),
    ("12-clients", "the-answer-gets-lost", "59:00", phrase!("plan.cue.31")),
    ("12-clients", "without-sessions", "60:30", phrase!("plan.cue.32")),
    ("12-clients", "silence-is-not-failure", "61:45", phrase!("plan.cue.33")),
    ("13-reads", "whom-to-ask", "63:15", phrase!("plan.cue.34")),
    ("13-reads", "ask-the-leader", "64:00", phrase!("plan.cue.35")),
    ("13-reads", "readindex", "65:00", phrase!("plan.cue.36")),
    ("18-in-the-wild", "you-use-it-every-day", "66:00", phrase!("plan.cue.37")),
    ("18-in-the-wild", "incident-one", "67:30", phrase!("plan.cue.38")),
    ("18-in-the-wild", "incident-two", "69:30", phrase!("plan.cue.39")),
    ("18-in-the-wild", "what-raft-does-not-survive", "71:30", phrase!("plan.cue.40")),
    ("challenge-break-the-restriction", "", "72:45", phrase!("plan.cue.41")),
];

/// The lesson with which the plans begin. A site without it has no plans.
pub const FIRST_LESSON: &str = STOPS[0].0;

/// The minutes of each plan, and how many of the stops it has.
pub const PLANS: [(u8, usize); 2] = [(45, 23), (90, STOPS.len())];

/// Returns the minutes with which a text such as `45` begins. Fails if there is no plan of that length.
pub fn find(text: &str) -> Result<u8, &'static str> {
    let digits = text.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default();
    let found = PLANS.into_iter().find(|(minutes, _)| digits.parse() == Ok(*minutes));
    found.map(|(minutes, _)| minutes).ok_or_else(|| phrase!("desk.no_plan").text())
}

/// Returns the items of the plan with these minutes, or else those of the longest plan.
pub(crate) fn list_items(minutes: u8) -> Vec<Item> {
    let item =
        |(file, step, ..): &(&str, &str, _, _)| Item::of_address(&Link::lesson(file, Some(step)).fragment());
    STOPS[..count_stops(minutes)].iter().map(item).collect()
}

fn count_stops(minutes: u8) -> usize {
    PLANS.into_iter().find(|plan| plan.0 == minutes).map_or(STOPS.len(), |(_, count)| count)
}

/// Returns the time at which the stop at this position starts, such as `7:15`.
pub(crate) fn start_time(position: usize) -> &'static str {
    STOPS[position].2
}

/// Returns what to say or ask at the stop at this position.
pub fn cue(position: usize) -> &'static str {
    STOPS[position].3.text()
}

/// Returns the headings of a plan, each with the position of the stop under it. The topic of a step is the title of its
/// lesson among `lessons`.
pub(crate) fn list_topics(minutes: u8, lessons: &[IndexEntry]) -> Vec<(usize, String)> {
    let mut topics: Vec<(usize, String)> = Vec::new();
    for (position, (file, step, ..)) in STOPS[..count_stops(minutes)].iter().enumerate() {
        if position == PLANS[0].1 {
            topics.push((position, phrase!("plan.break").to_string()));
        }
        let topic = match lessons.iter().find(|lesson| lesson.id == *file) {
            Some(lesson) => &lesson.title,
            None if step.is_empty() => phrase!("plan.in_pairs").text(),
            None => continue,
        };
        if topics.last().is_none_or(|(_, last)| last != topic) {
            topics.push((position, topic.into()));
        }
    }
    topics
}
