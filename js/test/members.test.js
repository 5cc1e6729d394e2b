// Founding, joining and leaving.

import assert from 'node:assert/strict';
import { RaftRole } from 'raftarium';
import { scenario } from './support/world.js';

const idOf = (node) => node.getNode().id;
const followerIds = (node) =>
  node
    .getFollowers()
    .map(({ id }) => id)
    .sort();

scenario('ids that look alike are different nodes', async (world) => {
  for (const id of [5050, '0', 0, '5050', 'ü "x"']) await world.start(id);
  await world.write(1);
  await world.agree(1);
  await world.kill(idOf(await world.leader()));
  await world.write(2);
  await world.agree(2);
  for (const node of world.nodes.values()) assert.equal(node.getLeader(), idOf(world.findLeader()));
});

scenario('40 nodes found a cluster', async (world) => {
  for (let id = 0; id < 40; id++) await world.start(id, { heartbeat: 200 });
  await world.write(1);
  await world.agree(1);
});

scenario('of two nodes that started alone, the one without data joins the other', async (world) => {
  for (const id of 'ab') await world.start(id, { greets: false });
  await world.settle(world.nodes.get('b').propose('only b has data'));
  world.greet('a');
  await world.agree(1);
});

scenario('two clusters with data report each other once, and stay apart', async (world) => {
  for (const id of 'ab') await world.settle((await world.start(id, { greets: false })).propose(id));
  world.greet('a');
  await world.run(3000);
  assert.equal(world.logs.filter((line) => line.includes('another cluster')).length, 2);
  assert.deepEqual(
    [...world.nodes.values()].map((node) => node.list),
    [['a'], ['b']],
  );
});

for (const [position, who] of ['leader', 'follower'].entries()) {
  for (const how of ['goodbye', 'kill']) {
    scenario(`of two nodes, the other goes on only after a goodbye: ${how} of the ${who}`, async (world) => {
      for (const id of 'ab') await world.start(id);
      await world.write(1);
      const id = idOf((await world.roles())[position]);
      await world[how](id);
      const [other] = world.nodes.values();
      assert.equal(await world.waitsInVain(other.propose(2)), how === 'kill');
      assert.equal(world.logs.includes(`waiting for a leader, which takes 2 voters; missing: "${id}"`), how === 'kill');
      await world.start(id);
      await world.agree(2);
    });
  }
}

scenario('of two nodes, the goodbye for a leader that is gone leaves no majority', async (world) => {
  for (const id of 'ab') await world.start(id);
  await world.write(1);
  const [leader, follower] = await world.roles();
  await world.kill(idOf(leader));
  await follower.dispatch('ackNode', { id: idOf(leader), time: 0 });
  await world.run(5000);
  assert.equal(follower.getRole(), RaftRole.FOLLOWER);
});

scenario('after all have said goodbye, only the last can start the cluster again', async (world) => {
  for (const id of 'abc') await world.start(id);
  await world.write(1);
  for (const id of 'abc') {
    await world.goodbye(id);
    await world.run(2000);
  }
  for (const id of 'ab') await world.start(id);
  await world.run(5000);
  assert.equal(world.findLeader(), undefined);
  await world.start('c');
  await world.agree(1);
});

scenario('a goodbye does not remove a listed founder', async (world) => {
  const [leader, ...followers] = await world.three();
  await world.goodbye(idOf(leader));
  await world.write(1);
  await world.goodbye(idOf(followers[0]));
  assert(await world.waitsInVain(followers[1].propose(2)));
  assert.deepEqual(followerIds(followers[1]), []);
  await world.start(idOf(leader), { cluster: [...'abc'] });
  await world.agree(2);
});

scenario('addNode and removeNode work at a follower', async (world) => {
  const [leader, first, second] = await world.three({ usesSend: true });
  await world.write(1);
  await world.start('d', { cluster: [...'abc'], usesSend: true });
  await world.settle(first.addNode('d'));
  await world.agree(1);
  await world.settle(first.removeNode(idOf(leader)));
  await world.settle(second.removeNode(idOf(second)));
  for (const node of [leader, second]) await world.kill(idOf(node));
  await world.write(2);
  await world.agree(2);
  assert.deepEqual(followerIds(first), ['d']);
  await world.settle(first.removeNode('d'));
  await assert.rejects(world.settle(first.removeNode(idOf(first))), { reason: 'invalid', message: /last voter/ });
});

scenario('a follower that lost its state is reported, and catches up', async (world) => {
  const [, follower] = await world.three();
  await world.write(1);
  await world.kill(idOf(follower));
  world.disks.delete(idOf(follower));
  await world.start(idOf(follower), { cluster: [...'abc'] });
  await world.write(2);
  await world.agree(2);
  assert(world.logs.some((line) => line.startsWith(`node "${idOf(follower)}" has lost its stored state`)));
});

scenario('a member that has lost its state is really gone when it has removed itself', async (world) => {
  const [leader] = await world.three();
  await world.start('d', { cluster: [...'abc'] });
  await world.settle(leader.addNode('d'));
  await world.kill('d');
  world.disks.delete('d');
  const d = await world.start('d', { cluster: [...'abc'] });
  await world.settle(d.removeNode('d'));
  assert(!leader.getFollowers().some(({ id }) => id === 'd'));
});
