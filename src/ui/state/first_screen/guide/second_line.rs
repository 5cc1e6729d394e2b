//! Chooses the line under the headline for each activity, and keeps a line until it has been read.

use crate::raft::Time;
use crate::story::Narration;
use crate::story::card::Card;
use crate::story::harm::write_red_line;
use crate::story::second_line::{SecondLine, Topic};
use crate::ui::state::first_screen::guide::{awaits_play, shows_headline};
use crate::ui::state::model::Model;
use crate::ui::state::model::layout::Narrator;
use crate::words::join_sentences;
use crate::words::language::phrase;

/// The time to read one byte of a line, in milliseconds. A Chinese character has three bytes, and takes that much longer.
const READING_MS_PER_BYTE: f64 = 50.0;

/// Returns whether a guarantee is broken, or a saved entry is lost.
pub(crate) fn has_alarm(model: &Model) -> bool {
    !model.frame.violations.is_empty() || model.frame.cluster.has_lost_committed_entry()
}

/// Returns the line that fits this moment. `card` is about the user's last action.
pub(crate) fn choose(model: &Model, narration: &Narration, card: Option<&Card>) -> SecondLine {
    let cluster = &model.frame.cluster;
    let narrator = model.layout().narrator;
    // With a rule off, the headline is the verdict.
    let is_verdict_shown =
        cluster.rules.are_modified() && shows_headline(model) && narrator != Some(Narrator::Notes);
    let health = |meaning: String| match is_verdict_shown {
        true => meaning,
        false => join_sentences([narration.verdict.clone(), meaning]),
    };
    if model.learning.is_asking() {
        SecondLine::default()
    } else if has_alarm(model) {
        let text = write_red_line(cluster, &model.frame.violations, model.player.events());
        SecondLine { topic: Topic::BrokenGuarantee, text: text.unwrap_or_default() }
    } else if awaits_play(model) {
        SecondLine { topic: Topic::Pause, text: phrase!("time.awaits_play").to_string() }
    } else if !matches!(narrator, None | Some(Narrator::Card | Narrator::Script)) {
        SecondLine::default()
    } else if cluster.rules.are_modified() {
        SecondLine { topic: Topic::Trouble, text: health(narration.meaning.clone()) }
    } else if model.guide.has_only_auto_write && model.player.executed_statement_count() == 1 {
        SecondLine { topic: Topic::Reason, text: phrase!("story.example").to_string() }
    } else {
        SecondLine::of(cluster, narration, card)
    }
}

/// The line on the screen. While the run plays, a reason stays until it has been read, and the next line waits.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShownLine {
    pub line: SecondLine,
    /// Whether another line waits for this one to be read.
    pub is_overtaken: bool,
    /// When the line will have been read, by the model's stopwatch.
    read_at: f64,
    /// The time of the action that the line explains; `None` if it explains none.
    action: Option<Time>,
    /// The playhead at the latest update, and whether the run was playing then.
    playback: (Time, bool),
}

impl ShownLine {
    /// Returns what to show now that `wanted` fits the moment.
    pub fn update(&self, model: &Model, wanted: SecondLine, card: Option<&Card>) -> ShownLine {
        let clock = (model.stopwatch)();
        let action = card.map(|card| card.since);
        let playback = (model.now, model.playback.playing);
        let (seen_at, was_playing) = self.playback;
        let has_jumped =
            model.now < seen_at || model.now != seen_at && !was_playing && !model.playback.playing;
        let is_same_story = action == self.action && !has_jumped;
        if is_same_story && wanted == self.line {
            return ShownLine { is_overtaken: false, playback, ..self.clone() };
        }
        let may_wait = self.line.topic == Topic::Reason && wanted.topic == Topic::Reason;
        // In a run without further events no frame comes that could end the wait.
        let goes_on = model.player.next_at().is_some() || model.tracks_real_time();
        if is_same_story && may_wait && goes_on && clock < self.read_at {
            return ShownLine { is_overtaken: true, playback, ..self.clone() };
        }
        let read_at = clock + READING_MS_PER_BYTE * wanted.text.len() as f64;
        ShownLine { line: wanted, is_overtaken: false, read_at, action, playback }
    }

    /// Returns whether the line has been read, and another one waits.
    pub fn is_due(&self, model: &Model) -> bool {
        self.is_overtaken && (model.stopwatch)() >= self.read_at
    }
}
