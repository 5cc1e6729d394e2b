// The states of the specimens in `tests/specimens/library/`. Don't change them.

export function plainState() {
  const users = [{ name: 'Zoë 🦀', cents: 1.5e21, tags: [] }, null, true];
  const names = JSON.parse('{"__proto__":{"7":1,"b":2}}');
  return { users, names, zero: -0, text: '"\\\n<\u2028\ud800]', likeDevalue: [['Map', 1, 2], -1] };
}

/** JSON would change each of its fields. */
export function extendedState() {
  const account = { cents: 5n };
  account.self = account;
  const buffer = Uint8Array.from([1, 2, 3, 4, 5, 6, 7, 8]).buffer;
  return {
    byId: new Map([[1, account]]),
    byMail: Object.assign(Object.create(null), { ada: account, constructor: 1 }),
    names: Object.assign(JSON.parse('{"z":0,"__proto__":{"a":1},"__proto___":2,"toString":3}'), { absent: undefined }),
    set: new Set(['b', 'a', plainState()]),
    since: new Date(1234),
    numbers: [NaN, Infinity, -Infinity, -0],
    holes: Object.assign(new Array(3), { 1: undefined }),
    sparse: Object.assign(new Array(2 ** 32 - 1), { 1000: 1 }),
    pattern: /a\/b/giu,
    bytes: new Uint8Array(buffer, 1, 3),
    words: new Uint16Array(buffer),
    view: new DataView(buffer, 2),
    floats: new Float64Array(300).fill(NaN),
  };
}
