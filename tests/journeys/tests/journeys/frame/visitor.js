// Operates the page as a visitor would, and collects faults. Every action waits until the page has come to rest, so that
// a busy machine sees the same screens as an idle one.

// These limits only end a run that fails.
const MAX_WAIT_MS = 90_000;
const MAX_SECOND_LOOKS = 5;
// An open card checks its place this often. A timer of the same length fires after that check, however late both are.
const CARD_CHECK_MS = 100;

const find = (selector) => document.querySelector(selector);
const faults = new Map();
let looks = 0;

// Watches for signs that the page is at work: it changes its elements, asks for a frame, or waits for a file.
function watchPage() {
  const { requestAnimationFrame, cancelAnimationFrame, fetch } = window;
  const work = { changes: 0, downloads: 0, heldFrames: null, requestFrame: requestAnimationFrame.bind(window) };
  const everything = { subtree: true, childList: true, attributes: true, characterData: true };
  new MutationObserver(() => work.changes++).observe(document.body, everything);
  window.requestAnimationFrame = (draw) => {
    work.changes++;
    const id = work.requestFrame((time) => (work.heldFrames ? work.heldFrames.set(id, draw) : draw(time)));
    return id;
  };
  window.cancelAnimationFrame = (id) => {
    work.heldFrames?.delete(id);
    cancelAnimationFrame(id);
  };
  window.fetch = async (...request) => {
    work.downloads++;
    try {
      const response = await fetch(...request);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      work.downloads--;
      work.changes++;
    }
  };
  return work;
}

const work = (window.watchedWork ??= watchPage());
const nextFrame = () => new Promise((resolve) => work.requestFrame(() => setTimeout(resolve)));

async function until(isReady) {
  const deadline = performance.now() + MAX_WAIT_MS;
  for (await nextFrame(); !isReady(); await nextFrame()) {
    if (performance.now() > deadline) throw new Error(`never true at ${location.hash}: ${isReady}`);
  }
}

function finishAnimations() {
  for (const animation of document.getAnimations()) {
    const isFromStyles = animation.animationName || animation.transitionProperty;
    if (isFromStyles && animation.effect.getTiming().iterations < Infinity) animation.finish();
  }
}

// Waits for a whole frame in which the page has done nothing. A run that plays never has such a frame.
async function settle() {
  let seen;
  await until(() => {
    finishAnimations();
    const isStill = seen === work.changes || (seen !== undefined && !find('.paused'));
    seen = work.changes;
    return isStill && work.downloads === 0 && document.fonts.status === 'loaded';
  });
}

// A real press also takes the focus from the command field.
function click(target) {
  document.activeElement.blur();
  target.click();
  return settle();
}

async function press(selector, nth = 0) {
  const findTarget = () => document.querySelectorAll(selector)[nth];
  if (!findTarget()) await until(findTarget).catch(() => Promise.reject(new Error(`${selector} never appears`)));
  await click(findTarget());
}

function pressKey(key, target = document.body) {
  target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  return settle();
}

async function enter(...lines) {
  for (const value of lines) {
    Object.assign(find('#command'), { value }).dispatchEvent(new Event('input', { bubbles: true }));
    await nextFrame();
    await pressKey('Enter', find('#command'));
  }
}

async function open(fragment, selector) {
  if (location.hash !== `#${fragment}`) {
    location.hash = fragment;
    await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
  }
  await settle();
  await until(() => find(selector) && !find('.guide .loading'));
}

async function openFromMenu(id) {
  await press('.open-menu');
  await press(`.main-menu [data-opens=${id}]`);
}

// Lets the run play to a stop with `start`, and arrives there at once with `skip`. The page gets no frame in between, or
// the run might arrive by itself, and `skip` would go one stop too far.
async function skipAhead(start, skip) {
  work.heldFrames = new Map();
  try {
    await start();
    if (!find('.paused')) await skip();
  } finally {
    work.heldFrames.forEach((draw) => draw(performance.now()));
    work.heldFrames = null;
  }
  await settle();
}

async function goToNextStop() {
  const pressNext = () => pressKey('PageDown');
  await skipAhead(pressNext, pressNext);
  await until(() => find('.paused'));
}

// Notes the faults that last. A card may be in the way until its next check.
async function lookFor(state, findFaults) {
  let found = await settle().then(findFaults);
  for (let nth = 0; nth < MAX_SECOND_LOOKS && found.length > 0; nth++) {
    await new Promise((resolve) => setTimeout(resolve, CARD_CHECK_MS));
    found = await settle().then(findFaults);
  }
  found.forEach((fault) => faults.set(fault, `${state}: ${fault}`));
  looks++;
}

// Runs `visit`, and returns the number of layouts that it looked at, and their faults.
async function report(visit) {
  await settle()
    .then(visit)
    .catch((error) => faults.set(error, `${visit.name}, after ${looks} layouts: ${error}`));
  return [looks, [...faults.values()]];
}
