// The public class: raftq's interface, and the methods that it lacks.

import { describe, RaftError, toError } from './error.js';
import { toCommand, toKey } from './json.js';
import { RECEIVED } from './messages.js';
import { Node } from './node.js';
import { toSettings } from './options.js';
import type {
  RaftDispatchResult,
  RaftEventType,
  RaftMessage,
  RaftMessageType,
  RaftNode,
  RaftNodeId,
  RaftOptions,
  RaftReplicateResult,
  RaftRequestOptions,
  RaftRole,
  RaftStartResult,
  RaftStatus,
} from './types.js';

/**
 * One node of a replicated state machine. Its methods are bound, so they can be passed on as functions.
 *
 * ```js
 * const raft = new Raft({ cluster: ['a', 'b', 'c'], persistAgent, stateMachine: { apply, snapshot, restore } });
 * raft.subscribe('send', ({ to, message }) => post(to, message)); // at the other end: raft.receive(message)
 * await raft.dispatch('serviceStarted', { node: { id: 'a' } });
 * if (process.argv.includes('--init')) await raft.initialize(); // at one node, at the cluster's first start
 * const total = await raft.propose(5);
 * ```
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Programs written for raftq rely on `any` for their data.
export class Raft<Command = any, Result = any> {
  readonly #node: Node;

  /** Throws a `RaftError` if an option is invalid. Nothing runs before `serviceStarted`. */
  constructor(options: RaftOptions<Command, Result>) {
    this.#node = new Node(toSettings(options), this instanceof Raftq);
    const methods = this as unknown as Record<string, () => unknown>;
    for (const name of Object.getOwnPropertyNames(Raft.prototype)) {
      if (name !== 'constructor') methods[name] = methods[name].bind(this);
    }
  }

  /**
   * Lets this empty node found a new cluster: with the listed founders, or with the nodes that it has greeted. Call it
   * at one node, after `serviceStarted`, and only at the cluster's very first start.
   *
   * It doesn't wait for the founding, as `read` does. It rejects if the node started from a stored cluster.
   */
  async initialize(): Promise<void> {
    await this.#node.initialize();
  }

  /**
   * Applies a command exactly once, from any node, and resolves to the state machine's result. It waits while there is
   * no majority. A command whose signal aborts may still be applied.
   */
  async propose(command: Command, options?: RaftRequestOptions): Promise<Result> {
    const text = this.#toCommand(command);
    const applied = await this.#node.request((core, ticket) => core.propose(ticket, text), signalOf(options));
    return (applied as { result: Result }).result;
  }

  /**
   * Resolves to `getData()` when this node has applied everything that was committed before the call. It waits while
   * there is no majority.
   */
  async read(options?: RaftRequestOptions): Promise<Command> {
    await this.#node.request((core, ticket) => core.read(ticket), signalOf(options));
    return this.getData();
  }

  /** Adds a node, from any node. Resolves when it has caught up and votes. */
  async addNode(id: RaftNodeId, options?: RaftRequestOptions): Promise<void> {
    const key = toKey(id);
    await this.#node.request((core, ticket) => core.addNode(ticket, key), signalOf(options));
  }

  /** Removes a node, from any node. Resolves when that is committed. */
  async removeNode(id: RaftNodeId, options?: RaftRequestOptions): Promise<void> {
    const key = toKey(id);
    await this.#node.request((core, ticket) => core.removeNode(ticket, key), signalOf(options));
    this.#node.directory.forget(key);
  }

  /**
   * Makes a voter the leader, from any node, and resolves when this node knows that. Without an id, it makes sure that
   * this node doesn't lead.
   */
  async transferLeadership(id?: RaftNodeId, options?: RaftRequestOptions): Promise<void> {
    const key = id === undefined ? undefined : toKey(id);
    try {
      await this.#node.request((core, ticket) => core.transferLeadership(ticket, key), signalOf(options));
    } catch (error) {
      if (!(error instanceof RaftError) || !key) throw error;
      throw new RaftError(error.reason, `the transfer to node ${key} failed: ${error.message}`, error.cause);
    }
  }

  /**
   * Starts this node, instead of `serviceStarted`, as the only voter of a new cluster with its stored data. Use it once,
   * when a majority is lost for good. The new cluster refuses the old nodes.
   */
  recover(node: RaftNode): Promise<void> {
    return this.#node.recover(node);
  }

  /** Returns the term, the leader, the commit index and the members, as this node knows them. */
  status(): RaftStatus {
    return this.#node.status();
  }

  /** Takes a message of another node. It never throws: if it refuses the message, it reports and returns the error. */
  receive(message: RaftMessage): RaftError | undefined {
    const error = this.#receive(message);
    if (error) this.#node.listeners.emit('error', error);
    return error;
  }

  /** Calls the listener at each such event, until the returned function is called. */
  subscribe<Type extends RaftEventType>(
    type: Type,
    listener: (message: RaftMessageType<Command>[Type]) => unknown,
  ): () => void {
    if (typeof listener !== 'function') throw new RaftError('invalid', 'a listener must be a function');
    return this.#node.listeners.add(type, listener);
  }

  /** Gives an event to the node and to its listeners. It never rejects; errors go to `log` and `error`. */
  async dispatch<Type extends RaftEventType>(
    type: Type,
    message: RaftMessageType<Command>[Type],
  ): Promise<RaftDispatchResult<Type, Result>> {
    // The data is taken before a listener can change it.
    const replicating = type === 'replicateData' ? this.#replicate(message as Command) : undefined;
    const listening = this.#node.listeners.emit(type, message as RaftMessageType[Type]);
    let outcome: unknown;
    try {
      const handling = replicating ?? this.#handle(type, message as never);
      if (handling) outcome = await handling;
    } catch (error) {
      this.#node.listeners.report(toError(`${type} failed`, error));
    }
    if (listening) await listening;
    return outcome as RaftDispatchResult<Type, Result>;
  }

  /** Stops the node, removes its listeners and rejects its open requests. Resolves when the last write has ended. */
  destroy(): Promise<void> {
    return this.#node.destroy();
  }

  /** Removes all listeners. */
  clear(): void {
    this.#node.listeners.remove([]);
  }

  /** Removes the listeners of these events, or of all if none is named. */
  clean(...types: RaftEventType[]): void {
    this.#node.listeners.remove(types);
  }

  /** Returns the newest committed command that this node knows, and `{}` at first. */
  getData(): Command {
    return this.#node.machine.getData() as Command;
  }

  /** Returns the leader's id, or `null` if this node knows of none. */
  getLeader(): RaftNodeId | null {
    return this.#node.leader;
  }

  getRole(): RaftRole {
    return this.#node.role;
  }

  /** Returns the `node` of `serviceStarted`. */
  getNode(): RaftNode {
    return this.#node.self;
  }

  /** Returns the other members and greeted nodes, without those that said goodbye. The array stays up to date. */
  getFollowers(): RaftNode[] {
    return this.#node.directory.followers;
  }

  #handle(type: RaftEventType, message: never): Promise<unknown> | void {
    if (RECEIVED.has(type)) return this.#receiveEvent(message);
    if (type === 'ackNode') return this.#node.greet(message);
    if (type === 'serviceStarted') return this.#start(message);
    if (type === 'serviceCrashed') return this.#crash(message);
  }

  #toCommand(command: Command): string {
    this.#node.storage.checkRoom();
    return toCommand(command, this.#node.listeners.warn);
  }

  #receive(message: RaftMessage): RaftError | undefined {
    try {
      return void this.#node.receive(message);
    } catch (thrown) {
      const error = toError('a message was refused', thrown);
      this.#node.listeners.logRarely(error.message);
      return error;
    }
  }

  /** With raftq, copies and other clusters are ordinary, so its events only log them. */
  #receiveEvent(message: RaftMessage): void {
    const error = this.#receive(message);
    if (error && error.reason !== 'repeated' && error.reason !== 'foreign') this.#node.listeners.emit('error', error);
  }

  async #replicate(data: Command): Promise<RaftReplicateResult<Result>> {
    try {
      const text = this.#toCommand(data);
      return (await this.#node.request((core, ticket) => core.proposeHere(ticket, text))) as never;
    } catch (thrown) {
      const error = toError('replicateData failed', thrown);
      if (error.reason === 'invalid' || error.reason === 'full') this.#node.listeners.report(error);
      const reason = error.reason === 'internal' ? 'unknown' : error.reason === 'full' ? 'busy' : error.reason;
      return { committed: false, reason: reason as never, leader: this.getLeader() };
    }
  }

  async #start(message?: { node: RaftNode }): Promise<RaftStartResult> {
    try {
      await this.#node.start(message?.node as RaftNode);
      return { started: true };
    } catch (thrown) {
      const error = toError('the node did not start', thrown);
      if (error.reason !== 'not-running') this.#node.listeners.report(error);
      return { started: false, error };
    }
  }

  #crash(message?: { reason: unknown }): Promise<void> {
    this.#node.listeners.log(`raft crashed: ${describe(message?.reason)}`);
    return this.#node.stepDown();
  }
}

/** A `Raft` for programs that were written for raftq. As there, an empty node founds a cluster without `initialize`. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Programs written for raftq rely on `any` for their data.
export class Raftq<Command = any, Result = any> extends Raft<Command, Result> {}

function signalOf(options?: RaftRequestOptions): AbortSignal | undefined {
  const signal = options instanceof AbortSignal ? options : options?.signal;
  if (!signal || typeof signal.throwIfAborted === 'function') return signal ?? undefined;
  throw new RaftError('invalid', 'signal must be an AbortSignal');
}
