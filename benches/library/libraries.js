// Starts a node of each library, with the same network, storage in memory, and the same times.

import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

export const IDS = ['a', 'b', 'c'];
/** How many commands each node has applied. */
export const applied = { a: 0, b: 0, c: 0 };
const inboxes = {};

function carry(from, to, message) {
  const text = JSON.stringify(message);
  setImmediate(() => inboxes[to]?.(JSON.parse(text), from));
}

const succeeds = (promise) =>
  promise.then(
    () => true,
    () => false,
  );

async function raftarium(id, appends) {
  const { Raft, RaftRole } = await import('../../target/npm/package/raftarium.js');
  let disk;
  const persistAgent = { persist: async (_, state) => void (disk = [state]), restore: async () => disk };
  if (appends) persistAgent.append = async (_, record) => void disk.push(record);
  const stateMachine = { apply: () => applied[id]++, snapshot: () => applied[id], restore: (n) => (applied[id] = n) };
  const times = { heartbeat: 50, minimumElectionTime: 150, maximumElectionTime: 300 };
  const node = new Raft({ ...times, cluster: IDS, persistAgent, stateMachine });
  node.subscribe('send', ({ to, message }) => carry(id, to, message));
  inboxes[id] = node.receive;
  await node.dispatch('serviceStarted', { node: { id } });
  if (id === IDS[0]) await node.initialize();
  return { leads: () => node.getRole() === RaftRole.LEADER, submit: (command) => succeeds(node.propose(command)) };
}

let coatyJoins;

/** Uses Coaty's inner node, because its public class takes one command at a time. */
async function coaty(id) {
  require.cache[require.resolve('sqlite3')] ??= { loaded: true, exports: {} };
  const { RaftController } = require('@coaty/consensus.raft');
  const { RaftNode } = require('@coaty/consensus.raft/non-ported/raft-node');
  const { Observable, Subject } = require('rxjs');
  const [messages, joins, disk] = [new Subject(), (coatyJoins ??= new Subject()), new Map()];
  inboxes[id] = (message) => messages.next(message);
  const machine = {
    processInput: () => applied[id]++,
    getState: () => applied[id],
    setState: (n) => (applied[id] = n),
  };
  const network = {
    sendRaftMessage: (message, to) => carry(id, to, message),
    startReceivingRaftMessages: () => messages,
    broadcastJoinRequest: (request) => new Observable((answer) => joins.next([request, () => answer.next()])),
    startAcceptingJoinRequests: () => (id === 'a' ? joins : new Subject()),
  };
  const storage = {
    persistData: async (data, key) => void disk.set(key, data),
    getPersistedData: async (key) => disk.get(key) ?? null,
  };
  const times = { tickTime: 10, heartbeatTick: 5, electionTick: 15, defaultSnapCount: 64 };
  const settings = RaftController.prototype._getConfigurationWithDefaults(times);
  const node = new RaftNode(id, 'bench', id === 'a', machine, network, storage, settings);
  await node.connect();
  return { leads: () => node._node.rn.raft.lead === id, submit: (command) => succeeds(node.propose(command)) };
}

/** Its default times are the ones that the others get. */
async function liferaft(id) {
  const [Liferaft, Log] = [require('@markwylde/liferaft'), require('@markwylde/liferaft/log')];
  const node = new Liferaft(id, { Log, adapter: require('memdown'), path: id });
  for (const to of IDS) node.join(to, (packet, done) => done(carry(id, to, packet)));
  inboxes[id] = (packet, from) => node.emit('data', packet, async (reply) => reply && carry(id, from, await reply));
  const open = new Map();
  node.on('commit', (command) => {
    applied[id]++;
    open.get(command)?.(true);
    open.delete(command);
  });
  const submit = (command) =>
    new Promise((resolve) => {
      open.set(command, resolve);
      node.command(command).catch(() => resolve(false));
    });
  return { leads: () => node.state === Liferaft.LEADER, submit };
}

/** Each returns `{ leads, submit }`. `submit` resolves to true when the command is committed. */
export const libraries = {
  'Raftarium, agent with append': (id) => raftarium(id, true),
  'Raftarium, agent with persist only': (id) => raftarium(id, false),
  '@coaty/consensus.raft': coaty,
  '@markwylde/liferaft': liferaft,
};
