// Shows the first screen while a release loads. The build renders it from the page itself, and puts it at the end of
// index.html (xtask/src/finish.rs). It is in a shadow tree, so that nothing takes it for the app.
//
// The live ring takes its place in the picture as soon as it moves. The rest gives way when the app has drawn everything.
const page = document.documentElement;
const app = document.getElementById('app');
const failure = document.getElementById('no-start');

const PICTURE_STYLES = `:host { position: fixed; inset: 0; pointer-events: none; }
  :is(a, button, textarea) { pointer-events: auto; }
  [aria-busy] { cursor: progress; }`;
const ONLY_THE_RING = `#app { position: fixed; }
  #app :is(.app, .stage) { display: contents !important; }
  #app .cluster { position: absolute !important; inset: 0; margin: 0 !important; }
  #app :is(.boot-shell, .stage > :not(.cluster)) { display: none !important; }`;

// Saved runs, panes and themes make another screen.
function hasSavedState() {
  try {
    return [localStorage, sessionStorage].some((all) => Object.keys(all).some((key) => key.startsWith('raftarium')));
  } catch {
    return false;
  }
}

function sheetOf(text) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  return sheet;
}

// Returns the app's element for one of the picture.
function findTwin(element) {
  const name = (it) =>
    it.id || it.dataset.server || (it.querySelector('b') ?? it).textContent || it.getAttribute('aria-label');
  return [...app.querySelectorAll(element.localName)].find((it) => name(it) === name(element));
}

const type = (field, value) => Object.assign(field, { value }).dispatchEvent(new Event('input', { bubbles: true }));

// Repeats a press in the app, once all its code has loaded and the button has something to do.
function repeatPress(element, patience = 100) {
  const twin = findTwin(element);
  const isReady = 'whole' in page.dataset && twin?.getAttribute('aria-disabled') !== 'true';
  const waits = twin && !isReady && (patience > 0 || !('whole' in page.dataset));
  if (waits) twin.setAttribute('aria-busy', 'true');
  else twin?.removeAttribute('aria-busy');
  if (waits) setTimeout(repeatPress, 100, element, patience - 1);
  else if (element.localName !== 'textarea') twin?.click();
  else if (twin) {
    type(twin, element.value);
    setTimeout(() =>
      twin.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true })),
    );
  }
}

function show({ screens, firstStyles, laterStyles }) {
  const distance = ({ width }) => Math.abs(Math.log(width / innerWidth));
  const [{ markup }] = screens.sort((one, other) => distance(one) - distance(other));
  const host = Object.assign(document.createElement('div'), { id: 'first-picture' });
  const picture = host.attachShadow({ mode: 'open' });
  const laterSheet = sheetOf(laterStyles);
  picture.adoptedStyleSheets = [sheetOf(firstStyles), laterSheet, sheetOf(PICTURE_STYLES)];
  picture.innerHTML = markup;
  for (const element of picture.querySelectorAll('[data-style]')) element.style.cssText = element.dataset.style;
  document.body.append(host);
  const pageSheets = [laterSheet, sheetOf(ONLY_THE_RING)];
  // The app writes its highlights into the first sheet.
  document.adoptedStyleSheets.push(sheetOf(''), ...pageSheets);

  const ring = picture.querySelector('.cluster'),
    field = picture.querySelector('textarea');
  const sizes = new ResizeObserver(() => {
    const { left, top, width, height } = ring.getBoundingClientRect();
    app.style.cssText = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`;
  });
  sizes.observe(ring);
  const changes = new MutationObserver(() => {
    if (!failure.hidden) remove();
    else if (app.querySelector('[data-server]')) ring.replaceChildren();
  });
  changes.observe(app, { childList: true, subtree: true });

  const pressed = new Set();
  const press = (element) => pressed.add(element) && element.setAttribute('aria-busy', 'true');
  picture.addEventListener('click', ({ target }) => target.closest('button') && press(target.closest('button')));
  field.addEventListener('keydown', (event) => {
    // Safari reports an input method's Enter only by this key code.
    if (event.key !== 'Enter' || event.isComposing || event.keyCode === 229) return;
    event.preventDefault();
    press(field);
  });
  // The app would take what is typed here for shortcuts.
  picture.addEventListener('keydown', (event) => event.stopPropagation());

  function remove() {
    [sizes, changes].forEach((observer) => observer.disconnect());
    host.remove();
    app.style.cssText = '';
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !pageSheets.includes(sheet));
  }
  addEventListener(
    'more',
    () => {
      const focused = picture.activeElement;
      remove();
      // The app draws itself after this event.
      requestAnimationFrame(function handOver() {
        const ownField = findTwin(field);
        if (!ownField) return 'broken' in page.dataset || requestAnimationFrame(handOver);
        ownField.value = field.value;
        if (field.value && !pressed.has(field)) type(ownField, field.value);
        if (focused) findTwin(focused)?.focus();
        pressed.forEach((element) => repeatPress(element));
      });
    },
    { once: true },
  );
}

// Shows the picture, if the page has one and will begin with that screen. Returns whether it does.
export function showPicture() {
  const data = document.getElementById('picture-data');
  if (!data || !Array.isArray(document.adoptedStyleSheets) || hasSavedState()) return false;
  show(JSON.parse(data.text));
  return true;
}
