// Finds what a value would lose on its way through JSON.

/** A value that doesn't come back as it was. Unless `isLoss` is set, all its data does. */
export type JsonChange = { path: string; what: string; isLoss: boolean };

/** Returns the first loss, or else the first other change. `toJSON` and undefined fields count as intended. */
export function findJsonChange(value: unknown): JsonChange | undefined {
  return visit(value, '', []);
}

/** Describes a change, as in "state.users is a Map, which JSON can't hold". */
export function describeJsonChange(root: string, { path, what, isLoss }: JsonChange): string {
  return `${root}${path} is ${what}, which JSON ${isLoss ? "can't hold" : 'changes'}`;
}

const loss = (what: string): JsonChange => ({ path: '', what, isLoss: true });

function visit(given: unknown, key: string | number, ancestors: unknown[]): JsonChange | undefined {
  if (typeof given === 'string' || typeof given === 'boolean' || given === null) return undefined;
  const toJSON = (given as { toJSON?: unknown } | undefined)?.toJSON;
  const value = typeof toJSON === 'function' ? (toJSON.call(given, String(key)) ?? null) : given;
  switch (typeof value) {
    case 'number':
      if (Object.is(value, -0)) return { path: '', what: '-0', isLoss: false };
      return Number.isFinite(value) ? undefined : loss(String(value));
    case 'undefined':
      return loss('undefined');
    case 'bigint':
      return loss('a BigInt');
    case 'function':
    case 'symbol':
      return loss(`a ${typeof value}`);
    case 'object':
      if (ancestors.includes(given)) return loss('a circular reference');
      return value === null ? undefined : visitFields(value, given, ancestors);
  }
}

function visitFields(value: Record<string, unknown>, given: unknown, ancestors: unknown[]): JsonChange | undefined {
  const isArray = Array.isArray(value);
  let found = isArray ? checkArray(value) : checkClass(value);
  if (found?.isLoss) return found;
  ancestors.push(given);
  for (const key of isArray ? value.keys() : Object.keys(value)) {
    const field = value[key];
    const change = field === undefined && !isArray ? undefined : visit(field, key, ancestors);
    if (!change || (found && !change.isLoss)) continue;
    found = { ...change, path: describeKey(key) + change.path };
    if (found.isLoss) break;
  }
  ancestors.pop();
  return found;
}

/** Finds a named field of an array. Those come after the indexes. */
function checkArray(array: unknown[]): JsonChange | undefined {
  const last = Object.keys(array).at(-1);
  if (last === undefined || Number(last) < array.length) return undefined;
  return { ...loss('a named field of an array'), path: describeKey(last) };
}

/** Judges an object by its class. It compares no prototypes, because those differ between realms, as in Jest. */
function checkClass(value: object): JsonChange | undefined {
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (tag !== 'Object') return loss(`${/^[AEIO]/.test(tag) ? 'an' : 'a'} ${tag}`);
  const classes = [];
  for (let at = Object.getPrototypeOf(value); at && Object.getPrototypeOf(at); at = Object.getPrototypeOf(at)) {
    classes.push(at.constructor);
  }
  if (classes.length === 0) return undefined;
  // Only its source tells that a class has private fields.
  const isLoss = classes.some((it) => /\.#/.test(String(it)));
  return { path: '', what: `an instance of ${classes[0]?.name}${isLoss ? ' with private fields' : ''}`, isLoss };
}

function describeKey(key: string | number): string {
  return /^[a-z_$][\w$]*$/i.test(String(key)) ? `.${key}` : `[${JSON.stringify(key)}]`;
}
