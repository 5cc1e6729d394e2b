// Makes the inputs of the benchmark. docs/formats.md describes result codes and hand-ins.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { zipSync } from 'fflate';

const HOMEWORK = ['outlive-two', 'unknown-but-happened', 'make-logs-differ', 'break-the-restriction'];
const SPECIMENS = readFileSync(new URL('../../tests/specimens/codes.txt', import.meta.url), 'utf8');
// The bytes of a solution for each challenge.
const SOLUTIONS = new Map(
  [...SPECIMENS.matchAll(/^([a-z0-9-]+)\.(AQ?\S+)$/gm)].map(([, name, letters]) => [
    name,
    Buffer.from(letters, 'base64url'),
  ]),
);

const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const makeNoise = (seed, outputLength) => createHash('shake128', { outputLength }).update(`${seed}`).digest();
const toLeb128 = (number) => (number < 128 ? [number] : [128 | (number % 128), ...toLeb128(number >> 7)]);
const withLength = (bytes) => join(toLeb128(Buffer.byteLength(bytes)), bytes);
const repeat = (count, make) => Array.from({ length: count }, (_, nth) => make(nth));

function checksum(...parts) {
  const bytes = join(...parts.flatMap((part) => [part, [0]]));
  const sum = bytes.reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
  return [24, 16, 8, 0].map((shift) => (sum >>> shift) & 0xff);
}

// Returns the bytes of a challenge's solution after `change` has rewritten its text.
function changeCode(name, change) {
  const head = SOLUTIONS.get(name).subarray(0, 5);
  const text = change(SOLUTIONS.get(name).subarray(9).toString());
  return join(head, checksum(name, head, text), text);
}

function writeHandIn(student, names, change) {
  const head = join([1], makeNoise(student, 8), withLength(student));
  const items = names.flatMap((name) => [withLength(name), withLength(changeCode(name, change))]);
  const content = join(head, checksum(head), deflateRawSync(join([names.length], ...items)));
  const bits = [...join(checksum(content), content)].map((byte) => byte.toString(2).padStart(8, '0')).join('');
  const letters = bits.replace(
    /.{1,5}/g,
    (five) => 'abcdefghijklmnopqrstuvwxyz234567'[parseInt(five.padEnd(5, '0'), 2)],
  );
  return `raftwork0x${letters}${letters.slice(0, 4)}x0raftend\n`;
}

// Returns a ZIP as Moodle makes it. Each student has four codes of their own, and every fourth a picture of 400 kB.
export function makeClass(students) {
  const files = {};
  for (let nth = 0; nth < students; nth++) {
    const name = makeNoise(nth, 14).reduce(
      (name, byte, at) => name + (at === 6 ? ' ' : String.fromCharCode(97 + (byte % 26))),
      '',
    );
    const folder = `${name}_${1000 + nth}_assignsubmission_file`;
    const endLater = (text) => text.replace(/(\d+)\/\d+$/, (_, micros) => `${Number(micros) + nth + 1}/0`);
    files[`${folder}/hand-in.txt`] = join(writeHandIn(name, HOMEWORK, endLater));
    files[`${folder}/answer.txt`] = join('The new leader lacks the entry that S1 and S2 have stored. '.repeat(15));
    if (nth % 4 === 0) files[`${folder}/screen.png`] = join([0x89], 'PNG\r\n\x1a\n\x01', makeNoise(nth, 400_000));
  }
  return zipSync(files, { level: 1 });
}

// Returns a hand-in whose solutions each go on for this many seconds, while three clocks run ten times as fast.
export function forgeHandIn(challenges, seconds) {
  const faults = repeat(3, (nth) => `${nth ? 0 : 1}/${nth} clock S${nth + 1} 1000%\n`).join('');
  const names = [...new Set(['elect-s3', ...SOLUTIONS.keys()])].slice(0, challenges);
  return writeHandIn('Eve', names, (text) =>
    text.replace(/(\d+)\/\d+$/, (_, micros) => `${Number(micros) + 1}${faults.slice(1)}${seconds * 1e6}/0`),
  );
}

// Returns a ZIP of 600 MiB of zeros, which is beyond the limit.
export function makeExcess() {
  const zeros = new Uint8Array(15 << 20);
  return zipSync(Object.fromEntries(repeat(40, (nth) => [`${nth}/a.txt`, zeros])), { level: 1 });
}

// Returns a demo with five writes before each caption.
export function writeDemo(captions) {
  const writeStop = (stop) => {
    const writes = repeat(5, (nth) => `SET k${nth} ${stop}\nrun 60ms\n`).join('');
    return `${writes}note "S1 has sent k4 = ${stop} to S2, and its commitIndex grows."\n`;
  };
  return `cluster 5\nrun until leader S1\n${repeat(captions, writeStop).join('')}`;
}

// Returns pairs of a rule's name and a wrong or right version. With `isLong`, each is padded to nearly the limit of 200 parts.
export function listRules(isLong) {
  const versions = [
    ['win', 'votes', '3 * votes > servers + 1'],
    ['count', 'term', 'voteGranted && term + 1 >= currentTerm && !alreadyCounted'],
    ['vote', 'term', 'term == currentTerm && votedFor == null && lastLogIndex + lastLogTerm >= len(log)'],
    ['accept', 'term', 'term >= currentTerm && prevLogIndex <= len(log) && log[prevLogIndex].term >= prevLogTerm'],
    ['delete', 'N', 'newTerm != null && (log[N].term != newTerm || N > 40)'],
    ['follow', 'N', 'N <= leaderCommit && N <= prevLogIndex + len(entries)'],
    ['commit', 'N', 'copies > servers / 2 && (log[N].term == currentTerm || copies == servers)'],
  ];
  const pad = (name) => repeat(isLong ? 20 : 0, (nth) => `${name} * ${nth + 2} + ${name} >= 0 && `).join('');
  return versions.map(([rule, name, text]) => [rule, pad(name) + text]);
}
