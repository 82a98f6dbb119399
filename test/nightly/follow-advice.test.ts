/** From the plain command, the first advice leads to a trace or a verdict. Each search has one worker. */
// Resumes at any test.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterAll, expect, test } from "vitest";
import { MISTAKES, sourceOf } from "../../bench/find/paper/mistakes.js";
import { BINARY, cleanEnvironment, Scratch } from "../cli/binary.ts";

const STEPS_MAX = 3;

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPECS = [
  ...["raft", "zab", "vr", "paxos", "raft-thesis"].map((name) => ({ name, spec: name, edits: [] })),
  ...MISTAKES.filter(({ name }) => ["team-early-change", "team-drop-log", "mypaxos-18"].includes(name)),
];

/** Runs a check until it ends, or until its progress has printed advice. */
async function untilAdvice(words: readonly string[]): Promise<{ report: string; advice: string }> {
  const child = spawn(process.execPath, [BINARY, ...words, "--workers", "1"], {
    cwd: scratch.directory,
    env: cleanEnvironment(),
  });
  let [report, progress] = ["", ""];
  child.stdout.on("data", (chunk) => {
    report += chunk;
  });
  child.stderr.on("data", (chunk) => {
    progress += chunk;
    if (/^Next /m.test(progress)) child.kill("SIGKILL");
  });
  await once(child, "close");
  return { report, advice: progress.slice(progress.search(/^Next /m)) };
}

test.for(SPECS)("the advice leads somewhere for $name", async (mistake) => {
  const file = `${mistake.name}.ts`;
  let text = sourceOf(mistake);
  let words = [file];
  const started = performance.now();
  for (let step = 0; step <= STEPS_MAX; step++) {
    scratch.write(file, text);
    const { report, advice } = await untilAdvice(words);
    const verdict = /^Verdict +([A-Z ]+[A-Z])/m.exec(report)?.[1];
    const seconds = Math.round((performance.now() - started) / 1000);
    console.log(`${seconds} s: dscheck ${words.join(" ")}: ${verdict ?? advice.split("\n", 1)[0]}`);
    if (verdict !== undefined) return expect(["HOLDS", "HOLDS WITHIN BOUNDS", "VIOLATED"]).toContain(verdict);
    if (/^Next +Add m\.ignore\(net\)/.test(advice))
      text = text.replace(/^ {4}m\.invariant\(/m, "    m.ignore(net);\n$&");
    else words = /npx dscheck (.+)/.exec(advice)![1].split(" ");
  }
  expect.fail(`no verdict after ${STEPS_MAX} pieces of advice`);
});
