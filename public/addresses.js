// Lets a new link work in an older offline copy: an address that the app doesn't know is kept from the app until the service
// worker has looked for a newer version. If there is one, the page reloads with that address.
//
// Only a page that the service worker serves loads this. src/ui/browser/addresses.rs says which addresses the app knows.
import { earlyListeners, reportWait } from './start.js';

// After these times the app gets the address anyway: if the host doesn't answer, and if its newer version doesn't arrive.
const MAX_SILENT_MILLIS = 8000;
const MAX_DOWNLOAD_MILLIS = 60000;
// What a reload would close, because it isn't saved: a folder of drafts, a message log, and a run of real servers.
const UNSAVED = 'section.drafts, .message-log, [data-live]';
// The keys of what this tab had open. With them, the app would take the reload for a return to that run and that stop.
const TAB_KEYS = ['here', 'stop'];

const page = document.documentElement;
// Ends the search for a newer version that is under way.
let giveUp = () => {};

// Asks the app. The notes and the gallery of marks don't answer, and know their addresses.
const isKnown = (fragment) =>
  new Promise((answer) => {
    const question = new CustomEvent('address-asked', { cancelable: true, detail: { fragment, answer } });
    if (!fragment || dispatchEvent(question)) answer(true);
  });

// Returns whether the offline copy has a newer version than this page, after it has asked the host for one.
const findNewerVersion = () =>
  new Promise((done) => {
    giveUp = () => done(false);
    const { port1, port2 } = new MessageChannel();
    let timer = setTimeout(done, MAX_SILENT_MILLIS, false);
    port1.onmessage = ({ data }) => {
      clearTimeout(timer);
      if (data === 'downloading') timer = setTimeout(done, MAX_DOWNLOAD_MILLIS, false);
      else done(data === 'newer');
    };
    navigator.serviceWorker.controller?.postMessage(document.querySelector('script[data-wasm]').dataset.js, [port2]);
  });

// The app cancels `beforeunload` while it can't save its run. iOS would reload without asking.
const mayReload = () =>
  !document.querySelector(UNSAVED) && dispatchEvent(new Event('beforeunload', { cancelable: true }));

// Returns whether the app may open an address now. It may not if the page reloads, or if the visitor has gone on meanwhile.
async function check(address) {
  const before = location.href;
  if (await isKnown(new URL(address).hash)) return true;
  const isNewer = await reportWait(findNewerVersion());
  if (location.href !== before) return false;
  if (!isNewer || !mayReload()) return true;
  history.replaceState({ ...history.state, isUpdated: true }, '', address);
  location.reload();
  return new Promise(() => {});
}

function forgetTab() {
  try {
    for (const key of TAB_KEYS) sessionStorage.removeItem(`raftarium:${new URL('./', location.href).pathname}:${key}`);
  } catch {
    /* Without storage there is nothing to forget. */
  }
}

// Lets the app start, once it may open the page's first address. One reload never leads to another.
export async function checkFirstAddress() {
  if (history.state?.isUpdated) {
    history.replaceState({ ...history.state, isUpdated: false }, '');
    forgetTab();
  } else {
    await check(location.href);
  }
  dispatchEvent(new Event('address-checked'));
}

// The page's own links need no check.
let clicked;
addEventListener('click', ({ target }) => (clicked = target.closest?.('a')?.href), true);

// The changes of the address that are being checked. They reach the app in their order.
let pending;
earlyListeners.add((event) => {
  const { type, isTrusted, oldURL, newURL } = event;
  // A first visit may still lack the code that knows the addresses.
  if (type !== 'hashchange' || !isTrusted || !('whole' in page.dataset || 'checksAddress' in page.dataset)) return;
  giveUp();
  if (newURL === clicked && !pending) return;
  event.stopImmediatePropagation();
  const turn = Promise.resolve(pending).then(async () => {
    if (await check(newURL)) dispatchEvent(new HashChangeEvent('hashchange', { oldURL, newURL }));
    if (pending === turn) pending = undefined;
  });
  pending = turn;
});
