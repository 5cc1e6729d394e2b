//! A table of logs, and Raft's rule for votes. Servers are counted from 0.

use crate::words::language::Slot;

/// The limits of a table. They let a set of its prefixes fit into 128 bits.
pub(super) const MAX_SERVERS: usize = 7;
pub(super) const MAX_ENTRIES: usize = 16;
pub(super) const MAX_TERM: usize = 20;

/// The term of each entry, or 0 for a gap. An entry is identified by the log that ends with it.
pub type Log = Vec<usize>;

/// The logs of all servers, within the limits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub logs: Vec<Log>,
    /// What its author calls the servers; empty if they are S1, S2 and so on.
    pub labels: Vec<String>,
    /// The servers that miss the next election.
    pub down: Vec<usize>,
    /// The servers that may have any log. Theirs are empty in `logs`.
    pub unknown: Vec<usize>,
    /// Two entries with the same index and term but different commands; `None` if there are none. This is all that the
    /// table keeps about commands.
    pub clash: Option<Clash>,
    /// The decisions made in reading it that its author should check.
    pub notes: Vec<String>,
}

/// Two servers that have different commands at an index, in entries of the same term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clash {
    pub server: usize,
    pub other: usize,
    pub index: usize,
}

/// One term: a majority elects a leader, it appends entries, and each follower copies a prefix of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reign {
    pub term: usize,
    pub leader: usize,
    /// The other servers that vote for it.
    pub voters: Vec<usize>,
    pub before: Vec<Log>,
    pub after: Vec<Log>,
}

impl Table {
    pub fn of(logs: Vec<Log>) -> Table {
        Table { logs, ..Table::default() }
    }

    /// Returns a server's label or name. A lone letter or number gets brackets, so that it stands out in a sentence.
    pub fn name(&self, server: usize) -> String {
        match self.labels.get(server) {
            Some(label) if label.len() == 1 && *label == label.to_lowercase() => format!("({label})"),
            Some(label) => label.clone(),
            None => name(server),
        }
    }

    pub(super) fn names(&self, servers: &[usize]) -> Slot {
        Slot::list(servers.iter().map(|server| self.name(*server)))
    }

    /// Returns the number of entries in the longest log.
    pub fn width(&self) -> usize {
        self.logs.iter().map(Vec::len).max().unwrap_or(0)
    }

    /// Returns the servers that can win the next election.
    pub fn electable(&self) -> Vec<usize> {
        servers_where(&self.logs, |server, _| self.votes_for(server).len() >= majority(&self.logs))
    }

    /// Returns the servers that would vote for a candidate, including itself.
    pub(super) fn votes_for(&self, candidate: usize) -> Vec<usize> {
        let are_up = |voter| !self.down.contains(&voter) && !self.down.contains(&candidate);
        servers_where(&self.logs, |voter, log| are_up(voter) && may_vote(log, &self.logs[candidate]))
    }

    /// Returns the next term, in which a candidate gets these votes and no log changes.
    pub(super) fn election_of(&self, leader: usize) -> Reign {
        let voters = self.votes_for(leader).into_iter().filter(|voter| *voter != leader).collect();
        Reign {
            term: highest_term(&self.logs) + 1,
            leader,
            voters,
            before: self.logs.clone(),
            after: self.logs.clone(),
        }
    }

    /// Returns the words with which a server's log is written.
    pub fn words(&self, server: usize) -> Vec<String> {
        let word = |term: &usize| if *term == 0 { "_".into() } else { term.to_string() };
        let mut words: Vec<String> = self.logs[server].iter().map(word).collect();
        // The table doesn't keep the two clashing commands, so they are written as `a` and `b`, as in `2a` and `2b`.
        if let Some(clash) = self.clash.filter(|clash| [clash.other, clash.server].contains(&server)) {
            words[clash.index - 1].push(if server == clash.other { 'a' } else { 'b' });
        }
        if words.is_empty() {
            words.push(if self.unknown.contains(&server) { "?" } else { "-" }.into());
        }
        words.extend(self.down.contains(&server).then(|| "down".into()));
        words
    }

    /// Returns the table as links hold it: `1,2,down/-/?` or `a:1,2/b:1`.
    pub fn to_link(&self) -> String {
        let label = |server: usize| self.labels.get(server).map(|it| it.replace(' ', ",") + ":");
        let row = |server| label(server).unwrap_or_default() + &self.words(server).join(",");
        (0..self.logs.len()).map(row).collect::<Vec<_>>().join("/")
    }
}

impl Reign {
    /// Returns the leader's log after its first write.
    pub(super) fn first_write(&self) -> Log {
        [&self.before[self.leader][..], &[self.term]].concat()
    }

    /// Returns the followers whose logs change.
    pub(super) fn copiers(&self) -> Vec<usize> {
        servers_where(&self.after, |server, log| server != self.leader && *log != self.before[server])
    }
}

/// Returns a server's name in scripts and JSON: `S1` for 0.
pub fn name(server: usize) -> String {
    format!("S{}", server + 1)
}

pub(super) fn last_term(log: &[usize]) -> usize {
    log.last().copied().unwrap_or(0)
}

pub(super) fn highest_term(logs: &[Log]) -> usize {
    logs.iter().flatten().copied().max().unwrap_or(0)
}

/// Returns whether a candidate's log is at least as up to date as a voter's (§5.4.1).
pub(super) fn may_vote(voter: &[usize], candidate: &[usize]) -> bool {
    (last_term(candidate), candidate.len()) >= (last_term(voter), voter.len())
}

pub(super) fn majority(logs: &[Log]) -> usize {
    logs.len() / 2 + 1
}

/// Returns the number of entries with which both logs begin.
pub(super) fn count_shared(a: &[usize], b: &[usize]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

pub(super) fn servers_where(logs: &[Log], test: impl Fn(usize, &Log) -> bool) -> Vec<usize> {
    (0..logs.len()).filter(|server| test(*server, &logs[*server])).collect()
}

/// Groups the servers that have the same key, in the order of their first members.
pub(super) fn group_by<K: PartialEq>(servers: Vec<usize>, key: impl Fn(usize) -> K) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for server in servers {
        match groups.iter_mut().find(|group| key(group[0]) == key(server)) {
            Some(group) => group.push(server),
            None => groups.push(vec![server]),
        }
    }
    groups
}
