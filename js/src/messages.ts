// Wraps the core's packets in raftq's four messages, and unwraps them.

import type { Handlers } from 'raftarium:core';
import { RaftError } from './error.js';
import { clip } from './json.js';
import type { RaftMessage, RaftNode } from './types.js';

/** The events with which messages leave, by the core's kind. */
export const SENT = ['voteRequest', 'voteResponse', 'syncData', 'dataResponse'] as const;

/** The events with which they arrive. Any of them takes any message. */
export const RECEIVED = new Set([
  'voteRequestReceived',
  'voteResponseReceived',
  'dataReceived',
  'dataResponseReceived',
]);

export function wrap(
  node: RaftNode,
  destination: RaftNode,
  timeout: number,
  [raft, , kind, term, isPositive, matched, pre]: Parameters<Handlers['send']>,
): RaftMessage {
  switch (kind) {
    case 0:
      return { destination, timeout, term, raft, candidate: node, pre };
    case 1:
      return { destination, timeout, term, raft, voter: node, granted: isPositive, pre };
    case 2:
      return { destination, timeout, term, raft, node };
    case 3:
      return { destination, timeout, term, raft, node, success: isPositive, matched };
  }
}

/** Returns the packet of a message. */
export function unwrap(message: unknown): string {
  const packet = (message as { raft?: unknown } | null | undefined)?.raft;
  if (typeof packet === 'string') return clip(packet);
  const hint = typeof message === 'string' ? 'parse its JSON first' : 'it must come from a node of Raftarium, whole';
  throw new RaftError('invalid', `a message was refused: it has no field "raft"; ${hint}`);
}

/** Returns how the sender of a message describes itself. */
export function senderOf(message: RaftMessage): RaftNode | undefined {
  const { node, candidate, voter } = message as Partial<Record<'node' | 'candidate' | 'voter', RaftNode>>;
  return node ?? candidate ?? voter;
}
