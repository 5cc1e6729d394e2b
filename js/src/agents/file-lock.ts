// A lock on a node's file. Node.js has no `flock`, so the holder listens on a socket, which ends with its process.
//
// Each contender first listens on a socket of its own, and then tries the others. So of two, at least one sees the other.
// The sockets are beside the file, where containers that share the folder reach them too.

import type { Server } from 'node:net';
import { RaftError } from '../error.js';

type Unlock = () => Promise<void>;

/** How often a contender tries. Two may give way to each other, and a node that is being destroyed needs a moment. */
const MAX_ATTEMPTS = 12;

/** macOS allows 103 bytes, and Node.js cuts a longer path without an error. */
const MAX_SOCKET_PATH_BYTES = 103;

/** Locks a file in a folder that exists, or throws if another user keeps it locked. */
export async function lockFile(folder: string, name: string): Promise<Unlock> {
  const [{ randomInt }, { setTimeout: sleep }] = [
    process.getBuiltinModule('node:crypto'),
    process.getBuiltinModule('node:timers/promises'),
  ];
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const unlock = await tryToLock(folder, name);
    if (unlock) return unlock;
    await sleep(randomInt(10, 60));
  }
  const remedy = 'stop that one first, or give this one another id or folder';
  throw new RaftError('locked', `${folder}/${name} is in use by a node that is already running: ${remedy}`);
}

async function tryToLock(folder: string, name: string): Promise<Unlock | undefined> {
  const [files, { createHash }] = [
    process.getBuiltinModule('node:fs/promises'),
    process.getBuiltinModule('node:crypto'),
  ];
  const hash = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 16);
  // All contenders must choose the same place, even if one of them reaches the folder through a short link.
  const realFolder = await files.realpath(folder);
  const globalName = `raftarium-${hash(`${realFolder}/${name}`)}`;
  if (process.platform === 'win32') {
    // A pipe's name can be taken only once.
    return listen(`\\\\.\\pipe\\${globalName}`).catch((error) => {
      if (error.code !== 'EADDRINUSE') throw error;
      return undefined;
    });
  }
  return contend(realFolder, `.lock-${hash(name)}`).catch((error) => {
    // A rival has removed the socket.
    if (error.code === 'ENOENT') return undefined;
    // The path is too long, or the file system has no sockets. Other containers won't see this lock.
    // `os.tmpdir()` would depend on each process's TMPDIR.
    return contend('/tmp', globalName);
  });
}

/** Listens in a folder, and keeps that socket unless another with the same prefix is alive. */
async function contend(folder: string, prefix: string): Promise<Unlock | undefined> {
  const [files, fs] = [process.getBuiltinModule('node:fs/promises'), process.getBuiltinModule('node:fs')];
  const own = `${prefix}-${process.getBuiltinModule('node:crypto').randomBytes(6).toString('hex')}`;
  // On Linux, an open folder has a short path.
  const descriptor = fs.openSync(folder, 'r');
  const base = fs.existsSync(`/proc/self/fd/${descriptor}/`) ? `/proc/self/fd/${descriptor}` : folder;
  let close: Unlock | undefined;
  const unlock = async () => {
    await close?.();
    fs.closeSync(descriptor);
  };
  try {
    if (Buffer.byteLength(`${base}/${own}`) > MAX_SOCKET_PATH_BYTES) throw new Error(`${folder} is too long`);
    close = await listen(`${base}/${own}`);
    const names = (await files.readdir(folder)).filter((name) => name.startsWith(prefix));
    const rivals = await Promise.all(names.map((name) => name !== own && isHeld(`${base}/${name}`)));
    // A rival removes this socket if it tries it just before it listens.
    if (!rivals.includes(true) && fs.existsSync(`${base}/${own}`)) return unlock;
  } catch (error) {
    await unlock();
    throw error;
  }
  return void (await unlock());
}

/** Listens without keeping the process alive. */
async function listen(path: string): Promise<Unlock> {
  const server: Server = process
    .getBuiltinModule('node:net')
    .createServer((socket) => socket.destroy())
    .unref();
  // Without `exclusive`, the workers of `node:cluster` would let their primary listen.
  const options = { path, exclusive: true, writableAll: process.platform !== 'win32' };
  await new Promise<void>((resolve, reject) => server.on('error', reject).listen(options, resolve));
  return () => new Promise((resolve) => server.close(() => resolve()));
}

/** Returns whether a socket's process lives, even if it is paused. It removes the socket of one that was killed. */
async function isHeld(path: string): Promise<boolean> {
  const socket = process.getBuiltinModule('node:net').connect(path);
  const error = await new Promise<NodeJS.ErrnoException | void>((end) => socket.on('connect', end).on('error', end));
  socket.destroy();
  if (error?.code !== 'ECONNREFUSED' && error?.code !== 'ENOENT') return true;
  // One that stays does no harm.
  await process
    .getBuiltinModule('node:fs/promises')
    .unlink(path)
    .catch(() => {});
  return false;
}
