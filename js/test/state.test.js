// A state comes back from its snapshot unchanged, or that is an error with a path and a cure.

import assert from 'node:assert/strict';
import { runInNewContext } from 'node:vm';
import { scenario } from './support/world.js';
import { extendedState, plainState } from './support/states.js';

const chain = (length, end) => Array.from({ length }).reduce((next) => ({ next }), end);
const hidden = (object) => Object.defineProperty(object, 'a', { value: 1 });
const getter = (object, key) => Object.defineProperty(object, key, { get: () => 1, enumerable: true });

/** Values that can't come back, each with the end of its path and its kind. */
const REFUSED = [
  [new (class Point {})(), ' is an instance of Point'],
  [new (class Users extends Map {})(), ' is an instance of Users'],
  [new (class Stack extends Array {})(), ' is an instance of Stack'],
  [new (class Day extends Date {})(), ' is an instance of Day'],
  [new (class Map {})(), ' is an instance of Map'],
  [Object.create({ inherited: 1 }), ' is an object with a prototype'],
  [Object.create(Object.create(null)), ' is an object with a prototype'],
  [Object.create(Array.prototype), ' is an object with a prototype'],
  [Object.setPrototypeOf([], null), ' is an object with a prototype'],
  [{ toJSON: () => 1 }, '.toJSON is a function'],
  [getter({}, 'total'), '.total is a getter'],
  [getter([], 0), '[0] is a getter'],
  [hidden({}), '.a is a field that is not enumerable'],
  [hidden([]), '.a is a named field of an Array'],
  [hidden(new Array(2000).fill(0)), '.a is a named field of an Array'],
  [getter(new Array(2000).fill(0), 1999), '[1999] is a getter'],
  [{ [Symbol()]: 1 }, ' is an object with a symbol as a key'],
  [Symbol(), ' is a symbol'],
  [/a/.exec('a'), '.index is a named field of an Array'],
  [Object.assign(new Map(), { limit: 1 }), '.limit is a named field of a Map'],
  [Object.assign(new Date(), { zone: 1 }), '.zone is a named field of a Date'],
  [Object.assign(new Uint8Array(2), { used: 1 }), '.used is a named field of a Uint8Array'],
  [hidden(new Uint8Array(2000)), '.a is a named field of a Uint8Array'],
  [Object.assign(/a/g, { lastIndex: 1 }), ' is a RegExp in the middle of a search'],
  [new Uint8Array(new ArrayBuffer(1, { maxByteLength: 2 })), '.buffer is a resizable ArrayBuffer'],
  [new Uint8Array(new SharedArrayBuffer(1)), '.buffer is an instance of SharedArrayBuffer'],
  [Buffer.from('a'), ' is a Buffer'],
  [new Proxy({}, {}), ' is a Proxy'],
  [new WeakMap(), ' is an instance of WeakMap'],
  [new Error('a'), ' is an instance of Error'],
  [new URL('http://127.0.0.1/'), ' is an instance of URL'],
  [Object(1), ' is an instance of Number'],
  [new Map([['bob', [() => {}]]]), '.get("bob")[0] is a function'],
  [new Map([[Symbol(), 1]]), '.keys()[0] is a symbol'],
  [new Set([1, Symbol()]), '.values()[1] is a symbol'],
  [chain(1001, new Map()), `${'.next'.repeat(15)}… is nested more than 1000 levels deep`],
  [chain(100_000, 1), `${'.next'.repeat(15)}… is nested too deeply`],
];

/** Starts a node whose state is `box.state`. The command `true` makes that `value`. */
async function start(world, id, value, options) {
  const box = { state: null, restores: 0 };
  const apply = (sets) => void (box.state = sets ? value : box.state);
  const restore = (saved) => ([box.state, box.restores] = [saved, box.restores + 1]);
  const stateMachine = { apply, snapshot: () => box.state, restore };
  box.node = await world.start(id, { cluster: ['a'], stateMachine, snapshotEvery: 1, ...options });
  return box;
}

/** Returns what a new start makes of a state, and the bytes of the record with its snapshot. */
async function roundTrip(world, value) {
  world.disks.clear();
  await start(world, 'a', value);
  await world.write(true);
  await world.run(100);
  await world.kill('a');
  const record = Buffer.from(world.disks.get('a')[0].raft[0], 'base64');
  const box = await start(world, 'a', 'not restored');
  await world.settle(box.node.read());
  await world.kill('a');
  return { state: box.state, record };
}

function assertExtended(state) {
  assert.deepEqual(state, extendedState());
  assert.equal(state.byId.get(1), state.byMail.ada);
  assert.equal(state.byMail.ada.self, state.byMail.ada);
  assert.equal(state.bytes.buffer, state.words.buffer);
  assert.deepEqual(Object.keys(state.names), Object.keys(extendedState().names));
}

scenario('plain JSON keeps its bytes, also if it is frozen or from another realm', async (world) => {
  for (const [value, text] of [
    [plainState(), JSON.stringify(plainState()).replace('"zero":0', '"zero":-0')],
    [Object.freeze({ a: Object.freeze([1]) }), '{"a":[1]}'],
    [runInNewContext('({ a: [1] })'), '{"a":[1]}'],
    [chain(1200, 1), JSON.stringify(chain(1200, 1))],
  ]) {
    const { state, record } = await roundTrip(world, value);
    assert(record[0] === 1 && record.includes(`[true,${text}]`) && !record.includes('devalue'));
    assert.equal(JSON.stringify(state), JSON.stringify(value));
  }
});

scenario('each value that JSON would change survives by itself, under a version of its own', async (world) => {
  const shared = [];
  const values = [NaN, [shared, shared], chain(1000, undefined), ...Object.values(extendedState()).map((it) => [it])];
  for (const value of values) {
    const { state, record } = await roundTrip(world, value);
    assert.deepEqual([state, record[0]], [value, 0x81]);
  }
  assert(Number.isNaN((await roundTrip(world, new Date(NaN))).state.getTime()));
  assert.deepEqual((await roundTrip(world, runInNewContext('new Map([[1, [2]]])'))).state, new Map([[1, [2]]]));
});

scenario('a snapshot of several chunks reaches a new member unchanged, and is stored there', async (world) => {
  const padding = 'é'.repeat(100_000);
  const { node } = await start(world, 'a', [extendedState(), padding]);
  await world.write(true);
  await world.run(100);
  const joined = await start(world, 'b', 'not restored');
  await world.settle(node.addNode('b'));
  await world.kill('b');
  for (const { state } of [joined, await start(world, 'b', 'not restored')]) {
    assertExtended(state[0]);
    assert.equal(state[1], padding);
  }
});

scenario('any other value is an error with its path and a cure, and the log stays', async (world) => {
  for (const [value, text] of REFUSED) {
    world.disks.clear();
    const state = { value };
    await start(world, 'a', state);
    await world.write(true);
    const { message } = world.errors[0] ?? assert.fail(`no error for${text}`);
    assert(message.includes(`stateMachine.snapshot().value${text}`), message);
    assert.match(message, /bring back; \w+/);
    await world.kill('a');
    const box = await start(world, 'a', state);
    await world.settle(box.node.read());
    assert(box.state === state && box.restores === 0);
    await world.kill('a');
    assert.deepEqual(world.takeReasons(), ['snapshot']);
  }
});

scenario('a second start of one object gets its empty state back unchanged, or fails', async (world) => {
  const restart = async (state) => {
    const stateMachine = { apply() {}, snapshot: () => state, restore: (saved) => (state = saved) };
    const node = await world.start('a', { cluster: ['a'], stateMachine });
    const { error } = await node.dispatch('serviceStarted', { node: { id: 'a' } });
    await world.kill('a');
    return error ?? state;
  };
  assertExtended(await restart(extendedState()));
  assert.equal(await restart(undefined), undefined);
  assert.deepEqual(world.errors, []);
  assert.match((await restart([new (class Point {})()])).message, /\[0] is an instance of Point/);
  assert.deepEqual(world.takeReasons(), ['snapshot', 'state-machine']);
});

scenario('damage to an extended snapshot is noticed, and a later format stops the node', async (world) => {
  const { record } = await roundTrip(world, new Set());
  const startWith = async (bytes) => {
    world.disks.get('a')[0].raft = [bytes.toString('base64')];
    const { restores } = await start(world, 'a');
    await world.kill('a');
    return [restores, world.takeReasons()];
  };
  record.write('devalue2', record.indexOf('devalue1'));
  assert.deepEqual(await startWith(record), [0, ['damaged']]);
  const sum = record.subarray(0, -4).reduce((sum, byte) => Math.imul(sum ^ byte, 0x1b3), 0x84222325);
  record.writeInt32LE(sum, record.length - 4);
  assert.deepEqual(await startWith(record), [0, ['version']]);
});
