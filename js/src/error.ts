// The package's one kind of error.

/** The cause of an error, for programs. `docs/library.md` says what to do about each. */
export type RaftErrorReason =
  | 'invalid'
  | 'not-running'
  | 'not-leader'
  | 'busy'
  | 'unknown'
  | 'result-lost'
  | 'replaced'
  | 'storage'
  | 'locked'
  | 'full'
  | 'snapshot'
  | 'conflict'
  | 'damaged'
  | 'version'
  | 'foreign'
  | 'misdirected'
  | 'repeated'
  | 'state-machine'
  | 'listener'
  | 'internal';

export class RaftError extends Error {
  override readonly name = 'RaftError';
  readonly reason: RaftErrorReason;

  constructor(reason: RaftErrorReason, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.reason = reason;
  }
}

/** Returns a text for anything that was thrown. Even `String` throws for some values. */
export function describe(thrown: unknown): string {
  try {
    return thrown instanceof Error ? thrown.message : String(thrown);
  } catch {
    return typeof thrown;
  }
}

/** Wraps what a function of the program has thrown. */
export function wrapError(reason: RaftErrorReason, what: string, cause: unknown): RaftError {
  return new RaftError(reason, `${what}: ${describe(cause)}`, cause);
}

/** Converts what this package or its core has thrown. `what` names the action that failed. */
export function toError(what: string, thrown: unknown): RaftError {
  if (thrown instanceof RaftError) return thrown;
  if (Array.isArray(thrown)) return new RaftError(thrown[0], `${what}: ${thrown[1]}`);
  return wrapError('internal', what, thrown);
}
