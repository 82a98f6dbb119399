/** Immutable.js adds no key if `update` gets its default back. A view of a record is a new object after each change. */
import { List, Map } from "immutable";
import { expect, test } from "vitest";
import { Record, update } from "../../src/spec/immutable.ts";
import { explore, modelOf } from "../support/engine.ts";

const Server = Record({ term: 0 }, "DefaultServer");
const Box = Record({ of: Server() }, "DefaultBox");
type Known = Map<string, unknown>;
type Own = ReturnType<typeof Server>;

/** Returns the number of states of a model that changes an empty Map once, with a record of the state. */
function statesAfter(change: (known: Known, own: Own) => Known): number {
  const model = modelOf((m) => {
    const server = m.cell("server", Server());
    const known = m.cell<Known>("known", Map());
    m.action("Note", (s) => s.update(known, (all) => change(all, s.get(server))));
  });
  return explore(model, { audit: false, crossCheck: false }).distinct;
}

const withTerm = (term: number) => (one: unknown) => (one as Own).set("term", term);

test.each<[string, (known: Known, own: Own) => Known]>([
  ["update", (known, own) => known.update("k", own, withTerm(0))],
  ["updateIn", (known, own) => known.updateIn(["k"], own, withTerm(0))],
  [
    "the function update",
    (known, own) => update<string, unknown, Known, unknown>(known, "k", own, withTerm(0)),
  ],
  [
    "a record that holds it",
    (known, own) =>
      known.updateIn(["k"], Box({ of: own }), (box) => (box as Known).update("of", withTerm(0))),
  ],
  [
    "a List that holds it",
    (known, own) => known.update("k", List([own]), (all) => (all as List<unknown>).update(0, withTerm(0))),
  ],
])("a record of the state that comes back unchanged through %s is refused", (_, change) => {
  expect(() => statesAfter(change)).toThrow("the update function returns an equal value");
});

test("results that depend on no view equal those of Immutable.js", () => {
  expect(statesAfter((known, own) => known.update("k", own, withTerm(1)))).toBe(2);
  expect(statesAfter((known, own) => known.update("k", own, (same) => same))).toBe(1);
  expect(statesAfter((known) => known.update("k", Server(), () => Server()))).toBe(2);
  expect(statesAfter((known) => known.update("k", Server({ term: 1 }), withTerm(1)))).toBe(1);
});
