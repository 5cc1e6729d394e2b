// The listeners of a node's events. One that throws can't disturb the node or the other listeners.

import { type RaftError, wrapError } from './error.js';
import type { RaftEventType, RaftMessageType } from './types.js';

type Subscription = { listener: (message: never) => unknown };

/** How long `logRarely` and `warn` don't repeat a line, in milliseconds. */
const QUIET_TIME = 10_000;

/** The maximum number of lines that they write in that time. */
const MAX_RARE_LINES = 100;

export class Listeners {
  /** The arrays are replaced and never changed, so that a listener may subscribe and unsubscribe. */
  readonly #byType = new Map<string, Subscription[]>();
  readonly #recentLines = new Set<string>();
  #quietUntil = 0;

  add(type: string, listener: Subscription['listener']): () => void {
    const subscription = { listener };
    this.#byType.set(type, [...(this.#byType.get(type) ?? []), subscription]);
    return () => {
      const others = this.#byType.get(type)?.filter((other) => other !== subscription) ?? [];
      if (others.length > 0) this.#byType.set(type, others);
      else this.#byType.delete(type);
    };
  }

  /** Removes the listeners of these events, or of all if none is named. */
  remove(types: string[]): void {
    if (types.length === 0) this.#byType.clear();
    for (const type of types) this.#byType.delete(type);
  }

  has(type: RaftEventType): boolean {
    return this.#byType.has(type);
  }

  /** Calls the listeners. Returns a promise for the asynchronous ones, which never rejects, if there are any. */
  emit<Type extends RaftEventType>(type: Type, message: RaftMessageType[Type]): Promise<unknown> | undefined {
    const subscriptions = this.#byType.get(type);
    if (!subscriptions) return undefined;
    let pending: Promise<unknown> | undefined;
    for (const { listener } of subscriptions) {
      try {
        const result = listener(message as never);
        if (!(result instanceof Promise)) continue;
        const handled = result.catch((error) => this.#listenerFailed(type, error));
        pending = pending ? pending.then(() => handled) : handled;
      } catch (error) {
        this.#listenerFailed(type, error);
      }
    }
    return pending;
  }

  log(message: string): void {
    this.emit('log', { message });
  }

  /** Logs a line unless it was logged lately. Every heartbeat may cause it again. */
  logRarely(message: string): void {
    if (this.#isNew(message)) this.log(message);
  }

  /** Logs a line that the programmer should see, on the console if nobody listens, unless it was logged lately. */
  readonly warn = (message: string): void => {
    if (!this.#isNew(message)) return;
    if (!this.has('log')) console.warn(`raftarium: ${message}`);
    this.log(message);
  };

  #isNew(message: string): boolean {
    if (performance.now() >= this.#quietUntil) {
      this.#recentLines.clear();
      this.#quietUntil = performance.now() + QUIET_TIME;
    }
    if (this.#recentLines.has(message) || this.#recentLines.size >= MAX_RARE_LINES) return false;
    this.#recentLines.add(message);
    return true;
  }

  /** Reports an error to `log` and `error`, or to the console if nobody listens. */
  report(error: RaftError): void {
    if (!this.has('log') && !this.has('error')) console.error(error);
    this.log(error.message);
    this.emit('error', error);
  }

  #listenerFailed(type: RaftEventType, thrown: unknown): void {
    const error = wrapError('listener', `a listener of ${type} failed`, thrown);
    if (type === 'log' || type === 'error') console.error(error);
    else this.report(error);
  }
}
