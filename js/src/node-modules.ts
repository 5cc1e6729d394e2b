// Loads modules of Node.js by names that bundlers can't see, so that they neither warn nor look for a substitute.

/** `build.js` defines it: the module's own `module` in CommonJS, where Jest has no `import()`, and else `undefined`. */
declare const COMMON_JS: { require(name: string): unknown } | undefined;

type Modules = {
  crypto: typeof import('node:crypto');
  fs: typeof import('node:fs');
  'fs/promises': typeof import('node:fs/promises');
  net: typeof import('node:net');
  path: typeof import('node:path');
  'timers/promises': typeof import('node:timers/promises');
};

const modules = new Map<string, unknown>();

export async function loadModule<Name extends keyof Modules>(name: Name): Promise<Modules[Name]> {
  if (!modules.has(name)) modules.set(name, load(`node:${name}`));
  return modules.get(name) as Modules[Name];
}

function load(name: string): unknown {
  return COMMON_JS ? COMMON_JS.require(name) : import(/* webpackIgnore: true */ /* @vite-ignore */ name);
}
