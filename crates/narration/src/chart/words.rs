//! Puts what the clients saw into words: the chart's headline, its summary, its labels, and the rows of its table.

pub use super::outages::describe_outage;

use super::outages;
use crate::facts::ClockState;
use crate::figures::clients::{ClientRecord, Ending, Fault, FaultKind, Flaw, Request, Summary, TimeRange};
use crate::raft::{Micros, ServerId, Time};
use crate::script::presets::{LIKE_ETCD, Preset};
use crate::script::settings;
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::Statement;
use crate::sim::statement::{DiskFault, Party};
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{join_sentences, name_rules_off, span};

/// A label names at most so many servers or links, and counts them if there are more.
const MAX_NAMED: usize = 5;
/// A sentence names at most so many faults.
const MAX_LISTED_FAULTS: usize = 4;
const TABLE_ROWS: u64 = 12;

/// Formats a time in seconds, with just enough decimals to show a difference of `step`.
pub fn format_seconds(at: Time, step: Micros) -> String {
    let unit = 10_u64.pow(step.0.clamp(1_000, 1_000_000).ilog10());
    let millis = (at.0 + unit / 2) / unit * unit / 1_000;
    let number = format!("{}.{:03}", millis / 1_000, millis % 1_000);
    format!("{} s", number.trim_end_matches('0').trim_end_matches('.'))
}

/// Formats both ends of a range, to about a twentieth of its length.
pub fn format_range(range: TimeRange) -> [String; 2] {
    let step = Micros((range.length().0 / 20).min(100_000));
    [range.from, range.to].map(|at| format_seconds(at, step))
}

/// Says whether the cluster couldn't save, who waited longest, and whether an answer was untrue.
pub fn write_headline(record: &ClientRecord, summary: &Summary) -> String {
    let wait = summary.longest_wait.map(|request| outages::describe_longest_wait(record, &request));
    let answers = match (summary.old, summary.wrong) {
        (0, 0) if summary.maybe_old > 0 => {
            Some(phrase!("clients_chart.answers.maybe_old", n = summary.maybe_old))
        }
        (0, 0) => (summary.answered > 0).then(|| phrase!("clients_chart.answers.true")),
        (n, 0) => Some(phrase!("clients_chart.answers.old", n = n)),
        (0, n) => Some(phrase!("clients_chart.answers.wrong", n = n)),
        (old, wrong) => Some(phrase!("clients_chart.answers.untrue", n = old + wrong)),
    };
    join_sentences(outages::sum_up(record, summary).into_iter().chain(wait).chain(answers))
}

/// Counts the requests of a range in one sentence. More follow if a client or a load is to blame, or a rule was off.
pub fn write_summary(record: &ClientRecord, summary: &Summary) -> String {
    let [from, to] = format_range(summary.range);
    let sentence =
        phrase!("clients_chart.counts", from = from, to = to, counts = Slot::list(list_counts(summary)));
    let retry = summary.longest_wait.and_then(|request| outages::advise_quick_retry(record, &request));
    let rate = match summary.missed_by_rate {
        0 => None,
        n if n == summary.missed => Some(phrase!("clients_chart.rate.all")),
        n => Some(phrase!("clients_chart.rate.some", n = n)),
    };
    let rules = name_rules_off(record.rules()).map(|rules| phrase!("clients_chart.rules", rules = rules));
    join_sentences([sentence].into_iter().chain(retry).chain(rate).chain(rules))
}

/// Names a statement that disturbs a cluster for a moment, or starts a fault that comes and goes.
pub(super) fn name_action(statement: &Statement) -> String {
    if let Statement::Transfer { to, .. } = statement {
        return phrase!("clients_chart.handover", s = *to).to_string();
    }
    name_choice(statement).unwrap_or_else(|| statement.to_string())
}

/// Returns the name under which the page offers a fault or a group of settings; `None` for any other statement.
pub fn name_choice(statement: &Statement) -> Option<String> {
    let name = match statement {
        Statement::Set(settings) => return name_settings(settings),
        Statement::RollingRestart(Some(restart)) if restart.hands_over => phrase!("compare.restart.handover"),
        Statement::RollingRestart(Some(_)) => phrase!("compare.restart.plain"),
        Statement::RandomFaults(Some(_)) => phrase!("schedule.random"),
        Statement::Flap(..) => phrase!("schedule.flap"),
        _ => return None,
    };
    Some(name.to_string())
}

/// Names a preset, *Like etcd*, or the defaults of all that *Like etcd* sets; `None` for other settings.
pub fn name_settings(settings: &[Setting]) -> Option<String> {
    let defaults = settings::all(&Settings::default());
    if settings == LIKE_ETCD {
        Some(phrase!("etcd.like").to_string())
    } else if settings.len() == LIKE_ETCD.len() && settings.iter().all(|it| defaults.contains(it)) {
        Some(phrase!("etcd.normal").to_string())
    } else {
        Preset::with_settings(settings).map(Preset::name)
    }
}

pub(super) fn name_fault(Fault { kind, leader }: &Fault) -> String {
    let name = |party: Party| match party {
        Party::Server(id) if Some(id) == *leader => phrase!("clients_chart.the_leader", s = id).to_string(),
        Party::Server(_) | Party::Client(_) => party.to_string(),
    };
    let list = |parties: &[Party]| match parties.len() {
        n if n > MAX_NAMED => Slot::from(phrase!("count.servers", n = n)),
        _ => Slot::list(parties.iter().copied().map(name)),
    };
    let servers = |ids: &[ServerId]| list(&Vec::from_iter(ids.iter().copied().map(Party::from)));
    let phrase = match kind {
        FaultKind::Crashed(ids) => {
            phrase!("clients_chart.fault.crashed", servers = servers(ids), n = ids.len())
        }
        FaultKind::Paused(ids) => {
            phrase!("clients_chart.fault.paused", servers = servers(ids))
        }
        FaultKind::Split(sides) => match &sides[..] {
            [one, other] if one.len() != other.len() => {
                let smaller = if one.len() < other.len() { one } else { other };
                phrase!("clients_chart.fault.cut_off", servers = servers(smaller), n = smaller.len())
            }
            _ => phrase!("diagram.split", sides = list_sides(sides)),
        },
        FaultKind::Cut(party, others) => {
            phrase!("clients_chart.fault.cut", one = name(*party), others = list(others))
        }
        FaultKind::Deaf(party, others) => {
            phrase!("clients_chart.fault.deaf", one = name(*party), others = list(others))
        }
        FaultKind::Disk(id, fault) => name_disk_fault(name((*id).into()), *fault),
        FaultKind::Clock(id, ClockState::Fast) => {
            phrase!("clients_chart.fault.clock.fast", s = name((*id).into()))
        }
        FaultKind::Clock(id, ClockState::Slow | ClockState::Normal) => {
            phrase!("clients_chart.fault.clock.slow", s = name((*id).into()))
        }
        FaultKind::Loss(share) if share.0 >= 1_000_000 => phrase!("clients_chart.fault.total_loss"),
        FaultKind::Loss(share) => phrase!("clients_chart.fault.loss", percent = share.0.div_ceil(10_000)),
        FaultKind::SlowNetwork(latency) => phrase!("clients_chart.fault.slow_network", span = span(*latency)),
        FaultKind::SlowLinks(links) => match links[..] {
            [(one, other)] => phrase!("clients_chart.fault.slow_link", one = name(one), other = name(other)),
            _ => phrase!("clients_chart.fault.slow_links", n = links.len()),
        },
        FaultKind::SlowDisks(time) => phrase!("clients_chart.fault.slow_disks", span = span(*time)),
        FaultKind::HeldMessages => phrase!("clients_chart.fault.held"),
    };
    phrase.to_string()
}

/// Lists the servers of each side or, in a large cluster, only their numbers.
fn list_sides(sides: &[Vec<ServerId>]) -> String {
    let is_large = sides.iter().map(Vec::len).sum::<usize>() > 2 * MAX_NAMED;
    let describe = |side: &Vec<ServerId>| match is_large {
        true => side.len().to_string(),
        false => Vec::from_iter(side.iter().map(ServerId::to_string)).join(" "),
    };
    Vec::from_iter(sides.iter().map(describe)).join(" | ")
}

fn name_disk_fault(server: String, fault: Option<DiskFault>) -> Phrase {
    match fault {
        None => phrase!("clients_chart.fault.disk.slow", s = server),
        Some(DiskFault::Fails) => phrase!("clients_chart.fault.disk.fails", s = server),
        Some(DiskFault::Full) => phrase!("clients_chart.fault.disk.full", s = server),
        Some(DiskFault::Forgets) => phrase!("clients_chart.fault.disk.forgets", s = server),
        Some(DiskFault::Blocks(..)) => phrase!("clients_chart.fault.disk.blocks", s = server),
    }
}

/// Returns the label of a mark that stands for `count` requests. Only the first mark of its kind, `is_first`, is named.
pub(super) fn label_mark(request: &Request, count: u64, is_first: bool) -> Option<String> {
    let server = request.server.map(|id| id.to_string()).unwrap_or_default();
    let name = match (request.flaw, request.ending) {
        _ if !is_first => None,
        (Some(Flaw::Old), _) => Some(phrase!("clients_chart.mark.old", s = server)),
        (Some(Flaw::MaybeOld), _) => Some(phrase!("clients_chart.key.maybe_old")),
        (Some(Flaw::Wrong), _) => Some(phrase!("clients_chart.mark.wrong", s = server)),
        (None, Ending::Refused) => Some(phrase!("clients_chart.mark.refused", s = server)),
        (None, Ending::Unknown) => Some(phrase!("clients_chart.key.unknown")),
        // A request that has only just been sent is no news.
        (None, Ending::Waiting) if request.is_routine => return None,
        (None, Ending::Waiting) => Some(phrase!("clients_chart.mark.waiting", span = span(request.took))),
        (None, Ending::Answered) => None,
    };
    let times = (count > 1).then(|| format!("×{count}"));
    let parts = Vec::from_iter(name.map(|name| name.to_string()).into_iter().chain(times));
    (!parts.is_empty()).then(|| parts.join(" "))
}

/// Says when a request was entered, and what became of it. `cluster` provides its command, if the cluster knows it.
pub fn describe_request(request: &Request, cluster: &Cluster) -> String {
    let time = format_seconds(request.entered_at, Micros::millis(1));
    let took = span(request.took);
    let (Some((client, sequence)), Some(server)) = (request.call, request.server) else {
        return phrase!("clients_chart.request.unsent", time = time, span = took).to_string();
    };
    let entered = match cluster.clients.get(&client).and_then(|it| it.call(sequence)) {
        Some(call) => {
            let command = &call.operation.command;
            match call.is_local_read() {
                true => phrase!("clients_chart.request.local", time = time, c = client, command = command),
                false => phrase!("clients_chart.request", time = time, c = client, command = command),
            }
        }
        None => phrase!("clients_chart.request.later", time = time, c = client),
    };
    let ending = match request.ending {
        Ending::Answered => phrase!("clients_chart.request.answered", s = server, span = took),
        Ending::Refused => phrase!("clients_chart.request.refused", s = server, span = took),
        Ending::Unknown => phrase!("clients_chart.request.unknown", span = took),
        Ending::Waiting => phrase!("clients_chart.request.waiting", span = took),
    };
    let flaw = request.flaw.map(|flaw| match flaw {
        Flaw::MaybeOld => phrase!("result.maybe_old"),
        Flaw::Old => phrase!("result.old"),
        Flaw::Wrong if request.ending == Ending::Refused => phrase!("clients_chart.request.wrong_refusal"),
        Flaw::Wrong => phrase!("clients_chart.request.wrong"),
    });
    let missed =
        (request.missed_turns > 0).then(|| phrase!("clients_chart.request.missed", n = request.missed_turns));
    join_sentences([entered, ending].into_iter().chain(flaw).chain(missed))
}

/// Says what a request has waited for, and names the outages and faults during it; empty if all was as usual.
pub fn describe_circumstances(record: &ClientRecord, request: &Request) -> String {
    let mut sentences = outages::explain_wait(record, request);
    let faults = list_faults(record, request.time());
    if !faults.is_empty() {
        sentences.push(phrase!("clients_chart.request.faults", faults = faults.join("; ")).to_string());
    }
    join_sentences(sentences)
}

/// Names the first few faults and disturbing statements in a range.
fn list_faults(record: &ClientRecord, range: TimeRange) -> Vec<String> {
    let step = Micros(range.length().0 / 50);
    let spans = record.list_faults(range, step);
    let actions = record.list_actions(range, step);
    let is_inside = |time: TimeRange| time.to > range.from || range.from == range.to;
    let faults =
        spans.iter().filter(|span| is_inside(span.time)).flat_map(|span| span.what.iter()).map(name_fault);
    let mut names = Vec::new();
    for name in faults.chain(actions.iter().map(|action| name_action(&action.what))) {
        if !names.contains(&name) {
            if names.len() == MAX_LISTED_FAULTS {
                names.push("…".into());
                break;
            }
            names.push(name);
        }
    }
    names
}

/// Returns the chart as a table, with the headings first. Each row has a period, its counts, and what happened in it.
pub fn write_table(record: &ClientRecord, range: TimeRange) -> Vec<[String; 3]> {
    let headings = [
        phrase!("chart.table.from"),
        phrase!("clients_chart.table.requests"),
        phrase!("clients_chart.table.cluster"),
    ];
    let mut rows = vec![headings.map(|heading| heading.to_string())];
    let step = super::scales::round_up((range.length().0 / TABLE_ROWS).max(1_000));
    let mut from = range.from;
    while from < range.to {
        let next = Time((from.0 / step + 1) * step);
        let period = TimeRange { from, to: if next < range.to { Time(next.0 - 1) } else { range.to } };
        let start = format_seconds(from, Micros::millis(1));
        let summary = record.summarize(period);
        let mut counts = list_counts(&summary);
        let slowest = summary.slowest().filter(|took| took.0 > 0);
        counts.extend(slowest.map(|took| phrase!("clients_chart.count.slowest", span = span(took))));
        let counts = Vec::from_iter(counts.iter().map(Phrase::to_string));
        let mut events = list_faults(record, period);
        events.extend(outages::list_for_row(record, TimeRange { from, to: next.min(range.to) }, range));
        events.push(name_leaders(record, period).to_string());
        rows.push([start, counts.join("\n"), events.join("\n")]);
        from = next;
    }
    rows
}

/// Lists the counts that aren't zero.
fn list_counts(summary: &Summary) -> Vec<Phrase> {
    let untrue = summary.old + summary.wrong;
    let counts = [
        (summary.answered > 0, phrase!("clients_chart.count.answered", n = summary.answered)),
        (summary.refused > 0, phrase!("clients_chart.count.refused", n = summary.refused)),
        (summary.unknown > 0, phrase!("clients_chart.count.unknown", n = summary.unknown)),
        (summary.waiting > 0, phrase!("clients_chart.count.waiting", n = summary.waiting)),
        (summary.missed > 0, phrase!("clients_chart.count.missed", n = summary.missed)),
        (untrue > 0, phrase!("clients_chart.count.untrue", n = untrue)),
        (summary.maybe_old > 0, phrase!("clients_chart.count.maybe_old", n = summary.maybe_old)),
        (summary.requests() + summary.missed == 0, phrase!("clients_chart.count.none")),
    ];
    counts.into_iter().filter(|(is_shown, _)| *is_shown).map(|(_, count)| count).collect()
}

fn name_leaders(record: &ClientRecord, period: TimeRange) -> Phrase {
    let reigns = record.list_leaders(period, Micros(period.length().0 / 50));
    let mut leaders = Vec::from_iter(reigns.iter().map(|reign| reign.what.server));
    leaders.dedup();
    leaders.truncate(MAX_NAMED);
    match leaders.len() {
        0 => phrase!("clients_chart.table.no_leader"),
        _ => phrase!("clients_chart.table.leaders", servers = Slot::list(leaders)),
    }
}
