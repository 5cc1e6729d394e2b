// Starts the page from the one file that pack.js has made: unpacks the page's files, and gives each a blob address, which
// `locate` in start.js then returns in place of the site's. It imports nothing, because nothing is unpacked yet.

const MEDIA_TYPES = { css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml', wasm: 'application/wasm' };
// How scripts and stylesheets name other files. A relative address means nothing inside a blob.
const REFERENCES = {
  js: /(\b(?:from|import)\s*['"])\.\/([^'"]+)/g,
  css: /(\burl\(['"]?)([^'")]+)/g,
};
// The parameter with which a page around this one, such as a learning platform's, gives each user a storage of their own.
const STORAGE_PARAMETER = 'storage';

const find = (id) => document.getElementById(id);
const extensionOf = (path) => path.split('.').pop();
const createAddress = (content, type) => URL.createObjectURL(new Blob([content], { type }));

function fromBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = letters.charCodeAt(at);
  return bytes;
}

// Returns a map from path to bytes. Gzip's checksum makes this fail if the file is damaged.
async function unpack(sizes) {
  const stream = new Response(fromBase64(find('packed').text)).body.pipeThrough(new DecompressionStream('gzip'));
  const all = new Uint8Array(await new Response(stream).arrayBuffer());
  find('packed').remove();
  let end = 0;
  const files = new Map(sizes.map(([path, size]) => [path, all.subarray(end, (end += size))]));
  if (end !== all.length) throw new Error(`${all.length} of ${end} bytes are there`);
  return files;
}

// Returns each file's blob address, by its path. A file is made after those that it names, so imports can't form a cycle.
function createAddresses(files) {
  const addresses = {};
  const create = (path) => {
    const extension = extensionOf(path);
    const references = REFERENCES[extension];
    const redirect = (whole, before, other) => (files.has(other) ? before + addressOf(other) : whole);
    const bytes = files.get(path);
    const content = references ? new TextDecoder().decode(bytes).replace(references, redirect) : bytes;
    return createAddress(content, MEDIA_TYPES[extension]);
  };
  const addressOf = (path) => (addresses[path] ??= create(path));
  for (const path of files.keys()) addressOf(path);
  return addresses;
}

const toModuleAddress = (script) => `data:${MEDIA_TYPES.js};charset=utf-8,${encodeURIComponent(script)}`;

// Returns data addresses for the files that a worker may load, by their paths.
async function createDataAddresses(files) {
  const create = async ([path, bytes]) => {
    const reader = new FileReader();
    reader.readAsDataURL(new Blob([bytes], { type: MEDIA_TYPES[extensionOf(path)] }));
    await new Promise((onloadend) => Object.assign(reader, { onloadend }));
    return [path, reader.result];
  };
  const needed = [...files].filter(([path]) => !path.startsWith('lessons/'));
  return Object.fromEntries(await Promise.all(needed.map(create)));
}

let dataAddresses;

// Returns a worker that does what worker.js does on a site.
//
// In a page from a disk, Chromium starts no module worker from a blob, and WebKit's workers can read no blob at all. So a
// worker gets data addresses. Its imports are static, because the policy allows such addresses for workers but not for scripts.
function startWorker(files) {
  const { js, wasm, rest } = document.querySelector('script[data-wasm]').dataset;
  const moduleAt = (path) => JSON.stringify(toModuleAddress(new TextDecoder().decode(files.get(path))));
  const script = `import '${toModuleAddress('self.oneFile = {}')}';
    import * as app from ${moduleAt(js.replace('./', ''))};
    import { start } from ${moduleAt('start.js')};
    addEventListener('message', async ({ data }) => {
      oneFile.addresses = data.addresses;
      try {
        for (const join of await start(app, data.wasm, data.later)) await join();
      } catch (error) {
        console.error(error);
        postMessage('failed');
      }
    }, { once: true });`;
  const worker = new Worker(toModuleAddress(script), { type: 'module' });
  dataAddresses ??= createDataAddresses(files);
  dataAddresses.then((addresses) => worker.postMessage({ addresses, wasm, later: rest?.split(' ') ?? [] }));
  return worker;
}

// Goes to the address on which the file opens. What the page's own address says comes first. After a reload or Back, the
// entry of the history has a state, and the visitor stays where they were.
function openAddress(address) {
  if (history.state) return;
  const wanted = new URL(address, location.href);
  wanted.searchParams.delete(STORAGE_PARAMETER);
  const here = new URL(location.href);
  for (const [name, value] of wanted.searchParams) if (!here.searchParams.has(name)) here.searchParams.set(name, value);
  here.hash ||= wanted.hash;
  try {
    history.replaceState({}, '', here);
  } catch {
    // A sandboxed frame may change only its fragment.
    if (here.hash) location.replace(here.hash);
  }
}

// Returns what stands for the site's folder in the keys of the storage.
function nameStorage(id) {
  const user = new URLSearchParams(location.search).get(STORAGE_PARAMETER);
  return user === null ? `file-${id}` : `file-${id}/${encodeURIComponent(user)}`;
}

async function loadLinks(addresses) {
  const loads = [];
  for (const link of document.querySelectorAll('link[data-href]')) {
    if (link.rel === 'stylesheet' && !link.media)
      loads.push(new Promise((onload, onerror) => Object.assign(link, { onload, onerror })));
    link.href = addresses[link.dataset.href.replace('./', '')];
  }
  await Promise.all(loads);
}

async function start() {
  const { id, address, sizes } = JSON.parse(find('contents').text);
  const files = await unpack(sizes);
  const addresses = createAddresses(files);
  globalThis.oneFile = { id, files, addresses, startWorker: () => startWorker(files), storage: nameStorage(id) };
  openAddress(address);
  await loadLinks(addresses);
  find('app').hidden = false;
  await import(addresses['boot.js']);
}

if (typeof DecompressionStream === 'undefined') {
  find('too-old').hidden = false;
} else {
  // The site's text speaks of a server. A damaged file has no translations.
  document.querySelector('#no-start p').textContent = 'This file is damaged or incomplete. Download it again.';
  start().catch((error) => {
    console.error(error);
    find('no-start').hidden = false;
  });
}
