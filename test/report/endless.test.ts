/** Runs that break a temporal property go on for ever: every kind of report says so, and none says what is not so. */
import { expect, test } from "vitest";
import type { LassoLoop, Violation } from "../../src/engine/step/trace.ts";
import { checkReport } from "../../src/report/formats/json.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";
import type { ReportInput } from "../../src/report/formats/report-input.ts";
import { fairRows, lassoSentences, loopText } from "../../src/report/lasso.ts";
import { textReport } from "../../src/report/text/text.ts";
import { sarifErrors } from "../readers/reports.ts";
import { fair, LASSO_RUN, LOOP, lassoResult, STOP, served } from "./lasso.ts";
import { PLAIN, result } from "./results.ts";

function inputOf(found: Violation): ReportInput {
  const ended = lassoResult(found);
  const report = checkReport(LASSO_RUN, ended, { exitCode: 13, error: null, expected: null }, false);
  return { run: LASSO_RUN, result: ended, expected: null, fullStates: false, report };
}

function written(kind: string, found: Violation): Promise<string> {
  const { write } = REPORT_KINDS[kind]!;
  return write(inputOf(found), found, "./lock.ts");
}

test.each([
  ["loop", LOOP],
  ["stop", STOP],
])("the text of a run that ends in a %s", async (name, found) => {
  await expect(textReport(LASSO_RUN, lassoResult(found), null, PLAIN)).toMatchFileSnapshot(
    `golden/endless-${name}.txt`,
  );
});

test("a property that only bounds keep from failing is reported with these bounds, in three lines", async () => {
  const found = result({
    verdict: "stopped",
    properties: [{ name: "Sane", kind: "invariant", verdict: "holds" }, served("undecided")],
    bounds: [
      { name: "elections", kind: "budget", limit: 2, hit: true },
      { name: "restart", kind: "fault", limit: 1, hit: true },
    ],
    stopped: {
      by: "bounds",
      message: "",
      growing: "",
      undecided: [{ property: "Served", bounds: ["elections"] }],
    },
  });
  await expect(textReport(LASSO_RUN, found, null, PLAIN)).toMatchFileSnapshot("golden/stopped-bounds.txt");
});

/** Where each kind says that the run goes back, or stops; the others hold data, which is tested below. */
const SAYS: Readonly<Record<string, readonly [loop: string, stop: string]>> = {
  text: ["back to the state after step 1", "the system may stay in this state forever"],
  json: ['"loopTo": 1', '"loopTo": 1'],
  itf: ['"loop": 2', '"loop": 1'],
  tlc: ['"name":"Exit"', '"name":"Want"'],
  shiviz: ["; back to the state after step 1", "; the system may stay in this state forever"],
  junit: ["back to the state after step 1", "the system may stay in this state forever"],
  sarif: [
    "4: Exit(p2); back to the state after step 1",
    "1: Want(p1); the system may stay in this state forever",
  ],
  github: ["Step 4, Exit(p2), leads back to the state after step 1.", "No fair action can change the state"],
  markdown: [
    "After step 4: back to the state after step 1.",
    "After step 1: the system may stay in this state forever.",
  ],
  mermaid: ["  loop forever\n", "the system may stop after step 1"],
  scenario: ["steps 2 to 4 can repeat forever", "the system may stop after step 1"],
  vitest: ["steps 2 to 4 can repeat forever", "the system may stop after step 1"],
  script: ['"loopTo":1', '"loopTo":1'],
};

test.each(Object.keys(REPORT_KINDS).filter((kind) => kind !== "html"))(
  "%s says how the behaviour continues",
  async (kind) => {
    const [loop, stop] = [await written(kind, LOOP), await written(kind, STOP)];
    expect(loop).toContain(SAYS[kind]![0]);
    expect(stop).toContain(SAYS[kind]![1]);
    // A replay cannot show what never happens, and no state was read by the property.
    for (const text of [loop, stop])
      expect(text).not.toMatch(/read no part|violated:Served|toContain\("Served"\)|expect: \w|undefined/);
  },
);

test("SARIF is valid with it", async () => {
  expect(sarifErrors(await written("sarif", LOOP))).toEqual([]);
});

test("in ITF the last state is followed by the one that begins the loop", async () => {
  const { states, loop } = JSON.parse(await written("itf", LOOP));
  expect(states).toHaveLength(5);
  // So the run is 0 1 2 3 4 2 3 4 ...; state 4 is state 1 again, reached by another action.
  expect([states[4].at, states[loop - 1].at]).toEqual([states[1].at, states[1].at]);
  expect(states[loop]["mbt::actionTaken"]).toBe("Want");
});

test("TLC has each state once, and a last step that leads back", async () => {
  const { counterexample } = JSON.parse(await written("tlc", LOOP));
  expect(counterexample.state.map(([number]: [number]) => number)).toEqual([1, 2, 3, 4]);
  expect(counterexample.action.map(([from, , to]: [[number], object, [number]]) => [from[0], to[0]])).toEqual(
    [
      [1, 2],
      [2, 3],
      [3, 4],
      [4, 2],
    ],
  );
  const stopped = JSON.parse(await written("tlc", STOP)).counterexample;
  const [from, , to] = stopped.action.at(-1);
  expect([from, to]).toEqual([stopped.state[1], stopped.state[1]]);
});

test("JSON reports why the run is fair", async () => {
  const [violation] = JSON.parse(await written("json", LOOP)).violations;
  expect(violation).toMatchObject({ kind: "temporal", loopTo: 1, steps: 4, fair: LOOP.ending!.fair });
});

test("many fair instances share a row for each action, and those that are never taken come first", () => {
  const many = Array.from({ length: 6 }, (_, n) => [
    fair(`Take(n${n})`, { takenAt: 3 + n }),
    fair(`Give(n${n})`, n < 4 ? { takenAt: 2 } : { impossibleAt: n }),
  ]).flat();
  expect(fairRows({ loopTo: 1, fair: many })).toEqual([
    { who: "Give(n4) and 1 other", why: "disabled after steps 4 and 5" },
    { who: "Take(n0) and 5 others", why: "taken at steps between 3 and 8" },
    { who: "Give(n0) and 3 others", why: "taken at step 2" },
  ]);
});

test.each([
  [1, "steps 2 to 4 can repeat forever"],
  [2, "steps 3 and 4 can repeat forever"],
  [3, "step 4 can repeat forever"],
  [4, "the system may stop after step 4"],
])("the text names the steps that repeat, after step %i", (loopTo, text) => {
  expect(loopText({ loopTo, fair: [] }, 4)).toBe(text);
});

test("a lasso from a simulation is not called a shortest one", () => {
  const found = { ...lassoResult(LOOP), sampled: { width: 10, seed: 1 } };
  expect(textReport(LASSO_RUN, found, null, PLAIN)).toContain("A path to a loop that violates the property");
});

test.each([
  ["eventually", 1, "Up(n1) never becomes true."],
  ["leadsTo", 1, "The premise of Up(n1) is true, but its goal never becomes true."],
  ["infinitelyOften", 1, "Up(n1) is never true after step 1."],
  ["infinitelyOften", 0, "Up(n1) is never true."],
  ["eventuallyAlways", 1, "Up(n1) is false infinitely often."],
  ["eventuallyAlways", 4, "Up(n1) stays false forever."],
] as const)("the text names the unmet goal of %s, with a loop back to %i", (kind, loopTo, text) => {
  const ending: LassoLoop = { loopTo, fair: [] };
  expect(lassoSentences("Up(n1)", kind, ending, 4)).toEqual([text]);
});

test("an action that is disabled throughout the loop is listed last, and weak fairness is not blamed", () => {
  const never = { impossibleAt: 1, isNeverPossible: true } as const;
  const ending: LassoLoop = {
    loopTo: 1,
    fair: [
      fair("Take", never),
      fair("Enter(p1)", { impossibleAt: 3 }),
      fair("Enter(p3)", { ...never, strength: "strong" }),
      fair("Enter(p4)", { ...never, strength: "strong" }),
      fair("Enter(p2)", { takenAt: 2 }),
    ],
  };
  expect(fairRows(ending)).toEqual([
    { who: "Enter(p1)", why: "disabled after step 3" },
    { who: "Enter(p2)", why: "taken at step 2" },
    { who: "Take", why: "disabled throughout the loop" },
    { who: "Enter(p3) and 1 other", why: "disabled throughout the loop" },
  ]);
  expect(lassoSentences("Served", "eventually", ending, 4)[1]).toMatch(
    /^Enter\(p1\) is never taken\. Weak fairness allows that/,
  );
});
