//! Writes the captions of a found run: the missing rule, how the situation arises, the decisive mistake, the harm, and
//! what it leads to. Each caption has one event.

use super::found_run::FoundRun;
use super::harm::{describe_harm, describe_overwrite};
use super::mistake_caption;
use super::network::{Played, describe_delay, describe_drops, find_statement};
use super::reasons::{describe_loss_in_crash, find_other_vote};
use super::steps::{describe_sending, describe_statement, describe_step};
use crate::facts::running_server;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::rules::Rule;
use crate::raft::{Index, ServerId, Term};
use crate::sim::event::{Event, EventDetail};
use crate::sim::statement::{Party, Statement};
use crate::story::inside::decisions::find_actor;
use crate::words::join_sentences;
use crate::words::language::phrase;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Caption {
    /// The number of steps before the caption.
    pub played_steps: usize,
    /// Whether it waits until the network has dropped the messages of the step before.
    pub is_about_drop: bool,
    pub text: String,
}

impl Caption {
    pub fn new(played_steps: usize, text: String) -> Caption {
        Caption { played_steps, is_about_drop: false, text }
    }
}

/// Returns the captions; `None` if the run can't be replayed.
pub(super) fn write(run: &FoundRun, rule: Rule) -> Option<Vec<Caption>> {
    let played = run.replay()?;
    let decisive = run.find_decisive_step(rule)?;
    let mut captions = vec![(Caption::new(0, phrase!("found.opening", rule = rule).to_string()), None)];
    let mut drops = describe_drops(&run.replay_all()?, played.len());
    for step in 0..played.len() {
        let so_far = &played[..=step];
        let is_last = step + 1 == played.len();
        // The steps towards a goal go without saying if it is reached directly after them.
        if let Some(reached) = find_reached_goal(&played[step].0).filter(|_| !is_last && step != decisive) {
            while captions.pop_if(|(_, goal)| *goal == Some(reached)).is_some() {}
        }
        let delay = describe_delay(&played, step);
        let goal = find_served_goal(so_far).filter(|_| delay.is_none());
        let event = describe_restart(so_far).unwrap_or_else(|| describe_step(so_far, step == decisive));
        let text = join_sentences(delay.into_iter().chain([event]));
        if step == decisive {
            captions.push((write_mistake(rule, &played, step, text)?, None));
        } else if !text.is_empty() && !is_last {
            captions.push((Caption::new(step + 1, text), goal));
        }
        if let Some(text) = drops.remove(&step) {
            captions.push((Caption { is_about_drop: true, ..Caption::new(step + 1, text) }, None));
        }
    }
    let mut captions: Vec<Caption> = captions.into_iter().map(|(caption, _)| caption).collect();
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

/// Returns the captions of the steps from `first` on, which overwrite a lost entry. Copying goes without saying by now,
/// unless a server confirms an entry that it doesn't store.
fn write_aftermath(run: &FoundRun, played: &Played, first: usize) -> Option<Vec<Caption>> {
    let is_telling = |detail: &EventDetail| {
        matches!(
            detail,
            EventDetail::Server(
                _,
                Note::Deleted { .. } | Note::Appended { .. } | Note::Accepted { stored: 0, .. }
            ) | EventDetail::Started { .. }
        )
    };
    let mut captions = Vec::new();
    for step in first..played.len() - 1 {
        let text = describe_step(&played[..=step], false);
        if played[step].0.news.iter().any(is_telling) && !text.is_empty() {
            captions.push(Caption::new(step + 1, text));
        }
    }
    captions.push(Caption::new(played.len(), describe_overwrite(run, &played.last()?.1)?.to_string()));
    Some(captions)
}

/// Returns the caption of the decisive step, whose event `text` describes.
fn write_mistake(rule: Rule, played: &Played, step: usize, text: String) -> Option<Caption> {
    let event = &played[step].0;
    let client = event.news.iter().find_map(|detail| {
        if let EventDetail::Closed { client, .. } = detail { Some(Party::from(*client)) } else { None }
    });
    let who =
        find_actor(event).map(Party::from).or(client).or(event.sent().next().map(|packet| packet.from))?;
    let mistake = mistake_caption::write(rule, who)?.to_string();
    // What the server hasn't waited for shows only when the rest has reached the disk.
    let mut later =
        played.iter().enumerate().skip(step + 1).map(|(at, (event, _))| (at, find_statement(event)));
    let last_step = match later.find(|(_, it)| !matches!(it, Some(Statement::Mend(_)))) {
        Some((at, Some(Statement::Sync(id))))
            if who == Party::from(*id) && matches!(rule, Rule::PersistTerm | Rule::PersistVote) =>
        {
            at
        }
        Some(_) | None => step,
    };
    let text = if text.is_empty() { describe_sending(event) } else { Some(text) };
    Some(Caption::new(last_step + 1, join_sentences(text.into_iter().chain([mistake]))))
}

/// Describes a restart with what it has lost; `None` if the last step is no restart.
fn describe_restart(played: &Played) -> Option<String> {
    let ((event, after), earlier) = played.split_last()?;
    let &Statement::Start(s) = find_statement(event)? else { return None };
    let crashed = earlier.iter().rev().find_map(|(_, it)| running_server(&it.cluster, s));
    let loss = crashed
        .zip(running_server(&after.cluster, s))
        .and_then(|(old, new)| describe_loss_in_crash(old, new));
    let restart = phrase!("found.restarts", s = s);
    Some(join_sentences([restart].into_iter().chain(loss).map(|it| it.to_string())))
}

/// Several steps that share one caption.
#[derive(Clone, Copy, PartialEq)]
enum Goal {
    Victory(ServerId, Term),
    Commit(ServerId, Index),
    /// A leader adds the write of this client.
    Entry(Party),
}

/// Returns the goal that the last of the played steps works towards.
fn find_served_goal(played: &Played) -> Option<Goal> {
    let ((event, _), earlier) = played.split_last()?;
    let goal = match find_statement(event) {
        Some(Statement::Ask { client, .. }) => Some(Goal::Entry((*client).into())),
        Some(_) | None => event.notes().find_map(|(server, note)| match *note {
            Note::ElectionStarted { term, .. } => Some(Goal::Victory(server, term)),
            // A second vote in one term never goes without saying.
            Note::VoteGranted { to, term, pre: false }
                if find_other_vote(server, to, term, earlier).is_none() =>
            {
                Some(Goal::Victory(to, term))
            }
            Note::Accepted { leader, last, .. } => Some(Goal::Commit(leader, last)),
            _ => None,
        }),
    };
    goal.filter(|_| find_reached_goal(event).is_none())
}

fn find_reached_goal(event: &Event) -> Option<Goal> {
    event.notes().find_map(|(server, note)| match *note {
        Note::Elected { term } => Some(Goal::Victory(server, term)),
        Note::Committed { index, by: CommittedBy::Majority } => Some(Goal::Commit(server, index)),
        Note::Appended { .. } => Some(Goal::Entry(event.handled.as_ref()?.from)),
        _ => None,
    })
}
