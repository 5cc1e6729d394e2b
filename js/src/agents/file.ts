// Storage in files, for Node. Each node has one file of JSON lines: the state, and then the appended records.
//
// Node's modules come from `process.getBuiltinModule`, so that bundlers neither warn nor look for a substitute.

import { RaftError } from '../error.js';
import type { RaftNode, RaftPersistAgent, RaftPersistentData } from '../types.js';
import { lockFile } from './file-lock.js';

/**
 * Returns an agent that keeps each node's state in a file in this folder, which it creates. Writes are flushed to the
 * disk, and a crash at any moment leaves a file that can be read. A node doesn't start while another uses its file.
 */
export function fileAgent(folder: string): Required<RaftPersistAgent> {
  if (typeof folder !== 'string' || folder === '') throw new RaftError('invalid', 'fileAgent needs a folder');
  // The program may change its directory later.
  const directory = globalThis.process?.cwd?.() ?? '';
  const findFolder = () => process.getBuiltinModule('node:path').resolve(directory, folder);
  const pathOf = (node: RaftNode) => `${findFolder()}/${fileName(node)}`;
  return {
    async lock(node) {
      await createFolder(findFolder());
      return lockFile(findFolder(), fileName(node));
    },
    async persist(node, state) {
      const path = pathOf(node);
      await createFolder(findFolder());
      try {
        await writeLines(`${path}.new`, 'w', toLines(state));
        await rename(`${path}.new`, path);
      } catch (error) {
        // On a full disk it would keep the space that is left.
        await process
          .getBuiltinModule('node:fs/promises')
          .unlink(`${path}.new`)
          .catch(() => {});
        throw error;
      }
      await syncFolder(findFolder());
    },
    async append(node, record) {
      const { O_APPEND, O_WRONLY } = process.getBuiltinModule('node:fs').constants;
      // Without O_CREAT, a file that was deleted is an error, after which the node stores its whole state again.
      await writeLines(pathOf(node), O_WRONLY | O_APPEND, [record]);
    },
    async restore(node) {
      try {
        return await readLines(pathOf(node));
      } catch (error) {
        if ((error as { code?: string }).code === 'ENOENT') return undefined;
        throw error;
      }
    },
  };
}

/** File systems allow 255 bytes. A longer id is named by its beginning and its hash. */
const MAX_NAME_LENGTH = 200;

/** The length of a state's records from which each gets a line of its own, so that no line is too long for a string. */
const MAX_JOINED_LENGTH = 16 << 20;

/** How often a rename is tried on Windows, 20 ms apart. */
const MAX_RENAMES = 25;

/** Returns a name that no other id has, even where file names ignore case. */
function fileName({ id }: RaftNode): string {
  let name = String(id).replace(/[^a-z0-9.-]/g, (letter) => `_${letter.charCodeAt(0).toString(16)}_`);
  if (name.length > MAX_NAME_LENGTH) {
    const { createHash } = process.getBuiltinModule('node:crypto');
    name = `${name.slice(0, 64)}~${createHash('sha256').update(name).digest('hex')}`;
  }
  return `${typeof id === 'number' ? 'number' : 'node'}-${name}.jsonl`;
}

function toLines(state: RaftPersistentData): unknown[] {
  const records = state.raft ?? [];
  if (records.reduce((sum, record) => sum + record.length, 0) < MAX_JOINED_LENGTH) return [state];
  const { term, votedFor, last } = state;
  return [{ ...state, raft: records.slice(0, 1) }, ...records.slice(1).map((raft) => ({ term, votedFor, last, raft }))];
}

async function writeLines(path: string, flags: string | number, values: unknown[]) {
  const file = await process.getBuiltinModule('node:fs/promises').open(path, flags, 0o600);
  try {
    for (const value of values) await file.writeFile(`${JSON.stringify(value)}\n`);
    await file.datasync();
  } finally {
    await file.close();
  }
}

/** Renames a file. Windows refuses that for as long as a virus scanner or an indexer has it open. */
async function rename(from: string, to: string) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await process.getBuiltinModule('node:fs/promises').rename(from, to);
    } catch (error) {
      const isPassing = ['EPERM', 'EACCES', 'EBUSY'].includes((error as { code: string }).code);
      if (process.platform !== 'win32' || !isPassing || attempt === MAX_RENAMES) throw error;
      await process.getBuiltinModule('node:timers/promises').setTimeout(20);
    }
  }
}

/** Creates a folder and its parents. A new folder is safe from a power cut only when its parent is flushed. */
async function createFolder(folder: string) {
  const first = await process.getBuiltinModule('node:fs/promises').mkdir(folder, { recursive: true });
  if (first === undefined) return;
  const { dirname, resolve } = process.getBuiltinModule('node:path');
  for (let made = folder; made.length >= resolve(first).length; made = dirname(made)) await syncFolder(dirname(made));
}

/** Flushes a folder's names. Windows can't do that, and neither can some file systems, such as VirtualBox's. */
async function syncFolder(folder: string) {
  if (process.platform === 'win32') return;
  const handle = await process.getBuiltinModule('node:fs/promises').open(folder, 'r');
  try {
    await handle.sync();
  } catch (error) {
    if (!['EINVAL', 'EBADF', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  } finally {
    await handle.close();
  }
}

/** Parses the complete lines, one at a time. A last line without its end is from an append that was never confirmed. */
async function readLines(path: string) {
  const values: RaftPersistentData[] = [];
  let pieces: Buffer[] = [];
  for await (let chunk of process.getBuiltinModule('node:fs').createReadStream(path, { highWaterMark: 1 << 20 })) {
    for (let end; (end = chunk.indexOf(0x0a)) >= 0; chunk = chunk.subarray(end + 1), pieces = []) {
      values.push(parseLine(Buffer.concat([...pieces, chunk.subarray(0, end)]).toString(), values.length, path));
    }
    pieces.push(chunk);
  }
  // The first line is renamed into place, so it is always complete.
  return values.length > 0 ? values : parseLine('', 0, path);
}

function parseLine(line: string, index: number, path: string) {
  try {
    return JSON.parse(line);
  } catch (error) {
    throw new RaftError('damaged', `line ${index + 1} of ${path} is damaged`, error);
  }
}
