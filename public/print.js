// Makes the browser's own Print give the picture that the window shows, scaled to one sheet and in the light theme.
//
// A browser lays the page out again for the paper, but tells no script the new sizes. So the ring, the logs and the History,
// which the app draws for their measured sizes, would be cut off. While the page prints, it keeps the window's layout instead.

const WINDOW_UNIT = /(-?[\d.]+)(vw|d?vh)\b/g;
// A declaration as browsers write it out, if it has such a unit.
const DECLARATION = /([\w-]+): ([^;]*\d(?:vw|d?vh)\b[^;!]*)/g;
// The scales that are tried, in percent.
const SCALES = Array.from({ length: 141 }, (_, nth) => 10 + nth);
// The pixels that fit across A4 and Letter, within margins of 15 mm.
const SHORT_SIDE = 680;

// What undoes the changes for the current print.
const undos = [];

// Replaces what depends on the window's size, in these rules and those inside them, by its current value.
function freeze(rules) {
  for (const rule of rules) {
    if (rule instanceof CSSMediaRule && /width|height|aspect-ratio/.test(rule.media.mediaText)) freezeCondition(rule);
    if (rule instanceof CSSStyleRule) freezeLengths(rule.style);
    freeze(rule.cssRules ?? []);
  }
}

function freezeCondition({ media }) {
  const condition = media.mediaText;
  media.mediaText = matchMedia(condition).matches ? 'all' : 'not all';
  undos.push(() => (media.mediaText = condition));
}

function freezeLengths(style) {
  const toPixels = (_, number, unit) => `${(number * (unit === 'vw' ? innerWidth : innerHeight)) / 100}px`;
  for (const [, name, value] of style.cssText.matchAll(DECLARATION)) {
    const priority = style.getPropertyPriority(name);
    style.setProperty(name, value.replace(WINDOW_UNIT, toPixels), priority);
    undos.push(() => style.setProperty(name, value, priority));
  }
}

// Returns the rule that keeps an element's size and place, and scales both by `--print-scale`. The element is fixed, because
// its unscaled height could otherwise add an empty sheet.
function keepBox(selector, { left, top, width, height }) {
  return `${selector} {
    position: fixed; inset: 0 auto auto 0; margin: 0; contain: strict;
    width: ${width}px; height: ${height}px; max-width: none; max-height: none;
    transform: scale(var(--print-scale)) translate(${left}px, ${top}px); transform-origin: 0 0;
  }`;
}

// Returns the rules for the paper. Only a media query knows the paper's size, so there is one for each scale, and the last
// one that matches wins.
function writePaperRules() {
  const width = document.body.offsetWidth;
  const height = Math.max(innerHeight, document.body.scrollHeight);
  const fits = (scale) => `(min-width: ${width * scale}px) and (min-height: ${height * scale}px)`;
  // Safari's media queries are reported to measure the window even in print. There the picture must fit any sheet.
  const maxScale = navigator.vendor.startsWith('Apple') ? SHORT_SIDE / Math.max(width, height) : Infinity;
  const scales = SCALES.filter((percent) => percent / 100 <= maxScale).map(
    (percent) => `@media ${fits(percent / 100)} { :root { --print-scale: ${percent / 100}; } }`,
  );
  // A modal dialog is drawn outside the body, and isn't scaled with it.
  const dialog = document.querySelector('dialog:modal');
  return `@media print {
    :root:root:root { color-scheme: light; --light: initial; --dark: ; --surface: #fff; --lift: none; overflow: hidden; }
    ::backdrop { display: none; }
    /* The canvas keeps the colours that it was painted with, of which the dark theme's ink is nearly white. */
    canvas { filter: drop-shadow(0 0 0.5px #000); }
    ${keepBox('body', { left: 0, top: 0, width, height })}
    ${dialog ? keepBox('dialog:modal', dialog.getBoundingClientRect()) : ''}
    ${scales.join('\n')}
  }`;
}

function adopt(rules) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  undos.push(() => (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet)));
}

function restore() {
  while (undos.length > 0) undos.pop()();
}

addEventListener('beforeprint', () => {
  restore();
  // A handout has its own rules.
  if (document.querySelector('.has-handout')) return;
  // Backgrounds carry meaning here: a filled entry is saved, and a hollow one isn't.
  adopt(':root { -webkit-print-color-adjust: exact; print-color-adjust: exact; }');
  // The notes and the gallery of marks are ordinary documents, which may take several sheets.
  if (!document.querySelector('.app.frame')) return;
  adopt(writePaperRules());
  for (const sheet of document.styleSheets) {
    try {
      freeze(sheet.cssRules);
    } catch (error) {
      // The rules of an extension, and all rules in a sandboxed frame, may not be read.
      console.warn(error);
    }
  }
});
addEventListener('afterprint', restore);
