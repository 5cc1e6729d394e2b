// Clients read and write during loss, copies, slow disks, cuts and kills.

import assert from 'node:assert/strict';
import { scenario } from './support/world.js';

const IDS = [...'abcde'];

/** Reads and proposes in turn, until the node stops. Each read must see every command confirmed before it. */
async function runClient(world, node, clients) {
  while (clients.isRunning) {
    const [value, before] = [++clients.lastValue, clients.confirmed.length];
    try {
      await node.read();
      const seen = new Set(node.list);
      if (!clients.confirmed.slice(0, before).every((it) => seen.has(it))) world.errors.push('a stale read');
      await node.propose(value);
    } catch (error) {
      if (error.reason !== 'result-lost') return;
    }
    clients.confirmed.push(value);
  }
}

for (const appends of [true, false]) {
  scenario(`reads are current and commands are kept, with ${appends ? 'append' : 'persist'}`, async (world) => {
    Object.assign(world, { loss: 0.1, copies: 2, maxLatency: 15, maxWriteTime: 15 });
    const clients = { isRunning: true, lastValue: 0, confirmed: [] };
    const start = async (id) => {
      const node = await world.start(id, { cluster: IDS, appends, snapshotEvery: 20, minimumElectionTime: 150 });
      for (let n = 0; n < 2; n++) runClient(world, node, clients);
    };
    const faults = [
      (id) => world.cut.add(id),
      (id) => world.settle(world.kill(id)).then(() => start(id)),
      (id) => world.settle(world.nodes.get(id).dispatch('serviceCrashed', {})),
    ];
    for (const id of IDS) await start(id);
    for (let round = 0; round < 18; round++) {
      await world.run(300 + Math.random() * 400);
      world.cut.clear();
      const leader = Math.random() < 0.5 ? world.findLeader() : undefined;
      await faults[round % 3](leader?.getNode().id ?? IDS[Math.floor(Math.random() * IDS.length)]);
    }
    clients.isRunning = false;
    await world.run(4000);
    const length = await world.write('end');
    await world.agree(length);
    const all = new Set(world.nodes.get('a').list);
    assert(all.size === length && length > 100 && clients.confirmed.every((value) => all.has(value)));
  });
}
