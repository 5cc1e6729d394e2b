//! The clients that the visitor has named, as `c2: GET x` does. The page lends their names to no other command.

use std::collections::BTreeSet;

use crate::recording::{Author, Player, Timed};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Statement};

/// The named clients of a recording. It is derived from the recorded lines, so it survives a reload.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NamedClients {
    ids: BTreeSet<ClientId>,
    /// The edition and the length of the recording that was read.
    source: (u32, usize),
}

impl NamedClients {
    /// Returns the named clients of a run. It reads the recording only if that isn't the one of `self`.
    #[must_use]
    pub(crate) fn updated(&self, player: &Player) -> NamedClients {
        if self.source == identify(player) { self.clone() } else { NamedClients::of(player) }
    }

    pub(crate) fn of(player: &Player) -> NamedClients {
        let mut named = NamedClients { ids: BTreeSet::new(), source: identify(player) };
        let mut text = None;
        for act in player.recording().acts.iter() {
            if !act.line.continues {
                text = act.line.text.as_deref();
            }
            named.ids.extend(find_named(act, text));
        }
        named
    }

    /// Reads only the statement that was just appended, so that a long paste or script doesn't take quadratic time.
    /// `self` must have been up to date before that statement.
    pub(crate) fn add_latest(&mut self, player: &Player) {
        let acts = &player.recording().acts;
        let is_appended = acts.len() == self.source.1 + 1 && player.executed_statement_count() == acts.len();
        if let Some(act) = acts.last().filter(|_| is_appended) {
            let first_of_line = acts.iter().rev().find(|act| !act.line.continues);
            self.ids.extend(find_named(act, first_of_line.and_then(|act| act.line.text.as_deref())));
            self.source = identify(player);
        }
    }

    pub(crate) fn contains(&self, id: ClientId) -> bool {
        self.ids.contains(&id)
    }

    /// Iterates over the clients that have no name and no load, without end.
    pub(crate) fn list_lendable<'a>(&'a self, cluster: &'a Cluster) -> impl Iterator<Item = ClientId> + 'a {
        (1..).map(ClientId).filter(|id| !self.contains(*id) && !cluster.loads.contains_key(id))
    }

    /// Like [`NamedClients::list_lendable`], but leaves out those that wait for an answer.
    pub(crate) fn list_idle<'a>(&'a self, cluster: &'a Cluster) -> impl Iterator<Item = ClientId> + 'a {
        self.list_lendable(cluster).filter(|id| cluster.clients.get(id).is_none_or(|it| it.open.is_none()))
    }
}

fn identify(player: &Player) -> (u32, usize) {
    (player.edition(), player.recording().acts.len())
}

/// Returns the client that a statement names, given the text of its line; `None` if the page has chosen it.
fn find_named(act: &Timed, text: Option<&str>) -> Option<ClientId> {
    match (&act.statement, act.line.author) {
        (Statement::Ask { client, .. }, Author::Typed) => {
            text.filter(|it| mentions(it, *client)).map(|_| *client)
        }
        // A script leaves c1 unnamed. A request with a server may be the page's, in a run that was stored without lines.
        (Statement::Ask { client, operation }, Author::Script) => {
            (*client != ClientId(1) && operation.at.is_none()).then_some(*client)
        }
        (Statement::Load { client, load: Some(_) }, Author::Typed) => Some(*client),
        _ => None,
    }
}

/// Returns whether a line has a word such as `c2:`.
pub(crate) fn mentions(text: &str, client: ClientId) -> bool {
    let name = format!("{client}:");
    text.to_lowercase().split([' ', '\t', ';']).any(|word| word.starts_with(&name))
}
