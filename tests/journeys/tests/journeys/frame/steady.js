// Does all that might move the field or an action button, in the activity that is open. Answers with the number of layouts
// that it looked at, and with what has moved. It needs `faults.js` and `visitor.js`.
const [fragment, isPhone, done] = arguments;
const CONTROLS = {
  'the field': '.ask',
  Write: '.acts > .act:nth-child(1)',
  Crash: '.acts > .act:nth-child(2)',
  Split: '.acts .split',
  'Start again': '.acts .start',
  Heal: '.acts .heal',
  'Add a server': '.seat',
  'Network and size': '.network-control',
};
const LINES = [
  ['timeout S1', 'run 300ms', 'SET user:42:email ada@example.org', 'run 100ms'],
  ['SET name Ada Lovelace'],
  ['kill S3', 'cut S1 - S2'],
  ['partition S1 | S2 S3', 'SET user:42:email ada@old.example @S1', 'run 500ms'],
  ['heal', 'start S3', 'help'],
];

const places = new Map();

function* movedControls() {
  for (const [name, selector] of Object.entries(CONTROLS)) {
    const [control] = shown(selector, document);
    // A phone has the field only in Commands, and any tool covers its buttons.
    const mayBeGone = /Start|Heal/.test(name) || (isPhone && (name === 'the field' || find('.has-tool')));
    if (!control && places.has(name) && !mayBeGone) yield `${name} is gone`;
    if (!control) continue;
    const { left, top, right, bottom } = boxOf(control);
    const place = [left, top, right, bottom];
    if (!places.has(name)) places.set(name, place);
    if (place.some((value, at) => Math.abs(value - places.get(name)[at]) > 1))
      yield `${name} has moved from ${places.get(name).map(Math.round)} to ${place.map(Math.round)}`;
  }
}

const look = (state) => lookFor(state, () => [...movedControls()]);

async function lookInBothViews(state) {
  for (const view of [`${state}, in the History`, state]) {
    await press('.open-history');
    await look(view);
  }
}

async function visit() {
  if (fragment) await open(fragment, '.note, .slots');
  await until(() => find('.paused'));
  await lookInBothViews('at first');
  for (const tool of ['commands', 'inside', 'why', 'settings']) {
    await openFromMenu(tool);
    await lookInBothViews(`with the tool ${tool}`);
    await press('.tool-head .btn');
  }
  // Any other line would end a story or a step.
  if (fragment) return enter('SET name Ada Lovelace').then(() => lookInBothViews('a mistake'));
  await enter('cluster 3');
  for (const lines of LINES) {
    await enter(...lines);
    await lookInBothViews(lines[0]);
    if (lines[0] === 'kill S3' && shown('.acts :is(.split, .heal)', document).length < 2)
      throw new Error('after a single cut, Split and Heal must both be offered');
  }
  await pressKey('Home');
  await enter('kill S2');
  await until(() => find('.notice'));
  await lookInBothViews('a notice');
}

report(visit).then(done);
