// Translates between the core's records and the program's persist agent.

import { RaftError, wrapError } from './error.js';
import { checkFunctions } from './options.js';
import type { RaftNode, RaftPersistAgent, RaftPersistentData, RaftRecord } from './types.js';

/** The newest applied command and its index. At index 0 it is `{}`, or the data that raftq stored. */
export type Newest = { data: unknown; applied: number };

export class Storage {
  /** Resolves when the latest write has ended, in whichever way. */
  idle: Promise<unknown> = Promise.resolve();
  readonly #agent: RaftPersistAgent;
  /** The records that an agent without `append` gets again with each write. */
  #records: string[] = [];
  /** What such an agent has stored last; `undefined` before the first write and after a failed one. */
  #stored: RaftPersistentData | undefined;

  constructor(agent: RaftPersistAgent) {
    this.#agent = agent;
  }

  /** Returns a node's records, and its newest data. */
  async load(node: RaftNode): Promise<{ records: string[]; newest: Newest }> {
    checkFunctions('persistAgent', this.#agent, ['persist', 'restore']);
    await this.idle;
    this.#stored = undefined;
    const [state = {}, ...appended] = [(await this.#restore(node)) ?? []].flat() as Partial<RaftPersistentData>[];
    const records = readRecords(state, appended);
    return { records, newest: { data: 'data' in state ? state.data : {}, applied: state.applied ?? 0 } };
  }

  /** Stores a record, and calls `done` with the error if that fails. */
  write(node: RaftNode, record: RaftRecord, isWhole: boolean, newest: Newest, done: (error?: RaftError) => void): void {
    const appends = !isWhole && this.#agent.append !== undefined;
    if (!appends) this.#records = isWhole ? [record.raft] : [...this.#records, record.raft];
    const [{ term, votedFor, last }, { data, applied }] = [record, newest];
    const state = { term, votedFor, data, applied, last, raft: this.#records };
    const store = async () => {
      this.#stored = undefined;
      try {
        if (appends) await this.#agent.append?.(node, record);
        else await this.#agent.persist(node, state);
      } catch (error) {
        return done(wrapError('storage', `${appends ? 'append' : 'persist'} failed`, error));
      }
      if (!this.#agent.append) this.#stored = state;
      done();
    };
    this.idle = store();
  }

  /** Brings raftq's `data` up to date after the last write. A command is applied after the write that holds it. */
  flush(node: RaftNode, { data, applied }: Newest): Promise<unknown> {
    const store = async () => {
      const stored = this.#stored;
      this.#stored = undefined;
      if (stored && applied > (stored.applied ?? 0)) await this.#agent.persist(node, { ...stored, data, applied });
    };
    // The log holds the command, so a failure loses nothing.
    return (this.idle = this.idle.then(store).catch(() => {}));
  }

  async #restore(node: RaftNode) {
    try {
      return await this.#agent.restore(node);
    } catch (error) {
      throw error instanceof RaftError ? error : wrapError('storage', 'restore failed', error);
    }
  }
}

/** Returns the records of what `restore` returned. There are none for a new node, and in a state that raftq stored. */
function readRecords(state: Partial<RaftPersistentData>, appended: { raft?: unknown }[]): string[] {
  if (typeof state === 'object' && state !== null) {
    if (!('raft' in state) && !('last' in state) && appended.length === 0) return [];
    const first = Array.isArray(state.raft) ? state.raft : [];
    const records = [...first, ...appended.map((record) => record?.raft)];
    if (first.length > 0 && records.every((record) => typeof record === 'string')) return records;
  }
  throw new RaftError('damaged', 'the stored state is damaged: restore must return what was stored');
}
