/** Asking for the messages of one sender, if messages have no sender. */
import { expect, test } from "vitest";
import { refiningSpec } from "../../../src/check/refinement/refining-spec.ts";
import { defineRefinement, defineSpec, type Model } from "../../../src/index.ts";
import type { Id } from "../../../src/spec/values/ids.ts";
import { notesMade } from "../../support/doubts.ts";
import { explore, modelOf } from "../../support/engine.ts";

function declarePings(m: Model, type = "Ping") {
  const nodes = m.scalarset("node", 2);
  const net = m.network<{ type: string; to: Id; from?: Id }>("net", nodes, { kind: "sent-set" });
  m.action("Ping", { to: nodes }, (s, { to }) => s.send(net, { type, to }));
  return { nodes, net };
}

test.each(["mailbox", "unignored", "sent"] as const)(
  "%s() with a sender gets a note if no message has one",
  (method) => {
    const model = modelOf((m) => {
      const { nodes, net } = declarePings(m);
      m.invariant(
        "Quiet",
        { i: nodes, j: nodes },
        (s, { i, j }) => i === j || s[method](net, i, j).isEmpty(),
      );
    });
    expect(explore(model, { deadlock: false }).violations).toEqual([]);
    expect(notesMade()).toEqual(["sender:net"]);
  },
);

test("a network may mix messages with and without senders", () => {
  const model = modelOf((m) => {
    const { nodes, net } = declarePings(m);
    m.action("Note", { i: nodes }, (s, { i }) => s.send(net, { type: "Note", from: i, to: i }));
    m.invariant("OnlyNotes", { i: nodes }, (s, { i }) =>
      s.mailbox(net, i, i).every((_, { type }) => type === "Note"),
    );
  });
  // Any subset of two pings and two notes.
  expect(explore(model, { symmetry: false, deadlock: false })).toMatchObject({
    distinct: 16,
    violations: [],
  });
  expect(notesMade()).toEqual([]);
});

test.each([
  ["Ping", []],
  ["Wrong", ["Refines"]],
])("the map of a network includes a message %s without a sender", (type, violated) => {
  const [concrete, abstract] = [type, "Ping"].map((name) =>
    defineSpec({ name, model: (m) => ({ net: declarePings(m, name).net }) }),
  );
  const map = defineRefinement<typeof concrete, typeof abstract>({
    state: (s, { net }) => ({ net: (from: Id, to: Id) => s.mailbox(net, to, from) }),
  });
  const { violations, properties } = explore(refiningSpec(concrete, abstract, map).instantiate({}), {
    deadlock: false,
    keepGoing: true,
  });
  expect(violations.map(({ property }) => property)).toEqual(violated);
  expect(properties.find(({ name }) => name === "MappedStateVaries")?.verdict).toBe("reached");
});
