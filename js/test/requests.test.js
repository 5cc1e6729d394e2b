// propose, read, their signals, and the state machine.

import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { RaftRole } from 'raftarium';
import { scenario } from './support/world.js';

scenario('commands of all nodes are applied once, and in the order of each node', async (world) => {
  const nodes = await world.three({ usesSend: true });
  const numbers = [...Array(3000).keys()];
  const results = await world.settle(Promise.all(numbers.map((n) => nodes[n % 3].propose(n))));
  await world.agree(3000);
  assert.deepEqual(
    results.map((length) => nodes[0].list[length - 1]),
    numbers,
  );
  assert(results.every((length, n) => n < 3 || length > results[n - 3]));
});

scenario('a request waits for a start that is under way', async (world) => {
  const node = world.create('a', { cluster: ['a'] });
  const starting = node.dispatch('serviceStarted', { node: { id: 'a' } });
  const proposed = node.propose('early');
  await Promise.all([starting, node.initialize()]);
  assert.equal(await world.settle(proposed), 1);
});

scenario('a follower gets its result without waiting for a heartbeat', async (world) => {
  const [, follower] = await world.three({ heartbeat: 200 });
  for (let n = 0; n < 10; n++) {
    const began = world.clock.now;
    await world.settle(follower.propose(n).then(follower.read));
    assert(world.clock.now - began < 20);
  }
});

scenario('a leader that is cut off serves no read', async (world) => {
  const [leader] = await world.three();
  await world.write(1);
  world.cut.add(leader.getNode().id);
  const early = leader.read();
  await world.write(2);
  const late = leader.read();
  assert(await world.waitsInVain(Promise.race([early, late])));
  world.cut.clear();
  assert.equal(await world.settle(late), 2);
});

scenario('a signal ends the waiting, and leaves no listener behind', async (world) => {
  const node = await world.start('a', { cluster: [...'abc'] });
  const [aborted, unused] = [new AbortController(), new AbortController()];
  const { signal } = aborted;
  const waiting = [node.propose('never', { signal }), node.read(signal), node.addNode('d', { signal })];
  const kept = node.propose('kept', { signal: unused.signal });
  assert(await world.waitsInVain(Promise.race(waiting)));
  assert.equal(getEventListeners(signal, 'abort').length, 1);
  aborted.abort('enough');
  for (const request of [...waiting, node.propose('late', { signal })]) await assert.rejects(request, /^enough$/);
  await world.start('b', { cluster: [...'abc'] });
  await world.settle(kept);
  await world.run(1000);
  assert.deepEqual([node.list, node.getFollowers().length], [['kept'], 2]);
  assert.deepEqual(
    [signal, unused.signal].flatMap((it) => getEventListeners(it, 'abort')),
    [],
  );
});

scenario('a lagging node gets a snapshot instead of events, in messages below 100 kB', async (world) => {
  const [leader, follower] = await world.three();
  const events = [];
  for (const type of ['committed', 'restored']) follower.subscribe(type, () => events.push(type));
  world.cut.add(follower.getNode().id);
  await world.run(1500);
  await world.settle(Promise.all(Array.from({ length: 200 }, (_, n) => leader.propose(`${n} ${'ü"'.repeat(300)}`))));
  world.cut.clear();
  await world.agree(200);
  assert(events[0] === 'restored' && events.length < 200);
  assert.equal(follower.getData(), leader.getData());
  assert(world.sent.every((text) => text.length < 100_000));
});

scenario('a node whose state machine throws stops, and the others go on', async (world) => {
  const cause = new Error('a bug');
  const apply = () => {
    throw cause;
  };
  const node = await world.start('a', { cluster: [...'abc'], stateMachine: { apply, snapshot() {}, restore() {} } });
  for (const id of 'bc') await world.start(id, { cluster: [...'abc'] });
  await assert.rejects(world.settle(node.propose(1)), { reason: 'unknown' });
  assert.equal(world.errors[0].cause, cause);
  assert.deepEqual([world.takeReasons(), node.getRole()], [['state-machine'], RaftRole.FOLLOWER]);
  await assert.rejects(node.read(), { reason: 'not-running', message: /apply failed at index \d+: a bug/ });
  assert.equal(await world.write(2), 2);
});

scenario('a listener may throw, propose and destroy', async (world) => {
  const node = await world.start('a');
  node.subscribe('committed', async ({ data }) => assert(data !== 1));
  node.subscribe('committed', ({ data }) => assert(data !== 1));
  node.subscribe('committed', ({ data }) => (data < 3 ? node.propose(data + 1) : world.kill('a')));
  await world.settle(node.propose(1));
  await world.until(() => world.nodes.size === 0);
  assert.deepEqual([node.list, world.takeReasons()], [[1, 2, 3], ['listener']]);
});
