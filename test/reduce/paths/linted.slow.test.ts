/** Specs that the search by paths understands only with the facts and the edits of the lint. */
import { expect, test } from "vitest";
import { resultOfAttempt } from "../../../src/search/attempt/outcome.ts";
import { specText } from "../../cli/binary.ts";
import { bundledText } from "../../support/engine.ts";

const TWO_NODES = `const nodes = m.scalarset("node", 2);
  const leads = m.perNode("leads", nodes, false);
  m.action("Lead", { i: nodes }, (s, { i }) => s.set(leads, i, true));`;

/** The invariant tests each pair of nodes once, so only all its instances together are symmetric. */
const pairsOnce = (isSkipped: string, before = ""): string => `${TWO_NODES} ${before}
  m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => ${isSkipped} || !s.get(leads, i) || !s.get(leads, j));`;

const MODELS: Readonly<Record<string, string>> = {
  "an order from hash codes": pairsOnce("i.hashCode() <= j.hashCode()"),
  "an order from a side effect": pairsOnce(
    "order.indexOf(i) <= order.indexOf(j)",
    "const order = []; nodes.every((i) => order.push(i));",
  ),
  "an order from a list": pairsOnce("order.indexOf(i) <= order.indexOf(j)", "const order = [...nodes];"),
  "=== between a Map by node and its update": `const nodes = m.scalarset("node", 2);
    const acked = m.perNode("acked", nodes, nodes.toMap(() => 0));
    const isRepeated = m.perNode("isRepeated", nodes, false);
    m.action("Ack", { i: nodes, j: nodes }, (s, { i, j }) => {
      const before = s.get(acked, i);
      const after = before.set(j, 1);
      return after === before ? s.set(isRepeated, i, true) : s.set(acked, i, after);
    });
    m.invariant("Safe", { i: nodes }, (s, { i }) => !s.get(isRepeated, i));`,
};

test.for(Object.keys(MODELS))("%s hides no violation", async (name) => {
  const spec = await bundledText(specText({ model: MODELS[name] }));
  try {
    for (const audit of [false, true]) {
      const outcome = await spec.searchOnce({ method: "paths", deadlock: false, audit });
      expect(resultOfAttempt(outcome).violations).toMatchObject([{ property: "Safe" }]);
    }
  } finally {
    spec.dispose();
  }
});
