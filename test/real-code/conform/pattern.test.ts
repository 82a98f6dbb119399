import { List, Map, Record, Set } from "immutable";
import { expect, test } from "vitest";
import type spec from "../../../specs/systems/etcd-raft.ts";
import { defineMap, value } from "../../../src/index.ts";
import { Bag, checkPattern, differences, fits } from "../../../src/real-code/conform/pattern.ts";
import { ModelValue } from "../../../src/spec/values/ids.ts";

const n1 = new ModelValue("node", 0, "n1");
const Server = Record({ term: 2, log: List([1, 2]) }, "Server");
const pair = [value({ a: 1, b: 1 }), value({ a: 1, b: 2 })];

const CASES: readonly (readonly [pattern: unknown, value: unknown, fits: boolean])[] = [
  ["n1", n1, true],
  ["n2", n1, false],
  [{}, n1, false],
  ["1", 1, false],
  [null, 0, false],
  [{}, null, false],
  [{ term: 2 }, Server(), true],
  [{ log: [2, 1] }, Server(), false],
  [{ log: [1] }, Server(), false],
  [{ log: { size: 2, has: 1 } }, Server(), true],
  [{ has: 3 }, Set([1]), false],
  [{ has: {} }, Set(), false],
  [[2, 1], Set([1, 2]), true],
  [[1, 1], Set([1, 2]), false],
  [[{ a: 1 }, { b: 1 }], new Bag(pair), true],
  [[{ b: 1 }, { b: 1 }], new Bag(pair), false],
  [{ n1: 1 }, Map([[n1, 1]]), true],
  [{ 7: 1 }, Map([[7, 1]]), true],
  [{ n2: () => true }, Map([[n1, 1]]), false],
  [{}, Map({ a: 1 }), false],
  [{ a: 1 }, Map({ a: 1, b: 2 }), false],
  [{ has: { a: 1 }, size: 2 }, Map({ a: 1, b: 2 }), true],
  [{ has: { c: 1 } }, Map({ a: 1 }), false],
  [{ size: 7 }, Map({ size: 7 }), true],
  [{ c: 1 }, pair[0], false],
  [(n: number) => n > 1, 2, true],
  [(n: number) => n > 1, 1, false],
];

test.each(CASES)("%j fits if and only if there is no difference (%#)", (pattern, given, expected) => {
  expect(fits(pattern, given)).toBe(expected);
  expect(differences(pattern, given).length === 0).toBe(expected);
});

test("a difference is the innermost value", () => {
  expect(differences({ term: 2, log: [1, 3] }, Server())).toEqual([
    { path: ["log", "1"], logged: 3, spec: 2 },
  ]);
});

test("a pattern that would match everything or nothing by accident is refused", () => {
  expect(() => checkPattern({ a: [undefined] }, "after")).toThrow("after.a.0 is undefined");
  expect(() => checkPattern({ a: 2 ** 60 }, "after")).toThrow("log it as a string");
  expect(() => checkPattern(new Date(0), "after")).toThrow("not plain data");
  expect(() => fits({}, Set([1]))).toThrow("log the value as an array");
  expect(() => fits({ trem: 2 }, Server())).toThrow("did you mean term?");
  expect(() => fits(() => "yes", 1)).toThrow("return true or false");
});

// `npm run types` fails if one of these is accepted.
defineMap<typeof spec, { term: number }>({
  // @ts-expect-error: no such parameter
  parameters: { servers: 3 },
  kind: () => "good",
  events: {
    good: {
      state: ({ term }) => ({ server: { n1: { currentTerm: term, votedFor: "n1", log: { size: 1 } } } }),
    },
    // @ts-expect-error: no such variable
    variable: { state: () => ({ sever: {} }) },
    // @ts-expect-error: no such field
    field: { state: ({ term }) => ({ server: { n1: { term } } }) },
    // @ts-expect-error: no such role
    value: { state: () => ({ server: { n1: { role: "chief" } } }) },
    // @ts-expect-error: no such type of message
    message: { action: "HandleMsgApp", message: () => ({ type: "Append" }) },
  },
});
