//! Puts a solution into words, for the page and the command line.

use super::Solution;
use super::future::{Loss, Safety};
use super::past::{Flaw, FlawKind, Past};
use super::runs::Run;
use super::table::{
    Log, Reign, Table, count_shared, group_by, highest_term, last_term, majority, may_vote, servers_where,
};
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};

/// One of the three questions about a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    Happen,
    Elect,
    Safe,
}

/// An answer with its reasons.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    pub verdict: String,
    /// The reasons, a paragraph each.
    pub text: Vec<Phrase>,
    /// What happened in each term.
    pub history: Vec<(usize, String)>,
    /// The runs that show it, each with the label of its button. The first is the most instructive.
    pub runs: Vec<(String, Run)>,
    /// The entry that it is about; `None` if there is none.
    pub marked: Option<Log>,
    /// A few words beside each server's log, and whether they are stressed. Empty if there are none.
    pub remarks: Vec<(Phrase, bool)>,
    /// A caption, and the log that all servers have after the first run; `None` unless that run loses an entry.
    pub outcome: Option<(Phrase, Log)>,
}

impl Question {
    pub const ALL: [Question; 3] = [Question::Happen, Question::Elect, Question::Safe];

    pub fn text(self) -> &'static str {
        match self {
            Question::Happen => phrase!("puzzle.happen").text(),
            Question::Elect => phrase!("puzzle.elect").text(),
            Question::Safe => phrase!("puzzle.safe").text(),
        }
    }
}

impl Solution {
    /// Returns the answers in the order of [`Question::ALL`]; only the first if the others aren't known.
    pub fn answers(&self) -> Vec<Answer> {
        let mut answers = vec![self.explain_past()];
        if let Some(safety) = &self.safety {
            answers.extend([self.table.explain_elections(), self.table.explain_safety(safety, true)]);
            if matches!(self.past, Past::NoVotes(..)) {
                answers[1..].iter_mut().for_each(|it| it.text.insert(0, phrase!("puzzle.anyway")));
            }
        }
        answers
    }

    pub(super) fn explain_past(&self) -> Answer {
        let (table, term) = (&self.table, highest_term(&self.table.logs));
        let mut answer = Answer::default();
        let describe = |reign: &Reign| (reign.term, table.describe_reign(reign));
        let (verdict, label) = match &self.past {
            Past::Possible(history) => {
                answer.history = history.iter().map(describe).collect();
                let label = (!history.is_empty()).then(|| phrase!("puzzle.watch.happen"));
                if self.needs_later_term() {
                    answer.text.extend(self.failed_in_time.as_ref().map(describe_blame));
                    answer.text.push(phrase!("puzzle.happen.later.text", term = term));
                    (phrase!("puzzle.happen.later", term = term), label)
                } else {
                    let text = label.as_ref().map(|_| phrase!("puzzle.happen.yes.text"));
                    answer.text.push(text.unwrap_or(phrase!("puzzle.run.empty")));
                    (phrase!("puzzle.happen.yes"), label)
                }
            }
            Past::Flawed(flaw) => {
                answer.text.push(table.describe_flaw(flaw));
                answer.marked = Some(table.logs[flaw.server][..flaw.index].to_vec());
                let has_run = flaw.kind != FlawKind::Commands;
                (phrase!("puzzle.happen.no"), has_run.then(|| phrase!("puzzle.watch.fail")))
            }
            Past::NoVotes(earlier, failed) => {
                let refusal = (failed.term, format!("✕ {}", table.describe_refusal(failed)));
                answer.text = vec![describe_blame(failed), phrase!("puzzle.why.attempt")];
                answer.history = earlier.iter().map(describe).chain([refusal]).collect();
                answer.marked = Some(failed.first_write());
                (phrase!("puzzle.happen.no"), Some(phrase!("puzzle.watch.fail")))
            }
            Past::Unknown => {
                answer.text.push(phrase!("puzzle.happen.unknown.text"));
                (phrase!("puzzle.happen.unknown"), None)
            }
        };
        answer.runs.extend(label.map(|label| (label.to_string(), Run::Past)));
        Answer { verdict: verdict.to_string(), ..answer }
    }
}

impl Table {
    fn describe_flaw(&self, &Flaw { kind, server, index, other, term }: &Flaw) -> Phrase {
        let (s, both) = (self.name(server), self.names(&[other, server]));
        match kind {
            FlawKind::Gap => phrase!("puzzle.why.gap", s = s, index = index),
            FlawKind::TermFalls => phrase!("puzzle.why.falls", s = s, index = index),
            FlawKind::LogMatching => {
                let first = count_shared(&self.logs[server], &self.logs[other]) + 1;
                phrase!("puzzle.why.matching", both = both, index = index, term = term, first = first)
            }
            FlawKind::TwoLeaders => phrase!("puzzle.why.two_leaders", both = both, term = term),
            FlawKind::Commands => phrase!("puzzle.why.commands", both = both, index = index, term = term),
        }
    }

    fn explain_elections(&self) -> Answer {
        let winners = self.electable();
        let remark = |server: usize| match (self.votes_for(server).len(), winners.contains(&server)) {
            (0, _) => (phrase!("puzzle.remark.down"), false),
            (n, true) => (phrase!("puzzle.remark.wins", n = n), true),
            (n, false) => (phrase!("puzzle.remark.loses", n = n), false),
        };
        let verdict = match winners.is_empty() {
            true => phrase!("puzzle.elect.nobody"),
            false => phrase!("puzzle.elect.verdict", winners = self.names(&winners)),
        };
        let up = servers_where(&self.logs, |server, _| !self.down.contains(&server));
        Answer {
            verdict: verdict.to_string(),
            text: vec![phrase!("puzzle.elect.text", n = majority(&self.logs))],
            runs: up.into_iter().map(|server| (self.name(server), Run::Election(server))).collect(),
            remarks: (0..self.logs.len()).map(remark).collect(),
            ..Answer::default()
        }
    }

    /// Explains why each candidate wins or loses, and the first one's election vote by vote.
    pub(super) fn explain_candidates(&self, candidates: &[usize]) -> Answer {
        let mut answer = self.explain_elections();
        let describe = |&candidate: &usize| {
            let reign = self.election_of(candidate);
            match self.electable().contains(&candidate) {
                true => {
                    phrase!("puzzle.elect.wins", s = self.name(candidate), voters = self.names(&reign.voters))
                }
                false => self.describe_refusal(&reign),
            }
        };
        let run =
            |&it: &usize| (phrase!("puzzle.watch.try", s = self.name(it)).to_string(), Run::Election(it));
        answer.text.splice(..0, candidates.iter().map(describe));
        answer.runs = candidates.iter().map(run).collect();
        answer.remarks = candidates.first().map(|it| self.remark_votes(*it)).unwrap_or_default();
        answer
    }

    fn remark_votes(&self, candidate: usize) -> Vec<(Phrase, bool)> {
        let (voters, term) = (self.votes_for(candidate), last_term(&self.logs[candidate]));
        let remark = |server: usize| match voters.contains(&server) {
            _ if server == candidate => phrase!("role.candidate"),
            true => phrase!("puzzle.remark.votes", s = self.name(candidate)),
            false if self.down.contains(&server) => phrase!("puzzle.remark.down"),
            false if last_term(&self.logs[server]) > term => phrase!("puzzle.remark.later"),
            false => phrase!("puzzle.remark.longer"),
        };
        (0..self.logs.len()).map(|server| (remark(server), server == candidate)).collect()
    }

    /// Explains why the safe entries are safe and, with `shows_loss`, why the next one isn't.
    pub(super) fn explain_safety(&self, safety: &Safety, shows_loss: bool) -> Answer {
        let (logs, safe, entries) = (&self.logs, &safety.safe, name_entries(1, safety.safe.len()));
        let lacking = servers_where(logs, |_, log| !log.starts_with(safe));
        let losses = if shows_loss { &safety.losses[..] } else { &[] };
        let mut answer = losses.first().map(|loss| self.explain_loss(loss)).unwrap_or_else(|| {
            // The best rival fails to win. If there is none, the weakest winner keeps the entries.
            let votes = |server: &usize| self.votes_for(*server).len();
            let rival = lacking.iter().copied().filter(|it| votes(it) > 0).rev().max_by_key(votes);
            let candidate = rival.or(self.electable().into_iter().min_by_key(votes));
            Answer {
                text: Vec::new(),
                marked: Some(safe.clone()),
                ..self.explain_candidates(candidate.as_slice())
            }
        });
        let (rivals, needed) = (self.names(&lacking), majority(logs));
        let reason = match lacking.len() {
            0 => phrase!("puzzle.safe.everywhere", entries = entries.clone()),
            n => {
                phrase!("puzzle.safe.no_rival", index = safe.len(), lacking = rivals, needed = needed, n = n)
            }
        };
        answer.text.splice(..0, (!safe.is_empty()).then_some(reason));
        answer.text.extend(
            safety.undecided.iter().map(|it| phrase!("puzzle.safe.undecided", entry = name_entry(it))),
        );
        answer.runs.extend(losses.iter().enumerate().skip(1).map(|(nth, loss)| {
            (phrase!("puzzle.watch.other", entry = name_entry(&loss.entry)).to_string(), Run::Loss(nth))
        }));
        let holder = logs.iter().position(|log| log.starts_with(safe)).unwrap_or(0);
        let verdict = match logs.iter().any(|log| count_shared(log, safe) < log.len().min(safe.len())) {
            true => phrase!("puzzle.safe.as_on", entries = entries, s = self.name(holder)),
            false => phrase!("puzzle.safe.verdict", entries = entries),
        };
        Answer { verdict: verdict.to_string(), ..answer }
    }

    fn explain_loss(&self, Loss { entry, history }: &Loss) -> Answer {
        let (last, all) = (&history[history.len() - 1], self.logs.len());
        let n = self.logs.iter().filter(|log| log.starts_with(entry)).count();
        let held =
            phrase!("puzzle.safe.copies", index = entry.len(), term = last_term(entry), n = n, all = all);
        let (s, voters) = (self.name(last.leader), self.names(&last.voters));
        let mut text = match history.len() {
            1 => phrase!("puzzle.safe.lost", held = held, s = &s, voters = voters),
            _ => phrase!("puzzle.safe.lost_later", held = held, s = &s, voters = voters),
        };
        let mut needed = self.down.clone();
        needed.retain(|server| history.iter().any(|it| it.leader == *server || it.voters.contains(server)));
        if !needed.is_empty() {
            text = phrase!("puzzle.safe.restart", loss = text, who = self.names(&needed), n = needed.len());
        }
        let restarted = Table { down: Vec::new(), ..self.clone() };
        Answer {
            text: vec![text],
            runs: vec![(phrase!("puzzle.watch.lost").to_string(), Run::Loss(0))],
            marked: Some(entry.clone()),
            remarks: if history.len() == 1 { restarted.remark_votes(last.leader) } else { Vec::new() },
            outcome: Some((phrase!("puzzle.safe.outcome", s = s), last.first_write())),
            ..Answer::default()
        }
    }

    pub(super) fn describe_election(&self, Reign { leader, voters, .. }: &Reign) -> Phrase {
        phrase!("puzzle.elected", s = self.name(*leader), voters = self.names(voters))
    }

    /// Describes a term: its leader, what that wrote, and who copied what.
    pub(super) fn describe_reign(&self, reign: &Reign) -> String {
        let Reign { leader, before, after, .. } = reign;
        let (had, has) = (before[*leader].len(), after[*leader].len());
        let mut sentences = vec![self.describe_election(reign)];
        sentences.extend((has > had).then(|| phrase!("puzzle.writes", entries = name_entries(had + 1, has))));
        let change = |server: usize| {
            let kept = count_shared(&before[server], &after[server]);
            (name_entries(kept + 1, after[server].len()), kept < before[server].len())
        };
        for group in group_by(reign.copiers(), change) {
            let ((entries, replaces), n) = (change(group[0]), group.len());
            let is_all = n > 2 && n + 1 == after.len();
            let who = if is_all { phrase!("puzzle.all_others").into() } else { self.names(&group) };
            sentences.push(match replaces {
                true => phrase!("puzzle.replaces", who = who, n = n, entries = entries),
                false => phrase!("puzzle.copies", who = who, n = n, entries = entries),
            });
        }
        join_sentences(sentences)
    }

    pub(super) fn describe_refusal(&self, Reign { leader, before, .. }: &Reign) -> Phrase {
        let refusers = servers_where(before, |_, log| !may_vote(log, &before[*leader]));
        let (s, n) = (self.name(*leader), refusers.len());
        phrase!("puzzle.refused", s = s, needed = majority(before), refusers = self.names(&refusers), n = n)
    }
}

/// Says why no history gets past an election.
fn describe_blame(failed: &Reign) -> Phrase {
    let terms: Vec<String> = failed.before[failed.leader].iter().map(usize::to_string).collect();
    match terms.is_empty() {
        true => phrase!("puzzle.why.votes_empty", term = failed.term),
        false => phrase!("puzzle.why.votes", term = failed.term, log = terms.join(" ")),
    }
}

pub(super) fn name_entry(entry: &[usize]) -> Phrase {
    phrase!("puzzle.entry", index = entry.len(), term = last_term(entry))
}

pub(super) fn name_entries(from: usize, to: usize) -> Phrase {
    match (to + 1).saturating_sub(from) {
        0 => phrase!("puzzle.entries.none"),
        1 => phrase!("entry", index = from),
        2 => phrase!("puzzle.entries.two", from = from, to = to),
        _ => phrase!("entries", from = from, to = to),
    }
}
