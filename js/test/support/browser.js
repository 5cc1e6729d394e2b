// Chromium, and a web server on 127.0.0.1 for the project's files.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import http from 'node:http';
import path from 'node:path';
import { project, requireTool } from './tools.js';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript' };

/** Returns the browser that `CHROME` names, or one on the path, or else lets Playwright look for Chrome. */
function findBrowser() {
  const folders = process.env.PATH.split(path.delimiter);
  const paths = folders.flatMap((folder) => ['chromium', 'chromium-browser'].map((name) => path.join(folder, name)));
  const executablePath = process.env.CHROME ?? paths.find((file) => existsSync(file));
  return executablePath ? { executablePath } : { channel: 'chrome' };
}

async function serveFile(request, response) {
  const file = path.join(project, new URL(request.url, 'http://127.0.0.1').pathname);
  const body = await readFile(file).catch(() => undefined);
  response.writeHead(body ? 200 : 404, { 'content-type': TYPES[path.extname(file)] ?? 'text/plain' }).end(body);
}

/** Starts both until the test ends. Returns a function that opens a file in a new tab. */
export async function startBrowser(context) {
  const server = http.createServer(serveFile).listen(0, '127.0.0.1');
  context.after(() => {
    server.close();
    server.closeAllConnections();
  });
  await once(server, 'listening');
  const args = ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--no-proxy-server'];
  const browser = await requireTool('playwright-core').chromium.launch({ ...findBrowser(), args, timeout: 0 });
  context.after(() => browser.close());
  const tabs = await browser.newContext();
  tabs.setDefaultTimeout(0);
  return async (file) => {
    const tab = await tabs.newPage();
    tab.on('pageerror', (error) => context.diagnostic(`${file}: ${error}`));
    await tab.goto(`http://127.0.0.1:${server.address().port}/${file}`);
    return tab;
  };
}
