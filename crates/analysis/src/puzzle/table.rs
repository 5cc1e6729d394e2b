//! A table of logs, and Raft's rule for votes. Servers are counted from 0.

/// The limits of a table. They let a set of its prefixes fit into 128 bits.
pub(super) const MAX_SERVERS: usize = 7;
pub(super) const MAX_ENTRIES: usize = 16;
pub(super) const MAX_TERM: usize = 20;

/// The term of each entry, or 0 for a gap. An entry is identified by the log that ends with it.
pub type Log = Vec<usize>;

/// The logs of all servers, within the limits.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    pub logs: Vec<Log>,
    /// The servers that miss the next election.
    pub down: Vec<usize>,
    /// The servers that may have any log. Theirs are empty in `logs`.
    pub unknown: Vec<usize>,
    /// The decisions made in reading it that its author should check.
    pub notes: Vec<String>,
}

/// One term: a majority elects a leader, it appends entries, and each follower copies a prefix of its log.
#[derive(Clone, Debug, PartialEq)]
pub struct Reign {
    pub term: usize,
    pub leader: usize,
    /// The other servers that vote for it.
    pub voters: Vec<usize>,
    pub before: Vec<Log>,
    pub after: Vec<Log>,
}

impl Table {
    pub(super) fn of(logs: Vec<Log>) -> Table {
        Table { logs, ..Table::default() }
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

    /// Returns the table as links hold it: `1,2,down/-/?`.
    pub fn to_link(&self) -> String {
        let row = |(server, log): (usize, &Log)| {
            let word = |term: &usize| if *term == 0 { "_".into() } else { term.to_string() };
            let mut words: Vec<String> = log.iter().map(word).collect();
            words.extend(
                log.is_empty().then(|| if self.unknown.contains(&server) { "?" } else { "-" }.to_string()),
            );
            words.extend(self.down.contains(&server).then(|| "down".to_string()));
            words.join(",")
        };
        self.logs.iter().enumerate().map(row).collect::<Vec<_>>().join("/")
    }
}

impl Reign {
    /// Returns the followers whose logs change.
    pub(super) fn copiers(&self) -> Vec<usize> {
        servers_where(&self.after, |server, log| server != self.leader && *log != self.before[server])
    }
}

/// Returns a server's name: `S1` for 0.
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
