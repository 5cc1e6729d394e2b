// The first example of the manual, as it is printed, with files and in real time.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { checkout, newFolder, PATIENT } from './support/tools.js';

/** What the example leaves to its reader: the transport, and the other two nodes. */
const OTHER_NODES = `
  const others = new Map();
  const post = (to, message) => (others.get(to) ?? raft).receive(message);
  for (const id of ['b', 'c']) {
    const stateMachine = { apply() {}, snapshot() {}, restore() {} };
    others.set(id, new Raft({ cluster: ['a', 'b', 'c'], persistAgent: fileAgent('data'), stateMachine }));
    others.get(id).subscribe('send', ({ to, message }) => post(to, message));
  }
  for (const [id, other] of others) other.dispatch('serviceStarted', { node: { id } });
`;

const ENDING = `
  console.log(total, count);
  for (const node of [raft, ...others.values()]) await node.destroy();
`;

test("the manual's counter counts, and goes on when it is run again", PATIENT, () => {
  const [, example] = readFileSync(path.join(checkout, 'docs/library.md'), 'utf8').match(/```js\r?\n(.*?)```/s);
  const words = ['--input-type=module', '--eval', OTHER_NODES + example + ENDING];
  const options = { ...PATIENT, cwd: newFolder(), encoding: 'utf8' };
  const run = (...flags) => execFileSync(process.execPath, [...words, '--', ...flags], options).trim();
  assert.deepEqual([run('--init'), run()], ['5 5', '10 10']);
});
