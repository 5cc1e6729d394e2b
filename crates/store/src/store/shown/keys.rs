//! Shortens keys, so that different keys stay different.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::{Bytes, isolate, make_visible};

/// The room that a shortened key takes even if it is given less, in characters.
const MIN_ROOM: usize = 3;
/// The number of characters that are kept before the place where similar keys begin to differ.
const CONTEXT: usize = 2;
const SUPERSCRIPTS: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];

/// Prints a key in `room` characters, differently from each key in `others`, which may include the key itself.
///
/// A long key loses its middle: `/ap…db/host`. Keys that would then look alike show where they differ: `…p/blue/c…`. If
/// even that leaves some alike, those are numbered: `…p/blue/…²`.
pub fn key(key: &[u8], room: usize, others: &[Bytes]) -> String {
    let (printed, room) = (make_visible(key), room.max(MIN_ROOM));
    isolate(if printed.chars().count() <= room { printed } else { shorten_among(key, room, others) })
}

fn shorten_among(key: &[u8], room: usize, others: &[Bytes]) -> String {
    let keys = others.iter().map(Vec::as_slice).chain([key]);
    shorten_all(keys, room).remove(key).unwrap_or_default()
}

/// The names of many keys, as [`key`] prints them among each other. The keys are compared only once for each room, so a
/// table that names all of them takes hardly longer than one name.
pub struct KeyNames<'a> {
    keys: &'a [Bytes],
    by_room: RefCell<Vec<(usize, Names<'a>)>>,
}

/// The shortened name of each key.
type Names<'a> = BTreeMap<&'a [u8], String>;

impl<'a> KeyNames<'a> {
    pub fn new(keys: &'a [Bytes]) -> KeyNames<'a> {
        KeyNames { keys, by_room: RefCell::default() }
    }

    /// Prints one of the keys in `room` characters.
    pub fn print(&self, key: &[u8], room: usize) -> String {
        let room = room.max(MIN_ROOM);
        let mut by_room = self.by_room.borrow_mut();
        let position = by_room.iter().position(|(known, _)| *known == room).unwrap_or_else(|| {
            by_room.push((room, shorten_all(self.keys.iter().map(Vec::as_slice), room)));
            by_room.len() - 1
        });
        isolate(by_room[position].1.get(key).cloned().unwrap_or_default())
    }

    /// Returns how often the keys have been compared.
    #[cfg(test)]
    pub(super) fn count_comparisons(&self) -> usize {
        self.by_room.borrow().len()
    }
}

/// Names each of the keys in `room` characters.
fn shorten_all<'a>(keys: impl Iterator<Item = &'a [u8]>, room: usize) -> Names<'a> {
    let mut names = Names::new();
    for key in keys {
        names.insert(key, String::new());
    }
    let wholes: Vec<Vec<char>> = names.keys().map(|key| make_visible(key).chars().collect()).collect();
    let mut short: Vec<String> = wholes.iter().map(|whole| drop_middle(whole, room)).collect();
    for alike in group_equal(&short) {
        let count_shared =
            |nth: &usize| wholes[alike[0]].iter().zip(&wholes[*nth]).take_while(|(a, b)| a == b).count();
        let shared = alike.iter().map(count_shared).min().unwrap_or(0);
        for nth in alike.iter().filter(|nth| wholes[**nth].len() > room) {
            short[*nth] = show_around(&wholes[*nth], shared, room);
        }
    }
    for nth in group_equal(&short).into_iter().flatten().filter(|nth| wholes[*nth].len() > room) {
        short[nth] = add_rank(&short[nth], nth + 1, room);
    }
    for (name, short) in names.values_mut().zip(short) {
        *name = short;
    }
    names
}

/// Returns the positions of each name that occurs more than once.
fn group_equal(names: &[String]) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (nth, name) in names.iter().enumerate() {
        groups.entry(name).or_default().push(nth);
    }
    groups.into_values().filter(|group| group.len() > 1).collect()
}

/// Replaces the end of a name by the key's rank among the sorted keys.
fn add_rank(name: &str, rank: usize, room: usize) -> String {
    let rank = rank.to_string();
    let digits = rank.bytes().map(|digit| SUPERSCRIPTS[usize::from(digit - b'0')]);
    name.chars().take(room.saturating_sub(rank.len() + 1)).chain(['…']).chain(digits).collect()
}

/// Keeps a key's end, and its beginning or its last number. Keys such as `user:1001:profile` differ in that number.
fn drop_middle(whole: &[char], room: usize) -> String {
    if whole.len() <= room {
        return whole.iter().collect();
    }
    let mut kept = whole[..room / 3].to_vec();
    let end = whole.iter().rposition(char::is_ascii_digit).map_or(0, |last| last + 1);
    let digits = whole[..end].iter().rev().take((room - 1) / 2).take_while(|it| it.is_ascii_digit()).count();
    let start = end - digits;
    // The number is shown apart only if it is neither in the beginning nor in the longest end that fits.
    if end > kept.len() && start + room <= whole.len() {
        kept = Vec::from_iter((start > 0).then_some('…'));
        kept.extend(&whole[start..end]);
    } else if end > kept.len() {
        kept.truncate(start + room - 1 - whole.len());
    }
    kept.push('…');
    kept.iter().chain(&whole[whole.len() + kept.len() - room..]).collect()
}

/// Keeps the part of a long key that begins shortly before the character at `index`.
fn show_around(whole: &[char], index: usize, room: usize) -> String {
    let start = index.saturating_sub(1 + CONTEXT.min(room - MIN_ROOM)).min(whole.len() - room);
    let mut kept = whole[start..start + room].to_vec();
    if start > 0 {
        kept[0] = '…';
    }
    if start + room < whole.len() {
        kept[room - 1] = '…';
    }
    kept.iter().collect()
}
