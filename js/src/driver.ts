// Runs one start of a node: gives the core its clock, polls it, and keeps its one timer.

import { Core, type Handlers } from 'raftarium:core';
import { RaftError, toError } from './error.js';
import type { Settings } from './options.js';
import { Requests } from './requests.js';

/** Returns the time in microseconds. */
export const now = (): number => performance.now() * 1000;

/** Draws the seed of a start. Programs may seed `Math.random`, and two starts must never share a session. */
export function drawSeed(): number {
  const [high, low] = crypto.getRandomValues(new Uint32Array(2));
  return (high >>> 11) * 2 ** 32 + low;
}

/** What one start begins with. */
export type Start = { key: string; records: string[]; seed: number; recovers: boolean };

/** What carries out the core's events. `polled` follows the events of each poll, and `fail` a handler that throws. */
export type Host = Omit<Handlers, 'done' | 'refused'> & { polled(): void; fail(error: RaftError): void };

export class Driver {
  readonly requests = new Requests((ticket) => this.use((core) => core.cancel(ticket)));
  /** `undefined` once it is stopped. */
  #core: Core | undefined;
  readonly #handlers: Host & Handlers;
  #lastTicket = 0;
  #isPollQueued = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #wakeAt = Infinity;

  constructor({ key, records, seed, recovers }: Start, settings: Settings, host: Host) {
    const { founders, heartbeat, minTimeout, maxTimeout, snapshotEvery, maxCommandBytes, joins } = settings;
    const times = [heartbeat * 1000, minTimeout * 1000, maxTimeout * 1000] as const;
    this.#core = new Core(
      key,
      founders,
      ...times,
      snapshotEvery,
      maxCommandBytes,
      joins,
      recovers,
      records,
      seed,
      now(),
    );
    this.#handlers = {
      ...host,
      done: (ticket) => this.requests.resolve(ticket),
      refused: (ticket, failure) => this.requests.reject(ticket, new RaftError(...failure)),
    };
  }

  /** Gives the core an input, unless it is stopped. All inputs of one tick share one poll. */
  use(input: (core: Core) => void): void {
    if (!this.#core) return;
    // The poll is queued first, because an input that is refused may still have an answer.
    if (!this.#isPollQueued) void Promise.resolve().then(this.poll);
    this.#isPollQueued = true;
    input(this.#core);
  }

  /** Gives the core a request with a new ticket, and returns its outcome. */
  request(input: (core: Core, ticket: number) => void, signal?: AbortSignal): Promise<unknown> {
    const ticket = ++this.#lastTicket;
    this.use((core) => input(core, ticket));
    return this.requests.add(ticket, signal);
  }

  status(): Parameters<Handlers['status']> | undefined {
    return this.#core?.status();
  }

  /** Carries out the core's events. It must not be called by one of their handlers. */
  readonly poll = (): void => {
    this.#isPollQueued = false;
    try {
      for (const event of this.#core?.poll(now()) ?? []) this.#handle(event);
      if (this.#core) this.#handlers.polled();
      if (this.#core) this.#wakeBy(this.#core.deadline());
    } catch (error) {
      // The remaining events are lost, so this node must not go on.
      this.#handlers.fail(toError('the node has stopped', error));
    }
  };

  /** Ends the timer and the open requests, and frees the core. */
  stop(cause?: RaftError): void {
    const core = this.#core;
    this.#core = undefined;
    clearTimeout(this.#timer);
    const message = `the node has stopped; the request may still take effect${cause ? `: ${cause.message}` : ''}`;
    this.requests.rejectAll(new RaftError('unknown', message, cause));
    try {
      core?.free();
    } catch {
      // A core that has run out of memory can't be freed. `fail` has reported that.
    }
  }

  #handle(event: Record<string, unknown[]>): void {
    const handlers = this.#handlers as unknown as Record<string, (...values: unknown[]) => void>;
    // An earlier handler may have stopped the node.
    if (this.#core) for (const name in event) handlers[name](...event[name]);
  }

  /** Moves the timer only to an earlier time. Waking too early costs one poll, which is less than moving it each time. */
  #wakeBy(deadline: number): void {
    if (deadline >= this.#wakeAt || this.#isPollQueued) return;
    clearTimeout(this.#timer);
    this.#wakeAt = deadline;
    this.#timer = setTimeout(this.#wake, Math.max(0, Math.ceil((deadline - now()) / 1000)));
  }

  readonly #wake = (): void => {
    this.#wakeAt = Infinity;
    this.poll();
  };
}
