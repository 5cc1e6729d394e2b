// The public types. Those that raftq has keep its names.

/* eslint-disable @typescript-eslint/no-explicit-any -- Programs written for raftq rely on `any` for their data. */

import type { RaftError } from './error.js';

/** The name of a node. `5050` and `'5050'` are different nodes. */
export type RaftNodeId = string | number;

/** A node. In `ackNode`, a `time` that is zero or missing says goodbye. Other fields are passed on as they are. */
export type RaftNode = { id: RaftNodeId; time?: number; [field: string]: any };

export enum RaftRole {
  CANDIDATE = 1,
  FOLLOWER = 2,
  LEADER = 3,
}

/** The replicated state. All three functions are synchronous and deterministic. If `apply` or `restore` throws, the node stops. */
export interface RaftStateMachine<Command = any, Result = any, State = any> {
  /** Applies a committed command. `propose` resolves to the result. */
  apply(command: Command, index: number): Result;
  /** Returns the whole state as data: a `Map`, `Set` or `Date` may be in it, but no instance of your own classes. It changes nothing, and may be called at any time. */
  snapshot(): State;
  /** Replaces the whole state. */
  restore(state: State): unknown;
}

/** What `persist` stores. Only `raft` decides; it is missing in a state that raftq stored. */
export type RaftPersistentData = {
  term: number;
  votedFor: RaftNodeId | null;
  /** The newest applied command, and its index. */
  data: any;
  applied?: number;
  /** The index of the last entry. */
  last?: number;
  /** The records since the last snapshot. */
  raft?: string[];
};

/** What `append` adds. */
export type RaftRecord = { term: number; votedFor: RaftNodeId | null; last: number; raft: string };

/** What `restore` returns: the state, the state followed by the appended records, or nothing for a new node. */
export type RaftStored = RaftPersistentData | (RaftPersistentData | RaftRecord)[] | null | undefined;

/** The storage. A write resolves only when it would survive a power cut, and rejects if it may not. */
export interface RaftPersistAgent {
  /** Replaces everything that is stored for the node, atomically. */
  persist(node: RaftNode, state: RaftPersistentData): Promise<unknown> | unknown;
  /** Adds a record after the state. Without it, every write repeats the log since the last snapshot. */
  append?(node: RaftNode, record: RaftRecord): Promise<unknown> | unknown;
  /** Returns what is stored. It must reject if that exists but can't be read. */
  restore(node: RaftNode): Promise<RaftStored> | RaftStored;
  /** Keeps other users from the node's storage until the returned function is called. It rejects if there is one. */
  lock?(node: RaftNode): Promise<() => unknown> | (() => unknown);
}

export type RaftOptions<Command = any, Result = any> = {
  persistAgent: RaftPersistAgent;
  /** The founders. Every node gets the same list. The first start needs `initialize` at one of them. */
  cluster?: readonly RaftNodeId[];
  /** Whether the cluster exists already. A node without a stored state then never founds one, and waits for a leader. */
  join?: boolean;
  stateMachine?: RaftStateMachine<Command, Result>;
  /** Milliseconds between a leader's heartbeats. The default is 100. */
  heartbeat?: number;
  /** The shortest election timeout, in milliseconds. The default is 300. */
  minimumElectionTime?: number;
  /** The longest election timeout, in milliseconds. The default is twice the shortest. */
  maximumElectionTime?: number;
  /** The number of commands between snapshots. The default is 10,000 if the agent has `append`, and else 64. */
  snapshotEvery?: number;
  /** The largest command that this node accepts, in bytes of JSON. The default and the maximum are 16 MiB. */
  maxCommandBytes?: number;
};

/** A member. `lag` is the number of entries that it lacks; only the leader knows that of other nodes. */
export type RaftMember = { id: RaftNodeId; lag: number | null };

/** A node's own view of its cluster, which may be out of date. */
export type RaftStatus = {
  /** The identity of the cluster; `null` until this node has founded or joined one, and while it doesn't run. */
  cluster: string | null;
  role: RaftRole;
  term: number;
  leader: RaftNodeId | null;
  commitIndex: number;
  voters: RaftMember[];
  learners: RaftMember[];
};

export type RaftqOptions = RaftOptions &
  Required<Pick<RaftOptions, 'heartbeat' | 'minimumElectionTime' | 'maximumElectionTime'>>;

/** Ends the waiting for a request, which then rejects with the signal's reason. */
export type RaftRequestOptions = { signal?: AbortSignal } | AbortSignal;

/** What all messages between nodes have. Only `raft` decides; the other fields describe it. */
type Envelope = { destination: RaftNode; timeout: number; term: number; raft: string };

export type RaftVoteRequestBody = Envelope & { candidate: RaftNode; pre: boolean };
export type RaftVoteResponseBody = Envelope & { voter: RaftNode; granted: boolean; pre: boolean };
export type RaftDataBody = Envelope & { node: RaftNode };
export type RaftDataResponseBody = Envelope & { node: RaftNode; success: boolean; matched: number };

/** A message between nodes. It survives JSON and `structuredClone`. */
export type RaftMessage = RaftVoteRequestBody | RaftVoteResponseBody | RaftDataBody | RaftDataResponseBody;

export type RaftServiceStartedBody = { node: RaftNode };
export type RaftServerCrashedBody = { reason: any };
export type RaftUpdateDataBody = { node: RaftNode; time: number };
export type RaftLogBody = { message: string };

/** The events, each with its message. */
export type RaftMessageType<Command = any> = {
  serviceStarted: RaftServiceStartedBody;
  serviceCrashed: RaftServerCrashedBody;
  ackNode: RaftNode;
  replicateData: Command;
  send: { to: RaftNodeId; message: RaftMessage };
  voteRequest: RaftVoteRequestBody;
  voteRequestReceived: RaftVoteRequestBody;
  voteResponse: RaftVoteResponseBody;
  voteResponseReceived: RaftVoteResponseBody;
  syncData: RaftDataBody;
  dataReceived: RaftDataBody;
  dataResponse: RaftDataResponseBody;
  dataResponseReceived: RaftDataResponseBody;
  committed: { index: number; data: Command };
  restored: { index: number; data: Command };
  roleChanged: RaftRole;
  leaderChanged: { leader: RaftNodeId; term: number };
  log: RaftLogBody;
  error: RaftError;
};

export type RaftEventType = keyof RaftMessageType;

/** The outcome of `replicateData`. After `unknown`, the data may still be committed. */
export type RaftReplicateResult<Result = any> =
  | { committed: true; index: number; result: Result }
  | {
      committed: false;
      reason: 'not-leader' | 'busy' | 'invalid' | 'not-running' | 'unknown';
      leader: RaftNodeId | null;
    };

export type RaftStartResult = { started: true } | { started: false; error: RaftError };

/** What `dispatch` resolves to. */
export type RaftDispatchResult<Type extends RaftEventType, Result = any> = Type extends 'replicateData'
  ? RaftReplicateResult<Result>
  : Type extends 'serviceStarted'
    ? RaftStartResult
    : undefined;
