/** The JSON document, field by field as it is promised. */
import { expect, test } from "vitest";
import { checksOf } from "../../../src/report/coverage.ts";
import { errorReport } from "../../../src/report/formats/failed-run.ts";
import { checkReport } from "../../../src/report/formats/json.ts";
import { result, run, step, violation, withDoubts } from "../results.ts";

const ending = { exitCode: 0, error: null, expected: null };

test("the report of a pass", () => {
  const found = result({
    verdict: "holds-within",
    properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "holds" }],
    bounds: [{ name: "elections", kind: "budget", limit: 2, hit: true }],
    reached: [{ property: "LeaderElected", steps: 3 }],
  });
  expect(checkReport(run(), found, ending, false)).toEqual({
    dscheck: "1.2.3",
    schemaVersion: 2,
    spec: "raft",
    file: "specs/raft.ts",
    command: "npx dscheck specs/raft.ts --nodes 3",
    parameters: { nodes: 3, maxElections: 2, bug: "none" },
    symmetry: ["nodes"],
    model: { idSets: run().declared.idSets, variables: run().declared.variables },
    actions: run().declared.actions.map(({ name, location }) => ({ name, location })),
    advice: [],
    workers: 2,
    verdict: "holds-within",
    conclusion: expect.objectContaining({ kind: "holds-within" }),
    summary: expect.arrayContaining([{ label: "Bounds", text: ["nodes=3, maxElections=2"] }]),
    states: { generated: 1234567, distinct: 89012, queued: 0, boundTerminal: 0, depth: 14 },
    levels: [1, 2],
    properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "holds" }],
    bounds: [{ name: "elections", kind: "budget", limit: 2, hit: true }],
    violations: [],
    reached: [{ property: "LeaderElected", steps: 3 }],
    coverage: { actions: { Timeout: { enabled: 3, generated: 9 } } },
    // The field is always there; this run was not audited.
    audit: null,
    secondOpinion: null,
    stopped: null,
    expected: null,
    time: { wallSeconds: 12.346 },
    memory: { peakBytes: 1.5 * 2 ** 30, bytesPerState: 23.4 },
    error: null,
    exitCode: 0,
  });
});

test("doubts have their subject and location", () => {
  const found = result({
    properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "vacuous" }],
    coverage: { actions: { Timeout: { enabled: 0, generated: 0 }, Restart: { enabled: 1, generated: 1 } } },
  });
  expect(checkReport(withDoubts(run(), found), found, ending, false).notes).toMatchObject([
    {
      kind: "never-enabled",
      name: "Timeout",
      message: "Action Timeout is never enabled",
      location: { file: "specs/raft.ts", line: 60, column: 5 },
    },
    {
      kind: "vacuous",
      name: "ElectionSafety",
      message: "Invariant ElectionSafety is vacuous: its premise is never true",
      location: { file: "specs/raft.ts", line: 123, column: 5 },
    },
  ]);
});

const TRACE = [
  step(0, null, { x: 0, "log of": [] }),
  step(1, "Append(n1)", { x: 0, "log of": ["a"] }, { relevant: true, arguments: { i: "n1" } }),
  step(2, "Set", { x: { "#set": [1] }, "log of": ["a"] }, { fault: true }),
];

test("a trace has full states at its ends, and changes in between", () => {
  const report = checkReport(run(), result({ violations: [violation({ trace: TRACE })] }), ending, false);
  const [reported] = report.violations;
  expect(reported).toMatchObject({ kind: "invariant", property: "ElectionSafety", steps: 2, loopTo: null });
  expect(reported).toMatchObject({
    title: "Invariant ElectionSafety is violated after 2 steps (specs/raft.ts:123)",
    meaning: run().meanings.ElectionSafety,
    story: [],
  });
  expect(reported!.trace).toEqual([
    { step: 0, action: null, relevant: false, state: { x: 0, "log of": [] } },
    {
      step: 1,
      action: "Append(n1)",
      location: null,
      arguments: { i: "n1" },
      fault: false,
      relevant: true,
      sent: [],
      received: [],
      discarded: [],
      lost: [],
      doubled: [],
      changed: { "log of[0]": { after: "a" } },
    },
    {
      step: 2,
      action: "Set",
      location: null,
      arguments: {},
      fault: true,
      relevant: false,
      sent: [],
      received: [],
      discarded: [],
      lost: [],
      doubled: [],
      changed: { x: { before: 0, after: { "#set": [1] } } },
      state: { x: { "#set": [1] }, "log of": ["a"] },
    },
  ]);
});

test("full states at every step when they are asked for", () => {
  const report = checkReport(run(), result({ violations: [violation({ trace: TRACE })] }), ending, true);
  expect(report.violations[0]!.trace.map((one) => one.state)).toEqual(TRACE.map((one) => one.state));
});

test("sets report what they gained and lost", () => {
  const trace = [step(0, null, { s: { "#set": [1, 2] } }), step(1, "Swap", { s: { "#set": [2, 3] } })];
  const report = checkReport(run(), result({ violations: [violation({ trace })] }), ending, false);
  expect(report.violations[0]!.trace[1]!.changed).toEqual({ s: { added: [3], removed: [1] } });
});

test("an error has the fields of a run", () => {
  const error = { code: 151, message: "there is no option --x", action: null, location: null };
  const report = errorReport("1.2.3", error);
  expect(report).toMatchObject({ spec: null, verdict: "failed", error, exitCode: 151 });
  expect(Object.keys(report)).toEqual(
    Object.keys(checkReport(run(), result({ attempts: [] }), ending, false)),
  );
});

test("the conclusion over all rows names the sizes that are still open, and claims nothing for them", () => {
  const checks = checksOf(
    run(),
    result({ properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "holds" }] }),
  );
  const size = { count: 5, unit: "state" } as const;
  const rows = [
    { role: "smaller", label: "nodes=2", parameters: {}, outcome: "holds", size, checks },
    { role: "main", label: "nodes=3", parameters: {}, outcome: "unfinished", size, isReported: true },
    { role: "larger", label: "nodes=4", parameters: {}, outcome: "skipped" },
  ] as const;
  const stopped = result({ stopped: { by: "seconds", message: "stopped", growing: "" } });
  const { conclusion } = checkReport(
    run({ sizes: { rows, settled: [], doubts: [] } }),
    stopped,
    ending,
    false,
  );
  expect(conclusion.allSizes).toMatchObject({
    sizeCount: 1,
    properties: { inAll: ["ElectionSafety"] },
    openSizes: ["nodes=3"],
  });
});
