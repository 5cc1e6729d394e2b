// Turns ids and commands into the text that the core takes.

import { RaftError, wrapError } from './error.js';
import { findJsonChanges } from './json-changes.js';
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

/**
 * Returns JSON from which all data of a value comes back, or else throws. `name` stands for the value in messages.
 * It calls `warn` if an instance of a class comes back as a plain object.
 */
export function toExactJson(name: string, data: unknown, warn: (message: string) => void): string {
  const { loss, instance, hasNegativeZero } = findJsonChanges(data);
  if (loss) throw new Error(`${name}${loss}, which JSON can't hold; use plain objects, arrays, strings and numbers`);
  if (instance) warn(`${name}${instance}, which JSON changes to a plain object`);
  return hasNegativeZero ? toJsonWithNegativeZero(data) : toJson(data);
}

/** Writes `-0`, which `JSON.parse` reads although `JSON.stringify` writes 0. A random text holds its place meanwhile. */
export function toJsonWithNegativeZero(data: unknown): string {
  const placeholder = `negative zero ${Math.random()} ${Math.random()}`;
  const text = JSON.stringify(data, (_, value) => (Object.is(value, -0) ? placeholder : value));
  return text.replaceAll(`"${placeholder}"`, '-0');
}

/** Returns a command as JSON, and throws if it wouldn't come back whole. */
export function toCommand(data: unknown, warn: (message: string) => void): string {
  try {
    return clip(toExactJson('command', data, warn));
  } catch (error) {
    throw wrapError('invalid', 'a command must be JSON', error);
  }
}
