/** Lemma 16: the search by paths omits the crashes, pauses and partitions that only disable steps. */
import { expect, test } from "vitest";
import type { Model } from "../../../src/index.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";
import { twoNodes } from "./situations/situation.ts";

type Declared = ReturnType<typeof twoNodes> & { readonly faults: ReturnType<Model["faults"]> };

/** The node `a` greets `b`, which then counts. */
function modelWith(budgets: Record<string, number>, declare: (m: Model, declared: Declared) => void): Model {
  return modelOf((m) => {
    const declared = twoNodes(m, "bag");
    const { nodes, b, at, net, message } = declared;
    m.action(
      "Greet",
      { i: nodes },
      (s, { i }) => i !== b && s.get(at, i) === 0 && s.set(at, i, 1).send(net, message("Hello", b)),
    );
    m.receive("Hear", net, (s, { to }) => s.set(at, to, 2));
    m.perNode("disk", nodes, 0, { persistent: true });
    declare(m, { ...declared, faults: m.faults(nodes, budgets) });
  });
}

const OUTAGES = [{ crash: 1 }, { pause: 1 }, { partition: 1 }, { crash: 1, restart: 1 }] as Record<
  string,
  number
>[];

test.for(OUTAGES)(
  "with %j, the verdicts and the enabled actions are those of the ordinary search",
  (budgets) => {
    for (const highest of [1, 2]) {
      const model = () =>
        modelWith(budgets, (m, { nodes, at }) =>
          m.invariant("Low", { i: nodes }, (s, { i }) => s.get(at, i) <= highest),
        );
      const expected = explore(model(), { deadlock: false }).violations.map(({ property }) => property);
      const found = byPaths(model());
      expect(expected).toEqual(highest === 1 ? ["Low"] : []);
      expect(found).toMatchObject({ violations: expected.map((property) => ({ property })) });
      if (highest === 2 && typeof found !== "string") expect(found.whyNever ?? {}).toEqual({});
    }
  },
);

test("a restart that loses no data is enabled after a crash", () => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const disk = m.perNode("disk", nodes, 0, { persistent: true });
    m.perNode("memory", nodes, 0);
    m.action("Write", { i: nodes }, (s, { i }) => s.set(disk, i, 1));
    m.faults(nodes, { crash: 1, restart: 1 });
    m.invariant("Low", { i: nodes }, (s, { i }) => s.get(disk, i) <= 1);
  });
  const found = byPaths(model);
  expect(found).toMatchObject({ violations: [] });
  if (typeof found !== "string") expect(found.whyNever ?? {}).toEqual({});
});

test.for<[string, string, Parameters<typeof modelWith>[1]]>([
  [
    "an action that waits for a crash",
    "action TakeOver has a step that needs a crash, a pause or a partition",
    (m, { nodes, a, at, faults }) =>
      m.action("TakeOver", { i: nodes }, (s, { i }) => i !== a && faults.isDown(s, a) && s.set(at, i, 9)),
  ],
  [
    "an invariant that asks about a crash",
    "the spec reads down",
    (m, { a, faults }) => m.invariant("Up", (s) => !faults.isDown(s, a)),
  ],
  [
    "a constraint that asks about a crash",
    "the spec reads down",
    (m, { a, faults }) => m.constraint("Up", (s) => !faults.isDown(s, a)),
  ],
  [
    "a step property that a crash violates",
    "the step property Moves fails if its node does not change",
    (m, { b, at }) =>
      m.stepProperty("Moves", (s, next) => s.get(at, b) !== next.get(at, b), { except: ["Greet"] }),
  ],
])("it objects to %s", ([, objection, declare]) => {
  expect(byPaths(modelWith({ crash: 1 }, declare))).toBe(objection);
});
