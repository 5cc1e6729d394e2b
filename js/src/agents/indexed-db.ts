// Storage in IndexedDB, for pages and workers. A node's rows have the keys [id, 0] for the state, then [id, 1] and so on.

import { RaftError } from '../error.js';
import type { RaftNode, RaftPersistAgent } from '../types.js';

const STORE = 'records';

/** How long a start waits for the lock, in milliseconds. A page that is reloaded needs a moment to release it. */
const MAX_LOCK_WAIT = 1000;

/**
 * Returns an agent that keeps each node's state in the database with this name. Each write is one transaction that is
 * flushed to the disk. A node doesn't start while another tab or worker runs it.
 */
export function indexedDbAgent(name = 'raftarium'): Required<RaftPersistAgent> {
  let opened: Promise<IDBDatabase> | undefined;
  const forget = () => (opened = undefined);

  async function transact(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest) {
    const database = await (opened ??= open(name, forget));
    // By default, browsers report a transaction as complete before it is on the disk.
    const transaction = database.transaction(STORE, mode, { durability: 'strict' });
    const ended = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new Error('the stored state has been deleted'));
    });
    const request = abortOnError(transaction, () => work(transaction.objectStore(STORE)), ended);
    await ended;
    return request.result;
  }

  return {
    lock: (node) => lock(name, node),
    persist: (node, state) => transact('readwrite', (store) => replaceRows(store, node, state)),
    append: (node, record) => transact('readwrite', (store) => addRow(store, node, record)),
    restore: (node) => transact('readonly', (store) => store.getAll(rowsOf(node))),
  };
}

/** Takes a Web Lock, which the browser releases when the tab ends. Resolves to a function that releases it earlier. */
function lock(name: string, { id }: RaftNode): Promise<() => void> {
  const what = `node ${JSON.stringify(id)} of the database ${JSON.stringify(name)}`;
  if (!globalThis.navigator?.locks) {
    console.warn(`${what} can't be locked, because Web Locks need HTTPS or localhost: never run it in two tabs`);
    return Promise.resolve(() => {});
  }
  const signal = AbortSignal.timeout(MAX_LOCK_WAIT);
  return new Promise((resolve, reject) => {
    const hold = () => new Promise<void>((release) => resolve(release));
    navigator.locks.request(`raftarium: ${what}`, { signal }, hold).catch((error) => {
      reject(signal.aborted ? new RaftError('locked', `${what} is already running in this or another tab`) : error);
    });
  });
}

/** Opens the database. `forget` is called when the connection can't be used any more. */
function open(name: string, forget: () => void): Promise<IDBDatabase> {
  const request = indexedDB.open(name, 1);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return new Promise((resolve, reject) => {
    request.onerror = () => {
      forget();
      reject(request.error);
    };
    request.onsuccess = () => {
      const database = request.result;
      // An open connection would block another tab that deletes the database.
      database.onclose = database.onversionchange = () => {
        forget();
        database.close();
      };
      resolve(database);
    };
  });
}

/** Aborts the transaction if its work throws. Otherwise the requests made so far would be committed. */
function abortOnError(transaction: IDBTransaction, work: () => IDBRequest, ended: Promise<unknown>): IDBRequest {
  try {
    return work();
  } catch (error) {
    ended.catch(() => {});
    transaction.abort();
    throw error;
  }
}

const rowsOf = ({ id }: RaftNode) => IDBKeyRange.bound([id, 0], [id, Infinity]);

function replaceRows(store: IDBObjectStore, node: RaftNode, state: unknown): IDBRequest {
  store.delete(rowsOf(node));
  return store.add(state, [node.id, 0]);
}

/** Adds a row after the last. If the state is gone it aborts, after which the node stores its whole state again. */
function addRow(store: IDBObjectStore, node: RaftNode, record: unknown): IDBRequest {
  const last = store.openKeyCursor(rowsOf(node), 'prev');
  last.onsuccess = () => {
    if (last.result) store.add(record, [node.id, (last.result.key as number[])[1] + 1]);
    else store.transaction.abort();
  };
  return last;
}
