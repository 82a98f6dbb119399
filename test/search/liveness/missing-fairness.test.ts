/** An action is blamed for a lack of progress only if the property holds once the action is fair. */
import { List } from "immutable";
import { expect, test } from "vitest";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { missingFairnessOf } from "../../../src/search/liveness/missing-fairness.ts";
import { defineSpec } from "../../../src/spec/index.ts";

type Kind = "eventually" | "infinitelyOften" | "eventuallyAlways";

/** Each action moves a token between two places. It starts at 0, and the goal is 2. Request only spends a budget. */
function blamed(moves: Record<string, [number, number]>, kind: Kind = "eventually", requestCount = 1) {
  const spec = defineSpec({
    name: "token",
    parameters: {},
    model(m) {
      const place = m.cell<number>("place", 0);
      const requests = m.budget("requests", requestCount);
      m.action("Request", (s) => s.spend(requests));
      for (const [name, [from, to]] of Object.entries(moves))
        m.action(name, (s) => (s.get(place) === from ? s.set(place, to) : undefined));
      // A spec with a temporal property must have a fair action.
      m.action("Idle", (s) => s);
      m.fair("weak", "Idle");
      m[kind]("Arrives", (s) => s.get(place) === 2);
    },
  });
  const model = spec.instantiate(spec.resolve({}));
  return missingFairnessOf(new Stepper(model), model.properties[0]).missingFairness;
}

test("all needed actions are named, and no other", () => {
  expect(blamed({ Send: [0, 1], Deliver: [1, 2] })).toEqual(["Send", "Deliver"]);
});

test("an action is not blamed if it only exhausts its budget", () => {
  expect(blamed({ Send: [0, 1] })).toBeUndefined();
});

test("an action is not blamed if another dead end or loop remains", () => {
  expect(blamed({ Deliver: [0, 2], Lose: [0, 3] })).toBeUndefined();
  expect(blamed({ Send: [0, 1], Deliver: [1, 2], Cancel: [1, 0] })).toBeUndefined();
});

test.each<[Kind, string[] | undefined]>([
  ["eventually", ["Send"]],
  ["infinitelyOften", ["Send", "Return"]],
  ["eventuallyAlways", undefined],
])("a token that may leave its goal, with %s", (kind, actions) => {
  expect(blamed({ Send: [0, 2], Leave: [2, 3], Return: [3, 2] }, kind)).toEqual(actions);
});

test("no action is blamed in a model that is too large to decide", () => {
  expect(blamed({ Send: [0, 2] }, "eventually", 1500)).toBeUndefined();
});

test("the test gives up early if the states keep growing", () => {
  let longest = 0;
  const spec = defineSpec({
    name: "growing",
    parameters: {},
    model(m) {
      const log = m.cell("log", List<string>());
      m.action("Append", (s) => {
        longest = s.get(log).size;
        return s.set(log, s.get(log).push("an entry of some length"));
      });
      m.action("Idle", (s) => s);
      m.fair("weak", "Idle");
      m.eventually("Filled", (s) => s.get(log).size > 0);
    },
  });
  const model = spec.instantiate(spec.resolve({}));
  expect(missingFairnessOf(new Stepper(model), model.properties[0])).toEqual({});
  expect(longest).toBeGreaterThan(10);
  expect(longest).toBeLessThan(500);
});
