//! Collects the servers and clients that a line names.

use crate::raft::ServerId;
use crate::script::line::{Claim, Condition, Line};
use crate::sim::real::RealEvent;
use crate::sim::statement::{Given, Party, Statement};

/// The servers and clients that a line names, in order.
#[derive(Default)]
pub struct NamedParties {
    /// Those that must already exist.
    pub needed: Vec<Party>,
    /// Those that the line creates.
    pub new: Vec<Party>,
}

impl NamedParties {
    /// Adds the names in a line.
    pub fn line(&mut self, line: &Line) {
        match line {
            Line::Given(given) => self.given(given),
            Line::Saved(saved) => self.new.push(saved.server.into()),
            Line::Act(statement) => self.statement(statement),
            Line::RunUntil { condition, .. } | Line::Expect(condition) => self.condition(condition),
            Line::At { line: Some(inner), .. } => self.line(inner),
            Line::At { line: None, .. }
            | Line::Case(_)
            | Line::Cluster(_)
            | Line::Seed(_)
            | Line::Run(_)
            | Line::Step(_)
            | Line::Help(_) => {}
        }
    }

    fn given(&mut self, given: &Given) {
        self.servers([given.server]);
        self.servers(given.vote);
    }

    fn statement(&mut self, statement: &Statement) {
        match statement {
            Statement::Add { server, at, .. } => {
                self.new.push((*server).into());
                self.servers(*at);
            }
            Statement::Reconfigure { voters, at } => {
                self.new.extend(voters.iter().map(|id| Party::from(*id)));
                self.servers(*at);
            }
            Statement::Ask { client, operation } => {
                self.new.push((*client).into());
                self.servers(operation.at);
            }
            Statement::Load { client, load: Some(_) } => self.new.push((*client).into()),
            Statement::Load { client, load: None } => self.needed.push((*client).into()),
            Statement::Real(event) => {
                if let RealEvent::Start { server, .. } = **event {
                    self.new.push(server.into());
                } else if let RealEvent::Request { client, .. } = **event {
                    self.new.push(client.into());
                }
            }
            Statement::Timeout(party) => self.needed.push(*party),
            // Elsewhere a client need not exist yet: its link can be cut before its first request.
            other => other.clone().each_server(&mut |id| self.servers([*id])),
        }
    }

    fn condition(&mut self, condition: &Condition) {
        if let Claim::Reply(Some(client), _)
        | Claim::Write(Some(client), _)
        | Claim::Fate(client, _)
        | Claim::Told(client, _) = &condition.claim
        {
            self.needed.push((*client).into());
        }
        condition.claim.clone().each_server(&mut |id| self.servers([*id]));
    }

    fn servers(&mut self, ids: impl IntoIterator<Item = ServerId>) {
        self.needed.extend(ids.into_iter().map(Party::from));
    }
}
