/** The wrapper that lets a spec with bounds and heartbeats come to rest. */
import { expect, test } from "vitest";
import { ModelSystem } from "../../../src/walks/model-system.ts";
import { PacedSystem } from "../../../src/walks/paced/paced-system.ts";
import { modelOf, reusedMemory } from "../../support/engine.ts";

/** Returns a walk on a leader that sends heartbeats, and on a follower that takes their term. */
function beating() {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const term = m.perNode("term", nodes, 0);
    const net = m.network<{ from: typeof from; to: typeof to; term: number }>("net", nodes, { kind: "bag" });
    const maxTerm = m.bound("maxTerm", 4);
    m.action(
      "Timeout",
      { i: nodes },
      (s, { i }) => s.within(maxTerm, s.get(term, i) + 1) && s.update(term, i, (old) => old + 1),
    );
    m.action("Beat", { i: [from] }, (s) => s.send(net, { from, to, term: s.get(term, from) }));
    m.receive("Hear", net, (s, beat) => s.set(term, to, beat.term));
  });
  const unpaced = new ModelSystem(model, reusedMemory(model), {
    properties: null,
    deadlock: false,
    known: [],
  });
  const paced = new PacedSystem(unpaced, {
    noOpWaitsFor: "change",
    heartbeatsMax: 1,
    avoidsWastedSteps: false,
  });
  let [state] = unpaced.starts;
  const steps = () => paced.choices(state).flatMap((choice) => paced.steps(state, choice));
  const nameOf = (step: ReturnType<typeof steps>[number]) => step.choice.instance.words[0];
  return {
    enabled: () => [...new Set(steps().map(nameOf))],
    budgeted: () => [
      ...new Set(
        steps()
          .filter(({ spendsBudget }) => spendsBudget)
          .map(nameOf),
      ),
    ],
    take(name: string, node = 0) {
      const step = steps().find((one) => nameOf(one) === name && one.node === node)!;
      expect(paced.check(state, step)).toBe("inside");
      state = step.to;
    },
  };
}

test("a step that passes a bound counts as spending a budget", () => {
  expect(beating().budgeted()).toEqual(["Timeout"]);
});

test("a heartbeat waits for the next budgeted step, and a no-op delivery waits until its receiver changes", () => {
  const walk = beating();
  walk.take("Beat");
  expect(walk.enabled()).toEqual(["Timeout"]);
  walk.take("Timeout", 1);
  expect(walk.enabled()).toEqual(["Timeout", "Beat", "Hear"]);
});
