//! Result codes: an attempt at a challenge, as text that can be pasted anywhere and replayed.
//!
//! A code is `NAME.BYTES`: the challenge's name, then in base64 a version, a checksum of the challenge, a checksum of
//! the code, the [origin](Origin) on its own line, and the recording. That has one statement a line, with the time
//! since the previous one and its position among simultaneous events. The checksums catch
//! copying errors, not forgery: only the replay proves a result.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::challenge::{Challenge, Grade};
use super::pasted;
use crate::raft::Time;
use crate::recording::{Origin, Timed};
use crate::script::Line;
use crate::script::meanings::Meanings;
use crate::script::parse::parse_line_in;

/// The current format version.
const VERSION: u8 = 3;
/// The same format, for an attempt at a challenge whose start was read with the old meanings.
const VERSION_WITH_OLD_START: u8 = 2;
/// The first format version, which also doesn't include an [`Origin`].
const VERSION_WITHOUT_ORIGIN: u8 = 1;
/// The maximum length of a code, in bytes.
pub(crate) const MAX_CODE_BYTES: usize = 64 << 10;

/// A decoded result code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    /// The name of the challenge.
    pub challenge: String,
    /// The checksum of the challenge for which it was made.
    challenge_checksum: u32,
    /// How the challenge's start was read. A lesson from an old link has the old meanings in every release.
    start_meanings: Meanings,
    /// The learner's actions as they were stored. [`Code::prepare`] returns them in the form that plays.
    pub acts: Vec<Timed>,
    /// When the goal was reached: the time, and the number of events at that time.
    pub end: (Time, u32),
    /// Which version of the core played it, and digests along the run.
    pub origin: Origin,
}

/// Why a result is not confirmed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VerifyError {
    /// The attempt misses the goal or breaks a limit. Holds the reason.
    Failed(String),
    /// The code comes from another version, in which the run plays differently. Holds the reason why it fails here.
    OtherVersion(String),
}

impl Code {
    /// Creates the code of an attempt that ends at `end`.
    pub fn new(challenge: &Challenge, acts: &[Timed], end: (Time, u32)) -> Code {
        let origin =
            challenge.play(acts, end).map_or_else(|_| Origin::current(), |(stage, _)| stage.origin());
        Code {
            challenge: challenge.id.clone(),
            challenge_checksum: edition_checksum(challenge),
            start_meanings: if challenge.written_start.is_some() { Meanings::Old } else { Meanings::Current },
            acts: acts.to_vec(),
            end,
            origin,
        }
    }

    /// Encodes the code as text.
    pub fn print(&self) -> String {
        let mut before = Time(0);
        let mut text = format!("{}\n", self.origin);
        for act in &self.acts {
            text += &format!("{}/{} {}\n", act.at.0.saturating_sub(before.0), act.nth, act.statement);
            before = act.at;
        }
        text += &format!("{}/{}", self.end.0.0.saturating_sub(before.0), self.end.1);
        let mut bytes =
            vec![if self.start_meanings == Meanings::Old { VERSION_WITH_OLD_START } else { VERSION }];
        bytes.extend(self.challenge_checksum.to_be_bytes());
        bytes.extend(checksum(&[self.challenge.as_bytes(), &bytes, text.as_bytes()]).to_be_bytes());
        bytes.extend(text.as_bytes());
        format!("{}.{}", self.challenge, URL_SAFE_NO_PAD.encode(bytes))
    }

    /// Parses the first code in a text, which may have been pasted from a mail or a chat.
    ///
    /// # Errors
    /// If the text holds no intact code.
    pub fn read(text: &str) -> Result<Code, String> {
        let text = text.trim();
        if text.len() > MAX_CODE_BYTES {
            return Err(format!("this is no result code: it has more than {} KiB", MAX_CODE_BYTES >> 10));
        }
        // Searching takes much longer than reading, and a hand-in's codes have no text around them.
        Code::read_bare(text).or_else(|why| Code::read_bare(pasted::list_codes(text).first().ok_or(why)?))
    }

    /// Parses a code without surrounding text.
    pub(super) fn read_bare(text: &str) -> Result<Code, String> {
        let (name, rest) =
            text.split_once('.').filter(|(name, rest)| !name.is_empty() && !rest.is_empty()).ok_or(
                "this is no result code: expected the name of a challenge, a dot, and letters after it",
            )?;
        let altered = || "the code was altered or is incomplete: its checksum does not fit".to_owned();
        let bytes = URL_SAFE_NO_PAD.decode(rest).map_err(|_| altered())?;
        let (head, body) = bytes.split_at_checked(9).ok_or_else(altered)?;
        if !(VERSION_WITHOUT_ORIGIN..=VERSION).contains(&head[0]) {
            return Err(format!("the code is of another version: {}, expected {VERSION}", head[0]));
        }
        let number = |at: usize| u32::from_be_bytes([head[at], head[at + 1], head[at + 2], head[at + 3]]);
        if number(5) != checksum(&[name.as_bytes(), &head[..5], body]) {
            return Err(altered());
        }
        let body = std::str::from_utf8(body).map_err(|_| altered())?;
        let no_recording = "the code holds no recording: it was not made by the app";
        let (origin, body) = match head[0] {
            VERSION_WITHOUT_ORIGIN => (Origin::default(), body),
            _ => body
                .split_once('\n')
                .and_then(|(line, rest)| Some((Origin::read(line)?, rest)))
                .ok_or(no_recording)?,
        };
        let (acts, end) = parse_recording(body, origin.meanings()).ok_or(no_recording)?;
        let start_meanings = if head[0] == VERSION { Meanings::Current } else { Meanings::Old };
        Ok(Code { challenge: name.into(), challenge_checksum: number(1), start_meanings, acts, end, origin })
    }

    /// Returns the challenge and the actions, both converted so that they play as they did for the learner.
    pub fn prepare(&self, challenge: &Challenge) -> (Challenge, Vec<Timed>) {
        let (challenge, mut conversion) = challenge.read_in(self.start_meanings);
        let mut acts = self.acts.clone();
        if self.origin.meanings() == Meanings::Old {
            for act in &mut acts {
                let mut line = Line::Act(act.statement.clone());
                conversion.convert_line(&mut line);
                if let Line::Act(statement) = line {
                    act.statement = statement;
                }
            }
        }
        (challenge, acts)
    }

    /// Replays the attempt in [slices](crate::slices), and returns its grade if it reaches the goal.
    ///
    /// # Errors
    /// If the attempt fails, or plays differently in the version that made it.
    pub async fn confirm(&self, challenge: &Challenge) -> Result<Grade, VerifyError> {
        let (challenge, acts) = self.prepare(challenge);
        challenge.count_actions(&acts).map_err(|breach| VerifyError::Failed(breach.to_string()))?;
        let (why, plays_alike) = match challenge.play_in_slices(&acts, self.end).await {
            Ok((mut stage, grade)) => match challenge.check_goals(&mut stage) {
                Ok(()) => return Ok(grade),
                Err(why) => (why, stage.origin().trail == self.origin.trail),
            },
            Err(why) => (why, false),
        };
        match plays_alike || self.origin.clone().after_conversion().is_current() {
            true => Err(VerifyError::Failed(why)),
            false => Err(VerifyError::OtherVersion(why)),
        }
    }

    /// Returns whether the code was made for this edition of the challenge.
    pub fn is_for(&self, challenge: &Challenge) -> bool {
        self.challenge == challenge.id && self.challenge_checksum == edition_checksum(challenge)
    }
}

/// Parses a code's actions and its end.
fn parse_recording(text: &str, meanings: Meanings) -> Option<(Vec<Timed>, (Time, u32))> {
    let (mut acts, mut now) = (Vec::new(), 0_u64);
    let mut lines = text.lines().peekable();
    while let Some(line) = lines.next() {
        let (moment, source) =
            line.split_once(' ').map_or((line, None), |(moment, source)| (moment, Some(source)));
        let (since, nth) = moment.split_once('/')?;
        now = now.checked_add(since.parse().ok()?)?;
        let (at, nth) = (Time(now), nth.parse().ok()?);
        match (source, lines.peek()) {
            (None, None) => return Some((acts, (at, nth))),
            (Some(source), Some(_)) => {
                let Ok(Some(Line::Act(statement))) = parse_line_in(source, meanings) else { return None };
                acts.push(Timed::new(at, nth, statement));
            }
            _ => return None,
        }
    }
    None
}

/// Returns the checksum of a challenge's start, view and goals, which identifies its edition.
fn edition_checksum(challenge: &Challenge) -> u32 {
    let goals: Vec<&str> = challenge.goals.iter().map(|goal| goal.said.text.as_str()).collect();
    let mut start = challenge.written_start.as_ref().unwrap_or(&challenge.start.text).clone();
    if let Some(view) = &challenge.view {
        // Existing codes have the checksum of exactly this form.
        let line_end = if start.is_empty() || start.ends_with('\n') { "" } else { "\n" };
        start += &format!("{line_end}# view: {}", view.text);
    }
    checksum(&[start.as_bytes(), goals.join("\n").as_bytes()])
}

/// Returns the FNV-1a hash of the parts, each followed by a zero byte.
pub fn checksum(parts: &[&[u8]]) -> u32 {
    let bytes = parts.iter().flat_map(|part| part.iter().copied().chain([0]));
    bytes.fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
