// Measures three nodes of one library in this process, and prints the result as JSON.
//
//   node measure.js LIBRARY WINDOW

import { setTimeout as sleep } from 'node:timers/promises';
import { applied, IDS, libraries } from './libraries.js';

const [name, clients] = process.argv.slice(2);
const nodes = {};
let commands = 0;
const nextCommand = () => String(commands++).padStart(16, '0');

async function findLeader() {
  for (; ; await sleep(1)) for (const id of IDS) if (nodes[id].leads()) return id;
}

/** Returns the commands a second of this many clients, after a second to warm up. */
async function measureSpeed(window) {
  const leader = nodes[await findLeader()];
  let [isRunning, confirmed] = [true, 0];
  const runClient = async () => {
    while (isRunning && (await leader.submit(nextCommand()))) confirmed++;
  };
  for (let client = 0; client < window; client++) runClient();
  await sleep(1000);
  const [before, began] = [confirmed, performance.now()];
  await sleep(2000);
  const value = ((confirmed - before) * 1000) / (performance.now() - began);
  isRunning = false;
  await sleep(400);
  return { value, isAppliedOnce: IDS.every((id) => applied[id] === confirmed) };
}

for (const id of IDS) nodes[id] = await libraries[name](id);
await sleep(1000);
console.log(JSON.stringify(await measureSpeed(Number(clients))));
process.exit(0);
