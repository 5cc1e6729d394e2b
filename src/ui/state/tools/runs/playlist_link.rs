//! A playlist that travels in a link or a file: `#playlist=…` holds the names and texts of its runs, in their order.
//!
//! The packed document is JSON, `[["name", "saved run"], …]`. A file holds the whole link, so both open in the same way.

use crate::recording::Player;
use crate::recording::link::packed::{Format, PackError};
use crate::ui::state::model::playlist::NamedRun;
use crate::ui::state::run::saved_run;
use crate::words::language::phrase;

pub(crate) const MARK: &str = "#playlist=";
const FORMAT: Format = Format { mark: MARK, version: 1, max_bytes: 1 << 20 };
const MAX_RUNS: usize = 50;
/// The same limit as that of the field for a run's name.
const MAX_NAME_LETTERS: usize = 60;

/// Returns the fragment that holds these runs, or says why there can be none.
pub(crate) fn encode(runs: &[NamedRun]) -> Result<String, String> {
    if runs.len() > MAX_RUNS {
        return Err(describe(PackError::TooLarge));
    }
    let pairs: Vec<[&str; 2]> = runs.iter().map(|run| [&*run.name, &*run.text]).collect();
    FORMAT.pack(&serde_json::json!(pairs).to_string()).map_err(describe)
}

/// Returns the runs of the playlist in a link, or why they can't be opened. Returns `None` for any other link.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn decode(text: &str) -> Option<Result<Vec<NamedRun>, String>> {
    if !text[text.find('#')?..].starts_with(MARK) {
        return None;
    }
    Some(FORMAT.unpack(text)?.map_err(describe).and_then(|document| read(&document)))
}

fn read(document: &[u8]) -> Result<Vec<NamedRun>, String> {
    let pairs: Vec<[String; 2]> = serde_json::from_slice(document).unwrap_or_default();
    if pairs.is_empty() {
        return Err(describe(PackError::Damaged));
    }
    if pairs.len() > MAX_RUNS {
        return Err(describe(PackError::TooLarge));
    }
    let mut runs = Vec::new();
    for [name, text] in pairs {
        // The stored playlist has one name on each line.
        let name: String =
            name.chars().filter(|letter| !letter.is_control()).take(MAX_NAME_LETTERS).collect();
        let name = if name.trim().is_empty() { phrase!("share.shared_run").text() } else { name.trim() };
        if !saved_run::read(&text).is_ok_and(|run| Player::new(run.recording.setup).is_ok()) {
            return Err(phrase!("playlist.unreadable", name = name).to_string());
        }
        runs.push(NamedRun { name: name.into(), text });
    }
    Ok(runs)
}

fn describe(error: PackError) -> String {
    let sentence = match error {
        PackError::Damaged => phrase!("playlist.damaged"),
        PackError::Newer => phrase!("playlist.newer"),
        PackError::TooLarge => phrase!("playlist.too_large", runs = MAX_RUNS, size = FORMAT.max_bytes >> 20),
    };
    sentence.to_string()
}
