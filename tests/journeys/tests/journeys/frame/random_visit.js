// Does what a seed chooses on the page, which is open and paused, and looks at the screen after each action. Answers as
// `tour.js` does. Time moves only by steps and by `run`, so a seed always gives the same screens.
const [seed, screens, isSitting, done] = arguments;
const COMMANDS = ['SET name Ada', 'GET name', 'HSET pet kind:cat', 'SSET likes chess maths', 'DEL name'];
const REALISTIC = [
  'SET deploy/version v2.14.1',
  'SET config/app/eu-west-1/feature-flags/checkout on',
  `SET service/api '{"image":"api:2.14","replicas":3}'`,
  'SET 用户/名字 北京市海淀区',
  'GET deploy/version',
];
// A long sitting takes this many further actions before each screen.
const ACTIONS_PER_SCREEN = 15;
const MISTYPED = [
  'SET city New York',
  'SET name Maria Lopez',
  'kil S2',
  'HSET pet',
  'partition S1 S99',
  'what is raft',
];
const FAULTS = ['kill S1', 'kill S2', 'timeout S2', 'timeout S3', 'isolate S1', 'heal', 'set loss=30%'];
const TOOLS = ['commands', 'inside', 'why', 'events', 'settings', 'data', 'legend'];
const SCENARIOS = ['crash', 'split-brain', 'stale-read', 'figure-8'];
const CHALLENGES = ['elect-s3', 'two-leaders', 'outlive-two', 'hand-over'];

// The random number generator of Park and Miller. Neighbouring seeds are spread out first.
let state = (Math.imul(seed + 1, 0x9e3779b1) >>> 2) + 1;
function pick(choices) {
  state = (state * 48271) % 0x7fffffff;
  return choices[state % choices.length];
}

async function pressAny(selector) {
  const target = pick(shown(selector, document));
  if (target) await click(target);
  return target?.dataset.server ?? target?.textContent;
}

async function type(...lines) {
  if (!isShown(find('#command'))) await openFromMenu('commands');
  await enter(...lines);
  return lines.join('; ');
}

// Each action returns what it chose, for the report.
const actions = {
  command: () => type(pick(COMMANDS), `run ${pick([20, 60, 300])}ms`),
  mistype: () => type(pick(MISTYPED)),
  async fault() {
    const lines = [pick(FAULTS), `run ${pick([15, 40, 400])}ms`];
    await enter(...lines);
    return lines.join('; ');
  },
  server: () => pressAny('.hit[data-server]'),
  async more() {
    if (!find('.press-menu')) await actions.server();
    await pressAny('.press-menu [aria-expanded=false]');
  },
  message: () => pressKey('m'),
  link: () => pressKey('l'),
  step: () => pressKey(pick(['ArrowLeft', 'ArrowRight'])),
  history: () => pressKey('v'),
  async list() {
    if (!find('.has-history')) await actions.history();
    await press('.history-tools button');
    return pressAny('.history-list button');
  },
  async tool() {
    const tool = pick(TOOLS);
    await openFromMenu(tool);
    return tool;
  },
  async close() {
    if (find('.tool')) await press('.tool-head .btn');
    if (find('.has-history')) await actions.history();
  },
};

// Writes, changes the leader, takes a snapshot, goes back, or moves the cluster's size towards nine and then towards three.
let isShrinking = false;
let newest = 5;
async function playOn() {
  const ids = [...document.querySelectorAll('.field .hit[data-server]')].map((it) => it.dataset.server);
  isShrinking = ids.length >= 9 || (isShrinking && ids.length > 3);
  const resize = () => enter(isShrinking ? `remove ${pick(ids)}` : `add S${++newest}`, 'run 500ms');
  const write = () => enter(pick(REALISTIC), 'run 100ms');
  const elect = () => enter(`timeout ${pick(ids)}`, 'run 200ms');
  const repair = () =>
    enter('heal', 'set loss=0%', ...['S1', 'S2'].filter((id) => ids.includes(id)).map((id) => `start ${id}`));
  const compact = () => enter('snapshot leader');
  await pick([write, write, write, elect, elect, elect, resize, resize, repair, compact, actions.step])();
}

// A visit begins in a scenario, in a challenge, or in free play with some number of servers.
async function begin() {
  const start = isSitting ? 5 : pick([pick(SCENARIOS), pick(CHALLENGES), 3, 5, 5, 7, 9]);
  if (SCENARIOS.includes(start)) {
    await open(`scenario=${start}`, '.note');
    await pressKey('Home');
    await goToNextStop();
  } else if (CHALLENGES.includes(start)) {
    await open(`challenge=${start}`, '.slots');
  } else {
    await enter(`cluster ${start}`, 'run 1s');
  }
  return start;
}

async function visit() {
  const trail = [await begin()];
  // In a challenge, a command lets the run play.
  const plays = (name) => find('.tells-lesson') && ['command', 'fault'].includes(name);
  const names = [...Object.keys(actions), 'server', 'server', 'close'].filter((name) => !plays(name));
  while (looks < screens) {
    for (let nth = 0; isSitting && nth < ACTIONS_PER_SCREEN; nth++) await playOn();
    const name = pick(names);
    const choice = await actions[name]();
    trail.push(choice ? `${name} (${choice})` : name);
    if (!find('.paused')) throw new Error(`the run plays after ${trail.join(', ')}`);
    await lookFor(trail.join(', '), findFrameFaults);
  }
}

report(visit).then(done);
