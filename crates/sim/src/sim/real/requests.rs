//! The requests of real clients, which choose their own numbers and retry by themselves.

use std::sync::Arc;

use crate::host::{Action, Answer, Host, HostContext, ReadPath};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::event::Outcome;
use crate::sim::packet::{Body, ClientRequest};
use crate::sim::settings::Settings;
use crate::sim::statement::{ClientId, Operation};
use crate::store::Command;

/// Gives a request to a real server, or to its replay.
///
/// Keys expire in log time, which stands still while nobody writes. So a read goes through the log if it would
/// otherwise see a key that is overdue, or report a time to live that is too long. A local read goes by the server's
/// own clock instead. With log format 1 only the leader's plain reads do this, as old journals expect.
pub fn serve(host: &mut Host, request: &ClientRequest, settings: &Settings, call: &mut HostContext) {
    let (Operation { command, revision, .. }, store, now) = (&*request.operation, &host.store, call.now.0);
    let has_format_2 = store.disks().is_some();
    let needs_time = matches!(command, Command::Ttl { .. })
        || has_format_2 && command.reads_time()
        || store.next_deadline().is_some_and(|deadline| deadline <= now);
    let reads_present =
        || command.reads_only() && revision.is_none() && !matches!(command, Command::History { .. });
    let path = match request.read_path(settings.reads) {
        ReadPath::Leader if needs_time => ReadPath::Log,
        ReadPath::Follower if needs_time && has_format_2 && host.server.is_leader() => ReadPath::Log,
        ReadPath::Local if has_format_2 && reads_present() && store.is_outdated(command, now) => {
            let (client, sequence) = (request.client_id.0, request.sequence_num);
            let answer = Answer::Done(store.read_ahead(command, now));
            return call.actions.push(Action::Answer { client, sequence, answer });
        }
        path => path,
    };
    host.request(request.for_store(settings), path, call);
}

impl Cluster {
    /// Sends a request to a server. A new number begins a call and abandons the open one.
    pub(super) fn replay_request(
        &mut self,
        server: ServerId,
        id: ClientId,
        sequence: u64,
        operation: &Operation,
    ) {
        let operation = Arc::new(operation.clone());
        let earlier = self.replay.as_ref().and_then(|replay| replay.earlier_requests.get(&id.0)).copied();
        let client = self.client(id);
        if client.open.as_ref().is_some_and(|call| call.sequence == sequence && call.operation == operation) {
            return self.ask(id, server);
        }
        if Some(sequence) <= earlier || client.call(sequence).is_some() {
            let repeated = ClientRequest { client_id: id, sequence_num: sequence, operation };
            return self.send(id.into(), server.into(), Body::Request(repeated));
        }
        self.close(id, Outcome::Unknown);
        let client = self.client(id);
        let next = std::mem::replace(&mut client.next_sequence, sequence);
        client.believes = server;
        self.invoke(id, operation, self.now);
        self.client(id).next_sequence = next.max(sequence + 1);
    }
}
