//! Writes the captions of a found run: the missing rule, how the situation arises, the decisive mistake, the harm, and
//! what it leads to.

use super::found_run::FoundRun;
use super::harm::{describe_harm, describe_overwrite};
use super::mistakes::describe_mistake;
use super::network::{describe_delay, describe_drops};
use crate::check::CheckedCluster;
use crate::facts::SavedEntries;
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::statement::{Party, Statement};
use crate::story::inside::decisions::find_actor;
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{self, count_letters, join_sentences};

/// The length up to which the sentences of several steps share one caption.
const MAX_SHARED_LETTERS: usize = 160;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Caption {
    /// The number of steps before the caption.
    pub played_steps: usize,
    pub text: String,
}

impl Caption {
    fn new(played_steps: usize, text: String) -> Caption {
        Caption { played_steps, text }
    }
}

/// Returns the captions in order; `None` if the run can't be replayed.
pub(super) fn write(run: &FoundRun, rule: Rule) -> Option<Vec<Caption>> {
    let played = run.replay()?;
    let decisive = run.find_decisive_step(rule)?;
    let mut captions = vec![Caption::new(0, phrase!("found.opening", rule = rule).to_string())];
    let mut untold: Vec<(Caption, Option<Goal>)> = Vec::new();
    let mut drops = describe_drops(&run.replay_all()?, played.len());
    for (step, (event, after)) in played.iter().enumerate() {
        let is_last = step + 1 == played.len();
        // Votes and copies go without saying if the victory or the commit follows them directly.
        if let Some(reached) = find_reached_goal(event).filter(|_| !is_last && step != decisive) {
            while untold.pop_if(|(_, goal)| *goal == Some(reached)).is_some() {}
        }
        let delay = describe_delay(&played, step);
        let goal = find_served_goal(event).filter(|_| delay.is_none());
        let text =
            join_sentences(delay.into_iter().chain([describe_step(event, &after.cluster, step == decisive)]));
        if step == decisive {
            captions.extend(join_short(untold.drain(..).map(|(caption, _)| caption)));
            let both = [Caption::new(step + 1, text), write_mistake(rule, step, event)?];
            captions.extend(join_short(both.into_iter().filter(|caption| !caption.text.is_empty())));
        } else if !text.is_empty() && !is_last {
            untold.push((Caption::new(step + 1, text), goal));
        }
        untold.extend(drops.remove(&step).map(|text| (Caption::new(step + 1, text), None)));
    }
    captions.extend(join_short(untold.into_iter().map(|(caption, _)| caption)));
    let cause = describe_statement(&played.last()?.0)
        .or_else(|| describe_delay(&played, played.len() - 1))
        .filter(|_| decisive + 1 < played.len());
    let harm = describe_harm(rule, run, &played)?;
    captions.push(Caption::new(played.len(), join_sentences(cause.into_iter().chain([harm]))));
    if !run.aftermath.is_empty() {
        captions.extend(write_aftermath(run, &run.replay_all()?, played.len())?);
    }
    Some(captions)
}

/// Returns the captions of the steps from `first` on, which overwrite a lost entry. Copying goes without saying by now.
fn write_aftermath(run: &FoundRun, played: &[(Event, CheckedCluster)], first: usize) -> Option<Vec<Caption>> {
    let is_telling = |detail: &EventDetail| {
        matches!(
            detail,
            EventDetail::Server(_, Note::Deleted { .. } | Note::Appended { .. })
                | EventDetail::Started { .. }
        )
    };
    let mut told = Vec::new();
    for (step, (event, after)) in played.iter().enumerate().take(played.len() - 1).skip(first) {
        if event.news.iter().any(is_telling) {
            told.push(Caption::new(step + 1, describe_step(event, &after.cluster, false)));
        }
    }
    let mut captions = join_short(told.into_iter());
    captions.push(Caption::new(played.len(), describe_overwrite(run, &played.last()?.1)?.to_string()));
    Some(captions)
}

fn write_mistake(rule: Rule, step: usize, event: &Event) -> Option<Caption> {
    let client = event.news.iter().find_map(|detail| {
        if let EventDetail::Closed { client, .. } = detail { Some(Party::from(*client)) } else { None }
    });
    let who =
        find_actor(event).map(Party::from).or(client).or(event.sent().next().map(|packet| packet.from))?;
    Some(Caption::new(step + 1, phrase!("found.mistake", mistake = describe_mistake(rule, who)?).to_string()))
}

/// Joins neighbouring captions as long as they stay short. A joined caption comes after the last of its steps.
fn join_short(captions: impl Iterator<Item = Caption>) -> Vec<Caption> {
    let mut joined: Vec<Caption> = Vec::new();
    for mut caption in captions {
        let letters = count_letters(&caption.text);
        if let Some(last) = joined.pop_if(|last| count_letters(&last.text) + letters <= MAX_SHARED_LETTERS) {
            caption.text = join_sentences([last.text, caption.text]);
        }
        joined.push(caption);
    }
    joined
}

/// What a candidate or a leader achieves in several steps.
#[derive(Clone, Copy, PartialEq)]
enum Goal {
    Victory(ServerId, Term),
    Commit(ServerId, Index),
}

fn find_served_goal(event: &Event) -> Option<Goal> {
    let goal = event.notes().find_map(|(server, note)| match *note {
        Note::ElectionStarted { term, .. } => Some(Goal::Victory(server, term)),
        Note::VoteGranted { to, term, pre: false } => Some(Goal::Victory(to, term)),
        Note::Accepted { leader, last, .. } => Some(Goal::Commit(leader, last)),
        _ => None,
    });
    goal.filter(|_| find_reached_goal(event).is_none())
}

fn find_reached_goal(event: &Event) -> Option<Goal> {
    event.notes().find_map(|(server, note)| match *note {
        Note::Elected { term } => Some(Goal::Victory(server, term)),
        Note::Committed { index, by: CommittedBy::Majority } => Some(Goal::Commit(server, index)),
        _ => None,
    })
}

/// Describes what a step changes; empty if it changes nothing that the story needs.
fn describe_step(event: &Event, after: &Cluster, is_decisive: bool) -> String {
    let effects = event.news.iter().filter_map(|detail| match detail {
        EventDetail::Server(_, Note::ElectionStarted { .. }) if find_reached_goal(event).is_some() => None,
        // A follower's commit belongs to the mistake only if it is wrong.
        EventDetail::Server(id, Note::Committed { index, by: CommittedBy::Leader(_) })
            if !is_decisive || SavedEntries::of(after).is_saved_in(after.machines[id].log(), *index) =>
        {
            None
        }
        EventDetail::Server(
            _,
            Note::Compacted { .. } | Note::SnapshotInstalled { .. } | Note::TransferStarted { .. },
        )
        | EventDetail::Closed { outcome: Outcome::Answered(_), .. } => Some(words::sentence(detail).text),
        EventDetail::Server(server, note) => describe_note(*server, note, after),
        _ => None,
    });
    join_sentences(describe_statement(event).into_iter().chain(effects))
}

fn describe_statement(event: &Event) -> Option<String> {
    let Trigger::Act(statement) = &event.trigger else { return None };
    let phrase = match &**statement {
        Statement::Kill(server) => phrase!("found.crashes", s = *server),
        Statement::Start(server) => phrase!("found.restarts", s = *server),
        Statement::Duplicate(_) => phrase!("found.duplicate", s = event.handled.as_ref()?.from),
        Statement::Timeout(client @ Party::Client(_)) if event.sent().next().is_some() => {
            phrase!("found.retries", c = *client)
        }
        Statement::Ask { .. } | Statement::Wipe(_) => return Some(words::act(statement).text),
        _ => return None,
    };
    Some(phrase.to_string())
}

/// Describes a note without its reason. The usual sentences give reasons, such as "a majority holds it", which may be false while
/// a rule is off.
fn describe_note(s: ServerId, note: &Note, after: &Cluster) -> Option<String> {
    let phrase = match *note {
        Note::ElectionStarted { term, .. } => phrase!("found.campaigns", s = s, term = term),
        Note::VoteGranted { to, term, pre: false } if to != s => {
            phrase!("vote.granted", s = s, to = to, term = term)
        }
        Note::Elected { term } => phrase!("found.elected", s = s, term = term),
        Note::Appended { index, .. } => match &after.machines.get(&s)?.log().get(index)?.payload {
            Payload::Noop => phrase!("found.appends.empty", index = index),
            payload @ Payload::Command(_) => {
                phrase!("found.appends", s = s, index = index, what = words::payload(payload))
            }
            Payload::Configuration(members) => describe_members(s, index, members),
        },
        Note::Accepted { leader, last, end, stored: 1.., .. } if end < last => {
            phrase!("found.copies.misplaced", s = s, leader = leader, index = last, place = end)
        }
        Note::Accepted { leader, last, stored: 1.., .. } => {
            phrase!("found.copies", s = s, leader = leader, index = last)
        }
        Note::Deleted { from, .. } => phrase!("found.deletes", s = s, index = from),
        Note::Committed { index, by: CommittedBy::Majority | CommittedBy::Leader(_) } => {
            phrase!("found.commits", s = s, index = index)
        }
        _ => return None,
    };
    Some(phrase.to_string())
}

fn describe_members(s: ServerId, index: Index, members: &Configuration) -> Phrase {
    let voters = Slot::list(&members.voters);
    if members.is_joint() {
        phrase!("found.appends.joint", s = s, index = index, voters = voters)
    } else if members.learners.is_empty() {
        phrase!("found.appends.voters", s = s, index = index, voters = voters)
    } else {
        let learners = Slot::list(&members.learners);
        phrase!("found.appends.learners", s = s, index = index, voters = voters, learners = learners)
    }
}
