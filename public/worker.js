// Runs the page's own WebAssembly in a worker. Its address names the files, which lie beside this one.
import { load, start } from './start.js';

const names = new URL(self.location.href).searchParams;
try {
  const later = names.get('rest')?.split(' ') ?? [];
  for (const get of await start(await load(names.get('js')), names.get('wasm'), later)) await get();
} catch (error) {
  console.error(error);
  postMessage('failed');
}
