// The manual's recipes for operators. Their code is taken from the manual itself.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { checkout } from './support/tools.js';
import { scenario } from './support/world.js';

const manual = readFileSync(path.join(checkout, 'docs/library-operations.md'), 'utf8');
const AsyncFunction = (async () => {}).constructor;

/** Runs the first code below a heading, with the functions that the manual assumes. */
function runRecipe(world, heading, cluster) {
  const [, code] = manual.slice(manual.indexOf(`## ${heading}`)).match(/```js\r?\n(.*?)```/s);
  const helpers = {
    at: (id) => world.nodes.get(id),
    create: (id, options) => world.create(id, { cluster, usesSend: true, ...options }),
    start: (id, options) => world.start(id, { cluster, usesSend: true, initializes: false, ...options }),
    moveStorageAway: (id) => world.disks.delete(id),
  };
  return world.settle(new AsyncFunction(...Object.keys(helpers), code)(...Object.values(helpers)));
}

async function startCluster(world, cluster) {
  for (const id of 'abc') await world.start(id, { cluster, usesSend: true });
  for (const id of 'bc') await world.settle(world.nodes.get('a').addNode(id));
  await world.write('kept');
  await world.agree(1);
}

for (const cluster of [['a'], [...'abc']]) {
  scenario(`a rolling restart waits for no election timeout, with the founders ${cluster}`, async (world) => {
    await startCluster(world, cluster);
    const began = world.clock.now;
    await runRecipe(world, 'A rolling restart', cluster);
    assert(!world.logs.some((line) => line.includes('waiting')) && world.clock.now - began < 300);
    assert.equal(await world.write('new'), 2);
  });

  scenario(`all disks are replaced in turn, with the founders ${cluster}`, async (world) => {
    await startCluster(world, cluster);
    await runRecipe(world, 'Replacing a disk', cluster);
    await world.write('new');
    await world.agree(2);
  });

  scenario(`a survivor's cluster refuses an old node, with the founders ${cluster}`, async (world) => {
    await startCluster(world, cluster);
    const [old, oldDisk] = [world.nodes.get('a').status().cluster, world.disks.get('c')];
    for (const id of 'abc') await world.kill(id);
    await runRecipe(world, 'A new cluster from a survivor', cluster);
    await world.agree(1);
    const { cluster: identity, voters } = (await world.leader()).status();
    assert(identity !== old && voters.length === 3);
    await world.kill('c');
    world.disks.set('c', oldDisk);
    const returned = await world.start('c', { cluster, usesSend: true });
    await world.write('new');
    assert(await world.waitsInVain(returned.read()));
    assert.deepEqual([world.takeReasons(), returned.list], [['foreign'], []]);
  });
}

scenario('one call founds a cluster, which then grows', async (world) => {
  await runRecipe(world, 'Founding a cluster from one node', ['a']);
  await world.write('first');
  await world.agree(1);
  assert.equal(world.findLeader().status().voters.length, 3);
});

scenario('status and leaderChanged follow a transfer', async (world) => {
  const [leader, target, down] = await world.three();
  const [leaderId, targetId, downId] = [leader, target, down].map((node) => node.getNode().id);
  const events = [];
  leader.subscribe('leaderChanged', (event) => events.push(event));
  await world.kill(downId);
  leader.addNode('d').catch(() => {});
  await world.write(1);
  const { term, commitIndex, voters, learners } = leader.status();
  const lags = Object.fromEntries([...voters, ...learners].map(({ id, lag }) => [id, lag]));
  assert.deepEqual(lags, { [leaderId]: 0, [targetId]: 0, [downId]: 2, d: commitIndex });
  await world.settle(leader.transferLeadership(targetId));
  assert.deepEqual([events, leader.status().leader], [[{ leader: targetId, term: term + 1 }], targetId]);
  await assert.rejects(world.settle(leader.transferLeadership('d')), { reason: 'invalid', message: /"d".*voter/ });
  assert.equal(down.status().cluster, null);
});

scenario('maxCommandBytes refuses a larger command', async (world) => {
  const node = await world.start('a', { cluster: ['a'], maxCommandBytes: 10 });
  await assert.rejects(world.settle(node.propose('üüüüü')), { reason: 'invalid', message: /12 bytes.*limit of 10/ });
  assert.equal(await world.write('üüüü'), 1);
});
