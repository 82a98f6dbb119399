/** Calls check() for each `[spec, options]` on standard input, and prints a line for each. It never calls process.exit(). */
import { spawnSync } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { readFileSync } from "node:fs";
import { check } from "../../../dist/index.js";

let threadCount = 0;
let retiredCount = 0;
process.on("worker", (worker) => {
  threadCount++;
  worker.on("message", ({ condition }) => {
    if (condition === "retired") retiredCount++;
  });
});
const children = [];
subscribe("child_process", (started) => children.push(started.process));

function memoryOf(pid) {
  const status = process.platform === "linux" ? readFileSync(`/proc/${pid}/status`, "utf8") : "";
  const mebibytes = (name) => Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)?.[1] ?? 0) / 1024;
  return { residentMiB: mebibytes("VmRSS"), reservedMiB: mebibytes("VmData") };
}

for (const [spec, { environment, ...options } = {}] of JSON.parse(readFileSync(0, "utf8"))) {
  Object.assign(process.env, environment);
  const { time, memory, ...report } = await check(spec, { workers: 1, ...options }).catch(({ message }) => ({
    thrown: message,
  }));
  const searching = children.filter(({ spawnargs }) => spawnargs.at(-1).endsWith("process-main.js"));
  const idle = searching.find(({ killed }) => !killed);
  const startCount = threadCount + searching.length;
  console.log(JSON.stringify({ report, startCount, retiredCount, ...memoryOf(idle?.pid ?? "self") }));
}

const { error } = spawnSync(process.execPath, ["--version"]);
if (error !== undefined) throw error;
// This timer keeps nothing alive, and is due before an idle thread or process ends by itself.
setTimeout(() => {
  throw new Error("something keeps the process alive");
}, 5000).unref();
