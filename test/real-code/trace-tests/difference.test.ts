/** The comparison of the user's values with the spec's. */
import { runInNewContext } from "node:vm";
import * as fc from "fast-check";
import { Map as ImmutableMap, Set as ImmutableSet, List, Record } from "immutable";
import { expect, test } from "vitest";
import type { Itf } from "../../../src/engine/step/trace.ts";
import { PARTIAL_LEVELS, ValueComparison } from "../../../src/real-code/trace-tests/follow/difference.ts";
import { plainCopy } from "../../../src/real-code/trace-tests/plain-data.ts";

const SERVER: Itf = {
  term: 1,
  log: [{ term: 1, command: 7 }],
  votes: { "#set": ["n1", "n2"] },
  next: { "#map": [[1, 2]] },
};
const STATE: Itf = { server: { "#map": [["n1", SERVER]] }, requests: 0 };

function pathOfDifference(server: unknown): string | null {
  return (
    new ValueComparison()
      .difference(STATE, { server: { n1: server } }, PARTIAL_LEVELS)
      ?.path.replace(".server[n1]", "") ?? null
  );
}

class WithGetter {
  get term() {
    return 2;
  }
}

test.each([
  [{ term: 1 }, null],
  [{ votes: ["n2", "n1"], next: { 1: 2 } }, null],
  [{ votes: new Set(["n2", "n1"]), next: new Map([[1, 2]]) }, null],
  [
    Record({
      votes: ImmutableSet(["n1", "n2"]),
      next: ImmutableMap([[1, 2]]),
      log: List([{ term: 1, command: 7 }]),
    })(),
    null,
  ],
  [runInNewContext('({ votes: new Set(["n1", "n2"]), next: new Map([[1, 2]]) })'), null],
  [{ term: "1" }, ".term"],
  [{ term: undefined }, ".term"],
  [new WithGetter(), ".term"],
  [{ trem: 1 }, ".trem"],
  [{ trem: undefined }, ".trem"],
  [{ log: [{ term: 1 }] }, ".log[0].command"],
  [{ log: [{ term: 1, command: 7, index: undefined }] }, null],
  [{ log: [] }, ".log"],
  [{ log: { length: 1 } }, ".log"],
  [{ votes: ["n1", "n1"] }, ".votes"],
  [{ votes: ["n1", "n2", "n2"] }, ".votes"],
  [{ next: {} }, ".next[1]"],
  [{ next: { 1: 2, 3: 4 } }, ".next[3]"],
  [{ next: [2] }, ".next"],
  [{}, null],
  [Promise.resolve({ term: 1 }), ""],
  [null, ""],
  [[], ""],
])("%o differs at %s", (server, path) => {
  expect(pathOfDifference(server)).toBe(path);
});

test.each([
  [{ "#map": [[{ a: 1, b: 2 }, true]] }, new Map([[{ b: 2, a: 1 }, true]])],
  [[], {}],
])("%j equals %o", (expected, actual) => {
  expect(new ValueComparison().difference(expected, actual)).toBeNull();
});

const { value: VALUES } = fc.letrec<{ value: Itf }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<Itf>(null, true, 0, 1, "a", { "#bigint": "1" }),
    fc.array(tie("value"), { maxLength: 2 }),
    fc.record({ x: tie("value") }, { noNullPrototype: true }),
    tie("value").map((item) => ({ "#set": [item] })),
    tie("value").map((item) => ({ "#map": [["k", item]] })),
  ),
}));

test("two values have no difference exactly if their plain data are equal", async () => {
  const textOf = (value: Itf) =>
    JSON.stringify(plainCopy(value), (_, item) => (typeof item === "bigint" ? "big" : item));
  const property = fc.property(VALUES, VALUES, (one, other) => {
    expect(new ValueComparison().difference(one, plainCopy(one))).toBeNull();
    expect(new ValueComparison().difference(one, plainCopy(other)) === null).toBe(
      textOf(one) === textOf(other),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});
