//! Turns an answer into an ordinary script, whose expectations let the real core confirm it.
//!
//! A run calls its servers S1, S2 and so on, as the core does. No label of a table reaches a script.

use super::Solution;
use super::answers::name_entry;
use super::future::Loss;
use super::past::{Flaw, FlawKind, Past};
use super::table::{Log, Reign, Table, group_by, highest_term, last_term, majority, name};
use crate::script::{self, Script, run::NoObserver};
use crate::words::language::{Phrase, phrase};

/// A run that shows an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Run {
    /// The history from empty logs, or the attempt that fails.
    Past,
    /// This server asks everybody for votes.
    Election(usize),
    /// The loss with this number.
    Loss(usize),
}

/// A part of a run, usually one term.
#[derive(Clone, Debug, PartialEq)]
pub struct Chapter {
    pub title: String,
    pub text: String,
    pub script: String,
}

impl Solution {
    /// Returns the chapters of a run, of which the first is its set-up; `None` if the solution has no such run.
    pub fn chapters(&self, run: Run) -> Option<Vec<Chapter>> {
        let logs = &self.table.logs;
        let empty = || Writer::new(&vec![Log::new(); logs.len()], 0);
        let given = || {
            let mut writer = Writer::new(logs, self.current_term());
            self.table.down.iter().for_each(|server| writer.add(format!("kill {}", name(*server))));
            writer
        };
        match (run, &self.past, &self.safety) {
            (Run::Past, Past::Possible(history), _) => {
                let mut chapters = empty().play(history).end(phrase!("puzzle.run.reached"));
                chapters.last_mut()?.script += "heal\n"; // A wall would split the table.
                Some(chapters)
            }
            (Run::Past, Past::NoVotes(history, failed), _) => Some(empty().play(history).fail(failed)),
            (Run::Past, Past::Flawed(flaw), _) => attempt_flaw(logs, flaw),
            (Run::Election(server), _, Some(_)) => {
                (server < logs.len()).then(|| given().try_election(&self.table, server))
            }
            (Run::Loss(nth), _, Some(safety)) => given().lose(safety.losses.get(nth)?, &self.table.down),
            (Run::Past, Past::Unknown, _) | (Run::Election(_) | Run::Loss(_), _, None) => None,
        }
    }

    /// Returns a run as one script, with a note for each chapter; `None` if the solution has no such run.
    pub fn script(&self, run: Run) -> Option<String> {
        let chapters = self.chapters(run)?;
        let noted = |it: &Chapter| format!("\nnote \"{}: {}\"\n{}", it.title, it.text, it.script);
        Some(chapters[0].script.clone() + &chapters[1..].iter().map(noted).collect::<String>())
    }

    /// Plays a run on the real core.
    ///
    /// # Errors
    /// The first expectation that fails, or the first invariant that breaks.
    pub fn confirm(&self, run: Run) -> Result<(), String> {
        let text = self.script(run).ok_or("there is no such run")?;
        let script = Script::parse(&text).map_err(|errors| format!("its script is invalid: {errors:?}"))?;
        let report = script::run(&script, &mut NoObserver);
        let failures = report.failures.iter().map(|failure| failure.explain("the run"));
        failures.chain(report.violations.iter().map(|it| it.explain("the run"))).next().map_or(Ok(()), Err)
    }
}

/// Returns a run that starts just before the flawed entry would be stored, and shows what the Raft core does instead.
/// All servers except the flaw's `server` and `other` start with empty logs. Returns `None` for `FlawKind::Commands`,
/// because no message of a leader can even try to give one entry two different commands.
fn attempt_flaw(logs: &[Log], &Flaw { kind, server, index, term, other }: &Flaw) -> Option<Vec<Chapter>> {
    let (s, o, mut start) = (name(server), name(other), vec![Log::new(); logs.len()]);
    // Terms may also fall before a gap.
    start[server] = logs[server][..index - 1].chunk_by(|a, b| a <= b).next().unwrap_or_default().to_vec();
    let newest = last_term(&start[server]);
    start[other] = match kind {
        FlawKind::Gap => {
            let next =
                logs[server][index..].iter().find(|term| **term > 0).map_or(1, |term| newest.max(*term));
            [start[server].clone(), vec![next; index + 1 - start[server].len()]].concat()
        }
        FlawKind::TermFalls => Log::new(),
        FlawKind::LogMatching => logs[other][..index].to_vec(),
        FlawKind::TwoLeaders => logs[other].iter().copied().take_while(|it| *it < term).collect(),
        FlawKind::Commands => return None,
    };
    let mut writer =
        Writer::new(&start, if kind == FlawKind::TwoLeaders { term - 1 } else { highest_term(&start) });
    let (title, entry) = (phrase!("puzzle.run.attempt"), name_entry(&start[other]));
    let result = match kind {
        FlawKind::Gap | FlawKind::LogMatching => {
            writer.begin(
                title,
                phrase!("puzzle.run.offers", leader = o, entry = entry.clone(), s = &s).to_string(),
            );
            writer.campaign(other, writer.terms[other] + 1, &writer.everybody());
            writer.copy(other, &[server], &start[other]);
            phrase!("puzzle.run.repaired", s = s, entry = entry)
        }
        FlawKind::TermFalls => {
            writer.begin(
                title,
                phrase!("puzzle.run.late", s = &s, newest = newest, term = term, index = index).to_string(),
            );
            let place = format!("prevLogIndex={} prevLogTerm={newest}", index - 1);
            writer.add(format!("send {o} -> {s} AppendEntries term={term} {place} entries={term}\nrun 10ms"));
            writer.expect_logs(&start);
            phrase!("puzzle.run.too_late", s = s, newest = newest, term = term)
        }
        FlawKind::TwoLeaders => {
            writer.begin(title, phrase!("puzzle.run.rivals", first = &o, s = &s, term = term).to_string());
            writer.add(format!("timeout {o}\ntimeout {s}\nrun 20ms\nexpect {s} role=candidate term={term}"));
            phrase!("puzzle.run.one_vote", s = s, term = term)
        }
        FlawKind::Commands => return None,
    };
    writer.chapters[0].text = phrase!("puzzle.run.before").to_string();
    Some(writer.end(result))
}

/// Writes a script, and tracks what its servers know.
struct Writer {
    chapters: Vec<Chapter>,
    /// Each server's current term.
    terms: Vec<usize>,
    leader: Option<usize>,
}

impl Writer {
    /// Sets up servers that have these logs and are in `term`.
    fn new(logs: &[Log], term: usize) -> Writer {
        let mut writer = Writer { chapters: Vec::new(), terms: vec![term; logs.len()], leader: None };
        let text = if term == 0 { phrase!("puzzle.run.empty") } else { phrase!("puzzle.run.given") };
        writer.begin(phrase!("puzzle.run.start"), text.to_string());
        writer.add(format!(
            "cluster {}\nset timers=off fsync=0ms latency=10ms noop=off max-batch=1",
            logs.len()
        ));
        for (server, log) in logs.iter().enumerate().filter(|_| term > 0) {
            let entries =
                log.iter().zip(1..).map(|(term, index)| format!("\"{term}:{}\"", command(*term, index)));
            writer.add(format!("given {} term={term} log={}", name(server), list(entries)));
        }
        writer.expect_logs(logs);
        writer
    }

    fn play(mut self, history: &[Reign]) -> Writer {
        for reign @ Reign { term, leader, voters, before, after } in history {
            self.begin(name_term(*term), Table::default().describe_reign(reign));
            self.campaign(*leader, *term, voters);
            self.add(format!("expect {} role=leader term={term}", name(*leader)));
            self.connect(&[*leader]);
            (before[*leader].len()..after[*leader].len()).for_each(|length| self.write(*leader, length + 1));
            // Followers with the same log before and after move in step, so they can copy together.
            let partial =
                |server: usize| (after[server] != after[*leader]).then(|| (&before[server], &after[server]));
            group_by(reign.copiers(), partial)
                .iter()
                .for_each(|group| self.copy(*leader, group, &after[group[0]]));
            self.leader = Some(*leader);
            self.expect_logs(after);
        }
        self
    }

    fn fail(mut self, failed: &Reign) -> Vec<Chapter> {
        let text = phrase!("puzzle.run.must_win", s = name(failed.leader), term = failed.term);
        self.begin(name_term(failed.term), text.to_string());
        self.campaign(failed.leader, failed.term, &self.everybody());
        self.add(format!("expect {} role=candidate", name(failed.leader)));
        self.expect_logs(&failed.before);
        self.end(Table::default().describe_refusal(failed))
    }

    fn try_election(mut self, table: &Table, candidate: usize) -> Vec<Chapter> {
        let (voters, needed, s) = (table.votes_for(candidate), majority(&table.logs), name(candidate));
        self.begin(phrase!("puzzle.run.election"), phrase!("puzzle.run.asks", s = &s).to_string());
        self.campaign(candidate, self.terms[candidate] + 1, &self.everybody());
        for server in self.everybody().into_iter().filter(|server| !table.down.contains(server)) {
            self.add(format!(
                "expect {} vote={}",
                name(server),
                if voters.contains(&server) { &s } else { "none" }
            ));
        }
        self.add(format!("expect {s} role={}", if voters.len() >= needed { "leader" } else { "candidate" }));
        self.expect_logs(&table.logs);
        let (n, all) = (voters.len(), table.logs.len());
        self.end(phrase!("puzzle.run.counted", s = s, n = n, all = all, needed = needed))
    }

    /// Elects a leader that lacks an entry, and lets it replace every copy.
    fn lose(mut self, Loss { entry, history }: &Loss, down: &[usize]) -> Option<Vec<Chapter>> {
        let (last, earlier) = history.split_last()?;
        let plain = Table::default();
        if !down.is_empty() {
            let text = phrase!("puzzle.run.restart", who = plain.names(down), n = down.len());
            self.begin(phrase!("puzzle.run.return"), text.to_string());
            down.iter().for_each(|server| self.add(format!("start {}", name(*server))));
        }
        self = self.play(earlier);
        let text =
            phrase!("puzzle.run.lacks", elected = plain.describe_election(last), entry = name_entry(entry));
        self.begin(name_term(last.term), text.to_string());
        self.campaign(last.leader, last.term, &self.everybody());
        let log = last.first_write();
        self.write(last.leader, log.len());
        self.add(format!("run until all log={} within 2s", list(&log)));
        Some(self.end(phrase!("puzzle.run.gone", entry = name_entry(entry))))
    }

    fn end(mut self, text: Phrase) -> Vec<Chapter> {
        self.begin(phrase!("puzzle.run.result"), text.to_string());
        self.add("expect safe".into());
        self.chapters
    }

    /// Restarts the previous leader, and lets `voters` hear a candidate. It reaches `term` by failing alone.
    fn campaign(&mut self, candidate: usize, term: usize, voters: &[usize]) {
        if let Some(leader) = self.leader {
            self.connect(&[leader]);
            self.add(format!("kill {0}\nstart {0}", name(leader)));
        }
        if self.terms[candidate] + 1 < term {
            self.connect(&[candidate]);
        }
        (self.terms[candidate] + 1..term).for_each(|_| self.add(format!("timeout {}", name(candidate))));
        let group = [&[candidate], voters].concat();
        self.connect(&group);
        self.add(format!("timeout {}\nrun 20ms", name(candidate)));
        group.iter().for_each(|server| self.terms[*server] = term);
    }

    /// Lets a leader append the entry at `index`. Its client then gives up, so that it sends nothing again.
    fn write(&mut self, leader: usize, index: usize) {
        let (s, command) = (name(leader), command(self.terms[leader], index));
        self.add(format!("{command} @{s}\nrun until {s} last={index} within 1s"));
        self.add("timeout c1".into());
    }

    /// Runs only until the followers have `log`.
    fn copy(&mut self, leader: usize, followers: &[usize], log: &Log) {
        self.connect(&[&[leader], followers].concat());
        self.add(format!("beat {}", name(leader)));
        for follower in followers {
            self.add(format!("run until {} log={} within 2s", name(*follower), list(log)));
            self.terms[*follower] = self.terms[leader];
        }
    }

    /// Cuts the links between a group and the other servers.
    fn connect(&mut self, group: &[usize]) {
        let (inside, outside): (Vec<_>, Vec<_>) =
            self.everybody().into_iter().partition(|it| group.contains(it));
        let names = |side: Vec<usize>| side.into_iter().map(name).collect::<Vec<_>>().join(" ");
        self.add(if outside.is_empty() {
            "heal".into()
        } else {
            format!("partition {} | {}", names(inside), names(outside))
        });
    }

    fn expect_logs(&mut self, logs: &[Log]) {
        for (server, log) in logs.iter().enumerate() {
            self.add(format!("expect {} log={}", name(server), list(log)));
        }
    }

    fn everybody(&self) -> Vec<usize> {
        (0..self.terms.len()).collect()
    }

    fn begin(&mut self, title: Phrase, text: String) {
        self.chapters.push(Chapter { title: title.to_string(), text, script: String::new() });
    }

    fn add(&mut self, line: String) {
        self.chapters.last_mut().expect("`new` begins a chapter").script += &(line + "\n");
    }
}

fn name_term(term: usize) -> Phrase {
    phrase!("puzzle.run.term", term = term)
}

/// Returns a command that differs for each entry: `SET x b3` at index 3 in term 2.
fn command(term: usize, index: usize) -> String {
    format!("SET x {}{index}", char::from(b'a' + ((term - 1) % 26) as u8))
}

fn list<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let words: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if words.is_empty() { "none".into() } else { words.join(",") }
}
