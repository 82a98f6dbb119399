/** `m.reachable` with ranges. */
import { expect, test } from "vitest";
import { SLOTS_READ } from "../../src/engine/properties/read-sets.ts";
import { reachedAt } from "../../src/engine/step/evaluate.ts";
import { Stepper } from "../../src/engine/step/stepper.ts";
import type { CheckpointSchema, StoredSearch } from "../../src/search/checkpoint/checkpoint.ts";
import { withGoalRanges } from "../../src/search/checkpoint/goal-ranges.ts";
import { explore, modelOf } from "../support/engine.ts";

function modelWith(range: readonly number[], isGoal = (level: number, n: number): boolean => level === n) {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const level = m.perNode("level", nodes, 0);
    m.action("Raise", { i: nodes }, (s, { i }) => s.set(level, i, Math.min(2, s.get(level, i) + 1)));
    m.final("AllRaised", (s) => nodes.every((i) => s.get(level, i) === 2));
    m.reachable("Goal", { i: nodes, n: range }, (s, { i, n }) => isGoal(s.get(level, i), n));
  });
}

test.each([
  [[7, 2], "reached"],
  [[7, 8], "unreached"],
  [[], "unreached"],
])("a goal over %j is %s", (range, verdict) => {
  expect(explore(modelWith(range)).properties).toMatchObject([{ name: "Goal", verdict }]);
});

test.each([0, 1])("an error at depth %i is reported, although another combination is true there", (depth) => {
  const model = modelWith([1, 2], (level, n) => {
    if (level === depth && n === 2) throw new Error("wrong");
    return level === depth;
  });
  expect(explore(model).violations).toMatchObject([{ kind: "property-error", message: "wrong" }]);
});

test("the stepper needs one true combination, and names the goal once", () => {
  const stepper = new Stepper(modelWith([7, 0]));
  const states = stepper.initialStates();
  expect(stepper.isTrue(stepper.model.properties[0], states[0])).toBe(true);
  expect(reachedAt(stepper, { states })).toEqual(["Goal"]);
});

test("in a stored search, each new instance of a goal inherits the slots that the goal has read", () => {
  const checks = (goals: number, invariants: number) => [
    ["step", "S", 2],
    ["reachable", "G", goals],
    ["invariant", "I", invariants],
  ];
  const stored = { model: { checks: checks(1, 1) }, tables: { [SLOTS_READ]: [1, 2, 3, 4, 5, 6, 7, 8] } };
  const schema = { model: { checks: checks(3, 3) }, slotCount: 40 };
  expect(withGoalRanges(stored as unknown as StoredSearch, schema as unknown as CheckpointSchema)).toEqual({
    model: { checks: checks(3, 1) },
    tables: { [SLOTS_READ]: [1, 2, 3, 4, 5, 6, 5, 6, 5, 6, 7, 8] },
  });
});
