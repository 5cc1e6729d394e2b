// Makes the package's files from the sources and the compiled core. `cargo xtask npm` runs it.
//
//   node build.js CORE_FOLDER PACKAGE_FOLDER VERSION

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipAsync } from '@gfx/zopfli';
import { build } from 'esbuild';

const [coreFolder, packageFolder, version] = process.argv.slice(2);
const here = import.meta.dirname;

/** The declarations that `index.d.ts` leads to. */
const DECLARATIONS = ['index', 'raft', 'types', 'error', 'agents/file', 'agents/indexed-db'];

/** Resolves the two modules that `src/core.d.ts` declares. */
const corePlugin = {
  name: 'core',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^raftarium:core$/ }, () => ({ path: path.resolve(coreFolder, 'core.js') }));
    onResolve({ filter: /^raftarium:wasm$/ }, () => ({ path: path.resolve(coreFolder, 'core_bg.wasm') }));
    onLoad({ filter: /\.wasm$/ }, async (file) => ({
      contents: await gzipAsync(readFileSync(file.path), {}),
      loader: 'base64',
    }));
  },
};

async function compile(format) {
  const options = { bundle: true, minify: true, format, target: 'es2022', write: false, plugins: [corePlugin] };
  const entryPoints = [path.join(here, 'src/index.ts')];
  return (await build({ ...options, entryPoints })).outputFiles[0].text;
}

async function bundle() {
  const banner = `/*! Raftarium ${version}, MIT OR Apache-2.0. Includes devalue, MIT: see LICENSE-devalue */\n`;
  writeFileSync(path.join(packageFolder, 'raftarium.js'), banner + (await compile('esm')));
  writeFileSync(path.join(packageFolder, 'raftarium.cjs'), banner + (await compile('cjs')));
}

function declare() {
  const all = path.join(coreFolder, 'types');
  const tsc = path.join(here, 'node_modules/typescript/bin/tsc');
  const flags = ['--noEmit', 'false', '--declaration', '--emitDeclarationOnly', '--outDir', all];
  execFileSync(process.execPath, [tsc, '--project', here, ...flags], { stdio: 'inherit' });
  for (const folder of ['types', 'types/commonjs'].map((name) => path.join(packageFolder, name))) {
    mkdirSync(path.join(folder, 'agents'), { recursive: true });
    for (const name of DECLARATIONS) copyFileSync(path.join(all, `${name}.d.ts`), path.join(folder, `${name}.d.ts`));
  }
  // TypeScript takes a declaration's kind of module from the nearest manifest.
  writeFileSync(path.join(packageFolder, 'types/commonjs/package.json'), '{ "type": "commonjs" }\n');
}

function describe() {
  const manifest = {
    name: 'raftarium',
    version,
    description: 'Raft for Node and browsers: a replicated state machine with your own transport and storage',
    keywords: ['raft', 'consensus', 'replication', 'leader-election', 'webassembly'],
    license: 'MIT OR Apache-2.0',
    type: 'module',
    main: './raftarium.cjs',
    module: './raftarium.js',
    types: './types/index.d.ts',
    exports: {
      '.': {
        // Bundlers, and versions of Node.js that can require an ES module, keep to one copy.
        require: {
          types: './types/commonjs/index.d.ts',
          module: './raftarium.js',
          'module-sync': './raftarium.js',
          default: './raftarium.cjs',
        },
        types: './types/index.d.ts',
        default: './raftarium.js',
      },
      './package.json': './package.json',
    },
    sideEffects: false,
    engines: { node: '>=26' },
  };
  writeFileSync(path.join(packageFolder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  writeFileSync(path.join(packageFolder, 'README.md'), joinManual());
  for (const name of ['LICENSE-APACHE', 'LICENSE-MIT']) {
    copyFileSync(path.join(here, '..', name), path.join(packageFolder, name));
  }
  copyFileSync(path.join(here, 'node_modules/devalue/LICENSE'), path.join(packageFolder, 'LICENSE-devalue'));
}

/** Returns the library's pages of the manual as one text, with the links between them kept inside that text. */
function joinManual() {
  const names = ['library', 'library-operations'];
  const pages = names.map((name) => readFileSync(path.join(here, `../docs/${name}.md`), 'utf8'));
  return pages.join('\n').replace(/\]\(library[a-z-]*\.md#/g, '](#');
}

mkdirSync(packageFolder, { recursive: true });
await bundle();
declare();
describe();
