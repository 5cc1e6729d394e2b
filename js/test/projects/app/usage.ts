// Only compiled, against the packed declarations.

import { fileAgent, Raft, RaftError, Raftq, RaftRole } from 'raftarium';
import type { RaftEventType, RaftNode, RaftPersistAgent, RaftPersistentData, RaftqOptions } from 'raftarium';

let count = 0;
const raft = new Raft({
  cluster: ['a', 5050],
  persistAgent: fileAgent('data'),
  stateMachine: { apply: (n: number) => (count += n), snapshot: () => count, restore: (saved) => (count = saved) },
});
raft.subscribe('send', ({ message }) => raft.receive(message));
raft.subscribe('error', (error) => error instanceof RaftError && error.reason === 'storage');
export const initialized: Promise<void> = raft.initialize();
export const total: Promise<number> = raft.propose(5, { signal: AbortSignal.timeout(1) });
export const index = raft.dispatch('replicateData', 5).then((outcome) => (outcome.committed ? outcome.index : 0));
raft.dispatch('ackNode', { id: 'b', time: 1, address: 'any field' });
export const lags = raft.status().voters.map(({ lag }) => lag ?? 0);
// @ts-expect-error The state machine takes numbers.
raft.propose('5');
// @ts-expect-error There is no such event.
raft.subscribe('sent', () => {});

// As programs for raftq are written.
const stored = new Map<RaftNode['id'], RaftPersistentData>();
const persistAgent: RaftPersistAgent = {
  persist: async (node, data) => void stored.set(node.id, data),
  restore: async (node) => stored.get(node.id),
};
const options: RaftqOptions = { persistAgent, heartbeat: 10, minimumElectionTime: 100, maximumElectionTime: 200 };
const old: Raftq = new Raftq(options);
old.subscribe('syncData', (message) => old.dispatch('dataReceived', message));
old.subscribe('voteRequest' as RaftEventType, (message) => message.destination.id);
export const leads: boolean = old.getRole() === RaftRole.LEADER && old.getData().anything;
