/** Lists that are too long are refused before they fill the memory, and the refusal names the size. */
import { Range } from "immutable";
import { afterEach, expect, test } from "vitest";
import { anyOf, type Model, type State } from "../../../src/index.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";
import { deferred, deferredLength } from "../../../src/spec/values/deferred.ts";
import { limitLists } from "../../../src/spec/values/sizes.ts";
import { DEFAULTS, explore, modelOf } from "../../support/engine.ts";

afterEach(() => {
  takeSpecError();
  limitLists(DEFAULTS.memoryBytesMax);
});

test.each([
  [
    25,
    undefined,
    "calls subsets() on 25 members, which gives 33,554,432 subsets, and the limit is 16,777,216",
  ],
  [40, undefined, "gives 1,099,511,627,776 subsets"],
  [40, 20, "calls subsets(20) on 40 members, which gives 137,846,528,820 subsets"],
])("the subsets of %d ids with the size %s are refused", (count, size, message) => {
  expect(() => modelOf((m) => void m.orderedIds("node", count).subsets(size))).toThrow(message);
});

test("the subsets of 21 ids are refused only as a range", () => {
  const subsetsIn = (m: Model) => m.orderedIds("node", 21).subsets();
  expect(() => modelOf((m) => void subsetsIn(m))).not.toThrow();
  expect(() => modelOf((m) => m.action("A", { q: subsetsIn(m) }, (s) => s))).toThrow(
    "A: the parameter q has 2,097,152 values, and the limit is 1,048,576 instances",
  );
});

test.each<[string, (items: number[]) => unknown]>([
  ["length", (items) => items.length],
  ["an index", (items) => items[1]],
  ["iteration", (items) => [...items]],
  ["a method", (items) => items.map(String)],
  ["in", (items) => 1 in items],
  ["its keys", (items) => Object.keys(items)],
  ["a write", (items) => Object.assign(items, { 0: 9 }).join()],
  ["freezing", (items) => Object.freeze(items).join()],
])("a deferred array is filled for %s", (_, use) => {
  const items: number[] = [];
  const proxy = deferred(items, 2, () => items.push(5, 6));
  expect([deferredLength(proxy), items]).toEqual([2, []]);
  expect(use(proxy)).toEqual(use([5, 6]));
  expect(deferredLength(proxy)).toBeUndefined();
});

test.each([
  [0, 1],
  [2, 780],
  [38, 780],
  [40, 1],
])("40 ids have few subsets of the size %d", (size, count) => {
  modelOf((m) => expect(m.orderedIds("node", 40).subsets(size).size).toBe(count));
});

function* endless(s: State): Iterable<State> {
  for (;;) yield s;
}

const ALL = Range(0, Number.POSITIVE_INFINITY);
const thousand = () => Range(0, 1000);

test.each<[string, (m: Model) => unknown]>([
  ["successors", (m) => m.action("A", endless)],
  ["successors", (m) => m.initial(endless)],
  [
    "successors",
    (m) => {
      const nodes = m.scalarset("node", 1);
      m.faults(nodes, { crash: 1 });
      m.action("A", { i: nodes }, endless);
    },
  ],
  ["successors", (m) => m.action("A", {}, { k: thousand }, (s) => new Array<State>(1000).fill(s))],
  ["values of the parameter k", (m) => m.action("A", {}, { k: () => ALL }, (s) => s)],
  ["combinations of parameter values", (m) => m.action("A", {}, { j: thousand, k: thousand }, (s) => s)],
  ["values of the parameter k of A", (m) => m.action("A", { k: ALL }, (s) => s)],
  ["values in anyOf()", (m) => m.cell("y", anyOf(ALL))],
])("too many %s are refused (%#)", (what, declare) => {
  const memoryBytesMax = 40_000_000;
  limitLists(memoryBytesMax);
  const search = () =>
    explore(
      modelOf((m) => {
        m.cell("x", 0);
        declare(m);
      }),
      { memoryBytesMax },
    );
  expect(search).toThrow(`has more than 100,000 ${what}, which do not fit in memory`);
});
