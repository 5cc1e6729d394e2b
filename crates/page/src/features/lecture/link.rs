//! A lecture that travels in a link or a file: `#playlist=…` holds its items, their runs and its wording.
//!
//! The packed document is JSON, which `docs/formats.md` describes. A file holds the whole link, so both open in the same way.
//! An item with an unknown field or address is kept, but skipped. `paper_words` is `null` if no wording was chosen.

use std::collections::{BTreeMap, BTreeSet};

use crate::features::lecture::item::Item;
use crate::features::lecture::state::{NamedRun, Parcel};
use crate::features::runs::saved_run;
use crate::features::runs::state::free_name;
use crate::recording::Player;
use crate::recording::link::packed::{Format, PackError};
use crate::stored::lecture::StoredLecture;
use crate::words::language::phrase;

/// Both formats have this mark, so that earlier releases can say that a link is too new for them.
pub const MARK: &str = "#playlist=";
const FORMAT: Format = Format { mark: MARK, version: 2, max_bytes: 1 << 20 };
/// Its document is only the list of runs.
const FIRST_FORMAT: Format = Format { version: 1, ..FORMAT };
const MAX_RUNS: usize = 50;
const MAX_ITEMS: usize = 500;
/// The same limit as that of the field for a run's name.
const MAX_NAME_LETTERS: usize = 60;

/// Returns the fragment that holds these items and their runs, or says why there can be none.
pub fn encode(
    load_run: &dyn Fn(&str) -> Option<String>,
    items: &[Item],
    paper_words: Option<bool>,
) -> Result<String, String> {
    let names: BTreeSet<&str> = items.iter().filter_map(Item::run_name).collect();
    check_counts(items.len(), names.len())?;
    let mut runs = Vec::new();
    for name in names {
        let text = load_run(name).ok_or_else(|| phrase!("playlist.missing", name = name).to_string())?;
        runs.push([name.into(), text]);
    }
    let items = items.iter().cloned().map(String::from).collect();
    let document = StoredLecture { items, runs, paper_words };
    FORMAT.pack(&serde_json::to_string(&document).map_err(|why| why.to_string())?).map_err(describe)
}

/// Returns the lecture in a link, or why it can't be opened. Returns `None` for any other link.
pub fn decode(text: &str) -> Option<Result<Parcel, String>> {
    if !text[text.find('#')?..].starts_with(MARK) {
        return None;
    }
    Some(match FIRST_FORMAT.unpack(text)? {
        Ok(document) => read_first_format(&document),
        Err(PackError::Newer) => FORMAT.unpack(text)?.map_err(describe).and_then(|document| read(&document)),
        Err(error) => Err(describe(error)),
    })
}

fn read(document: &[u8]) -> Result<Parcel, String> {
    let StoredLecture { items, runs: pairs, paper_words } =
        serde_json::from_slice(document).map_err(|_| describe(PackError::Damaged))?;
    check_counts(items.len(), pairs.len())?;
    let mut items: Vec<Item> = items.into_iter().map(Item::from).collect();
    let runs = read_runs(&pairs)?;
    // A name without a run would mean whichever run of the receiver has that name.
    if items.iter().filter_map(Item::run_name).any(|name| pairs.iter().all(|pair| pair[0] != name)) {
        return Err(describe(PackError::Damaged));
    }
    let new_names: BTreeMap<_, _> =
        pairs.iter().zip(&runs).map(|(pair, run)| (&pair[0], &run.name)).collect();
    items.iter_mut().for_each(|item| item.rename_run(&new_names));
    Ok(Parcel { items, runs, has_paper_words: paper_words })
}

fn read_first_format(document: &[u8]) -> Result<Parcel, String> {
    let pairs: Vec<[String; 2]> = serde_json::from_slice(document).unwrap_or_default();
    check_counts(pairs.len(), pairs.len())?;
    let runs = read_runs(&pairs)?;
    Ok(Parcel {
        items: runs.iter().map(|run| Item::of_run(&run.name)).collect(),
        runs,
        has_paper_words: None,
    })
}

/// Checks the runs, and gives each a name of its own that can be stored.
fn read_runs(pairs: &[[String; 2]]) -> Result<Vec<NamedRun>, String> {
    let mut runs: Vec<NamedRun> = Vec::new();
    for [name, text] in pairs {
        // The stored lecture has one item on each line.
        let name: String =
            name.chars().filter(|letter| !letter.is_control()).take(MAX_NAME_LETTERS).collect();
        let name = if name.trim().is_empty() { phrase!("share.shared_run").text() } else { name.trim() };
        if !saved_run::read(text).is_ok_and(|run| Player::new(run.open.recording.setup).is_ok()) {
            return Err(phrase!("playlist.unreadable", name = name).to_string());
        }
        let name = free_name(name, name, |name| runs.iter().any(|run| run.name == name));
        runs.push(NamedRun { name, text: text.clone() });
    }
    Ok(runs)
}

fn check_counts(items: usize, runs: usize) -> Result<(), String> {
    match items {
        0 => Err(describe(PackError::Damaged)),
        _ if runs > MAX_RUNS => Err(describe(PackError::TooLarge)),
        1..=MAX_ITEMS => Ok(()),
        _ => Err(phrase!("lecture.too_long", n = MAX_ITEMS).to_string()),
    }
}

fn describe(error: PackError) -> String {
    let sentence = match error {
        PackError::Damaged => phrase!("playlist.damaged"),
        PackError::Newer => phrase!("playlist.newer"),
        PackError::TooLarge => phrase!("playlist.too_large", runs = MAX_RUNS, size = FORMAT.max_bytes >> 20),
    };
    sentence.to_string()
}
