// Reads a folder of lessons that is dropped or chosen, and reads it again when a file changes, for a live preview. The app
// checks and renders the texts.
import { locate } from './start.js';

const MAX_BYTES = 1 << 20;
const MAX_FILES = 500;
const isText = (path) =>
  /\.(md|raft)$|^languages\/.+\.txt$/.test(path) && !path.split('/').some((part) => part.startsWith('.'));

let rescan = null; // reads the folder once more
let lastTexts = '';

// The course's files that are used if the folder lacks its own.
const LISTS = ['glossary.md', 'misconceptions.md'];
let lists = null;
async function loadFallbacks() {
  const load = async (name) => {
    const response = await fetch(locate(`lessons/${name}`));
    return [name, response.ok ? await response.text() : ''];
  };
  lists ??= Object.fromEntries(await Promise.all(LISTS.map(load)));
  return lists;
}

// An error that lasts until the author mends a file, so it is shown even while the folder is watched. `detail` is for the app.
class Refusal extends Error {
  constructor(detail) {
    super(JSON.stringify(detail));
    this.detail = detail;
  }
}

const report = (detail) => dispatchEvent(new CustomEvent('folder', { detail: JSON.stringify(detail) }));

// Reads the folder now, and once a second while the page is visible. `lost` is the message for browsers that cannot read a
// file again after it changed.
async function watch(name, read, lost) {
  lastTexts = '';
  rescan = async () => {
    let files;
    try {
      files = await read();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      if (error.message !== lastTexts) report({ name, ...error.detail });
      lastTexts = error.message;
      return;
    }
    // Treat a single lesson as a course with one lesson.
    const alone = 'lesson.md' in files;
    const within = (path) => (alone ? `${name.replace(/\W/g, '-')}/${path}` : path);
    const texts = Object.fromEntries(Object.entries(files).map(([path, text]) => [within(path), text]));
    const now = JSON.stringify(texts);
    if (now !== lastTexts) report({ name, texts, lent: await loadFallbacks() });
    lastTexts = now;
  };
  const ownRescan = rescan;
  try {
    await rescan();
  } catch (error) {
    report({ name, error: String(error.message ?? error) });
  }
  const timer = setInterval(async () => {
    if (rescan !== ownRescan) return clearInterval(timer);
    if (document.hidden) return;
    try {
      await rescan();
    } catch {
      // A file can be unreadable while it is being saved. Try again next time.
      if (!lost || rescan !== ownRescan) return;
      rescan = null;
      report({ name, error: lost });
    }
  }, 1000);
}

async function add(files, path, file) {
  if (file.size > MAX_BYTES) throw new Error(`${path} is larger than 1 MB`);
  if (Object.keys(files).length >= MAX_FILES) throw new Error(`it has more than ${MAX_FILES} texts`);
  files[path] = decode(new Uint8Array(await file.arrayBuffer()), path);
}

// Decodes UTF-8, or UTF-16 with its byte order mark, and normalizes line ends. `decode` in `src/ui/browser/fetching.rs`
// says why this isn't a `FileReader`.
function decode(bytes, path) {
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.slice(0, 2).join()] ?? 'utf-8';
  const run = (fatal) => new TextDecoder(encoding, { fatal }).decode(bytes).replace(/\r\n?/g, '\n');
  const refuse = (before) => new Refusal({ damaged: path, line: before.split('\n').length });
  let text;
  try {
    text = run(true);
  } catch {
    throw refuse(run(false).split('\ufffd')[0]);
  }
  if (text.includes('\0')) throw refuse(text.split('\0')[0]);
  return text;
}

// Reads a dropped file or folder.
async function walk(entry, path, files) {
  if (entry.isFile) {
    if (isText(path)) await add(files, path, await new Promise((done, failed) => entry.file(done, failed)));
    return;
  }
  const reader = entry.createReader();
  const nextBatch = () => new Promise((done, failed) => reader.readEntries(done, failed));
  for (let entries = await nextBatch(); entries.length > 0; entries = await nextBatch()) {
    for (const inner of entries) await walk(inner, path ? `${path}/${inner.name}` : inner.name, files);
  }
}

// Reads a folder from the browser's directory picker.
async function readDirectory(folder, path, files) {
  for await (const [name, handle] of folder.entries()) {
    const inner = path ? `${path}/${name}` : name;
    if (handle.kind === 'directory') await readDirectory(handle, inner, files);
    else if (isText(inner)) await add(files, inner, await handle.getFile());
  }
}

const makeReader = (fill) => async () => {
  const files = {};
  await fill(files);
  return files;
};

addEventListener(
  'drop',
  (event) => {
    const entries = [...(event.dataTransfer?.items ?? [])].map((item) => item.webkitGetAsEntry?.()).filter(Boolean);
    const folder = entries.find((entry) => entry.isDirectory) ?? entries.find((entry) => entry.name.endsWith('.md'));
    // A folder that is dropped on the marks has a class's hand-ins, which the app reads.
    if (!folder || document.querySelector('.class-results')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    const path = folder.isFile ? 'lesson.md' : '';
    watch(
      folder.name.replace(/\.md$/, ''),
      makeReader((files) => walk(folder, path, files)),
    );
  },
  true,
);

async function choose() {
  // Browsers forbid the picker in a frame of another site.
  if ('showDirectoryPicker' in window && window === top) {
    const folder = await window.showDirectoryPicker();
    return watch(
      folder.name,
      makeReader((files) => readDirectory(folder, '', files)),
    );
  }
  const input = Object.assign(document.createElement('input'), { type: 'file', webkitdirectory: true });
  input.addEventListener('change', () => {
    const name = input.files[0]?.webkitRelativePath.split('/')[0] ?? 'lessons';
    const inner = (file) => file.webkitRelativePath.slice(name.length + 1);
    watch(
      name,
      makeReader(async (files) => {
        for (const file of input.files) if (isText(inner(file))) await add(files, inner(file), file);
      }),
      'a text has changed since; drop the folder on the page, and this browser reads it whenever you save',
    );
  });
  input.click();
}

addEventListener('click', (event) => {
  if (!event.target.closest?.('[data-open-folder]')) return;
  // Closing the picker is not an error.
  choose().catch((error) => {
    if (error.name !== 'AbortError') report({ name: 'lessons', error: error.message });
  });
});

// `raftarium open FOLDER` serves the folder's texts, and opens the page with this query.
if (location.search === '?folder') {
  const load = async () => {
    const response = await fetch(locate('folder.json'));
    if (!response.ok) throw new Error('this address has no folder; `raftarium open FOLDER` shows one');
    return response.json();
  };
  const read = async () => {
    const { texts, error } = await load();
    if (error) throw new Refusal({ error });
    return texts;
  };
  load().then(
    ({ name }) => watch(name, read),
    (error) => report({ name: 'lessons', error: error.message }),
  );
}
addEventListener('close-folder', () => {
  rescan = null;
});
