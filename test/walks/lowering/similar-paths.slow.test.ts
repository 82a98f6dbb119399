/** A known trace leads to a failure with lower budgets where a short search and new walks do not. */
import { expect, test } from "vitest";
import { defineSpec, type Spec } from "../../../src/spec/define-spec.ts";
import { integer } from "../../../src/spec/parameters.ts";
import { Descent } from "../../../src/walks/lowering/descent.ts";
import { Probes } from "../../../src/walks/lowering/probes.ts";
import { VariedModels } from "../../../src/walks/varied-models.ts";
import { DEFAULTS, explore } from "../../support/engine.ts";

/** A lock opens after 12 right digits and three coins. With `least=7`, the first digit needs seven coins. */
const lock = defineSpec({
  name: "lock",
  parameters: {
    coins: integer({ default: 7, meaning: "coins" }),
    least: integer({ default: 0, meaning: "the coins before the first digit" }),
  },
  model(m, p) {
    const [right, paid, wrong] = [m.cell("right", 0), m.cell("paid", 0), m.cell("wrong", 0)];
    const others = m.cell("others", 0);
    const coins = m.budget("coins", p.coins);
    m.action("Pay", (s) => s.spend(coins).update(paid, (n) => n + 1));
    m.action("Dial", { d: [0, 1, 2, 3, 4, 5, 6, 7] }, (s, { d }) => {
      if (s.get(paid) < p.least || s.get(right) < 0) return;
      return s.set(right, d === s.get(right) % 8 ? s.get(right) + 1 : -1);
    });
    // These steps make the model too large for a short search. Only a search without `least` has them.
    for (const [name, one] of Object.entries({ wrong, others }))
      m.action(`Mix_${name}`, { d: [1, 2, 3, 4, 5, 6, 7, 8] }, (s, { d }) =>
        p.least === 0 && s.get(right) < 0 ? s.update(one, (n) => (9 * n + d) % 1000) : undefined,
      );
    m.invariant("Shut", (s) => s.get(right) < 12 || s.get(paid) < 3);
  },
});

const spec = lock as unknown as Spec;

test("a trace that spends seven coins shrinks to the three that the failure needs", {
  tags: "costly",
}, () => {
  const [violation] = explore(spec.instantiate({ coins: 7, least: 7 }), { deadlock: false }).violations;
  expect(violation!.trace).toHaveLength(1 + 7 + 12);
  const parameters = { coins: 7, least: 0 };
  const space = new VariedModels(spec, { parameters, model: spec.instantiate(parameters) }, null);
  const options = { ...DEFAULTS, depthMax: 200 };
  const probes = new Probes({ spec, space, violation: violation!, options, seed: 1, walkSteps: 0 });
  expect(probes.search(space.with(space.given, "coins", 3)!)).toBe("too large");
  const descent = new Descent(space.given, space, probes, (sized) => sized);
  expect(descent.lowest(null).parameters.coins).toBe(3);
  // Once the allowance is spent, a descent keeps what it has.
  while (!probes.allowance.isSpent) probes.search(space.with(space.given, "coins", 3)!);
  const late = new Descent(space.given, space, probes, (sized) => sized);
  expect(late.lowest(null).parameters.coins).toBe(7);
});
