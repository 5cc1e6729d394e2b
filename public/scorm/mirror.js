// Keeps a copy of a student's local storage in IndexedDB. Moodle clears its origin's local storage after every login, which would
// lose the work that the platform hasn't taken.
'use strict';

/** Puts back what the storage has lost, and copies every later change. Fails if the browser allows no storage. */
window.mirrorStorage = async (studentId) => {
  const isOwn = (key) => key.startsWith('raftarium:') && key.includes(`/${encodeURIComponent(studentId)}:`);
  const finish = (request) =>
    new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror })).then(() => request.result);

  const opening = indexedDB.open('raftarium');
  opening.onupgradeneeded = () => opening.result.createObjectStore('items', { keyPath: 'key' });
  const database = await finish(opening);
  database.onversionchange = () => database.close();
  const items = () => database.transaction('items', 'readwrite').objectStore('items');

  const kept = new Map();
  for (const { key, value } of await finish(items().getAll())) if (isOwn(key)) kept.set(key, value);
  const restore = () => kept.forEach((value, key) => localStorage.getItem(key) ?? localStorage.setItem(key, value));

  addEventListener('storage', ({ storageArea, key, newValue: value }) => {
    if (storageArea !== localStorage) return;
    if (key === null) return restore();
    if (!isOwn(key)) return;
    if (value === null) {
      kept.delete(key);
      items().delete(key);
    } else {
      kept.set(key, value);
      items().put({ key, value });
    }
  });
  restore();
};
