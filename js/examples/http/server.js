// One of four processes that keep a counter over HTTP. Any three of them suffice. A node's id is its port.
//
//   node server.js FOLDER PORT PORTS... [--init]
//
// Give --init to one of them, and only at the cluster's very first start:
//
//   node server.js data 5050 5050 5051 5052 5053 --init &
//   for port in 5051 5052 5053; do node server.js data $port 5050 5051 5052 5053 & done
//   curl --header 'Content-Type: application/json' --data 5 127.0.0.1:5051/add
//   curl 127.0.0.1:5052/count

import http from 'node:http';
import { json } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { fileAgent, Raft } from 'raftarium';

const { values, positionals } = parseArgs({ options: { init: { type: 'boolean' } }, allowPositionals: true });
const [folder, ...ports] = positionals;
const [id, ...cluster] = ports.map(Number);

let count = 0;
const raft = new Raft({
  cluster,
  persistAgent: fileAgent(folder),
  stateMachine: { apply: (n) => (count += n), snapshot: () => count, restore: (saved) => (count = saved) },
});

raft.subscribe('log', ({ message }) => console.log(`${id}: ${message}`));
raft.subscribe('send', ({ to, message }) => {
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(message) };
  // Raft repeats what is lost, so a failure needs no handling.
  fetch(`http://127.0.0.1:${to}/raft`, { ...request, signal: AbortSignal.timeout(1000) })
    .then((response) => response.arrayBuffer())
    .catch(() => {});
});

/** Returns the status and the body of the answer. */
async function answer(request) {
  const route = `${request.method} ${request.url}`;
  if (route === 'GET /leader') return [200, raft.getLeader()];
  if (route === 'GET /count') return raft.read({ signal: AbortSignal.timeout(5000) }).then(() => [200, count]);
  if (route !== 'POST /raft' && route !== 'POST /add') return [404, 'try GET /count, GET /leader or POST /add'];
  // A web page can't send this type to another origin.
  if (request.headers['content-type'] !== 'application/json') return [415, 'send Content-Type: application/json'];
  const body = await json(request).catch(() => undefined);
  if (route === 'POST /raft') return raft.receive(body) ? [400, 'the message is refused'] : [200, null];
  // Check a command before it is proposed. Once it is committed, every node must apply it.
  if (!Number.isSafeInteger(body)) return [400, 'send a whole number'];
  return [200, await raft.propose(body, { signal: AbortSignal.timeout(5000) })];
}

const { started } = await raft.dispatch('serviceStarted', { node: { id } });
if (!started) process.exit(1);
// It is refused if the cluster is stored, so the flag can't stay in a start script.
if (values.init) await raft.initialize();

http
  .createServer(async (request, response) => {
    const [status, body] = await answer(request).catch((error) => [503, `the outcome is unknown: ${error.message}`]);
    response.writeHead(status, { 'content-type': 'application/json' }).end(`${JSON.stringify(body)}\n`);
  })
  .listen(id, '127.0.0.1');
