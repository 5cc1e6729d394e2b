// Measures one node with files at two sizes of its state: filling it, and starting it again, each in a new process.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileAgent, Raft } from '../../target/npm/package/raftarium.js';

const script = fileURLToPath(import.meta.url);
const VALUE = 'x'.repeat(1000);

/** Prints a table, and returns the exit status. */
export function measureSizes(sizes = [10, 100]) {
  const rows = {};
  for (const megabytes of sizes) {
    const folder = mkdtempSync(path.join(tmpdir(), 'raftarium-size-'));
    const run = (step) => JSON.parse(execFileSync(process.execPath, [script, step, folder, megabytes]));
    try {
      rows[`${megabytes} MB`] = { ...run('fill'), ...run('start') };
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
  console.table(rows);
  return 0;
}

async function startNode(folder, isNew) {
  const node = { state: {} };
  const stateMachine = {
    apply: ([key, value]) => void (node.state[key] = value),
    snapshot: () => node.state,
    restore: (saved) => (node.state = saved),
  };
  node.raft = new Raft({ cluster: ['a'], persistAgent: fileAgent(folder), stateMachine });
  node.raft.subscribe('error', console.error);
  await node.raft.dispatch('serviceStarted', { node: { id: 'a' } });
  if (isNew) await node.raft.initialize();
  await node.raft.read();
  return node;
}

const peakMegabytes = () => Math.round(process.resourceUsage().maxRSS / 1000);

/** Writes each key twice, so that a snapshot has the whole state. The longest wait for a batch is the one with it. */
async function fill(folder, keys) {
  const { raft } = await startNode(folder, true);
  let [longest, largest] = [0, 0];
  for (let first = 0; first < 2 * keys; first += 100) {
    const began = performance.now();
    await Promise.all(Array.from({ length: 100 }, (_, n) => raft.propose([`key ${(first + n) % keys}`, VALUE])));
    longest = Math.max(longest, performance.now() - began);
    largest = Math.max(largest, statSync(`${folder}/node-a.jsonl`).size);
  }
  await raft.destroy();
  return { 'pause, ms': Math.round(longest), 'memory, MB': peakMegabytes(), 'file, MB': Math.round(largest / 1e6) };
}

async function start(folder, keys) {
  const began = performance.now();
  const { raft, state } = await startNode(folder, false);
  const time = Math.round(performance.now() - began);
  if (Object.keys(state).length !== keys) throw new Error('keys are missing');
  await raft.destroy();
  return { 'start, ms': time, 'memory at the start, MB': peakMegabytes() };
}

if (process.argv[1] === script) {
  const [step, folder, megabytes] = process.argv.slice(2);
  console.log(JSON.stringify(await { fill, start }[step](folder, megabytes * 1000)));
}
