// Opens every tool, dialog and activity of a paused page, and looks for what forced colours or a high zoom can break.
// Answers with the number of layouts that it looked at, and with their faults. It needs `faults.js` and `visitor.js`.
const [done] = arguments;
const MIN_CONTRAST = 4.5;
// About three lines of text.
const MIN_SCROLLING_HEIGHT = 60;
const CONTROLS = 'a[href], summary, :is(button, input, select, textarea):enabled';

const quote = (it) => `${nameOf(it)} "${(it.ariaLabel ?? it.textContent).slice(0, 30)}"`;
const isForEyes = (it) => it.checkVisibility({ opacityProperty: true }) && !it.closest('.out-of-sight, .skip');
const hasText = (it) => [...it.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
const pixel = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });

// Paints colours over each other, and returns the red, green and blue of the result.
function blend(colours) {
  for (const colour of colours) Object.assign(pixel, { fillStyle: colour }).fillRect(0, 0, 1, 1);
  return [...pixel.getImageData(0, 0, 1, 1).data].slice(0, 3);
}

function luminance(colours) {
  const linear = (part) => (part <= 10 ? part / 3294 : (part / 269 + 0.0521) ** 2.4);
  const [red, green, blue] = blend(colours).map(linear);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

const listBackgrounds = (it) =>
  it ? [...listBackgrounds(it.parentElement), getComputedStyle(it).backgroundColor] : [];

function* colourFaults(elements) {
  for (const element of elements.filter((it) => hasText(it) && !it.closest('svg, :disabled, [aria-disabled=true]'))) {
    const { color, forcedColorAdjust } = getComputedStyle(element);
    // Where the browser adjusts the colours, it puts a plate in the page's colour behind the text.
    const behind = listBackgrounds(forcedColorAdjust === 'auto' ? document.body : element);
    const ratio = (luminance([...behind, color]) + 0.05) / (luminance(behind) + 0.05);
    if (Math.max(ratio, 1 / ratio) < MIN_CONTRAST) yield `${quote(element)} is illegible`;
    // The emulated themes are black and white.
    const hasHue = [behind, [...behind, color]].some((colours) => new Set(blend(colours)).size > 1);
    if (hasHue) yield `${quote(element)} ignores the system's colours`;
  }
}

function* roomFaults(elements) {
  for (const page of shown('html, dialog[open], .decide, .guide-text, .tool-body', document)) {
    if (page.scrollWidth > page.clientWidth + 1) yield `${nameOf(page)} scrolls sideways`;
  }
  for (const element of elements.filter((it) => !it.matches('textarea'))) {
    const { overflowY, position, bottom } = getComputedStyle(element);
    const scrolls = overflowY === 'auto' && element.scrollHeight > element.clientHeight + 8;
    if (scrolls && element.clientHeight < MIN_SCROLLING_HEIGHT) yield `${nameOf(element)} scrolls in a slit`;
    if (innerHeight < 320 && position === 'sticky' && bottom !== 'auto') yield `${nameOf(element)} is pinned`;
  }
  if (find('.tool .brief-data')) yield 'Data has no table';
}

function isInSight(element) {
  const { left, top, width, height } = element.getClientRects()[0];
  const findAt = (part) => document.elementFromPoint(left + part * width, top + part * height);
  return [0.1, 0.5, 0.9].some((part) => element.contains(findAt(part)));
}

function* focusFaults(elements) {
  for (const control of elements.filter((it) => it.matches(CONTROLS) && it.tabIndex >= 0)) {
    control.focus();
    if (control.matches(':focus') && !isInSight(control)) yield `${quote(control)} is hidden while it has the focus`;
  }
  document.activeElement.blur();
}

function look(state, selector = '.frame') {
  return lookFor(state, () => {
    const part = find('dialog[open]') ?? find(selector);
    const elements = shown('*', part).filter(isForEyes);
    const regions = shown(REGIONS, find('.frame')).filter((it) => !it.matches('.tells-notes .guide'));
    return [
      ...(matchMedia('(forced-colors: active)').matches ? colourFaults(elements) : []),
      ...overlapsAmong(regions),
      ...regions.flatMap((region) => [...textFaults(region, 12)]),
      ...roomFaults(elements),
      ...focusFaults(elements),
    ];
  });
}

// Looks at a tool or a dialog and at each of its sections and tabs.
async function lookAtTabs(state, selector) {
  await look(state, selector);
  for (const fold of shown('.fold [aria-expanded=false], details:not([open]) > summary', find(selector))) {
    await click(fold);
    await look(`${state}, ${quote(fold)}`, selector);
  }
  for (let nth = 1; nth < shown('.tabs button', find(selector)).length; nth++) {
    await press(`${selector} .tabs button`, nth);
    await look(`${state}, tab ${nth + 1}`, selector);
  }
}

async function visitTools() {
  scrollTo(0, 0);
  await press('.hit[data-server=S3]');
  await lookFor('a press', () => (isInSight(find('.press-menu')) ? [] : ['the menu opens out of sight']));
  await look("a server's menu", '.press-menu');
  for (let nth = 0, tools = 1; nth < tools; nth++) {
    const tool = find('.tool-head select')?.options[nth].value ?? 'commands';
    await openFromMenu(tool);
    await until(() => find('.tool-head select') && !find('dialog[open]'));
    tools = find('.tool-head select').length;
    const isOpen = () => shown('.tool-head, .has-commands #command', document).some(isInSight);
    await lookFor(tool, () => (isOpen() ? [] : [`${tool} opens out of sight`]));
    for (const transcript of shown('.earlier', document)) await click(transcript);
    await lookAtTabs(tool, '.tool');
  }
  await press('.tool-head .btn');
  await pressKey('Escape');
}

async function visitDialogs() {
  for (const openDialog of [
    () => press('.open-menu'),
    () => openFromMenu('scenarios'),
    () => press('.top .spare', 1),
    () => press('.top .spare', 2),
    () => pressKey('?'),
    () => open('figure-2', '.figure-page'),
  ]) {
    await openDialog();
    await until(() => find('dialog[open]'));
    await lookAtTabs(quote(find('dialog[open]')), 'dialog[open]');
    find('dialog[open]').close();
    await settle();
  }
}

async function visitActivities() {
  await open('scenario=figure-8', '.note');
  await pressKey('Home');
  await look('a scenario');
  for (const place of ['challenge=elect-s3', 'lesson=01-one-server', 'lesson=14-snapshots&step=what-else-is-in-it']) {
    await open(place, '.paused .slots');
    await look(place);
  }
  await skipAhead(
    () => press('.ask-card .quiet'),
    () => press('.guide-controls .onward'),
  );
  await until(() => find('.is-told'));
  await press('.feedback > .row button', 1);
  await until(() => find('.has-inside'));
  await look('an answer beside Inside');
  await open('puzzle=2', '.puzzle-table');
  await press('.puzzle-cards button');
  await look('a puzzle');
  await open('case=101', '[data-choice]');
  for (const button of ['[data-choice=yes]', '[data-value]', '.case-buttons .primary']) {
    await look(`a case with ${button}`);
    await press(button);
  }
  await look('a played mistake');
}

report(async function visit() {
  await enter('cluster 5', 'at 1s SET x 1', 'run 100ms', 'partition S1 S2 | S3 S4 S5', 'c2: SET x 2 @S1', 'run 900ms');
  await look('free play');
  await press('.dock button');
  await look('the History');
  await press('.dock button');
  await visitTools();
  await visitDialogs();
  await visitActivities();
}).then(done);
