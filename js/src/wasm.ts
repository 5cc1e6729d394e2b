// Loads the WebAssembly that is inside this module. Compressing it before base64 saves a fifth of the download.

import init from 'raftarium:core';
import packed from 'raftarium:wasm';

let loaded: Promise<unknown> | undefined;

/** Compiles the core, once for all nodes. */
export function loadCore(): Promise<unknown> {
  return (loaded ??= unpack().then((bytes) => init({ module_or_path: bytes })));
}

async function unpack(): Promise<ArrayBuffer> {
  const text = atob(packed);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
}
