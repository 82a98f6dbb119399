/** A checkpoint of another version continues only if a new search of its first levels agrees with it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { repeatFirstLevels } from "../../../../src/check/stored-searches/upgrade/first-levels.ts";
import type { Manifest } from "../../../../src/search/checkpoint/checkpoint-file.ts";
import type { SearchOptions } from "../../../../src/search/options.ts";
import type { SearchResult } from "../../../../src/search/result.ts";
import { DEFAULTS } from "../../../support/engine.ts";

const directory = mkdtempSync(join(tmpdir(), "dscheck-levels-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** The last level is too large to be repeated. */
const LEVELS = [1, 2, 4, 50_000];
const CHECKS = [
  ["invariant", "Safe"],
  ["step", "Rises"],
  ["reachable", "Other"],
  ["reachable", "Goal"],
];

/** The numbers by which a table records a finding in the last repeated expansion, and in the next one. */
const [EARLY, LATE] = [3, 4];

/** The fields in which a stored search differs from one without findings. */
interface Stored {
  readonly tables?: Record<string, number[]>;
  readonly model?: object;
  readonly manifest?: object;
}

/** Only another engine could write a checkpoint that disagrees. So this one has just the fields that are compared. */
function manifestOf({ tables, model, manifest }: Stored): Manifest {
  const words = Int32Array.from(LEVELS.flatMap((width) => [0, width]));
  writeFileSync(join(directory, "words"), words);
  const none = CHECKS.map(() => 0);
  const search = {
    control: { levelCount: LEVELS.length },
    innerPairs: 0,
    rootPairs: 0,
    model: { checks: CHECKS, actions: ["Tick"], ...model },
    tables: { "found by check": none, "check threw": none, "action threw": [0], deadlock: [0], ...tables },
  };
  return { words: { name: "words", bytes: words.byteLength }, search, ...manifest } as unknown as Manifest;
}

async function repeated(stored: Stored, found: object) {
  const asked: SearchOptions[] = [];
  const agreeing = {
    failure: null,
    stopped: { by: "depth" },
    levels: [1, 2, 4],
    violations: [],
    reached: [],
  };
  const repetition = await repeatFirstLevels(
    { directory, manifest: manifestOf(stored) },
    DEFAULTS,
    async (options) => {
      asked.push(options);
      return { ...agreeing, ...found } as unknown as SearchResult;
    },
  );
  return { repetition, asked };
}

const failing = (kind: string, property: string) => ({ violations: [{ kind, property }] });
const reaching = (steps: number | null) => ({ reached: [{ property: "Goal", steps }] });
const noted = (name: string, when: number, table = "found by check"): Stored => ({
  tables: { [table]: CHECKS.map(([, check]) => (check === name ? when : 0)) },
});
const CUT = { stopped: { by: "seconds" }, levels: [1, 2] };

test.for<[string, Stored, object]>([
  ["it has 4 states at depth 2, but a new search has 5", {}, { levels: [1, 2, 5] }],
  ["it has 1 state at depth 0, but a new search has 2", {}, { levels: [2, 2, 4] }],
  ["it has 4 states at depth 2, but a new search has 0", {}, { levels: [1, 2], stopped: null }],
  ["it has 2 states at depth 1, but a new search has 3", {}, { ...CUT, levels: [1, 3] }],
  ["a new search of its first levels fails", {}, { failure: { kind: "rule" } }],
  ["Safe now fails", {}, failing("invariant", "Safe")],
  ["Rises now fails", noted("Rises", LATE), failing("step", "Rises")],
  ["the deadlock check now fails", {}, failing("deadlock", "deadlock")],
  ["Safe no longer fails", noted("Safe", EARLY), {}],
  ["Rises no longer fails", noted("Rises", EARLY), {}],
  ["Goal no longer fails", noted("Goal", EARLY, "check threw"), {}],
  ["Tick no longer fails", { tables: { "action threw": [EARLY] } }, {}],
  ["the deadlock check no longer fails", { tables: { deadlock: [EARLY] } }, {}],
  ["the goal Goal is reached after a different number of steps", noted("Goal", EARLY), reaching(1)],
])("the search restarts, because %s", async ([because, stored, found]) => {
  const { repetition } = await repeated(stored, found);
  expect(repetition.outcome === "different" && repetition.difference).toContain(because);
});

test.for<[string, Stored, object]>([
  ["nothing differs", {}, {}],
  ["the same property fails", noted("Safe", EARLY), failing("invariant", "Safe")],
  ["a property fails only in later levels", noted("Safe", LATE), {}],
  ["only a temporal property fails", {}, failing("temporal", "Ends")],
  ["a goal is reached after as many steps", noted("Goal", EARLY), reaching(2)],
  ["a goal is reached only in later levels", noted("Goal", LATE), reaching(null)],
  ["a limit ends the repetition before a stored failure", noted("Safe", EARLY), CUT],
  [
    "a limit ends it in the level of a stored failure",
    noted("Safe", EARLY),
    { ...CUT, ...failing("invariant", "Safe") },
  ],
])("the search continues if %s", async ([, stored, found]) => {
  expect((await repeated(stored, found)).repetition).toEqual({ outcome: "same" });
});

test.for([{ stopped: { by: "interrupt" } }, { failure: { kind: "system" } }])(
  "%j decides nothing",
  async (found) => {
    expect((await repeated({}, found)).repetition).toEqual({ outcome: "unknown" });
  },
);

test("the repetition has the reductions that the stored search ended up with", async () => {
  const usual = { ...DEFAULTS, depthMax: 2 };
  expect((await repeated({}, {})).asked).toMatchObject([{ ...usual, plan: { splits: "when-large" } }]);
  const stored = { model: { plans: {} }, manifest: { symmetryOff: {}, idleOff: "a reason" } };
  expect((await repeated(stored, {})).asked).toMatchObject([
    { ...usual, plan: { splits: expect.any(Object), symmetry: false, skipsIdle: false } },
  ]);
});
