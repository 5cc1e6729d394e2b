// Lets the libraries take turns, each measurement in a process of its own, and prints a table.
//
//   cargo xtask bench library [size]

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { libraries } from './libraries.js';

if (process.argv[2] === 'size') process.exit((await import('./size.js')).measureSizes());
if (process.argv.length > 2) throw new Error('the only argument is "size"');
const ROUNDS = 5;
const names = Object.keys(libraries);

function measure(name, window) {
  const words = [fileURLToPath(new URL('measure.js', import.meta.url)), name, window];
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8', timeout: 60_000 }));
}

function summarise(results) {
  const sorted = results.map(({ value }) => Math.round(value)).sort((a, b) => a - b);
  const isFaulty = results.some(({ isAppliedOnce }) => isAppliedOnce === false);
  const median = sorted[sorted.length >> 1];
  return { median, text: `${median} (${sorted[0]}–${sorted.at(-1)})${isFaulty ? ', not each applied once' : ''}` };
}

for (const window of ['1', '64']) {
  const turns = Array.from({ length: ROUNDS }, () => names.map((name) => measure(name, window)));
  const rows = names.map((name, column) => ({ name, ...summarise(turns.map((turn) => turn[column])) }));
  const best = Math.max(...rows.filter(({ name }) => !name.startsWith('Raftarium')).map(({ median }) => median));
  console.log(`Commands a second, window ${window}`);
  for (const { name, median, text } of rows) {
    console.log(`  ${name.padEnd(36)}${text}: ${(median / best).toFixed(1)} × the best other`);
  }
}
