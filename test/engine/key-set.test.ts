import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KeySet } from "../../src/engine/key-set.ts";

// A property of 1,100 variables has keys that are longer than what a set begins with.
test.each([1, 2, 3, 64, 700, 1024, 1025, 2200])(
  "the set has exactly the added keys (length %d)",
  async (length) => {
    const key = fc
      .tuple(fc.nat({ max: 3 }), fc.nat({ max: 3 }), fc.nat({ max: 3 }))
      .map(([first, middle, last]) => {
        const words = new Int32Array(length);
        words[length - 1] = last;
        words[length >> 1] = middle;
        words[0] = first;
        return words;
      });
    await fc.assert(
      fc.property(fc.array(fc.record({ key, isAdded: fc.boolean() }), { maxLength: 40 }), (steps) => {
        const set = new KeySet(length);
        const added = new Set<string>();
        for (const { key, isAdded } of steps) {
          expect(set.has(key)).toBe(added.has(key.join()));
          if (!isAdded) continue;
          set.add(key);
          added.add(key.join());
        }
      }),
      { numRuns: 50 },
    );
  },
);
