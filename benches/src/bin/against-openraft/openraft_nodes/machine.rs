//! The clients' state machine, behind openraft's interface. A snapshot is a copy of the state, without an encoding.

use std::io;
use std::sync::{Arc, Mutex};

use futures_util::{Stream, StreamExt};
use openraft::EntryPayload;
use openraft::storage::{EntryResponder, RaftSnapshotBuilder, RaftStateMachine};
use openraft::type_config::alias::{LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf};

use super::Types;
use crate::clients::State;

pub type Snapshot = SnapshotOf<Types, State>;

#[derive(Clone, Default)]
pub struct Machine {
    current: Arc<Mutex<Applied>>,
    saved: Arc<Mutex<Option<Applied>>>,
}

/// A state, and how far the log was applied to it.
#[derive(Clone, Default)]
struct Applied {
    state: State,
    last: Option<LogIdOf<Types>>,
    members: StoredMembershipOf<Types>,
}

impl Applied {
    fn into_snapshot(self) -> Snapshot {
        let meta = SnapshotMetaOf::<Types> { last_log_id: self.last, last_membership: self.members };
        Snapshot { meta, snapshot: self.state }
    }
}

impl Machine {
    pub fn state(&self) -> State {
        self.current.lock().unwrap().state
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotData = State;
    type SnapshotBuilder = Machine;

    async fn applied_state(&mut self) -> io::Result<(Option<LogIdOf<Types>>, StoredMembershipOf<Types>)> {
        let current = self.current.lock().unwrap();
        Ok((current.last, current.members.clone()))
    }

    /// Takes the lock only before and after the batch.
    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin + Send,
    {
        let mut state = self.state();
        let (mut last, mut new_members) = (None, None);
        while let Some(next) = entries.next().await {
            let (entry, client) = next?;
            last = Some(entry.log_id);
            match entry.payload {
                EntryPayload::Blank => {}
                EntryPayload::Normal(number) => state.apply(number),
                EntryPayload::Membership(members) => {
                    new_members = Some(StoredMembershipOf::<Types>::new(last, members));
                }
            }
            if let Some(client) = client {
                client.send(());
            }
        }
        let mut current = self.current.lock().unwrap();
        current.state = state;
        current.last = last.or(current.last);
        if let Some(members) = new_members {
            current.members = members;
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Machine {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMetaOf<Types>, state: State) -> io::Result<()> {
        let applied = Applied { state, last: meta.last_log_id, members: meta.last_membership.clone() };
        *self.saved.lock().unwrap() = Some(applied.clone());
        *self.current.lock().unwrap() = applied;
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        Ok(self.saved.lock().unwrap().clone().map(Applied::into_snapshot))
    }
}

impl RaftSnapshotBuilder<Types> for Machine {
    type SnapshotData = State;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        let applied = self.current.lock().unwrap().clone();
        *self.saved.lock().unwrap() = Some(applied.clone());
        Ok(applied.into_snapshot())
    }
}
