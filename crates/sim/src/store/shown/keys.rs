//! Shortens keys, so that different keys stay different.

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

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn shorten_among(key: &[u8], room: usize, others: &[Bytes]) -> String {
    let mut keys = vec![key];
    for other in others {
        if !keys.contains(&other.as_slice()) {
            keys.push(other);
        }
    }
    let wholes: Vec<Vec<char>> = keys.iter().map(|key| make_visible(key).chars().collect()).collect();
    let usual: Vec<String> = wholes.iter().map(|whole| drop_middle(whole, room)).collect();
    let mut names = usual.clone();
    for (nth, whole) in wholes.iter().enumerate().filter(|(_, whole)| whole.len() > room) {
        let alike = (0..keys.len()).filter(|other| *other != nth && usual[*other] == usual[nth]);
        let shared = alike.map(|other| whole.iter().zip(&wholes[other]).take_while(|(a, b)| a == b).count());
        if let Some(shared) = shared.min() {
            names[nth] = show_around(whole, shared, room);
        }
    }
    if !names[1..].contains(&names[0]) {
        return names.swap_remove(0);
    }
    let rank = (1 + keys.iter().filter(|other| **other < key).count()).to_string();
    let digits = rank.bytes().map(|digit| SUPERSCRIPTS[usize::from(digit - b'0')]);
    names[0].chars().take(room.saturating_sub(rank.len() + 1)).chain(['…']).chain(digits).collect()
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
