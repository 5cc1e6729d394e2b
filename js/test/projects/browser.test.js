// The package in Chromium: built by bundlers without configuration, and as a plain module.

import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { startBrowser } from '../support/browser.js';
import { checkout, PATIENT, project, requireTool } from '../support/tools.js';

const APP = 'test/projects/app';
const root = path.join(project, APP);

async function checkApp(context, file) {
  const tab = await (await startBrowser(context))(`${APP}/${file}`);
  assert.deepEqual(await tab.evaluate(() => window.totals), [1, 3, 7]);
}

test('a plain module script takes it', PATIENT, (context) => checkApp(context, 'plain.html'));

test('Vite takes it without a warning', PATIENT, async (context) => {
  const vite = await import(pathToFileURL(path.join(checkout, 'js/node_modules/vite/dist/node/index.js')));
  const warnings = [];
  const warn = (text) => warnings.push(text);
  await vite.build({ root, base: './', customLogger: { ...vite.createLogger('silent'), warn, warnOnce: warn } });
  assert.deepEqual(warnings, []);
  await checkApp(context, 'dist/index.html');
});

test('webpack takes it without a warning', PATIENT, async (context) => {
  const output = { path: path.join(root, 'webpack') };
  const stats = await promisify(requireTool('webpack'))({
    mode: 'production',
    context: root,
    entry: './main.js',
    output,
  });
  assert.deepEqual([...stats.compilation.errors, ...stats.compilation.warnings], []);
  copyFileSync(path.join(root, 'index.html'), path.join(output.path, 'index.html'));
  await checkApp(context, 'webpack/index.html');
});

test('the agent for IndexedDB is atomic, and notices a deleted database', PATIENT, async (context) => {
  const tab = await (await startBrowser(context))(`${APP}/plain.html`);
  const seen = await tab.evaluate(async () => {
    const agent = (await import('raftarium')).indexedDbAgent('test');
    const [node, other, seen] = [{ id: 5 }, { id: '5' }, []];
    const note = (promise) =>
      promise.then(
        (rows) => seen.push(rows),
        () => seen.push('rejected'),
      );
    await agent.persist(node, 'state');
    await agent.persist(other, 'other');
    for (let n = 1; n <= 11; n++) await agent.append(node, n);
    await note(agent.persist(node, () => 'a function cannot be stored'));
    await note(agent.restore(node));
    await agent.persist(node, 'new');
    await note(Promise.all([agent.restore(node), agent.restore(other)]));
    await new Promise((resolve) => (indexedDB.deleteDatabase('test').onsuccess = resolve));
    await note(agent.append(node, 1));
    return seen;
  });
  assert.deepEqual(seen, ['rejected', ['state', 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11], [['new'], ['other']], 'rejected']);
});

test('a node in IndexedDB starts in one tab at a time', PATIENT, async (context) => {
  const open = await startBrowser(context);
  const [first, second] = [await open(`${APP}/plain.html?first`), await open(`${APP}/plain.html?second`)];
  const start = (tab) =>
    tab.evaluate(async () => {
      const { indexedDbAgent, Raft } = await import('raftarium');
      const raft = new Raft({ cluster: ['a'], persistAgent: indexedDbAgent('twice') });
      const { error } = await raft.dispatch('serviceStarted', { node: { id: 'a' } });
      if (location.search === '?first') await raft.initialize();
      return error?.reason ?? raft.read().then((data) => raft.propose('kept').then(() => data));
    });
  assert.deepEqual([await start(first), await start(second)], [{}, 'locked']);
  await first.close();
  assert.equal(await start(second), 'kept');
});
