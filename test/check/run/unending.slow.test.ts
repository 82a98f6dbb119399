/** A function of a spec that never returns holds up neither a limit nor a signal, and is named. */
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { BINARY, cleanEnvironment, inNewProcess, Scratch } from "../../cli/binary.ts";
import { sweepOf } from "../../support/full.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOOP = 'writeSync(2, "it runs\\n"); for (let k = 0; k >= 0; k = (k + 1) % 1000);';
const WAIT = 'writeSync(2, "it runs\\n"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);';

/** A spec with something endless at its top level, in its model function, or among its declarations. */
function spec({ top = "", model = "", declared = "" }): string {
  return `import { writeSync } from "node:fs";
import { defineSpec } from "dscheck";
${top}
export default defineSpec({
  name: "endless",
  parameters: {},
  model(m) {
    const count = m.cell("count", 0);
    ${model}
    m.action("Up", {}, (s) => (s.get(count) < 3 ? s.set(count, s.get(count) + 1) : undefined));
    ${declared}
  },
});
`;
}

const ENDLESS: readonly (readonly [name: string, text: string])[] = [
  ["the top level of the spec", spec({ top: LOOP })],
  ["model()", spec({ model: LOOP })],
  ["m.initial", spec({ declared: `m.initial((s) => { ${LOOP} return s; });` })],
  ["action Loop", spec({ declared: `m.action("Loop", {}, (s) => { ${LOOP} return s; });` })],
  ["action Wait", spec({ declared: `m.action("Wait", {}, (s) => { ${WAIT} return s; });` })],
  ["invariant Loop", spec({ declared: `m.invariant("Loop", (s) => { ${LOOP} return true; });` })],
  ["final Loop", spec({ declared: `m.final("Loop", (s) => { ${LOOP} return true; });` })],
];

const temporary = join(scratch.directory, "tmp");
beforeAll(() => {
  scratch.write("tmp/.keep", "");
  scratch.write("model.ts", spec({ model: LOOP }));
  scratch.write("action.ts", spec({ declared: `m.action("Loop", {}, (s) => { ${LOOP} return s; });` }));
  scratch.write("steps.yaml", "spec: ./action.ts\nsteps:\n  - Loop\n");
  scratch.write("dscheck.config.ts", CONFIG);
});

const CONFIG = `import { defineConfig } from "dscheck";
export default defineConfig({ checks: [{ spec: "./action.ts" }] });
`;

interface Ended {
  readonly code: number | null;
  /** SIGKILL: it did not end by itself. */
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The time from the start of the process until the endless function began; null if it never did. */
  readonly beganSeconds: number | null;
}

/** Runs the command; sends a signal, if there is one to send, some time after the endless function has begun. */
function run(words: readonly string[], signal: NodeJS.Signals | null = null): Promise<Ended> {
  const started = performance.now();
  const child = spawn(process.execPath, [BINARY, ...words], {
    cwd: scratch.directory,
    env: { ...cleanEnvironment(), TMPDIR: temporary },
  });
  const guard = setTimeout(() => child.kill("SIGKILL"), 50_000);
  let [stdout, stderr] = ["", ""];
  let beganSeconds: number | null = null;
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    stdout += text;
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
    if (beganSeconds !== null || !stderr.includes("it runs")) return;
    beganSeconds = (performance.now() - started) / 1000;
    if (signal !== null) setTimeout(() => child.kill(signal), 2000);
  });
  return new Promise((resolve) => {
    child.on("close", (code, by) => {
      clearTimeout(guard);
      resolve({ code, signal: by, stdout, stderr: stderr.replaceAll("it runs\n", ""), beganSeconds });
    });
  });
}

const LIMIT_SECONDS_MAX = 32;
let limitSeconds = 2;

/**
 * Runs the command with a time limit that is reached while the endless function runs. On a busy machine, the start of
 * the search can outlast the limit. The limit then doubles, also for the later tests.
 */
async function runUntilLimit(words: readonly string[]): Promise<Ended> {
  for (;;) {
    const ended = await run([...words, "--max-seconds", String(limitSeconds)]);
    const hasBegun = ended.beganSeconds !== null && ended.beganSeconds < limitSeconds;
    if (hasBegun || limitSeconds >= LIMIT_SECONDS_MAX) return ended;
    limitSeconds *= 2;
  }
}

describe("--max-seconds ends a run in", { tags: "costly" }, () => {
  test.each(ENDLESS)("%s", async (name, text) => {
    const path = scratch.write(`${name.replaceAll(/\W/g, "")}.ts`, text);
    const { code, stdout } = await runUntilLimit([path, "--workers", "2", "--format", "json"]);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: "stopped",
      stopped: { by: "seconds", unended: name },
      exitCode: 152,
    });
    expect(code).toBe(152);
  });
});

test("the counts so far are reported", { tags: "costly" }, async () => {
  const { stdout } = await runUntilLimit(["action.ts"]);
  expect(stdout.replaceAll(/\n? +/g, " ")).toContain(
    `\nVerdict STOPPED at --max-seconds ${limitSeconds}: no verdict, because action Loop did not return.\n`,
  );
  expect(stdout).toMatch(/\nStates +1 generated, 1 distinct, 1 queued;/);
});

describe.each<NodeJS.Signals>(["SIGINT", "SIGTERM"])("%s ends", { tags: "costly" }, (signal) => {
  test.each([
    ["a check that loads", ["model.ts"], "model()"],
    ["a check that searches", ["action.ts"], "action Loop"],
  ])("%s, with the results so far", async (_, words, name) => {
    const { code, stdout, stderr } = await run([...words, "--format", "json"], signal);
    expect(JSON.parse(stdout)).toMatchObject({ stopped: { by: "interrupt", unended: name }, exitCode: 130 });
    expect({ code, stderr }).toEqual({ code: 130, stderr: "" });
  });

  const commands: [string, string[], string][] = [
    ["describe", ["describe", "model.ts"], "model()"],
    ["explore", ["explore", "model.ts"], "model()"],
    ["replay", ["replay", "steps.yaml"], "action Loop"],
    ["diff", ["diff", "action.ts", "action.ts"], "action Loop"],
  ];
  // In the usual form, each of these commands gets one of the two signals.
  test.each(sweepOf(2, signal === "SIGINT" ? commands : commands.toReversed()))(
    "%s, which says why it has no answer",
    async (_, words, name) => {
      const { code, stdout, stderr } = await run(words, signal);
      expect({ code, stdout }).toEqual({ code: 130, stdout: "" });
      expect(stderr).toMatch(/^dscheck: [^\n]*interrupted[^\n]*\n$/);
      expect(stderr).toContain(`${name} `);
    },
  );

  test("ci", async () => {
    const { code, stdout } = await run(["ci", "--no-cache"], signal);
    expect(stdout).toContain("interrupted");
    expect(code).toBe(130);
  });

  test("a watch", async () => {
    expect((await run(["action.ts", "--watch"], signal)).code).toBe(0);
  });
});

test("no temporary file is left", () => {
  expect(readdirSync(temporary)).toEqual([".keep"]);
});

test("the search for causes ends a second after a limit, and the report says so", {
  tags: "costly",
  timeout: 60_000,
}, () => {
  // In states that are not reachable, as they are tried for causes, the actions take long.
  scratch.write(
    "causes.ts",
    `import { defineSpec } from "dscheck";
const pause = (ms) => {
  for (const end = performance.now() + ms; performance.now() < end; );
};
export default defineSpec({
  name: "slow-causes",
  parameters: {},
  model(m) {
    const counts = Array.from({ length: 4 }, (_, n) => m.cell("count" + n, 0));
    for (const [n, own] of counts.entries())
      m.action("Up" + n, (s) => {
        const all = counts.map((one) => s.get(one));
        const isReachable = all.every((count, at) => count - all[3] < 2 && (at === 0 || count <= all[at - 1]) && count >= all[3]);
        if (!isReachable) pause(50);
        return all.every((count, at) => count === all[n] + (at < n ? 1 : 0)) ? s.set(own, all[n] + 1) : undefined;
      });
    m.invariant("Low", (s) => s.get(counts[3]) < 20);
  },
});
`,
  );
  const { code, stdout } = inNewProcess(
    ["causes.ts", "--max-seconds", "6", "--format", "json"],
    scratch.directory,
  );
  const { violations, time } = JSON.parse(stdout);
  expect(code).toBe(12);
  expect(violations[0]).toMatchObject({
    steps: 80,
    story: ["The run ended before the trace was analysed."],
  });
  expect(violations[0].causes).toBeUndefined();
  // Alone they would take minutes.
  expect(time.wallSeconds).toBeLessThan(30);
});
