// Defines `findFrameFaults`, which returns what is clipped, covered or out of sight in the frame.
const REGIONS =
  '.top, .now, .cluster, .picture-controls, .stage > .acts, .guide, .logs, .command, .sidebar > .data, .tool, .transcript, .notice, .time';
// These texts may end in an ellipsis, because a press shows all of them.
const ABRIDGED =
  '.health.broken, .tells-notes .told, .place, .brief-data, .replies, .run-name, .pace, .live-bar, .logs header, .data header, .sheet, .holdings, #log-title';
// These are drawn by other means, or only for screen readers.
const NOT_TEXT = '.out-of-sight, .skip, .reels, .play, .history, .ring, svg, select, textarea';
// A slide keeps these only for screen readers.
const OFF_SLIDE = `.is-slide:not(.shows-ring, .shows-time) .cluster, .is-slide:not(.shows-logs) .logs,
  .is-slide:not(.shows-data) .sidebar > .data, .is-slide:not(.has-mistake) .replies,
  .is-slide .command:not(:focus-within, :hover) .replies`;
const MIN_ROW_HEIGHT = 16,
  MIN_DISC_WIDTH = 24,
  MAX_CARD_DISTANCE = 120,
  MAX_OWN_ROWS = 7,
  MAX_SPARE_HEIGHT = 50,
  MAX_PHONE_WIDTH = 460;

const boxOf = (it) => it.getBoundingClientRect();
const nameOf = (it) => it.classList[0] ?? it.localName;
const isShown = (it) =>
  boxOf(it).width > 2 &&
  boxOf(it).height > 2 &&
  getComputedStyle(it).visibility === 'visible' &&
  !it.closest(OFF_SLIDE);
const shown = (selector, within) => [...within.querySelectorAll(selector)].filter(isShown);
const overlap = (a, b, slack = 1) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
const fitsAcross = (a, b) => a.left >= b.left - 1.5 && a.right <= b.right + 1.5;
const fitsDown = (a, b, slack = 1.5) => a.top >= b.top - slack && a.bottom <= b.bottom + slack;
const fits = (a, b) => fitsAcross(a, b) && fitsDown(a, b);

function* overlapsAmong(elements) {
  for (const [nth, one] of elements.entries()) {
    const other = elements.slice(nth + 1).find((it) => overlap(boxOf(one), boxOf(it)));
    if (other) yield `${nameOf(one)} overlaps ${nameOf(other)}`;
  }
}

// Returns whether a text leaves its button, its region, or a box that cuts it off. Scrolling to it is allowed.
function isClipped(box, element, region) {
  let scrollsAcross = false,
    scrollsDown = false;
  for (let outer = element; region.contains(outer); outer = outer.parentElement) {
    const { overflowX, overflowY } = getComputedStyle(outer);
    scrollsAcross ||= overflowX === 'auto';
    scrollsDown ||= overflowY === 'auto';
    if (outer !== region && outer.localName !== 'button' && overflowX === 'visible') continue;
    // Letters don't fill their line, but they must not touch the border of an action's button.
    const isTooHigh = !scrollsDown && !fitsDown(box, boxOf(outer), outer.matches('.act') ? 0 : 3.5);
    if (isTooHigh || (!scrollsAcross && !fitsAcross(box, boxOf(outer)))) return true;
  }
  return false;
}

function* textFaults(region, minSize) {
  const texts = document.createTreeWalker(region, NodeFilter.SHOW_TEXT);
  const range = new Range();
  while (texts.nextNode()) {
    const { parentElement: element, data } = texts.currentNode;
    if (!data.trim() || element.closest(NOT_TEXT) || !isShown(element)) continue;
    range.selectNode(texts.currentNode);
    const text = `"${data.slice(0, 30)}" in ${nameOf(region)}`;
    if (parseFloat(getComputedStyle(element).fontSize) < minSize - 0.1) yield `${text} is too small`;
    if (!element.closest(ABRIDGED) && isClipped(boxOf(range), element, element.closest('.guide-controls') ?? region))
      yield `${text} is clipped`;
  }
}

function* pictureFaults(frame) {
  const [picture] = shown('.cluster', frame),
    [logs] = shown('.logs', frame).filter((it) => !shown('.folded-logs', it).length);
  const servers = [...frame.querySelectorAll('.hit[data-member=true]')].map((it) => it.dataset.server);
  // The lowest phones have no room for the logs between the command field and a narration or a notice.
  const isCrowded = frame.matches('.has-commands:is(:not(.tells-card), .has-notice)') && innerHeight < 640;
  const hasLogs = shown('.logs', frame).length || isCrowded || frame.matches('.has-history, .tells-puzzle');
  const offersThem = shown('.swap, .earlier[aria-expanded=true], .has-history.has-events .tool', frame).length;
  const hasSubject = frame.matches('.is-slide')
    ? picture || logs || shown('.decision', frame).length
    : picture && hasLogs;
  if (!hasSubject && !offersThem) yield 'the ring or the logs are missing';
  // In a larger cluster, rows are shared or scroll.
  for (const server of logs && servers.length <= MAX_OWN_ROWS ? servers : []) {
    const row = logs.querySelector(`[data-of=${server}]`)?.closest('tr');
    const isWhole = row && fits(boxOf(row), boxOf(logs.querySelector('.log-rows'))) && fits(boxOf(row), boxOf(logs));
    if (!isWhole || boxOf(row).height < MIN_ROW_HEIGHT) yield `${server} has no whole row`;
  }
  for (const disc of picture ? shown('.field .server > .disc', picture).map(boxOf) : []) {
    if (!fits(disc, boxOf(picture)) || disc.width < MIN_DISC_WIDTH) yield 'a server is cut off or too small';
  }
}

// In a paused ring, no text is cut off, and no message hides a text, a count or another message. Letters don't fill their
// line, and the corners of a message are round, so the boxes may overlap a little.
function* ringFaults(frame) {
  const [field] = shown('.paused .cluster .field', frame);
  if (!field) return;
  const messages = shown('.message .form, .losses .last :is([opacity], .lost-word)', field);
  const texts = shown(':is(.server-labels, .sign, .server, .client) text, .count, .ballot .refuses', field);
  for (const text of texts) {
    if (!fitsAcross(boxOf(text), boxOf(field))) yield `"${text.textContent}" leaves the ring`;
  }
  for (const [nth, message] of messages.entries()) {
    const hidden = [...texts, ...messages.slice(nth + 1)].find((it) => overlap(boxOf(message), boxOf(it), 5));
    if (hidden) yield `${nameOf(message)} "${message.textContent}" hides ${nameOf(hidden)} "${hidden.textContent}"`;
  }
}

function* guideFaults(frame) {
  const [text] = shown('.guide-text', frame),
    [note] = shown('.note', frame);
  if (!text && !shown('.told, .health, .replies, .ask, .tells-notes .event-list', frame).length)
    yield 'no sentence is in sight';
  if (!text || frame.matches('.has-tool, .has-history')) return;
  if (note && !fits(boxOf(note), boxOf(text))) yield `"${note.textContent.slice(0, 30)}" needs scrolling`;
  const [challenge] = innerWidth <= MAX_PHONE_WIDTH ? shown('.is-challenge .slots', frame) : [];
  if (challenge && text.clientHeight - challenge.offsetHeight > MAX_SPARE_HEIGHT) yield 'the ring lacks the spare room';
  const [question, options] = shown('.ask-card > :is(.asked, .answers)', frame).map(boxOf);
  if (options && options.bottom - question.top > text.clientHeight) yield 'the options are apart from their question';
}

// A card covers neither the headline nor what it is about.
function* cardFaults(frame) {
  const [card] = shown('.press-menu', frame).map(boxOf);
  if (!card) return;
  if (!fits(card, boxOf(frame))) yield 'the card is cut off';
  const covers = (selector) => shown(selector, frame).some((it) => overlap(card, boxOf(it)));
  if (covers('.told, .health, .now button, .tells-notes .guide-text')) yield 'the card covers the headline';
  if (covers('.hit[data-server][aria-pressed=true], .message.selected .form')) yield 'the card covers its subject';
  // If only one arrow is highlighted in the History, it is the selected message.
  const arrows = innerWidth > MAX_PHONE_WIDTH ? shown('.pointed-flight', frame).map(boxOf) : [];
  const isAboutArrow = arrows.length === 1 && frame.querySelector('.press-menu > p');
  if (isAboutArrow && !overlap(card, arrows[0], -MAX_CARD_DISTANCE)) yield 'the card is far from its arrow';
}

// An answer or a mistake lies over no other region, and is whole unless a button offers the rest.
function* replyFaults(frame, regions) {
  const [replies] = shown('.replies', frame);
  if (!replies) return;
  // On a slide, a mistake may cover the action buttons.
  const others = regions.filter((it) => !it.contains(replies) && !it.matches('.is-slide .acts'));
  const covered = others.find((it) => overlap(boxOf(replies), boxOf(it), 2));
  if (covered) yield `the reply covers ${nameOf(covered)}`;
  if (frame.matches('.has-mistake') && replies.scrollHeight > replies.clientHeight + 2) yield 'the mistake is sliced';
  for (const text of shown('p:not(:has(.link-button)) > span', replies)) {
    const isCut = text.scrollWidth > text.clientWidth + 1 || text.scrollHeight > text.clientHeight + 3;
    if (isCut) yield `the answer "${text.textContent}" is cut off`;
  }
}

// An upright phone has room for the History or for the list of events, and slices neither.
function* historyFaults(frame) {
  const [history] = shown('.history', frame);
  if (!history || innerWidth > MAX_PHONE_WIDTH || innerHeight < innerWidth) return;
  if (frame.matches('.has-events')) yield 'the History is beside the list of events';
  if (!fitsDown(boxOf(history.querySelector('.history-past')), boxOf(history))) yield 'the History is sliced';
}

// With `mayScroll`, the page may be higher than the window, and the guide may need more than one page.
function findFrameFaults(mayScroll = false) {
  const frame = [...document.querySelectorAll('.frame')].pop();
  const regions = shown(REGIONS, frame);
  const window = { left: 0, right: innerWidth, top: -scrollY, bottom: mayScroll ? Infinity : innerHeight };
  const minSize = document.documentElement.dataset.mode === 'present' && innerWidth >= 1280 ? 18 : 12;
  // A story's caption is in the headline's region.
  const apart = regions.filter((it) => !it.matches('.tells-notes .guide'));
  const faults = [...overlapsAmong(apart), ...pictureFaults(frame), ...(mayScroll ? [] : guideFaults(frame))];
  faults.push(...ringFaults(frame), ...cardFaults(frame), ...replyFaults(frame, regions), ...historyFaults(frame));
  const isLaptop = innerWidth >= 1280 && innerHeight >= 600 && !frame.matches('.is-bare');
  const field = frame.querySelector('#command');
  if (isLaptop && field && !isShown(field)) faults.push('the command field is out of sight');
  for (const region of regions) {
    if (!fits(boxOf(region), window)) faults.push(`${nameOf(region)} leaves the window`);
    faults.push(...textFaults(region, minSize));
  }
  faults.push(
    ...overlapsAmong(
      shown(':is(.top, .now, .time, .picture-controls, .guide-controls, .stage > .acts) button, .clock', frame),
    ),
  );
  return [...new Set(faults)];
}
