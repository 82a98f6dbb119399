/** Skipping idle steps together with the cross-check, `m.linearizable` and bounds. */
import { expect, test } from "vitest";
import { NOTE_TAGS } from "../../../src/engine/parts/note-tags.ts";
import { register } from "../../../src/spec/linearizable/objects.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { Id } from "../../../src/spec/values/ids.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { ALL_STEPS, expectSameFindings, skipping } from "./compare.ts";

function oneNode(m: Model) {
  const nodes = m.scalarset("node", 1);
  return { one: { i: nodes }, net: m.network<{ to: Id; n: number }>("net", nodes, { kind: "bag" }) };
}

/** The state after an idle Hear is also reached by Suspect and Hear, so the search stores it one level later. */
function heartbeats(m: Model): void {
  const { one, net } = oneNode(m);
  const sent = m.cell("sent", 0);
  const suspects = m.cell("suspects", false);
  m.action("Beat", one, (s, { i }) => s.update(sent, (n) => n + 1).send(net, { to: i, n: s.get(sent) }));
  m.action("Suspect", (s) => !s.get(suspects) && s.set(suspects, true));
  m.receive("Hear", net, (s) => s.set(suspects, false));
  m.invariant("Few", (s) => s.get(sent) < 8);
}

test.each([{ depthMax: 6 }, { keepGoing: false }])("the cross-check accepts a search with %o", (options) => {
  const found = skipping(modelOf(heartbeats), options) as Explored;
  expect(found.crossChecked).toBeGreaterThan(0);
  expectSameFindings(found, explore(modelOf(heartbeats), { ...ALL_STEPS, ...options }));
});

test("a linearizable register is not vacuous", () => {
  const model = modelOf((m) => {
    const ops = m.linearizable("Linearizable", register(0));
    const { one, net } = oneNode(m);
    const reads = m.budget("reads", 1);
    m.action("Read", one, (s, { i }) =>
      ops.call(s.spend(reads), i, { type: "read" }).send(net, { to: i, n: 0 }),
    );
    m.receive("Answer", net, (s, { to, n }) => ops.returns(s, to, n));
  });
  expect(skipping(model)).toMatchObject({ properties: [{ verdict: "holds" }] });
});

test("no two kinds of note have the same tag", () => {
  const tags = Object.values(NOTE_TAGS).flatMap((some) => Object.values(some));
  expect(tags).toEqual([...new Set(tags)]);
});

test("an idle delivery still reports the bound that made it idle", () => {
  const model = modelOf((m) => {
    const { one, net } = oneNode(m);
    const maxTerm = m.bound("maxTerm", 1);
    const term = m.cell("term", 0);
    m.action("Propose", one, (s, { i }) => s.sendIfNew(net, { to: i, n: 2 }));
    m.receive("Adopt", net, (s, { n }) => (s.within(maxTerm, n) ? s.set(term, n) : s));
  });
  expect(skipping(model)).toMatchObject({ bounds: [{ name: "maxTerm", hit: true }] });
});
