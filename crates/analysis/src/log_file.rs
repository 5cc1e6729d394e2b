//! Recognises the message log of somebody else's Raft, so that the page knows when to load the judge.

pub mod json;
mod refusal;

pub use refusal::Refusal;

use json::Json;

/// The number of bytes at the beginning of a file in which [`is_log`] looks for an event.
pub const SNIFFED_BYTES: usize = 64 << 10;
/// The largest log that the page opens, when unpacked. It judges the log again for each step that it draws.
pub const MAX_PAGE_BYTES: usize = 64 << 20;
/// The page fetches a log from this path if its address ends in this prefix and the log's name.
pub const SERVED_LOG_PATH: &str = "message-log";
pub const SERVED_LOG_PREFIX: &str = "#log=";

/// The names of the events in a log.
pub const EVENTS: [&str; 12] =
    ["run", "start", "crash", "link", "send", "receive", "reply", "return", "lost", "item", "apply", "end"];

/// Decodes UTF-8, or UTF-16 with its byte order mark. Also returns whether it has put U+FFFD in place of invalid bytes.
///
/// The caller supplies it, so that the page can use the browser's decoder.
pub type Decode = fn(&[u8]) -> (String, bool);

/// Whether these first bytes of a file are those of gzip.
pub fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&[0x1f, 0x8b])
}

/// Whether a file with this name and these first bytes is meant as a message log, and not as a script.
pub fn is_log(name: &str, head: &[u8], decode: Decode) -> bool {
    const GO_TEST_LINES: [&str; 3] = ["=== RUN ", "--- FAIL: ", "Test ("];
    // A script may quote such a line in a comment or a value.
    let is_event = |line: &str| {
        let event = find_event(line).filter(|_| line.trim_start_matches('\u{feff}').starts_with('{'));
        event.is_some_and(|(_, json)| json.get("event").text().is_some_and(|name| EVENTS.contains(&name)))
    };
    // The output of a Go test gets the reader's advice, not the complaints of the script parser.
    let is_meant = |line: &str| is_event(line) || GO_TEST_LINES.iter().any(|start| line.starts_with(start));
    name.ends_with(".jsonl") || is_gzip(head) || decode(head).0.lines().any(is_meant)
}

/// Returns the event in a line and where it begins. Other output may be before and after it.
pub fn find_event(line: &str) -> Option<(usize, Json<'_>)> {
    const MAX_TRIES: usize = 4;
    let is_event = |json: &Json| json.get("event").text().is_some();
    let starts = line.match_indices('{').filter(|(at, _)| line[at + 1..].trim_start().starts_with('"'));
    starts.take(MAX_TRIES).find_map(|(at, _)| Some((at, Json::parse(&line[at..]).filter(is_event)?)))
}
