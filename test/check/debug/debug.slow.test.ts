/** From a failing test to a breakpoint: `assertHolds`, the stack of a throw, and `replay --inspect`. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import type { CheckOptions } from "dscheck";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { withDebugCommand } from "../../../src/check/debug/saved-failures.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import { BINARY, cleanEnvironment, dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { NO_SIGNALS } from "../../support/platform.ts";

// The built package, because a search cannot start from the sources.
const { assertHolds, check }: typeof import("dscheck") = createRequire(import.meta.url)(
  join(ROOT, "dist/native.cjs"),
);

const project = new Scratch();
const cache = new Scratch();
beforeAll(() => void vi.stubEnv("XDG_CACHE_HOME", cache.directory));
afterAll(() => {
  vi.unstubAllEnvs();
  project.remove();
  cache.remove();
});

// The computed range and the comparison of equal lists each make the engine call Add several times for one step.
const spec = project.write(
  "spec.ts",
  `import { defineSpec, integer } from "dscheck";
import { List, Record } from "immutable";
const Server = Record({ log: List<number>() }, "Server");
function demand(isFine: boolean, depth: number): boolean {
  if (depth > 0) return List([1]).every(() => demand(isFine, depth - 1));
  if (!isFine) throw new Error("too long");
  return true;
}
export default defineSpec({
  name: "logs",
  parameters: { limit: integer({ default: 99 }), throwAt: integer({ default: 99 }), adds: integer({ default: 3 }) },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode("server", nodes, Server(), { persistent: ["log"] });
    const adds = m.budget("adds", p.adds);
    m.action("Add", { i: nodes }, { item: () => [1, 2] }, (s, { i, item }) => {
      const me = s.get(server, i);
      if (me.log === s.get(server, i).log) debugger;
      demand(me.log.size < p.throwAt, 4);
      return s.spend(adds).set(server, i, me.set("log", me.log.push(item)));
    });
    m.invariant("Short", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.log.size !== p.limit;
    });
  },
});
`,
);

function failureOf(options: CheckOptions): Promise<Error> {
  return assertHolds(spec, { workers: 1, ...options }).then(
    () => expect.unreachable("the assertion passed"),
    (error: Error) => error,
  );
}

const REPLAY = ["replay", "spec.ts", "--inspect"];

/** Starts a replay of the last failure, and resolves when it waits for a debugger. */
async function inspected() {
  const words = [BINARY, ...REPLAY, "--port", "0"];
  const child = spawn(process.execPath, words, {
    cwd: project.directory,
    env: { ...cleanEnvironment(), TMPDIR: cache.directory },
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const exitCode = once(child, "close").then(([code]) => code);
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      output += text;
    });
  await vi.waitFor(() => expect(output).toContain("Waiting for a debugger"), 40_000);
  return { child, exitCode, url: new URL(/ws:\S+/.exec(output)![0]) };
}

const CLIENT = [join(ROOT, "test/check/debug/debugger-client.mjs")];

async function pausesOf(expression: string): Promise<unknown[]> {
  const { url, exitCode } = await inspected();
  expect(url.hostname).toBe("127.0.0.1");
  const client = [...CLIENT, url.href, "24", expression];
  const { stdout } = await promisify(execFile)(process.execPath, client, { env: cleanEnvironment() });
  expect(await exitCode).toBe(0);
  const lines = stdout.trim().split("\n");
  return lines.map((line) => JSON.parse(line));
}

test("assertHolds resolves to the report of a pass", async () => {
  expect(await assertHolds(spec, { workers: 1 })).toMatchObject({ verdict: "holds-within" });
});

test.each<[string, CheckOptions]>([
  ["ended without a verdict", { maxDepth: 1 }],
  ["A simulation cannot show", { simulate: true, set: { adds: 40 }, maxStates: 200 }],
  ["tested no temporal property", { only: "temporal", deadlock: true }],
  ["has no option expect", { expect: "violated" }],
])("assertHolds rejects: %s", async (reason, options) => {
  expect((await failureOf(options)).message.split("\n")[0]).toContain(reason);
});

test("a violation shows its trace, and a debugger stops once in each step and in the property", {
  tags: "costly",
}, async () => {
  const { message, stack } = await failureOf({ set: { limit: 2 }, faults: { restart: 1 } });
  expect(message).toMatch(/^Invariant Short\(n1\) is violated after 2 steps \(.*spec.ts:22\)\n/);
  expect(message).toContain("2  Add(n1, 1)");
  expect(/^ {4}at .*/m.exec(stack!)![0]).toContain("debug.slow.test.ts");
  const isProxy = 'process.getBuiltinModule("node:util").types.isProxy(me)';
  expect(await pausesOf(`[$show(i), me[Symbol.for("debug.description")](), ${isProxy}]`)).toEqual([
    { line: 18, code: "debugger;", value: ["n1", "{log: []}", false] },
    { line: 18, code: "debugger;", value: ["n1", "{log: [1]}", false] },
    { line: 24, code: "return me.log.size !== p.limit;", value: ["n1", "{log: [1, 1]}", false] },
  ]);
  expect(readdirSync(project.directory)).toEqual(["spec.ts"]);
});

test("a check prints the command that replays its failure under the debugger", {
  tags: "costly",
}, async () => {
  const { stdout } = dscheck(
    ["spec.ts", "--set", "limit=1", "--workers", "1", "--verbose"],
    project.directory,
  );
  expect(stdout).toContain(`\nDebug     npx dscheck ${REPLAY.join(" ")}\n`);
  expect(await pausesOf("me.log.size")).toMatchObject([{ value: 0 }, { value: 1 }]);
});

test("a throw in a simulation shows the spec's frames, and a debugger stops in the call that throws", {
  tags: "costly",
}, async () => {
  const { message } = await failureOf({ set: { throwAt: 1 }, simulate: true });
  expect(message).toMatch(/spec.ts:19\s+demand\(me.log.size/);
  expect(dscheck(["replay", "spec.ts"], project.directory).stdout).toContain(`innermost call first:
  spec.ts:6   if (!isFine) throw new Error("too long");
  spec.ts:5   if (depth > 0) return List([1]).every(() => demand(isFine, dept...
  spec.ts:19  demand(me.log.size < p.throwAt, 4);

`);
  expect(await pausesOf('[$step, $state.adds, me[Symbol.for("debug.properties")]().log.size]')).toMatchObject(
    [{ value: [1, "3", 0] }, { value: [2, "2", 1] }],
  );
});

test("a command with an id still replays its own failure after a later one", async () => {
  const report = await check(spec, { workers: 1, set: { limit: 3 } });
  const run = { file: report.file, parameters: report.parameters } as RunInfo;
  const { debugCommand } = withDebugCommand({ run, report }, { hasId: true }).run;
  const [, id] = /^npx dscheck replay .+ --failure (\w+) --inspect$/.exec(debugCommand!)!;
  await failureOf({ set: { limit: 1 } });
  expect(dscheck(["replay", spec, "--failure", id]).stdout).toContain("is violated after 3 steps");
  expect(dscheck(["replay", spec]).stdout).toContain("is violated after 1 step");
});

test.skipIf(NO_SIGNALS)("a busy port is an error, and Ctrl-C ends a paused replay", async () => {
  await failureOf({ set: { limit: 0 } });
  const { child, url, exitCode } = await inspected();
  const second = dscheck(["replay", "spec.ts", "--inspect", "--port", url.port], project.directory);
  expect(second.stderr).toContain("choose another --port");
  await once(spawn(process.execPath, [...CLIENT, url.href], { env: cleanEnvironment() }).stdout, "data");
  child.kill("SIGINT");
  await exitCode;
  expect(child.signalCode).toBe("SIGINT");
  expect(readdirSync(cache.directory)).toEqual(["dscheck"]);
});

test.each([
  ["spec.ts --failure 000000", "has no saved failure 000000"],
  ["trace.json --failure 000000", "--failure has no effect"],
])("replay %s is refused", (words, reason) => {
  const ran = dscheck(["replay", ...words.split(" ")], project.directory);
  expect(ran).toMatchObject({ code: 151, stderr: expect.stringContaining(reason) });
});
