//! A student's work as the platform keeps it, in the 4,096 characters of `cmi.suspend_data`.
//!
//! ```text
//! raftarium-1  5c1e09a7 e40b7d12  02-leader-election/nobody-leads-yet,make-one-lead  raftwork0x……x0raftend
//! version      what is solved     the right steps of an unfinished lesson            the codes that fit
//! ```
//!
//! A solved item is the checksum of its name, so that the longest homework fits. Each word is read by itself, and one that
//! can't be read loses only its own part. The steps are percent-encoded, and take at most 1,000 characters together. A
//! hand-in that is too long keeps only its shortest codes, and its mark is the checksum of the student's id.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::features::lessons::course::Achievement;
use crate::features::lessons::homework::Status;
use crate::features::lessons::link::is_safe_name;
use crate::features::lessons::progress::StepOutcome;
use crate::lesson::code::checksum;
use crate::lesson::hand_in::{HandIn, Sender};
use crate::lesson::homework::Item;

const VERSION: &str = "raftarium-1";
/// The limit of SCORM 1.2, less the room for [`PADDING`].
const MAX_CHARS: usize = 4096 - PADDING.len();
/// An ending that changes a record's text, but not its meaning.
pub(super) const PADDING: &str = " -";
/// The most that unfinished lessons may take from the room for codes.
const MAX_STEP_CHARS: usize = 1000;
/// The standard promises only ASCII.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Record {
    /// Empty if the student has done nothing.
    pub text: String,
    /// The hand-in at the end of the text; empty if there is none.
    pub hand_in: String,
    /// The number of solved items whose code isn't in the hand-in.
    pub left_out: usize,
}

impl Record {
    pub fn new(statuses: &[Status], sender: &Sender) -> Record {
        let solved: Vec<&Status> = statuses.iter().filter(|status| status.is_solved).collect();
        let mut words: Vec<String> = solved.iter().map(|status| abbreviate(&status.item)).collect();
        words.extend(list_unfinished(statuses));
        if words.is_empty() {
            return Record::default();
        }
        let mut text = format!("{VERSION} {}", words.join(" "));

        let room = MAX_CHARS.saturating_sub(text.len() + 1);
        let (hand_in, fitting) = fit_hand_in(statuses, sender, room).unwrap_or_default();
        if !hand_in.is_empty() {
            text += &format!(" {hand_in}");
        }
        Record { text, hand_in, left_out: solved.len() - fitting }
    }
}

/// Returns a hand-in of at most `room` letters, and its number of codes; `None` if it would have no code.
///
/// That is the whole hand-in if it fits, because the marks then have a column for what nobody has solved. Otherwise it has
/// only the shortest codes.
fn fit_hand_in(statuses: &[Status], sender: &Sender, room: usize) -> Option<(String, usize)> {
    let print =
        |items: &[(String, Option<String>)]| HandIn { sender: sender.clone(), items: items.to_vec() }.print();
    let mut items: Vec<_> =
        statuses.iter().map(|status| (status.item.to_string(), status.code.clone())).collect();
    let whole = print(&items);
    items.retain(|(_, code)| code.is_some());
    if !items.is_empty() && whole.len() <= room {
        return Some((whole, items.len()));
    }
    items.sort_by_key(|(_, code)| code.as_ref().map(String::len));
    let counts: Vec<usize> = (1..=items.len()).collect();
    let fitting = counts.partition_point(|count| print(&items[..*count]).len() <= room);
    (fitting > 0).then(|| (print(&items[..fitting]), fitting))
}

/// Returns what a record's text says about these items.
pub(super) fn read(text: &str, items: &[Item]) -> Vec<Achievement> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let codes = words.iter().find_map(|word| HandIn::parse(word)).map_or_default(|hand_in| hand_in.items);
    let mut achievements = Vec::new();
    for item in items {
        if words.contains(&abbreviate(item).as_str()) {
            let name = item.to_string();
            let code = codes.iter().find(|(other, _)| *other == name).and_then(|(_, code)| code.clone());
            achievements.push(Achievement::Restored { item: item.clone(), code });
        } else if let Item::Lesson(lesson) = item {
            let prefix = format!("{}/", utf8_percent_encode(lesson, ESCAPED));
            let steps = words.iter().find_map(|word| word.strip_prefix(&prefix)).unwrap_or_default();
            for step in steps.split(',').map(|step| percent_decode_str(step).decode_utf8_lossy()) {
                if is_safe_name(&step) {
                    let outcome = StepOutcome::Right;
                    achievements.push(Achievement::Step {
                        lesson: lesson.clone(),
                        step: step.into(),
                        outcome,
                    });
                }
            }
        }
    }
    achievements
}

fn abbreviate(item: &Item) -> String {
    format!("{:08x}", checksum(&[item.to_string().as_bytes()]))
}

/// Returns a word for each lesson that is begun, as far as there is room.
fn list_unfinished(statuses: &[Status]) -> Vec<String> {
    let encode = |name: &str| utf8_percent_encode(name, ESCAPED).to_string();
    let mut room = MAX_STEP_CHARS;
    let mut words = Vec::new();
    for status in statuses.iter().filter(|status| !status.is_solved && !status.right_steps.is_empty()) {
        let steps: Vec<String> = status.right_steps.iter().map(|step| encode(step)).collect();
        let word = format!("{}/{}", encode(status.item.id()), steps.join(","));
        if let Some(rest) = room.checked_sub(word.len() + 1) {
            room = rest;
            words.push(word);
        }
    }
    words
}
