// Nodes of the latest release together with today's. `cargo xtask upgrade library` builds that release, and runs this.

import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { scenario } from '../support/world.js';

const { Raft: Old } = await import(pathToFileURL(process.env.RAFTARIUM_OLD));

async function startOld(world, options) {
  for (const id of 'abc') await world.start(id, { ...options, Class: Old });
  for (const id of 'bc') await world.settle(world.nodes.get('a').addNode(id));
}

for (const [appends, founders] of [
  [true, 'abc'],
  [false, 'a'],
]) {
  const options = { cluster: [...founders], appends, usesSend: true, snapshotEvery: 5 };

  scenario(`the nodes founded by ${founders} are upgraded one at a time, and go back`, async (world) => {
    await startOld(world, options);
    let length = 0;
    for (const Class of [undefined, Old, undefined]) {
      for (const id of 'abc') {
        await world.kill(id);
        for (let n = 0; n < 12; n++) length = await world.write(length);
        await world.start(id, { ...options, Class });
        for (const node of world.nodes.values()) length = await world.settle(node.propose(length));
        await world.settle((await world.leader()).dispatch('serviceCrashed', {}));
        length = await world.write(length);
        await world.agree(length);
      }
    }
    assert.deepEqual(world.nodes.get('a').list, [...Array(length).keys()]);
    assert(!world.logs.some((line) => /lost|differs|history/.test(line)), world.logs.join('\n'));
  });
}

scenario('a transfer between an old and a new node works, or fails by name', async (world) => {
  const options = { cluster: [...'abc'], usesSend: true };
  await startOld(world, options);
  const [leader, ...followers] = await world.roles();
  const [oldId, newId] = [leader, followers[0]].map((node) => node.getNode().id);
  await world.kill(newId);
  const upgraded = await world.start(newId, options);
  if (Old.prototype.transferLeadership) {
    for (const id of [newId, oldId]) await world.settle(upgraded.transferLeadership(id));
    return assert.equal(await world.leader(), leader);
  }
  await assert.rejects(world.settle(upgraded.transferLeadership(newId)), { reason: 'version' });
  while ((await world.leader()) !== upgraded) await world.settle(world.findLeader().dispatch('serviceCrashed', {}));
  const message = new RegExp(`node "${oldId}".*earlier release`);
  await assert.rejects(world.settle(upgraded.transferLeadership(oldId)), { reason: 'version', message });
  await world.write(1);
});

for (const oldId of 'ab') {
  scenario(`empty nodes that greet each other found one cluster, if ${oldId} is old`, async (world) => {
    for (const id of 'abc') await world.start(id, { Class: id === oldId ? Old : undefined });
    await world.write(1);
    await world.agree(1);
  });
}

scenario('an emptied founder that is initialized again stops when it meets old nodes', async (world) => {
  const options = { cluster: ['a'], usesSend: true };
  await startOld(world, options);
  await world.write('old');
  await world.kill('a');
  world.disks.delete('a');
  world.cut.add('a');
  await world.settle((await world.start('a', options)).propose('new'));
  world.cut.clear();
  await world.run(3000);
  assert.deepEqual(world.takeReasons(), ['conflict']);
  assert.equal(await world.write('last'), 2);
});

scenario('an old node refuses a snapshot that is more than JSON, and catches up once it is upgraded', async (world) => {
  const start = async (id, Class) => {
    const box = { users: null, restores: 0 };
    const restore = (saved) => ([box.users, box.restores] = [saved, box.restores + 1]);
    const stateMachine = {
      apply: (name) => (box.users ??= new Map()).set(name, 'x'.repeat(9000)),
      snapshot: () => box.users,
      restore,
    };
    box.node = await world.start(id, { cluster: [...'abc'], usesSend: true, snapshotEvery: 5, stateMachine, Class });
    return box;
  };
  for (const id of 'ab') await start(id);
  for (let n = 0; n < 12; n++) await world.write(n);
  const old = await start('c', Old);
  assert(await world.waitsInVain(old.node.read()));
  assert.deepEqual([world.takeReasons(), old.restores, old.users], [['version'], 0, null]);
  await world.write(12);
  await world.kill('c');
  world.takeReasons();
  const upgraded = await start('c');
  await world.settle(upgraded.node.read());
  assert.equal(upgraded.users.size, 13);
  await world.kill('c');
  assert.equal((await start('c', Old)).restores, 0);
  assert.deepEqual(world.takeReasons(), ['version']);
});
