//! Executes one run of the exhaustive search, and prints it as a script.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::scope::{Order, Scope};
use super::step_path::{self, Step, StepPath};
use super::summary::RunSummary;
use crate::check::CheckedCluster;
use crate::check::invariants::Invariant;
use crate::script::{Script, Session};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::packet::{MessageId, Packet, Pattern};
use crate::sim::statement::{Party, Statement};
use crate::words::modified;

/// A run under way.
#[derive(Clone, Debug)]
pub(super) struct Run {
    checked: CheckedCluster,
    pub summary: RunSummary,
    next_message: MessageId,
    /// The delayed duplicate message, if one is in flight.
    late_copy: Option<MessageId>,
    /// The statements executed after the setup script.
    statements: Vec<Statement>,
}

impl Run {
    /// Starts a run by playing the scope's setup script.
    pub fn begin(scope: &Scope) -> Result<Run, String> {
        let script = Script::parse(&scope.setup_script).map_err(|errors| errors.explain("the beginning"))?;
        let (mut session, mut summary, mut next_message) =
            (Session::default(), RunSummary::default(), MessageId(1));
        for line in script.lines.iter().filter_map(|source| source.line.as_ref().ok()) {
            if session.needs_cluster(line) {
                session.begin();
            }
            session.run_line(line, &mut |event, _| {
                summary.record_event(event);
                next_message = next_message_id(next_message, event);
            });
        }
        session.begin();
        let checked = session.watched.ok_or("the beginning has no cluster")?;
        Ok(Run { checked, summary, next_message, late_copy: None, statements: Vec::new() })
    }

    /// Returns a copy of this run with the path's steps applied.
    pub fn replay(&self, path: &StepPath, scope: &Scope) -> Run {
        let mut run = self.clone();
        step_path::steps(path).into_iter().for_each(|step| run.apply_step(step, scope));
        run
    }

    fn apply_step(&mut self, step: &Step, scope: &Scope) {
        match step {
            Step::Do(action) => drop(self.act(action, None, scope)),
            Step::DoAndCopy(action, index) => drop(self.act(action, Some(*index), scope)),
            Step::CopyArrives => {
                let copy = self.late_copy.take().map(|copy| Statement::Deliver(Pattern::Number(copy)));
                copy.into_iter().for_each(|arrives| drop(self.act(&arrives, None, scope)));
            }
        }
    }

    /// Runs an action and settles if the scope says so. `copied` selects a message to duplicate, by its position
    /// among those sent to servers. Returns the messages that may be late, or `None` if the action is refused.
    pub fn act(
        &mut self,
        action: &Statement,
        copied: Option<usize>,
        scope: &Scope,
    ) -> Option<Vec<(usize, u64)>> {
        let first = self.next_message;
        if !self.execute(action) {
            return None;
        }
        match scope.order {
            Order::Settled => Some(self.settle(first, copied, scope)),
            Order::Links | Order::Any => {
                self.deliver_to_clients();
                Some(Vec::new())
            }
        }
    }

    fn settle(&mut self, first: MessageId, copied: Option<usize>, scope: &Scope) -> Vec<(usize, u64)> {
        let (mut first, mut copyable, mut index, mut arrived) = (first, Vec::new(), 0, Vec::new());
        loop {
            let sent = self.sent_to_servers(first);
            first = self.next_message;
            for packet in sent {
                if copied == Some(index) {
                    self.statements.extend(std::mem::take(&mut arrived));
                    self.duplicate_and_hold(packet.id);
                    first = self.next_message;
                }
                if scope.late_messages.is_some_and(|late| late.includes(packet.kind())) {
                    copyable.push((index, super::fingerprint::packet_fingerprint(&packet)));
                }
                index += 1;
            }
            let Some(event) = self.checked.settle_once(&[]) else { break };
            self.record(&event);
            arrived.extend(event.arrival().map(|(id, _)| Statement::Deliver(Pattern::Number(id))));
        }
        if !arrived.is_empty() {
            self.statements.push(Statement::Settle(Vec::new()));
        }
        copyable
    }

    fn sent_to_servers(&self, first: MessageId) -> Vec<Arc<Packet>> {
        let flights = self.checked.cluster.network.in_flight.range(first..);
        let packets = flights.map(|(_, flight)| &flight.packet);
        packets.filter(|packet| matches!(packet.to, Party::Server(_))).cloned().collect()
    }

    /// Copies a message and holds the copy back.
    fn duplicate_and_hold(&mut self, id: MessageId) {
        let copy = self.next_message;
        self.execute(&Statement::Duplicate(Pattern::Number(id)));
        self.execute(&Statement::Hold(Pattern::Number(copy)));
        self.late_copy = Some(copy);
    }

    /// Delivers client messages at once, because their order doesn't affect the servers.
    fn deliver_to_clients(&mut self) {
        let is_client = |party: Party| matches!(party, Party::Client(_));
        loop {
            let mut packets = self.checked.cluster.network.in_flight.values().map(|flight| &flight.packet);
            let next = packets.find(|packet| is_client(packet.from) || is_client(packet.to));
            let Some(id) = next.map(|packet| packet.id) else { return };
            if !self.execute(&Statement::Deliver(Pattern::Number(id))) {
                return;
            }
        }
    }

    /// Runs a statement. Returns false if it is refused.
    fn execute(&mut self, statement: &Statement) -> bool {
        let Ok(events) = self.checked.act(statement) else { return false };
        events.iter().for_each(|event| self.record(event));
        self.statements.push(statement.clone());
        true
    }

    fn record(&mut self, event: &Event) {
        self.summary.record_event(event);
        self.next_message = next_message_id(self.next_message, event);
    }

    pub fn cluster(&self) -> &Cluster {
        &self.checked.cluster
    }

    pub fn is_broken(&self) -> bool {
        !self.checked.witness.violations().is_empty()
    }

    pub(crate) fn broken_invariants(&self) -> BTreeSet<Invariant> {
        self.checked.witness.violations().iter().map(|violation| violation.invariant).collect()
    }

    /// Returns the run as a script that expects its violations.
    pub fn to_script(&self, scope: &Scope) -> String {
        let rules = modified(self.checked.cluster.rules).map_or_else(String::new, |mark| format!("{mark}: "));
        let violations = self.checked.witness.violations().iter();
        let texts = violations.map(|violation| format!("# {rules}{}.\n", violation.text()));
        let statements = self.statements.iter().map(|statement| format!("{statement}\n"));
        let broken = self.broken_invariants();
        let expected = broken.iter().map(|invariant| format!("expect violated {}\n", invariant.id()));
        texts.chain([scope.setup_script.clone()]).chain(statements).chain(expected).collect()
    }
}

/// Returns the next unused message id after this event.
fn next_message_id(next: MessageId, event: &Event) -> MessageId {
    event.sent().map(|packet| MessageId(packet.id.0 + 1)).fold(next, MessageId::max)
}
