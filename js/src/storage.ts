// Translates between the core's records and the program's persist agent, and holds the agent's lock.

import { RaftError, wrapError } from './error.js';
import { toJson } from './json.js';
import { checkFunctions } from './options.js';
import type { RaftNode, RaftPersistAgent, RaftPersistentData, RaftRecord } from './types.js';

/** The newest applied command as JSON, and its index. At index 0 it is `{}`, or the data that raftq stored. */
export type Newest = { command: string; applied: number };

/** What a node starts from. A state that raftq stored has no records. */
type Loaded = { records: string[]; newest: Newest; isFromRaftq: boolean };

/** One write of the core. A large one comes as several records. */
export type Write = Omit<RaftRecord, 'raft'> & { records: string[]; isWhole: boolean };

/** The stored bytes from which a node takes no more commands. A start needs several times that of WebAssembly's 4 GiB. */
const MAX_STORED_BYTES = 512 << 20;

const RAFTQ_FIELDS = ['term', 'votedFor', 'data'];

export class Storage {
  /** Resolves when the latest load or write has ended, in whichever way. */
  idle: Promise<unknown> = Promise.resolve();
  readonly #agent: RaftPersistAgent;
  /** Returns the node of the latest load. It is shared with listeners, and must keep its id. */
  #node!: () => RaftNode;
  #unlock: (() => unknown) | undefined;
  /** The records that an agent without `append` gets again with each write. */
  #records: string[] = [];
  /** The size of the snapshot and the log. */
  #bytes = 0;
  /** What such an agent has stored last; `undefined` before the first write and after a failed one. */
  #stored: RaftPersistentData | undefined;

  constructor(agent: RaftPersistAgent) {
    this.#agent = agent;
  }

  /** Takes the lock, and returns what is stored for a node. */
  load(node: RaftNode): Promise<Loaded> {
    checkFunctions('persistAgent', this.#agent, ['persist', 'restore']);
    const { id } = node;
    return this.#enqueue(async () => {
      await this.#releaseLock();
      [this.#stored, this.#node] = [undefined, () => (node.id === id ? node : { ...node, id })];
      this.#unlock = await attempt('lock', () => this.#agent.lock?.(this.#node()));
      const restored = await attempt('restore', () => this.#agent.restore(this.#node()));
      const [state = {}, ...appended] = [restored ?? []].flat() as Partial<RaftPersistentData>[];
      const records = readRecords(state, appended);
      const newest = { command: 'data' in state ? toJson(state.data) : '{}', applied: state.applied ?? 0 };
      return { records, newest, isFromRaftq: records.length === 0 && 'term' in state };
    });
  }

  /** Stores a write, and calls `done` with the error if that fails. */
  write({ term, votedFor, last, records, isWhole }: Write, newest: Newest, done: (error?: RaftError) => void): void {
    this.#bytes = records.reduce((sum, record) => sum + (record.length * 3) / 4, isWhole ? 0 : this.#bytes);
    const appends = !isWhole && this.#agent.append !== undefined;
    const store = async () => {
      this.#stored = undefined;
      try {
        if (appends) {
          for (const raft of records) await this.#agent.append?.(this.#node(), { term, votedFor, last, raft });
        } else {
          const raft = isWhole ? records : this.#records.concat(records);
          const state = { term, votedFor, data: JSON.parse(newest.command), applied: newest.applied, last, raft };
          await this.#agent.persist(this.#node(), state);
          if (!this.#agent.append) [this.#records, this.#stored] = [raft, state];
        }
      } catch (error) {
        return done(wrapError('storage', `${appends ? 'append' : 'persist'} failed`, error));
      }
      done();
    };
    this.idle = store();
  }

  /** Throws if so much is stored that more commands could keep the node from starting again. */
  checkRoom(): void {
    if (this.#bytes <= MAX_STORED_BYTES) return;
    const remedy = 'no command is taken until a snapshot succeeds';
    throw new RaftError('full', `the snapshot and the log exceed ${MAX_STORED_BYTES >> 20} MiB: ${remedy}`);
  }

  /**
   * Releases the lock after the last write. First it brings raftq's `data` up to date, because a command is applied after
   * the write that holds it.
   */
  close(newest?: Newest): Promise<unknown> {
    const flush = async () => {
      const stored = this.#stored;
      if (!stored || !newest || newest.applied <= (stored.applied ?? 0)) return;
      await this.#agent.persist(this.#node(), { ...stored, data: JSON.parse(newest.command), applied: newest.applied });
    };
    return this.#enqueue(async () => {
      // The log holds the command, so a failure loses nothing.
      await flush().catch(() => {});
      this.#stored = undefined;
      await this.#releaseLock();
    });
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.idle.then(work);
    this.idle = result.catch(() => {});
    return result;
  }

  async #releaseLock(): Promise<void> {
    const unlock = this.#unlock;
    this.#unlock = undefined;
    // If it stays locked, the next start reports that.
    if (typeof unlock === 'function') await attempt('unlock', unlock).catch(() => {});
  }
}

async function attempt<T>(name: string, call: () => T): Promise<Awaited<T>> {
  try {
    return await call();
  } catch (error) {
    throw error instanceof RaftError ? error : wrapError('storage', `${name} failed`, error);
  }
}

/** Returns the records of what `restore` returned. There are none for a new node, and in a state that raftq stored. */
function readRecords(state: Partial<RaftPersistentData>, appended: { raft?: unknown }[]): string[] {
  const kind = Object.prototype.toString.call(state).slice('[object '.length, -1);
  if (kind === 'Object') {
    if (appended.length === 0 && hasNoLog(state)) return [];
    const first = Array.isArray(state.raft) ? state.raft : [];
    const records = [...first, ...appended.map((record) => record?.raft)];
    if (first.length > 0 && records.every((record) => typeof record === 'string')) return records;
  }
  const found = kind === 'Object' ? `an object with the fields [${Object.keys(state).slice(0, 8)}]` : `a ${kind}`;
  const remedy = 'restore must return what was stored, parsed and whole, or undefined for a new node';
  throw new RaftError('damaged', `the stored state is damaged or not recognised: it begins with ${found}; ${remedy}`);
}

/** Whether a state is `{}` or raftq's. That may have further fields, such as a row's key, if it has all of its own. */
function hasNoLog(state: object): boolean {
  if (['raft', 'last', 'applied'].some((field) => field in state)) return false;
  const fields = Object.keys(state);
  if (!('term' in state)) return fields.length === 0 && !Object.getPrototypeOf(Object.getPrototypeOf(state) ?? state);
  return fields.every((field) => RAFTQ_FIELDS.includes(field)) || RAFTQ_FIELDS.every((field) => field in state);
}
