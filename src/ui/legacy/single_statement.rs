//! Turns each user action into a single statement. The page uses `action_list` instead, where an action may consist of
//! several statements.

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::UserAction;
use crate::ui::state::run::{action_list, actions};

/// Returns the statement for a user action, or a message that explains why there is none.
pub fn statement(model: &Model, action: UserAction) -> Result<Statement, &'static str> {
    let server =
        model.selected_server().filter(|_| matches!(action, UserAction::Isolate | UserAction::Remove));
    match server.and_then(|id| statement_for_server(&model.frame.cluster, id, action)) {
        Some(statement) => Ok(statement),
        None => actions::statements(model, action).map(|mut all| all.remove(0)),
    }
}

/// Returns the statement that applies an action to a server, or `None` if the server does not exist.
pub fn statement_for_server(cluster: &Cluster, id: ServerId, action: UserAction) -> Option<Statement> {
    let others = cluster.machines.keys().copied().filter(|other| *other != id);
    let statement = match action_list::of_server(cluster, id).into_iter().find(|it| it.key == Some(action)) {
        _ if action == UserAction::Remove => Statement::Remove { server: id, at: None },
        Some(mut listed) if action != UserAction::Isolate => listed.statements.remove(0),
        Some(_) | None => Statement::Partition(vec![vec![id], others.collect()]),
    };
    cluster.machines.contains_key(&id).then_some(statement)
}
