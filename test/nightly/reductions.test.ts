/** Every reduction of the packaged specs, with every seeded bug: `npm run test:nightly`. */
// Resumes at any test.
import { describe, expect, test } from "vitest";
import { type Comparison, type Failures, failures } from "./comparison.ts";
import { RAFT } from "./raft.ts";
import { ZAB } from "./zab.ts";

const comparisons: readonly Comparison[] = [RAFT, ZAB];

/** What a reduction leaves out can be a hundred times as much. A search that ends here has seen what is near. */
const STATES_MAX = 200_000;

describe.each(comparisons)("$spec.name", ({ spec, reductions, bugs, unseen = {} }) => {
  describe.each(Object.entries(bugs))("bug=%s %j", (bug, values) => {
    let reduced: Failures = { properties: [], isComplete: false };

    test("fails a property", () => {
      reduced = failures(spec, { ...values, bug }, 4 * STATES_MAX);
      expect(reduced.properties).not.toEqual([]);
    });

    test.each(reductions)("fails the same without the reduction %s", (unreduced) => {
      const isSeen = (name: string): boolean => unseen[unreduced]?.includes(name) !== true;
      const all = failures(spec, { ...values, bug, unreduced }, STATES_MAX);
      const [found, expected] = [all, reduced].map(({ properties }) => properties.filter(isSeen));
      if (reduced.isComplete) expect(expected).toEqual(expect.arrayContaining(found!));
      if (all.isComplete) expect(found).toEqual(expect.arrayContaining(expected!));
    });
  });
});
