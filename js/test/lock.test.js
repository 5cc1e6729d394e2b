// One node, one user of its file.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs, { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { test } from 'node:test';
import { fileAgent, Raft } from 'raftarium';
import { newFolder, PATIENT, project } from './support/tools.js';

async function start(folder, id = 'a') {
  const raft = new Raft({ cluster: [id], persistAgent: fileAgent(folder), minimumElectionTime: 10 });
  for (const type of ['error', 'log']) raft.subscribe(type, () => {});
  return Object.assign(raft, await raft.dispatch('serviceStarted', { node: { id } }));
}

test('of nodes that start at once, one gets the file, even under a long path', PATIENT, async () => {
  const folder = path.join(newFolder(), 'x'.repeat(120));
  const nodes = await Promise.all([...'aaaab'].map((id) => start(folder, id)));
  for (const node of nodes.filter(({ started }) => started)) await node.initialize();
  await Promise.all(nodes.map((node) => node.destroy()));
  assert.deepEqual(nodes.map(({ error }) => error?.reason ?? 'started').sort(), [
    ...Array(3).fill('locked'),
    ...Array(2).fill('started'),
  ]);
  assert.deepEqual(readdirSync(folder), ['node-a.jsonl', 'node-b.jsonl']);
});

test(
  'without /proc, a short link to a long path and another TMPDIR lead to the same lock',
  PATIENT,
  async (context) => {
    const [folder, link] = [path.join(newFolder(), 'x'.repeat(120)), path.join(newFolder(), 'link')];
    mkdirSync(folder);
    symlinkSync(folder, link, 'junction');
    const [{ existsSync }, { env }] = [fs, process];
    fs.existsSync = (file) => !`${file}`.startsWith('/proc/') && existsSync(file);
    syncBuiltinESMExports();
    context.after(() => {
      [fs.existsSync, process.env] = [existsSync, env];
      syncBuiltinESMExports();
    });
    const first = await start(folder);
    process.env = { ...env, TMPDIR: newFolder() };
    const others = [await start(link), await start(folder)];
    await Promise.all([first, ...others].map((node) => node.destroy()));
    assert.deepEqual([first.started, ...others.map(({ error }) => error?.reason)], [true, 'locked', 'locked']);
  },
);

test('another process blocks a start until it is killed', PATIENT, async (context) => {
  const folder = newFolder();
  const program = `import { fileAgent, Raft } from 'raftarium';
    const raft = new Raft({ cluster: ['a'], persistAgent: fileAgent(process.argv[1]) });
    await raft.dispatch('serviceStarted', { node: { id: 'a' } });
    await raft.initialize();
    await raft.propose('kept').then(raft.read);
    console.log('up');`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program, folder], { cwd: project });
  context.after(() => child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  const firstLine = () => readFileSync(path.join(folder, 'node-a.jsonl'), 'utf8').split('\n')[0];
  const before = firstLine();
  assert.match((await start(folder)).error.message, /node-a.jsonl is in use/);
  assert.equal(firstLine(), before);
  child.kill('SIGKILL');
  await once(child, 'exit');
  const next = await start(folder);
  assert.equal(await next.read().finally(next.destroy), 'kept');
  assert.deepEqual(readdirSync(folder), ['node-a.jsonl']);
});

test('a start that fails releases the lock, and answers the requests that waited for it', PATIENT, async () => {
  const folder = newFolder();
  const raft = new Raft({ persistAgent: { ...fileAgent(folder), restore: () => 'text' } });
  raft.subscribe('error', () => {});
  const starting = raft.dispatch('serviceStarted', { node: { id: 'a' } });
  await assert.rejects(raft.propose(1), { reason: 'not-running' });
  assert.equal((await starting).error.reason, 'damaged');
  const next = await start(folder);
  await next.destroy();
  assert(next.started);
});
