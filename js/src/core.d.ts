// The interface of `crates/raft/src/binding.rs`. `build.js` puts the compiled code behind these two names.

declare module 'raftarium:wasm' {
  /** The WebAssembly, compressed with gzip, in base64. */
  const packed: string;
  export default packed;
}

declare module 'raftarium:core' {
  /** The JSON text of a node's id. */
  export type Key = string;

  /** What the core throws, and gives as the reason of a refusal. */
  export type Failure = [reason: import('./error.js').RaftErrorReason, message: string];

  export type Member = [id: Key, lag: number | null];

  /** The events, each with its arguments. */
  export interface Handlers {
    write(records: string[], isWhole: boolean, term: number, vote: Key | null, last: number): void;
    send(
      packet: string,
      to: Key,
      kind: 0 | 1 | 2 | 3,
      term: number,
      isPositive: boolean,
      matched: number,
      isPreVote: boolean,
    ): void;
    apply(index: number, command: string, ticket: number | null): void;
    restore(index: number, snapshot: string): void;
    snapshotDue(): void;
    done(ticket: number): void;
    refused(ticket: number, failure: Failure): void;
    status(
      role: 1 | 2 | 3,
      leader: Key | null,
      voters: Member[],
      learners: Member[],
      term: number,
      commitIndex: number,
      cluster: string | null,
    ): void;
    /** Any severity but `log` and `warning` is the reason of an error that stops the node. */
    notice(text: string, severity: 'log' | 'warning' | 'damaged' | 'conflict'): void;
  }

  /** One node. Times are microseconds. */
  export class Core {
    constructor(
      id: Key,
      founders: Key[],
      heartbeat: number,
      minTimeout: number,
      maxTimeout: number,
      snapshotEvery: number,
      maxCommandBytes: number,
      joins: boolean,
      recovers: boolean,
      records: string[],
      seed: number,
      now: number,
    );
    initialize(): void;
    receive(packet: string, now: number): void;
    propose(ticket: number, command: string): void;
    proposeHere(ticket: number, command: string): void;
    proposeInitial(ticket: number, command: string): void;
    read(ticket: number): void;
    cancel(ticket: number): void;
    wish(id: Key, isMember: boolean): void;
    addNode(ticket: number, id: Key): void;
    removeNode(ticket: number, id: Key): void;
    transferLeadership(ticket: number, to: Key | undefined): void;
    status(): Parameters<Handlers['status']>;
    written(): void;
    writeFailed(): void;
    snapshot(state: string): void;
    stepDown(): void;
    deadline(): number;
    /** Returns the events. Each has one field: the name of its handler, with the arguments. */
    poll(now: number): Record<string, unknown[]>[] | undefined;
    free(): void;
  }

  export default function init(source: { module_or_path: ArrayBuffer }): Promise<unknown>;
}
