// Starts the app. A file of its own, because the page's policy allows no inline script.
// The build writes the names of its output files into this script's element.
import { showPicture } from './picture.js';
import { countArrivedParts, download, earlyListeners, isKept, load, locate, reportWait, start } from './start.js';
import './translation.js';

const { js, wasm, rest, style } = document.querySelector('script[data-wasm]').dataset;
const later = rest?.split(' ') ?? [];
const { oneFile } = globalThis;
const here = new URL('./', document.baseURI);
// As in src/ui/browser/storage.rs.
const keyFor = (name) => `raftarium:${oneFile?.storage ?? here.pathname}:${name}`;
const page = document.documentElement;
const lacksCode = () => countArrivedParts() < later.length;

// An idle visitor's first write needs the last part of the WebAssembly, so the cluster waits for it before that.
const MAX_MILLIS_WITHOUT_LAST_PART = 8000;
const REPEATED_EVENTS = ['click', 'pointerdown', 'pointerup', 'keydown', 'input', 'popstate', 'hashchange'];
const DROPPED_EVENTS = [
  'mousedown',
  'mouseup',
  'pointermove',
  'pointerover',
  'dblclick',
  'focusin',
  'focusout',
  'wheel',
  'pagehide',
];

function fail(id) {
  document.getElementById('app').replaceChildren();
  document.getElementById(id).hidden = false;
}

// Waits until the cluster moves, for two seconds at most.
const untilPlaying = () =>
  new Promise((done) => {
    const began = performance.now();
    const poll = () => {
      const { time } = document.querySelector('[data-time]')?.dataset ?? {};
      if (time > 0 || performance.now() - began > 2000) setTimeout(done, 100);
      else setTimeout(poll, 100);
    };
    poll();
  });

// Fetches a translation, if one is wanted: by the address, or else by the menu, or else by the browser. Returns whether the
// page is translated.
async function loadLanguage() {
  const key = keyFor('language');
  const asked = new URLSearchParams(location.search).get('lang');
  let saved;
  try {
    saved = localStorage.getItem(key);
  } catch {
    /* Without storage nothing was saved. */
  }
  const codes = [asked, saved, ...navigator.languages, 'en'].filter(Boolean);
  if (/^en($|[-_])/i.test(codes[0])) return false;
  return load('language.js', undefined, 1).then(
    (it) => it.load(codes, asked, key),
    (error) => console.warn(error),
  );
}

const lacksStyles = () => !getComputedStyle(page).getPropertyValue('--ink');

// Adds a release's second stylesheet, and the first one again if that didn't arrive.
async function loadStyles() {
  const first = document.getElementById('first');
  if (!first) return;
  const link = (side) => (href) =>
    new Promise((onload, onerror) => {
      first[side](Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload, onerror }));
    });
  await Promise.all([lacksStyles() && load(first.href, link('before')), load(style, link('after'))]);
  first.removeAttribute('id');
}

// After a panic, keep events away from the app. These listeners are registered first, so they run before the app's.
const broken = () => 'broken' in page.dataset;
for (const type of ['keydown', 'mousedown', 'pointerdown', 'pagehide', 'beforeunload', 'popstate', 'hashchange']) {
  addEventListener(
    type,
    (event) => {
      if (broken()) event.stopImmediatePropagation();
    },
    true,
  );
}
for (const type of ['popstate', 'hashchange', 'pagehide'])
  addEventListener(type, (event) => earlyListeners.forEach((listener) => event.cancelBubble || listener(event)), true);
document.getElementById('broken-again').addEventListener('click', () => location.reload());
document.getElementById('broken-fresh').addEventListener('click', () => {
  // Only which run was open is forgotten; the run itself stays.
  try {
    localStorage.setItem(keyFor('open'), '');
  } catch {
    /* Without storage there is nothing to clear. */
  }
  if (!oneFile) return location.replace(location.pathname);
  // Without a state, the file would open on its own address again, which may be what broke it.
  history.replaceState({}, '', location.href.split('#')[0]);
  location.reload();
});

// The first screen's buttons need the last part of the WebAssembly. A click waits for it here, while the cluster keeps
// moving; inside the app it would freeze the page.
function deferClicks(loadLastPart) {
  const defer = (event) => {
    const button = event.target.closest('.act');
    if (!button) return;
    event.stopImmediatePropagation();
    if (button.hasAttribute('aria-busy')) return;
    button.setAttribute('aria-busy', 'true');
    const press = () => {
      stop();
      button.removeAttribute('aria-busy');
      button.click();
    };
    loadLastPart().then(press, () => fail('no-start'));
  };
  const stop = () => removeEventListener('click', defer, true);
  addEventListener('click', defer, true);
  addEventListener('whole', stop);
}

// Keeps frames and events from the app until all of it has loaded, and then repeats the presses and keys. Any of them might
// call a part that the network doesn't deliver. Only a first visit's first election goes on, because its code has arrived.
//
// Call this only while code is missing, which means that the first screen is shown. The browser still acts on a held event,
// so in a lesson Page Down would turn two pages.
function holdApp() {
  const [frames, events, released] = [[], [], new AbortController()];
  const requestFrame = requestAnimationFrame;
  const isElecting = () => isFirstVisit && !document.querySelector('[data-server][data-role=leader]');
  window.requestAnimationFrame = (callback) =>
    frames.length === 0 && isElecting() ? requestFrame(callback) : -frames.push(callback);
  // A held frame has a negative id. The app frees the callback of a frame that it cancels.
  const cancelFrame = cancelAnimationFrame;
  window.cancelAnimationFrame = (id) => (id < 0 ? (frames[-id - 1] = null) : cancelFrame(id));
  const hold = (event) => {
    if (event.target.closest?.('#first-picture, .told-instead')) return;
    event.stopImmediatePropagation();
    // As in the app, a clicked button doesn't keep the focus, or Space would press it again.
    if (event.type === 'mousedown' && event.detail && event.target.closest?.('button')) event.preventDefault();
    const isTyped = event.type === 'keydown' && event.target.localName === 'textarea';
    if (isTyped && event.key === 'Enter') event.preventDefault();
    const isRepeated = REPEATED_EVENTS.includes(event.type) && (!isTyped || event.key === 'Enter');
    if (isRepeated) events.push([event.target, new event.constructor(event.type, event)]);
  };
  for (const type of [...REPEATED_EVENTS, ...DROPPED_EVENTS])
    addEventListener(type, hold, { capture: true, signal: released.signal });
  earlyListeners.add(hold);
  addEventListener('whole', async () => {
    earlyListeners.delete(hold);
    released.abort();
    window.requestAnimationFrame = requestFrame;
    frames.forEach((_, nth) => requestFrame((time) => frames[nth]?.(time)));
    for (const [target, event] of events)
      await new Promise((done) => setTimeout(() => done(target.dispatchEvent(event))));
  });
}

let waits = 0;
let canHold = false;
let isFirstVisit = false;
const showWait = (change) => {
  document.getElementById('waiting').hidden = (waits += change) === 0;
  if (waits > 0 && canHold && lacksCode()) {
    canHold = false;
    holdApp();
  }
};
addEventListener('waiting', ({ detail }) => {
  showWait(1);
  detail.catch(() => {}).then(() => showWait(-1));
});
addEventListener('no-start', () => fail('no-start'));
// The app and language.js fetch the lessons with this. Their names have no hash, so a cached copy may be of another version.
globalThis.download = (url, attempts) => download(url, { attempts, cache: 'no-cache' });
globalThis.locate = locate;
globalThis.loadScript = (path) => load(path, undefined, 2);

if (typeof WebAssembly === 'undefined') {
  fail('no-wasm');
} else if (!CSS.supports('color', 'color-mix(in srgb, red, red)') || !document.adoptedStyleSheets) {
  // The first came with Chrome 111 and Firefox 113, and the second with iOS 16.4.
  fail('too-old');
  globalThis.isTranslated = loadLanguage();
} else if (here.username || here.password) {
  // `fetch` refuses addresses with credentials. The browser has remembered them by now.
  location.replace(location.origin + location.pathname + location.search + location.hash);
} else {
  const loadFonts = () => {
    document.getElementById('fonts').media = 'all';
  };
  const isCached = isKept();
  const isAtHand = isCached || oneFile;
  // Fonts that are at hand delay nothing.
  if (isAtHand) loadFonts();
  try {
    const isTranslated = await (globalThis.isTranslated = loadLanguage());
    // A query or fragment can open any view, so it needs all styles.
    const needsAll = isAtHand || isTranslated || location.search || location.hash || lacksStyles();
    isFirstVisit = !needsAll;
    if (isFirstVisit && later.length > 0) page.dataset.begins = '';
    // The picture has the styles that the first screen needs.
    if (needsAll || !showPicture()) await loadStyles();
    // The offline copy may be older than the link. The app then waits with its start.
    const addresses = isCached && (await import('./addresses.js').catch(console.warn));
    if (addresses) page.dataset.checksAddress = '';
    const [more, all] = await start(await load(js), wasm, later);
    if (addresses) await addresses.checkFirstAddress();
    if (all) deferClicks(all);
    canHold = true;
    showWait(0);
    const whole = new Promise((done) => addEventListener('whole', done));
    setTimeout(() => lacksCode() && reportWait(whole), MAX_MILLIS_WITHOUT_LAST_PART);
    dispatchEvent(new Event('TrunkApplicationStarted'));
    await Promise.all([more?.(), loadStyles()]);
    delete page.dataset.begins;
    dispatchEvent(new Event('more'));
    await untilPlaying();
    loadFonts();
    const folders = () => {
      page.dataset.folders = '';
    };
    load('folder.js', undefined, 2).then(folders, (error) => console.warn(error));
    await all?.();
    page.dataset.whole = '';
    dispatchEvent(new Event('whole'));
    load('print.js', undefined, 2).catch(console.warn);
  } catch (error) {
    console.error(error);
    fail('no-start');
  }
}
