// An empty node founds a cluster only after `initialize`.

import assert from 'node:assert/strict';
import { Raftq } from 'raftarium';
import { scenario } from './support/world.js';

const initializes = false;

for (const [how, ids, cluster] of [
  ['alone', 'a', undefined],
  ['as the only listed founder', 'a', ['a']],
  ['as one of three listed founders', 'abc', [...'abc']],
  ['by greeting', 'abc', undefined],
]) {
  scenario(`an empty node says that it needs initialize to found a cluster ${how}`, async (world) => {
    for (const id of ids) await world.start(id, { cluster, initializes });
    const node = world.nodes.get(ids.at(-1));
    assert(await world.waitsInVain(node.propose('early')));
    assert.equal(node.status().cluster, null);
    assert.equal(world.logs.filter((line) => line.includes('call `initialize`')).length, ids.length);
    await node.initialize();
    await world.agree(1);
    assert.equal(node.status().voters.length, ids.length);
  });

  scenario(`Raftq founds a cluster ${how} without a call`, async (world) => {
    for (const id of ids) await world.start(id, { cluster, initializes, Class: Raftq });
    await world.write(1);
    await world.agree(1);
  });

  scenario(`a state that raftq stored founds a cluster ${how} without a call`, async (world) => {
    for (const id of ids) world.disks.set(id, [{ term: 9, votedFor: 'a', data: {} }]);
    for (const id of ids) await world.start(id, { cluster, initializes });
    await world.write(1);
    await world.agree(1);
  });
}

scenario('the reason for waiting goes to the console if nobody listens', async (world) => {
  const [warn, lines] = [console.warn, []];
  (await world.start('a', { initializes })).clean('log');
  console.warn = (line) => lines.push(line);
  await world.run(5000).finally(() => (console.warn = warn));
  assert.match(lines.join(), /^raftarium: this node's storage is empty.*`initialize`/);
});

scenario('a majority of listed founders that starts empty founds no second cluster', async (world) => {
  await world.three();
  await world.write('old');
  await world.agree(1);
  for (const id of 'abc') await world.kill(id);
  const disks = new Map(world.disks);
  for (const id of 'bc') world.disks.delete(id);
  for (const id of 'bc') await world.start(id, { cluster: [...'abc'], initializes });
  assert(await world.waitsInVain(world.nodes.get('b').read()));
  for (const id of 'bc') await world.kill(id);
  world.disks = disks;
  await world.three({ initializes });
  assert.equal(await world.write('new'), 2);
});

scenario('a founder that lost its storage founds nothing, even as the same object', async (world) => {
  const founder = await world.start('a', { cluster: ['a'] });
  for (const id of 'bc') await world.start(id, { cluster: ['a'], initializes });
  for (const id of 'bc') await world.settle(founder.addNode(id));
  await world.write('old');
  world.cut.add('a');
  await world.run(100);
  world.disks.delete('a');
  await founder.dispatch('serviceStarted', { node: { id: 'a' } });
  assert(await world.waitsInVain(founder.propose('new')));
  world.cut.clear();
  await world.agree(2);
  assert.deepEqual(founder.list, ['old', 'new']);
});

scenario('a single founder needs no second call, even if it is destroyed right after the first', async (world) => {
  await (await world.start('a', { cluster: ['a'] })).destroy();
  const node = await world.start('a', { cluster: ['a'], initializes });
  await assert.rejects(node.initialize(), { reason: 'invalid', message: /has a stored cluster already/ });
  assert.equal(await world.write(1), 1);
});

scenario('initialize names why it is refused', async (world) => {
  await assert.rejects(world.create('a').initialize(), { reason: 'not-running', message: /serviceStarted/ });
  const joining = await world.start('b', { join: true, greets: false, Class: Raftq });
  await assert.rejects(joining.initialize(), { reason: 'invalid', message: /`join`/ });
  const unlisted = await world.start('c', { cluster: ['a'] });
  await assert.rejects(unlisted.initialize(), { reason: 'invalid', message: /isn't a listed founder/ });
});
