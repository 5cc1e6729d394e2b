// One node over all its starts: joins the core to the storage, the state machine and the listeners.

import type { Core, Handlers, Member } from 'raftarium:core';
import { Directory } from './directory.js';
import { drawSeed, Driver, type Host, now } from './driver.js';
import { RaftError, toError } from './error.js';
import { fromKey, toKey } from './json.js';
import { Listeners } from './listeners.js';
import { Machine } from './machine.js';
import { SENT, senderOf, unwrap, wrap } from './messages.js';
import type { Settings } from './options.js';
import { Storage } from './storage.js';
import { type RaftMessage, type RaftNode, type RaftNodeId, RaftRole, type RaftStatus } from './types.js';
import { loadCore } from './wasm.js';

/** The status of a node that doesn't run. */
const STOPPED: Parameters<Handlers['status']> = [RaftRole.FOLLOWER, null, [], [], 0, 0, null];

/** How long a start may wait for the storage before that is reported, in milliseconds. */
const MAX_SILENT_START = 10_000;

export class Node {
  readonly listeners = new Listeners();
  readonly directory = new Directory();
  readonly machine: Machine;
  /** The object that the program started this node with. */
  self!: RaftNode;
  role = RaftRole.FOLLOWER;
  leader: RaftNodeId | null = null;
  readonly #settings: Settings;
  /** Whether the program was written for raftq, which has no `initialize`. */
  readonly #isRaftq: boolean;
  readonly storage: Storage;
  #key = '';
  #voterCount = 0;
  /** The leader and the term of the latest `leaderChanged`. */
  #announced = '';
  /** The data that raftq has stored, until it is proposed. */
  #initial: string | undefined;
  /** `undefined` unless the node runs. */
  #driver: Driver | undefined;
  /** The start that is under way, if any. */
  #starting: Promise<void> | undefined;
  /** Counts the stops, so that a start notices when it is overtaken. */
  #stops = 0;
  /** Why the node doesn't run, if an error is the reason. */
  #failure: RaftError | undefined;

  constructor(settings: Settings, isRaftq: boolean) {
    this.#settings = settings;
    this.#isRaftq = isRaftq;
    this.storage = new Storage(settings.persistAgent);
    this.machine = new Machine(settings.stateMachine, this.listeners);
  }

  /** Starts from what is stored. A node that runs is stopped first. */
  async start(self: RaftNode, recovers = false): Promise<void> {
    const key = toKey(self?.id);
    this.#stop();
    [this.self, this.#key, this.#failure, this.#announced] = [self, key, undefined, ''];
    this.directory.setOwnKey(key);
    const starting = (this.#starting = this.#load(this.#stops, recovers));
    try {
      await starting;
    } catch (error) {
      const failure = toError('the node did not start', error);
      if (this.#starting === starting) {
        [this.#failure, this.#starting] = [failure, undefined];
        await this.storage.close();
      }
      throw failure;
    } finally {
      if (this.#starting === starting) this.#starting = undefined;
    }
  }

  /** Lets the core found a cluster. During a start it waits for that. */
  async initialize(): Promise<void> {
    while (!this.#driver && this.#starting) await untilAborted(this.#starting);
    if (!this.#driver) throw this.#notRunning();
    try {
      this.#driver.use((core) => core.initialize());
    } catch (error) {
      throw toError('initialize failed', error);
    }
  }

  /** Starts as the only voter of a new cluster, and resolves when that is stored. */
  async recover(self: RaftNode): Promise<void> {
    await this.start(self, true);
    await this.request((core, ticket) => core.read(ticket));
  }

  status(): RaftStatus {
    const [role, leader, voters, learners, term, commitIndex, cluster] = this.#driver?.status() ?? STOPPED;
    const name = (members: Member[]) => members.map(([key, lag]) => ({ id: JSON.parse(key), lag }));
    return {
      cluster,
      role,
      term,
      leader: fromKey(leader),
      commitIndex,
      voters: name(voters),
      learners: name(learners),
    };
  }

  /** Steps down, and resolves when the whole state is stored again or that has failed. */
  async stepDown(): Promise<void> {
    await this.#leave();
    this.#driver?.use((core) => core.stepDown());
    // An earlier write may be under way.
    for (let write = 0; write < 2; write++) {
      this.#driver?.poll();
      await this.storage.idle;
    }
  }

  /** Stops, and resolves when the last write has ended. */
  async destroy(): Promise<void> {
    if (this.#mustLeave()) await this.#leave();
    if (this.#driver) this.listeners.log('raft is gracefully destroying itself!');
    this.listeners.remove([]);
    this.#stop();
    await this.storage.close(this.machine.newest);
  }

  /** Handles a greeting or a goodbye. */
  greet(other: RaftNode): void {
    const key = toKey(other?.id);
    if (key === this.#key) return;
    this.#wish(key, other);
    if (!this.directory.greet(key, other)) return;
    this.listeners.log(`raft node ${other.time ? 'added' : 'destroyed'}: ${other.id}`);
  }

  /** Hands a message to the core. One that arrives while the node doesn't run is lost, as in any network. */
  receive(message: RaftMessage): void {
    const packet = unwrap(message);
    if (!this.#driver) return;
    this.#driver.use((core) => core.receive(packet, now()));
    const sender = senderOf(message);
    // Only an address or other fields are worth keeping.
    if (sender && Object.keys(sender).length > 1) this.directory.noteSender(JSON.stringify(sender.id), sender);
  }

  /** Gives the core a request. During a start it waits for that. */
  request(input: (core: Core, ticket: number) => void, signal?: AbortSignal): Promise<unknown> {
    signal?.throwIfAborted();
    this.#proposeInitial();
    if (this.#driver) return this.#driver.request(input, signal);
    if (this.#starting) return untilAborted(this.#starting, signal).then(() => this.request(input, signal));
    throw this.#notRunning();
  }

  #notRunning(): RaftError {
    const why = this.#failure?.message ?? 'dispatch serviceStarted first';
    return new RaftError('not-running', `the node is not running: ${why}`, this.#failure);
  }

  async #load(stops: number, recovers: boolean): Promise<void> {
    const checkStops = () => {
      if (stops !== this.#stops) throw new RaftError('not-running', 'the node was stopped while it started');
    };
    const seed = drawSeed();
    await loadCore();
    checkStops();
    const loading = this.storage.load(this.self);
    const hangs = 'the start waits for the storage: restore, or a write of the last start, hangs';
    const timer = setTimeout(() => this.listeners.warn(hangs), MAX_SILENT_START);
    const { records, newest, isFromRaftq } = await loading.finally(() => clearTimeout(timer));
    checkStops();
    this.#settings.warnings.forEach(this.listeners.warn);
    this.machine.reset(newest);
    const driver: Driver = new Driver(
      { key: this.#key, records, seed, recovers },
      this.#settings,
      this.#host(() => driver),
    );
    this.#driver = driver;
    // A refusal means that the node has a cluster or must join one, which is no mistake here.
    if (this.#isRaftq || isFromRaftq) this.initialize().catch(() => {});
    this.#repeatGreetings();
    this.#initial = newest.applied === 0 && newest.command !== '{}' ? newest.command : undefined;
    if (this.#settings.founders.length > 0) this.#proposeInitial();
    this.listeners.log('raft started');
    driver.poll();
    if (this.#failure) throw this.#failure;
  }

  #stop(cause?: RaftError): void {
    this.#stops++;
    this.#driver?.stop(cause);
    this.#driver = this.#starting = undefined;
    this.#setStatus(...STOPPED);
  }

  /**
   * Makes what raftq has stored the first entry. Call it only when the node has company or a request: a node that holds
   * data never joins another cluster.
   */
  #proposeInitial(): void {
    const initial = this.#initial;
    this.#initial = undefined;
    // Ticket 0 is nobody's.
    if (initial !== undefined) this.#driver?.use((core) => core.proposeInitial(0, initial));
  }

  /** Gives a new core the greetings so far. One that it refuses doesn't prevent the start. */
  #repeatGreetings(): void {
    for (const [key, other] of this.directory.greeted) {
      try {
        this.#wish(key, other);
      } catch (error) {
        this.directory.forget(key);
        this.listeners.report(toError('ackNode failed', error));
      }
    }
  }

  /** Asks that a greeted node is added, or that one that said goodbye is removed. A listed founder stays. */
  #wish(key: string, other: RaftNode): void {
    if (!other.time && this.#settings.founders.includes(key)) return;
    this.#driver?.use((core) => core.wish(key, Boolean(other.time)));
  }

  /** Whether this is a leader that says goodbye. It must remove itself first, or the rest may lack a majority. */
  #mustLeave(): boolean {
    const isLeaving = this.self?.time === 0 && !this.#settings.founders.includes(this.#key);
    return isLeaving && this.role === RaftRole.LEADER && this.#voterCount > 1;
  }

  async #leave(): Promise<void> {
    if (!this.#mustLeave()) return;
    const patience = new AbortController();
    const timer = setTimeout(() => patience.abort(), this.#settings.maxTimeout);
    const removed = this.request((core, ticket) => core.removeNode(ticket, this.#key), patience.signal);
    await removed.catch(() => this.listeners.log('leaving as a member: the others did not confirm the removal'));
    clearTimeout(timer);
  }

  /** Returns the handlers of one start. A write of an earlier start must not be reported to a later core. */
  #host(driver: () => Driver): Host {
    return {
      write: (...write) => this.#write(driver(), write),
      send: (...send) => this.#send(send),
      apply: (index, command, ticket) => {
        const result = this.machine.apply(index, command);
        if (ticket !== null) driver().requests.resolve(ticket, { committed: true, index, result });
        if (this.listeners.has('committed')) this.listeners.emit('committed', { index, data: JSON.parse(command) });
      },
      restore: (index, snapshot) => {
        this.listeners.emit('restored', { index, data: this.machine.restore(index, snapshot) });
      },
      snapshotDue: () => {
        const snapshot = this.machine.snapshot();
        if (snapshot) driver().use((core) => core.snapshot(snapshot));
      },
      status: (...status) => this.#setStatus(...status),
      notice: (text, severity) => {
        if (severity === 'log') this.listeners.log(text);
        else if (severity === 'warning') this.listeners.warn(text);
        else this.#fail(new RaftError(severity, text));
      },
      polled: () => this.machine.tryOutSnapshot(),
      fail: (error) => this.#fail(error),
    };
  }

  #write(driver: Driver, [records, isWhole, term, vote, last]: Parameters<Handlers['write']>): void {
    this.storage.write({ term, votedFor: fromKey(vote), last, records, isWhole }, this.machine.newest, (error) => {
      driver.use((core) => (error ? core.writeFailed() : core.written()));
      if (error) this.listeners.report(error);
    });
  }

  #send(send: Parameters<Handlers['send']>): void {
    const [, to, kind] = send;
    const message = wrap(this.self, this.directory.find(to), this.#settings.minTimeout / 2, send);
    this.listeners.emit('send', { to: message.destination.id, message });
    this.listeners.emit(SENT[kind], message);
  }

  #setStatus(...[role, leader, voters, learners, term]: Parameters<Handlers['status']>): void {
    [this.leader, this.#voterCount] = [fromKey(leader), voters.length];
    this.directory.setMembers([...voters, ...learners].map(([key]) => key));
    if (voters.length > 1) this.#proposeInitial();
    if (role !== this.role) this.#setRole(role);
    if (this.leader === null || this.#announced === `${term} ${leader}`) return;
    this.#announced = `${term} ${leader}`;
    this.listeners.emit('leaderChanged', { leader: this.leader, term });
  }

  #setRole(role: RaftRole): void {
    this.role = role;
    if (role === RaftRole.CANDIDATE) this.listeners.log(`election started between ${this.#voterCount - 1} nodes`);
    this.listeners.log(`node become ${RaftRole[role]}`);
    this.listeners.emit('roleChanged', role);
  }

  #fail(error: RaftError): void {
    this.#failure = error;
    this.#stop(error);
    void this.storage.close();
    this.listeners.report(error);
  }
}

/** Resolves when the promise is settled in either way, or the signal aborts. */
function untilAborted(promise: Promise<unknown>, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      signal?.removeEventListener('abort', end);
      resolve();
    };
    signal?.addEventListener('abort', end);
    promise.then(end, end);
  });
}
