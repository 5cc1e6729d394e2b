// The interface that programs written for raftq use.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Raft, Raftq, RaftRole } from 'raftarium';
import { scenario } from './support/world.js';

test('the names and numbers are those of raftq', () => {
  assert(new Raftq({}) instanceof Raft);
  assert.deepEqual([RaftRole.CANDIDATE, RaftRole.FOLLOWER, RaftRole.LEADER, RaftRole[3]], [1, 2, 3, 'LEADER']);
});

test('a node that was never started answers, and can be destroyed', async () => {
  const { getRole, getLeader, getData, getFollowers, dispatch, propose, destroy } = new Raft({});
  assert.deepEqual([getRole(), getLeader(), getData(), getFollowers()], [RaftRole.FOLLOWER, null, {}, []]);
  assert.deepEqual(await dispatch('replicateData', 1), { committed: false, reason: 'not-running', leader: null });
  await assert.rejects(propose(1), { reason: 'not-running', message: /serviceStarted/ });
  await dispatch('serviceCrashed', { reason: 'early' });
  await destroy();
});

test('listeners are called in order, awaited, and removed', async () => {
  const [raft, calls] = [new Raft({}), []];
  const note = (message) => calls.push(message);
  const unsubscribe = raft.subscribe('own', note);
  raft.subscribe('own', note);
  raft.subscribe('own', () => new Promise(setImmediate).then(() => calls.push('late')));
  await raft.dispatch('own', 1);
  unsubscribe();
  await raft.dispatch('own', 2);
  raft.subscribe('other', note);
  raft.clean('own');
  await Promise.all([raft.dispatch('own', 3), raft.dispatch('other', 4)]);
  raft.clean();
  await raft.dispatch('other', 5);
  assert.deepEqual(calls, [1, 1, 'late', 2, 'late', 4]);
});

scenario('an election logs its lines and changes the role twice', async (world) => {
  const roles = [];
  for (const id of [0, 1, 2, 3]) (await world.start(id)).subscribe('roleChanged', (role) => roles.push([id, role]));
  world.logs.length = 0;
  await world.run(400);
  assert.deepEqual(world.logs, ['election started between 3 nodes', 'node become CANDIDATE', 'node become LEADER']);
  assert.deepEqual(roles, [
    [0, RaftRole.CANDIDATE],
    [0, RaftRole.LEADER],
  ]);
  assert.equal(world.nodes.get(3).getLeader(), 0);
});

scenario('messages carry the nodes as the program gave them', async (world) => {
  const [a, b] = [...'ab'].map((id) => world.create(id, { Class: Raftq }));
  await a.dispatch('ackNode', { id: 'b', time: 1, address: 'of b' });
  await a.dispatch('serviceStarted', { node: { id: 'a', address: 'of a' } });
  await b.dispatch('serviceStarted', { node: { id: 'b' } });
  await world.write(1);
  const messages = world.sent.map((text) => JSON.parse(text));
  assert(
    messages.every(({ destination, timeout }) => destination.address === `of ${destination.id}` && timeout === 150),
  );
  assert(messages.some(({ candidate, term }) => candidate?.id === 'a' && term === 2));
  assert(messages.some(({ voter, granted }) => voter?.id === 'b' && granted));
});

scenario('getFollowers is one array that follows greetings and goodbyes', async (world) => {
  const node = await world.start('a');
  const followers = node.getFollowers();
  for (const id of 'abcb') await node.dispatch('ackNode', { id, time: 7 });
  await node.dispatch('ackNode', { id: 'c', time: 0 });
  assert.deepEqual(followers, [{ id: 'b', time: 7 }]);
  assert.deepEqual(world.logs.slice(-3), ['raft node added: b', 'raft node added: c', 'raft node destroyed: c']);
});

scenario('replicateData works only at the leader', async (world) => {
  const [leader, follower] = await world.three();
  const refused = await follower.dispatch('replicateData', 'no');
  assert.deepEqual(refused, { committed: false, reason: 'not-leader', leader: leader.getNode().id });
  const { committed, index, result } = await world.settle(leader.dispatch('replicateData', { yes: 1 }));
  assert.deepEqual([committed, index > 1, result], [true, true, 1]);
  await world.agree(1);
  assert.deepEqual(follower.getData(), { yes: 1 });
  world.cut.add(leader.getNode().id);
  assert.equal((await world.settle(leader.dispatch('replicateData', 'lost'))).reason, 'unknown');
  assert.deepEqual(leader.getData(), { yes: 1 });
});

scenario('serviceCrashed stores the data, and lets another node win', async (world) => {
  await world.three();
  for (let round = 1; round <= 10; round++) {
    const leader = await world.leader();
    await world.write(round);
    await leader.dispatch('serviceCrashed', { reason: 'a test' });
    assert.deepEqual([leader.getRole(), leader.getLeader()], [RaftRole.FOLLOWER, null]);
    assert.equal(world.disks.get(leader.getNode().id)[0].data, round);
    assert.notEqual(await world.leader(), leader);
    await world.run(1000);
  }
  assert(world.logs.includes('raft crashed: a test'));
});

scenario('a second serviceStarted starts again, and applies nothing twice', async (world) => {
  const [leader] = await world.three();
  for (const data of [1, 2]) await world.write(data);
  const node = leader.getNode();
  const starts = await Promise.all([1, 2].map(() => leader.dispatch('serviceStarted', { node })));
  assert.deepEqual([starts.map(({ started }) => started), leader.getRole()], [[false, true], RaftRole.FOLLOWER]);
  assert.equal(await world.settle(leader.propose(3)), 3);
  await world.agree(3);
});

scenario('destroy ends a start that is under way, and answers open requests', async (world) => {
  const early = world.create('x');
  const starting = early.dispatch('serviceStarted', { node: { id: 'x' } });
  await world.kill('x');
  assert.equal((await starting).started, false);
  const alone = await world.start('a', { cluster: [...'abc'] });
  const open = Promise.allSettled([alone.propose(1), alone.read(), alone.addNode('d')]);
  await world.kill('a');
  assert.deepEqual(
    (await open).map(({ reason }) => reason.reason),
    ['unknown', 'unknown', 'unknown'],
  );
});

scenario('data that raftq has stored becomes the first entry, once', async (world) => {
  for (const id of 'abc') world.disks.set(id, [{ term: 9, votedFor: 'b', data: { old: true } }]);
  const a = await world.start('a', { cluster: [...'abc'] });
  await world.run(100);
  assert.deepEqual(a.getData(), { old: true });
  await world.kill('a');
  for (const id of 'ab') await world.start(id, { cluster: [...'abc'] });
  await world.agree(1);
  await world.write('new');
  await world.start('c', { cluster: [...'abc'] });
  await world.run(2000);
  for (const node of world.nodes.values()) assert.deepEqual(node.list, [{ old: true }, 'new']);
});

scenario('nodes with the data of raftq become one cluster, even if they are greeted late', async (world) => {
  for (const id of 'abc') world.disks.set(id, [{ term: 9, votedFor: 'b', data: { old: true } }]);
  for (const id of 'abc') await world.start(id, { greets: false, initializes: false });
  await world.run(2000);
  for (const id of 'abc') world.greet(id);
  await world.run(3000);
  await world.write('new');
  await world.agree(2);
  assert.deepEqual(world.findLeader().list, [{ old: true }, 'new']);
  assert(!world.logs.some((line) => line.includes('lost')), world.logs.join('\n'));
});

scenario('destroy stores the newest data', async (world) => {
  const node = await world.start('a', { cluster: ['a'] });
  for (const data of [1, 2]) await world.write(data);
  await node.destroy();
  assert.equal(world.disks.get('a')[0].data, 2);
});

scenario('a repeated request is answered again', async (world) => {
  const [, follower] = await world.three();
  const isForIt = ({ destination, success }) => destination.id === follower.getNode().id && success === undefined;
  const heartbeat = world.sent.map((text) => JSON.parse(text)).findLast(isForIt);
  world.cut.add(follower.getNode().id);
  await follower.dispatch('dataReceived', heartbeat);
  await world.run(0);
  const answers = [];
  follower.subscribe('dataResponse', ({ success }) => answers.push(success));
  await follower.dispatch('dataReceived', heartbeat);
  await world.run(1);
  assert.deepEqual(answers, [true]);
});

scenario('a heartbeat that is longer than the shortest timeout does not prevent founding', async (world) => {
  const times = { heartbeat: '150', minimumElectionTime: 100, maximumElectionTime: 800 };
  for (const id of 'abcd') await world.start(id, times);
  await world.run(3000);
  assert(world.findLeader());
});
