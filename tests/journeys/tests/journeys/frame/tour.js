// Goes through one part of the page, which is open and paused. Answers with the number of layouts that it looked at, and
// with their faults. It needs `faults.js` and `visitor.js`.
const [part, mayScroll, done] = arguments;
const SCENARIOS = [
  'crash',
  'split-brain',
  'six-hour-outage',
  'stale-read',
  'slow-disk',
  'regions',
  'figure-8',
  'figure-8-e',
];
const STEPS = {
  'a task': 'lesson=01-one-server',
  'a choice': 'lesson=01-one-server&step=it-crashes',
  'a text': 'lesson=18-in-the-wild&step=you-use-it-every-day',
  'one server': 'lesson=02-leader-election',
  'several servers': 'lesson=02-leader-election&step=question-1',
  'a number': 'lesson=08-repairing-logs&step=the-leader-dies',
  'a long role': 'lesson=16-pre-vote&step=the-same-with-pre-vote',
  'a slider': 'lesson=03-split-votes&step=turn-the-dial',
  'a challenge': 'challenge=elect-s3',
};
const FIXED_CONTROLS = '.guide-controls > button, .dock button, .play, .open-menu, .seat';

const places = new Map();

// The controls are on the same pixels in every state of a narration, and of free play. `steady.js` measures the others.
function* movedControls() {
  if (mayScroll || find('.has-history, .tells-puzzle')) return;
  const narrator = find('.frame').className.match(/tells-\w+/);
  for (const control of shown(FIXED_CONTROLS, document)) {
    const key = `${narrator} ${control.matches('.dock *') ? control.textContent : control.className.replace(/ primary| plain/, '')}`;
    const { x, y, width } = boxOf(control);
    if (!places.has(key)) places.set(key, [x, y, width]);
    if ([x, y, width].some((value, at) => Math.abs(value - places.get(key)[at]) > 1))
      yield `"${control.className}" has moved`;
  }
}

const look = (state) => lookFor(state, () => [...findFrameFaults(mayScroll), ...movedControls()]);

async function lookAtBothViews(state) {
  await look(state);
  await press('.dock button');
  await look(`${state}, in the History`);
  await press('.dock button');
}

async function lookAtStops(state) {
  for (;;) {
    const [current, all] = find('.place b').textContent.match(/\d+/g);
    await look(`${state}, stop ${current}`);
    if (current === all) return;
    await goToNextStop();
  }
}

// The page was paused at a moment that depends on the machine's load. This goes to the first heartbeats instead.
async function goToFixedMoment() {
  await pressKey('Home');
  while (!find('.hit[data-role=leader]')) await pressKey('ArrowRight');
}

const parts = {
  async play() {
    await goToFixedMoment();
    await lookAtBothViews('the first screen');
    // On a slow machine, the page has had the time to make its own write.
    await enter('cluster 5');
    await enter('at 1s SET x 1', 'run 100ms', 'partition S1 S2 | S3 S4 S5', 'c2: SET x 2 @S1', 'run 900ms');
    await look('a split');
    scrollTo(0, 0);
    const ring = JSON.stringify(boxOf(find('.field')));
    await press('.hit[data-server=S3]');
    await until(() => find('.press-menu'));
    await look('a card');
    // A very low page scrolls to the card.
    scrollTo(0, 0);
    if (JSON.stringify(boxOf(find('.field'))) !== ring) throw new Error('a menu has moved the ring');
    await pressKey('Escape');
    await enter('heal', 'run 1s', 'add S6', 'run 1s', 'add S7', 'run 1s', 'kill S2', 'set loss=10%');
    await lookAtBothViews('seven servers');
    await enter('partition S1 S2 | S3 S4 | S5 S6 S7', 'run 100ms');
    await look('three sides');
    await enter('cluster 5', 'kill S2', 'kill S3', 'kill S4');
    await look('three servers to start');
    await enter('cluster 3', 'set timers=off fsync=0ms', 'timeout S1', 'timeout S2', 'timeout S1');
    await look('messages that wait');
    await enter('settle', 'partition S1 | S2 S3', 'SET x 1', 'timeout S2', 'settle');
    await look('lost messages');
  },
  async columns() {
    for (const servers of [3, 5, 7, 9]) {
      await enter(`cluster ${servers}`, 'timeout S1', 'run 60ms', 'HSET db/main host:pg-1.internal port:5432');
      await enter('HGETALL db/main', '', 'status');
      await look(`${servers} servers beside Commands`);
      await press('.stage > .acts .split');
      await enter('SET flags/checkout rollback @S1', 'run 400ms', `kill S${servers}`, '');
      await look(`${servers} servers, split`);
    }
    await enter('SET name Ada Lovelace');
    await look('a mistake under the transcript');
  },
  async tools() {
    for (const state of ['in free play', 'in a scenario']) {
      for (let nth = 0, tools = 1; nth < tools; nth++) {
        await openFromMenu(find('.tool-head select')?.options[nth].value ?? 'commands');
        await until(() => find('.tool-head select') && !find('dialog[open]'));
        tools = find('.tool-head select').length;
        await (nth === 0 ? lookAtBothViews : look)(`${find('.tool').dataset.tool} ${state}`);
        if (nth === 0) await press('.earlier').then(() => look(`the transcript ${state}`));
      }
      await press('.swap');
      await look(`the other picture ${state}`);
      await press('.tool-head .btn');
      if (find('.note')) continue;
      await open('scenario=figure-8', '.note');
      await pressKey('Home');
      await goToNextStop();
    }
  },
  async scenarios() {
    for (const id of SCENARIOS) {
      await open(`scenario=${id}`, '.note');
      await pressKey('Home');
      await lookAtStops(id);
    }
    await lookAtBothViews('Figure 8');
    await openFromMenu('scenarios');
    await press('.shelf h3 + .scenario-cards button', 1);
    await lookAtStops('Figure 7');
  },
  async lessons() {
    for (const [kind, fragment] of Object.entries(STEPS)) {
      await open(fragment, '.slots');
      // A step may first play up to its question.
      await until(() => find('.paused'));
      await look(kind);
      if (!find('.ask-card')) continue;
      await skipAhead(
        () => press('.ask-card .quiet'),
        () => press('.guide-controls .onward'),
      );
      await until(() => find('.is-told'));
      await look(`${kind}, answered`);
    }
    await lookAtBothViews('a challenge');
    await openFromMenu('commands');
    await lookAtBothViews('a challenge with Commands');
  },
  async puzzles() {
    await open('puzzle=2', '.puzzle-table');
    await look('a puzzle');
    await press('.puzzle-cards button');
    await look('an answered puzzle');
    await open('logs', '.puzzle-table');
    await look('a typed table');
  },
  async embed() {
    await goToFixedMoment();
    await lookAtBothViews('an embed');
    await open('scenario=split-brain', '.note');
    await pressKey('Home');
    await lookAtStops('an embedded scenario');
    await open(STEPS['a choice'], '.slots');
    await look('an embedded lesson');
  },
};

report(parts[part]).then(done);
