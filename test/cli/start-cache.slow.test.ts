/** The state of the start cache changes no result of the command. */
import { execFile, spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyTree } from "../../src/base/files/scratch.ts";
import { BINARY, cleanEnvironment, inNewProcess, type Ran, ROOT, Scratch, specText } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The lint finds out whether a missing parameter is optional. If it is not, reading it is an error. */
const readingSlow = (type: string): string =>
  specText({
    model: `if ((p as ${type}).slow) m.action("Wait", (s) => s);
    m.reachable("On", (s) => s.get(on));`,
  });

const SPEC = scratch.write("spec.ts", readingSlow("{ slow?: boolean }"));
const FILLED = join(scratch.directory, "filled");

const withoutTime = ({ code, stdout, stderr }: Ran): Ran => ({
  code,
  stdout: stdout.replace(/^Time .*/m, ""),
  stderr,
});

function check(cache: string, spec = SPEC): Ran {
  return withoutTime(inNewProcess([spec, "--quiet"], scratch.directory, { DSCHECK_START_CACHE: cache }));
}

/** Returns the time at which each file was written, by its path in the cache. */
function filesIn(cache: string): Record<string, number> {
  const all = readdirSync(cache, { recursive: true, encoding: "utf8" });
  const files = all.filter((name) => statSync(join(cache, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, statSync(join(cache, name)).mtimeMs]));
}

function copyOfFilled(name: string): string {
  copyTree(FILLED, join(scratch.directory, name));
  chmodSync(join(scratch.directory, name), 0o700);
  return join(scratch.directory, name);
}

let expected: Ran;
let cold: Ran;

beforeAll(() => {
  expected = check("off");
  cold = check(FILLED);
});

test("a missing cache is filled", () => {
  expect(expected.code).toBe(0);
  expect(cold).toEqual(expected);
  const kinds = new Set(Object.keys(filesIn(FILLED)).map((name) => name.split("-")[0]));
  expect([...kinds].sort()).toEqual(["bytecode", "lint"]);
});

test("a second run can use all entries, so it writes none", () => {
  const before = filesIn(FILLED);
  expect(check(FILLED)).toEqual(expected);
  expect(filesIn(FILLED)).toEqual(before);
});

/** Returns the size of the bytecode among some entries. */
function bytecodeBytes(cache: string, names: readonly string[]): number {
  const sizes = names
    .filter((name) => name.startsWith("bytecode"))
    .map((name) => statSync(join(cache, name)).size);
  return sizes.reduce((sum, size) => sum + size, 0);
}

test("a run that needs further files adds its functions to the entries of a failed first run", () => {
  const cache = join(scratch.directory, "failed-first");
  const failing = scratch.write("failing.ts", specText({ model: 'throw new Error("early");' }));
  expect(check(cache, failing).code).not.toBe(0);
  const first = Object.keys(filesIn(cache));
  const before = bytecodeBytes(cache, first);
  expect(check(cache)).toEqual(expected);
  expect(bytecodeBytes(cache, first)).toBeGreaterThan(1.05 * before);
});

test("old bytecode is saved again, and no run makes it shorter", () => {
  const cache = copyOfFilled("old");
  const before = filesIn(cache);
  const bytes = bytecodeBytes(cache, Object.keys(before));
  const later = scratch.write("later.cjs", "const { now } = Date; Date.now = () => now() + 86_400_000;");
  const environment = { DSCHECK_START_CACHE: cache, NODE_OPTIONS: `--require ${JSON.stringify(later)}` };
  expect(inNewProcess(["--version"], scratch.directory, environment).code).toBe(0);
  const after = filesIn(cache);
  expect(
    Object.keys(before).filter((name) => name.startsWith("bytecode") && after[name] !== before[name]),
  ).not.toEqual([]);
  expect(bytecodeBytes(cache, Object.keys(before))).toBeGreaterThanOrEqual(bytes);
});

test("damaged and truncated entries are replaced", () => {
  const cache = copyOfFilled("damaged");
  for (const [at, name] of Object.keys(filesIn(cache)).entries()) {
    const bytes = readFileSync(join(cache, name));
    const half = bytes.length >> 1;
    writeFileSync(join(cache, name), at % 2 === 0 ? bytes.fill(1, half) : bytes.subarray(0, half));
  }
  const damaged = Object.entries(filesIn(cache));
  expect(check(cache)).toEqual(expected);
  const repaired = filesIn(cache);
  expect(damaged.filter(([name, writtenAt]) => repaired[name] === writtenAt)).toEqual([]);
});

test("a spec is linted again after a change of its types, which leaves the bundle as it was", () => {
  const cache = copyOfFilled("stale");
  const spec = scratch.write("edited.ts", readFileSync(SPEC));
  expect(check(cache, spec).code).toBe(0);
  writeFileSync(spec, readingSlow("{ slow: boolean }"));
  const { code, stdout, stderr } = check(cache, spec);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain("slow");
});

test("several runs can fill one cache at the same time", async () => {
  const cache = join(scratch.directory, "shared");
  const options = { cwd: scratch.directory, env: { ...cleanEnvironment(), DSCHECK_START_CACHE: cache } };
  const start = () => promisify(execFile)(process.execPath, [BINARY, SPEC, "--quiet"], options);
  for (const ran of await Promise.all([start(), start(), start()]))
    expect(withoutTime({ code: 0, ...ran })).toEqual(expected);
  const before = filesIn(cache);
  expect(check(cache)).toEqual(expected);
  expect(filesIn(cache)).toEqual(before);
});

test.skipIf(process.platform === "win32")(
  "a cache that others can write to is refused, with a warning",
  () => {
    const cache = join(scratch.directory, "public");
    mkdirSync(cache);
    chmodSync(cache, 0o777);
    const stderr = expect.stringContaining(
      `the start cache ${cache} is not used, because another user can write`,
    );
    expect(check(cache)).toEqual({ ...expected, stderr });
    expect(readdirSync(cache)).toEqual([]);
  },
);

test("a program that only imports dscheck gets no cache", () => {
  const cache = join(scratch.directory, "unused");
  const options = { cwd: ROOT, env: { ...cleanEnvironment(), DSCHECK_START_CACHE: cache } };
  const { status } = spawnSync(process.execPath, ["--eval", 'import("dscheck")'], options);
  expect([status, existsSync(cache)]).toEqual([0, false]);
});
