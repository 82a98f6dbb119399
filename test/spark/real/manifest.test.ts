/**
 * Every small row of the manifest, on two executors: counts, levels, verdicts and traces are those of the search in memory.
 * DSCHECK_ROWS='die-hard|"bug"' takes the rows whose spec or parameters match.
 */
// Resumes at any test.
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import manifest from "../../../specs/manifest.ts";
import { optionsOf } from "../../../src/changes/gate/recorded-check.ts";
import { inMemory, type Spark, startSpark } from "./spark.ts";

const TEMPORAL = new Set(["eventually", "leadsTo", "infinitelyOften", "eventuallyAlways"]);

let spark: Spark;
beforeAll(async () => {
  spark = await startSpark();
});
afterAll(() => spark?.end());

const wanted = new RegExp(process.env.DSCHECK_ROWS ?? "");
const rows = manifest
  .map((row) => ({ parameters: {}, symmetry: true, small: true, ...row }))
  .filter(({ small, spec, parameters }) => small && wanted.test(`${spec} ${JSON.stringify(parameters)}`));

test.each(rows)("$spec $parameters, symmetry $symmetry", async (row) => {
  const path = fileURLToPath(new URL(`../../../specs/${row.spec}`, import.meta.url));
  const { expect: _, ...raw } = optionsOf(row);
  let whole = await inMemory(path, raw);
  let asked = raw;
  // These are decided with all states in one memory alone.
  if (whole.properties.some(({ kind }) => TEMPORAL.has(kind))) {
    const others = whole.properties.filter(({ kind }) => !TEMPORAL.has(kind)).map(({ name }) => name);
    asked = { ...raw, properties: others };
    whole = await inMemory(path, asked);
  }
  expect(await spark.check(path, asked)).toEqual(whole);
});
