//! Checks that the servers and clients that a line names exist.
//!
//! A client is created by its first request, so only lines about its past need it to exist. `add` and `reconfigure`
//! create the servers that they name.

mod named;

use std::collections::BTreeSet;

use named::NamedParties;

use super::error::{Error, Span};
use super::line::Line;
use super::parse::ask::DEFAULT_CLIENT;
use super::problem::Problem;
use super::text::{self, Word};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Party, Statement};
use crate::words::is_member;

/// The servers and clients that exist.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// The servers, crashed ones too.
    pub servers: BTreeSet<ServerId>,
    /// The known clients.
    pub clients: BTreeSet<ClientId>,
}

impl Names {
    /// Returns the names in a new cluster of this size.
    pub fn of_cluster(servers: u16) -> Names {
        Names { servers: (1..=servers).map(ServerId).collect(), clients: BTreeSet::from([DEFAULT_CLIENT]) }
    }

    /// Returns the names in a running cluster.
    pub fn of(cluster: &Cluster) -> Names {
        // A client with a `load` exists before its first request.
        let clients = cluster.clients.keys().chain(cluster.loads.keys()).copied().chain([DEFAULT_CLIENT]);
        Names { servers: cluster.machines.keys().copied().collect(), clients: clients.collect() }
    }

    /// Returns whether a cluster has every server and client that a line needs. Unlike [`Names::of`], this doesn't visit all
    /// clients.
    pub(super) fn are_all_in(cluster: &Cluster, line: &Line) -> bool {
        let mut named = NamedParties::default();
        named.line(line);
        named.needed.iter().all(|party| match party {
            Party::Server(id) => *id == ServerId::LEADER || cluster.machines.contains_key(id),
            Party::Client(id) => cluster.clients.contains_key(id),
        })
    }

    /// Reports the first unknown name in the line. `source` is the line's text.
    pub fn check(&self, line: &Line, source: &str) -> Result<(), Error> {
        self.check_and_list(line, source, &|| self.clone())
    }

    /// Like [`Names::check`], but the error doesn't list the servers that were removed from the `cluster`.
    pub fn check_in(&self, cluster: &Cluster, line: &Line, source: &str) -> Result<(), Error> {
        self.check_and_list(line, source, &|| {
            let mut members = self.clone();
            members.servers.retain(|id| !cluster.machines.contains_key(id) || is_member(cluster, *id));
            members
        })
    }

    fn check_and_list(&self, line: &Line, source: &str, listed: &dyn Fn() -> Names) -> Result<(), Error> {
        let mut named = NamedParties::default();
        named.line(line);
        let unknown = named.needed.iter().find(|party| !self.has(**party));
        unknown.map_or(Ok(()), |party| {
            Err(Error::new(find_in_line(*party, line, source), listed().describe_unknown(*party))
                .of_content())
        })
    }

    /// Adds the servers and clients that the line creates.
    pub fn learn(&mut self, line: &Line) {
        let mut named = NamedParties::default();
        named.line(line);
        for party in named.new {
            match party {
                Party::Server(ServerId::LEADER) => false,
                Party::Server(id) => self.servers.insert(id),
                Party::Client(id) => self.clients.insert(id),
            };
        }
    }

    fn has(&self, party: Party) -> bool {
        match party {
            // The leader is resolved when the line runs.
            Party::Server(ServerId::LEADER) => true,
            Party::Server(id) => self.servers.contains(&id),
            Party::Client(id) => self.clients.contains(&id),
        }
    }

    fn describe_unknown(&self, party: Party) -> Problem {
        match party {
            Party::Server(id) => {
                let servers: Vec<String> = self.servers.iter().map(ServerId::to_string).collect();
                Problem::UnknownServer {
                    server: id,
                    known: join_as_ranges(servers, |id| self.has_both_neighbours(id)),
                }
            }
            Party::Client(id) => {
                let clients: Vec<String> = self.clients.iter().map(ClientId::to_string).collect();
                format!("unknown client {id} (there are {})", clients.join(", ")).into()
            }
        }
    }

    /// Returns whether both neighbouring numbers exist, so that `…` can replace this server.
    fn has_both_neighbours(&self, index: usize) -> bool {
        let all: Vec<u16> = self.servers.iter().map(|id| id.0).collect();
        let near = index.checked_sub(1).and_then(|before| Some((all.get(before)?, all.get(index + 1)?)));
        near.is_some_and(|(before, after)| before + 2 == *after)
    }
}

/// Joins names, shortening consecutive ones: `S1…S5, S7`.
fn join_as_ranges(names: Vec<String>, in_middle: impl Fn(usize) -> bool) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().enumerate() {
        match in_middle(index) {
            true if !text.ends_with('…') => text.push('…'),
            true => {}
            false if text.is_empty() || text.ends_with('…') => text.push_str(name),
            false => {
                text.push_str(", ");
                text.push_str(name);
            }
        }
    }
    text
}

/// Finds a name in the line, outside quotes: its last occurrence in a store command, and otherwise its first.
fn find_in_line(party: Party, line: &Line, source: &str) -> Span {
    let words = text::words(source).unwrap_or_default();
    let mut spans =
        words.iter().filter(|word| !word.is_quoted()).flat_map(|word| find_in_word(word, &party.to_string()));
    let asks = |line: &Line| matches!(line, Line::Act(Statement::Ask { .. }));
    let is_asked = match line {
        Line::At { line: Some(inner), .. } => asks(inner),
        line => asks(line),
    };
    let found = if is_asked { spans.last() } else { spans.next() };
    found.or(words.first().map(|word| word.span)).unwrap_or(Span { column: 1, length: 1 })
}

/// Finds a whole name within a word: `S2` in `vote=S2` and `S1->S2`, but not in `S21`.
fn find_in_word(word: &Word, name: &str) -> Vec<Span> {
    let text: Vec<char> = word.unquoted_text().unwrap_or_default().to_ascii_lowercase().chars().collect();
    let name: Vec<char> = name.to_ascii_lowercase().chars().collect();
    let is_letter = |neighbour: Option<&char>| neighbour.is_some_and(|c| c.is_alphanumeric());
    let stands_at = |from: usize| {
        let before = from.checked_sub(1).and_then(|before| text.get(before));
        text[from..].starts_with(&name) && !is_letter(before) && !is_letter(text.get(from + name.len()))
    };
    let found = (0..text.len()).filter(|from| stands_at(*from));
    found.map(|from| Span { column: word.span.column + from, length: name.len() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::parse_line;

    fn check(names: &Names, source: &str, expected: Option<(usize, usize, &str)>) {
        let line = parse_line(source).unwrap().unwrap();
        let found = names.check(&line, source).err();
        let found = found.as_ref().map(|error| (error.column, error.length, error.message()));
        assert_eq!(
            found,
            expected.map(|(column, length, message)| (column, length, message.into())),
            "{source}"
        );
    }

    #[test]
    fn an_unknown_server_is_located_in_the_line() {
        let five = Names::of_cluster(5);
        let unknown = "unknown server S9 (this cluster has S1…S5)";
        check(&five, "partition S9 | S1 S2", Some((11, 2, unknown)));
        check(&five, "cut S1->S9", Some((9, 2, unknown)));
        check(&five, "expect S1 next(S9)=1", Some((16, 2, unknown)));
        check(&five, "expect all voters=S1,S9,S2", Some((22, 2, unknown)));
        check(&five, "given S1 vote=s9", Some((15, 2, unknown)));
        check(&five, "SET S9 1 @S9", Some((11, 2, unknown)));
        check(&five, "at 1s GET S9 @S9 local", Some((15, 2, unknown)));
        check(&five, "expect not sent S1 -> S9", Some((23, 2, unknown)));
        check(&five, "send S1 -> S2 RequestVote candidateId=S9", Some((39, 2, unknown)));
        check(&five, "SET S9 1", None);
        check(&five, "add S9", None);
        check(&five, "cut c7 - S1", None);
    }

    #[test]
    fn statements_create_servers_and_clients() {
        let mut names = Names::of_cluster(2);
        check(&names, "kill S4", Some((6, 2, "unknown server S4 (this cluster has S1, S2)")));
        check(&names, "expect c2 reply OK", Some((8, 2, "unknown client c2 (there are c1)")));
        check(&names, "timeout c2", Some((9, 2, "unknown client c2 (there are c1)")));
        check(&names, "timeout c1", None);
        names.learn(&parse_line("add S4").unwrap().unwrap());
        names.learn(&parse_line("at 1s c2: GET x").unwrap().unwrap());
        check(&names, "kill S4", None);
        check(&names, "expect c2 reply OK", None);
        check(&names, "kill S3", Some((6, 2, "unknown server S3 (this cluster has S1, S2, S4)")));
        names.learn(&parse_line("reconfigure S1 S5 S6").unwrap().unwrap());
        check(&names, "kill S3", Some((6, 2, "unknown server S3 (this cluster has S1, S2, S4…S6)")));
    }
}
