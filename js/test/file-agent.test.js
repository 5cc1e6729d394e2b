// Storage in files.

import assert from 'node:assert/strict';
import { appendFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import path from 'node:path';
import { test } from 'node:test';
import { fileAgent } from 'raftarium';
import { newFolder } from './support/tools.js';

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

test('the longest ids get files of their own too', async () => {
  const { agent } = await agentWithState();
  const ids = ['1', '2'].map((end) => 'X'.repeat(250) + end);
  for (const id of ids) await agent.persist({ id }, { id });
  for (const id of ids) assert.deepEqual(await agent.restore({ id }), [{ id }]);
});
