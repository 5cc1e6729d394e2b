// The program's state machine, and the newest command, which is raftq's data.
//
// Commands are kept as text, and each user parses its own copy. `state.ts` has the format of a snapshot.

import { RaftError, wrapError } from './error.js';
import { toExactJson } from './json.js';
import type { Listeners } from './listeners.js';
import { type EncodedState, encodeState, joinSnapshot, splitSnapshot } from './state.js';
import type { Newest } from './storage.js';
import type { RaftStateMachine } from './types.js';

/** The size of a snapshot above which it is skipped. In base64 it must fit into a string, of 2²⁹ characters in V8. */
const MAX_SNAPSHOT_BYTES = 256 << 20;

/** The length of a snapshot above which no more are taken on trial. */
const MAX_TRIAL_LENGTH = 1 << 20;

/** The length of state that trial snapshots check for each batch of commands, on average. It bounds their cost. */
const TRIAL_LENGTH_PER_BATCH = 1024;

export class Machine {
  newest: Newest = { command: '{}', applied: 0 };
  readonly #program: RaftStateMachine | undefined;
  readonly #listeners: Listeners;
  /** The last applied command. While the log is applied again after a start, it is older than `newest`. */
  #lastCommand = '{}';
  /** What `getData` has returned for a command. */
  #data: { of: Newest; value: unknown } | undefined;
  /** Makes the state machine as it was before the first start. */
  #empty: (() => void) | undefined;
  /** Whether commands have been applied since the last poll. Those of one poll are a batch. */
  #hasNewBatch = false;
  /** The number of batches since the start, and the number at which the next trial snapshot is due; 0 for never. */
  #batches = 0;
  #nextTrial = 1;
  /** Whether this node has no state machine, but has seen the snapshot of one. */
  #lacksState = false;
  /** Whether the state before the first command was anything but `null`. */
  #beganWithState = false;

  constructor(program: RaftStateMachine | undefined, listeners: Listeners) {
    this.#program = program;
    this.#listeners = listeners;
  }

  /** Prepares for a start, at which the log is applied again. */
  reset(newest: Newest): void {
    if (this.#empty) this.#empty();
    else this.#empty = this.#saveEmptyState();
    [this.newest, this.#lastCommand, this.#batches, this.#nextTrial] = [newest, '{}', 0, 1];
  }

  getData(): unknown {
    if (this.#data?.of !== this.newest) this.#data = { of: this.newest, value: JSON.parse(this.newest.command) };
    return this.#data.value;
  }

  /** Applies a command, and returns the result. */
  apply(index: number, command: string): unknown {
    this.#remember(index, command);
    this.#hasNewBatch = true;
    return this.#call(`apply failed at index ${index}`, (program) => program.apply(JSON.parse(command), index));
  }

  /**
   * Takes a snapshot only to check it, if one is due after a poll. The first real snapshot may be thousands of commands
   * away, where no test of the program gets. A small state is checked after every batch, and a larger one less often.
   */
  tryOutSnapshot(): void {
    if (!this.#hasNewBatch || !this.#program) return;
    this.#hasNewBatch = false;
    if (++this.#batches !== this.#nextTrial) return;
    try {
      const { length } = this.#encode(this.#takeState()).text;
      if (length > MAX_TRIAL_LENGTH) return;
      this.#nextTrial += Math.min(this.#batches, Math.ceil(length / TRIAL_LENGTH_PER_BATCH));
    } catch (error) {
      this.#reportFailedTrial(error);
    }
  }

  /** Returns a snapshot. If it can't be stored whole, it reports why and returns `undefined`. */
  snapshot(): string | undefined {
    try {
      if (this.#lacksState) throw new Error('other nodes have a stateMachine, and this one has none');
      return joinSnapshot(this.#lastCommand, this.#program && this.#encode(this.#takeState()));
    } catch (error) {
      this.#listeners.report(wrapError('snapshot', 'a snapshot was skipped, and the log keeps growing', error));
      return undefined;
    }
  }

  /** Restores a snapshot, and returns its last command. */
  restore(index: number, snapshot: string): unknown {
    const parts = splitSnapshot(snapshot);
    if (this.#program && parts.length < 2) {
      const remedy = 'Give every node the same stateMachine, and empty the storage of those that ran without';
      throw new RaftError('state-machine', `the snapshot at index ${index} has no state machine's state. ${remedy}`);
    }
    // An earlier release sends `null` for a missing state machine. A real state may be `null` too.
    if (parts[1] === null && this.#beganWithState) {
      this.#listeners.warn(`the snapshot at index ${index} has the state null: give every node the same stateMachine`);
    }
    this.#lacksState = !this.#program && (parts[1] ?? null) !== null;
    this.#remember(index, toExactJson('command', parts[0], this.#listeners.warn));
    this.#call('restore failed', (program) => program.restore(parts[1]));
    if (snapshot.length > MAX_TRIAL_LENGTH) this.#nextTrial = 0;
    return parts[0];
  }

  #saveEmptyState(): () => void {
    const state = this.#takeState();
    this.#beganWithState = (state ?? null) !== null;
    let copy: () => unknown;
    try {
      const snapshot = joinSnapshot('{}', this.#encode(state));
      copy = () => splitSnapshot(snapshot)[1];
    } catch (error) {
      // A state that is still unset is no mistake.
      if (state !== undefined) this.#reportFailedTrial(error);
      copy = () => (state === undefined ? undefined : raise(error));
    }
    return () => this.#call('restore failed', (program) => program.restore(copy()));
  }

  #reportFailedTrial(error: unknown): void {
    this.#listeners.report(wrapError('snapshot', 'snapshots will be skipped, and the log will keep growing', error));
  }

  #takeState(): unknown {
    const state = this.#call('snapshot failed', (program) => program.snapshot());
    // A state machine whose `restore` takes nothing has no state to return.
    return state === undefined && !this.#program?.restore.length ? null : state;
  }

  /** Returns a state as text, and throws if it wouldn't come back unchanged. */
  #encode(state: unknown): EncodedState {
    const { text, format } = encodeState('stateMachine.snapshot()', state);
    // A character takes at most three bytes.
    const bytes = text.length * 3 > MAX_SNAPSHOT_BYTES / 2 ? new Blob([text]).size : 0;
    const size = `the state has ${bytes >> 20} MiB, and a snapshot may have ${MAX_SNAPSHOT_BYTES >> 20} MiB`;
    if (bytes > MAX_SNAPSHOT_BYTES) throw new Error(size);
    if (bytes > MAX_SNAPSHOT_BYTES / 2) this.#listeners.warn(`${size}: it is nearing the limit`);
    return { text, format };
  }

  #call(failure: string, call: (program: RaftStateMachine) => unknown): unknown {
    try {
      return this.#program && checkSynchronous(call(this.#program));
    } catch (error) {
      throw wrapError('state-machine', `stateMachine.${failure}`, error);
    }
  }

  #remember(index: number, command: string): void {
    this.#lastCommand = command;
    if (index >= this.newest.applied) this.newest = { command, applied: index };
  }
}

/** Throws if a result is a promise. A snapshot of one would be stored as `{}`, and the state would be lost. */
function checkSynchronous(result: unknown): unknown {
  if (typeof (result as PromiseLike<unknown> | null | undefined)?.then !== 'function') return result;
  (result as PromiseLike<unknown>).then(undefined, () => {});
  throw new Error('it returned a promise, but must be synchronous');
}

function raise(error: unknown): never {
  throw error;
}
