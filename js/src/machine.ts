// The program's state machine, and the newest command, which is raftq's data.

import { wrapError } from './error.js';
import type { Newest } from './storage.js';
import type { RaftStateMachine } from './types.js';

export class Machine {
  newest: Newest = { data: {}, applied: 0 };
  readonly #program: RaftStateMachine | undefined;
  /** The last applied command. While the log is applied again after a start, it is older than `newest`. */
  #lastCommand = '{}';
  /** The snapshot from before the first start. */
  #emptySnapshot: string | undefined;

  constructor(program: RaftStateMachine | undefined) {
    this.#program = program;
  }

  /** Prepares for a start, at which the log is applied again. */
  reset(newest: Newest): void {
    if (this.#emptySnapshot === undefined) this.#emptySnapshot = this.snapshot();
    else this.restore(0, this.#emptySnapshot);
    this.newest = newest;
  }

  apply(index: number, command: string): { data: unknown; result: unknown } {
    const data = JSON.parse(command);
    this.#remember(index, command, data);
    try {
      return { data, result: checkSynchronous(this.#program?.apply(data, index)) };
    } catch (error) {
      throw wrapError('state-machine', `stateMachine.apply failed at index ${index}`, error);
    }
  }

  snapshot(): string {
    try {
      return `[${this.#lastCommand},${JSON.stringify(checkSynchronous(this.#program?.snapshot())) ?? 'null'}]`;
    } catch (error) {
      throw wrapError('state-machine', 'stateMachine.snapshot failed', error);
    }
  }

  /** Restores a snapshot, and returns its last command. */
  restore(index: number, snapshot: string): unknown {
    const [data, state] = JSON.parse(snapshot);
    this.#remember(index, JSON.stringify(data), data);
    try {
      checkSynchronous(this.#program?.restore(state));
    } catch (error) {
      throw wrapError('state-machine', 'stateMachine.restore failed', error);
    }
    return data;
  }

  #remember(index: number, command: string, data: unknown): void {
    this.#lastCommand = command;
    if (index >= this.newest.applied) this.newest = { data, applied: index };
  }
}

/** Throws if a result is a promise. A snapshot of one would be stored as `{}`, and the state would be lost. */
function checkSynchronous(result: unknown): unknown {
  if (typeof (result as PromiseLike<unknown> | null | undefined)?.then !== 'function') return result;
  (result as PromiseLike<unknown>).then(undefined, () => {});
  throw new Error('it returned a promise, but must be synchronous');
}
