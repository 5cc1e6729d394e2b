// Bad options, commands and messages get an error that names the cause, and the node goes on.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Raft, RaftError } from 'raftarium';
import { CARRIED, scenario } from './support/world.js';

test('bad options are named', () => {
  const cases = [
    [undefined, /options must be an object/],
    [{ heartbeat: '50 ms' }, /heartbeat must be a number/],
    [{ heartbeat: 600 }, /heartbeat must be shorter/],
    [{ minimumElectionTime: NaN }, /minimumElectionTime must be a number/],
    [{ minimumElectionTime: 9, maximumElectionTime: 8 }, /must not exceed/],
    [{ snapshotEvery: 0 }, /snapshotEvery/],
    [{ cluster: 'abc' }, /cluster must be an array/],
    [{ cluster: [{ id: 'a' }] }, /id must be a string or a finite number, not object/],
    [{ stateMachine: { apply() {} } }, /stateMachine.snapshot must be a function/],
  ];
  for (const [options, message] of cases) assert.throws(() => new Raft(options), { reason: 'invalid', message });
});

scenario('a bad start is named', async (world) => {
  const cases = [
    [{ persistAgent: undefined }, { node: { id: 'a' } }, /persistAgent.persist must be a function/],
    [{}, undefined, /id must be a string/],
    [{}, { node: { id: 'x'.repeat(300) } }, /at most 256 bytes/],
  ];
  for (const [options, start, message] of cases) {
    assert.match((await world.create('a', options).dispatch('serviceStarted', start)).error.message, message);
    assert.deepEqual(world.takeReasons(), ['invalid']);
  }
});

scenario('a greeting that is refused at the start does not prevent it', async (world) => {
  const node = world.create('a');
  await node.dispatch('ackNode', { id: 'x'.repeat(300), time: 1 });
  assert.deepEqual(await node.dispatch('serviceStarted', { node: { id: 'a' } }), { started: true });
  await node.initialize();
  assert.deepEqual([world.takeReasons(), node.getFollowers(), await world.write(1)], [['invalid'], [], 1]);
});

scenario('dispatch never rejects', async (world) => {
  const [leader] = await world.three();
  const bad = [undefined, null, 7, {}, { node: { id: 'x' }, term: 9, data: {} }, { node: { id: 'x' }, raft: 'AAAA' }];
  for (const type of [...Object.values(CARRIED), 'ackNode']) {
    for (const message of bad) await leader.dispatch(type, message);
  }
  assert.equal(world.errors.length, 5 * bad.length);
  assert(world.errors.every((error) => error instanceof RaftError));
  assert.deepEqual(world.takeReasons(), ['invalid', 'damaged']);
  await world.write(1);
  await world.agree(1);
});

scenario('a command must be JSON of at most 16 MiB', async (world) => {
  const [leader] = await world.three();
  const loop = {};
  loop.loop = loop;
  for (const [data, message] of [
    [loop, /circular/],
    [1n, /BigInt/],
    ['x'.repeat(30e6), /at most 16777216 bytes/],
  ]) {
    assert.equal((await leader.dispatch('replicateData', data)).reason, 'invalid');
    await assert.rejects(leader.propose(data), { reason: 'invalid', message });
  }
  assert.deepEqual(world.takeReasons(), ['invalid']);
  await world.write('\ud800 survives');
  await world.agree(1);
  assert.equal(leader.getData(), '\ud800 survives');
});

scenario('receive returns and reports why it refuses a message', async (world) => {
  await world.three({ usesSend: true });
  const message = world.sent.map((text) => JSON.parse(text)).findLast(({ destination }) => destination.id === 'a');
  await world.run(10);
  const withByte = (position, value) => {
    const bytes = Buffer.from(message.raft, 'base64');
    bytes[position] = value;
    return { ...message, raft: bytes.toString('base64') };
  };
  const cases = [
    ['a', message, 'repeated', /is repeated/],
    ['b', message, 'misdirected', /is for node "a"/],
    ['a', withByte(0, 2), 'version', /format version 2; this release reads version 1/],
    ['a', withByte(3, 0), 'damaged', /damaged/],
    ['a', { raft: 'no base64' }, 'damaged', /damaged/],
    ['a', { raft: 'A'.repeat(30e6) }, 'invalid', /at most \d+ bytes/],
    ['a', JSON.stringify(message), 'invalid', /parse its JSON first/],
  ];
  for (const [id, bad, reason, text] of cases) {
    const error = world.nodes.get(id).receive(bad);
    assert.deepEqual([error.reason, world.errors.splice(0)], [reason, [error]]);
    assert.match(error.message, text);
    assert(world.logs.includes(error.message));
  }
  await world.write(1);
  await world.agree(1);
});

scenario('a node with other founders is foreign, and changes nothing', async (world) => {
  const [leader] = await world.three({ usesSend: true });
  await world.start('x', { cluster: [...'abx'], usesSend: true });
  await world.run(3000);
  assert.match(world.errors[0].message, /node "x" belongs to another cluster/);
  assert.deepEqual([world.takeReasons(), world.findLeader()], [['foreign'], leader]);
});

scenario('an asynchronous state machine is refused before it can lose anything', async (world) => {
  const node = world.create('a', {
    cluster: ['a'],
    stateMachine: { apply() {}, snapshot: async () => 1, restore() {} },
  });
  const { error } = await node.dispatch('serviceStarted', { node: { id: 'a' } });
  assert.match(error.message, /snapshot failed.*must be synchronous/);
  assert.deepEqual(world.takeReasons(), ['state-machine']);
});
