/** `m.hides`: which reads of a property count, and which declarations are refused. */
import type { Model, StateView } from "dscheck";
import { Record } from "immutable";
import { expect, test } from "vitest";
import { takeObservations } from "../../../src/spec/doubts.ts";
import { hiddenReadsIn } from "../../../src/spec/shortcuts/hidden-fields.ts";
import { explore, modelOf } from "../../support/engine.ts";

const Server = Record({ term: 0, votes: 0 });
type Me = ReturnType<typeof Server>;

function declare(m: Model, holds: (me: Me, other: () => number) => boolean) {
  const nodes = m.scalarset("node", 1);
  const server = m.perNode("server", nodes, Server());
  const other = m.cell("other", 0);
  m.reduces("merged votes", true);
  m.action("Start", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.set("term", 1)));
  m.invariant("Mine", { i: nodes }, (s: StateView, { i }) => holds(s.get(server, i), () => s.get(other)));
  return server;
}

test.each<[string, boolean, Parameters<typeof declare>[1]]>([
  ["another field", false, (me) => me.term < 2],
  ["no field", false, () => true],
  ["the field in a later state", true, (me) => me.term === 0 || me.votes === 0],
  ["the whole record", true, (me) => Object.keys(me.toObject()).length === 2],
  ["another variable", true, (_, other) => other() === 0],
])("a property that reads %s can observe the shortcut: %s", (_, observes, holds) => {
  takeObservations();
  explore(modelOf((m) => m.hides("merged votes", declare(m, holds), ["votes"], ["Mine"])));
  expect(hiddenReadsIn(takeObservations())).toEqual(
    observes ? [{ shortcut: "merged votes", property: "Mine" }] : [],
  );
});

test.each([
  ["merged", "Mine", "names the shortcut merged, which no earlier m.reduces() declares"],
  ["merged votes", "Yours", "names the property Yours, which is not declared before it"],
])("the shortcut %s with the property %s is refused", (shortcut, property, message) => {
  expect(() =>
    modelOf((m) =>
      m.hides(
        shortcut,
        declare(m, () => true),
        ["votes"],
        [property],
      ),
    ),
  ).toThrow(message);
});

test("a misspelt field is refused, because no read of it would ever count", () => {
  const holds = () => true;
  expect(() => modelOf((m) => m.hides("merged votes", declare(m, holds), ["vote"], ["Mine"]))).toThrow(
    "names the field vote, which server lacks",
  );
});
