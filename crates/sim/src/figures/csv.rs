//! Formats statistics as CSV, one row per bucket.

use super::{Bucket, Figures};

/// The header row. Cells without a value, such as the latency when nothing was committed, are left empty.
pub const CSV_HEADER: &str = "from_s,to_s,elections,won,term,commands,commit_p50_ms,commit_p99_ms,messages,bytes,\
messages_per_command,bytes_per_command,leader_and_quorum_s,leader_no_quorum_s,no_leader_s";

/// Returns one row per bucket, without the header.
pub fn rows(figures: &Figures) -> impl Iterator<Item = String> {
    let row = |(from, bucket): (_, &Bucket)| {
        let crate::raft::Time(from) = from;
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
        .collect::<Vec<_>>()
        .join(",")
    };
    figures.buckets().map(row)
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
