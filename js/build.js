// Makes the package's files from the sources and the compiled core. `cargo xtask npm` runs it.
//
//   node build.js CORE_FOLDER PACKAGE_FOLDER VERSION

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';

const [coreFolder, packageFolder, version] = process.argv.slice(2);
const here = path.dirname(fileURLToPath(import.meta.url));

/** The declarations that `index.d.ts` leads to. */
const DECLARATIONS = ['index', 'raft', 'types', 'error', 'agents/file', 'agents/indexed-db'];

/** Resolves the two modules that `src/core.d.ts` declares. */
const corePlugin = {
  name: 'core',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^raftarium:core$/ }, () => ({ path: path.resolve(coreFolder, 'core.js') }));
    onResolve({ filter: /^raftarium:wasm$/ }, () => ({ path: path.resolve(coreFolder, 'core_bg.wasm') }));
    onLoad({ filter: /\.wasm$/ }, (file) => ({
      contents: gzipSync(readFileSync(file.path), { level: 9 }),
      loader: 'base64',
    }));
  },
};

async function bundle() {
  const options = { bundle: true, minify: true, format: 'esm', target: 'es2022', write: false };
  const entryPoints = [path.join(here, 'src/index.ts')];
  const [{ text }] = (await build({ ...options, entryPoints, external: ['node:*'], plugins: [corePlugin] }))
    .outputFiles;
  // Minifying drops the comments that keep bundlers from following the file agent's import.
  const parts = text.split(/\bimport\((?=[\w$]+\))/);
  if (parts.length !== 2) throw new Error(`expected one dynamic import, found ${parts.length - 1}`);
  const code = parts.join('import(/* webpackIgnore: true */ /* @vite-ignore */ ');
  writeFileSync(path.join(packageFolder, 'raftarium.js'), `/*! Raftarium ${version}, MIT OR Apache-2.0 */\n${code}`);
}

function declare() {
  const all = path.join(coreFolder, 'types');
  const tsc = path.join(here, 'node_modules/typescript/bin/tsc');
  const flags = ['--noEmit', 'false', '--declaration', '--emitDeclarationOnly', '--outDir', all];
  execFileSync(process.execPath, [tsc, '--project', here, ...flags], { stdio: 'inherit' });
  mkdirSync(path.join(packageFolder, 'types/agents'), { recursive: true });
  for (const name of DECLARATIONS) {
    copyFileSync(path.join(all, `${name}.d.ts`), path.join(packageFolder, `types/${name}.d.ts`));
  }
}

function describe() {
  const manifest = {
    name: 'raftarium',
    version,
    description: 'Raft for Node and browsers: a replicated state machine with your own transport and storage',
    keywords: ['raft', 'consensus', 'replication', 'leader-election', 'webassembly'],
    license: 'MIT OR Apache-2.0',
    type: 'module',
    main: './raftarium.js',
    types: './types/index.d.ts',
    exports: {
      '.': { types: './types/index.d.ts', default: './raftarium.js' },
      './package.json': './package.json',
    },
    sideEffects: false,
    engines: { node: '>=18' },
  };
  writeFileSync(path.join(packageFolder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  copyFileSync(path.join(here, '../docs/library.md'), path.join(packageFolder, 'README.md'));
  for (const name of ['LICENSE-APACHE', 'LICENSE-MIT']) {
    copyFileSync(path.join(here, '..', name), path.join(packageFolder, name));
  }
}

mkdirSync(packageFolder, { recursive: true });
await bundle();
declare();
describe();
