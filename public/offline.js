// Registers the service worker, and shows when a new version is ready, or why the host gives none. Only releases load this, because
// cached files would hide changes during development.
const serviceWorker = (() => {
  try {
    return navigator.serviceWorker;
  } catch {
    // A sandboxed frame may not ask.
    return undefined;
  }
})();

if (serviceWorker) {
  const { js } = document.querySelector('script[data-wasm]').dataset;
  const notices = document.querySelectorAll('.site-notice');
  const checkForUpdate = async () => {
    const { active } = await serviceWorker.ready;
    active.postMessage((await globalThis.isTranslated) ? `${js} ${document.documentElement.lang}` : js);
  };
  serviceWorker.addEventListener('message', ({ data }) => {
    if (data === 'the host has no release') return location.reload();
    const id = { 'the site has moved': 'moved', 'the host may want a login': 'sign-in' }[data] ?? 'new-version';
    for (const notice of notices) notice.hidden = notice.id !== id;
  });
  document.getElementById('reload').addEventListener('click', () => location.reload());
  for (const notice of notices) notice.lastElementChild.addEventListener('click', () => notice.remove());
  // A first visit may stay open until after a deployment. On later visits, boot.js loads this.
  serviceWorker.addEventListener('controllerchange', () => import('./addresses.js').catch(console.warn));
  document.addEventListener('visibilitychange', () => document.hidden || checkForUpdate());
  const register = () => serviceWorker.register(new URL('sw.js', document.baseURI));
  // The menu calls this. It returns whether the copy has everything, and fails if the browser allows no copy.
  globalThis.completeOfflineCopy = async () => {
    const { installing, waiting, active } = await register();
    const worker = installing ?? waiting ?? active;
    const { port1, port2 } = new MessageChannel();
    worker.postMessage('everything', [port2]);
    return new Promise((done) => {
      port1.onmessage = ({ data }) => done(data === true);
      worker.onstatechange = () => worker.state === 'redundant' && done(false);
    });
  };
  // One request that hangs keeps the page from ever counting as loaded. A first visit counts as loaded just when the app
  // starts, and the copy's downloads would then compete with it for the network and the processor.
  const isFirstVisit = !serviceWorker.controller && 'begins' in document.documentElement.dataset;
  const events = isFirstVisit ? ['whole'] : ['load', 'whole'];
  Promise.race(events.map((type) => new Promise((done) => addEventListener(type, done)))).then(async () => {
    try {
      await register();
      await checkForUpdate();
    } catch (error) {
      // The page works without an offline copy.
      console.warn(error);
    }
  });
}
