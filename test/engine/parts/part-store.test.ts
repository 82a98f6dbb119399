/** Numbers of parts, and of what is seen of them: equal for equal things of one kind, and for nothing else. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import { PartStore } from "../../../src/engine/parts/part-store.ts";
import { ScalarsetMembers } from "../../../src/engine/symmetry/permutation.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { value } from "../../../src/spec/values/value.ts";
import { explore, memoryFor, modelOf } from "../../support/engine.ts";

function storeOf(model: Model): PartStore {
  const parts = new PartStore(model, new ScalarsetMembers(model.idSets, false), memoryFor(model));
  parts.reset();
  return parts;
}

test("a value and an object that wraps it are different parts, whatever the field's name", () => {
  for (const name of ["whole", "fields", "", "a", "a\u0000b"])
    for (const isObjectFirst of [false, true]) {
      const parts = storeOf(modelOf((m) => m.cell<unknown>("x", null)));
      const values = [1, value({ [name]: 1 }), value({ a: 1, b: 1 })];
      const ids = (isObjectFirst ? values.toReversed() : values).map((each) => parts.intern(0, each));
      expect(new Set(ids).size).toBe(3);
    }
});

test("states that differ only by such a wrapper are distinct", () => {
  const { distinct, violations } = explore(
    modelOf((m) => {
      const x = m.cell<unknown>("x", 1);
      m.action("Wrap", (s) => (s.get(x) === 1 ? s.set(x, value({ whole: 1 })) : undefined));
      m.invariant("IsNumber", (s) => typeof s.get(x) === "number");
    }),
    { deadlock: false },
  );
  expect({ distinct, violated: violations.map(({ property }) => property) }).toEqual({
    distinct: 2,
    violated: ["IsNumber"],
  });
});

test("a projection of a part has its own id for each kind and each choice of fields", () => {
  const Pair = Record({ a: 0, b: 0 }, "Pair");
  const parts = storeOf(
    modelOf((m) => {
      m.cell("x", Pair());
      m.cell("y", Pair());
    }),
  );
  // Parts get the same ids in both variables, and views are numbered from 0 as parts are.
  const seen = new Map<string, string>();
  for (const kind of [0, 1])
    for (let a = 0; a < 3; a++)
      for (let b = 0; b < 3; b++) {
        const part = parts.intern(kind, Pair({ a, b }));
        for (const positions of [null, [], [1], [2], [1, 2]] as const) {
          const fields =
            positions === null ? `all ${a} ${b}` : positions.map((at) => [at, [a, b][at - 1]]).join();
          const is = `${kind} ${positions === null ? "" : positions.length} ${fields}`;
          const number = String(parts.internProjection(kind, part, positions));
          expect(seen.get(number) ?? is).toBe(is);
          seen.set(number, is);
        }
      }
  // Of each kind: nine parts, nothing, three values of each field, and nine pairs of them.
  expect(seen.size).toBe(2 * (9 + 1 + 3 + 3 + 9));
});

test("the worker that has grown the index still finds every part", () => {
  const parts = storeOf(modelOf((m) => m.cell("x", 0)));
  // The index grows at 40% of its 65,536 slots.
  const internAll = () => Array.from({ length: 27_000 }, (_, n) => parts.intern(0, n));
  const ids = internAll();
  parts.makeRoom();
  expect(internAll().filter((id, n) => id !== ids[n])).toHaveLength(0);
});
