// Storage in files.

import assert from 'node:assert/strict';
import { appendFileSync, copyFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import path from 'node:path';
import { test } from 'node:test';
import { fileAgent, Raft } from 'raftarium';
import { extendedState, plainState } from './support/states.js';
import { checkout, newFolder } from './support/tools.js';

const node = { id: 'a' };

async function agentWithState() {
  const folder = path.join(newFolder(), 'made/here');
  const agent = fileAgent(folder);
  assert.equal(await agent.restore(node), undefined);
  await agent.persist(node, { n: 1 });
  return { agent, folder, file: path.join(folder, 'node-a.jsonl') };
}

test('append adds, and persist replaces', async () => {
  const { agent } = await agentWithState();
  await agent.append(node, { n: 'two\nlines' });
  assert.deepEqual(await agent.restore(node), [{ n: 1 }, { n: 'two\nlines' }]);
  await agent.persist(node, { n: 3 });
  assert.deepEqual(await agent.restore(node), [{ n: 3 }]);
});

test('every id has its own file inside the folder', async () => {
  const { agent, folder } = await agentWithState();
  const ids = ['a', 'A', 5, '5', '../x', '', '_41_', 'ü'];
  for (const id of ids) await agent.persist({ id }, { id });
  for (const id of ids) assert.deepEqual(await agent.restore({ id }), [{ id }]);
  assert.equal(new Set(readdirSync(folder).map((name) => name.toLowerCase())).size, ids.length);
});

test('what a crash leaves behind is ignored', async () => {
  const { agent, file } = await agentWithState();
  appendFileSync(file, '{"n":2');
  writeFileSync(`${file}.new`, '{"n');
  assert.deepEqual(await agent.restore(node), [{ n: 1 }]);
});

test('other damage is an error that names the line', async () => {
  const { agent, file } = await agentWithState();
  for (const [text, line] of [
    ['', 1],
    ['{"n":1', 1],
    ['{"n":1}\n{"n\n{"n":3}\n', 2],
  ]) {
    writeFileSync(file, text);
    await assert.rejects(agent.restore(node), { reason: 'damaged', message: new RegExp(`line ${line} of .*node-a`) });
  }
});

test('append does not begin a file that was deleted', async () => {
  const { agent, file } = await agentWithState();
  rmSync(file);
  await assert.rejects(agent.append(node, { n: 2 }), { code: 'ENOENT' });
});

test('a file is flushed before it replaces the old one, and its folder afterwards', async (context) => {
  const { agent, file } = await agentWithState();
  const handle = await files.open(file);
  await handle.close();
  const flushes = [];
  for (const name of ['sync', 'datasync']) {
    const note = async () => flushes.push([name, (await agent.restore(node)).at(-1).n]);
    context.mock.method(Object.getPrototypeOf(handle), name, note);
  }
  await agent.persist(node, { n: 2 });
  await agent.append(node, { n: 3 });
  const folderFlush = process.platform === 'win32' ? [] : [['sync', 2]];
  assert.deepEqual(flushes, [['datasync', 1], ...folderFlush, ['datasync', 3]]);
});

test('a folder that cannot be flushed is no error, but a broken disk is', async (context) => {
  const { agent, file } = await agentWithState();
  const handle = await files.open(file);
  await handle.close();
  let code = 'EINVAL';
  context.mock.method(Object.getPrototypeOf(handle), 'sync', () =>
    Promise.reject(Object.assign(new Error(), { code })),
  );
  await agent.persist(node, { n: 2 });
  assert.deepEqual(await agent.restore(node), [{ n: 2 }]);
  code = 'EIO';
  if (process.platform !== 'win32') await assert.rejects(agent.persist(node, { n: 3 }), { code });
});

test('a persist that fails leaves nothing behind', async () => {
  const { agent, folder } = await agentWithState();
  await assert.rejects(agent.persist(node, { n: 2n }), /BigInt/);
  assert.deepEqual([readdirSync(folder), await agent.restore(node)], [['node-a.jsonl'], [{ n: 1 }]]);
});

test('a relative folder stays where it was when the agent was made', async (context) => {
  const [before, home] = [process.cwd(), newFolder()];
  context.after(() => process.chdir(before));
  process.chdir(home);
  const agent = fileAgent('data');
  process.chdir(newFolder());
  await agent.persist(node, { n: 1 });
  assert.deepEqual(readdirSync(path.join(home, 'data')), ['node-a.jsonl']);
});

test('a large log is stored in several lines, and comes back whole', async () => {
  const folder = newFolder();
  const lengths = [];
  // A state machine whose snapshots are skipped keeps its log.
  const stateMachine = { apply: (text) => lengths.push(text.length), snapshot: () => Symbol(), restore() {} };
  for (const sizes of [[8.4e6, 8.4e6, 1], [2], []]) {
    lengths.length = 0;
    const raft = new Raft({ cluster: ['a'], persistAgent: fileAgent(folder), stateMachine });
    raft.subscribe('log', () => {});
    await raft.dispatch('serviceStarted', { node });
    if (sizes.length === 3) await raft.initialize();
    await Promise.all([raft.read(), ...sizes.map((size) => raft.propose('x'.repeat(size)))]);
    await raft.destroy();
  }
  assert.deepEqual(lengths, [8.4e6, 8.4e6, 1, 2]);
  const [state, rest] = await fileAgent(folder).restore(node);
  assert.deepEqual([state.raft.length, rest.last], [1, state.last]);
});

test('the longest ids get files of their own too', async () => {
  const { agent } = await agentWithState();
  const ids = ['1', '2'].map((end) => 'X'.repeat(250) + end);
  for (const id of ids) await agent.persist({ id }, { id });
  for (const id of ids) assert.deepEqual(await agent.restore({ id }), [{ id }]);
});

test('the file of 1884b4c1 starts its lone founder, with the commands that JSON changed then', async () => {
  const folder = newFolder();
  copyFileSync(path.join(checkout, 'tests/specimens/library/node-a-1884b4c1.jsonl'), path.join(folder, 'node-a.jsonl'));
  let list = [];
  const stateMachine = {
    apply: (command) => list.push(command),
    snapshot: () => list,
    restore: (saved) => (list = saved),
  };
  const raft = new Raft({ cluster: ['a'], persistAgent: fileAgent(folder), stateMachine });
  await raft.dispatch('serviceStarted', { node });
  await raft.propose('new');
  await raft.destroy();
  assert.deepEqual(list, [1, 'two', { three: 3 }, [4], '1970-01-01T00:00:00.000Z', {}, null, 'new']);
});

/** Starts node a from a specimen, and returns its state and the number of commands that followed the snapshot. */
async function openSpecimen(name) {
  const folder = newFolder();
  copyFileSync(path.join(checkout, 'tests/specimens/library', name), path.join(folder, 'node-a.jsonl'));
  const found = { state: null, commands: 0 };
  const restore = (saved) => (found.state = saved);
  const stateMachine = { apply: () => found.commands++, snapshot: () => found.state, restore };
  const raft = new Raft({ cluster: ['a'], persistAgent: fileAgent(folder), stateMachine });
  await raft.dispatch('serviceStarted', { node });
  await raft.read().finally(raft.destroy);
  return found;
}

test('the snapshot of 23c7372b restores its plain state', async () => {
  assert.deepEqual(await openSpecimen('snapshot-23c7372b.jsonl'), { state: plainState(), commands: 1 });
});

test('a snapshot in the format devalue1 restores its state', async () => {
  assert.deepEqual(await openSpecimen('snapshot-devalue1.jsonl'), { state: extendedState(), commands: 1 });
});
