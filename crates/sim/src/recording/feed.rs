//! A recording that is still being written, as real servers send it.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Player, ReadError, Recording, Timed, setup_lines};
use crate::raft::Time;
use crate::script::conversion::Conversion;
use crate::script::line::Line;
use crate::script::meanings::Meanings;
use crate::script::parse::{parse_line, parse_line_in};
use crate::sim::statement::Statement;

/// A growing recording. Text is only parsed on demand, so receiving it is cheap however fast it comes.
#[derive(Clone, Debug)]
pub struct Feed {
    recording: Recording,
    /// The old meanings if the server runs an earlier release.
    meanings: Meanings,
    conversion: Conversion,
    /// The pieces that aren't parsed yet, each with the offset of its next line.
    unread: VecDeque<(Rc<str>, usize)>,
    unread_bytes: usize,
    read_until: Time,
    received_until: Time,
}

impl Feed {
    /// Creates a feed from the first piece of text, which must contain the whole set-up.
    ///
    /// # Errors
    /// If the text is not a recording of real servers.
    pub fn new(text: &str) -> Result<Feed, String> {
        let (head, rest) = text.split_at(text.find("\nat ").unwrap_or(text.len()));
        let recording = match Recording::from_script(head) {
            Ok((recording, _)) if recording.is_real() => recording,
            Err(ReadError::NoScript(why)) => return Err(why),
            Ok(_) | Err(ReadError::OnlyScript(_)) => return Err("it has no saved servers".into()),
        };
        let (unread, unread_bytes, read_until, received_until) = Default::default();
        let mut conversion = Conversion::default();
        setup_lines(&recording.setup).iter_mut().for_each(|line| conversion.convert_line(line));
        let meanings = Meanings::of_script(head);
        let mut feed =
            Feed { recording, meanings, conversion, unread, unread_bytes, read_until, received_until };
        feed.push(rest);
        Ok(feed)
    }

    /// Appends complete lines. The last line gives the time that the servers have reached.
    pub fn push(&mut self, text: &str) {
        if let Some(Ok(Some(Line::At { time, .. }))) = text.lines().next_back().map(parse_line) {
            self.received_until = self.received_until.max(time);
        }
        // Idle servers send lines that only advance the time. Replace such a line when newer text arrives.
        let is_only_time = |(text, offset): &mut (Rc<str>, usize)| *offset == 0 && !text.contains('/');
        self.unread_bytes -= self.unread.pop_back_if(is_only_time).map_or(0, |(text, _)| text.len());
        self.unread_bytes += text.len();
        self.unread.push_back((text.into(), 0));
    }

    /// Parses up to `max` more lines.
    ///
    /// # Errors
    /// At a line that can't be in a recording. The feed never gets past it.
    pub fn read(&mut self, max: u32) -> Result<(), String> {
        for _ in 0..max {
            let Some((text, offset)) = self.unread.front_mut() else { break };
            let line = text[*offset..].split_inclusive('\n').next().unwrap_or_default();
            if let Some(mut parsed) =
                parse_line_in(line.trim_end(), self.meanings).map_err(|error| error.message())?
            {
                if self.meanings == Meanings::Old {
                    self.conversion.convert_line(&mut parsed);
                }
                let timed = into_timed(parsed).filter(|(at, _)| *at >= self.read_until);
                let (at, act) = timed.ok_or("a line has no time, or is out of order")?;
                self.recording.acts.extend(act);
                self.read_until = at;
            }
            *offset += line.len();
            self.unread_bytes -= line.len();
            self.unread.pop_front_if(|(text, offset)| *offset == text.len());
        }
        Ok(())
    }

    /// Returns the part that is parsed.
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Returns the time of the last parsed line. A player must not pass it.
    pub fn read_until(&self) -> Time {
        self.read_until
    }

    pub fn received_until(&self) -> Time {
        self.received_until
    }

    pub fn unread_bytes(&self) -> usize {
        self.unread_bytes
    }

    /// Returns whether `recording` is a prefix of this feed, ignoring notes.
    pub fn continues(&self, recording: &Recording) -> bool {
        recording.setup == self.recording.setup && self.position_after(recording).is_some()
    }

    /// Gives a player the parsed statements that it lacks, if this feed [continues](Feed::continues) its run.
    pub fn supply(&self, player: &mut Player) {
        if let Some(position) = self.position_after(&player.recording) {
            player.recording.acts.extend(self.recording.acts.from(position).cloned());
        }
    }

    /// Compares only the last statement: the digests in a real run reveal any other difference.
    fn position_after(&self, other: &Recording) -> Option<usize> {
        let is_note = |index: &usize| matches!(other.acts[*index].statement, Statement::Note(_));
        let Some(index) = (0..other.acts.len()).rfind(|index| !is_note(index)) else { return Some(0) };
        let (last, acts) = (&other.acts[index], &self.recording.acts);
        let candidates = (0..acts.len().min(index + 1)).rev();
        candidates
            .take_while(|own| acts[*own].at >= last.at)
            .find(|own| acts[*own] == *last)
            .map(|own| own + 1)
    }
}

/// Returns the time of a recording's line, and its statement if it has one.
fn into_timed(line: Line) -> Option<(Time, Option<Timed>)> {
    let Line::At { time: at, nth, line } = line else { return None };
    let Some(line) = line else { return Some((at, None)) };
    let Line::Act(statement) = *line else { return None };
    Some((at, Some(Timed::new(at, nth?, statement))))
}
