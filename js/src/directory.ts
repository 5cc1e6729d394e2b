// The other nodes as the program knows them: the objects that it gave for them, and raftq's list of followers.

import type { RaftNode } from './types.js';

export class Directory {
  /** The members and the greeted nodes, without this one and those that said goodbye. It stays the same array. */
  readonly followers: RaftNode[] = [];
  /** The latest `ackNode` of each node. */
  readonly greeted = new Map<string, RaftNode>();
  /** How other nodes have described themselves in their messages, or else their bare ids. */
  readonly #described = new Map<string, RaftNode>();
  #members: string[] = [];
  #ownKey = '';

  setOwnKey(key: string): void {
    this.#ownKey = key;
    this.greeted.delete(key);
    this.#list();
  }

  /** Notes a greeting or a goodbye, and returns whether it changes the followers. */
  greet(key: string, node: RaftNode): boolean {
    const before = this.followers.length;
    this.greeted.set(key, node);
    this.#list();
    return this.followers.length !== before;
  }

  forget(key: string): void {
    this.greeted.delete(key);
    this.#list();
  }

  setMembers(keys: string[]): void {
    const left = new Set(this.#members);
    for (const key of keys) left.delete(key);
    // A goodbye has done its work when the node is removed. It must not hide the node if that is added again.
    for (const key of left) if (!this.greeted.get(key)?.time) this.greeted.delete(key);
    this.#members = keys;
    this.#list();
  }

  noteSender(key: string, node: RaftNode): void {
    this.#described.set(key, node);
  }

  /** Returns the node for a message's `destination`, with any address that the program has put into it. */
  find(key: string): RaftNode {
    if (!this.#described.has(key)) this.#described.set(key, { id: JSON.parse(key) });
    return this.greeted.get(key) ?? (this.#described.get(key) as RaftNode);
  }

  #list(): void {
    this.followers.length = 0;
    for (const key of new Set([...this.#members, ...this.greeted.keys()])) {
      const node = this.greeted.get(key) ?? { ...this.find(key), time: 1 };
      if (node.time && key !== this.#ownKey) this.followers.push(node);
    }
  }
}
