// Times a set or hash that keeps growing, in WebAssembly under node: `node growth.mjs FILE.wasm ADDITIONS`.
// Compares a tenth of the additions with all of them, in turn. The least CPU time of three rounds counts.
import { readFileSync } from "node:fs";

const [file, additions] = [process.argv[2], Number(process.argv[3] ?? 20000)];
const module = await WebAssembly.compile(readFileSync(file));

async function milliseconds(command, count) {
  const { exports } = await WebAssembly.instantiate(module, {});
  const before = process.cpuUsage();
  exports.grow(command, count);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

console.log(`| command | ${additions / 10} additions, ms | ${additions}, ms | ratio |\n|---|--:|--:|--:|`);
for (const [command, name] of ["SSET", "HSET", "MULTI"].entries()) {
  let [few, many] = [Infinity, Infinity];
  for (let round = 0; round < 3; round++) {
    few = Math.min(few, await milliseconds(command, additions / 10));
    many = Math.min(many, await milliseconds(command, additions));
  }
  console.log(`| \`${name}\` | ${few.toFixed(0)} | ${many.toFixed(0)} | ${(many / few).toFixed(1)} |`);
}
