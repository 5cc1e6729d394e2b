// Nodes with a network and disks, in virtual time and with seeded random numbers, so that every run is the same.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Raft, RaftRole } from 'raftarium';
import { requireTool } from './tools.js';

/** The events with which raftq's messages leave and arrive. */
export const CARRIED = {
  voteRequest: 'voteRequestReceived',
  voteResponse: 'voteResponseReceived',
  syncData: 'dataReceived',
  dataResponse: 'dataResponseReceived',
};

export const copy = (value) => JSON.parse(JSON.stringify(value));

/** Resolves after this much virtual time, which passes while a test waits in `World.run` or `World.until`. */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Defines a test with a world of its own. It fails if an error is left in `world.errors`, or a timer after the end. */
export function scenario(title, run) {
  test(title, async () => {
    const world = new World();
    await run(world);
    assert.deepEqual(world.errors, []);
    await world.settle(Promise.all([...world.nodes.keys()].map((id) => world.kill(id))));
    await world.run(100);
    assert.equal(world.clock.countTimers(), 0);
  });
}

class World {
  clock = requireTool('@sinonjs/fake-timers').createClock(0, Infinity);
  nodes = new Map();
  disks = new Map();
  /** The nodes that neither send nor receive. */
  cut = new Set();
  errors = [];
  logs = [];
  /** Every message that was sent, as JSON. */
  sent = [];
  loss = 0;
  copies = 1;
  maxLatency = 0;
  maxWriteTime = 0;
  /** The deliveries of each millisecond. They share a timer, because the virtual clock is slow with many. */
  #deliveries = new Map();

  constructor() {
    let seed = 1;
    const random = (Math.random = () => (seed = (seed * 48271) % 2147483647) / 2147483647);
    const getRandomValues = (numbers) => numbers.map(() => random() * 2 ** 32);
    Object.defineProperty(globalThis, 'crypto', { value: { getRandomValues }, configurable: true });
    Object.defineProperty(performance, 'now', { value: () => this.clock.now, configurable: true });
    Object.assign(globalThis, { setTimeout: this.clock.setTimeout, clearTimeout: this.clock.clearTimeout });
  }

  /** Creates a node whose state machine is `node.list`. It uses raftq's events, unless `usesSend` is set. */
  create(id, { appends, usesSend, Class = Raft, ...options } = {}) {
    const stateMachine = {
      apply: (data) => node.list.push(data),
      snapshot: () => node.list,
      restore: (list) => (node.list = list),
    };
    const persistAgent = this.#agent(id, appends, () => node);
    const node = Object.assign(new Class({ heartbeat: 50, persistAgent, stateMachine, ...options }), { list: [] });
    if (usesSend) node.subscribe('send', ({ message }) => this.#carry(node, message, (to, it) => to.receive(it)));
    for (const [out, into] of usesSend ? [] : Object.entries(CARRIED)) {
      node.subscribe(out, (message) => this.#carry(node, message, (to, it) => to.dispatch(into, it)));
    }
    node.subscribe('error', (error) => this.errors.push(error));
    node.subscribe('log', ({ message }) => this.logs.push(message));
    this.nodes.set(id, node);
    return node;
  }

  /**
   * Starts a node. Without `cluster`, it and the others greet each other, unless `greets` is false. Unless `initializes`
   * is false, every start calls `initialize`, as a careless program would.
   */
  async start(id, { greets = true, initializes = true, ...options } = {}) {
    const node = this.create(id, options);
    if (greets && !options.cluster) this.greet(id);
    await node.dispatch('serviceStarted', { node: { id, time: 1 } });
    // The earlier releases in the tests of upgrades lack the method.
    if (initializes) await node.initialize?.().catch(() => {});
    return node;
  }

  /** Starts the listed founders a, b and c, and returns the leader and the followers. */
  async three(options) {
    for (const id of 'abc') await this.start(id, { cluster: [...'abc'], ...options });
    await this.leader();
    await this.run(200);
    return this.roles();
  }

  greet(id) {
    for (const [other, node] of this.nodes) {
      node.dispatch('ackNode', { id, time: 1 });
      this.nodes.get(id).dispatch('ackNode', { id: other, time: 1 });
    }
  }

  /** Ends a node at once: its messages and writes under way are lost. */
  kill(id) {
    const node = this.nodes.get(id);
    this.nodes.delete(id);
    return node.destroy();
  }

  /** Ends a node as programs for raftq do: it tells the others, reports a crash, and is destroyed. */
  async goodbye(id) {
    const node = this.nodes.get(id);
    node.getNode().time = 0;
    for (const other of [...node.getFollowers()]) this.nodes.get(other.id)?.dispatch('ackNode', copy(node.getNode()));
    await this.settle(node.dispatch('serviceCrashed', { reason: 'SIGINT' }));
    await this.kill(id);
  }

  findLeader = () => [...this.nodes].find(([id, node]) => node.getRole() === RaftRole.LEADER && !this.cut.has(id))?.[1];

  async leader() {
    await this.until(this.findLeader);
    return this.findLeader();
  }

  /** Waits for a leader, and returns it followed by the other nodes. */
  async roles() {
    const leader = await this.leader();
    return [leader, ...[...this.nodes.values()].filter((node) => node !== leader)];
  }

  /** Proposes at the leader, and returns the length of the list. */
  async write(data) {
    return this.settle((await this.leader()).propose(data));
  }

  /** Waits until all nodes have applied this number of commands, and checks that they are the same. */
  async agree(length) {
    const nodes = [...this.nodes.values()];
    await this.until(() => nodes.every((node) => node.list.length === length));
    for (const node of nodes) assert.deepEqual(node.list, nodes[0].list);
  }

  run(ms) {
    return this.clock.tickAsync(ms);
  }

  async until(holds) {
    for (const end = this.clock.now + 60_000; !holds(); await this.run(2)) {
      assert(this.clock.now < end, `waited in vain for ${holds}\n${this.logs.slice(-10).join('\n')}`);
    }
  }

  /** Lets time pass until the promise is settled, and returns it. */
  async settle(promise) {
    const state = watch(promise);
    await this.until(() => state.isSettled);
    return promise;
  }

  /** Returns whether the promise is still pending after five seconds. */
  async waitsInVain(promise) {
    const state = watch(promise);
    await this.run(5000);
    return !state.isSettled;
  }

  /** Removes the errors so far, and returns their distinct reasons. */
  takeReasons() {
    return [...new Set(this.errors.splice(0).map((error) => error.reason))];
  }

  #agent(id, appends, nodeOf) {
    let isWriting = false;
    const write = (change) => async (_, value) => {
      assert(!isWriting, 'two writes at once');
      const stored = copy(value);
      isWriting = true;
      if (this.maxWriteTime) await sleep(Math.random() * this.maxWriteTime);
      isWriting = false;
      if (nodeOf().isDiskFull) throw new Error('the disk is full');
      if (this.nodes.get(id) === nodeOf()) this.disks.set(id, change(stored));
    };
    const append = appends ? write((record) => [...this.disks.get(id), record]) : undefined;
    return { persist: write((state) => [state]), append, restore: async () => this.disks.get(id) };
  }

  #later(deliver, ms) {
    const at = this.clock.now + ms;
    if (this.#deliveries.has(at)) return void this.#deliveries.get(at).push(deliver);
    this.#deliveries.set(at, [deliver]);
    setTimeout(() => {
      for (const due of this.#deliveries.get(at)) due();
      this.#deliveries.delete(at);
    }, ms);
  }

  #carry(node, message, deliver) {
    const [from, to, text] = [node.getNode().id, message.destination.id, JSON.stringify(message)];
    if (this.nodes.get(from) !== node) return;
    checkStored(message, this.disks.get(from)?.at(-1));
    this.sent.push(text);
    const arrive = () =>
      this.nodes.has(to) && !this.cut.has(from) && !this.cut.has(to) && deliver(this.nodes.get(to), JSON.parse(text));
    for (let n = 0; n < this.copies; n++) {
      if (Math.random() >= this.loss) this.#later(arrive, 1 + Math.floor(Math.random() * this.maxLatency));
    }
  }
}

/** Checks that a message depends on nothing that isn't stored. A pre-vote names the next term without entering it. */
function checkStored({ pre, term, granted, success, matched, destination }, stored) {
  if (pre) return;
  assert(term <= (stored?.term ?? 0), 'a term was sent before it was stored');
  if (stored?.term !== term) return;
  assert(!granted || stored.votedFor === destination.id, 'a vote was sent before it was stored');
  assert(!success || matched <= stored.last, 'entries were confirmed before they were stored');
}

function watch(promise) {
  const state = { isSettled: false };
  const end = () => (state.isSettled = true);
  promise.then(end, end);
  return state;
}
