/** The option `explain` of an invariant. */
import { expect, test } from "vitest";
import { failedProperties } from "../../../src/engine/step/evaluate.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { explore, modelOf } from "../../support/engine.ts";

const modelWith = (explain: (state: unknown, bound: { readonly i: unknown }) => string) =>
  modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const isUp = m.perNode("isUp", nodes, false);
    m.action("Start", { i: nodes }, (s, { i }) => s.set(isUp, i, true));
    m.invariant("Up", { i: nodes }, (s, { i }) => s.get(isUp, i), { explain });
  });

test("a search and a replay explain the failing instance", () => {
  const model = modelWith((_, { i }) => `${i} is down`);
  const explained = [{ explanation: "n1 is down", message: "" }];
  expect(explore(model).violations).toMatchObject(explained);
  const stepper = new Stepper(model);
  const path = { states: stepper.initialStates(), actions: [], label: null };
  expect(failedProperties(stepper, path)).toMatchObject(explained);
});

test("an error in explain keeps the violation", () => {
  const model = modelWith(() => {
    throw new Error("no words");
  });
  expect(explore(model).violations).toMatchObject([
    { kind: "invariant", explanation: "The option explain of Up threw an error: no words" },
  ]);
});

test("a text in place of the function is refused", () => {
  expect(() => modelWith("down" as never)).toThrow("Up: explain must be a function, got string");
});
