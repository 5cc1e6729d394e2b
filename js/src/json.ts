// Turns ids and commands into the text that the core takes.

import { describe, RaftError } from './error.js';
import { describeJsonChange, findJsonChange } from './json-changes.js';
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

export function toJson(data: unknown): string {
  return JSON.stringify(data) ?? 'null';
}

/** Returns a command as JSON. It calls `warn` if that changes the command, and throws if it fails. */
export function toCommand(data: unknown, warn: (message: string) => void): string {
  let problem: string | undefined;
  try {
    const change = findJsonChange(data);
    problem = change && describeJsonChange('command', change);
    const text = clip(toJson(data));
    if (problem) warn(`${problem}; the nodes apply what JSON makes of it`);
    return text;
  } catch (error) {
    throw new RaftError('invalid', `a command must be JSON: ${problem ?? describe(error)}`, error);
  }
}
