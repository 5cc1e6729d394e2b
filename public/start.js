// Downloads files until they arrive, and starts the WebAssembly, in the page or its worker.

// A request is repeated after this long without a byte. Each further attempt waits that much longer.
const MAX_SILENT_MILLIS = 5000;
const sleep = (millis) => new Promise((done) => setTimeout(done, millis));
// The addresses from which something has arrived.
const answering = new Set();
// The later parts of the WebAssembly that have arrived, compiled, by their numbers from 1.
const modules = {};

// What one-file.js has unpacked, or undefined on a site.
const { oneFile } = globalThis;

// Returns the address of one of the page's files: beside the page, or inside the one file. Everything is loaded from such an
// address. An address that this has returned stays as it is.
export function locate(path) {
  if (!oneFile || path.startsWith('blob:')) return new URL(path, location.href).href;
  return oneFile.addresses[path.replace(/^\.\//, '')] ?? 'about:invalid';
}

// Returns how many of the later parts have arrived.
export const countArrivedParts = () => Object.keys(modules).length;

// The listeners that boot.js calls before the app gets an event of the window itself. Capturing isn't enough for those events:
// Firefox 115 calls their listeners in the order in which they were added.
export const earlyListeners = new Set();

// Returns whether the service worker serves this page. In a sandboxed frame, even asking throws.
export function isKept() {
  try {
    return !oneFile && Boolean(navigator.serviceWorker?.controller);
  } catch {
    return false;
  }
}

// Tells boot.js that the page waits for the network until a promise settles. Returns the promise.
export function reportWait(until) {
  dispatchEvent(new CustomEvent('waiting', { detail: until }));
  return until;
}

// Returns another address of the same file. A browser would queue the request behind one that hangs, and never repeats an import.
const anotherUrl = (url) => `${url.split('?')[0]}?again=${Date.now()}`;

// Fetches once, and gives the response to `read`. Fails on a server error, or if nothing arrives for `patience`.
async function attempt(url, patience, { read, cache }) {
  const abort = new AbortController();
  let timer;
  const wait = () => {
    clearTimeout(timer);
    timer = setTimeout(() => abort.abort(), patience);
  };
  const watch = async (reader) => {
    answering.add(url);
    do wait();
    while (reader && !(await reader.read()).done);
  };
  try {
    wait();
    const response = await fetch(url, { signal: abort.signal, cache });
    if (response.status >= 500 || response.status === 429) throw new Error(`${url} answers ${response.status}`);
    // The copy must be made before `read` uses the body.
    const [, result] = await Promise.all([watch(response.clone().body?.getReader()), read(response)]);
    return result;
  } finally {
    clearTimeout(timer);
  }
}

// Fetches a file, and returns its response or what `read` makes of it. It tries `attempts` times, by default for ever.
// An error with `isFinal` is not tried again.
export function download(path, { read = (response) => response, attempts = Infinity, cache } = {}) {
  const url = locate(path);
  // The one file has no network to wait for.
  if (oneFile) return fetch(url).then(read, () => read(new Response(null, { status: 404 })));
  const options = { read, cache };
  const tryAgain = async (error) => {
    for (let nth = 1; nth < attempts && !error.isFinal; nth++) {
      await sleep(Math.min(250 * nth ** 2, 3000));
      try {
        return await attempt(anotherUrl(url), (nth + 1) * MAX_SILENT_MILLIS, options);
      } catch (next) {
        error = next;
      }
    }
    throw error;
  };
  return attempt(url, MAX_SILENT_MILLIS, options).catch((error) => reportWait(tryAgain(error)));
}

function requireFile(response) {
  if (!response.ok) throw Object.assign(new Error(`${response.url} answers ${response.status}`), { isFinal: true });
  return response;
}

// Loads a script or a stylesheet with `use`, and again from a second download if that fails or takes long.
export async function load(path, use = (url) => import(url), attempts = Infinity) {
  const url = locate(path);
  const first = use(url);
  if (oneFile) return first;
  const hasLoaded = await Promise.race([first.then(() => true).catch(() => false), sleep(MAX_SILENT_MILLIS)]);
  if (hasLoaded) return first;
  const second = download(anotherUrl(url), { read: requireFile, attempts }).then(({ url }) => use(url));
  return reportWait(Promise.race([second, first.catch(() => second)]));
}

// Streaming compilation needs the right content type.
async function compileResponse(response) {
  const hasWasmType = requireFile(response).headers.get('Content-Type')?.startsWith('application/wasm');
  try {
    return await (hasWasmType
      ? WebAssembly.compileStreaming(response)
      : response.arrayBuffer().then(WebAssembly.compile));
  } catch (error) {
    // A browser that can't compile the module never will. A hotspot's login page may go away.
    error.isFinal = hasWasmType && error instanceof WebAssembly.CompileError;
    throw error;
  }
}

// Before version 115, Chrome refuses to instantiate more than 4 KiB synchronously.
function canJoinSynchronously() {
  // A module's header, and a custom section of 4,096 zeros.
  const bytes = new Uint8Array(11 + 4096);
  bytes.set([0, 97, 115, 109, 1, 0, 0, 0, 0, 128, 32]);
  try {
    return Boolean(new WebAssembly.Instance(new WebAssembly.Module(bytes)));
  } catch {
    return false;
  }
}

// Starts the module `app`. A release has three parts (xtask/split). Returns a loader for each later part. Calling into a
// part that has not loaded yet fetches it synchronously.
export async function start(app, wasm, later) {
  const pending = {};
  const compile = (part) =>
    (pending[part] ??= download(later[part - 1], { read: compileResponse }).then((module) => (modules[part] = module)));
  const importsOf = (module, exports) => {
    const first = { ...exports };
    // Functions of earlier parts are named by their places in the table.
    const places = WebAssembly.Module.imports(module).filter(({ name }) => /^f\d/.test(name));
    for (const { name } of places) first[name] = first.t0.get(Number(name.slice(1)));
    return { first, rest };
  };
  const join = (part) => {
    // The exports of the running instance.
    const exports = app.initSync();
    const here = exports[`here${part}`];
    if (here.value) return;
    if (part > 1) join(part - 1);
    const module = (modules[part] ??= new WebAssembly.Module(fetchSync(later[part - 1])));
    // The part's loader needn't download and compile it a second time.
    pending[part] ??= Promise.resolve(module);
    new WebAssembly.Instance(module, importsOf(module, exports));
    here.value = 1;
  };
  const parts = later.map((_, place) => place + 1);
  const rest = Object.fromEntries(parts.map((part) => [`load${part}`, () => join(part)]));
  globalThis.rest = rest;
  // The development build fetches its English phrases with this.
  globalThis.fetchSync = fetchSync;
  // Load all parts first in a worker, for a link or a translation (which need most of them), with a service worker
  // (which synchronous requests bypass), and in the one file (where they cost nothing).
  const needsAll = typeof document === 'undefined' || location.hash || globalThis.language || isKept() || oneFile;
  // An embedded page needs the second part.
  const first = needsAll ? parts : parts.slice(0, location.search ? 1 : 0);
  const [module] = await Promise.all([download(wasm, { read: compileResponse }), ...first.map(compile)]);
  // The network is idle now, so start on the next part. Its loader reports a failure.
  if (later.length) compile(1).catch(() => {});
  if (!canJoinSynchronously()) {
    // All parts must then join before the app runs. wasm-bindgen has no hook between instantiating and running it.
    await Promise.all(parts.map(compile));
    const { instantiate } = WebAssembly;
    WebAssembly.instantiate = async (...input) => {
      WebAssembly.instantiate = instantiate;
      const instance = await instantiate(...input);
      for (const part of parts) {
        await instantiate(modules[part], importsOf(modules[part], instance.exports));
        instance.exports[`here${part}`].value = 1;
      }
      return instance;
    };
  }
  await app.default({ module_or_path: module });
  return parts.map((part) => () => compile(part).then(() => join(part)));
}

// Fetches synchronously, because WebAssembly cannot await. This charset leaves each byte unchanged.
function fetchSync(path) {
  const url = locate(path);
  for (const address of [answering.has(url) || oneFile ? url : anotherUrl(url), anotherUrl(url), anotherUrl(url)]) {
    const request = new XMLHttpRequest();
    request.open('GET', address, false);
    request.overrideMimeType('text/plain; charset=x-user-defined');
    try {
      request.send();
    } catch (error) {
      console.warn(error);
    }
    if (request.status === 200) return Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 0xff);
  }
  // The app can't go on after an exception has passed through it.
  dispatchEvent(new Event('no-start'));
  throw new Error(`${url} can't be loaded`);
}
