/** On random specs, the sets of a reduced search contain exactly the reachable states, and every verdict is the same. */
import { expect, test } from "vitest";
import type { ModelValue } from "../../src/spec/values/ids.ts";
import { modelOf } from "../support/engine.ts";
import { TIMEOUT_MS } from "../support/random-runs.ts";
import { modelOfText } from "../support/written/load.ts";
import { writtenSpec } from "../support/written/written-spec.ts";
import { compareCombinations } from "./combinations/compare.ts";
import { withActions } from "./combinations/with-actions.ts";
import { withRounds } from "./combinations/with-rounds.ts";
import { withoutRounds } from "./combinations/without-rounds.ts";
import { compare, compareAll, seedsFrom } from "./compare.ts";
import { randomProtocol } from "./random-protocol.ts";

test("protocols of requests and replies agree", { tags: "costly", timeout: TIMEOUT_MS }, () => {
  expect(compareAll(randomProtocol, seedsFrom(2, 11))).toEqual({ compared: 11, reduced: 7 });
});

test("specs that use the whole language agree", { tags: "costly", timeout: TIMEOUT_MS }, () => {
  // Few of these specs have a local step. If the generator changes, choose seeds that have one.
  const seeds = [3, 4, 6, 7, 18, 22, 23];
  expect(compareAll((seed) => modelOfText(writtenSpec(seed)), seeds)).toEqual({
    compared: seeds.length,
    reduced: seeds.length,
  });
});

test.for([2, 3, 4, 5, 7, 8])("properties see the same combinations of values in protocol %i", (seed) => {
  expect(compareCombinations(withoutRounds, seed)).toBe("without rounds");
});

test.for([2, 3, 5, 6, 7, 8, 9, 10])("rounds keep all combinations of values in protocol %i", (seed) => {
  expect(compareCombinations(withRounds, seed)).toBe("with rounds");
});

test.for([4, 11, 12])("protocol %i breaks a condition of rounds, and loses no combination", (seed) => {
  expect(compareCombinations(withRounds, seed)).toBe("without rounds");
});

test.for(seedsFrom(4, 8))(
  "local actions and subsumed budgets keep all combinations in protocol %i",
  (seed) => {
    expect(compareCombinations(withActions, seed)).toBe(seed % 2 === 0 ? "with rounds" : "without rounds");
  },
);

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
