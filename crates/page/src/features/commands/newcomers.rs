//! Puts a server that arrives during a split on one side of the wall.
//!
//! In the simulator all links of a new server work, so it would join the sides. Scripts rely on that. The page therefore
//! records further statements, right after the one that brings the server.

use crate::facts::Connection;
use crate::features::branches;
use crate::features::stage::rewiring;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::raft::ServerId;
use crate::recording::{Author, CommandLine};
use crate::sim::cluster::Cluster;
use crate::sim::schedule::Schedule;
use crate::sim::statement::Statement;
use crate::story::sides::{Side, is_gone, sides};

/// The servers that a statement brings into a split ring, and the side on which they belong.
pub(super) struct Newcomers {
    servers: Vec<ServerId>,
    side: Vec<ServerId>,
}

impl Newcomers {
    /// Looks at a statement that is about to run. Returns `None` if the network isn't split, or if no server arrives.
    pub fn of(cluster: &Cluster, statement: &Statement) -> Option<Newcomers> {
        // A split that heals by itself wouldn't heal the cuts that are made here.
        if cluster.schedule().is_some_and(Schedule::has_cuts) {
            return None;
        }
        let statement = cluster.resolve_leader(statement).ok()?;
        let (named, asked) = match &*statement {
            Statement::Add { server, at, .. } => (vec![*server], *at),
            Statement::Reconfigure { voters, at } => (voters.clone(), *at),
            Statement::Start(server) => (vec![*server], None),
            _ => return None,
        };
        let is_absent = |id: &ServerId| !cluster.machines.contains_key(id) || is_gone(cluster, *id);
        let servers: Vec<ServerId> = named.into_iter().filter(is_absent).collect();
        let first = *servers.first()?;
        let sides = sides(cluster);
        let is_linked = |id: ServerId, to: ServerId| {
            Connection::between(cluster, id.into(), to.into()) != Connection::Cut
        };
        let reaches = |side: &&Side| side.servers.iter().any(|id| !is_absent(id) && is_linked(first, *id));
        // A removed server that is only switched on keeps its links, unless they would join two sides.
        if matches!(*statement, Statement::Start(_)) && sides.iter().filter(reaches).count() < 2 {
            return None;
        }
        let leader = asked.or(cluster.leader());
        let rank = |side: &&Side| (leader.is_some_and(|id| side.servers.contains(&id)), side.has_majority);
        let host = *sides.iter().max_by_key(rank)?.servers.iter().find(|id| !is_absent(id))?;
        let present = sides.into_iter().find(|side| side.servers.contains(&host))?.servers;
        // Other servers that are gone keep the side that their links give them.
        let is_on_side =
            |id: &ServerId| if is_absent(id) { is_linked(host, *id) } else { present.contains(id) };
        Some(Newcomers { servers, side: cluster.machines.keys().copied().filter(is_on_side).collect() })
    }

    /// Changes the newcomers' links, after their statement has run. *Undo* takes both back in one step.
    pub fn place(self, run: &mut Run, role: &Role, cx: &mut Context) {
        let statements =
            rewiring::join_side(&run.timeline.player().checked().cluster, &self.servers, &self.side);
        if !cx.page(run, role).policy().allows_all(&statements) {
            return;
        }
        for statement in statements {
            // The links only change between servers that exist, so the cluster refuses none.
            _ = run.timeline.act(statement, CommandLine { continues: true, ..CommandLine::by(Author::Page) });
        }
        branches::record_playhead(&mut run.branches, &run.timeline);
    }
}
