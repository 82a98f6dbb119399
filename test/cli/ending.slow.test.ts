/** How the process ends: with the code of the result, whoever reads, and whatever a spec does. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { BINARY, cleanEnvironment, inNewProcess, ROOT, Scratch, specText } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const DIE_HARD = "specs/classic/die-hard.ts";

function shell(script: string) {
  const { status, stderr } = spawnSync("bash", ["-c", `set -o pipefail\n${script}`], {
    cwd: ROOT,
    env: { ...cleanEnvironment(), DSCHECK: `${process.execPath} ${BINARY}` },
    encoding: "utf8",
  });
  return { code: status, stderr };
}

describe("when standard output has no reader", () => {
  test.each([
    ["a violation", DIE_HARD, 12],
    ["a violation as JSON", `${DIE_HARD} --format json`, 12],
    ["a wrong option as JSON", `${DIE_HARD} --nodes 3 --format json`, 151],
  ])("%s keeps its exit code", (_, words, code) => {
    expect(shell(`$DSCHECK ${words} 2> ${scratch.directory}/err | true`)).toMatchObject({ code });
  });

  test("a command with further output ends as if by SIGPIPE", { tags: "costly" }, () => {
    expect(shell("$DSCHECK suite | head -1")).toEqual({ code: 141, stderr: "" });
  });
});

test("an exit during a compilation leaves nothing on standard error", { tags: "costly" }, () => {
  // esbuild reports a deadlock only if its ping, sent after a second, is unanswered too.
  const program = scratch.write(
    "exits-compiling.mjs",
    `import { compile } from ${JSON.stringify(pathToFileURL(join(ROOT, "dist/check/load/compile.js")).href)};
compile("${DIE_HARD}", ${JSON.stringify(join(scratch.directory, "out.mjs"))}, new Map(), null);
setImmediate(() => {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);
  process.exit(3);
});`,
  );
  const { status, stderr } = spawnSync(process.execPath, [program], { cwd: ROOT, encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 3, stderr: "" });
});

test.skipIf(!existsSync("/dev/full"))(
  "a report that cannot be printed is no result",
  { tags: "costly" },
  () => {
    for (const words of [DIE_HARD, `${DIE_HARD} --format json`, "--help"])
      expect(shell(`$DSCHECK ${words} > /dev/full`)).toEqual({
        code: 153,
        stderr: "dscheck: cannot write to standard output: ENOSPC: no space left on device, write\n",
      });
  },
);

describe("a spec that ends the process", () => {
  test.each([
    ["while it is loaded", specText({ before: "process.exit(0);" }), 2],
    ["while the model is declared", specText({ model: "process.exit(0);" }), 9],
  ])("%s is refused", (_, text, line) => {
    const path = scratch.write("exits.ts", text);
    expect(inNewProcess([path])).toEqual({
      code: 150,
      stdout: "",
      stderr: `dscheck: ${path}:${line}: calls process.exit(), which would end the check without a verdict; remove it\n`,
    });
  });

  test("in an action fails as if it threw", () => {
    const text = specText({
      model: 'm.action("Exit", {}, (s) => (s.get(on) ? process.exit(0) : undefined));',
    });
    const { code, stdout } = inNewProcess([scratch.write("exits.ts", text), "--format", "json"]);
    expect(code).toBe(75);
    expect(JSON.parse(stdout).error).toMatchObject({ code: 75, action: "Exit" });
  });
});

test.each([
  ["a promise that nobody handles", 'Promise.reject(new Error("lost"));', "Error: lost"],
  ["a timer", 'setTimeout(() => { throw new Error("late"); });', "Error: late"],
])("%s of a spec that throws blames the spec, with its line", (_, before, message) => {
  const slow =
    'm.action("Slow", {}, (s) => { for (const end = Date.now() + 50; Date.now() < end; ); return s; });';
  const path = scratch.write("late.ts", specText({ before, model: slow }));
  expect(inNewProcess([path])).toEqual({
    code: 150,
    stdout: "",
    stderr: `dscheck: ${path}:2: the spec threw an error outside the functions that dscheck calls, for example in a timer or a promise: ${message}\n`,
  });
});

test("what a spec prints goes to standard error, so that standard output is the report alone", () => {
  const text = specText({
    before: 'console.log("loaded");',
    model: 'm.action("Tell", {}, (s) => { console.log("ran"); return s; });',
  });
  const { code, stdout, stderr } = inNewProcess([
    scratch.write("prints.ts", text),
    "--no-properties",
    "--format",
    "json",
  ]);
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "holds" });
  expect(stderr).toMatch(/^loaded\n/);
});

test("a temporary directory that cannot be written to", () => {
  const { code, stderr } = inNewProcess([DIE_HARD], ROOT, { TMPDIR: join(scratch.directory, "none") });
  expect(stderr).toMatch(
    /^dscheck: cannot create a temporary directory in [^\n]+; set TMPDIR to a writable directory with free space\n$/,
  );
  expect(code).toBe(153);
});

test("a report is not written over the spec", () => {
  const text = specText();
  const path = scratch.write("kept.ts", text);
  for (const option of [
    ["--report", `json=${scratch.directory}/./kept.ts`],
    ["--dump-graph", path],
  ])
    expect(inNewProcess([path, ...option])).toMatchObject({
      code: 151,
      stderr: expect.stringMatching(/ would overwrite /),
    });
  expect(readFileSync(path, "utf8")).toBe(text);
});

test("the printed command does not turn a file that begins with a dash into an option", () => {
  scratch.write("-x.ts", specText({ model: 'm.invariant("Off", (s) => !s.get(on));' }));
  const { code, stdout } = inNewProcess(["--verbose", "--", "-x.ts"], scratch.directory);
  expect(code).toBe(12);
  expect(stdout).toMatch(/\nCommand {3}npx dscheck \.\/-x\.ts\n/);
});
