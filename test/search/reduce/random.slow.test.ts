/** On random specs, the sets of a reduced search contain exactly the reachable states, and every verdict is the same. */
import { expect, test } from "vitest";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { modelOf } from "../../support/engine.ts";
import { TIMEOUT_MS } from "../../support/random-runs.ts";
import { modelOfText } from "../../support/written/load.ts";
import { writtenSpec } from "../../support/written/written-spec.ts";
import { compare, reducedCountOf, seedsFrom } from "./compare.ts";
import { randomProtocol } from "./random-protocol.ts";

test("protocols of requests and replies agree", { timeout: TIMEOUT_MS }, () => {
  expect(reducedCountOf(randomProtocol, seedsFrom(1, 12))).toBeGreaterThan(5);
});

test("specs that use the whole language agree", { timeout: TIMEOUT_MS }, () => {
  expect(reducedCountOf((seed) => modelOfText(writtenSpec(seed)), seedsFrom(1, 12))).toBeGreaterThan(0);
});

test("a step that spends a budget twice reaches it, even if a send also refuses the step", () => {
  const declare = () =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const heard = m.perNode("heard", nodes, false);
      const sends = m.budget("sends", 1);
      const net = m.network<{ from: ModelValue<"node">; to: ModelValue<"node"> }>("net", nodes, {
        kind: "bag",
      });
      m.action("SendTwice", { i: nodes }, (s, { i }) => {
        const message = { from: i, to: i };
        return s.spend(sends).send(net, message).spend(sends).sendOnce(net, message);
      });
      m.receive("Hear", net, (s, { to }) => s.set(heard, to, true));
      m.invariant("Silent", { i: nodes }, (s, { i }) => !s.get(heard, i));
    });
  expect(compare(declare, 2)).not.toBeNull();
});
