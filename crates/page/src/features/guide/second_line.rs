//! Chooses the line under the headline for each activity. It keeps a line until it has been read, and remembers what the
//! visitor has been told.

use std::rc::Rc;

use crate::facts;
use crate::features::commands::answers;
use crate::features::guide::alarm::Alarm;
use crate::features::guide::invitation::Invitation;
use crate::features::guide::{awaits_play, shows_headline, write_headline};
use crate::model::layout::Narrator;
use crate::model::page::{Page, RunPage};
use crate::model::run::Run;
use crate::raft::Time;
use crate::raft::configuration::Configuration;
use crate::story::card::{Card, SAFETY_TIPS};
use crate::story::second_line::{SecondLine, Topic};
use crate::story::{Action, Narration, Scene, harm};
use crate::words::join_sentences;
use crate::words::language::phrase;

/// The number of explanations that can be read again.
const MAX_KEPT_EXPLANATIONS: usize = 12;
/// The time to read one byte of a line, in milliseconds. A Chinese character has three bytes, and takes that much longer.
const READING_MS_PER_BYTE: f64 = 50.0;

/// Returns the line that fits this moment. `card` is about the user's last action, and `old_tips` aren't given again.
pub fn choose(page: &RunPage, narration: &Narration, card: Option<&Card>, old_tips: &[&str]) -> SecondLine {
    let cluster = &page.run.timeline.frame().cluster;
    let alarm = Alarm::of(page);
    if page.is_asking() {
        SecondLine::default()
    } else if let Alarm::Since(since) = alarm {
        SecondLine::new(Topic::BrokenGuarantee, write_red_line(page, narration, since))
    } else if awaits_play(page.run) {
        let pause = phrase!("time.awaits_play").to_string();
        SecondLine::new(Topic::Pause, join_sentences([pause].into_iter().chain(describe_unsent(page.run))))
    } else if !matches!(page.layout().narrator, None | Some(Narrator::Card | Narrator::Script)) {
        SecondLine::default()
    } else if let Some(text) = describe_unsent(page.run) {
        SecondLine::new(Topic::Trouble, text)
    } else if cluster.rules.are_modified() {
        SecondLine::new(Topic::Trouble, join_sentences([&narration.verdict, &narration.meaning]))
    } else if page.run.guide.has_only_auto_write && page.run.timeline.player().executed_statement_count() == 1
    {
        SecondLine::new(Topic::Reason, phrase!("story.example").to_string())
    } else if alarm == Alarm::Shrunk {
        SecondLine::of(cluster, narration, card, &[old_tips, &SAFETY_TIPS].concat())
    } else {
        SecondLine::of(cluster, narration, card, old_tips)
    }
}

/// Says that commands wait because nobody leads, or for a majority; `None` if none does. The ring has no client for them yet.
fn describe_unsent(run: &Run) -> Option<String> {
    let first =
        run.commands.queue().commands().next().filter(|_| run.timeline.now() >= run.timeline.latest())?;
    let cluster = &run.timeline.frame().cluster;
    if cluster.leader().is_none() {
        return Some(phrase!("story.unsent", n = run.commands.queue().len()).to_string());
    }
    Scene::of(cluster).majority_side.is_none().then(|| {
        let answer = answers::of_waiting(run, first);
        format!("{} → {}", answer.command, answer.detail)
    })
}

/// Returns the red line without the sentences that the headline has already.
fn write_red_line(page: &RunPage, narration: &Narration, since: Time) -> String {
    let frame = page.run.timeline.frame();
    let mut sentences =
        harm::list_sentences(&frame.cluster, &frame.violations, page.run.timeline.player().events(), since);
    // A story's caption takes the headline's place.
    if page.layout().narrator != Some(Narrator::Notes) {
        let headline = if shows_headline(page) {
            write_headline(page, narration)
        } else {
            page.run.timeline.throttled_frame().told.text.clone()
        };
        sentences.retain(|sentence| !headline.contains(sentence));
    }
    match sentences.is_empty() {
        true => phrase!("story.lost.means").to_string(),
        false => join_sentences(sentences),
    }
}

/// The line on the screen. While the run plays, a reason stays until it has been read, and the next line waits.
#[derive(Clone, Debug, Default)]
pub struct ShownLine {
    pub line: SecondLine,
    /// Whether another line waits for this one to be read.
    pub is_overtaken: bool,
    pub invitation: Invitation,
    /// The latest explanations of this run, oldest first. The line on the screen is among them.
    pub explanations: Rc<Vec<String>>,
    /// The name of the run and the id of the branch that `explanations` are about.
    run: (String, u32),
    /// The keys of the tips that were shown before this line, or for an earlier action.
    old_tips: Rc<Vec<&'static str>>,
    /// When the line will have been read, by the model's stopwatch.
    read_at: f64,
    /// The action that the line explains, by its time or its button; `None` if it explains none.
    action: Option<(Time, Option<Action>)>,
    /// The playhead at the latest update, and whether the run was playing then.
    playback: (Time, bool),
    /// The members at the latest update. A line may count them, so it isn't kept when they change.
    members: Option<Configuration>,
}

impl ShownLine {
    /// Brings the line up to date with the model. `card` is about the user's last action.
    pub fn update(&mut self, page: &RunPage, narration: &Narration, card: Option<&Card>) {
        let clock = (page.services.stopwatch)();
        // A new run may take over the name of one that was never saved.
        let is_new_run =
            self.run.0 != page.run.name || page.run.timeline.player().recording().acts.is_empty();
        // After a step back in time, an explanation may be about what hasn't happened.
        if is_new_run || self.run.1 != page.run.branches.open || page.run.timeline.now() < self.playback.0 {
            self.run = (page.run.name.clone(), page.run.branches.open);
            self.explanations = Rc::default();
        }
        // The recording of real servers doesn't say when a button was pressed.
        let action = card.map(|card| match page.run.timeline.frame().cluster.is_replay() {
            true => (Time(0), page.run.guide.tried.latest),
            false => (card.since, None),
        });
        let is_new_action = std::mem::replace(&mut self.action, action) != action;
        let (seen_at, was_playing) = std::mem::replace(
            &mut self.playback,
            (page.run.timeline.now(), page.run.timeline.playback().playing),
        );
        let has_jumped = page.run.timeline.now() < seen_at
            || page.run.timeline.now() != seen_at && !was_playing && !page.run.timeline.playback().playing;
        self.invitation.update(page, card, is_new_action);
        if is_new_action {
            self.retire_tip();
        }
        let wanted = choose(page, narration, card, &self.old_tips);
        let members = facts::configuration(&page.run.timeline.frame().cluster);
        let has_same_members = self.members.as_ref() == members;
        if !has_same_members {
            self.members = members.cloned();
        }
        let is_same_story = !is_new_action && !has_jumped && has_same_members;
        let may_wait =
            self.line.topic == Topic::Reason && matches!(wanted.topic, Topic::Reason | Topic::Health);
        // In a run without further events no frame comes that could end the wait.
        let goes_on = page.run.timeline.player().next_at().is_some() || page.run.timeline.tracks_real_time();
        self.is_overtaken =
            wanted != self.line && is_same_story && may_wait && goes_on && clock < self.read_at;
        if !self.is_overtaken && (wanted != self.line || !is_same_story) {
            self.show(wanted, clock);
        }
    }

    fn show(&mut self, line: SecondLine, clock: f64) {
        if line.tip != self.line.tip {
            self.retire_tip();
        }
        let is_explanation = line.tip.is_some() || line.topic == Topic::Reason;
        if is_explanation {
            let explanations = Rc::make_mut(&mut self.explanations);
            explanations.retain(|text| *text != line.text);
            explanations.push(line.text.clone());
            explanations.drain(..explanations.len().saturating_sub(MAX_KEPT_EXPLANATIONS));
        }
        self.read_at = clock + READING_MS_PER_BYTE * line.text.len() as f64;
        self.line = line;
    }

    fn retire_tip(&mut self) {
        if let Some(tip) = self.line.tip.filter(|tip| !self.old_tips.contains(tip)) {
            Rc::make_mut(&mut self.old_tips).push(tip);
        }
    }

    /// Returns whether the line has been read, and another one waits.
    pub fn is_due(&self, page: &Page) -> bool {
        self.is_overtaken && (page.services.stopwatch)() >= self.read_at
    }
}
