// Loads the page again if boot.js couldn't start it: one of the first scripts or styles failed or hangs, or index.html is from
// before a deployment. It depends on no other file, and none depends on it.
//
// It also answers a browser that is too old to run boot.js, so it keeps to the syntax of 2017.
(() => {
  const MAX_SILENT_MILLIS = 8000;
  const MIN_MILLIS_BETWEEN_RELOADS = 60000;
  // These have no hash in their names, so the browser's cache may hold those of an earlier version.
  const UNHASHED = [location.href, 'boot.js', 'start.js', 'picture.js', 'translation.js'];
  const find = (id) => document.getElementById(id);

  // Renews the cached files, and waits for the network if it must. Reloading without it would lose the page.
  async function reload() {
    find('waiting').hidden = false;
    const renew = (url) => fetch(url, { cache: 'reload', signal: AbortSignal.timeout(MAX_SILENT_MILLIS) });
    const [page] = await Promise.allSettled(UNHASHED.map(renew));
    // A sandboxed frame may not be allowed to read the answer.
    if ((page.value && page.value.status < 500) || origin === 'null') location.reload();
    else setTimeout(reload, 2000);
  }

  function look() {
    const failure = find('no-start');
    const hasBooted = 'isTranslated' in window || (failure && !find('no-wasm').hidden);
    const isOverdue = document.readyState === 'complete' || performance.now() > MAX_SILENT_MILLIS;
    if ('whole' in document.documentElement.dataset) return;
    if (!failure || (failure.hidden && (hasBooted || !isOverdue))) return setTimeout(look, 200);
    if (!CSS.supports('color', 'color-mix(in srgb, red, red)')) {
      find('app').hidden = true;
      find('too-old').hidden = false;
    } else if (!(history.state && history.state.reloadedAt > Date.now() - MIN_MILLIS_BETWEEN_RELOADS)) {
      history.replaceState(Object.assign({}, history.state, { reloadedAt: Date.now() }), '');
      failure.hidden = true;
      reload();
    } else if (failure.hidden && document.readyState !== 'complete') {
      // The network may only be slow.
      setTimeout(look, 200);
    } else {
      failure.hidden = false;
    }
  }

  addEventListener('click', (event) => {
    if (event.target !== document.querySelector('#no-start a[href=""]')) return;
    event.preventDefault();
    reload();
  });
  if (location.protocol !== 'file:') look();
})();
