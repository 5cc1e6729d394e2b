//! openraft's network: each request is a call of the other node's method, and entries travel as a pipelined stream.

use std::error::Error;
use std::sync::{Arc, OnceLock};

use futures_util::{Stream, TryStreamExt};
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::type_config::alias::VoteOf;
use openraft::{RaftNetworkFactory, RaftNetworkV2};

use super::machine::Snapshot;
use super::{Node, Types};
use crate::clients::State;

type Reply<T> = Result<T, RPCError<Types>>;

/// All nodes, in the order of their ids.
#[derive(Clone, Default)]
pub struct Network(Arc<OnceLock<Vec<Node>>>);

/// The way to one node.
pub struct Link(Node);

impl Network {
    pub fn connect(&self, nodes: Vec<Node>) {
        self.0.get_or_init(|| nodes);
    }
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Link;

    async fn new_client(&mut self, id: u64, _: &()) -> Link {
        Link(self.0.get().expect("connected nodes")[id as usize].clone())
    }
}

impl RaftNetworkV2<Types> for Link {
    type SnapshotData = State;

    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        _: RPCOption,
    ) -> BoxFuture<'s, Reply<BoxStream<'s, Reply<AppendResult<Types>>>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        let replies = self.0.stream_append(requests).map_err(|error| RPCError::from(to_unreachable(error)));
        let replies: BoxStream<'s, _> = Box::pin(replies);
        Box::pin(std::future::ready(Ok(replies)))
    }

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Reply<AppendResult<Types>> {
        Ok(self.0.append_entries(request).await.map_err(to_unreachable)?)
    }

    async fn vote(&mut self, request: VoteRequest<Types>, _: RPCOption) -> Reply<VoteResponse<Types>> {
        Ok(self.0.vote(request).await.map_err(to_unreachable)?)
    }

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<Types>,
        snapshot: Snapshot,
        _: impl Future<Output = ReplicationClosed> + Send + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        Ok(self.0.install_full_snapshot(vote, snapshot).await.map_err(to_unreachable)?)
    }
}

/// Converts the error of a node that has stopped.
fn to_unreachable(error: impl Error) -> Unreachable<Types> {
    Unreachable::from_string(error.to_string())
}
