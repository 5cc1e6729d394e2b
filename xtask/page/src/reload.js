// Shows each rebuild during development. Changed stylesheets are exchanged, so the page keeps its state. Any other change
// reloads the page.
const POLL_INTERVAL_MS = 250;

// `styles` has an address for each stylesheet, which changes with its content. `build` is a hash of all other files.
function describeBuild(page) {
  const { build, styles } = page.querySelector('script[data-build]')?.dataset ?? {};
  return { build, styles: styles?.split(' ') };
}

async function fetchBuild() {
  const response = await fetch('./index.html', { cache: 'no-store' });
  if (!response.ok) throw new Error(response.statusText);
  return describeBuild(new DOMParser().parseFromString(await response.text(), 'text/html'));
}

function load(link, address) {
  return new Promise((resolve, reject) => {
    link.addEventListener('load', resolve, { once: true });
    link.addEventListener('error', reject, { once: true });
    link.href = address;
  });
}

// The element stays, because Yew may own it. A copy holds the styles while the element loads them.
async function exchange(link, address) {
  const copy = Object.assign(document.createElement('link'), { rel: 'stylesheet', media: link.media });
  const loaded = load(copy, address);
  link.after(copy);
  try {
    await loaded;
    if (link.isConnected) await load(link, address);
  } finally {
    copy.remove();
  }
}

const pathOf = (address) => new URL(address, document.baseURI).pathname;
const links = () => [...document.querySelectorAll('link[rel=stylesheet]')];
const shown = describeBuild(document);

async function showStyles(styles) {
  for (const [index, address] of styles.entries()) {
    if (address === shown.styles[index]) continue;
    const link = links().find(({ href }) => pathOf(href) === pathOf(shown.styles[index]));
    try {
      if (link) await exchange(link, address);
    } finally {
      if (!link || pathOf(link.href) === pathOf(address)) shown.styles[index] = address;
    }
  }
}

async function poll() {
  try {
    const { build, styles } = await fetchBuild();
    if (build !== shown.build) return location.reload();
    await showStyles(styles);
  } catch {
    // The server has ended, or a later build has replaced the file. The next poll tries again.
  }
  setTimeout(poll, POLL_INTERVAL_MS);
}

poll();
