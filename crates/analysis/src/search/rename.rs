//! Swaps two servers, or two clients, in the steps of a search.

use super::run::SearchStep;
use crate::raft::ServerId;
use crate::sim::parties::Visitor;
use crate::sim::statement::{ClientId, Party, Statement};

/// Two servers or two clients.
#[derive(Clone, Copy)]
pub(super) struct Swap {
    pub a: Party,
    pub b: Party,
}

impl Swap {
    /// Returns the step with `a` and `b` swapped.
    pub(crate) fn apply_to_step(self, search_step: &SearchStep) -> SearchStep {
        match search_step {
            SearchStep::Do(statement) => SearchStep::Do(self.apply_to_statement(statement)),
            SearchStep::Pass(span) => SearchStep::Pass(*span),
        }
    }

    fn apply_to_party(self, party: Party) -> Party {
        match party {
            party if party == self.a => self.b,
            party if party == self.b => self.a,
            party => party,
        }
    }

    fn apply_to_server(self, id: ServerId) -> ServerId {
        match self.apply_to_party(id.into()) {
            Party::Server(id) => id,
            Party::Client(_) => id,
        }
    }

    fn apply_to_client(self, id: ClientId) -> ClientId {
        match self.apply_to_party(id.into()) {
            Party::Client(id) => id,
            Party::Server(_) => id,
        }
    }

    fn apply_to_statement(self, statement: &Statement) -> Statement {
        let mut swapped = statement.clone();
        Visitor {
            server: &mut |id| *id = self.apply_to_server(*id),
            client: &mut |id| *id = self.apply_to_client(*id),
        }
        .statement(&mut swapped);
        if let Statement::Reconfigure { voters, .. } = &mut swapped {
            voters.sort();
        }
        swapped
    }
}
