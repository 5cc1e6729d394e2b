//! Puts a solution into words, for the page and the command line.

use super::Solution;
use super::future::{Loss, Safety};
use super::past::{Past, Reason};
use super::runs::Run;
use super::table::{
    Log, Reign, Table, count_shared, group_by, highest_term, last_term, majority, may_vote, name,
    servers_where,
};
use crate::words::join_sentences;
use crate::words::language::{Phrase, Slot, phrase};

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
    pub text: Vec<String>,
    /// What happened in each term.
    pub history: Vec<(usize, String)>,
    /// The runs that show it, each with the label of its button. The first is the most instructive.
    pub runs: Vec<(String, Run)>,
    /// The entry that it is about; `None` if there is none.
    pub marked: Option<Log>,
    /// One for each server, or none at all.
    pub remarks: Vec<Remark>,
    /// A caption, and the log that all servers have after the first run; `None` unless that run loses an entry.
    pub outcome: Option<(String, Log)>,
}

/// A few words beside a server's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Remark {
    pub text: String,
    pub is_stressed: bool,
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
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn answers(&self) -> Vec<Answer> {
        let mut answers = vec![self.explain_past()];
        if let Some(safety) = &self.safety {
            answers.extend([self.explain_elections(), self.explain_safety(safety, true)]);
            if matches!(self.past, Past::Impossible(_)) {
                answers[1..]
                    .iter_mut()
                    .for_each(|it| it.text.insert(0, phrase!("puzzle.anyway").to_string()));
            }
        }
        answers
    }

    pub(super) fn explain_past(&self) -> Answer {
        let term = highest_term(&self.table.logs);
        let (verdict, text, history) = match &self.past {
            Past::Possible(history) if self.needs_later_term() => (
                phrase!("puzzle.happen.later", term = term),
                phrase!("puzzle.happen.later.text", term = term),
                &history[..],
            ),
            Past::Possible(history) if history.is_empty() => {
                (phrase!("puzzle.happen.yes"), phrase!("puzzle.run.empty"), &[][..])
            }
            Past::Possible(history) => {
                (phrase!("puzzle.happen.yes"), phrase!("puzzle.happen.yes.text"), &history[..])
            }
            Past::Impossible(reason) => return self.explain_reason(reason),
            Past::Unknown => {
                (phrase!("puzzle.happen.unknown"), phrase!("puzzle.happen.unknown.text"), &[][..])
            }
        };
        Answer {
            history: history.iter().map(|reign| (reign.term, describe_reign(reign))).collect(),
            runs: Vec::from_iter(
                (!history.is_empty()).then(|| (phrase!("puzzle.watch.happen").to_string(), Run::Past)),
            ),
            ..Answer::new(verdict, text)
        }
    }

    fn explain_reason(&self, reason: &Reason) -> Answer {
        let (text, server, index) = match *reason {
            Reason::Gap { server, index } => {
                (phrase!("puzzle.why.gap", s = name(server), index = index), server, index)
            }
            Reason::TermFalls { server, index } => {
                (phrase!("puzzle.why.falls", s = name(server), index = index), server, index)
            }
            Reason::LogMatching { server, index, other, term } => (
                phrase!("puzzle.why.matching", both = names(&[other, server]), index = index, term = term),
                server,
                index,
            ),
            Reason::TwoLeaders { server, index, other, term } => (
                phrase!("puzzle.why.two_leaders", both = names(&[other, server]), term = term),
                server,
                index,
            ),
            Reason::NoVotes(ref attempt) => return explain_attempt(attempt),
        };
        let marked = Some(self.table.logs[server][..index].to_vec());
        Answer { marked, ..Answer::new(phrase!("puzzle.happen.no"), text) }
    }

    fn explain_elections(&self) -> Answer {
        let (table, winners) = (&self.table, self.table.electable());
        let remark = |server: usize| match (table.votes_for(server).len(), winners.contains(&server)) {
            (0, _) => Remark::new(phrase!("puzzle.remark.down"), false),
            (n, true) => Remark::new(phrase!("puzzle.remark.wins", n = n), true),
            (n, false) => Remark::new(phrase!("puzzle.remark.loses", n = n), false),
        };
        let up = servers_where(&table.logs, |server, _| !table.down.contains(&server));
        Answer {
            runs: up.into_iter().map(|server| (name(server), Run::Election(server))).collect(),
            remarks: (0..table.logs.len()).map(remark).collect(),
            ..Answer::new(describe_winners(&winners), phrase!("puzzle.elect.text", n = majority(&table.logs)))
        }
    }

    /// Explains one server's election, vote by vote.
    pub(super) fn explain_election(&self, candidate: usize) -> Answer {
        let (table, s) = (&self.table, name(candidate));
        let n = table.votes_for(candidate).len();
        let text = phrase!("puzzle.elect.one", s = &s, needed = majority(&table.logs), n = n);
        Answer {
            runs: vec![(phrase!("puzzle.watch.try", s = &s).to_string(), Run::Election(candidate))],
            remarks: remark_votes(table, candidate),
            ..Answer::new(describe_winners(&table.electable()), text)
        }
    }

    /// Explains why the next entry isn't safe. Without one, or without `shows_loss`, explains why the safe ones are.
    pub(super) fn explain_safety(&self, safety: &Safety, shows_loss: bool) -> Answer {
        let (logs, safe) = (&self.table.logs, &safety.safe);
        let mut answer = match safety.losses.first().filter(|_| shows_loss) {
            Some(loss) => self.explain_loss(loss),
            None => self.explain_safe_entries(safe),
        };
        let entries = name_entries(1, safe.len());
        let holder = logs.iter().position(|log| log.starts_with(safe)).unwrap_or(0);
        answer.verdict = match logs.iter().any(|log| count_shared(log, safe) < log.len().min(safe.len())) {
            true => phrase!("puzzle.safe.as_on", entries = entries, s = name(holder)).to_string(),
            false => phrase!("puzzle.safe.verdict", entries = entries).to_string(),
        };
        answer.text.extend(
            safety
                .undecided
                .iter()
                .map(|it| phrase!("puzzle.safe.undecided", entry = name_entry(it)).to_string()),
        );
        let others = safety.losses.iter().enumerate().skip(1).filter(|_| shows_loss);
        answer.runs.extend(others.map(|(nth, loss)| {
            (phrase!("puzzle.watch.other", entry = name_entry(&loss.entry)).to_string(), Run::Loss(nth))
        }));
        answer
    }

    fn explain_loss(&self, Loss { entry, history }: &Loss) -> Answer {
        let (logs, last) = (&self.table.logs, &history[history.len() - 1]);
        let copies = logs.iter().filter(|log| log.starts_with(entry)).count();
        let held = phrase!(
            "puzzle.safe.copies",
            index = entry.len(),
            term = last_term(entry),
            n = copies,
            all = logs.len()
        );
        let (s, voters) = (name(last.leader), names(&last.voters));
        let (text, remarks) = match history.len() {
            1 => (
                phrase!("puzzle.safe.lost", held = held, s = &s, voters = voters),
                remark_votes(&Table::of(logs.clone()), last.leader),
            ),
            _ => (phrase!("puzzle.safe.lost_later", held = held, s = &s, voters = voters), Vec::new()),
        };
        let log = [&last.before[last.leader][..], &[last.term]].concat();
        Answer {
            text: vec![text.to_string()],
            runs: vec![(phrase!("puzzle.watch.lost").to_string(), Run::Loss(0))],
            marked: Some(entry.clone()),
            remarks,
            outcome: Some((phrase!("puzzle.safe.outcome", s = s).to_string(), log)),
            ..Answer::default()
        }
    }

    fn explain_safe_entries(&self, safe: &Log) -> Answer {
        let table = &self.table;
        let lacking = servers_where(&table.logs, |_, log| !log.starts_with(safe));
        let text = match lacking.len() {
            _ if safe.is_empty() => None,
            0 => Some(phrase!("puzzle.safe.everywhere")),
            _ => Some(phrase!(
                "puzzle.safe.no_rival",
                index = safe.len(),
                lacking = names(&lacking),
                needed = majority(&table.logs)
            )),
        };
        let rivals = if lacking.is_empty() { table.electable() } else { lacking };
        let best = rivals
            .into_iter()
            .filter(|it| !table.down.contains(it))
            .rev()
            .max_by_key(|it| table.votes_for(*it).len());
        Answer {
            text: text.iter().map(Phrase::to_string).collect(),
            marked: Some(safe.clone()),
            ..best.map(|server| self.explain_election(server)).unwrap_or_default()
        }
    }
}

impl Answer {
    fn new(verdict: Phrase, text: Phrase) -> Answer {
        Answer { verdict: verdict.to_string(), text: vec![text.to_string()], ..Answer::default() }
    }
}

impl Remark {
    fn new(text: Phrase, is_stressed: bool) -> Remark {
        Remark { text: text.to_string(), is_stressed }
    }
}

fn explain_attempt(attempt: &[Reign]) -> Answer {
    let (failed, earlier) = attempt.split_last().expect("an attempt ends with the election that fails");
    let log = &failed.before[failed.leader];
    let terms: Vec<String> = log.iter().map(usize::to_string).collect();
    let text = match log.is_empty() {
        true => phrase!("puzzle.why.votes_empty", term = failed.term),
        false => phrase!("puzzle.why.votes", term = failed.term, log = terms.join(" ")),
    };
    let history = earlier.iter().map(|reign| (reign.term, describe_reign(reign)));
    Answer {
        history: history.chain([(failed.term, format!("✕ {}", describe_refusal(failed)))]).collect(),
        runs: vec![(phrase!("puzzle.watch.fail").to_string(), Run::Past)],
        marked: Some([&log[..], &[failed.term]].concat()),
        ..Answer::new(phrase!("puzzle.happen.no"), text)
    }
}

fn remark_votes(table: &Table, candidate: usize) -> Vec<Remark> {
    let voters = table.votes_for(candidate);
    let remark = |server: usize| match voters.contains(&server) {
        _ if server == candidate => Remark::new(phrase!("role.candidate"), true),
        true => Remark::new(phrase!("puzzle.remark.votes", s = name(candidate)), false),
        false if table.down.contains(&server) => Remark::new(phrase!("puzzle.remark.down"), false),
        false => Remark::new(phrase!("puzzle.remark.refuses"), false),
    };
    (0..table.logs.len()).map(remark).collect()
}

fn describe_winners(winners: &[usize]) -> Phrase {
    if winners.is_empty() {
        phrase!("puzzle.elect.nobody")
    } else {
        phrase!("puzzle.elect.verdict", winners = names(winners))
    }
}

pub(super) fn describe_election(Reign { leader, voters, .. }: &Reign) -> Phrase {
    match voters.is_empty() {
        true => phrase!("puzzle.elected.alone", s = name(*leader)),
        false => phrase!("puzzle.elected", s = name(*leader), voters = names(voters)),
    }
}

/// Describes a term: its leader, what that wrote, and who copied what.
pub(super) fn describe_reign(reign: &Reign) -> String {
    let Reign { leader, before, after, .. } = reign;
    let (had, has) = (before[*leader].len(), after[*leader].len());
    let mut sentences = vec![describe_election(reign)];
    sentences.extend((has > had).then(|| phrase!("puzzle.writes", entries = name_entries(had + 1, has))));
    let change = |server: usize| {
        let kept = count_shared(&before[server], &after[server]);
        (kept + 1, after[server].len(), kept < before[server].len())
    };
    for group in group_by(reign.copiers(), change) {
        let ((from, to, replaces), n) = (change(group[0]), group.len());
        let who =
            if n > 2 && n + 1 == after.len() { phrase!("puzzle.all_others").into() } else { names(&group) };
        sentences.push(match replaces {
            true => phrase!("puzzle.replaces", who = who, n = n, entries = name_entries(from, to)),
            false => phrase!("puzzle.copies", who = who, n = n, entries = name_entries(from, to)),
        });
    }
    join_sentences(sentences)
}

pub(super) fn describe_refusal(Reign { leader, before, .. }: &Reign) -> Phrase {
    let refusers = servers_where(before, |_, log| !may_vote(log, &before[*leader]));
    phrase!(
        "puzzle.refused",
        s = name(*leader),
        needed = majority(before),
        refusers = names(&refusers),
        n = refusers.len()
    )
}

pub(super) fn names(servers: &[usize]) -> Slot {
    Slot::list(servers.iter().copied().map(name))
}

pub(super) fn name_term(term: usize) -> Phrase {
    phrase!("puzzle.run.term", term = term)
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
