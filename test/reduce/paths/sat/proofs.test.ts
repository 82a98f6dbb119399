/** An independent checker verifies all refutations of a whole search. test/nightly/paths-proofs.test.ts has larger ones. */
import { expect, test } from "vitest";
import raft from "../../../../examples/paper/raft.ts";
import { modelOf } from "../../../support/engine.ts";
import { byPaths } from "../by-paths.ts";
import { withCheckedProofs } from "./proof-checker.ts";

test("the refutations for a small Raft follow from its formulas", () => {
  const model = raft.instantiate(raft.resolve({ requests: 1 }));
  const { result, learned, refuted } = withCheckedProofs(() => byPaths(model, { audit: false }));
  expect(result).toMatchObject({ violations: [], paths: { waiting: 0 } });
  expect(learned).toBeGreaterThan(0);
  expect(refuted).toBeGreaterThan(0);
});

test("the checker also gets the refutation that ends the growth of cases", () => {
  // No property can fail, and `Spend` is enabled at first. So the only question is whether it can happen twice.
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [a, b] = nodes.members;
    const at = m.perNode("at", nodes, 0);
    const net = m.network<{ to: typeof a; side: number }>("net", nodes, { kind: "set" });
    const spends = m.budget("spends", 2);
    m.action(
      "Choose",
      { side: [1, 2] },
      (s, { side }) => s.get(at, a) === 0 && s.set(at, a, side).send(net, { to: b, side }),
    );
    m.receive("Spend", net, (s, { side }) => s.get(at, b) === side - 1 && s.spend(spends).set(at, b, side));
  });
  const { result, refuted } = withCheckedProofs(() => byPaths(model));
  expect(result).toMatchObject({ violations: [], paths: { done: 2, waiting: 0 } });
  expect(refuted).toBe(1);
});
