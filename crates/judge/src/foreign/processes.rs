//! Runs whose processes each write a file: joins the files, and says what is certain about the order of their lines.

use std::collections::BTreeMap;
use std::io::Read;

use flate2::read::MultiGzDecoder;

use super::log::{Call, Event, Log, Rpc, ServerId, StepId, Term};
use super::reader::merge;
use super::unpack::unpack;
use crate::log_file::{Decode, SNIFFED_BYTES, is_gzip};

/// What a merged log says instead of how its progress ended.
pub(super) const CLOCKS_DIFFER: &str = "The files are ordered by their messages. Their clocks can't be compared, so hints and the checks of progress are off.";

/// Returns the name of the run if a file with these first bytes is that of one process.
pub fn run_of_process(head: &[u8], decode: Decode) -> Option<String> {
    let mut unpacked = Vec::new();
    // A gzip that is cut off still gives its beginning.
    _ = is_gzip(head)
        .then(|| MultiGzDecoder::new(head).take(SNIFFED_BYTES as u64).read_to_end(&mut unpacked));
    merge::run_of_process(&decode(if is_gzip(head) { &unpacked } else { head }).0)
}

/// Adds the file of a process to those of its run, which the judge then reads as one log.
///
/// # Errors
/// If the file is damaged, or all have more than `max_bytes` when unpacked.
pub fn join(
    run: &mut Vec<u8>,
    name: &str,
    file: Vec<u8>,
    max_bytes: usize,
    decode: Decode,
) -> Result<(), String> {
    let text = unpack(file, max_bytes, decode)?;
    run.extend(format!("{}\n", serde_json::json!({"event": "file", "raftarium": name})).bytes());
    run.extend(text.bytes().chain((!text.ends_with('\n')).then_some(b'\n')));
    if run.len() > max_bytes {
        Err(format!("has more than {} MiB with the files before it", max_bytes >> 20))
    } else {
        Ok(())
    }
}

/// What the messages of a merged log prove about the order of different servers' steps.
#[derive(Debug, Default)]
pub(super) struct Causes {
    /// For each `send`, the receiver's latest step of which the sender had heard.
    heard: BTreeMap<StepId, StepId>,
    /// Each leader's first request in a term.
    first_led: BTreeMap<(ServerId, Term), StepId>,
}

impl Log {
    pub(super) fn find_causes(&mut self) {
        let (mut causes, mut latest) = (Causes::default(), BTreeMap::new());
        for (now, step) in self.steps.iter().enumerate() {
            let Some(call) = self.call_at(now) else { continue };
            let (hearer, speaker, spoken) = match step.event {
                Event::Receive(_) => (call.to, call.from, call.sent),
                Event::Return(_) => (call.from, call.to, call.replied.unwrap_or(0)),
                _ => (call.from, call.to, 0),
            };
            let heard = latest.entry((hearer, speaker)).or_insert(0);
            *heard = spoken.max(*heard);
            if now == call.sent && matches!(call.rpc, Rpc::Append | Rpc::Snapshot) {
                causes.heard.insert(now, *heard);
                causes.first_led.entry((call.from, call.term)).or_insert(now);
            }
        }
        self.causes = causes;
    }

    /// Whether a leader's request was surely sent after a step of its receiver.
    pub(super) fn is_sent_after(&self, call: &Call, step: StepId) -> bool {
        if self.is_merged { self.causes.heard.get(&call.sent) >= Some(&step) } else { step < call.sent }
    }

    /// Whether the files allow that a candidate was leader already when its request was answered.
    pub(super) fn may_have_won_before(&self, call: &Call) -> bool {
        let first = self.causes.first_led.get(&(call.from, call.term));
        first.is_some_and(|first| call.ended.is_none_or(|ended| *first < ended))
    }

    /// Returns the name of a step's file; `None` if the log is one file.
    pub fn file_of(&self, step: StepId) -> Option<&str> {
        self.file_at(self.steps[step].offset)
    }

    fn file_at(&self, offset: usize) -> Option<&str> {
        let earlier = &self.files[..self.files.partition_point(|(start, _)| *start <= offset)];
        Some(&earlier.last()?.1)
    }

    /// Says where a step is, as in "line 5" or "line 5 of a.jsonl".
    pub fn place(&self, step: StepId) -> String {
        self.place_at(self.steps[step].offset, self.steps[step].line)
    }

    pub(super) fn place_at(&self, offset: usize, line: usize) -> String {
        self.file_at(offset).map_or(format!("line {line}"), |file| format!("line {line} of {file}"))
    }
}
