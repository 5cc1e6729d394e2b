//! Checks that the page never says something false. A simulated visitor takes random actions that the page offers.
//! After each event, the headline, health line, card, answers, Clients panel, log, data, signs and labels are compared
//! with the run's events. Forecasts, and the remedies that *Why?* suggests, are tried out in a copy of the
//! cluster. What is true is worked out here again, without the module `facts` from which the page gets it.
//!
//! This is test code. It is part of the library so that the integration tests, which are optimised, can play thousands
//! of visits and still read the private types of `story`. To check another part of the page, add a function to
//! `CHECKS`. Those checks assume Raft's guarantees. [`check_pictures`] doesn't, and takes any run.

mod claims;
mod console;
mod entries;
mod episodes;
mod facts;
mod forecasts;
mod labels;
mod outcomes;
mod picture;
mod remedies;
mod sitting;
mod tables;
mod visitor;
mod wording;

use std::collections::BTreeSet;

use super::card::Card;
use super::headline::headline;
use super::health::describe_health;
use super::last_action::{LastAction, MAX_STATEMENTS};
use super::{Scene, TriedActions, narrate_run, next, prompt_retry};
use crate::check::CheckedCluster;
use crate::raft::{ServerId, Time};
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
use crate::sim::statement::{Setup, Statement};
use crate::words::language::{Language, Phrase, Slot, phrase};
use entries::Entries;
use facts::{Facts, Record};
use forecasts::Forecast;
use visitor::Visitor;

pub use picture::{check_pictures, play_without_rule};

/// The maximum numbers of characters that fit into the card.
const MAX_TITLE_CHARS: usize = 48;
const MAX_TEXT_CHARS: usize = 120;

/// A check of one moment. It returns what is wrong.
type Check = fn(&Moment) -> Result<(), String>;

/// What is checked after each event, unless the visitor has tampered with Raft's assumptions.
const CHECKS: [Check; 10] = [
    check_sentences,
    check_wordings,
    check_health,
    check_card,
    tables::check_log,
    tables::check_data,
    tables::check_signs,
    labels::check_ring,
    outcomes::check_requests,
    outcomes::check_changes,
];

/// The stage after one event.
struct Moment<'a> {
    facts: Facts<'a>,
    /// The events so far, oldest first.
    events: &'a [Event],
    headline: Phrase,
    verdict: Phrase,
    meaning: Phrase,
    card: Option<Card>,
    /// Whether the card differs from the one before.
    is_card_new: bool,
}

/// A run up to one moment. Going back in time returns to an earlier copy.
#[derive(Clone)]
struct Run {
    checked: CheckedCluster,
    events: Vec<Event>,
    statements: Vec<(Time, Statement)>,
    record: Record,
    entries: Entries,
    /// The server to switch off as soon as its removal is committed.
    leaving: Option<ServerId>,
}

/// A run with everything that was tried and shown so far.
struct Visit<'a> {
    run: Run,
    tried: TriedActions,
    card: Option<Card>,
    /// The forecasts that have been tested since the last statement.
    played: BTreeSet<Forecast>,
    /// The cluster after its first election, before the visitor's first statement.
    untouched: Cluster,
    shown: &'a mut BTreeSet<&'static str>,
}

/// The run as it was at the end of a visit. `diagram::audit` checks the History diagram of this run.
pub struct Played {
    pub(crate) setup: Setup,
    pub(crate) events: Vec<Event>,
}

/// Plays the visit with this seed, and adds the keys of the phrases that it showed to `shown`.
///
/// # Errors
/// If a sentence is false. The message ends with a script that plays the run up to that moment.
pub fn play(seed: u64, shown: &mut BTreeSet<&'static str>) -> Result<Played, String> {
    play_visit(Visitor::new(seed), seed, shown)
}

/// Like [`play`], with a visitor who often adds learners, stops disks, holds messages, and mends rules.
///
/// # Errors
/// If a sentence is false.
pub fn play_with_episodes(seed: u64, shown: &mut BTreeSet<&'static str>) -> Result<Played, String> {
    play_visit(Visitor::new(seed).with_episodes(), seed, shown)
}

/// Like [`play`], with a visitor who takes at least 160 actions.
///
/// # Errors
/// If a sentence is false, or if the sitting lacks a size of the cluster, a high term, a snapshot or a step back in time.
pub fn play_sitting(seed: u64, shown: &mut BTreeSet<&'static str>) -> Result<Played, String> {
    play_visit(Visitor::new(seed).with_sitting(), seed, shown)
}

/// Plays a long sitting without checks and without going back, and calls `watch` after each statement and each event.
///
/// # Errors
/// If the cluster can't be set up.
pub fn watch_sitting(seed: u64, watch: &mut dyn FnMut(&Player)) -> Result<(), String> {
    let mut visitor = Visitor::new(seed).with_sitting();
    let setup = Setup { servers: visitor.choose_size(), seed, ..Setup::default() };
    let mut player = Player::new(setup).map_err(|refused| refused.to_string())?;
    for _ in 0..sitting::SITTING_ACTIONS {
        for _ in 0..visitor.choose_wait() {
            player.step();
            watch(&player);
        }
        for statement in visitor.choose_action(&player.checked().cluster, None).0 {
            if player.act(statement).is_ok() {
                watch(&player);
            }
        }
    }
    Ok(())
}

/// Checks the stage at the playhead of a run that was played elsewhere. The run must begin with empty logs.
///
/// # Errors
/// If a sentence is false.
pub fn check_playhead(played: &Player) -> Result<(), String> {
    let mut player = Player::open(played.recording().clone()).map_err(|refused| refused.to_string())?;
    let mut run = Run::new(player.checked().clone());
    while run.events.len() < played.events().len() && player.step() {
        run.checked = player.checked().clone();
        run.add_events(player.events()[run.events.len()..].to_vec());
    }
    let mut tried = TriedActions::default();
    for act in played.recording().acts.iter().take(played.executed_statement_count()) {
        tried.record(&act.statement);
        run.statements.push((act.at, act.statement.clone()));
    }
    let untouched = run.checked.cluster.clone();
    Visit { run, untouched, tried, card: None, played: BTreeSet::new(), shown: &mut BTreeSet::new() }.check()
}

fn play_visit(mut visitor: Visitor, seed: u64, shown: &mut BTreeSet<&'static str>) -> Result<Played, String> {
    let setup = Setup { servers: visitor.choose_size(), seed, ..Setup::default() };
    let checked = CheckedCluster::new(&setup).map_err(|refused| refused.to_string())?;
    let run = Run::new(checked);
    let untouched = run.checked.cluster.clone();
    let mut visit =
        Visit { run, untouched, tried: TriedActions::default(), card: None, played: BTreeSet::new(), shown };
    visit.play(&mut visitor).map_err(|fault| {
        let Run { statements, checked, .. } = &visit.run;
        let lines: Vec<String> =
            statements.iter().map(|(at, act)| format!("at {}us {act}\n", at.0)).collect();
        format!(
            "{fault}\ncluster {}\nseed {seed}\n{}at {}us",
            setup.servers,
            lines.concat(),
            checked.cluster.now.0
        )
    })?;
    Ok(Played { setup, events: visit.run.events })
}

impl Visit<'_> {
    fn play(&mut self, visitor: &mut Visitor) -> Result<(), String> {
        // All first elections are alike, and later ones are checked.
        while self.run.checked.cluster.highest_applied().0 == 0 {
            let event = self.run.checked.step();
            self.run.add_events(event);
        }
        self.untouched = self.run.checked.cluster.clone();
        for statement in visitor.choose_settings() {
            self.act(statement)?;
        }
        let mut past = self.run.clone();
        for actions in 0.. {
            if visitor.is_done(actions) {
                break;
            }
            if visitor.goes_back() {
                self.run = past.clone();
                self.played.clear();
                self.check()?;
            }
            let (statements, switches_off) =
                visitor.choose_action(&self.run.checked.cluster, self.card.as_ref());
            for statement in statements {
                let was_accepted = self.act(statement.clone())?;
                if let Statement::Remove { server, .. } = statement {
                    self.run.leaving = (was_accepted && switches_off).then_some(server).or(self.run.leaving);
                }
            }
            let wait = visitor.choose_wait();
            for nth in 0..wait {
                self.step()?;
                if nth == wait / 2 {
                    past = self.run.clone();
                }
            }
            self.check_pause()?;
        }
        let sitting = visitor.sitting;
        require(sitting.is_none_or(|it| it.is_complete()), || {
            format!("the sitting didn't get far: {sitting:?}")
        })
    }

    /// Runs a statement, and returns whether the cluster accepted it.
    fn act(&mut self, statement: Statement) -> Result<bool, String> {
        let before = self.run.checked.cluster.clone();
        let Ok(events) = self.run.checked.act(&statement) else { return Ok(false) };
        self.run.add_events(events);
        self.tried.record(&statement);
        self.run.statements.push((before.now, statement));
        self.played.clear();
        remedies::check_what_if(&before, &self.run.checked.cluster, &self.run.events)?;
        self.check().map(|()| true)
    }

    /// Runs one event, and then the statements that the page makes by itself.
    fn step(&mut self) -> Result<(), String> {
        let before = self.run.checked.cluster.clone();
        let Some(event) = self.run.checked.step() else { return Ok(()) };
        if event.cause.is_some() && matches!(event.trigger, Trigger::Act(_)) {
            self.played.clear();
        }
        self.run.add_events([event]);
        remedies::check_what_if(&before, &self.run.checked.cluster, &self.run.events)?;
        self.check()?;
        let Run { checked, record, leaving, .. } = &mut self.run;
        let switch_off = leaving.take_if(|id| record.is_removed(*id)).map(Statement::Kill);
        let is_waiting = checked.cluster.clients.values().any(|client| client.open.is_some());
        let timeout = is_waiting.then(|| prompt_retry(&checked.cluster)).flatten();
        switch_off.into_iter().chain(timeout).try_for_each(|statement| self.act(statement).map(drop))
    }

    fn check(&mut self) -> Result<(), String> {
        let Run { checked, events, statements, record, .. } = &self.run;
        let (cluster, scene) = (&checked.cluster, Scene::of(&checked.cluster));
        // A forecast holds until something else breaks or is mended, by hand or by itself.
        let frozen = cluster.schedule().map(|_| cluster.without_schedule());
        let latest: Vec<_> =
            statements.iter().rev().take(MAX_STATEMENTS).map(|(at, act)| (*at, act)).collect();
        let action = LastAction::find(cluster, &latest, events);
        let card = action.map(|action| Card::of(cluster, &action, &next(cluster, &self.tried)));
        let (verdict, meaning) = describe_health(cluster, &scene);
        let (facts, is_card_new) = (Facts::of(frozen.as_ref().unwrap_or(cluster), record), card != self.card);
        let moment = Moment {
            facts,
            events,
            headline: headline(cluster, &scene),
            verdict,
            meaning,
            card,
            is_card_new,
        };
        if record.is_tampered || cluster.rules.are_modified() {
            tables::check_lost_entries(&moment.facts, || {
                narrate_run(cluster, checked.witness.violations(), events)
            })?;
        } else {
            CHECKS.iter().try_for_each(|check| check(&moment))?;
            picture::check(checked, events, &self.run.entries)?;
            for (forecast, sentence) in forecasts::list(&moment) {
                if self.played.insert(forecast.clone()) {
                    forecasts::check(&moment.facts, &forecast, &sentence)?;
                }
            }
        }
        self.shown.extend(moment.phrases().into_iter().map(|phrase| phrase.name));
        self.card = moment.card;
        Ok(())
    }

    /// Runs the checks that read many events. They run only in the pause between two of the visitor's actions.
    fn check_pause(&self) -> Result<(), String> {
        let Run { checked, events, record, statements, .. } = &self.run;
        let frozen = checked.cluster.without_schedule();
        let (facts, violations) = (Facts::of(&frozen, record), checked.witness.violations());
        remedies::check_answers(&facts, violations, events)?;
        if record.is_tampered || checked.cluster.rules.are_modified() {
            return Ok(());
        }
        remedies::check_short_answer(&facts, violations, events)?;
        if violations.is_empty() && checked.cluster.schedule().is_none() {
            remedies::check_settings(&checked.cluster, events, &self.untouched, statements)?;
        }
        // The health line may report trouble only if some statement has changed a setting or a link's, clock's or
        // disk's behaviour. Cut links alone are no reason.
        let narration = narrate_run(&checked.cluster, &[], events);
        let is_trouble = narration.verdict == phrase!("story.trouble").to_string();
        let is_slowed = |(_, act): &(Time, Statement)| {
            matches!(
                act,
                Statement::Link(..)
                    | Statement::Set(_)
                    | Statement::Clock(..)
                    | Statement::ClockJump { .. }
                    | Statement::Disk(..)
                    | Statement::DiskFault(..)
            )
        };
        require(!is_trouble || statements.iter().any(is_slowed), || {
            format!("nothing is wrong, but: {}", narration.meaning)
        })
    }
}

impl Run {
    fn new(checked: CheckedCluster) -> Run {
        let entries = Entries::at_start(&checked.cluster);
        let record = Record::default();
        Run { checked, entries, events: Vec::new(), statements: Vec::new(), record, leaving: None }
    }

    fn add_events(&mut self, events: impl IntoIterator<Item = Event>) {
        for event in events {
            self.record.add(&self.checked.cluster, &event);
            self.entries.add(&self.checked.cluster, &event);
            self.events.push(event);
        }
    }
}

impl Moment<'_> {
    /// Returns all phrases on the stage, including those inside others.
    fn phrases(&self) -> Vec<&Phrase> {
        let mut phrases = vec![&self.headline, &self.verdict, &self.meaning];
        if let Some(card) = &self.card {
            phrases.extend([&card.title, &card.text, &card.status]);
            phrases.extend(card.line());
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

/// Checks that each sentence names the same servers and numbers in the paper's words as in everyday words, so that both
/// wordings are true.
fn check_wordings(moment: &Moment) -> Result<(), String> {
    let numbers = |text: &str| text.chars().filter(char::is_ascii_digit).collect::<String>();
    moment.phrases().into_iter().filter(|_| moment.is_card_new).try_for_each(|phrase| {
        let [everyday, paper] =
            [false, true].map(|is_paper| Language::english().render_in_words(phrase, is_paper));
        let has_everyday_word =
            phrase.name != "card.did" && ["save", "saving", "receipt"].iter().any(|it| paper.contains(it));
        require(numbers(&everyday) == numbers(&paper) && !has_everyday_word, || {
            format!("{everyday} becomes {paper}")
        })
    })
}

/// Checks that the health line mentions two problems: lost or held messages, and a removed server that can depose a
/// leader. The verdict may name a worse problem instead, such as a stuck cluster.
fn check_health(Moment { facts, verdict, .. }: &Moment) -> Result<(), String> {
    let is_among = |names: &[&str]| names.iter().any(|name| verdict.name.starts_with(name));
    let names_chance = is_among(&["story.stuck", "story.loss", "story.held", "story.lost"]);
    require(names_chance || !facts.is_left_to_chance(), || format!("chance decides, but: {verdict}"))?;
    let is_reported = names_chance || is_among(&["story.disturbs"]);
    require(is_reported || !facts.has_disturber(), || format!("a removed server disturbs: {verdict}"))
}

/// Checks that the card fits, that at most one button is black, and that its buttons work.
fn check_card(moment: &Moment) -> Result<(), String> {
    let Some(card) = moment.card.as_ref().filter(|_| moment.is_card_new) else { return Ok(()) };
    let limits =
        [(&card.title, MAX_TITLE_CHARS), (&card.text, MAX_TEXT_CHARS), (&card.status, MAX_TEXT_CHARS)];
    for (phrase, limit) in limits.into_iter().chain(card.line().map(|line| (line, MAX_TEXT_CHARS))) {
        require(phrase.to_string().chars().count() <= limit, || format!("too long: {phrase}"))?;
    }
    let is_about_write = card.title.name.starts_with("card.write");
    require(card.text.name != "card.rule" || is_about_write, || format!("receipts after: {}", card.title))?;
    let black =
        card.buttons.iter().filter(|button| button.is_primary).count() + usize::from(card.is_your_turn);
    require(black == usize::from(card.has_primary_button()), || format!("{black} black buttons"))?;
    card.buttons.iter().try_for_each(|button| {
        let done = moment.facts.cluster.clone().act(&button.statement);
        done.map_err(|why| format!("\"{}\" is refused: {why}", button.label))
    })
}

fn require(holds: bool, fault: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(fault()) }
}
