/** Ids whose names the spec chooses. */
import { expect, test } from "vitest";
import type { Model } from "../../../src/spec/model/model.ts";
import { membersOf, nameOfId } from "../../../src/spec/values/ids.ts";
import { modelOf } from "../../support/engine.ts";

test("ordered ids are in the order of their names, and are found by name", () => {
  let found: unknown[] = [];
  modelOf((m) => {
    const roles = m.orderedIds("role", ["writer", "recoverer"]);
    found = [roles.named("writer").number, roles.named("recoverer").number, `${roles.members[1]}`];
    // @ts-expect-error The compiler knows the names.
    expect(() => roles.named("writter")).toThrow("did you mean writer?");
  });
  expect(found).toEqual([1, 2, "recoverer"]);
});

test.each<[string, (m: Model) => unknown]>([
  ['cannot have a member named "a b"', (m) => m.scalarset("role", ["a b"])],
  ['cannot have a member named "null"', (m) => m.orderedIds("role", ["null"])],
  ["cannot have a member named constructor", (m) => m.scalarset("role", ["constructor"])],
  ["cannot have a member named 1", (m) => m.scalarset("role", [1 as never])],
  ["must have at least one member", (m) => m.scalarset("role", [])],
  ["a positive integer or a list of names, got writer", (m) => m.scalarset("role", "writer" as never)],
  ["role has two members named a", (m) => m.scalarset("role", ["a", "a"])],
  ["role and node both have a member named n1", (m) => [m.scalarset("role", ["n1"]), m.scalarset("node", 1)]],
  [
    "node and role both have a member named n1",
    (m) => [m.scalarset("node", 1), m.orderedIds("role", ["n1"])],
  ],
  ["members of a scalarset are interchangeable", (m) => m.scalarset("role", ["a", "b"]).named("a" as never)],
])("refused: %s", (message, declare) => {
  expect(() => modelOf(declare)).toThrow(message);
});

test.each([
  ["broker bookie book", "b1 bo1 boo1"],
  ["node number client", "n1 nu1 c1"],
  ["nodes n", "n1 n_1"],
  ["ab a2 a-c", "a1 a_1 ac1"],
])("the numbered sets %s have the first members %s", (sets, members) => {
  const { idSets } = modelOf((m) => sets.split(" ").map((name) => m.scalarset(name, 2)));
  expect(idSets.map((set) => nameOfId(membersOf(set)[0])).join(" ")).toBe(members);
});
