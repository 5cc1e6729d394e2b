// Finds what a command would lose on its way through JSON.

/** What JSON would change. The texts have a path and a kind, as in ".users is a Map". */
export type JsonChanges = {
  /** The first value whose data doesn't come back. */
  loss?: string;
  /** The first instance of a class. Its fields come back, in a plain object. */
  instance?: string;
  hasNegativeZero?: boolean;
};

type Key = string | number;

/** A search under way. `path` leads to the current value, through `ancestors`. */
type Search = JsonChanges & { path: Key[]; ancestors: unknown[] };

/** A class, and whether JSON would miss fields of its instances. */
type Class = { name: string; hasPrivateFields: boolean };

/** The classes by their prototypes. A command may have millions of instances, and judging a class reads its source. */
const classes = new WeakMap<object, Class>();

/** Searches a value up to its first loss. Undefined fields and the program's own `toJSON` count as intended. */
export function findJsonChanges(value: unknown): JsonChanges {
  const search: Search = { path: [], ancestors: [] };
  visit(value, search);
  return search;
}

function visit(given: unknown, search: Search): void {
  if (typeof given === 'string' || typeof given === 'boolean' || given === null) return;
  const value = typeof given === 'number' ? given : applyOwnToJson(given, search.path);
  switch (typeof value) {
    case 'number':
      if (!Number.isFinite(value)) search.loss = describe(search.path, String(value));
      search.hasNegativeZero ||= Object.is(value, -0);
      break;
    case 'undefined':
      search.loss = describe(search.path, 'undefined');
      break;
    case 'bigint':
      search.loss = describe(search.path, 'a BigInt');
      break;
    case 'function':
    case 'symbol':
      search.loss = describe(search.path, `a ${typeof value}`);
      break;
    case 'object':
      if (search.ancestors.includes(given)) search.loss = describe(search.path, 'a circular reference');
      else if (value !== null) visitObject(value, given, search);
  }
}

/** Visits `value`, which is `given` or what its `toJSON` has returned. */
function visitObject(value: object, given: unknown, search: Search): void {
  search.ancestors.push(given);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length && !search.loss; index++) visitField(index, value[index], search);
    search.loss ??= findNamedField(value, search.path);
  } else {
    checkClass(value, search);
    for (const key of search.loss ? [] : Object.keys(value)) {
      const field = (value as Record<string, unknown>)[key];
      if (field !== undefined) visitField(key, field, search);
      if (search.loss) break;
    }
  }
  search.ancestors.pop();
}

function visitField(key: Key, field: unknown, search: Search): void {
  search.path.push(key);
  visit(field, search);
  search.path.pop();
}

/** Returns what the program's own `toJSON` makes of a value, or else the value. */
function applyOwnToJson(value: unknown, path: Key[]): unknown {
  const toJSON = (value as { toJSON?: unknown } | undefined)?.toJSON;
  if (typeof toJSON !== 'function' || isBuiltIn(String(toJSON), value)) return value;
  return toJSON.call(value, String(path.at(-1) ?? '')) ?? null;
}

/**
 * Tells by its source whether a value's `toJSON` comes with the platform, as that of `Date` does. Nobody has chosen such
 * a conversion, and nothing reverses it. Node.js writes those of `Buffer` and `URL` in JavaScript.
 */
function isBuiltIn(source: string, value: unknown): boolean {
  if (ArrayBuffer.isView(value)) return /type: ?['"]Buffer['"]/.test(source);
  if (value instanceof URL) return source === String(URL.prototype.toJSON);
  return /^function toJSON\(\) \{\s*\[native code]/.test(source);
}

/** Finds a named field of an array without holes. Listing the values is much faster than listing the keys. */
function findNamedField(array: unknown[], path: Key[]): string | undefined {
  if (Object.values(array).length === array.length) return undefined;
  const name = Object.keys(array).find(
    (key, position) => position >= array.length && array[key as never] !== undefined,
  );
  return name === undefined ? undefined : describe([...path, name], 'a named field of an array');
}

/** Judges an object by its class. It compares no prototypes, because those differ between realms, as in Jest. */
function checkClass(value: object, search: Search): void {
  const tag = Object.prototype.toString.call(value);
  const prototype = Object.getPrototypeOf(value);
  if (tag !== '[object Object]') {
    // A `Buffer` has the tag of a `Uint8Array`.
    const name = value.constructor?.name === 'Buffer' ? 'Buffer' : tag.slice('[object '.length, -1);
    search.loss = describe(search.path, `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`);
  } else if (prototype && Object.getPrototypeOf(prototype)) {
    const { name, hasPrivateFields } = findClass(prototype);
    if (hasPrivateFields) search.loss = describe(search.path, `an instance of ${name} with private fields`);
    search.instance ??= describe(search.path, `an instance of ${name}`);
  } else if (Object.getOwnPropertySymbols(value).some(Object.prototype.propertyIsEnumerable, value)) {
    search.loss = describe(search.path, 'an object with a symbol as a key');
  }
}

function findClass(prototype: object): Class {
  let found = classes.get(prototype);
  if (!found) {
    found = { name: prototype.constructor?.name, hasPrivateFields: false };
    // Only its source tells that a class has private fields. A private name that is only ever called is a method.
    for (let at = prototype; at; at = Object.getPrototypeOf(at)) {
      found.hasPrivateFields ||= /\.#[\w$]+(?![\w$(])/.test(String(at.constructor));
    }
    classes.set(prototype, found);
  }
  return found;
}

function describe(path: Key[], kind: string): string {
  return `${path.map(pathStep).join('')} is ${kind}`;
}

export function pathStep(key: Key): string {
  return /^[a-z_$][\w$]*$/i.test(String(key)) ? `.${key}` : `[${JSON.stringify(key)}]`;
}
