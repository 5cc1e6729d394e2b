// No command is changed on its way through JSON without a word, and trial snapshots find a bad state early.

import assert from 'node:assert/strict';
import { runInNewContext } from 'node:vm';
import { scenario } from './support/world.js';

const said = (world, pattern) => world.logs.filter((line) => pattern.test(line));

class Account {
  #cents = 5;
  total = () => this.#cents;
}

class Point {
  x = 1;
  #double() {
    return 2 * this.x;
  }
  size() {
    return this.#double();
  }
}

class Day extends Date {
  toJSON() {
    return this.getTime();
  }
}

/** Values that JSON can't hold, each with the end of its path and its kind. */
const LOSSES = [
  [new Map(), ' is a Map'],
  [new Set(), ' is a Set'],
  [new Date(), ' is a Date'],
  [new Date(NaN), ' is a Date'],
  [new (class extends Date {})(), ' is a Date'],
  [runInNewContext('new Date()'), ' is a Date'],
  [Buffer.from('abc'), ' is a Buffer'],
  [new Uint8Array(1), ' is a Uint8Array'],
  [new ArrayBuffer(1), ' is an ArrayBuffer'],
  [new URL('http://127.0.0.1/'), ' is a URL'],
  [/a/, ' is a RegExp'],
  [new Error('a'), ' is an Error'],
  [Object(1), ' is a Number'],
  [NaN, ' is NaN'],
  [-Infinity, ' is -Infinity'],
  [1n, ' is a BigInt'],
  [Symbol(), ' is a symbol'],
  [() => {}, ' is a function'],
  [[undefined], '[0] is undefined'],
  [new Array(2 ** 32 - 1), '[0] is undefined'],
  [Object.assign([1], { bob: 1 }), '.bob is a named field of an array'],
  [{ [Symbol()]: 1 }, ' is an object with a symbol as a key'],
  [{ toJSON: () => ({ at: new Date() }) }, '.at is a Date'],
  [{ toJSON: () => new Date() }, ' is a Date'],
  [{ at: new Point(), set: new Set() }, '.set is a Set'],
  [new Account(), ' is an instance of Account with private fields'],
];

/** Starts a single node whose state is `box.state`. A command is the position of the next state in `states`. */
async function startWithStates(world, states, options) {
  const box = { state: states[0] };
  const apply = (position) => void (box.state = states[position]);
  const stateMachine = { apply, snapshot: () => box.state, restore: (saved) => (box.state = saved) };
  await world.start('a', { cluster: ['a'], stateMachine, ...options });
  return box;
}

scenario('a command that JSON would change is refused with its path', async (world) => {
  const node = await world.start('a', { cluster: ['a'] });
  await world.leader();
  const isRefused = (text) => (error) => error.reason === 'invalid' && error.message.includes(text);
  for (const [value, text] of LOSSES) {
    await assert.rejects(node.propose(value), isRefused(`command${text}`));
    await assert.rejects(node.propose([1, { 'a b': value }]), isRefused(`command[1]["a b"]${text}`));
    assert.equal((await node.dispatch('replicateData', { value })).reason, 'invalid');
  }
  await assert.rejects(node.propose(), isRefused('command is undefined'));
  assert.deepEqual([world.takeReasons(), await world.write('first')], [['invalid'], 1]);
});

scenario("instances, undefined fields and a program's own toJSON are taken", async (world) => {
  const node = await world.start('a', { cluster: ['a'] });
  const bytes = Object.assign(Buffer.from('a'), { toJSON: () => 'YQ==' });
  const shared = Object.create(null);
  await world.write({ absent: undefined, day: new Day(7), bytes, bound: { toJSON: Number.bind(null, 3) }, shared });
  await world.write([shared, shared, Object.assign([], { absent: undefined })]);
  assert.deepEqual(said(world, /JSON/), []);
  await world.write([new Point()]);
  assert.deepEqual(said(world, /JSON/), ['command[0] is an instance of Point, which JSON changes to a plain object']);
  assert.deepEqual(node.list, [{ day: 7, bytes: 'YQ==', bound: 3, shared: {} }, [{}, {}, []], [{ x: 1 }]]);
});

scenario('-0 survives in a command and in a snapshot', async (world) => {
  const command = { zeros: [0, -0, '-0', { toJSON: () => -0 }] };
  const expected = { zeros: [0, -0, '-0', -0] };
  for (const id of 'ab') await world.start(id, { cluster: [...'abc'], snapshotEvery: 1 });
  await world.write(command);
  await world.run(200);
  const restored = [];
  (await world.start('c', { cluster: [...'abc'] })).subscribe('restored', ({ data }) => restored.push(data));
  await world.agree(1);
  const late = world.nodes.get('c');
  assert.deepEqual([late.list, late.getData(), restored], [[expected], expected, [expected]]);
});

scenario('a bad state is an error right after its command, long before its first snapshot', async (world) => {
  await startWithStates(world, [{}, { value: new Point() }]);
  for (const position of [0, 0, 0, 0]) await world.write(position);
  assert.deepEqual(world.errors, []);
  await world.write(1);
  assert.deepEqual(world.takeReasons(), ['snapshot']);
});

scenario('a Buffer in the empty state is an error at the start, but an unset state is none', async (world) => {
  await startWithStates(world, [undefined]);
  assert.deepEqual(world.errors, []);
  await world.kill('a');
  await startWithStates(world, [{ key: Buffer.from('a') }]);
  assert.deepEqual(world.takeReasons(), ['snapshot']);
});

scenario('trial snapshots of a large state are rare', async (world) => {
  let trials = 0;
  const state = 'x'.repeat(100_000);
  const stateMachine = { apply() {}, snapshot: () => ++trials && state, restore() {} };
  await world.start('a', { cluster: ['a'], stateMachine, appends: true });
  for (let n = 0; n < 300; n++) await world.write(n);
  // At the start, after 1, 2, 4 … 128 commands, and then after every 98.
  assert.equal(trials, 10);
});

scenario('the log of a state that no snapshot can hold stays until the program is corrected', async (world) => {
  class Users extends Set {}
  let users;
  const start = (snapshot) => {
    users = undefined;
    const apply = (name) => (users ??= new Users()).add(name).size;
    const stateMachine = { apply, snapshot, restore: (saved) => (users = new Users(saved.users)) };
    return world.start('a', { cluster: ['a'], stateMachine, snapshotEvery: 10, appends: true });
  };
  await start(() => ({ users }));
  for (let n = 0; n < 25; n++) await world.write(n);
  assert.deepEqual(world.takeReasons(), ['snapshot']);
  await world.kill('a');
  await start(() => ({ users: [...(users ?? [])] }));
  assert.equal(await world.write('last'), 26);
});
