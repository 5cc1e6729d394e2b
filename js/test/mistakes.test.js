// A programmer's ordinary mistakes are named, and confirmed data stays.

import assert from 'node:assert/strict';
import { copy, scenario } from './support/world.js';

const said = (world, pattern) => world.logs.filter((line) => pattern.test(line));

scenario('the snapshot of a node without a state machine is never restored', async (world) => {
  const options = { cluster: [...'abc'], snapshotEvery: 5, minimumElectionTime: 3000 };
  await world.start('c', { ...options, stateMachine: undefined, minimumElectionTime: 300 });
  await world.start('a', options);
  for (let n = 0; n < 12; n++) await world.write(n);
  const late = await world.start('b', options);
  await assert.rejects(world.settle(late.read()), { message: /has no state machine's state/ });
  assert.deepEqual([world.takeReasons(), late.list], [['state-machine'], []]);
});

scenario(
  'a snapshot with the state null, as an old node without a state machine sends it, gets a warning',
  async (world) => {
    const start = (state) => {
      const stateMachine = { apply() {}, snapshot: () => state, restore() {} };
      return world.start('a', { cluster: ['a'], stateMachine, snapshotEvery: 5 });
    };
    await start(null);
    for (let n = 0; n < 12; n++) await world.write(n);
    const warnings = [];
    for (const state of [null, []]) {
      await world.kill('a');
      await start(state);
      warnings.push(said(world, /has the state null/).length);
    }
    assert.deepEqual(warnings, [0, 1]);
  },
);

scenario('what apply and listeners do to their arguments reaches nothing else', async (world) => {
  const spoil = (data) => void (data.cents = 5n);
  const node = await world.start('a', { cluster: ['a'], stateMachine: { apply: spoil, snapshot() {}, restore() {} } });
  node.subscribe('committed', ({ data }) => spoil(data));
  node.subscribe('replicateData', spoil);
  await world.write({ cents: 1 });
  assert.deepEqual(node.getData(), { cents: 1 });
  assert((await world.settle(node.dispatch('replicateData', { cents: 2 }))).committed);
  spoil(node.getData());
  await node.destroy();
  assert.deepEqual(world.disks.get('a')[0].data, { cents: 2 });
});

scenario('the rejection of propose leads to what apply has thrown', async (world) => {
  const stateMachine = { apply: () => assert.fail('no funds'), snapshot() {}, restore() {} };
  const node = await world.start('a', { cluster: ['a'], stateMachine });
  await assert.rejects(world.settle(node.propose(1)), (error) => error.cause.cause.message === 'no funds');
  assert.deepEqual(world.takeReasons(), ['state-machine']);
});

scenario('doubtful options get a warning at the start, on the console if nobody listens', async (world) => {
  await world.start('a', { cluster: ['a'] });
  await world.kill('a');
  const node = world.create('a', { cluster: [...'abc'], peers: [], heartbeat: 500 });
  const [warn, lines] = [console.warn, []];
  console.warn = (line) => lines.push(line);
  node.clean('log');
  const { started } = await node.dispatch('serviceStarted', { node: { id: 'a' } }).finally(() => (console.warn = warn));
  assert(started);
  assert.match(lines.join(), /"peers" is unknown.*list of founders differs.*heartbeat isn't shorter/);
});

scenario('a seeded Math.random does not repeat a session', async (world) => {
  Math.random = () => 0.5;
  await world.three();
  for (const length of [1, 2]) {
    await world.kill('c');
    world.disks.delete('c');
    const node = await world.start('c', { cluster: [...'abc'] });
    assert.equal(await world.settle(node.propose('same')), length);
  }
});

scenario(
  'an emptied founder that is initialized again stops when it meets its cluster, and keeps its state',
  async (world) => {
    for (const id of 'abc') await world.start(id, { cluster: ['a'] });
    for (const id of 'bc') await world.settle(world.nodes.get('a').addNode(id));
    await world.write('old');
    await world.kill('a');
    world.disks.delete('a');
    world.cut.add('a');
    const founder = await world.start('a', { cluster: ['a'] });
    await world.settle(founder.propose('new'));
    await world.run(1000);
    const stored = copy(world.disks.get('a'));
    world.cut.clear();
    await world.run(1000);
    await assert.rejects(founder.read(), { reason: 'not-running', message: /history conflicts.*start with `join`/ });
    assert.deepEqual([world.takeReasons(), world.disks.get('a')], [['conflict'], stored]);
    assert.equal(await world.write('last'), 2);
  },
);

scenario('a restore that hangs is reported', async (world) => {
  let answer;
  const persistAgent = { persist() {}, restore: () => new Promise((resolve) => (answer = resolve)) };
  const starting = world.start('a', { persistAgent });
  await world.until(() => said(world, /the start waits for the storage/).length);
  answer();
  await starting;
});
