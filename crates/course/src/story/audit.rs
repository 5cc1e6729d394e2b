//! Checks that every sentence of the stage is true: plays random sequences of the stage's own actions, and compares
//! headline, health line, card, log, data and signs with the cluster after each event.
//!
//! This is test code. It is part of the library so that the integration tests, which are optimised, can play thousands
//! of sequences and still read the private types of `story`. To check another part of the stage, add a function to
//! `CHECKS`.

mod claims;
mod facts;
mod tables;
mod visitor;

use std::collections::BTreeSet;

use super::card::{Card, MilestoneState};
use super::headline::headline;
use super::health::describe_health;
use super::last_action::{LastAction, MAX_STATEMENTS};
use super::{Scene, TriedActions, narrate_run, next, prompt_retry};
use crate::raft::{ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::{Setup, Statement};
use crate::words::language::{Phrase, Slot, phrase};
use facts::{Facts, Record};
use visitor::Visitor;

const ACTIONS_PER_VISIT: usize = 7;
/// The maximum numbers of characters that fit into the card.
const MAX_TITLE_CHARS: usize = 48;
const MAX_TEXT_CHARS: usize = 120;
const MAX_LINE_CHARS: usize = 46;

/// A check of one moment. It returns what is wrong.
type Check = fn(&Moment) -> Result<(), String>;

/// What is checked after each event.
const CHECKS: [Check; 6] =
    [check_sentences, check_health, check_card, tables::check_log, tables::check_data, tables::check_signs];

/// The stage after one event.
struct Moment<'a> {
    facts: Facts<'a>,
    headline: Phrase,
    verdict: Phrase,
    meaning: Phrase,
    card: Option<Card>,
    /// Whether the card differs from the one before.
    is_card_new: bool,
}

/// A run with everything that was done and shown so far.
struct Visit<'a> {
    cluster: Cluster,
    events: Vec<Event>,
    statements: Vec<(Time, Statement)>,
    tried: TriedActions,
    record: Record,
    card: Option<Card>,
    /// The server to switch off as soon as its removal is committed.
    leaving: Option<ServerId>,
    shown: &'a mut BTreeSet<&'static str>,
}

/// Plays the visit with this seed, and adds the keys of the phrases that it showed to `shown`.
///
/// # Errors
/// If a sentence is false. The message ends with a script that plays the run up to that moment.
pub fn play(seed: u64, shown: &mut BTreeSet<&'static str>) -> Result<(), String> {
    let mut visitor = Visitor::new(seed);
    let setup = Setup { servers: visitor.choose_size(), seed, ..Setup::default() };
    let mut visit = Visit {
        cluster: Cluster::new(&setup).map_err(|refused| refused.to_string())?,
        events: Vec::new(),
        statements: Vec::new(),
        tried: TriedActions::default(),
        record: Record::default(),
        card: None,
        leaving: None,
        shown,
    };
    visit.play(&mut visitor).map_err(|fault| {
        let lines: Vec<String> =
            visit.statements.iter().map(|(at, act)| format!("at {}us {act}\n", at.0)).collect();
        format!(
            "{fault}\ncluster {}\nseed {seed}\n{}at {}us",
            setup.servers,
            lines.concat(),
            visit.cluster.now.0
        )
    })
}

impl Visit<'_> {
    fn play(&mut self, visitor: &mut Visitor) -> Result<(), String> {
        // All first elections are alike, and later ones are checked.
        while self.cluster.highest_applied().0 == 0 && self.cluster.step() {
            self.record_events();
        }
        for _ in 0..ACTIONS_PER_VISIT {
            let (statements, switches_off) = visitor.choose_action(&self.cluster, self.card.as_ref());
            for statement in statements {
                let was_accepted = self.act(statement.clone())?;
                if let Statement::Remove { server, .. } = statement {
                    self.leaving = Some(server).filter(|_| was_accepted && switches_off).or(self.leaving);
                }
            }
            for _ in 0..visitor.choose_wait() {
                self.step()?;
            }
            self.check_lingering_trouble()?;
        }
        Ok(())
    }

    /// Runs a statement, and returns whether the cluster accepted it.
    fn act(&mut self, statement: Statement) -> Result<bool, String> {
        if self.cluster.act(&statement).is_err() {
            return Ok(false);
        }
        self.tried.record(&statement);
        self.statements.push((self.cluster.now, statement));
        self.check().map(|()| true)
    }

    /// Runs one event, and then the statements that the page makes by itself.
    fn step(&mut self) -> Result<(), String> {
        if !self.cluster.step() {
            return Ok(());
        }
        self.check()?;
        let switch_off = self.leaving.take_if(|id| self.record.is_removed(*id)).map(Statement::Kill);
        let is_waiting = self.cluster.clients.values().any(|client| client.open.is_some());
        let timeout = is_waiting.then(|| prompt_retry(&self.cluster)).flatten();
        switch_off.into_iter().chain(timeout).try_for_each(|statement| self.act(statement).map(drop))
    }

    fn record_events(&mut self) {
        for event in self.cluster.take_events() {
            self.record.add(&self.cluster, &event);
            self.events.push(event);
        }
    }

    fn check(&mut self) -> Result<(), String> {
        self.record_events();
        let (cluster, scene) = (&self.cluster, Scene::of(&self.cluster));
        let latest: Vec<_> =
            self.statements.iter().rev().take(MAX_STATEMENTS).map(|(at, act)| (*at, act)).collect();
        let action = LastAction::find(cluster, &latest, &self.events);
        let card = action.map(|action| Card::of(cluster, &action, &next(cluster, &self.tried)));
        let (verdict, meaning) = describe_health(cluster, &scene);
        let (facts, is_card_new) = (Facts::of(cluster, &self.record), card != self.card);
        let moment =
            Moment { facts, headline: headline(cluster, &scene), verdict, meaning, card, is_card_new };
        CHECKS.iter().try_for_each(|check| check(&moment))?;
        self.shown.extend(moment.phrases().into_iter().map(|phrase| phrase.name));
        self.card = moment.card;
        Ok(())
    }

    /// Checks that the health line blames no link once all are healed. That part of it reads many events.
    fn check_lingering_trouble(&self) -> Result<(), String> {
        let narration = narrate_run(&self.cluster, &[], &self.events);
        let is_trouble = narration.verdict == phrase!("story.trouble").to_string();
        let has_slow_link = self.statements.iter().any(|(_, act)| matches!(act, Statement::Link(..)));
        require(!is_trouble || has_slow_link, || format!("nothing is wrong, but: {}", narration.meaning))
    }
}

impl Moment<'_> {
    /// Returns all phrases on the stage, including those inside others.
    fn phrases(&self) -> Vec<&Phrase> {
        let mut phrases = vec![&self.headline, &self.verdict, &self.meaning];
        if let Some(card) = &self.card {
            phrases.extend([&card.title, &card.text, &card.status]);
            phrases.extend(card.milestones.iter().flatten().flat_map(|step| [&step.name, &step.detail]));
            phrases.extend(card.buttons.iter().map(|button| &button.label));
        }
        let slots = phrases.iter().copied().flat_map(|phrase| &phrase.slots);
        let inner: Vec<&Phrase> = slots
            .filter_map(|(_, slot)| if let Slot::Phrase(inner) = slot { Some(inner) } else { None })
            .collect();
        [phrases, inner].concat()
    }
}

fn check_sentences(moment: &Moment) -> Result<(), String> {
    moment.phrases().into_iter().try_for_each(|phrase| match claims::is_true(&moment.facts, phrase) {
        Some(is_true) => require(is_true, || format!("{} is false: {phrase}", phrase.name)),
        None => Err(format!("{} has no check", phrase.name)),
    })
}

/// Checks that a removed server that can topple a leader is named, unless nothing can be saved anyway.
fn check_health(moment: &Moment) -> Result<(), String> {
    let is_reported = ["story.disturbs", "story.stuck"].contains(&moment.verdict.name);
    require(is_reported || !moment.facts.has_disturber(), || {
        format!("a removed server disturbs: {}", moment.verdict)
    })
}

/// Checks that the card fits, that at most one button is black, and that its buttons work.
fn check_card(moment: &Moment) -> Result<(), String> {
    let Some(card) = moment.card.as_ref().filter(|_| moment.is_card_new) else { return Ok(()) };
    let limits =
        [(&card.title, MAX_TITLE_CHARS), (&card.text, MAX_TEXT_CHARS), (&card.status, 2 * MAX_LINE_CHARS)];
    for (phrase, limit) in limits.into_iter().chain(card.next.iter().map(|next| (next, MAX_LINE_CHARS))) {
        require(phrase.to_string().chars().count() <= limit, || format!("too long: {phrase}"))?;
    }
    let black =
        card.buttons.iter().filter(|button| button.is_primary).count() + usize::from(card.is_your_turn);
    require(black == usize::from(card.has_primary_button()), || format!("{black} black buttons"))?;
    if let Some([_, second, _]) =
        card.milestones.as_ref().filter(|[first, ..]| first.name.name == "card.step.copied")
    {
        let is_marked_saved = second.state == MilestoneState::Done;
        require(is_marked_saved == (second.name.name == "card.step.saved"), || {
            format!("wrong mark: {second:?}")
        })?;
    }
    card.buttons.iter().try_for_each(|button| {
        let done = moment.facts.cluster.clone().act(&button.statement);
        done.map_err(|why| format!("\"{}\" is refused: {why}", button.label))
    })
}

fn require(holds: bool, fault: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(fault()) }
}
