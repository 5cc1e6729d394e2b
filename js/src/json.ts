// Turns ids and commands into the text that the core takes.

import { RaftError, wrapError } from './error.js';
import type { RaftNodeId } from './types.js';

/** More characters than any command, message or id may have. */
const MAX_CHARACTERS = 24 << 20;

/** Shortens a text that the core will refuse anyway, because WebAssembly never gives memory back. */
export function clip(text: string): string {
  return text.length > MAX_CHARACTERS ? text.slice(0, MAX_CHARACTERS) : text;
}

/** Returns the core's name for an id. */
export function toKey(id: unknown): string {
  if (typeof id === 'string' || Number.isFinite(id)) return clip(JSON.stringify(id));
  const found = typeof id === 'number' || id === null ? id : typeof id;
  throw new RaftError('invalid', `a node's id must be a string or a finite number, not ${found}`);
}

export function fromKey(key: string | null): RaftNodeId | null {
  return key === null ? null : JSON.parse(key);
}

export function toCommand(data: unknown): string {
  try {
    return clip(JSON.stringify(data) ?? 'null');
  } catch (error) {
    throw wrapError('invalid', 'a command must be JSON', error);
  }
}
