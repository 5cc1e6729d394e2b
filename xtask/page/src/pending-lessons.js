// During development, the page is served before its lessons and translations are rendered. This script holds the page's requests
// for them until then, and says so. It is no module, so that it runs before the first request.
(() => {
  const POLL_INTERVAL_MS = 1000;
  const fetchNow = fetch;
  const lessons = new URL('lessons/', document.baseURI).href;
  const notice = Object.assign(document.createElement('a'), { href: lessons, target: '_blank', lang: 'en' });
  notice.setAttribute('aria-live', 'polite');
  notice.style.cssText = `position: fixed; z-index: 100; inset: auto 12px 4px; width: fit-content; margin: auto; padding: 8px 16px;
    border-radius: 10px; color: var(--surface); background: var(--ink); text-decoration: none`;

  // Resolves once the lessons are there. Calls `onFailure` as long as their rendering has failed.
  async function waitForLessons(onFailure) {
    // A translated page waits here before it starts, which doesn't mean that a file is missing.
    document.querySelector('.boot-shell .late')?.remove();
    for (;;) {
      const response = await fetchNow(lessons, { cache: 'no-store' });
      if (response.status !== 503) return;
      const hasFailed = new DOMParser().parseFromString(await response.text(), 'text/html').getElementById('error');
      const text = hasFailed
        ? 'The lessons could not be rendered. Press here to see why.'
        : 'The lessons and translations are still being built. They will appear by themselves within a minute.';
      // A modal dialog would cover a notice outside it.
      const parent = document.querySelector('dialog:modal') ?? document.body;
      if (notice.parentNode !== parent) parent.append(notice);
      if (notice.textContent !== text) notice.textContent = text;
      notice.style.pointerEvents = hasFailed ? 'auto' : 'none';
      if (hasFailed) onFailure();
      await new Promise((done) => setTimeout(done, POLL_INTERVAL_MS));
    }
  }

  window.fetch = async (address, options) => {
    const response = await fetchNow(address, options);
    if (response.status !== 503 || !response.url.startsWith(lessons)) return response;
    await new Promise((done, fail) => {
      // A broken lesson must not keep the page from starting, in English.
      const giveUpBeforeStart = () => document.querySelector('.boot-shell') && done();
      waitForLessons(giveUpBeforeStart)
        .then(done, fail)
        .finally(() => notice.remove());
    });
    // The caller's time limit is meant for a network that hangs, and has passed by now.
    return fetchNow(address, { ...options, signal: undefined });
  };
})();
