// The packed file itself: its size, its manifest and its types.

import assert from 'node:assert/strict';
import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { test } from 'node:test';
import { compileFunction } from 'node:vm';
import { gzipSync } from 'node:zlib';
import { newFolder, project, requireTool } from '../support/tools.js';

const installed = path.join(project, 'node_modules/raftarium');

test('it is one module of at most 118 kB with gzip, and its copy for CommonJS, without dependencies', (context) => {
  assert.deepEqual(
    readdirSync(installed).filter((name) => /\.(.?js|wasm)$/.test(name)),
    ['raftarium.cjs', 'raftarium.js'],
  );
  assert.deepEqual(
    readdirSync(path.dirname(installed)).filter((name) => !name.startsWith('.')),
    ['raftarium'],
  );
  const size = gzipSync(readFileSync(path.join(installed, 'raftarium.js'))).length;
  context.diagnostic(`${size} bytes with gzip`);
  assert(size <= 118_000);
});

test('it runs as CommonJS where, as in Jest, there is no import()', async () => {
  const file = path.join(installed, 'raftarium.cjs');
  const module = { exports: {}, require: createRequire(file) };
  compileFunction(readFileSync(file, 'utf8'), ['module'])(module);
  const raft = new module.exports.Raft({ cluster: ['a'], persistAgent: module.exports.fileAgent(newFolder()) });
  await raft.dispatch('serviceStarted', { node: { id: 'a' } });
  await raft.initialize();
  assert.equal(await raft.propose(1).then(raft.read).finally(raft.destroy), 1);
  assert.equal(typeof createRequire(import.meta.url)('raftarium').Raft, 'function');
});

test('its types check a program strictly, as an ES module and as CommonJS', () => {
  const ts = requireTool('typescript');
  const options = { strict: true, noEmit: true, types: [], target: ts.ScriptTarget.ES2022, skipDefaultLibCheck: true };
  const files = ['usage.ts', 'usage.cts'].map((name) => path.join(project, 'test/projects/app', name));
  copyFileSync(...files);
  const program = ts.createProgram(files, { ...options, module: ts.ModuleKind.Node16 });
  const problems = ts.getPreEmitDiagnostics(program);
  assert.deepEqual(
    problems.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n')),
    [],
  );
});
