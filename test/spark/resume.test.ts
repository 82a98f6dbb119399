/** Which commits of dscheck 0.3.0 on Spark this build resumes from. test/spark/real/stored.test.ts runs such a search. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import raft from "../../specs/classic/raft-standard.ts";
import { ENGINE, FORMATS } from "../../src/base/formats.ts";
import { coordinatorOf } from "../../src/spark/coordinator.ts";
import { NOTHING } from "../../src/spark/counts.ts";
import { reserveTables } from "../../src/spark/level-tables.ts";
import { type Committed, isRepeated, obstacleTo } from "../../src/spark/stored-search.ts";
import { DEFAULTS } from "../support/engine.ts";

const [before, bounded] = [4, 5].map((depth): Committed => {
  const file = new URL(`format-1/committed/00000${depth}`, import.meta.url);
  return JSON.parse(readFileSync(file, "utf8"));
});
// The stored search has reached its bounds. As one that has not, it is sure to have met no stuck state.
const stored = { ...bounded, progressed: { ...bounded.progressed, boundsHit: 0 } };
const { about, progressed } = stored;
const model = raft.instantiate({ nodes: 3, values: 1, maxElections: 2, maxRestarts: 0 });
const schema = coordinatorOf(model, DEFAULTS, reserveTables(model, 2 ** 28)).schema();
const present = {
  about: { ...about, tool: "other", engine: ENGINE },
  inputs: [],
  links: [],
  code: "",
  schema,
};
const now = { ...present, schema: { ...schema, hasFaults: false } };

test("a search resumes unless a correction may affect its spec", () => {
  expect(obstacleTo(stored, now)).toBeNull();
  expect(obstacleTo({ ...stored, schema: JSON.parse(JSON.stringify(schema)) }, now)).toBeNull();
  const code = "m.initial((s, arrange) => s); m.startAfter([]);";
  expect(obstacleTo(stored, { ...now, code })?.[0]).toContain("corrections to: arrange with m.startAfter");
});

test("an earlier search that may have accepted a deadlock resumes only without that check", () => {
  const stuttered = { ...stored, progressed: { ...progressed, stats: progressed.stats.with(5, 1) } };
  const correction = expect.stringContaining("the definition of a deadlock");
  expect(obstacleTo(bounded, now)?.[0]).toEqual(correction);
  expect(obstacleTo(stuttered, now)?.[0]).toEqual(correction);
  expect(obstacleTo(stored, present)?.[0]).toEqual(correction);
  const words = [...about.words, "--no-deadlock"];
  const unchecked = { ...bounded, about: { ...about, words } };
  expect(obstacleTo(unchecked, { ...present, about: { ...present.about, words } })).toBeNull();
});

test.each<[string, Partial<Committed>]>([
  ["newer than this one", { format: FORMATS.spark + 1 }],
  ["newer than this one", { about: { ...about, engine: ENGINE + 1 } }],
  ["later corrections", { about: { ...about, engine: 12 } }],
  ["was changed", { about: { ...about, files: [["raft-standard.ts", "0"]] } }],
  ["actions or properties", { progressed: { ...progressed, notes: [0] } }],
  [
    "actions or properties",
    { schema: { ...schema, model: { ...schema.model, checks: schema.model.checks.toReversed() } } },
  ],
])("refusal %#: %s", (why, changed) => {
  expect(obstacleTo({ ...stored, ...changed }, now)?.[0]).toContain(why);
});

test("a level without any successors does not repeat the stored one", () => {
  expect(isRepeated(before.progressed, progressed, { counted: [NOTHING], stateCount: 0 })).toBe(false);
});
