// The packed file itself: its size, its manifest and its types.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { project, requireTool } from '../support/tools.js';

const installed = path.join(project, 'node_modules/raftarium');

test('it is one module of at most 100 kB with gzip, without dependencies', (context) => {
  assert.deepEqual(
    readdirSync(installed).filter((name) => /\.(.?js|wasm)$/.test(name)),
    ['raftarium.js'],
  );
  assert.deepEqual(
    readdirSync(path.dirname(installed)).filter((name) => !name.startsWith('.')),
    ['raftarium'],
  );
  const size = gzipSync(readFileSync(path.join(installed, 'raftarium.js'))).length;
  context.diagnostic(`${size} bytes with gzip`);
  assert(size <= 100_000);
});

test('its types check a program strictly', () => {
  const ts = requireTool('typescript');
  const options = { strict: true, noEmit: true, types: [], target: ts.ScriptTarget.ES2022, skipDefaultLibCheck: true };
  const program = ts.createProgram([path.join(project, 'test/projects/app/usage.ts')], {
    ...options,
    module: ts.ModuleKind.NodeNext,
  });
  const problems = ts.getPreEmitDiagnostics(program);
  assert.deepEqual(
    problems.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n')),
    [],
  );
});
