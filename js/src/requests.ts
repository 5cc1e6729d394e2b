// The open requests of a running node: a promise for each ticket.

type Request = { resolve(value: unknown): void; reject(error: unknown): void; signal?: AbortSignal };

export class Requests {
  readonly #open = new Map<number, Request>();
  /** The tickets of each signal. Node warns if a signal has more than ten listeners, so they share one. */
  readonly #bySignal = new Map<AbortSignal, Set<number>>();
  readonly #cancel: (ticket: number) => void;

  /** `cancel` is called for each ticket whose signal aborts. */
  constructor(cancel: (ticket: number) => void) {
    this.#cancel = cancel;
  }

  add(ticket: number, signal?: AbortSignal): Promise<unknown> {
    if (signal) {
      if (!this.#bySignal.has(signal)) signal.addEventListener('abort', this.#abort);
      this.#bySignal.set(signal, (this.#bySignal.get(signal) ?? new Set<number>()).add(ticket));
    }
    return new Promise((resolve, reject) => this.#open.set(ticket, { resolve, reject, signal }));
  }

  resolve(ticket: number, value?: unknown): void {
    this.#take(ticket)?.resolve(value);
  }

  reject(ticket: number, error: unknown): void {
    this.#take(ticket)?.reject(error);
  }

  rejectAll(error: unknown): void {
    for (const ticket of this.#open.keys()) this.reject(ticket, error);
  }

  readonly #abort = (event: Event): void => {
    const signal = event.target as AbortSignal;
    for (const ticket of this.#bySignal.get(signal) ?? []) {
      this.#cancel(ticket);
      this.reject(ticket, signal.reason);
    }
  };

  #take(ticket: number): Request | undefined {
    const request = this.#open.get(ticket);
    this.#open.delete(ticket);
    if (request?.signal) this.#release(request.signal, ticket);
    return request;
  }

  #release(signal: AbortSignal, ticket: number): void {
    const tickets = this.#bySignal.get(signal);
    tickets?.delete(ticket);
    if (tickets?.size) return;
    this.#bySignal.delete(signal);
    signal.removeEventListener('abort', this.#abort);
  }
}
