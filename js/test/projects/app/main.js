// A page that the bundlers build: three nodes count, stop, and count on from what IndexedDB holds.

import { indexedDbAgent, Raft } from 'raftarium';

const cluster = ['a', 'b', 'c'];

async function addToCounter(persistAgent, amounts, { isNew } = {}) {
  const nodes = new Map();
  for (const id of cluster) {
    let count = 0;
    const stateMachine = { apply: (n) => (count += n), snapshot: () => count, restore: (saved) => (count = saved) };
    const raft = new Raft({ cluster, persistAgent, stateMachine });
    raft.subscribe('send', ({ to, message }) => nodes.get(to)?.receive(structuredClone(message)));
    nodes.set(id, raft);
    await raft.dispatch('serviceStarted', { node: { id } });
  }
  if (isNew) await nodes.get('a').initialize();
  const totals = await Promise.all(amounts.map((amount) => nodes.get('b').propose(amount)));
  for (const raft of nodes.values()) await raft.destroy();
  return totals;
}

async function main() {
  const name = location.href;
  return [
    ...(await addToCounter(indexedDbAgent(name), [1, 2], { isNew: true })),
    ...(await addToCounter(indexedDbAgent(name), [4])),
  ];
}

window.totals = main();
