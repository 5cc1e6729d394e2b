//! Shortens the long values of one key to the parts in which they differ, so that no two of them look equal.
//!
//! ```text
//! {"host":"pg-1.internal","port":6432}     …port":6432}
//! host → pg-1.internal, port → 6432        port → 6432, …
//! ada, barbara, edsger, grace              grace, …
//! ```

use super::print;
use crate::store::{Bytes, Command, Contents, Items, shown};

/// The length up to which values are shown whole in any room.
const MAX_WHOLE_LENGTH: usize = 20;
/// The number of bytes that are kept before and after the place where two texts begin to differ.
const BYTES_BEFORE: usize = 8;
const BYTES_AFTER: usize = 12;
/// The number of differing fields or members that are shown for each pair of values.
const MAX_DIFFERING_ITEMS: usize = 3;

/// What sets a value apart from the key's other values.
pub(super) struct Excerpt {
    pub text: String,
    /// The fields or members that only other values have.
    pub lacking: Vec<String>,
}

impl Excerpt {
    /// Compares a value with `all` values of its key, which include it. `writes` are the key's recent writes, newest first.
    /// If no value is longer than `whole_letters`, the excerpt is the whole value.
    pub fn of(value: &Contents, all: &[&Contents], writes: &[&Command], whole_letters: usize) -> Excerpt {
        let whole = whole_letters.max(MAX_WHOLE_LENGTH);
        if all.iter().all(|it| print(it, whole + 1).chars().count() <= whole) {
            return Excerpt { text: print(value, whole), lacking: Vec::new() };
        }
        let beginning = Excerpt { text: print(value, MAX_WHOLE_LENGTH), lacking: Vec::new() };
        let (own, all): (&Items, Vec<&Items>) = match value {
            Contents::String(text) => {
                let texts: Vec<&Bytes> = all.iter().filter_map(|it| it.string()).collect();
                return Excerpt { text: shorten_text(text, &texts), ..beginning };
            }
            Contents::Hash(fields) => (fields, all.iter().filter_map(|it| it.fields()).collect()),
            Contents::Set(members) => (members, all.iter().filter_map(|it| it.members()).collect()),
        };
        let names = list_differing_names(&all, writes);
        let mut parts = Vec::new();
        let mut lacking = Vec::new();
        for name in &names {
            let label = shorten_text(name, &names);
            match own.get(name) {
                None => lacking.push(label),
                Some(_) if value.members().is_some() => parts.push(label),
                Some(text) => {
                    let texts: Vec<&Bytes> = all.iter().filter_map(|fields| fields.get(name)).collect();
                    parts.push(format!("{label} → {}", shorten_text(text, &texts)));
                }
            }
        }
        if parts.is_empty() {
            return Excerpt { lacking, ..beginning };
        }
        if parts.len() < own.len() {
            parts.push("…".into());
        }
        Excerpt { text: parts.join(", "), lacking }
    }
}

/// Returns fields or members that tell each pair of hashes or sets apart. Those of the recent writes are tried first,
/// which saves reading a large value.
fn list_differing_names<'a>(all: &[&'a Items], writes: &[&'a Command]) -> Vec<&'a Bytes> {
    let mut written: Vec<&Bytes> = Vec::new();
    for write in writes {
        if let Command::HSet { fields, .. } = write {
            written.extend(fields.iter().map(|(name, _)| name));
        } else if let Command::HDel { fields: names, .. }
        | Command::SSet { members: names, .. }
        | Command::SDel { members: names, .. } = write
        {
            written.extend(names);
        }
    }
    let mut names = Vec::new();
    for (one, other) in list_pairs(all) {
        let pick = |candidates: &mut dyn Iterator<Item = &'a Bytes>| {
            let mut found = Vec::new();
            for name in candidates {
                if one.get(name) != other.get(name) && !found.contains(&name) {
                    found.push(name);
                }
                if found.len() == MAX_DIFFERING_ITEMS {
                    break;
                }
            }
            found
        };
        let mut found = pick(&mut written.iter().copied());
        if found.is_empty() && one != other {
            found = pick(&mut one.names().chain(other.names()));
        }
        names.extend(found);
    }
    names.sort();
    names.dedup();
    names
}

/// Prints a text around each place where two of `all` begin to differ.
fn shorten_text(text: &[u8], all: &[&Bytes]) -> String {
    let differing = list_pairs(all).filter(|(one, other)| one != other);
    let mut places: Vec<usize> =
        differing.map(|(one, other)| one.iter().zip(other).take_while(|(a, b)| a == b).count()).collect();
    if text.len() <= MAX_WHOLE_LENGTH {
        return shown::whole(text);
    } else if places.is_empty() {
        return shown::value(text, MAX_WHOLE_LENGTH);
    }
    places.sort_unstable();
    let mut kept = Vec::new();
    let mut end = 0;
    for place in places.into_iter().filter(|place| *place <= text.len()) {
        let start = find_letter_start(text, place.saturating_sub(BYTES_BEFORE)).max(end);
        if start > end {
            kept.extend("…".bytes());
        }
        end = find_letter_start(text, place + BYTES_AFTER).max(start);
        kept.extend(&text[start..end]);
    }
    if end < text.len() {
        kept.extend("…".bytes());
    }
    shown::whole(&kept)
}

/// Returns where the UTF-8 character at this byte begins, or the text's length for a later byte.
fn find_letter_start(text: &[u8], at: usize) -> usize {
    let at = at.min(text.len());
    let is_start = |at: &usize| text.get(*at).is_none_or(|byte| byte & 0xc0 != 0x80);
    (at.saturating_sub(3)..=at).rfind(is_start).unwrap_or(at)
}

fn list_pairs<T: Copy>(all: &[T]) -> impl Iterator<Item = (T, T)> {
    all.iter().enumerate().flat_map(move |(nth, one)| all[nth + 1..].iter().map(move |other| (*one, *other)))
}
