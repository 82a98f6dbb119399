/** A failure that a run has found survives a signal, and a driver that dies or hangs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterAll, expect, test } from "vitest";
import { BINARY, cleanEnvironment, dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const MARKER = join(scratch.directory, "misbehaved");

// The driver misbehaves in the processes that WHERE names, once some node has shown the violation.
scratch.write(
  "driver.cjs",
  `const { existsSync, writeFileSync } = require("node:fs");
const { HOW, WHERE, LIMIT, DIES_AT_INPUT } = process.env;
const startedLate = existsSync("violated");
let count = 0, isLive = false;
require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const command = JSON.parse(line);
  if (command.do === "hello") isLive = command.digest === false;
  const misbehaves = WHERE === "walks" ? isLive && existsSync("violated") : startedLate;
  if (HOW && misbehaves) {
    writeFileSync("misbehaved", "");
    if (HOW === "dies") process.exit(3);
    return;
  }
  if (command.do === "hello") return console.log(JSON.stringify({ protocol: 1, library: "counter", inputs: ["up"] }));
  if (command.do === "reset") count = 0;
  if (command.do === "input" && DIES_AT_INPUT) process.exit(3);
  if (command.do === "input") count++;
  if (count >= Number(LIMIT)) writeFileSync("violated", "");
  console.log(JSON.stringify({ view: { count }, digest: String(count), sent: [] }));
});`,
);
scratch.write(
  "library.ts",
  `import { defineSpec } from "dscheck";
export default defineSpec({ name: "library", model(m) {
  const peers = m.orderedIds("peer", 2);
  const network = m.network("wire", peers, { kind: "bag" });
  const cluster = m.implementation("library", peers, { driver: "node driver.cjs", network });
  const noise = m.cell("noise", 0);
  const ups = m.budget("ups", 30);
  m.action("Up", { i: peers, n: [...Array(60).keys()] }, (s, { i, n }) => cluster.input(s.spend(ups).set(noise, n), i, "up"));
  m.invariant("Few", { i: peers }, (s, { i }) => cluster.view(s, i).count < Number(process.env.LIMIT));
} });`,
);

const LIMIT = "4";
const FORMAT = ["--workers", "1", "--types", "off", "--format", "json"];

/** Runs dscheck with a misbehaving driver. If that hangs, sends SIGTERM. */
async function run(words: string[], HOW: "dies" | "hangs", WHERE: "walks" | "new processes") {
  for (const name of ["violated", "misbehaved"]) rmSync(join(scratch.directory, name), { force: true });
  const env = { ...cleanEnvironment(), HOW, WHERE, LIMIT };
  const child = spawn(process.execPath, [BINARY, ...words, ...FORMAT], { cwd: scratch.directory, env });
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) child[name].on("data", (text) => (output[name] += text));
  const closed = once(child, "close");
  while (HOW === "hangs" && child.exitCode === null && !existsSync(MARKER)) await setTimeout(50);
  if (HOW === "hangs") child.kill("SIGTERM");
  await closed;
  return { report: JSON.parse(output.stdout), stderr: output.stderr };
}

function expectRepeats(command: string): void {
  const { stdout } = dscheck([...command.split(" ").slice(2), ...FORMAT], scratch.directory, { LIMIT });
  const { violations, simulation } = JSON.parse(stdout);
  expect(violations).toMatchObject([{ property: "Few", steps: 4 }]);
  expect(simulation?.isNotRepeated).toBeUndefined();
}

test("a driver that dies during shrinking leaves the trace and the error", { tags: "costly" }, async () => {
  const { report } = await run(["library.ts", "--simulate"], "dies", "walks");
  expect(report).toMatchObject({ exitCode: 78, violations: [{ property: "Few" }] });
  expectRepeats(report.command);
});

test("a signal during shrinking leaves the property and a key, even if the driver hangs", {
  tags: "costly",
}, async () => {
  const { report, stderr } = await run(["library.ts", "--simulate"], "hangs", "walks");
  expect(report).toMatchObject({ exitCode: 130, unconfirmed: ["Few"], simulation: { repeat: "n0" } });
  expect(stderr).toContain(`Few failed; to repeat that: ${report.command}`);
  expectRepeats(report.command);
});

test.each([
  ["a simulation", "dies", 150],
  ["a simulation", "hangs", 130],
  ["an exhaustive search", "dies", 78],
  ["an exhaustive search", "hangs", 130],
] as const)(
  "%s keeps its failure if the driver that confirms it %s",
  { tags: "costly" },
  async (kind, how, exitCode) => {
    const words = kind === "a simulation" ? ["--simulate", "--continue"] : [];
    const { report } = await run(["library.ts", ...words], how, "new processes");
    expect(report).toMatchObject({ exitCode, unconfirmed: ["Few"] });
    expectRepeats(report.command.replace(" --continue", ""));
  },
);

test("an action whose driver dies is an error, and no finding", () => {
  const { stdout } = dscheck(["library.ts", ...FORMAT], scratch.directory, { LIMIT, DIES_AT_INPUT: "1" });
  const { exitCode, unconfirmed } = JSON.parse(stdout);
  expect([exitCode, unconfirmed]).toEqual([78, undefined]);
});

test("an interrupted ci reports the failure of its simulation", { tags: "costly" }, async () => {
  const checks = [{ spec: "library.ts", simulate: true }];
  const config = `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`;
  scratch.write("dscheck.config.ts", config);
  const { report } = await run(["ci"], "hangs", "walks");
  expect(report.checks).toMatchObject([{ asExpected: false, simulation: { unconfirmed: "Few" } }]);
  expectRepeats(report.checks[0].command);
});
