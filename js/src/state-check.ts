// Finds out how a state can be stored so that it comes back unchanged. It accepts only what it knows to survive.

import { pathStep } from './json-changes.js';

/** `json` is a tree of JSON's own values, and `json-with-negative-zero` has `-0` too. Anything else needs `devalue`. */
export type StateKind = 'json' | 'json-with-negative-zero' | 'extended';

/** devalue calls itself for each level. A node must not write what another one lacks the stack to read. */
const MAX_EXTENDED_DEPTH = 1000;

/** A `Set` of V8 holds at most 2²⁴ values. */
const MAX_SET_SIZE = 1 << 23;

/** The longest path that a message shows whole. */
const MAX_SHOWN_STEPS = 16;

/** The length of an array above which listing its keys is slow. */
const MAX_LISTED_LENGTH = 256;

const CONVERT = 'convert it to plain data in snapshot(), and back in restore';
const USE_FIELD = 'keep its value in an ordinary field of a plain object';
const FLATTEN = 'keep such objects in a list or a Map, and let them refer to each other by ids';

/** The built-in classes that survive. */
const BUILT_IN = /^(Object|Array|Map|Set|Date|RegExp|ArrayBuffer|DataView|(Big)?(Int|Uint|Float)\d+(Clamped)?Array)$/;

/** A field, a position, or the text of another step. */
type Step = string | number | (() => string);

/** The name of the built-in class of each prototype, or '' for any other prototype. */
const builtInNames = new WeakMap<object, string>();

/** Returns how a state can be stored, or throws an error with a path and a cure. `name` begins the path. */
export function checkState(name: string, state: unknown): StateKind {
  return new Check(name).run(state);
}

class Check {
  readonly #name: string;
  readonly #path: Step[] = [];
  readonly #seen = [new Set<object>()];
  /** Only Node.js can recognise a proxy. */
  readonly #util = globalThis.process?.getBuiltinModule?.('node:util');
  #isExtended = false;
  #hasNegativeZero = false;
  #tooDeep: Step[] | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  run(state: unknown): StateKind {
    // More likely than such a state is a forgotten `return`.
    if (state === undefined) this.#refuse('undefined', 'return the state, or null if there is none');
    try {
      this.#visit(state);
    } catch (error) {
      // Browsers name a full stack differently.
      const isStackFull = error instanceof RangeError || (error as Error)?.name === 'InternalError';
      if (isStackFull && this.#tooDeep) this.#refuse('nested too deeply', FLATTEN, this.#tooDeep);
      throw error;
    }
    if (!this.#isExtended) return this.#hasNegativeZero ? 'json-with-negative-zero' : 'json';
    if (this.#tooDeep) this.#refuse(`nested more than ${MAX_EXTENDED_DEPTH} levels deep`, FLATTEN, this.#tooDeep);
    return 'extended';
  }

  #visit(value: unknown): void {
    const type = typeof value;
    if (type === 'string' || type === 'boolean' || value === null) return;
    if (type === 'function' || type === 'symbol') this.#refuse(`a ${type}`, 'keep a name for it instead, as a string');
    if (Number.isFinite(value)) this.#hasNegativeZero ||= Object.is(value, -0);
    else if (type !== 'object' || !this.#isNew(value as object)) this.#isExtended = true;
    else this.#visitObject(value as object);
  }

  #visitAt(step: Step, value: unknown): void {
    if (this.#path.push(step) > MAX_EXTENDED_DEPTH) this.#tooDeep ??= [...this.#path];
    this.#visit(value);
    this.#path.pop();
  }

  #isNew(value: object): boolean {
    for (const set of this.#seen) if (set.has(value)) return false;
    if (this.#seen[0].add(value).size === MAX_SET_SIZE) this.#seen.unshift(new Set());
    return true;
  }

  #visitObject(value: object): void {
    if (this.#util?.types.isProxy(value)) this.#refuse('a Proxy', CONVERT);
    const prototype = Object.getPrototypeOf(value);
    const name = prototype ? findBuiltInName(prototype) : 'Object';
    // The tag tells an array from an object that merely has its prototype.
    if (!name || Object.prototype.toString.call(value) !== `[object ${name}]`) this.#refuseInstance(value, name);
    // JSON would call a `toJSON` that somebody has added to a built-in prototype.
    this.#isExtended ||= !prototype || typeof prototype.toJSON === 'function';
    if (name === 'Object') {
      for (const key of Reflect.ownKeys(value)) this.#visitField(value, key);
    } else if (name === 'Array') {
      this.#visitArray(value as unknown[]);
    } else {
      this.#isExtended = true;
      this.#visitBuiltIn(value, name);
    }
  }

  #visitArray(array: unknown[]): void {
    const { length } = array;
    if (length > MAX_LISTED_LENGTH && !hasHole(array) && this.#showsSameFields(array, new Array(length))) {
      for (let position = 0; position < length; position++) this.#visitField(array, position);
      return;
    }
    // The positions come first, and `length` is the first of the other keys.
    const keys = Reflect.ownKeys(array);
    const count = keys.lastIndexOf('length');
    this.#refuseFields(keys.slice(count + 1), 'Array');
    this.#isExtended ||= count < length;
    for (let n = 0; n < count; n++) this.#visitField(array, count < length ? Number(keys[n]) : n);
  }

  #visitBuiltIn(value: object, name: string): void {
    this.#refuseFields(this.#listAddedFields(value, name), name);
    let position = 0;
    if (name === 'Map') {
      for (const [key, item] of value as Map<unknown, unknown>) {
        const at = position++;
        this.#visitAt(() => `.keys()[${at}]`, key);
        this.#visitAt(() => (Object(key) === key ? `.values()[${at}]` : `.get(${showKey(key)})`), item);
      }
    } else if (name === 'Set') {
      for (const item of value as Set<unknown>) {
        const at = position++;
        this.#visitAt(() => `.values()[${at}]`, item);
      }
    } else if (name === 'RegExp') {
      if ((value as RegExp).lastIndex !== 0)
        this.#refuse('a RegExp in the middle of a search', 'set its lastIndex to 0');
    } else if (name === 'ArrayBuffer') {
      const { resizable, detached } = value as { resizable?: boolean; detached?: boolean };
      if (resizable || detached) this.#refuse(`a ${detached ? 'detached' : 'resizable'} ArrayBuffer`, CONVERT);
    } else if (ArrayBuffer.isView(value)) {
      this.#visitAt('buffer', value.buffer);
    }
  }

  /** Returns the keys that an instance of a built-in class doesn't have by itself. */
  #listAddedFields(value: object, name: string): (string | symbol)[] {
    if (name === 'RegExp') return Reflect.ownKeys(value).slice(1);
    if (!name.endsWith('Array')) return Reflect.ownKeys(value);
    const { buffer, byteOffset, length } = value as Uint8Array;
    if (length > MAX_LISTED_LENGTH) {
      const bare = new (Object.getPrototypeOf(value).constructor)(buffer, byteOffset, length);
      if (this.#showsSameFields(value, bare)) return [];
    }
    return Reflect.ownKeys(value).slice(length);
  }

  /** Compares the named fields of two lists without making a string of each position. Only Node.js can do that. */
  #showsSameFields(list: object, bare: object): boolean {
    const options = { showHidden: true, maxArrayLength: 0, depth: 0, customInspect: false };
    return this.#util !== undefined && this.#util.inspect(list, options) === this.#util.inspect(bare, options);
  }

  #visitField(owner: object, key: PropertyKey): void {
    if (typeof key === 'symbol') this.#refuse('an object with a symbol as a key', 'use a string as the key');
    const field = Object.getOwnPropertyDescriptor(owner, key)!;
    if (field.enumerable && 'value' in field) return this.#visitAt(key, field.value);
    this.#path.push(key);
    this.#refuse('value' in field ? 'a field that is not enumerable' : 'a getter or a setter', USE_FIELD);
  }

  #refuseFields([key]: (string | symbol)[], name: string): void {
    if (key === undefined) return;
    this.#path.push(String(key));
    this.#refuse(`a named field of ${withArticle(name)}`, USE_FIELD);
  }

  #refuseInstance(value: object, builtInName: string): never {
    const prototype = Object.getPrototypeOf(value);
    const name = !builtInName && Object.hasOwn(prototype, 'constructor') && prototype.constructor?.name;
    if (name === 'Buffer') this.#refuse('a Buffer', 'keep new Uint8Array(buffer) instead');
    this.#refuse(name ? `an instance of ${name}` : 'an object with a prototype or a tag of its own', CONVERT);
  }

  #refuse(kind: string, cure: string, path = this.#path): never {
    const steps = path.slice(0, MAX_SHOWN_STEPS).map((step) => (typeof step === 'function' ? step() : pathStep(step)));
    const rest = path.length > MAX_SHOWN_STEPS ? '…' : '';
    throw new Error(`${this.#name}${steps.join('')}${rest} is ${kind}, which a snapshot can't bring back; ${cure}`);
  }
}

/** Judges a prototype by its constructor's source, because prototypes differ between realms, as in Jest. */
function findBuiltInName(prototype: object): string {
  let name = builtInNames.get(prototype);
  if (name === undefined) {
    const made = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
    const source = typeof made === 'function' && made.prototype === prototype && Function.prototype.toString.call(made);
    name = /^function (\w+)\(\) \{\s*\[native code]/.exec(source || '')?.[1] ?? '';
    if (!BUILT_IN.test(name)) name = '';
    builtInNames.set(prototype, name);
  }
  return name;
}

function hasHole(array: unknown[]): boolean {
  for (let position = 0; position < array.length; position++) if (!(position in array)) return true;
  return false;
}

function withArticle(name: string): string {
  return `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`;
}

function showKey(key: unknown): string {
  return typeof key === 'string' ? JSON.stringify(key) : String(key);
}
