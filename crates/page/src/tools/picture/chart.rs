//! Charts as SVG paths with a text description, for both the page and exported pictures.

use std::fmt::Write;

use crate::base::clock;
use crate::base::term::hue;
use crate::figures::{Availability, Bucket, Figures, Outages};
use crate::raft::{Micros, Term};
use crate::words::language::phrase;
use crate::words::{join_sentences, span};

/// The width of a chart.
pub const WIDTH: f64 = 240.0;
/// Its height.
pub const HEIGHT: f64 = 48.0;
/// The margin above the highest value.
const TOP_MARGIN: f64 = 3.0;

/// One chart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// Its name in files and tests.
    pub name: &'static str,
    /// The chart's heading.
    pub title: &'static str,
    /// The total for the whole run.
    pub value: String,
    /// The value at the upper edge.
    pub top: String,
    /// The legend's text.
    pub key: &'static str,
    /// The description for screen readers.
    pub said: String,
    /// The paths, bottom layer first.
    pub marks: Vec<StyledPath>,
}

/// A path and its style.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StyledPath {
    /// `line`, `line dashed`, `fine`, `full`, `hatched`, `tick`, `tick won`, or `area` with the hue of a term.
    pub class: String,
    /// The path.
    pub d: String,
}

/// Returns all charts of a run.
pub fn all(figures: &Figures) -> Vec<Chart> {
    let total = figures.total();
    vec![
        terms(figures, &total),
        latency(figures, &total),
        messages(figures, &total),
        bytes(figures, &total),
        availability(figures, &total),
    ]
}

/// Returns each bucket with its left edge and width.
fn bucket_positions(figures: &Figures) -> impl Iterator<Item = (f64, f64, &Bucket)> {
    let end = figures.until().0.max(figures.width().0) as f64;
    let breadth = figures.width().0 as f64 / end * WIDTH;
    figures.buckets().map(move |(from, bucket)| (from.0 as f64 / end * WIDTH, breadth, bucket))
}

/// Charts the terms as coloured steps, with a tick for each election.
fn terms(figures: &Figures, total: &Bucket) -> Chart {
    let highest = total.term.0.max(1);
    let y = |term: Term| HEIGHT - (HEIGHT - 10.0) * term.0 as f64 / highest as f64;
    let mut areas: Vec<(Term, f64, f64)> = Vec::new();
    let (mut begun, mut won) = (String::new(), String::new());
    for (x, breadth, bucket) in bucket_positions(figures) {
        match areas.last_mut() {
            Some((term, _, end)) if *term == bucket.term => *end = x + breadth,
            _ => areas.push((bucket.term, x, x + breadth)),
        }
        let middle = round_to_tenth(x + breadth / 2.0);
        if bucket.elections > bucket.won {
            let _ = write!(begun, "M{middle} 0V6");
        }
        if bucket.won > 0 {
            let _ = write!(won, "M{middle} 0V10");
        }
    }
    let area = |(term, from, to): &(Term, f64, f64)| StyledPath {
        class: format!("area {}", hue(*term)),
        d: format!(
            "M{} {HEIGHT}V{}H{}V{HEIGHT}Z",
            round_to_tenth(*from),
            round_to_tenth(y(*term)),
            round_to_tenth(to.min(WIDTH))
        ),
    };
    let mut marks: Vec<StyledPath> = areas.iter().filter(|(term, ..)| term.0 > 0).map(area).collect();
    marks.extend([styled_path("tick", begun), styled_path("tick won", won)]);
    let (elections, won) = (total.elections, total.won);
    Chart {
        name: "terms",
        title: phrase!("chart.terms").text(),
        value: phrase!("chart.terms.value", term = total.term, n = elections, won = won).to_string(),
        top: total.term.to_string(),
        key: phrase!("chart.terms.key").text(),
        said: phrase!("chart.terms.spoken", term = total.term, n = elections, won = won).to_string(),
        marks,
    }
}

/// Charts latency on a logarithmic scale, so that one slow command doesn't flatten the rest.
fn latency(figures: &Figures, total: &Bucket) -> Chart {
    let of = |bucket: &Bucket, percent| bucket.latency.percentile(percent);
    let min = figures.buckets().filter_map(|(_, bucket)| of(bucket, 50)).min().unwrap_or(1).max(1);
    let ground = 10_u64.pow(min.ilog10());
    let height = |micros: u64| (1_000.0 * (micros.max(ground) as f64 / ground as f64).log10()).round() as u64;
    let part = |percent| {
        bucket_positions(figures)
            .map(move |(x, breadth, bucket)| (x, breadth, of(bucket, percent).map(height)))
    };
    let max = figures.buckets().filter_map(|(_, bucket)| of(bucket, 99)).max();
    let top = round_up(max.unwrap_or(0));
    let text = |percent| of(total, percent).map_or("–".into(), |micros| span(Micros(micros)));
    let tens = [10_000, 100_000, 1_000_000, 10_000_000].into_iter().filter(|ten| ground < *ten && *ten < top);
    let tens: String =
        tens.map(|ten| step_line_path([(0.0, WIDTH, Some(height(ten)))].into_iter(), height(top))).collect();
    Chart {
        name: "commit-latency",
        title: phrase!("message.commit_latency").text(),
        value: format!("p50 {} · p99 {}", text(50), text(99)),
        top: max.map_or(String::new(), |_| span(Micros(top))),
        key: phrase!("chart.latency.key").text(),
        said: match of(total, 50) {
            None => phrase!("chart.latency.none").to_string(),
            Some(_) => phrase!("chart.latency.spoken", n = total.commands, half = text(50), most = text(99))
                .to_string(),
        },
        marks: vec![
            styled_path("fine", tens),
            styled_path("line dashed", step_line_path(part(99), height(top))),
            styled_path("line", step_line_path(part(50), height(top))),
        ],
    }
}

fn messages(figures: &Figures, total: &Bucket) -> Chart {
    let name = ["messages-per-command", phrase!("chart.messages").text()];
    per_command(figures, name, Bucket::messages_per_command, format_hundredths, total)
}

fn bytes(figures: &Figures, total: &Bucket) -> Chart {
    let name = ["bytes-per-command", phrase!("chart.bytes").text()];
    per_command(figures, name, Bucket::bytes_per_command, |bytes| bytes.to_string(), total)
}

/// Charts the cost per committed command. The total can exceed every step, because it includes what was sent after
/// the last commit.
fn per_command(
    figures: &Figures,
    [name, title]: [&'static str; 2],
    cost: fn(&Bucket) -> Option<u64>,
    print: fn(u64) -> String,
    total: &Bucket,
) -> Chart {
    let segments = merge_buckets_without_commits(figures);
    let whole = cost(total);
    let value = whole.map_or("–".into(), print);
    let max = segments.iter().filter_map(|(.., bucket)| cost(bucket)).chain(whole).max();
    let top = round_up(max.unwrap_or(0));
    let levels = segments.iter().map(|(x, breadth, bucket)| (*x, *breadth, cost(bucket)));
    Chart {
        name,
        title,
        said: phrase!(
            "chart.cost.spoken",
            title = title,
            value = &value,
            n = total.messages,
            bytes = total.bytes,
            commands = total.commands
        )
        .to_string(),
        value,
        top: max.map_or(String::new(), |_| print(top)),
        key: phrase!("chart.cost.key").text(),
        marks: vec![
            styled_path("line dashed", step_line_path([(0.0, WIDTH, whole)].into_iter(), top)),
            styled_path("line", step_line_path(levels, top)),
        ],
    }
}

/// Merges each bucket without a commit into the next one that has one.
fn merge_buckets_without_commits(figures: &Figures) -> Vec<(f64, f64, Bucket)> {
    let mut open: Option<(f64, Bucket)> = None;
    let mut all = Vec::new();
    for (x, breadth, bucket) in bucket_positions(figures) {
        let (from, sum) = open.take().unwrap_or((x, Bucket::default()));
        let sum = sum.with(bucket);
        match bucket.commands {
            0 => open = Some((from, sum)),
            _ => all.push((from, x + breadth - from, sum)),
        }
    }
    all
}

/// Charts how long there was a leader with a quorum, and one without.
fn availability(figures: &Figures, total: &Bucket) -> Chart {
    let mut parts = [String::new(), String::new()];
    let mut open: Option<(f64, f64, [f64; 2])> = None;
    let draw = |parts: &mut [String; 2], (from, to, shares): (f64, f64, [f64; 2])| {
        let (from, to) = (round_to_tenth(from), round_to_tenth(to.min(WIDTH)));
        let levels = [HEIGHT, HEIGHT * (1.0 - shares[0]), HEIGHT * (1.0 - shares[0] - shares[1])];
        for (part, level) in parts.iter_mut().zip(levels.windows(2)) {
            if level[0] - level[1] > 0.01 {
                let _ = write!(
                    part,
                    "M{from} {}H{to}V{}H{from}Z",
                    round_to_tenth(level[0]),
                    round_to_tenth(level[1])
                );
            }
        }
    };
    for (x, breadth, bucket) in bucket_positions(figures) {
        let all = bucket.time.iter().map(|time| time.0).sum::<u64>().max(1) as f64;
        let shares = [bucket.time[0].0 as f64 / all, bucket.time[1].0 as f64 / all];
        match &mut open {
            Some((_, to, same)) if *same == shares => *to = x + breadth,
            _ => {
                open.replace((x, x + breadth, shares)).into_iter().for_each(|run| draw(&mut parts, run));
            }
        }
    }
    open.into_iter().for_each(|run| draw(&mut parts, run));
    let [available, no_quorum] = parts;
    let [full, hatched, empty] = Availability::ALL.map(|of| format_time_share(total, of));
    Chart {
        name: "availability",
        title: phrase!("message.availability").text(),
        value: summarise_outages(figures.outages()),
        top: String::new(),
        key: phrase!("chart.availability.key").text(),
        said: phrase!("chart.availability.spoken", full = full, hatched = hatched, empty = empty).to_string(),
        marks: vec![styled_path("full", available), styled_path("hatched", no_quorum)],
    }
}

fn summarise_outages(outages: Outages) -> String {
    match outages {
        Outages { ready_at: None, .. } => phrase!("chart.not_ready").to_string(),
        Outages { open_since: Some(since), .. } => {
            phrase!("chart.down_since", time = clock::seconds(since)).to_string()
        }
        Outages { count: 0, .. } => phrase!("chart.no_outage").to_string(),
        Outages { total, .. } => phrase!("chart.down_for", span = span(total)).to_string(),
    }
}

/// Says for how long writes couldn't be saved.
pub fn describe_outages(outages: Outages) -> String {
    let Some(ready_at) = outages.ready_at else {
        return phrase!("chart.outages.not_ready").to_string();
    };
    let ready = phrase!("chart.outages.ready", time = clock::seconds(ready_at));
    let total = span(outages.total);
    let past = match outages.count {
        0 => None,
        1 => Some(phrase!("chart.outages.one", total = total)),
        n => Some(phrase!("chart.outages.many", n = n, total = total, longest = span(outages.longest))),
    };
    let open = outages.open_since.map(|since| phrase!("chart.outages.open", time = clock::seconds(since)));
    join_sentences([Some(ready), past, open].into_iter().flatten())
}

/// Returns the share of the time with a leader and a quorum.
pub fn format_availability(bucket: &Bucket) -> String {
    format_time_share(bucket, Availability::Available)
}

fn format_time_share(bucket: &Bucket, of: Availability) -> String {
    let all = bucket.time.iter().map(|time| time.0).sum::<u64>().max(1);
    let tenths = (bucket.time[of as usize].0 as f64 / all as f64 * 1_000.0).round();
    format!("{} %", tenths / 10.0)
}

/// Returns a step line with gaps where there is no value.
fn step_line_path(levels: impl Iterator<Item = (f64, f64, Option<u64>)>, top: u64) -> String {
    let mut path = String::new();
    let mut drawn = false;
    for (x, breadth, level) in levels {
        let Some(value) = level else {
            drawn = false;
            continue;
        };
        let y = round_to_tenth(HEIGHT - (HEIGHT - TOP_MARGIN) * value as f64 / top.max(1) as f64);
        let _ = match drawn {
            true => write!(path, "V{y}H{}", round_to_tenth((x + breadth).min(WIDTH))),
            false => write!(
                path,
                "M{} {y}H{}",
                round_to_tenth(x),
                round_to_tenth((x + breadth.max(1.5)).min(WIDTH))
            ),
        };
        drawn = true;
    }
    path
}

fn styled_path(class: &str, d: String) -> StyledPath {
    StyledPath { class: class.into(), d }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
fn round_up(value: u64) -> u64 {
    let power = 10_u64.pow(value.max(1).ilog10());
    [1, 2, 5, 10].into_iter().map(|digit| digit * power).find(|round| *round >= value).unwrap_or(value)
}

fn format_hundredths(value: u64) -> String {
    // Large values need no decimals.
    if value < 10_000 { (value as f64 / 100.0).to_string() } else { (value / 100).to_string() }
}

fn round_to_tenth(x: f64) -> f64 {
    (x * 10.0).round() / 10.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::play_lines;

    fn charts_after(lines: &[&str]) -> Vec<Chart> {
        all(play_lines(3, lines.iter().copied()).figures())
    }

    fn path_of_class(chart: &Chart, class: &str) -> String {
        chart.marks.iter().filter(|mark| mark.class == class).map(|mark| mark.d.clone()).collect()
    }

    #[test]
    fn charts_of_a_new_run_are_labelled_as_empty() {
        let charts = all(&Figures::default());
        assert_eq!(
            charts
                .iter()
                .map(|chart| chart.marks.iter().map(|mark| mark.d.len()).sum::<usize>())
                .sum::<usize>(),
            0
        );
        assert_eq!(charts[1].said, "Commit latency: no command was committed yet.");
        assert_eq!(charts[2].value, "–");
    }

    #[test]
    fn a_run_is_drawn_from_its_beginning_to_now() {
        let charts = charts_after(&["load c1 rate=20/s", "run 2s"]);
        let [terms, latency, messages, bytes, availability] = &charts[..] else { panic!("{charts:?}") };
        assert!(terms.said.ends_with("term 1 was reached, 1 elections begun and 1 won."), "{}", terms.said);
        assert_eq!(path_of_class(terms, "tick won").matches('M').count(), 1);
        assert!(path_of_class(terms, "area hue-1").ends_with(&format!("H{WIDTH}V{HEIGHT}Z")));
        assert!(
            !path_of_class(latency, "line").is_empty() && !path_of_class(latency, "line dashed").is_empty()
        );
        assert!(messages.said.contains("Messages per committed command: "));
        assert_ne!(bytes.value, "–");
        assert!(
            !path_of_class(availability, "full").is_empty()
                && path_of_class(availability, "hatched").is_empty()
        );
    }

    #[test]
    fn availability_says_for_how_long_writes_could_not_be_saved() {
        let lines = [
            "set timers=off fsync=0ms latency=10ms",
            "timeout S1",
            "run 1s",
            "pause S1",
            "run 300ms",
            "resume S1",
            "pause S1",
            "run 100ms",
            "resume S1",
        ];
        let values = [1, 3, 5, 9].map(|end| charts_after(&lines[..end])[4].value.clone());
        assert_eq!(values, ["not ready yet", "no outage", "down since 1.000 s", "down for 400 ms"]);
        assert_eq!(
            describe_outages(play_lines(3, lines).figures().outages()),
            "The cluster was ready for writes at 0.020 s. In 2 outages, writes couldn't be saved for 400 ms in all. The longest took 300 ms."
        );
    }

    #[test]
    fn a_leader_without_a_quorum_is_hatched() {
        let charts =
            charts_after(&["run 1s", "set timers=off", "partition S1 | S2 | S3", "run 1s", "note \"now\""]);
        let availability = &charts[4];
        assert!(!path_of_class(availability, "hatched").is_empty());
        assert!(availability.said.contains("leader, no quorum 50 %"), "{}", availability.said);
    }

    #[test]
    fn a_commands_cost_counts_from_the_previous_commit() {
        let lines =
            ["set timers=off", "timeout S1", "run 200ms", "c1: SET x 1", "run 1s", "c1: SET x 2", "run 1s"];
        let segments = merge_buckets_without_commits(play_lines(3, lines).figures());
        assert_eq!(segments.iter().map(|(.., sum)| sum.commands).sum::<u32>(), 2);
        let idle =
            |(_, _, sum): &&(f64, f64, Bucket)| sum.time.iter().map(|time| time.0).sum::<u64>() > 500_000;
        assert!(
            segments.iter().any(|one| idle(&one)),
            "the second has the quiet second before it: {segments:?}"
        );
        let end = |(x, breadth, _): &(f64, f64, Bucket)| x + breadth;
        assert!(
            segments.windows(2).all(|two| (end(&two[0]) - two[1].0).abs() < 1e-9),
            "they lie side by side"
        );
    }

    #[test]
    fn a_charts_headline_value_is_within_its_axis() {
        let lines = [
            "set timers=off",
            "timeout S1",
            "run 200ms",
            "c1: SET x 1",
            "run 200ms",
            "set timers=on",
            "run 5s",
        ];
        let charts = charts_after(&lines);
        let chart = charts.iter().find(|chart| chart.name == "messages-per-command").unwrap();
        let number = |text: &str| text.parse::<f64>().unwrap();
        assert!(number(&chart.value) > 100.0, "heartbeats go on without commands: {}", chart.value);
        assert!(number(&chart.value) <= number(&chart.top), "{} of {}", chart.value, chart.top);
        assert!(!path_of_class(chart, "line dashed").is_empty());
    }

    #[test]
    fn axis_limits_are_round_numbers() {
        let check = |value: u64, round: u64| assert_eq!(round_up(value), round);
        check(0, 1);
        check(1, 1);
        check(20_032, 50_000);
        check(50_000, 50_000);
        check(51_000, 100_000);
    }
}
