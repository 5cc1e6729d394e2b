// One node of the counter. It talks over a BroadcastChannel, and stores in IndexedDB.

import { indexedDbAgent, Raft, RaftRole } from './raftarium.js';

const cluster = ['a', 'b', 'c'];

/** Waits for an id that no other tab has, and keeps its lock until this tab closes. */
function takeId() {
  const others = new AbortController();
  return new Promise((resolve) => {
    for (const id of cluster) {
      const hold = () => {
        if (others.signal.aborted) return;
        others.abort();
        resolve(id);
        return new Promise(() => {});
      };
      navigator.locks.request(`counter ${id}`, { signal: others.signal }, hold).catch(() => {});
    }
  });
}

let count = 0;
const raft = new Raft({
  cluster,
  persistAgent: indexedDbAgent('counter'),
  stateMachine: { apply: (n) => (count += n), snapshot: () => count, restore: (saved) => (count = saved) },
});

const channel = new BroadcastChannel('counter');
channel.onmessage = ({ data: { to, message } }) => to === raft.getNode()?.id && raft.receive(message);
raft.subscribe('send', (letter) => channel.postMessage(letter));

const showCount = () => postMessage(['count', count]);
const showRole = () =>
  postMessage(['status', `Node ${raft.getNode().id} is a ${RaftRole[raft.getRole()].toLowerCase()}.`]);
raft.subscribe('committed', showCount);
raft.subscribe('restored', showCount);
raft.subscribe('roleChanged', showRole);

const started = takeId()
  .then((id) => raft.dispatch('serviceStarted', { node: { id } }))
  .then(({ error }) => (error ? postMessage(['status', error.message]) : showRole()));

// Only a person founds the cluster. A node with empty storage can't tell whether the browser has cleared it.
const carryOut = (request) => (request === 'init' ? raft.initialize() : raft.propose(request));
onmessage = ({ data }) => started.then(() => carryOut(data)).catch((error) => postMessage(['status', error.message]));
