// Storage in files, for Node. Each node has one file of JSON lines: the state, and then the appended records.

import type * as Files from 'node:fs/promises';
import { RaftError } from '../error.js';
import type { RaftNode, RaftPersistAgent } from '../types.js';

/**
 * Returns an agent that keeps each node's state in a file in this folder, which it creates. Writes are flushed to the
 * disk, and a crash at any moment leaves a file that can be read. Only one process at a time may run a node.
 */
export function fileAgent(folder: string): Required<RaftPersistAgent> {
  if (typeof folder !== 'string' || folder === '') throw new RaftError('invalid', 'fileAgent needs a folder');
  const pathOf = async (node: RaftNode) => `${folder}/${await fileName(node)}`;
  return {
    async persist(node, state) {
      const files = await loadFiles();
      const path = await pathOf(node);
      await createFolder(files, folder);
      await writeLine(files, `${path}.new`, 'w', state);
      await files.rename(`${path}.new`, path);
      await syncFolder(files, folder);
    },
    async append(node, record) {
      const files = await loadFiles();
      const { O_APPEND, O_WRONLY } = (await loadModule<typeof import('node:fs')>('node:fs')).constants;
      // Without O_CREAT, a file that was deleted is an error, after which the node stores its whole state again.
      await writeLine(files, await pathOf(node), O_WRONLY | O_APPEND, record);
    },
    async restore(node) {
      const files = await loadFiles();
      const path = await pathOf(node);
      try {
        return parseLines(await files.readFile(path, 'utf8'), path);
      } catch (error) {
        if ((error as { code?: string }).code === 'ENOENT') return undefined;
        throw error;
      }
    },
  };
}

/** File systems allow 255 bytes. A longer id is named by its beginning and its hash. */
const MAX_NAME_LENGTH = 200;

const modules = new Map<string, Promise<unknown>>();

/** Imports a module of Node by a name that bundlers can't see, so that they neither warn nor look for a substitute. */
function loadModule<Module>(name: string): Promise<Module> {
  if (!modules.has(name)) modules.set(name, import(/* webpackIgnore: true */ /* @vite-ignore */ name));
  return modules.get(name) as Promise<Module>;
}

const loadFiles = () => loadModule<typeof Files>('node:fs/promises');

/** Returns a name that no other id has, even where file names ignore case. */
async function fileName({ id }: RaftNode): Promise<string> {
  let name = String(id).replace(/[^a-z0-9.-]/g, (letter) => `_${letter.charCodeAt(0).toString(16)}_`);
  if (name.length > MAX_NAME_LENGTH) {
    const { createHash } = await loadModule<typeof import('node:crypto')>('node:crypto');
    name = `${name.slice(0, 64)}~${createHash('sha256').update(name).digest('hex')}`;
  }
  return `${typeof id === 'number' ? 'number' : 'node'}-${name}.jsonl`;
}

async function writeLine(files: typeof Files, path: string, flags: string | number, value: unknown) {
  const file = await files.open(path, flags, 0o600);
  try {
    await file.writeFile(`${JSON.stringify(value)}\n`);
    await file.datasync();
  } finally {
    await file.close();
  }
}

/** Creates a folder and its parents. A new folder is safe from a power cut only when its parent is flushed. */
async function createFolder(files: typeof Files, folder: string) {
  const first = await files.mkdir(folder, { recursive: true });
  if (first === undefined) return;
  const { dirname, resolve } = await loadModule<typeof import('node:path')>('node:path');
  for (let made = resolve(folder); made.length >= resolve(first).length; made = dirname(made)) {
    await syncFolder(files, dirname(made));
  }
}

/** Flushes a folder's names. Windows can't do that. */
async function syncFolder(files: typeof Files, folder: string) {
  if ((await loadModule<NodeJS.Process>('node:process')).platform === 'win32') return;
  const handle = await files.open(folder, 'r');
  await handle.sync().finally(() => handle.close());
}

/** Parses the complete lines. A last line without its end is from an append that was never confirmed. */
function parseLines(text: string, path: string) {
  const lines = text.split('\n').slice(0, -1);
  // The first line is renamed into place, so it is always complete.
  return (lines.length > 0 ? lines : ['']).map((line, index) => {
    try {
      return JSON.parse(line);
    } catch (error) {
      throw new RaftError('damaged', `line ${index + 1} of ${path} is damaged`, error);
    }
  });
}
