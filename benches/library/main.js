// Lets the libraries take turns, each measurement in a process of its own, and prints a table.
//
//   cargo xtask bench library [failover|size]

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { libraries } from './libraries.js';

const isFailover = process.argv[2] === 'failover';
if (process.argv[2] === 'size') process.exit((await import('./size.js')).measureSizes());
if (process.argv.length > (isFailover ? 3 : 2)) throw new Error('the only argument is "failover" or "size"');
const [workloads, rounds] = isFailover ? [['failover'], 11] : [['1', '64'], 5];
const names = Object.keys(libraries);

function measure(name, workload) {
  const words = [fileURLToPath(new URL('measure.js', import.meta.url)), name, workload];
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8', timeout: 60_000 }));
}

function summarise(results) {
  const sorted = results.map(({ value }) => Math.round(value)).sort((a, b) => a - b);
  const isFaulty = results.some(({ isAppliedOnce }) => isAppliedOnce === false);
  const median = sorted[sorted.length >> 1];
  return { median, text: `${median} (${sorted[0]}–${sorted.at(-1)})${isFaulty ? ', not each applied once' : ''}` };
}

for (const workload of workloads) {
  const turns = Array.from({ length: rounds }, () => names.map((name) => measure(name, workload)));
  const rows = names.map((name, column) => ({ name, ...summarise(turns.map((turn) => turn[column])) }));
  const best = Math.max(...rows.filter(({ name }) => !name.startsWith('Raftarium')).map(({ median }) => median));
  console.log(
    isFailover ? 'Milliseconds from the end of a leader to the next commit' : `Commands a second, window ${workload}`,
  );
  for (const { name, median, text } of rows) {
    console.log(`  ${name.padEnd(36)}${text}${isFailover ? '' : `: ${(median / best).toFixed(1)} × the best other`}`);
  }
}
