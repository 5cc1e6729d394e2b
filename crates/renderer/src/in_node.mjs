// `node in_node.mjs lessons.wasm DIR OUT` runs the renderer as WebAssembly. `in_node.rs` describes its two imports.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

const [program, ...programArguments] = process.argv.slice(2);

const operations = {
  arguments: () => JSON.stringify(programArguments),
  list: (folder) => JSON.stringify(readdirSync(folder)),
  read: (file) => readFileSync(file),
  report: (why) => console.error(why),
  write(file, text) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  },
};

let reply;

function send(address, length) {
  const [operation, ...values] = JSON.parse(Buffer.from(instance.exports.memory.buffer, address, length).toString());
  try {
    reply = Buffer.from(operations[operation](...values) ?? '');
    return reply.length;
  } catch (error) {
    reply = Buffer.from(error.message);
    return -reply.length;
  }
}

const node = { send, reply_byte: (position) => reply[position] };
const { instance } = await WebAssembly.instantiate(readFileSync(program), { node });
process.exitCode = instance.exports.main();
