// Measures three nodes of one library in this process, and prints the result as JSON.
//
//   node measure.js LIBRARY WINDOW|failover

import { setTimeout as sleep } from 'node:timers/promises';
import { applied, down, IDS, libraries } from './libraries.js';

const [name, workload] = process.argv.slice(2);
const nodes = {};
let commands = 0;
const nextCommand = () => String(commands++).padStart(16, '0');

async function findLeader() {
  for (; ; await sleep(1)) for (const id of IDS) if (!down.has(id) && nodes[id].leads()) return id;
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

/** Returns the milliseconds from cutting the leader off to the next commit, at most 3,000. */
async function measureFailover() {
  const commit = async () => {
    while (!(await Promise.race([nodes[await findLeader()].submit(nextCommand()), sleep(500)])));
  };
  await commit();
  await sleep(200 + Math.random() * 50);
  down.add(await findLeader());
  const began = performance.now();
  await Promise.race([commit(), sleep(3000)]);
  return { value: performance.now() - began };
}

for (const id of IDS) nodes[id] = await libraries[name](id);
await sleep(1000);
console.log(JSON.stringify(await (workload === 'failover' ? measureFailover() : measureSpeed(Number(workload)))));
process.exit(0);
