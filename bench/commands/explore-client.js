// @ts-check
/** Starts `dscheck explore`, and takes one step after another as its page does: node explore-client.js DIRECTORY SPEC STEPS. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { commandIn } from "./package.js";

const [tree, spec, steps] = process.argv.slice(2);
const words = [commandIn(tree), "explore", spec, "--set", `steps=${steps}`];
const server = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
const ended = once(server, "exit");

/** @param {string} url */
async function get(url) {
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new Error(`${url} answered with ${response.status}: ${text}`);
  return text;
}

/** @param {string} url */
async function stepThrough(url) {
  await get(url);
  let answer = "";
  for (let step = 1; step <= Number(steps); step++)
    answer = await get(`${url}api/state?from=${step}&path=0${".0".repeat(step)}`);
  console.log(answer);
}

try {
  for await (const line of createInterface(server.stdout)) {
    const url = /http:\S+/.exec(line);
    if (url === null) continue;
    await stepThrough(url[0]);
    break;
  }
} finally {
  server.kill("SIGINT");
  await ended;
}
