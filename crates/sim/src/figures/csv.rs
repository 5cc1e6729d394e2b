//! Formats statistics as CSV, one row per bucket.

use super::clients::{ClientRecord, TimeRange};
use super::{Bucket, Figures};
use crate::raft::Time;

/// The names of the first columns. Cells without a value, such as the latency when nothing was committed, are left empty.
pub const CLUSTER_COLUMNS: &str = "from_s,to_s,elections,won,term,commands,commit_p50_ms,commit_p99_ms,messages,bytes,\
messages_per_command,bytes_per_command,leader_and_quorum_s,leader_no_quorum_s,no_leader_s";

const CLIENT_COLUMNS: &str = "answered,refused,unknown,waiting,missed,old,maybe_old,wrong,client_p50_ms,client_p99_ms,client_max_ms,outage_s";

/// Returns the header row.
pub fn csv_header() -> String {
    format!("{CLUSTER_COLUMNS},{CLIENT_COLUMNS}")
}

/// Returns one row per bucket, without the header.
pub fn rows(figures: &Figures) -> impl Iterator<Item = String> {
    let row = |(from, bucket): (_, &Bucket)| {
        let Time(from) = from;
        let to = (from + figures.width().0).min(figures.until().0.max(from));
        let latency = |percent| or_empty(bucket.latency.percentile(percent).map(|span| decimal(span, 1_000)));
        let time = bucket.time.map(|span| decimal(span.0, 1_000_000));
        [
            decimal(from, 1_000_000),
            decimal(to, 1_000_000),
            bucket.elections.to_string(),
            bucket.won.to_string(),
            bucket.term.to_string(),
            bucket.commands.to_string(),
            latency(50),
            latency(99),
            bucket.messages.to_string(),
            bucket.bytes.to_string(),
            or_empty(bucket.messages_per_command().map(|hundredths| decimal(hundredths, 100))),
            or_empty(bucket.bytes_per_command()),
        ]
        .into_iter()
        .chain(time)
        .chain(list_client_cells(
            figures.clients(),
            TimeRange { from: Time(from), to: Time(from + figures.width().0) },
        ))
        .collect::<Vec<_>>()
        .join(",")
    };
    figures.buckets().map(row)
}

/// Returns the clients' cells of a bucket. A request that is entered at the bucket's end belongs to the next one.
fn list_client_cells(clients: &ClientRecord, bucket: TimeRange) -> impl Iterator<Item = String> {
    let range = TimeRange { to: Time(bucket.to.0 - 1), ..bucket };
    let sum = clients.summarize(range);
    let counts =
        [sum.answered, sum.refused, sum.unknown, sum.waiting, sum.missed, sum.old, sum.maybe_old, sum.wrong];
    let spread = clients.measure_latencies(range);
    let latencies = [spread.percentile(50), spread.percentile(99), sum.slowest().map(|took| took.0)];
    let counts = counts.map(|count| count.to_string());
    let latencies = latencies.map(|micros| or_empty(micros.map(|micros| decimal(micros, 1_000))));
    let down = decimal(clients.summarize(bucket).downtime.0, 1_000_000);
    counts.into_iter().chain(latencies).chain([down])
}

fn or_empty(value: Option<impl ToString>) -> String {
    value.map_or(String::new(), |value| value.to_string())
}

/// Formats `number / scale` as a decimal, such as `12.5`. `scale` must be a power of ten.
///
/// Three decimals get a fourth, because a German or Spanish spreadsheet would read `36.352` as 36352.
fn decimal(number: u64, scale: u64) -> String {
    let digits = scale.ilog10() as usize;
    let text = format!("{}.{:0digits$}", number / scale, number % scale);
    let text = text.trim_end_matches('0').trim_end_matches('.');
    let has_three_decimals = text.split_once('.').is_some_and(|(_, decimals)| decimals.len() == 3);
    if has_three_decimals { format!("{text}0") } else { text.into() }
}
