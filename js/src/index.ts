// What the package exports.

export { fileAgent } from './agents/file.js';
export { indexedDbAgent } from './agents/indexed-db.js';
export { RaftError, type RaftErrorReason } from './error.js';
export { Raft, Raftq } from './raft.js';
export * from './types.js';
