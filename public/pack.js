// Packs the page into one HTML file, which one-file.js starts. It loads only when a file is saved.
//
// The file is the page's index.html without anything that asks a server, and with three additions:
//
//   STARTER      the only script that the policy allows; it runs the loader
//   #contents    JSON: the loader, the file's id, the address on which it opens, and the path and size of each packed file
//   #packed      those files one after another, as one gzip stream in base64
//
// For a learning platform, it puts that file into a ZIP.
import { download, isKept } from './start.js';

const STARTER =
  "import(URL.createObjectURL(new Blob([JSON.parse(document.getElementById('contents').text).loader], { type: 'text/javascript' })))";
// The hash is a constant, because a site without HTTPS has no `crypto.subtle`. A file with a wrong one doesn't start.
const STARTER_HASH = 'sha256-1Q7V5iRoaXiYnmK3Au1/ycgL+psGX7UDG/YgdMpWwEc=';
const POLICY = [
  "default-src 'none'",
  `script-src '${STARTER_HASH}' blob: 'wasm-unsafe-eval'`,
  'style-src blob:',
  'font-src blob:',
  'img-src blob: data:',
  'connect-src blob: data:',
  'worker-src data:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

// The build's lists of its files. The lessons' list also has the plain pages, which stay on the site.
const COPIED_FILES = 'copied-files.txt';
const LESSON_FILES = 'lessons/files.txt';
const LESSON_DATA = /\.(json|md|txt)$/;

const SCRIPT = /<script\b[^>]*>.*?<\/script>/gs;
const LINK = /<link\b[^>]*>/g;
const NEEDED_LINK = /\brel="(stylesheet|icon)"/;
// The attributes of the boot script that name the app's files.
const APP_FILES = / data-(?:js|wasm|rest|style)="([^"]+)"/g;
// The site's policy, and the paragraphs that speak of a server or lead to the plain pages.
const ONLY_ON_SITE = /<meta http-equiv=[^>]*>|<p class="late">.*?<\/p>|<p><a href="lessons\/.*?<\/p>/g;

// A browser would queue further requests, and `download` would take that for a network that hangs.
const MAX_REQUESTS = 6;
const MAX_ATTEMPTS = 3;
// The rest of the time goes into compressing.
const SHARE_OF_READING = 0.85;
// Browsers compress on the page's own thread, so the page gets a turn after each piece of this size.
const PIECE_BYTES = 256 << 10;
// The folder with the scripts of a learning platform's ZIP.
const PACKAGE_FOLDER = 'scorm/';

const decode = (bytes) => new TextDecoder().decode(bytes);
const encode = (text) => new TextEncoder().encode(text);
const readLines = (bytes) => decode(bytes).split(/\r?\n/).filter(Boolean);
const listNeededLinks = (html) => html.match(LINK).filter((link) => NEEDED_LINK.test(link));

// A source is what a file is made from:
//
//   name        tells its files from those of other sources
//   read(path)  returns the bytes of one of its files
//   paths       lists its files; a site has no such list, and its build says what they are
function findSource() {
  const { oneFile } = globalThis;
  if (oneFile) return { name: oneFile.id, read: (path) => oneFile.files.get(path), paths: [...oneFile.files.keys()] };
  return { name: new URL('./', location.href).href, read: downloadBytes };
}

// Fails with an error that has the `path`, so that the app can name the file.
async function downloadBytes(path) {
  const isPage = path === 'index.html';
  // The offline copy has the page under its folder's address, which some hosts don't answer.
  const address = isPage ? (isKept() ? './' : location.href.split(/[?#]/)[0]) : path;
  const read = async (response) => response.ok && new Uint8Array(await response.arrayBuffer());
  const bytes = await download(address, { read, attempts: MAX_ATTEMPTS, cache: 'no-cache' }).catch(console.warn);
  // A hotspot's login page answers for every file, and some hosts answer with the app for a missing one.
  const isRight = (it) => (isPage ? decode(it).includes('data-wasm=') : !isOtherPage(path, it));
  if (!bytes || !isRight(bytes)) throw Object.assign(new Error(`${path} can't be loaded`), { path });
  return bytes;
}

const isOtherPage = (path, bytes) =>
  !path.endsWith('.html') && /^\s*<(!doctype )?html/i.test(decode(bytes.slice(0, 64)));

// Returns the paths of the files that go into a plain file.
export async function listFiles(source = findSource()) {
  if (source.paths) return source.paths;
  const [page, copied, lessons] = await Promise.all(['index.html', COPIED_FILES, LESSON_FILES].map(source.read));
  const html = decode(page);
  const named = [
    ...[...html.matchAll(APP_FILES)].flatMap(([, paths]) => paths.split(' ')),
    ...listNeededLinks(html).map((link) => link.match(/ href="([^"]+)"/)[1]),
  ];
  const lessonPaths = readLines(lessons).map((line) => `lessons/${line.slice(0, line.lastIndexOf(' '))}`);
  const paths = ['index.html', ...named, ...readLines(copied), ...lessonPaths.filter((path) => LESSON_DATA.test(path))];
  return [...new Set(paths.map((path) => path.replace(/^\.\//, '')))];
}

// Returns a WebAssembly module without the names of its functions, which are most of a development build.
function withoutCustomSections(module) {
  const HEADER_BYTES = 8;
  const kept = new Uint8Array(module.length);
  kept.set(module.subarray(0, HEADER_BYTES));
  let length = HEADER_BYTES;
  // A section is its id, its size in LEB128, and its content. The id of a custom one is 0.
  for (let start = HEADER_BYTES, end; start < module.length; start = end) {
    const after = module.subarray(start + 1);
    const digits = after.subarray(0, after.findIndex((byte) => byte < 0x80) + 1);
    end = start + 1 + digits.length + digits.reduceRight((size, digit) => size * 128 + (digit & 0x7f), 0);
    if (module[start] === 0) continue;
    kept.set(module.subarray(start, end), length);
    length += end - start;
  }
  return kept.subarray(0, length);
}

// Returns the source's files with the changes made, as a map from path to bytes.
async function gatherFiles(source, changes, onProgress) {
  const unchanged = (await listFiles(source)).filter((path) => !Object.hasOwn(changes, path));
  const files = new Map();
  const waiting = [...unchanged];
  const readWaiting = async () => {
    try {
      while (waiting.length > 0) {
        const path = waiting.shift();
        const bytes = await source.read(path);
        files.set(path, path.endsWith('.wasm') ? withoutCustomSections(bytes) : bytes);
        onProgress((SHARE_OF_READING * files.size) / unchanged.length);
      }
    } finally {
      // After a failure, the others stop too.
      waiting.length = 0;
    }
  };
  // All of them must have ended, or progress would be reported after the failure.
  const outcomes = await Promise.allSettled(Array.from({ length: MAX_REQUESTS }, readWaiting));
  for (const { reason } of outcomes) if (reason) throw reason;
  for (const [path, text] of Object.entries(changes)) if (text !== null) files.set(path, encode(text));
  // Sorting puts similar files side by side, and makes the result the same each time.
  return new Map([...files].sort(([one], [other]) => (one < other ? -1 : 1)));
}

// Returns the FNV-1a hash of a text.
function digest(text) {
  const sum = encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
  return (sum >>> 0).toString(16).padStart(8, '0');
}

function toBase64(bytes) {
  if (bytes.toBase64) return bytes.toBase64();
  // The number of arguments in one call is limited.
  const CHUNK_BYTES = 8192;
  let text = '';
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES)
    text += String.fromCharCode(...bytes.subarray(start, start + CHUNK_BYTES));
  return btoa(text);
}

// Returns one gzip stream of several arrays of bytes.
async function compress(parts) {
  const whole = new Blob(parts);
  let done = 0;
  const pull = async (stream) => {
    if (done >= whole.size) return stream.close();
    // Reading a blob ends in a task of its own. Unlike a timer, that doesn't wait longer in a hidden tab.
    stream.enqueue(new Uint8Array(await whole.slice(done, (done += PIECE_BYTES)).arrayBuffer()));
  };
  const packed = new ReadableStream({ pull }, { highWaterMark: 0 }).pipeThrough(new CompressionStream('gzip'));
  return new Uint8Array(await new Response(packed).arrayBuffer());
}

// Returns the bytes of some numbers, each in this many bytes, with the lowest first.
const toBytes = (size, ...numbers) =>
  numbers.flatMap((it) => Array.from({ length: size }, (_, at) => (it >>> (8 * at)) & 0xff));

// Returns a ZIP of pairs of a name and bytes. The sections are those of PKWARE's APPNOTE.TXT.
async function writeArchive(files) {
  const VERSION = 20;
  const DEFLATE = 8;
  const JANUARY_1_2000 = 0x2821;
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const [path, bytes] of files) {
    // Gzip has what a ZIP needs: a header of ten bytes, the deflated bytes, their CRC-32, and their size (RFC 1952).
    const gzip = await compress([bytes]);
    const data = gzip.subarray(10, -8);
    const name = encode(path);
    // The fields that both of a file's headers have. It has no flags, no time of day and no extra field.
    const fields = [
      ...toBytes(2, VERSION, 0, DEFLATE, 0, JANUARY_1_2000),
      ...gzip.subarray(-8, -4),
      ...toBytes(4, data.length, bytes.length),
      ...toBytes(2, name.length, 0),
    ];
    // §4.3.7
    const header = Uint8Array.of(...toBytes(4, 0x04034b50), ...fields, ...name);
    entries.push(header, data);
    // §4.3.12, without a comment or attributes.
    directory.push(...toBytes(4, 0x02014b50), ...toBytes(2, VERSION), ...fields);
    directory.push(...toBytes(2, 0, 0, 0), ...toBytes(4, 0, offset), ...name);
    offset += header.length + data.length;
  }
  // §4.3.16
  const counts = toBytes(2, 0, 0, files.length, files.length);
  const end = [...toBytes(4, 0x06054b50), ...counts, ...toBytes(4, directory.length, offset), ...toBytes(2, 0)];
  return new Uint8Array(await new Blob([...entries, Uint8Array.of(...directory, ...end)]).arrayBuffer());
}

// Returns a learning platform's ZIP, with the app's texts, the scripts among the page's files, and the one file.
function writePackage(texts, files, page) {
  const scripts = [...files].filter(([path]) => path.startsWith(PACKAGE_FOLDER));
  return writeArchive([
    ...Object.entries(texts).map(([name, text]) => [name, encode(text)]),
    ...scripts.map(([path, bytes]) => [path.slice(PACKAGE_FOLDER.length), bytes]),
    ['raftarium.html', page],
  ]);
}

// Whatever a user has written comes into the markup only here: as an escaped title, and as JSON without any `<`.
function writeHtml(html, title, contents, packed) {
  const appFiles = [...html.matchAll(APP_FILES)].map(([attribute]) => attribute).join('');
  const [head, body] = html
    .replace(SCRIPT, '')
    .replace(ONLY_ON_SITE, '')
    .replace(LINK, (link) => (NEEDED_LINK.test(link) ? link.replace(' href=', ' data-href=') : ''))
    .replace('<meta charset="utf-8">', `$&<meta http-equiv="Content-Security-Policy" content="${POLICY}">`)
    .replace('<div id="app">', '<div id="app" hidden>')
    .replace(/<title>.*?<\/title>|<\/body>.*/gs, '')
    .replace(/\n\s*\n/g, '\n')
    .split('</head>');
  return `${head}<title>${title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</title>
<script type="text/plain"${appFiles}></script>
<script type="application/json" id="contents">${JSON.stringify(contents).replaceAll('<', '\\u003c')}</script>
<script type="module">${STARTER}</script>
</head>${body}<script type="application/gzip" id="packed">${packed}</script>
</body>
</html>
`;
}

// Returns the bytes of a file. `Contents` in crates/page/src/features/one_file.rs describes the first argument.
// `onProgress` gets the share of the work that is done, from 0 to 1.
export async function pack(
  { title, address = '', files: changes = {}, package: texts = {} },
  onProgress = () => {},
  source = findSource(),
) {
  const files = await gatherFiles(source, changes, onProgress);
  const contents = {
    // The app's version doesn't count, so that the same file from a later release finds the work that was done in this one.
    id: digest(JSON.stringify([source.name, title ?? '', address, changes])),
    address,
    sizes: [...files].map(([path, bytes]) => [path, bytes.length]),
    loader: decode(files.get('one-file.js')),
  };
  const packed = toBase64(await compress([...files.values()]));
  const page = encode(writeHtml(decode(files.get('index.html')), title || 'Raftarium', contents, packed));
  return Object.keys(texts).length > 0 ? writePackage(texts, files, page) : page;
}
