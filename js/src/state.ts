// Turns a state into text from which it comes back unchanged.
//
// A snapshot is `[last command, state]`, or `[last command]` at a node that has no state machine. If the state isn't plain
// JSON, it is in devalue's format, and the name of that format follows the last bracket. Such a text is no JSON, so no
// earlier release can misread it. `crates/raft/src/binding/extended.rs` keeps it from getting there at all.

import { defaultStringifyOperations, stringify, unflatten } from 'devalue';
import { RaftError } from './error.js';
import { toJsonWithNegativeZero } from './json.js';
import { checkState } from './state-check.js';

/** The name is stored, so it stays when devalue is upgraded. The specimens show whether that still reads them. */
const EXTENDED = 'devalue1';

/** A state as JSON, and the name of its format, which is empty for plain JSON. */
export type EncodedState = { text: string; format: string };

/** devalue refuses the key `__proto__`, which any user may choose as a name. So such keys get one more underscore. */
const PROTO_KEY = /^__proto__+$/;
const escapeKey = (key: string) => (PROTO_KEY.test(key) ? `${key}_` : key);
const unescapeKey = (key: string | number) => (typeof key === 'string' && PROTO_KEY.test(key) ? key.slice(0, -1) : key);

/** Throws if the state wouldn't come back unchanged. `name` stands for it in messages. */
export function encodeState(name: string, state: unknown): EncodedState {
  const kind = checkState(name, state);
  if (kind === 'json') return { text: JSON.stringify(state), format: '' };
  if (kind === 'json-with-negative-zero') return { text: toJsonWithNegativeZero(state), format: '' };
  const text = stringify(state, undefined, {
    operations: {
      shapeOf(value) {
        const shape = defaultStringifyOperations.shapeOf(value);
        return 'keys' in shape ? { ...shape, keys: shape.keys.map(escapeKey) } : shape;
      },
      get: (value, key) => value[unescapeKey(key)],
    },
  });
  return { text, format: EXTENDED };
}

export function joinSnapshot(command: string, state?: EncodedState): string {
  return state ? `[${command},${state.text}]${state.format}` : `[${command}]`;
}

/** Returns the last command, and the state if there is one. */
export function splitSnapshot(snapshot: string): [command: unknown, state?: unknown] {
  const end = snapshot.lastIndexOf(']') + 1;
  const format = snapshot.slice(end).trim();
  if (format === '') return JSON.parse(snapshot);
  if (format !== EXTENDED) {
    throw new RaftError('version', `a snapshot has the later format ${format.slice(0, 20)}; upgrade this node`);
  }
  const [command, state] = JSON.parse(snapshot.slice(0, end));
  return [command, unflatten(state, undefined, { operations: { set } })];
}

function set(target: Record<string | number, unknown>, key: string | number, value: unknown): void {
  const name = unescapeKey(key);
  // An assignment would reach the setter of `__proto__`, or fail at a field of a frozen prototype.
  if (name in target)
    Object.defineProperty(target, name, { value, writable: true, enumerable: true, configurable: true });
  else target[name] = value;
}
