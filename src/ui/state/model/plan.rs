//! The lecture plans of `docs/plans.md`, as lists of steps.

use crate::ui::state::model::lecture::item::Item;
use crate::ui::state::model::lesson::link::Link;
use crate::words::language::phrase;

/// The file and step of each stop of the 90-minute plan. A challenge has no step.
const STOPS: &[(&str, &str)] = &[
    ("01-one-server", "one-server-one-store"),
    ("01-one-server", "it-crashes"),
    ("01-one-server", "a-second-server"),
    ("01-one-server", "more-than-half"),
    ("01-one-server", "lose-one"),
    ("02-leader-election", "nobody-leads-yet"),
    ("02-leader-election", "a-candidate-asks-for-votes"),
    ("02-leader-election", "why-a-majority"),
    ("02-leader-election", "make-one-lead"),
    ("05-replication", "a-command-becomes-an-entry"),
    ("05-replication", "on-its-way"),
    ("06-committed", "two-of-five"),
    ("06-committed", "three-of-five"),
    ("06-committed", "committed-is-for-ever"),
    ("07-partitions", "two-and-three"),
    ("07-partitions", "the-other-side"),
    ("07-partitions", "only-one-of-them-can-do-anything"),
    ("07-partitions", "healed"),
    ("07-partitions", "what-the-client-knows"),
    ("16-pre-vote", "the-outage"),
    ("16-pre-vote", "the-same-with-pre-vote"),
    ("challenge-stop-the-service", ""),
    ("challenge-two-leaders", ""),
    ("09-election-restriction", "somebody-missed-something"),
    ("09-election-restriction", "make-somebody-lead"),
    ("09-election-restriction", "more-up-to-date"),
    ("09-election-restriction", "why-that-is-enough"),
    ("09-election-restriction", "without-the-rule"),
    ("11-crash-and-disk", "a-server-writes-before-it-speaks"),
    ("11-crash-and-disk", "if-it-speaks-first"),
    ("12-clients", "the-answer-gets-lost"),
    ("12-clients", "without-sessions"),
    ("12-clients", "silence-is-not-failure"),
    ("13-reads", "whom-to-ask"),
    ("13-reads", "ask-the-leader"),
    ("13-reads", "readindex"),
    ("18-in-the-wild", "you-use-it-every-day"),
    ("18-in-the-wild", "incident-one"),
    ("18-in-the-wild", "incident-two"),
    ("18-in-the-wild", "what-raft-does-not-survive"),
    ("challenge-break-the-restriction", ""),
];

/// The lesson with which the plans begin. A site without it has no plans.
pub(crate) const FIRST_LESSON: &str = STOPS[0].0;

/// The minutes of each plan, and how many of the stops it has.
pub(crate) const PLANS: [(u8, usize); 2] = [(45, 23), (90, STOPS.len())];

/// Returns the minutes with which a text such as `45` begins. Fails if there is no plan of that length.
pub(crate) fn find(text: &str) -> Result<u8, &'static str> {
    let digits = text.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default();
    let found = PLANS.into_iter().find(|(minutes, _)| digits.parse() == Ok(*minutes));
    found.map(|(minutes, _)| minutes).ok_or_else(|| phrase!("desk.no_plan").text())
}

/// Returns the items of the plan with these minutes, or else those of the longest plan.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn list_items(minutes: u8) -> Vec<Item> {
    let count = PLANS.into_iter().find(|plan| plan.0 == minutes).map_or(STOPS.len(), |(_, count)| count);
    STOPS[..count]
        .iter()
        .map(|(file, step)| Item::of_address(&Link::lesson(file, Some(step)).fragment()))
        .collect()
}
