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
