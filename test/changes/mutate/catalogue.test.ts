import { expect, test } from "vitest";
import { catalogueOf } from "../../../src/changes/mutate/evidence/catalogue.ts";
import type { MutableSpec } from "../../../src/changes/mutate/evidence/mutable-spec.ts";

/** The even ones of six mutants fail. */
function specWith(tried: number[]): MutableSpec {
  return {
    mutantsOfRules: async () => [0, 1, 2, 3, 4, 5],
    models: async () => [0],
    sizeOf: async () => null,
    seek: async () => ({ witnesses: [] }),
    sample: async ({ inRules }: { inRules: number }) => {
      tried.push(inRules);
      return { witnesses: inRules % 2 === 0 ? [{ kind: "property", name: "Safe" }] : [] };
    },
  } as unknown as MutableSpec;
}

test("a catalogue that is cut short has the nearest mutants, and a later run completes it", async () => {
  const tried: number[] = [];
  const distanceOf = (mutant: number) => Math.abs(mutant - 4);
  const earlier = await catalogueOf(specWith(tried), {
    distanceOf,
    mayContinue: (count) => count < 3,
  });
  expect([tried, earlier.triedCount, earlier.untried]).toEqual([[4, 3, 5], 3, [2, 1, 0]]);
  expect(await catalogueOf(specWith(tried), { earlier })).toEqual(await catalogueOf(specWith([])));
  expect(tried).toHaveLength(6);
});
