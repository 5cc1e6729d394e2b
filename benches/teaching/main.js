// Times slides, the one file, hand-ins and written rules: `node main.js PAGE_FOLDER COMMAND_LINE [WORDS]`.
// It prints a row for each task whose name matches WORDS. A dash skips the page or the command line.
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { chromium } from 'playwright-core';
import { forgeHandIn, listRules, makeClass, makeExcess, writeDemo } from './inputs.js';

const [site, program, words = ''] = process.argv.slice(2);
const MEDIA_TYPES = { '': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.wasm': 'application/wasm' };
// The page ignores a second press that comes sooner.
const DOUBLE_PRESS_MILLIS = 900;
const MAX_HANDOUT_STOPS = 60;
const PATIENCE_MILLIS = 150_000;

using scratch = mkdtempDisposableSync(join(tmpdir(), 'raftarium-'));
const isWanted = (name) => new RegExp(words).test(name);

function writeInput(name, content) {
  writeFileSync(join(scratch.path, name), content);
  return join(scratch.path, name);
}

const HAND_INS = Object.entries({
  'a class of 100': () => writeInput('class.zip', makeClass(100)),
  'a class of 1,000': () => writeInput('class.zip', makeClass(1000)),
  'one forged code': () => writeInput('eve.txt', forgeHandIn(1, 590)),
  'a forged hand-in': () => writeInput('eve.txt', forgeHandIn(24, 55)),
  'a text of 2 MB': () =>
    writeInput('log.txt', '12:00:01 S1 sends AppendEntries(term=2, 1 entry).\n'.repeat(40_000) + forgeHandIn(1, 0)),
  'a ZIP beyond the limit': () => writeInput('class.zip', makeExcess()),
}).filter(([name]) => isWanted(name));

function runCommand(name, ...commands) {
  const costs = commands.map((command) => {
    const start = performance.now();
    const { stderr } = spawnSync('/usr/bin/time', ['-f', '%M', program, ...command], {
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    return { millis: performance.now() - start, kilobytes: Number(stderr.trim().split('\n').at(-1)) };
  });
  const findMax = (key) => Math.max(...costs.map((cost) => cost[key])) / 1000;
  console.log(`| ${name}, command line | ${findMax('millis').toFixed(2)} | | ${findMax('kilobytes').toFixed(0)} |`);
}

function measureCommandLine() {
  for (const [name, write] of HAND_INS)
    runCommand(name, ['verify', write(), '--force', '--marks', join(scratch.path, 'marks.csv')]);
  for (const [name, isLong] of [
    ['short rules', false],
    ['long rules', true],
  ])
    if (isWanted(name)) runCommand(name, ...listRules(isLong).map((rule) => ['rule', ...rule]));
}

// Takes each step, and prints the longest of their times, the longest task, and the size of the WebAssembly's memory.
async function report(page, name, ...steps) {
  await page.waitForTimeout(DOUBLE_PRESS_MILLIS);
  await page.evaluate(() => (globalThis.tasks = []));
  let millis = 0;
  for (const step of steps) {
    const start = performance.now();
    await step();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    millis = Math.max(millis, performance.now() - start);
  }
  await page.waitForTimeout(200);
  const [task, bytes] = await page.evaluate(async () => {
    const app = await import(new URL(document.querySelector('[data-js]').dataset.js, location.href));
    return [Math.max(0, ...globalThis.tasks), app.initSync().memory.buffer.byteLength];
  });
  console.log(`| ${name} | ${(millis / 1000).toFixed(2)} | ${task || 'under 50'} | ${(bytes / 1e6).toFixed(0)} |`);
}

// Playwright's own locators would search the whole page, and so add to its tasks.
const waitUntil = (page, holds, value) => page.waitForFunction(holds, value, { polling: 50 });
const waitForElement = (page, selector) => waitUntil(page, (it) => document.querySelector(it), selector);
const waitForStatus = (page, text) =>
  waitUntil(
    page,
    (text) => [...document.querySelectorAll('[role=status]')].some((it) => it.textContent.includes(text)),
    text,
  );

async function press(page, label) {
  await waitUntil(
    page,
    (label) => {
      const buttons = [...document.querySelectorAll('button')].filter((it) => it.checkVisibility());
      const button = buttons.find((it) => it.textContent.trim().startsWith(label));
      button?.click();
      return button;
    },
    label,
  );
}

async function save(page, label) {
  const download = page.waitForEvent('download');
  await press(page, label);
  return (await download).path();
}

function drop(page, name, text) {
  return page.evaluate(
    ([name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
    },
    [name, text],
  );
}

async function measureSlides(page, name, captions) {
  await report(page, `${name}: opening`, async () => {
    await drop(page, 'demo.raft', writeDemo(captions));
    await waitUntil(page, () => document.querySelector('#app').textContent.includes('S1 has sent'));
  });
  await press(page, 'Present');
  await waitForElement(page, '.is-slide');
  const turnTo = (key, stop) => async () => {
    for (const it of key) await page.keyboard.press(it);
    await waitUntil(
      page,
      (text) => document.querySelector('.is-slide.paused')?.textContent.includes(text),
      `k4 = ${stop} to`,
    );
  };
  await report(page, `${name}: the last slide`, turnTo(['End'], captions - 1));
  await report(page, `${name}: a slide back`, ...[2, 3, 4, 5, 6].map((back) => turnTo(['ArrowLeft'], captions - back)));
  await report(page, `${name}: playing to the next slide`, turnTo(['ArrowRight'], captions - 5));
  await page.keyboard.press('Escape');
  await press(page, 'Share');
  await page.selectOption('.story-range label:last-child select', `${Math.min(captions, MAX_HANDOUT_STOPS)}`);
  await report(page, `${name}: a handout`, async () => {
    await press(page, 'Print a handout');
    await waitForStatus(page, 'The handout is ready');
  });
}

async function measureAnimation(page, name) {
  await drop(page, 'demo.raft', writeDemo(2));
  await waitUntil(page, () => document.querySelector('#app').textContent.includes('S1 has sent'));
  await press(page, 'Share');
  await report(page, name, () => save(page, 'Save an animated GIF'));
}

async function measureHomework(page, name, label) {
  await press(page, 'Learn');
  await press(page, 'Teaching');
  await page.click('.homework-form summary');
  await page.click('.homework-form [value=elect-s3]');
  await report(page, name, () => save(page, label));
}

async function measureOneFile(page, name) {
  let path;
  await page.click('.open-menu');
  await report(page, `${name}: saving`, async () => (path = await save(page, 'Save as one file')));
  const start = performance.now();
  await page.goto(`file://${writeInput('one.html', readFileSync(path))}`);
  await waitForElement(page, '[data-whole]');
  const task = await page.evaluate(() => Math.max(0, ...globalThis.tasks));
  console.log(`| ${name}: opening | ${((performance.now() - start) / 1000).toFixed(2)} | ${task} | |`);
}

async function measureHandIns(page, name, write) {
  const path = write();
  await waitForElement(page, '.class-results [aria-busy]');
  await report(page, name, async () => {
    await page.setInputFiles('.class-files input', path);
    await waitForElement(page, '.mark-list');
  });
  if (name.includes('class'))
    await report(page, `${name}: a key in the homework's field`, () =>
      page.locator('.marked-homework input').press('Space'),
    );
}

function measureRules(page, name, isLong) {
  const check =
    ([rule, text]) =>
    async () => {
      await page.evaluate((hash) => (location.hash = hash), `rule=${rule}&text=${encodeURIComponent(text)}`);
      await waitForElement(
        page,
        `[data-written-rule=${rule}] :is(${['agrees', 'unsafe', 'differs'].map((it) => `[data-rule-answer=${it}]`)})`,
      );
    };
  return report(page, name, ...listRules(isLong).map(check));
}

async function measurePage() {
  await using server = createServer(({ url }, response) => {
    const { pathname } = new URL(url, 'http://127.0.0.1');
    try {
      const bytes = readFileSync(join(site, pathname === '/' ? 'index.html' : pathname));
      response.writeHead(200, { 'Content-Type': MEDIA_TYPES[extname(pathname)] ?? 'text/plain' }).end(bytes);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  await using browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium' });
  const tasks = [
    ['20 slides', '', measureSlides, 20],
    ['200 slides', '', measureSlides, 200],
    ['a GIF of 2 slides', '', measureAnimation],
    ['the plain file', '', measureOneFile],
    ['the file for students', '', measureHomework, 'Save one file for students'],
    ['the SCORM package', '', measureHomework, 'Save a SCORM package'],
    ...HAND_INS.map(([name, write]) => [name, '#verify', measureHandIns, write]),
    ['short rules', '', measureRules, false],
    ['long rules', '', measureRules, true],
  ];
  for (const [name, fragment, measure, input] of tasks.filter(([name]) => isWanted(name))) {
    await using page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
    page.setDefaultTimeout(PATIENCE_MILLIS);
    await page.addInitScript(() => {
      globalThis.tasks = [];
      globalThis.print = () => {};
      const note = (list) => globalThis.tasks.push(...list.getEntries().map((task) => task.duration));
      new PerformanceObserver(note).observe({ type: 'longtask' });
    });
    await page.goto(`http://127.0.0.1:${server.address().port}/${fragment}`);
    await waitForElement(page, '[data-whole]');
    await measure(page, name, input);
  }
}

console.log('| task | seconds | longest task, ms | MB |\n|---|--:|--:|--:|');
if (site !== '-') await measurePage();
if (program !== '-') measureCommandLine();
