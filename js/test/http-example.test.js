// Four real processes of examples/http, on 127.0.0.1.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { newFolder, PATIENT, project } from './support/tools.js';

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => net.createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** Returns a server's answer, or `undefined` if it has none. */
async function ask(port, route, body) {
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
  const answer = fetch(`http://127.0.0.1:${port}/${route}`, body ? post : {});
  return answer
    .then((response) => response.json())
    .then(
      (value) => (Number.isInteger(value) ? value : undefined),
      () => undefined,
    );
}

test('the counter survives killing the leader, and then all processes', PATIENT, async (context) => {
  const [ports, folder, children] = [await freePorts(4), newFolder(), new Map()];
  const start = (port, ...flags) => {
    const words = [path.join(project, 'examples/http/server.js'), folder, port, ...ports, ...flags];
    children.set(port, spawn(process.execPath, words, { stdio: ['ignore', 'ignore', 'inherit'] }));
  };
  const kill = (port) => children.get(port).kill('SIGKILL') && once(children.get(port), 'exit');
  context.after(() => children.forEach((child) => child.kill('SIGKILL')));

  async function insist(port, route) {
    for (let answer; ; await sleep(50, undefined, { signal: context.signal })) {
      if ((answer = await ask(port, route)) !== undefined) return answer;
    }
  }
  // On a slow machine a command may time out, and be applied later. So each one adds another bit.
  let [bit, confirmed, tried] = [1, 0, 0];
  async function add(port) {
    await insist(port, 'count');
    const own = (bit *= 2);
    tried |= own;
    if ((await ask(port, 'add', String(own))) === undefined) return add(port);
    confirmed |= own;
  }
  async function check(port) {
    const count = await insist(port, 'count');
    assert.deepEqual([count & confirmed, count & ~tried], [confirmed, 0]);
  }

  start(ports[0], '--init');
  for (const port of ports.slice(1)) start(port);
  for (const port of ports) await add(port);
  const leader = await insist(ports[0], 'leader');
  await kill(leader);
  for (const port of ports.filter((port) => port !== leader)) await add(port);
  start(leader);
  await check(leader);
  await Promise.all(ports.map(kill));
  for (const port of ports) start(port);
  for (const port of ports) await check(port);
});
