// The package in the workers of three tabs of Chromium.

import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startBrowser } from '../support/browser.js';
import { PATIENT, project } from '../support/tools.js';

test("the counter of examples/tabs survives closing the leader's tab", PATIENT, async (context) => {
  const example = 'examples/tabs';
  copyFileSync(path.join(project, 'node_modules/raftarium/raftarium.js'), path.join(project, example, 'raftarium.js'));
  const open = await startBrowser(context);
  const shows = (tab, id, text) => tab.locator(`#${id}`, { hasText: text }).waitFor();
  const allCount = (tabs, count) => Promise.all(tabs.map((tab) => shows(tab, 'count', new RegExp(`^${count}$`))));
  const tabs = [];
  while (tabs.length < 3) tabs.push(await open(`${example}/index.html`));
  await tabs[1].click('#init');
  for (const tab of tabs) await tab.click('#add');
  await allCount(tabs, 3);
  const leader = await Promise.any(tabs.map((tab) => shows(tab, 'status', 'leader').then(() => tab)));
  await leader.close();
  const others = tabs.filter((tab) => tab !== leader);
  await others[0].click('#add');
  await allCount(others, 4);
  const reopened = await open(`${example}/index.html`);
  await reopened.click('#add');
  await allCount([...others, reopened], 5);
});
