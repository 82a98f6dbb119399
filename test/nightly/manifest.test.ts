/**
 * Every row of the manifest within the size limit, against the reference search: verdict, distinct and generated states, depth and
 * trace length. Symmetry is computed by brute force. The textbook oracle decides temporal properties; it builds no lasso, so the
 * length of one is not compared. Where a check switches `m.ignore` off, the reference search keeps the same messages.
 */
// Resumes at any test.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import manifest from "../../specs/manifest.ts";
import type { RecordedCheck } from "../../src/changes/gate/config.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import { isTemporal, type PropertyDefinition } from "../../src/spec/model/definitions.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { bundled } from "../support/engine.ts";
import { FairOracle } from "../support/fair-oracle.ts";
import { Oracle } from "../support/oracle.ts";
import { Reference } from "../support/reference.ts";
import { isCompared, STATES_MAX } from "../support/reference-rows.ts";

const urlOf = ({ spec }: RecordedCheck): URL => new URL(`../../specs/${spec}`, import.meta.url);
const specOf = async (row: RecordedCheck): Promise<Spec> =>
  ((await import(/* @vite-ignore */ urlOf(row).href)) as { default: Spec }).default;
const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);

/** Returns what the reference search finds for a row: the outcomes as `expect` writes them, and the counts. */
function referenceResult(row: RecordedCheck, model: Model) {
  const isChecked = ({ name }: PropertyDefinition): boolean => row.properties?.includes(name) ?? true;
  const permuter = new Oracle(model, { depthMax: 0, statesMax: Number.POSITIVE_INFINITY });
  const { violated, reached, distinctByDepth, generatedByDepth } = new Reference(model).run({
    deadlock: row.deadlock ?? true,
    isChecked,
    ...(row.symmetry === false ? {} : { keyOf: (parts) => [...permuter.orbit(parts)].sort()[0]! }),
  });
  const outcomes = [...violated.keys()].map((name) => (name === "deadlock" ? name : `violated:${name}`));
  let graph: FairOracle | undefined;
  for (const property of violated.size === 0 ? model.properties.filter(isChecked) : []) {
    const { kind, name, expected } = property;
    if (kind === "reachable" && expected && !reached.has(name)) outcomes.push(`unreached:${name}`);
    if (!isTemporal(kind)) continue;
    graph ??= new FairOracle(model, Number.POSITIVE_INFINITY);
    if (graph.verdictOf(property) === "violated") outcomes.push(`violated:${name}`);
  }
  return {
    outcomes: outcomes.length === 0 ? ["holds"] : outcomes,
    counts: {
      distinct: sum(distinctByDepth),
      generated: sum(generatedByDepth),
      depth: distinctByDepth.length - 1,
      traceLength: violated.get((row.expect ?? "").replace(/^violated:/, "")) ?? null,
    },
  };
}

/** Returns the counts of dscheck's own search for a row and where it kept ignored messages, or null if it exceeds the limit. */
async function searchResult(row: RecordedCheck) {
  const { symmetry = true, deadlock = true, properties = null } = row;
  const parameters = (await specOf(row)).resolve(row.parameters ?? {});
  const spec = await bundled(fileURLToPath(urlOf(row)));
  try {
    // A search that finds a violation in the level where it reaches its limit reports the violation, with the counts so far.
    // With twice the limit these counts are above STATES_MAX.
    const options = { symmetry, deadlock, properties, statesMax: 2 * STATES_MAX, audit: false };
    const { states, levels, failure, verdict, ignoreOff } = await spec.search(options, parameters);
    expect(failure).toBeNull();
    const { distinct, generated } = states;
    return verdict === "stopped" || distinct > STATES_MAX
      ? null
      : { counts: { distinct, generated, depth: levels.length - 1 }, ignoreOff };
  } finally {
    spec.dispose();
  }
}

const rows = manifest
  .filter((row) => isCompared(row) || (row.counts?.distinct === undefined && !row.reduce))
  .map(
    (row) => [row.spec, row.parameters ?? {}, row.properties ?? "all", row.symmetry ?? true, row] as const,
  );

test.for(rows)("%s %j, properties %j, symmetry %s", async ([, , , , row], { skip }) => {
  const spec = await specOf(row);
  const model = spec.instantiate(spec.resolve(row.parameters ?? {}));
  const needsSearch = row.counts?.distinct === undefined || model.ignores.length > 0;
  const searched = needsSearch ? await searchResult(row) : undefined;
  if (searched === null) {
    expect(isCompared(row), "a row above the limit claims the origin reference").toBe(false);
    return skip("above the limit");
  }
  const { outcomes, counts } = referenceResult(row, model.switchIgnoreOff(searched?.ignoreOff));
  expect(outcomes).toContain(row.expect ?? "holds");
  const isLasso = counts.traceLength === null && row.counts?.traceLength !== undefined;
  expect(counts).toMatchObject({
    ...searched?.counts,
    ...row.counts,
    ...(isLasso ? { traceLength: null } : {}),
  });
  if (isLasso) expect(row.origin, "the length of a lasso is not compared").not.toBe("reference");
  else expect(row.origin, "the reference search confirms this row").not.toBe("recorded");
});
