/** The search by paths on a model whose bound is "any". */
import { expect, test } from "vitest";
import type { ModelValue } from "../../../src/index.ts";
import { BoundedPaths } from "../../../src/reduce/refute/bounded-paths.ts";
import { systemFor } from "../../../src/reduce/sets/traces.ts";
import { type Reporter, WorkerContext } from "../../../src/search/context.ts";
import { modelOf, reusedMemory, searchOptions } from "../../support/engine.ts";

type Node = ModelValue<"node">;

/** Returns the path to a node that hears of the term 3, if a suspicion has needed so many rounds. */
function failureAfter(rounds: number, seesOrder = false) {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const term = m.perNode("term", nodes, 0);
    const heard = m.perNode("heard", nodes, 0);
    const net = m.network<{ from: Node; to: Node; term: number }>("net", nodes, { kind: "bag" });
    m.hasUnlimitedParameter = true;
    const maxTerm = m.bound("maxTerm", Number.POSITIVE_INFINITY);
    m.action("Stand", { i: nodes, j: nodes }, (s, { i, j }) => {
      const next = s.get(term, i) + 1;
      const message = { from: i, to: j, term: next };
      return i !== j && s.within(maxTerm, next) && s.set(term, i, next).send(net, message);
    });
    m.receive("Hear", net, (s, message) => s.set(heard, message.to, message.term));
    m.invariant(
      "Early",
      { i: nodes },
      (s, { i }) => (seesOrder && [...nodes][0] === i) || s.get(heard, i) < 3,
    );
  });
  const setup = { memory: reusedMemory(model), worker: 0, options: searchOptions({ deadlock: false }) };
  const context = new WorkerContext(model, setup, {} as Reporter);
  return new BoundedPaths(context, rounds).failureIn(systemFor(context, () => true));
}

test("the limit rises until a failure has a trace in the unchanged model", () => {
  expect(failureAfter(2)?.failure).toBe("Early");
});

test("a property that depends on the order of ids is searched without symmetry", () => {
  expect(failureAfter(2, true)?.failure).toBe("Early");
});

test("the limit ends one above the rounds of the suspicion", () => {
  expect(failureAfter(1)).toBeNull();
});
