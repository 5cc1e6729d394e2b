// Makes the page work offline after the first visit.
//
// A version is index.html, the files that it names and the lessons, in one cache. A page opens from the newest complete
// version and stays with it. Meanwhile a newer one is downloaded, and the page is notified when it is ready.
//
// The plain pages have no script that could offer a reload. So they come from the host, with all their files, and from the
// newest version only if the host doesn't answer.

const here = new URL('./', self.location.href);
// Cache names contain the page's path, so that copies on one origin stay apart. Release 0.1.0 had no path in them. Its caches
// are read but never changed, because one of its pages may still be open.
const PREFIX = `raftarium:${here.pathname}: `;
const OLD = 'raftarium ';
const texts = new URL('lessons/', here);
// An empty cache entry ties an open page to its version. A variable would be lost when the browser stops this worker.
const PIN = `${here}.client/`;

// The files that are kept only once they are used, or once the menu asks for everything: translations, and the judge of message logs.
const ON_DEMAND = /^(lessons\/languages\/[^/]+\/|message[-_]log[._])/;
// The start of a path in the lessons' folder that belongs to a language, with the language's code.
const LANGUAGE_FOLDER = /^languages\/([^/ ]+)\//;
const JUDGE_FILES = ['message_log.js', 'message_log_bg.wasm', 'message-log.css'];
// The list of the files that the page fetches by itself, such as the cases of "Be a server" and what packs the one file.
const COPIED_FILES = new URL('copied-files.txt', here).href;
// An empty cache entry marks a version that has the files on demand too. The next version then fetches them at once.
const EVERYTHING = `${here}.everything`;
// What is shown instead of a page of the manual that the copy lacks.
const NOT_KEPT_PAGE = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>Raftarium</title><h1>This page needs the network</h1>
<p>The offline copy has <a href="${here}">the simulator</a>, <a href="${texts}index.html">the lessons</a> and
<a href="${texts}teaching.html">Teaching</a>, but not the rest of the manual.</p>`;
// What the copy of a plain page says if the host no longer has the page. Plain pages are always in English.
const OUTDATED_NOTICE =
  '<p role="status"><b>This page has moved or is gone. You see a copy that may be out of date.</b></p>';
// The parameter of the link in index.html that goes past the copy, to the host.
const FROM_HOST = 'from-host';
const MAX_ATTEMPTS = 3;
const MAX_REQUEST_MILLIS = 20000;
const MAX_PLAIN_PAGE_MILLIS = 3000;

let update;
const renew = () =>
  (update ??= download().finally(() => {
    update = null;
  }));

addEventListener('install', (event) => event.waitUntil(renew().then(() => skipWaiting())));
addEventListener('activate', (event) => event.waitUntil(clients.claim()));

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(here.href)) return;
  const navigates = request.mode === 'navigate';
  if (navigates && new URL(request.url).searchParams.has(FROM_HOST)) event.respondWith(askHost(request));
  else event.respondWith(navigates && isPlainPage(request.url) ? openPlainPage(event) : answer(event));
});

// A page sends the name of its script to ask for updates, and after it the code of its translation if it has one. If it
// also sends a port, it gets 'downloading' there while that lasts, and in the end 'newer' or 'none'. A page that sends
// 'everything' gets there whether the copy is complete.
addEventListener('message', (event) =>
  event.waitUntil(
    (async () => {
      const { source } = event;
      const [port] = event.ports;
      if (event.data === 'everything') return port.postMessage(await completeCopy().catch(() => false));
      const [script, language] = event.data.split(' ');
      let own = await pinned(source.id);
      const [cached] = await versions();
      // On a first visit the page came from the network and has no pin yet.
      if (!own && cached && (await (await find(cached, here)).text()).includes(script))
        await pin((own = cached), source.id);
      if (port) reportDownload(port, own);
      const isUpdated = await renew().then(
        () => true,
        () => false, // Keep the cached version.
      );
      const [newest] = await versions();
      // Without any version, the storage was too full for the update, and a reload opens the host's.
      port?.postMessage(newest === own ? 'none' : 'newer');
      if (newest && newest !== own && cached) source.postMessage('a new version waits');
      else if (!isUpdated) await reportRefusal(source);
      if (newest && language)
        await keepLanguage(newest, language).catch(() => {
          /* Offline: the next visit tries again. */
        });
    })(),
  ),
);

// Tells a waiting page if the host has another version than its own, so that the page waits longer.
async function reportDownload(port, own) {
  const host = await readHost().catch(() => undefined);
  if (host && !own?.endsWith(host.id)) port.postMessage('downloading');
}

// Tells a page why its update failed, if the site has moved or the host may want a login. A failed connection is no news.
async function reportRefusal(page) {
  const ask = (redirect) =>
    fetch(here, { cache: 'no-store', redirect, signal: AbortSignal.timeout(MAX_REQUEST_MILLIS) }).catch(
      () => undefined,
    );
  // A script isn't told why a request failed, so only this request can tell a redirect from a failed connection.
  const direct = await ask('manual');
  const isRedirected = direct?.type === 'opaqueredirect';
  if (isGone(direct) || (isRedirected && (await isApp(await ask('follow'))))) page.postMessage('the site has moved');
  // Another origin's answer can't be read without CORS headers, so a new address and a login page look the same.
  else if (isRedirected || [401, 403].includes(direct?.status)) page.postMessage('the host may want a login');
}

// Shows what the host answers instead of the app, such as its login page. Once the host serves the app again, this leads back to
// the copy, because the host's page must not run with the files of another version.
async function askHost(request) {
  const response = await fetch(request, { cache: 'no-store' });
  return (await isApp(response.clone())) ? Response.redirect(here) : response;
}

async function openPlainPage(event) {
  const { request, resultingClientId } = event;
  event.waitUntil(
    renew().catch(() => {
      /* Offline: keep the cached version. */
    }),
  );
  const fetched = fetch(request, { cache: 'no-cache' });
  const tooLate = new Promise((done) => setTimeout(done, MAX_PLAIN_PAGE_MILLIS));
  const response = await Promise.race([fetched, tooLate]).catch(() => undefined);
  // The browser goes on to a redirect's target by itself, and asks here again.
  if (response?.ok || response?.type === 'opaqueredirect') return response;
  const copy = await openCopy(request.url, resultingClientId);
  const explain = () => new Response(NOT_KEPT_PAGE, { status: 503, headers: { 'Content-Type': 'text/html' } });
  if (!copy?.ok || !isGone(response)) return copy ?? fetched.catch(explain);
  return new Response((await copy.text()).replace('<main>', `<main>${OUTDATED_NOTICE}`), copy);
}

// Returns the copy of a plain page by any address that a host may give it: `x` for `x.html`, and `x/` or `x` for `x/index.html`.
async function openCopy(url, client) {
  const { origin, pathname, search } = new URL(url);
  const path = origin + pathname;
  if (path.endsWith('/')) return readCopy(`${path}index.html`, client);
  // A folder's relative links need the slash.
  if (await readCopy(`${path}/index.html`)) return Response.redirect(`${path}/${search}`);
  return (await readCopy(path, client)) ?? readCopy(`${path}.html`, client);
}

async function answer({ request, clientId, resultingClientId }) {
  const navigates = request.mode === 'navigate';
  const own = !navigates && (await pinned(clientId));
  // A plain page without a pin came from the host.
  if (!navigates && !own && isPlainPage((await clients.get(clientId))?.url))
    return fetch(request, { cache: 'no-cache' });
  const hit = await readCopy(isPage(request.url) ? here : request.url, resultingClientId, own);
  if (hit) return hit;
  return own && ON_DEMAND.test(request.url.slice(here.href.length)) ? addToVersion(own, request.url) : fetch(request);
}

// Returns a file of the version `own`, or without that of the newest version that has the file. If the file opens a page
// or a worker, `client` is tied to that version.
async function readCopy(url, client, own) {
  for (const version of own ? [own] : [...(await versions()), ...(await versions(OLD))]) {
    const hit = (await find(version, url)) ?? (await find(version, url, true));
    if (!hit) continue;
    if (client && version.startsWith(PREFIX)) await pin(version, client);
    // Copy the response: its own URL would replace a worker's, which needs its query.
    const copy = new Response(hit.body, { status: hit.status, headers: hit.headers });
    // Otherwise a browser may keep the file in memory, and give it to a page of another version without asking here.
    copy.headers.set('Cache-Control', 'no-cache');
    return copy;
  }
}

// Fetches a file for a page, and keeps it. If the host has another version by now, the answer is 409, and a reload opens that.
async function addToVersion(version, url) {
  const [response, { id }] = await Promise.all([get(url), readHost()]);
  if (!version.endsWith(id)) return renew().then(() => new Response(null, { status: 409 }));
  if (response.ok)
    await (await caches.open(version)).put(url.split('?')[0], response.clone()).catch(() => {
      /* Storage is full. */
    });
  return response;
}

const isGone = (response) => [404, 410].includes(response?.status);
const isApp = async (response) => response?.ok && (await response.text()).includes('data-wasm=');
const isPage = (url) => ['', 'index', 'index.html'].includes(new URL(url).pathname.slice(here.pathname.length));
const isPlainPage = (url) => url && `${url.split(/[?#]/)[0]}/`.startsWith(texts.href);
const find = (cacheName, url, ignoreSearch) => caches.match(url, { cacheName, ignoreSearch });
const names = async (prefix) =>
  (await caches.keys())
    .filter((name) => name.startsWith(prefix))
    .sort()
    .reverse();
const pin = async (version, client) =>
  (await caches.open(version)).put(PIN + client, new Response()).catch(() => {
    /* Storage is full. */
  });
const pinned = async (client) => (await versions(PREFIX, PIN + client))[0];

// Returns the caches that hold this URL, newest first. index.html is stored last, so by default these are the complete ones.
async function versions(prefix = PREFIX, url = here) {
  const all = await names(prefix);
  const hits = await Promise.all(all.map((name) => find(name, url)));
  return all.filter((_, index) => hits[index]);
}

// Returns the host's index.html, its list of lesson files, and an id of both. The list has a checksum for each file.
async function readHost() {
  const [response, files] = await Promise.all([get(here), get(new URL('files.txt', texts))]);
  if (!response.ok) throw new Error(`${here} answers ${response.status}`);
  const [html, list] = await Promise.all([response.clone().text(), files.ok ? files.text() : '']);
  return { response, html, list, id: await digest(html + list) };
}

// Deletes the caches and this worker, so that the next visit uses the network, and tells the open pages why.
async function retire(why) {
  await Promise.all((await names(PREFIX)).map((name) => caches.delete(name)));
  registration.unregister(); // During an installation, it would never settle.
  (await clients.matchAll()).forEach((client) => client.postMessage(why));
}

// Caches the host's current version, unless it is the newest one already.
async function download() {
  const { response, html, list, id } = await readHost();
  // A development build never asks for updates, so a cached one would hide every later edit.
  if (html.includes('data-wasm=') && !html.includes('offline.js')) return retire('the host has no release');
  if (!html.includes('data-wasm=')) throw new Error(`${here} is another page, such as a hotspot's login`);
  // A host may redirect every file to the start page of the site's new address.
  if (list === html) throw new Error(`${here} answers with its page for every file`);
  const [previous] = await versions();
  if (previous?.endsWith(id)) return;
  // Names sort by time: thirteen digits until the year 2286.
  const name = `${PREFIX}${Date.now()} ${id}`;
  const cache = await caches.open(name);
  try {
    const named = [
      ...html.matchAll(/(?:href|src|data-js|data-wasm|data-rest|data-style|data-also)="(\.\/[^"]+)"/g),
    ].flatMap((m) => m[1].split(' '));
    const files = [...new Set(named)].map((path) => new URL(path, here).href);
    // The plain lesson pages use the icon without a hash in its name.
    await store(cache, [...files, ...['favicon.svg', 'language.js'].map((name) => new URL(name, here).href)]);
    await store(cache, listed(list));
    for (const code of await languagesToKeep(previous)) await store(cache, listed(list, code));
    await cache.put(new URL('files.txt', texts), new Response(list));
    await storeCopiedFiles(cache);
    await storeTeachingPictures(cache);
    if (previous && (await find(previous, EVERYTHING))) await storeEverything(cache);
    const sheets = files.filter((file) => new URL(file).pathname.endsWith('.css'));
    const assets = await Promise.all(
      sheets.map(async (sheet) => {
        const css = await (await cache.match(sheet)).text();
        return [...css.matchAll(/url\("?([^"#)]+)"?\)/g)].map((m) => new URL(m[1], sheet).href);
      }),
    );
    await store(
      cache,
      [...new Set(assets.flat())].filter((url) => url.startsWith(here.href)),
    );
    // A deployment during the download would leave a mixture. The next check starts again.
    if ((await readHost()).id !== id) throw new Error('the site changed');
    await cache.put(here, response);
  } catch (error) {
    await caches.delete(name);
    if (error.name === 'QuotaExceededError' && previous) await retire('a new version waits');
    throw error;
  }
  // Delete older and unfinished versions, except those that a page may still use.
  const used = [previous, ...(await Promise.all((await clients.matchAll()).map((client) => pinned(client.id))))];
  await Promise.all(
    (await names(PREFIX)).filter((old) => old < name && !used.includes(old)).map((old) => caches.delete(old)),
  );
}

// Returns the addresses of a language's files in the list of lessons; without a code, of the files of no language.
const listed = (list, code) =>
  list
    .split('\n')
    .filter((line) => line && line.match(LANGUAGE_FOLDER)?.[1] === code)
    .map((line) => new URL(line.split(' ')[0], texts).href);

// Returns the codes of the languages that a new version needs: English, whose folder has Figure 2, and those of the previous
// version. A plain page may have started the update, and then no page asks for its translation.
async function languagesToKeep(previous) {
  const kept = previous ? await (await caches.open(previous)).keys() : [];
  const codes = kept.map(({ url }) => url.slice(texts.href.length).match(LANGUAGE_FOLDER)?.[1]);
  return new Set(['en', ...codes.filter(Boolean)]);
}

// Adds a translation to a version. Only those who read it download it.
async function keepLanguage(version, code) {
  const wanted = listed((await (await find(version, new URL('files.txt', texts)))?.text()) ?? '', code);
  const hits = await Promise.all(wanted.map((url) => find(version, url)));
  const missing = wanted.filter((_, index) => !hits[index]);
  if (missing.length > 0 && version.endsWith((await readHost()).id)) await store(await caches.open(version), missing);
}

// Adds everything but the manual to the newest version. Returns true, or throws.
async function completeCopy() {
  const isComplete = async (version) => Boolean(version && (await find(version, EVERYTHING)));
  if (await isComplete((await versions())[0])) return true;
  await renew();
  const [newest] = await versions();
  if (!newest) throw new Error('no version is kept');
  await storeEverything(await caches.open(newest));
  return true;
}

async function storeCopiedFiles(cache) {
  await storeMissing(cache, [COPIED_FILES]);
  const list = await (await cache.match(COPIED_FILES)).text();
  await storeMissing(
    cache,
    list
      .split('\n')
      .filter(Boolean)
      .map((path) => new URL(path, here).href),
  );
}

// "Teaching" is the only kept page with pictures. A host that lacks them still gets a copy.
async function storeTeachingPictures(cache) {
  const html = (await (await cache.match(new URL('teaching.html', texts)))?.text()) ?? '';
  const pictures = [...html.matchAll(/<img src="([^"]+)"/g)].map(([, path]) => new URL(path, texts).href);
  await store(cache, pictures).catch(console.warn);
}

async function storeEverything(cache) {
  const list = await (await cache.match(new URL('files.txt', texts))).text();
  const codes = new Set(list.split('\n').map((line) => line.match(LANGUAGE_FOLDER)?.[1]));
  // An earlier worker may have kept this version.
  await storeCopiedFiles(cache);
  await storeMissing(
    cache,
    [...codes].flatMap((code) => listed(list, code)),
  );
  await storeMissing(
    cache,
    JUDGE_FILES.map((path) => new URL(path, here).href),
  );
  await cache.put(EVERYTHING, new Response());
}

async function storeMissing(cache, urls) {
  const hits = await Promise.all(urls.map((url) => cache.match(url)));
  await store(
    cache,
    urls.filter((_, index) => !hits[index]),
  );
}

// Revalidates a file with the host, whatever its Cache-Control says. Tries again if that fails or hangs.
async function get(url, attempt = 1) {
  try {
    const response = await fetch(url, { cache: 'no-cache', signal: AbortSignal.timeout(attempt * MAX_REQUEST_MILLIS) });
    if (response.status >= 500) throw new Error(`${url} answers ${response.status}`);
    // Copy the response, because the timeout would destroy its body even after the download has ended.
    const body = await response.blob();
    return new Response(body.size > 0 ? body : null, response);
  } catch (error) {
    if (attempt === MAX_ATTEMPTS) throw error;
    await new Promise((done) => setTimeout(done, 300 * attempt));
    return get(url, attempt + 1);
  }
}

const store = (cache, urls) =>
  Promise.all(
    urls.map(async (url) => {
      const response = await get(url);
      if (!response.ok) throw new Error(`${url} answers ${response.status}`);
      await cache.put(url, response);
    }),
  );

async function digest(text) {
  const bytes = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
  return [...new Uint8Array(bytes, 0, 8)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
