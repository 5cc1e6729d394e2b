//! The origin of a recording: the core version that made it, and digests of the run.
//!
//! A change to the core can change how a recording replays. The digests show whether it does, and from which moment on.
//!
//! The origin is a comment before the script, in files and links alike, so that earlier releases read them too:
//!
//! ```text
//! # Core 1 8:3fa27b 30:9abcdef0
//! ```

use std::fmt;

use super::digest_trail::{Comparison, DigestTrail, Divergence, EventPosition};
use super::player::Player;
use crate::raft::Time;
use crate::script::meanings::{CORE_PREFIX, LAST_OLD_CORE, Meanings, find_core};
use crate::sim::event::EventId;
use crate::words;

/// The version of the core, meaning all code that decides how a recording plays.
///
/// Raise it by one when runs play differently, as `cargo it specimens` often detects, and run that with `UPDATE=1`.
pub const CORE: u32 = 5;

/// The core version that made a recording, and digests of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    /// The version of the core.
    pub core_version: u32,
    /// Digests along the run; empty if the recording has none.
    pub trail: DigestTrail,
}

/// A recording without the comment has version 1.
impl Default for Origin {
    fn default() -> Origin {
        Origin { core_version: 1, trail: DigestTrail::default() }
    }
}

impl Origin {
    /// Returns the current core's version, without digests.
    pub fn current() -> Origin {
        Origin { core_version: CORE, ..Origin::default() }
    }

    /// Returns whether the current core version made the recording.
    pub fn is_current(&self) -> bool {
        self.core_version == CORE
    }

    /// Returns the meanings of the text that this version stored.
    pub fn meanings(&self) -> Meanings {
        Meanings::of_core(self.core_version)
    }

    /// Returns the origin of the run once its text is converted. The last core with the old meanings differs from the
    /// next one in nothing else.
    pub fn after_conversion(mut self) -> Origin {
        if self.core_version == LAST_OLD_CORE {
            self.core_version += 1;
        }
        self
    }

    /// Returns the origin of the recording that a script is read as. Returns `None` for a handwritten script.
    pub fn of_script(text: &str) -> Option<Origin> {
        let (core_version, digests) = find_core(text)?;
        let trail = DigestTrail::read(digests).unwrap_or_default();
        Some(Origin { core_version, trail }.after_conversion())
    }

    /// Parses the [`Display`](fmt::Display) form, or returns `None` if it is invalid.
    pub fn read(text: &str) -> Option<Origin> {
        let (core, trail) = match text.split_once(' ') {
            Some((core, trail)) => (core, DigestTrail::read(trail)?),
            None => (text, DigestTrail::default()),
        };
        Some(Origin { core_version: core.parse().ok()?, trail })
    }

    /// Returns the comment line that goes before the script.
    pub fn comment(&self) -> String {
        format!("{CORE_PREFIX}{self}\n")
    }

    /// Names the recording's version, as the subject of a sentence.
    pub(crate) fn version_name(&self) -> &'static str {
        if self.core_version < CORE {
            "An earlier version of Raftarium"
        } else {
            "A later version of Raftarium"
        }
    }
}

/// Written as `1 8:3fa27b 30:9abcdef0`: the version and the digests.
impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.core_version)?;
        if self.trail.is_empty() { Ok(()) } else { write!(f, " {}", self.trail) }
    }
}

/// The state of comparing a replay with another version's recording.
#[derive(Clone, Debug)]
pub(super) struct OtherVersionRun {
    origin: Origin,
    pub comparison: Comparison,
}

impl Player {
    /// Sets the recording's origin. If it is another version, the replay is compared with its digests from now on.
    pub fn set_origin(&mut self, origin: Origin) {
        let foreign =
            |origin: Origin| OtherVersionRun { comparison: Comparison::new(origin.trail.clone()), origin };
        self.other_version = Some(origin).filter(|origin| !origin.is_current()).map(foreign);
    }

    /// Returns whether another version made this recording and it has not been changed since.
    pub fn is_foreign(&self) -> bool {
        self.other_version.is_some()
    }

    /// Takes the digest after the latest event, if the trail or the comparison needs it.
    pub(super) fn take_digest(&mut self, event: EventId, at: Time) {
        let compares =
            self.other_version.as_ref().is_some_and(|foreign| foreign.comparison.needs_digest(event));
        if !compares && !self.trail.needs_digest(event) {
            return;
        }
        let digest = self.digest();
        if self.trail.needs_digest(event) {
            self.trail.add_sample(digest);
        }
        if let Some(foreign) = self.other_version.as_mut().filter(|_| compares) {
            foreign.comparison.record(EventPosition { event, at }, digest);
        }
    }

    /// Saves the final digest before the player seeks back from the end.
    pub(super) fn save_final_digest(&mut self) {
        let last = self.last_event_id();
        if last == self.timeline.last() && self.trail.final_event() != Some(last) {
            self.trail.set_final_digest(last, self.digest());
        }
    }

    /// Returns the origin to save with the recording. An unchanged recording keeps the one it came with.
    pub fn origin(&self) -> Origin {
        if let Some(foreign) = &self.other_version {
            return foreign.origin.clone();
        }
        let (mut trail, last) = (self.trail.clone(), self.timeline.last());
        if self.last_event_id() == last {
            trail.set_final_digest(last, self.digest());
        } else if trail.final_event() != Some(last) {
            trail.clear_final_digest();
        }
        Origin { core_version: CORE, trail }
    }

    /// Returns where the replay so far diverges from another version's recording, which ends at `end`. Returns `None`
    /// if no difference was found.
    pub(crate) fn divergence(&self, end: Time) -> Option<Divergence> {
        let is_over = self.timeline.until() >= end;
        let last = EventPosition { event: self.timeline.last(), at: end };
        self.other_version.as_ref()?.comparison.divergence(is_over.then_some(last))
    }

    /// Describes for the user how the replay differs from another version's recording, which ends at `end`. Returns
    /// `None` if no difference was found.
    pub fn describe_divergence(&self, end: Time) -> Option<String> {
        let origin = &self.other_version.as_ref()?.origin;
        let refused = self.timeline.refused.as_ref().map(|(at, statement, why)| {
            format!(" `{statement}` at {} can't be done any more: {why}.", words::format_time(*at))
        });
        let differs = match self.divergence(end) {
            Some(departure) => format!("made this run. This one plays it differently, {departure}."),
            None if origin.trail.is_empty() => "made this run and may have played it differently.".into(),
            None if refused.is_some() => "made this run.".into(),
            None => return None,
        };
        Some(format!("{} {differs}{}", origin.version_name(), refused.unwrap_or_default()))
    }
}

/// Written as `beginning between 1.200 s and 1.350 s`.
impl fmt::Display for Divergence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (after, by) =
            (words::format_time(self.last_match.at), words::format_time(self.first_mismatch.at));
        let (first, last) = (self.last_match.event.0 + 1, self.first_mismatch.event.0);
        match after == by {
            true if first >= last => write!(f, "beginning at {by} with event {last}"),
            true => write!(f, "beginning at {by} between event {first} and event {last}"),
            false => write!(f, "beginning between {after} and {by}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::parse_statement;
    use crate::recording::{Moment, Recording};
    use crate::script::meanings::SAVED_FILE_PREFIX;
    use crate::sim::statement::Setup;

    /// Plays these lines, half a second apart.
    fn play_lines(lines: &[&str]) -> Player {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in lines {
            player.run_to(Time(player.now().0 + 500_000));
            player.act(parse_statement(line)).unwrap();
        }
        player.run_to(Time(3_000_000));
        player
    }

    /// Opens a recording as if another version had made it with these digests.
    fn open_as_other_version(recording: &Recording, trail: DigestTrail) -> Player {
        let mut player = Player::open(recording.clone()).unwrap();
        player.set_origin(Origin { core_version: CORE + 1, trail });
        player.run_to(Time(3_000_000));
        player
    }

    const LINES: [&str; 3] = ["SET x 1", "kill S1", "SET x 2"];

    #[test]
    fn seeking_does_not_change_the_origin() {
        let mut player = play_lines(&LINES);
        let origin = player.origin();
        assert!(!origin.trail.is_empty() && origin.is_current());
        for at in [900_000, 0, 2_000_000, 3_000_000] {
            player.seek(Time(at));
            assert_eq!(player.origin(), origin, "at {at}");
        }
        player.go_to(Moment { at: Time(500_000), after: Some(0) });
        player.act(parse_statement("SET y 1")).unwrap();
        player.run_to(Time(3_000_000));
        assert_ne!(player.origin(), origin);
        let mut again = Player::open(player.recording().clone()).unwrap();
        again.run_to(Time(3_000_000));
        assert_eq!(again.digest(), player.digest());
    }

    #[test]
    fn an_identical_replay_of_another_version_gives_no_warning() {
        let player = play_lines(&LINES);
        let again = open_as_other_version(player.recording(), player.origin().trail);
        assert!(again.is_foreign());
        assert_eq!(again.describe_divergence(Time(3_000_000)), None);
        assert_eq!(again.origin().core_version, CORE + 1, "it is still a run of that version");
    }

    #[test]
    fn the_first_difference_is_between_two_moments() {
        let (theirs, ours) = (play_lines(&LINES), play_lines(&["SET x 1", "pause S1", "SET x 2"]));
        let mut player = open_as_other_version(ours.recording(), theirs.origin().trail);
        let departure = player.divergence(Time(3_000_000)).unwrap();
        assert!(
            departure.last_match.at <= Time(1_000_000) && departure.first_mismatch.at >= Time(1_000_000),
            "{departure:?}"
        );
        assert!(departure.first_mismatch.at.0 - departure.last_match.at.0 < 600_000, "{departure:?}");
        let text = player.describe_divergence(Time(3_000_000)).unwrap();
        assert!(
            text.starts_with(
                "A later version of Raftarium made this run. This one plays it differently, beginning "
            ),
            "{text}"
        );
        player.seek(Time(0));
        assert_eq!(player.divergence(Time(3_000_000)), Some(departure), "it is known from anywhere");
        player.act(parse_statement("SET y 1")).unwrap();
        assert_eq!((player.is_foreign(), player.origin().core_version), (false, CORE));
    }

    #[test]
    fn without_digests_the_first_statement_that_is_refused_is_named() {
        let mut recording = play_lines(&LINES).recording().clone();
        let again = open_as_other_version(&recording, DigestTrail::default());
        let text = "A later version of Raftarium made this run and may have played it differently.";
        assert_eq!(again.describe_divergence(Time(3_000_000)).as_deref(), Some(text));
        let mut act = recording.acts.last().unwrap().clone();
        act.statement = parse_statement("start S2");
        recording.acts.push(act);
        let text = open_as_other_version(&recording, DigestTrail::default())
            .describe_divergence(Time(3_000_000))
            .unwrap();
        assert!(text.contains("differently. `start S2` at 1.500 s can't be done any more: "), "{text}");
    }

    #[test]
    fn the_origin_is_a_comment_before_the_script() {
        let player = play_lines(&LINES);
        let (origin, script) = (player.origin(), player.recording().to_script(player.now()));
        let text = format!("# Something else\n{}{script}", origin.comment());
        assert_eq!(Origin::of_script(&text), Some(origin));
        assert_eq!(Recording::from_script(&text).unwrap().0, *player.recording());
        assert_eq!(Origin::of_script(&script), None);
        assert_eq!(
            Origin::of_script(&format!("{SAVED_FILE_PREFIX}left at 7 us\n{script}")),
            Some(Origin::default())
        );
        for none in ["", "x", "1 x", "1 3:00", "1 2:0", "1 2:00 x"] {
            assert_eq!(Origin::read(none), None, "{none}");
        }
    }
}
