//! Chooses the caption, which describes the latest notable event in one sentence.
//!
//! During playback a caption stays long enough to be read, so heartbeats do not replace an important one at
//! once. When stepping, every event is shown, and the user's own actions are always shown immediately.

use std::cmp::Ordering;
use std::rc::Rc;

use crate::check::Violation;
use crate::raft::Time;
use crate::raft::note::Note;
use crate::recording::Frame;
use crate::sim::event::{Event, EventId, Trigger};
use crate::story::caption::describe_event;
use crate::story::harm::describe_violation;
use crate::timeline::Timeline;
use crate::words::language::phrase;
use crate::words::{self, Sentence, Weight};

/// How long a caption stays before a more, equally or less important one replaces it, in real microseconds.
const HOLD_BEFORE_MORE_IMPORTANT: f64 = 300_000.0;
const HOLD_BEFORE_EQUALLY_IMPORTANT: f64 = 1_200_000.0;
const HOLD_BEFORE_LESS_IMPORTANT: f64 = 3_500_000.0;

/// The current caption and its age.
#[derive(Clone, Debug, Default)]
pub struct CaptionState {
    /// The caption on the screen.
    pub told: Rc<CaptionText>,
    weight: Option<Weight>,
    event: Option<EventId>,
    /// The latest event at the previous update.
    last_seen_event: Option<EventId>,
    age: f64,
}

/// A caption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CaptionText {
    /// The time it refers to, or `None` before the first event.
    pub at: Option<Time>,
    pub text: String,
    /// The relevant section of the paper or dissertation.
    pub section: Option<&'static str>,
    /// Whether an invariant broke.
    pub broken: bool,
    /// The event it describes, if any.
    pub event: Option<EventId>,
}

impl Timeline {
    /// Shows a sentence that does not describe an event.
    pub fn remark(&mut self, text: String) {
        self.caption.remark(self.now, text);
    }

    /// Shows why an action was refused, because *Commands* may be hidden.
    pub fn refuse(&mut self, why: &str) {
        self.remark(phrase!("caption.refused", why = why.replace('`', "")).to_string());
    }

    /// Shows the caption of a specific event, such as the one stored in a shared link.
    pub(crate) fn describe_event(&mut self, event: EventId) {
        self.caption.show_event(event, self.player.events(), &self.frame);
    }

    /// Writes the caption again, because the language or the choice of words has changed.
    pub(crate) fn rewrite_caption(&mut self) {
        let Some(event) = self.caption.told.event else { return };
        match self.frame.violations.iter().find(|it| it.event == event && self.caption.told.broken) {
            Some(violation) => self.caption.show_violation(violation, self.player.events(), &self.frame),
            None => self.describe_event(event),
        }
        self.throttled_frame.told = self.caption.told.clone();
    }

    pub(crate) fn describe_violation(&mut self, violation: &Violation) {
        self.caption.show_violation(violation, self.player.events(), &self.frame);
    }

    /// Adds `wall` real microseconds to the caption's age.
    pub(crate) fn age_caption(&mut self, wall: f64) {
        self.caption.age += wall;
    }

    /// Lets the next event replace the caption immediately.
    pub(crate) fn expire_caption(&mut self) {
        self.caption.age = f64::INFINITY;
    }

    /// Shows the caption that a pause at the playhead would show.
    pub(crate) fn settle_caption(&mut self) {
        self.caption.update(&self.frame, self.player.events(), false);
    }
}

impl CaptionState {
    /// Returns the last event that had a caption, or `None` before the first one.
    pub fn event(&self) -> Option<EventId> {
        self.event
    }

    /// Updates the caption for new events, unless the current one still needs time to be read.
    pub fn update(&mut self, frame: &Frame, events: &[Event], playing: bool) {
        let Some(latest) = &frame.event else {
            *self = CaptionState {
                told: Rc::new(CaptionText {
                    text: words::no_leader(&frame.cluster).unwrap_or_default(),
                    ..CaptionText::default()
                }),
                ..CaptionState::default()
            };
            return;
        };
        if let Some(violation) =
            frame.violations.iter().find(|violation| self.is_new_violation(violation, latest))
        {
            self.show_violation(violation, events, frame);
            return;
        }
        let back = self.event.is_some_and(|shown| latest.id < shown);
        let before = self.last_seen_event.replace(latest.id);
        let event = match before {
            _ if playing && !back => self.most_important_unshown(events).unwrap_or(latest),
            Some(before) if before.0.abs_diff(latest.id.0) <= 1 => latest,
            Some(before) if before < latest.id => most_important_of_jump(events, before).unwrap_or(latest),
            _ => most_important_at_same_time(events, latest),
        };
        let weight = words::weight(event);
        // A statement replaces the caption at once. In a real run only major ones do, because each request is one.
        let by_hand = matches!(event.trigger, Trigger::Act(_))
            && (weight == Weight::Turning || !frame.cluster.is_replay());
        let stays = playing && !back && !by_hand && self.age < self.hold_time(weight);
        if !stays && self.event != Some(event.id) {
            self.show(event, events, frame);
        }
    }

    /// Shows the caption of a specific event, such as the one stored in a shared link.
    pub(crate) fn show_event(&mut self, event: EventId, events: &[Event], frame: &Frame) {
        if let Ok(index) = events.binary_search_by_key(&event, |event| event.id) {
            self.show(&events[index], events, frame);
        }
    }

    /// On pausing, shows a waiting event at once if it is at least as important as the current caption.
    pub(crate) fn on_pause(&mut self, frame: &Frame, events: &[Event]) {
        let unshown = self.most_important_unshown(events);
        if let Some(event) = unshown.filter(|event| self.weight <= Some(words::weight(event))) {
            self.show(event, events, frame);
        }
    }

    /// Returns whether a violation happened in the latest event or since the current caption.
    fn is_new_violation(&self, violation: &Violation, latest: &Event) -> bool {
        violation.event == latest.id || self.event.is_some_and(|shown| shown < violation.event)
    }

    /// Returns how long the caption must stay before an event of weight `new` may replace it.
    fn hold_time(&self, new: Weight) -> f64 {
        match self.weight.map(|shown| shown.cmp(&new)) {
            None => 0.0,
            Some(Ordering::Less) => HOLD_BEFORE_MORE_IMPORTANT,
            Some(Ordering::Equal) => HOLD_BEFORE_EQUALLY_IMPORTANT,
            Some(Ordering::Greater) => HOLD_BEFORE_LESS_IMPORTANT,
        }
    }

    /// Returns the most important event since the caption's; of equally important ones, the latest.
    fn most_important_unshown<'a>(&self, events: &'a [Event]) -> Option<&'a Event> {
        most_important_after(events, self.event.unwrap_or_default())
    }

    /// Shows a sentence that does not describe an event.
    pub fn remark(&mut self, now: Time, text: String) {
        let shown = CaptionText { at: Some(now), text, ..CaptionText::default() };
        *self = CaptionState {
            told: Rc::new(shown),
            weight: Some(Weight::Turning),
            event: self.event,
            last_seen_event: self.last_seen_event,
            age: 0.0,
        };
    }

    /// Replaces the sentence about the current event, unless it reports a broken invariant.
    pub fn reword(&mut self, now: Time, text: String) {
        if !self.told.broken && self.told.text != text {
            self.told = Rc::new(CaptionText { at: Some(now), text, section: None, ..*self.told });
        }
    }

    /// Shows a broken invariant.
    pub(crate) fn show_violation(&mut self, violation: &Violation, events: &[Event], frame: &Frame) {
        let text = format!("✕ {}", describe_violation(&frame.cluster, violation, events));
        let (weight, event) = (Some(Weight::Turning), Some(violation.event));
        let shown = CaptionText { at: Some(violation.at), text, section: None, broken: true, event };
        *self = CaptionState {
            told: Rc::new(shown),
            weight,
            event,
            last_seen_event: self.last_seen_event,
            age: 0.0,
        };
    }

    /// Shows an event's caption. If the cluster cannot commit, the reason replaces a routine caption and is
    /// appended to that of a user action.
    fn show(&mut self, event: &Event, events: &[Event], frame: &Frame) {
        let weight = words::weight(event);
        let before = &events[..events.partition_point(|other| other.id < event.id)];
        let is_now = frame.event.as_ref().is_some_and(|latest| latest.id == event.id);
        // While an election is under way, describe its events instead of saying that the cluster has no leader.
        let mut servers =
            frame.cluster.machines.values().filter(|it| it.is_running()).flat_map(|it| &it.host);
        let is_electing = servers.any(|host| host.server.votes().is_some());
        let no_leader = || words::no_leader(&frame.cluster).filter(|_| !is_electing);
        let error = words::describe_minority(&frame.cluster)
            .map(|it| it.in_selected_words().to_string())
            .or_else(no_leader);
        let by_hand = matches!(event.trigger, Trigger::Act(_));
        let sentence = describe_event(&frame.cluster, before, event, is_now);
        let Sentence { text, section } = match error.filter(|_| is_now) {
            Some(text) if weight == Weight::Dull => Sentence { text, section: None },
            // A user's note may lack a full stop.
            Some(error) if by_hand => Sentence {
                text: words::join_sentences(to_sentence(&sentence.text).into_iter().chain([error])),
                ..sentence
            },
            Some(_) | None => sentence,
        };
        let shown = CaptionText { at: Some(event.at), text, section, broken: false, event: Some(event.id) };
        let event = shown.event;
        *self = CaptionState {
            told: Rc::new(shown),
            weight: Some(weight),
            event,
            last_seen_event: self.last_seen_event,
            age: 0.0,
        };
    }
}

/// Returns the most important of these events; of equally important ones, the latest. That a server refused or lacked
/// entries is left out if it has accepted entries since, because the picture no longer shows that.
pub(crate) fn most_important(events: &[Event]) -> Option<&Event> {
    let mut repaired = Vec::new();
    let mut best: Option<(Weight, &Event)> = None;
    for event in events.iter().rev() {
        let is_outdated = event.notes().any(|(id, note)| {
            matches!(note, Note::Refused { .. } | Note::CommitCapped { .. }) && repaired.contains(&id)
        });
        for (id, note) in event.notes() {
            if matches!(note, Note::Accepted { .. } | Note::SnapshotInstalled { .. })
                && !repaired.contains(&id)
            {
                repaired.push(id);
            }
        }
        let weight = words::weight(event);
        if !is_outdated && best.is_none_or(|(highest, _)| weight > highest) {
            best = Some((weight, event));
        }
    }
    best.map(|(_, event)| event)
}

/// Returns the most important event after `before`; of equally important ones, the latest.
fn most_important_after(events: &[Event], before: EventId) -> Option<&Event> {
    let known = events.partition_point(|event| event.id <= before);
    most_important(&events[known..])
}

/// Returns the most important of the events that were skipped in a jump forward, which began at the event `before`. If
/// the jump skipped any statements, the events before the last statement are ignored.
fn most_important_of_jump(events: &[Event], before: EventId) -> Option<&Event> {
    let passed = &events[events.partition_point(|event| event.id <= before)..];
    let start = passed.iter().rposition(|event| matches!(event.trigger, Trigger::Act(_)));
    most_important(&passed[start.unwrap_or(0)..])
}

/// Returns the most important of the events that happened at the same time as `latest`.
fn most_important_at_same_time<'a>(events: &'a [Event], latest: &'a Event) -> &'a Event {
    let first = events.partition_point(|event| event.at < latest.at);
    most_important(&events[first..]).unwrap_or(latest)
}

/// Removes ticks and crosses, and adds a full stop so that the voice pauses. `None` if nothing is left.
pub fn to_sentence(line: &str) -> Option<String> {
    let words: Vec<&str> = line.split_whitespace().filter(|word| !["✓", "✕"].contains(word)).collect();
    let last = words.last()?.chars().last()?;
    let stop = if !last.is_alphanumeric() {
        ""
    } else if last < '\u{2e80}' {
        "."
    } else {
        "。"
    };
    Some(words.join(" ") + stop)
}
