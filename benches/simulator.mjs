// Times the simulator in WebAssembly under node, alone and with its judge: `node simulator.mjs FILE.wasm EVENTS`.
// The least CPU time of five rounds counts.
import { readFileSync } from "node:fs";

const [file, events] = [process.argv[2], Number(process.argv[3])];
const { instance } = await WebAssembly.instantiate(readFileSync(file), {});

/// Returns thousands of events a second.
function rate(load, judged) {
  const before = process.cpuUsage();
  instance.exports.simulate(load, judged, events);
  const { user, system } = process.cpuUsage(before);
  return (events * 1000) / (user + system);
}

console.log("Thousands of events a second.\n\n| load | alone | judged |\n|---|--:|--:|");
for (const [load, name] of ["quiet", "busy", "busy with faults"].entries()) {
  let [alone, judged] = [0, 0];
  for (let round = 0; round < 5; round++) {
    alone = Math.max(alone, rate(load, 0));
    judged = Math.max(judged, rate(load, 1));
  }
  console.log(`| ${name} | ${alone.toFixed(0)} | ${judged.toFixed(0)} |`);
}
