//! Puts outages and waits into words. Every view takes an outage's start, length and causes from here.

use super::words::format_seconds;
use crate::figures::clients::{
    ClientRecord, Ending, Obstacle, Onset, Outage, Request, Summary, TimeRange, WaitCause,
};
use crate::raft::Micros;
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{join_sentences, span};

/// A row of the table, and the text about a request, name at most so many outages.
const MAX_LISTED_OUTAGES: usize = 4;

/// Says how often and for how long the cluster couldn't save in a range.
pub(super) fn sum_up(record: &ClientRecord, summary: &Summary) -> Vec<Phrase> {
    let Some(longest) = summary.longest_outage else {
        return vec![match record.has_had_leader(summary.range.to) {
            true => phrase!("clients_chart.no_outage"),
            false => phrase!("clients_chart.no_leader_yet"),
        }];
    };
    let length = span(longest.time.length());
    let mut sentences = vec![match summary.outages {
        1 if longest.is_open => phrase!("clients_chart.down.now", span = length),
        1 => phrase!("clients_chart.down.once", span = length),
        2 => phrase!("clients_chart.down.twice", span = length),
        n => phrase!("clients_chart.down.often", n = n, span = length),
    }];
    if let Some(open) = record.find_open_outage()
        && summary.outages > 1
        && open.time.from < summary.range.to
    {
        sentences.push(phrase!("clients_chart.down.goes_on", span = span(open.time.length())));
    }
    if summary.cut_outages > 0 {
        sentences.push(phrase!("clients_chart.down.cut", n = summary.cut_outages));
    }
    sentences
}

/// Says who waited longest and, unless that time is usual, what for.
pub(super) fn describe_longest_wait(record: &ClientRecord, request: &Request) -> Phrase {
    let who = match request.call {
        Some((client, _)) => client.to_string(),
        None => phrase!("clients_chart.wait.unsent").to_string(),
    };
    let took = match request.ending {
        Ending::Waiting => phrase!("clients_chart.so_far", span = span(request.took)).to_string(),
        Ending::Answered | Ending::Refused | Ending::Unknown => span(request.took),
    };
    let Some(&(cause, time)) = record.list_wait_causes(request).first().filter(|_| !request.is_routine)
    else {
        return phrase!("clients_chart.wait", c = who, span = took);
    };
    let why = name_wait_cause(cause);
    match 2 * time.0 > request.took.0 {
        true => phrase!("clients_chart.wait.mostly", c = who, span = took, why = why),
        false => phrase!("clients_chart.wait.partly", c = who, span = took, why = why),
    }
}

/// Says what a request has waited for, and describes the outages that held it up.
pub(super) fn explain_wait(record: &ClientRecord, request: &Request) -> Vec<String> {
    let mut parts = Vec::new();
    for (cause, time) in record.list_wait_causes(request) {
        parts.push(phrase!("clients_chart.wait.part", span = span(time), why = name_wait_cause(cause)));
    }
    let mut sentences = Vec::new();
    if !parts.is_empty() && !request.is_routine {
        sentences.push(phrase!("clients_chart.wait.parts", parts = Slot::list(parts)).to_string());
    }
    let (outages, others) = choose_longest(record.list_outages(request.time()));
    sentences.extend(outages.iter().map(describe_outage));
    sentences.extend((others > 0).then(|| phrase!("clients_chart.wait.outages", n = others).to_string()));
    sentences.extend(advise_quick_retry(record, request).map(|advice| advice.to_string()));
    sentences
}

/// Says how a refused client could have been served sooner; `None` unless that held the request up most.
pub(super) fn advise_quick_retry(record: &ClientRecord, request: &Request) -> Option<Phrase> {
    let (client, _) = request.call.filter(|_| request.has_idled_after_refusal)?;
    let (cause, _) = *record.list_wait_causes(request).first()?;
    (cause == WaitCause::Timeout).then(|| phrase!("clients_chart.wait.refused", c = client))
}

/// Says when an outage began and why, how long it lasted, and what kept it going.
pub fn describe_outage(outage: &Outage) -> String {
    let causes = match &outage.list_causes()[..] {
        [(obstacle, _)] => vec![name_obstacle(*obstacle)],
        causes => Vec::from_iter(causes.iter().map(|(obstacle, time)| {
            phrase!("clients_chart.why.part", why = name_obstacle(*obstacle), span = span(*time))
        })),
    };
    let sentence = phrase!(
        "clients_chart.down.from",
        from = format_start(outage),
        span = format_length(outage),
        why = Slot::list(causes)
    );
    join_sentences([sentence].into_iter().chain(outage.onset.map(describe_onset)))
}

/// Returns the labels of an outage's bar in a range, from long to short.
pub(super) fn list_labels(outage: &Outage, range: TimeRange) -> Vec<String> {
    let length = match outage.is_cut_by(range) {
        true => phrase!("clients_chart.outage.cut", span = format_length(outage)).to_string(),
        false => format_length(outage),
    };
    let mut labels = vec![phrase!("clients_chart.outage.why", span = &length, why = name_causes(outage))];
    if let [(main, time), _, ..] = outage.list_causes()[..]
        && 2 * time.0 > outage.time.length().0
    {
        labels.push(phrase!("clients_chart.outage.mostly", span = &length, why = name_obstacle(main)));
    }
    labels.iter().map(Phrase::to_string).chain([length]).collect()
}

/// Lists the outages of a row of the table. Each is told once: in the row in which it begins, or else in the first row.
pub(super) fn list_for_row(record: &ClientRecord, row: TimeRange, range: TimeRange) -> Vec<String> {
    let is_new = |outage: &Outage| outage.time.from >= row.from || row.from == range.from;
    let goes_on = record.list_outages(row).next().is_some_and(|outage| !is_new(&outage));
    let mut lines = Vec::from_iter(goes_on.then(|| phrase!("clients_chart.table.goes_on")));
    let (outages, others) = choose_longest(record.list_outages(row).filter(is_new));
    for outage in &outages {
        let from = format_start(outage);
        let why = name_causes(outage);
        lines.push(phrase!("clients_chart.table.down", span = format_length(outage), from = from, why = why));
    }
    lines.extend((others > 0).then(|| phrase!("clients_chart.table.shorter", n = others)));
    lines.iter().map(Phrase::to_string).collect()
}

/// Returns the longest few outages in the order of time, and the number of the others.
fn choose_longest(outages: impl Iterator<Item = Outage>) -> (Vec<Outage>, usize) {
    let mut chosen: Vec<Outage> = Vec::new();
    let mut others = 0;
    for outage in outages {
        chosen.push(outage);
        if chosen.len() > MAX_LISTED_OUTAGES {
            let shortest = (0..chosen.len()).rev().min_by_key(|nth| chosen[*nth].time.length());
            chosen.remove(shortest.unwrap_or(0));
            others += 1;
        }
    }
    (chosen, others)
}

fn format_start(outage: &Outage) -> String {
    format_seconds(outage.time.from, Micros::millis(10))
}

fn format_length(outage: &Outage) -> String {
    let length = span(outage.time.length());
    if outage.is_open { phrase!("clients_chart.so_far", span = length).to_string() } else { length }
}

fn name_causes(outage: &Outage) -> Slot {
    Slot::list(outage.list_causes().into_iter().map(|(obstacle, _)| name_obstacle(obstacle)))
}

fn name_obstacle(obstacle: Obstacle) -> Phrase {
    match obstacle {
        Obstacle::NoMajority => phrase!("clients_chart.why.no_majority"),
        Obstacle::NoLeader => phrase!("clients_chart.why.no_leader"),
        Obstacle::Handover => phrase!("clients_chart.why.handover"),
        Obstacle::Disks => phrase!("clients_chart.why.disks"),
    }
}

fn describe_onset(onset: Onset) -> Phrase {
    match onset {
        Onset::Crash(id) => phrase!("clients_chart.onset.crash", s = id),
        Onset::Pause(id) => phrase!("clients_chart.onset.pause", s = id),
        Onset::Cut => phrase!("clients_chart.onset.cut"),
        Onset::Disk(id) => phrase!("clients_chart.onset.disk", s = id),
        Onset::HigherTerm(id) => phrase!("clients_chart.onset.term", s = id),
        Onset::Handover(id) => phrase!("clients_chart.onset.handover", s = id),
        Onset::StepDown(id) => phrase!("clients_chart.onset.step_down", s = id),
        Onset::Members => phrase!("clients_chart.onset.members"),
    }
}

fn name_wait_cause(cause: WaitCause) -> Phrase {
    match cause {
        WaitCause::Outage => phrase!("clients_chart.for.outage"),
        WaitCause::FirstLeader => phrase!("clients_chart.for.first_leader"),
        WaitCause::Turn => phrase!("clients_chart.for.turn"),
        WaitCause::Link => phrase!("clients_chart.for.link"),
        WaitCause::Timeout => phrase!("clients_chart.for.timeout"),
        WaitCause::Answer => phrase!("clients_chart.for.answer"),
    }
}
