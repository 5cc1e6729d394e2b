//! Chooses the client and value for the next write of `x`. The value is derived from the clients' requests at
//! the playhead, so it accounts for the console, automatic clients and seeking.

use crate::base::selection::Selection;
use crate::features::lessons::requests::task_write;
use crate::model::page::RunPage;
use crate::sim::client::Client;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::number_for_x;

/// Number of a client's latest operations that are searched for values of `x`.
const MAX_SCANNED_OPERATIONS: usize = 32;

/// A request that sets `x` to the next number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextSetCommand {
    /// The selected client, or else the first one.
    pub client: ClientId,
    /// The value of a lesson's task, or else one more than the largest recently requested value.
    pub value: u64,
    /// Whether the request will be queued after the client's current operation.
    pub waits: bool,
}

impl NextSetCommand {
    /// The first request of a run.
    pub const FIRST: NextSetCommand = NextSetCommand { client: ClientId(1), value: 1, waits: false };

    /// Returns the next request at the playhead.
    pub fn of(page: &RunPage) -> NextSetCommand {
        let clients = &page.run.timeline.frame().cluster.clients;
        let client = match page.run.selection {
            Some(Selection::Client(id)) => id,
            _ => NextSetCommand::FIRST.client,
        };
        let latest = clients.values().filter_map(largest_recent_value).max().unwrap_or(0);
        let waits = clients.get(&client).is_some_and(|client| client.open.is_some());
        let wanted = page
            .lesson()
            .and_then(|lesson| task_write(lesson))
            .and_then(|(_, command)| number_for_x(&command));
        NextSetCommand { client, value: wanted.unwrap_or(latest.saturating_add(1)), waits }
    }

    pub fn statement(self) -> Statement {
        let value = self.value.to_string().into_bytes();
        let command = Command::Set { key: b"x".to_vec(), value, ttl: None };
        let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
        Statement::Ask { client: self.client, operation }
    }
}

/// Returns the largest value that the client recently tried to write to `x`.
fn largest_recent_value(client: &Client) -> Option<u64> {
    let closed = client.closed.iter().rev().take(MAX_SCANNED_OPERATIONS).map(|call| &call.operation);
    let waiting = client.waiting.iter().rev().take(MAX_SCANNED_OPERATIONS);
    let all = closed.chain(waiting).chain(client.open.as_ref().map(|call| &call.operation));
    all.filter_map(|operation| number_for_x(&operation.command)).max()
}
