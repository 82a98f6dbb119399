/** The function `check()`, as a program or a test of another project calls it. */
import { describe, expect, test } from "vitest";
import { runModule } from "../../cli/binary.ts";

/** What an expression with `check` at hand resolves to, in a process that imports the built package. */
function evaluate(expression: string): unknown {
  const { stdout, stderr, code } = runModule("test/fixtures/evaluate.mjs", [expression]);
  expect(stderr).toBe("");
  expect(code).toBe(0);
  return JSON.parse(stdout);
}

test("resolves to the content of the JSON document", () => {
  expect(
    evaluate(
      'check("test/fixtures/counters.ts", { nodes: 3, set: { limit: 1 }, workers: 1, symmetry: false })',
    ),
  ).toMatchObject({
    spec: "counters",
    parameters: { nodes: 3, limit: 1, crash: 0 },
    symmetry: [],
    workers: 1,
    verdict: "holds-within",
    states: { distinct: 8, generated: 13, depth: 3 },
    exitCode: 0,
  });
});

test.for([
  ["inherited", "Object.create({ set: { limit: 1 }, nodes: 2 })"],
  ["a getter", "new (class { nodes = 2; get parameters() { return { limit: 1 }; } })()"],
  ["beside a method with an option's name", "new (class { set = { limit: 1 }; parameters() {} })()"],
])("reads an option that is %s", ([, options]) => {
  expect(evaluate(`check("test/fixtures/counters.ts", ${options})`)).toMatchObject({
    parameters: { nodes: 2, limit: 1 },
  });
});

test.for([
  ["an instance with methods", "new (class { limit = 1; describe() {} })()"],
  ["an instance with another getter", "new (class { limit = 1; get title() { throw 1; } })()"],
  ["an object without a prototype", "Object.assign(Object.create(null), { limit: 1 })"],
  ["an object that overrides all it inherits", "Object.assign(Object.create({ limit: 3 }), { limit: 1 })"],
])("takes the parameters from %s", ([, set]) => {
  expect(evaluate(`check("test/fixtures/counters.ts", { set: ${set} })`)).toMatchObject({
    parameters: { limit: 1 },
  });
});

test("takes a URL, and resolves on a violation", () => {
  expect(evaluate('check(new URL("./counters.ts", here), { set: { bug: "invariant" } })')).toMatchObject({
    verdict: "violated",
    violations: [{ property: "Small", steps: 2 }],
    exitCode: 12,
  });
});

test("checks the same spec again, with other parameters", { tags: "costly" }, () => {
  expect(
    evaluate(`(async () => {
      const one = await check("test/fixtures/ping.ts", { nodes: 2 });
      const two = await check("test/fixtures/ping.ts", { nodes: 3, properties: [] });
      return [one.verdict, two.verdict];
    })()`),
  ).toEqual(["holds-within", "holds-within"]);
});

test("calls onProgress as a method, and rejects with its error", () => {
  const options = `new (class {
    #text = "enough"; workers = 1;
    onProgress() { throw new Error(this.#text); }
  })()`;
  expect(evaluate(`check("examples/paper/raft.ts", ${options}).catch((error) => error.message)`)).toBe(
    "enough",
  );
});

test("reports progress, and can be ended by a signal", () => {
  expect(
    evaluate(`(async () => {
      const ending = new AbortController();
      ending.abort();
      const report = await check("test/fixtures/counters.ts", { signal: ending.signal, onProgress() {} });
      return [report.verdict, report.stopped?.by, report.exitCode];
    })()`),
  ).toEqual(["stopped", "interrupt", 130]);
});

describe("rejects a wrong call with an error that has the command's exit code", () => {
  test.each<[string, string, number, string]>([
    ["a missing file", '"nowhere.ts"', 150, "nowhere.ts: there is no such file"],
    [
      "an unknown option",
      '"test/fixtures/ten.ts", { worker: 1 }',
      151,
      "check() has no option worker; did you mean workers?",
    ],
    [
      "an option of another tool",
      '"test/fixtures/ten.ts", { timeout: 1 }',
      151,
      "check() has no option timeout; did you mean maxSeconds?",
    ],
    [
      "a parameter among the options",
      '"test/fixtures/ten.ts", { elections: 3 }',
      151,
      "check() has no option elections; if it is a parameter of the spec, write parameters: { elections: ... }",
    ],
    [
      "both names of one option",
      '"test/fixtures/ten.ts", { set: {}, parameters: {} }',
      151,
      "set and parameters are one option; give only one of them",
    ],
    [
      "parameters in a Map",
      '"test/fixtures/counters.ts", { parameters: new Map([["limit", 1]]) }',
      151,
      "parameters: expected a plain object, got a collection; convert it with Object.fromEntries()",
    ],
    [
      "options that were not awaited",
      '"test/fixtures/counters.ts", Promise.resolve({ nodes: 3 })',
      151,
      "the options of check(): expected a plain object, got a promise; await it first",
    ],
    [
      "an inherited parameter",
      '"test/fixtures/counters.ts", { set: Object.create({ limit: 1 }) }',
      151,
      "set: limit is inherited or a getter; give the values in a plain object",
    ],
    [
      "a fault that is a getter",
      '"test/fixtures/counters.ts", { faults: new (class { get crash() { return 1; } })() }',
      151,
      "faults: crash is inherited or a getter; give the values in a plain object",
    ],
    [
      "a wrong value",
      '"test/fixtures/ten.ts", { workers: 0 }',
      151,
      "workers: 0 is out of range; choose 1 to 1024",
    ],
    [
      "a wrong type",
      '"test/fixtures/ten.ts", { deadlock: "no" }',
      151,
      'deadlock: expected true or false, got "no"',
    ],
    [
      "a wrong parameter",
      '"test/fixtures/counters.ts", { set: { limit: 10 } }',
      151,
      "parameter limit: 10 is out of range; choose 1 to 9",
    ],
    [
      "an option without effect",
      '"test/fixtures/ten.ts", { nodes: 3 }',
      151,
      "nodes has no effect: ten has no parameter named nodes",
    ],
    [
      "parameters wrong together",
      '"test/fixtures/counters.ts", { nodes: 4, set: { limit: 6 } }',
      10,
      "counters: nodes times limit is above 20; lower one of them",
    ],
  ])("%s", (_, given, code, message) => {
    expect(evaluate(`check(${given}).then(() => null, told)`)).toMatchObject({ code, message });
  });
});

test("importing dscheck in a spec loads nothing of the command or the engine", () => {
  expect(
    evaluate("process.moduleLoadList.filter((name) => /child_process|worker_threads/.test(name))"),
  ).toEqual([]);
});

test("finds the files of a spec after the program has changed its directory", () => {
  const program = `(async () => {
    // With a flag of the debugger, the checks run in the program's own process.
    process.execArgv.push("--inspect-port=0");
    await check("test/fixtures/counters.ts");
    process.chdir("test");
    return check("fixtures/counters.ts");
  })()`;
  expect(evaluate(program)).toMatchObject({ spec: "counters", exitCode: 0 });
});
