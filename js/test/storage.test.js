// Failed writes, damaged records, and what earlier releases stored.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { checkout } from './support/tools.js';
import { copy, scenario } from './support/world.js';

for (const appends of [true, false]) {
  const agent = appends ? 'append' : 'persist';

  scenario(`${agent} throws at the leader, and then works again`, async (world) => {
    const [leader] = await world.three({ appends });
    await world.write(1);
    leader.isDiskFull = true;
    assert.equal((await world.settle(leader.dispatch('replicateData', 2))).reason, 'unknown');
    const length = await world.write(3);
    leader.isDiskFull = false;
    await world.agree(length);
    assert.equal(world.errors[0].message, `${agent} failed: the disk is full`);
    assert.deepEqual(world.takeReasons(), ['storage']);
  });

  scenario(`all nodes restart from what ${agent} has stored`, async (world) => {
    await world.three({ appends, snapshotEvery: 7 });
    for (let n = 1; n <= 30; n++) await world.write(n);
    for (const id of 'abc') await world.kill(id);
    await world.three({ appends });
    await world.agree(30);
    assert.equal(await world.write(31), 31);
  });
}

scenario('a node does not start from a damaged state, and leaves it as it is', async (world) => {
  const node = await world.start('a', { appends: true });
  for (const data of [1, 2, 3]) await world.settle(node.propose(data));
  await world.kill('a');
  const [state, first, second] = world.disks.get('a');
  const cases = [
    ['a', [state, { raft: first.raft.replace(/(?<=^.{8})./, (letter) => (letter === 'A' ? 'B' : 'A')) }], 'damaged'],
    ['a', [state, second], 'damaged'],
    ['a', [state, null], 'damaged'],
    ['a', { ...state, raft: [] }, 'damaged'],
    ['a', { ...state, raft: undefined }, 'damaged'],
    ['a', JSON.stringify(state), 'damaged'],
    ['a', { data: JSON.stringify(state) }, 'damaged'],
    ['a', { rows: [state] }, 'damaged'],
    ['a', { ...state, raft: undefined, last: undefined }, 'damaged'],
    ['a', { ...state, raft: ['AgAAAAAA'] }, 'version'],
    ['b', state, 'foreign'],
  ];
  for (const [id, stored, reason] of cases) {
    world.disks.set(id, copy(stored));
    const { started, error } = await world.create(id).dispatch('serviceStarted', { node: { id } });
    await world.run(1000);
    assert.deepEqual([started, error.reason, world.takeReasons()], [false, reason, [reason]]);
    assert.deepEqual(world.disks.get(id), copy(stored));
  }
});

scenario('bytes, a Map and a Response are not taken for an empty state', async (world) => {
  for (const stored of [Buffer.from('{}'), new Uint8Array(), new Map([['term', 1]]), new Response('{}')]) {
    await world.start('a', { persistAgent: { persist: assert.fail, restore: () => stored } });
    assert.deepEqual(world.takeReasons(), ['damaged']);
  }
});

scenario('a node does not start if restore throws', async (world) => {
  const persistAgent = { persist: assert.fail, restore: () => Promise.reject(new Error('no permission')) };
  const node = await world.start('a', { persistAgent });
  assert.deepEqual(world.takeReasons(), ['storage']);
  await assert.rejects(node.propose(1), { reason: 'not-running', message: /restore failed: no permission/ });
});

scenario('the state of version 1 starts its node', async (world) => {
  const lines = readFileSync(path.join(checkout, 'tests/specimens/library/node-a.jsonl'), 'utf8').trim().split('\n');
  world.disks.set(
    'a',
    lines.map((line) => JSON.parse(line)),
  );
  const node = await world.start('a', { appends: true });
  assert.equal(await world.settle(node.propose('new')), 5);
  assert.deepEqual(node.list, [1, 'two', { three: 3 }, [4], 'new']);
});

for (const appends of [true, false]) {
  scenario(`what the package of 85a0f566 stored with ${appends ? 'append' : 'persist'} opens whole`, async (world) => {
    const file = `tests/specimens/library/cluster-1-${appends ? 'append' : 'persist'}.json`;
    world.disks = new Map(JSON.parse(readFileSync(path.join(checkout, file), 'utf8')));
    for (const id of 'abc') await world.start(id, { cluster: ['a'], appends });
    await world.write('new');
    await world.agree(8);
    assert.deepEqual(world.nodes.get('c').list, [1, 'two', { map: {} }, [null], null, 6, 7, 'new']);
    assert(!world.logs.some((line) => /lost|differs|history/.test(line)), world.logs.join('\n'));
  });
}
