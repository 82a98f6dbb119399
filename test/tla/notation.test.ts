/** Steps and values as a reader of TLA+ gets them, and the remarks on a configuration. */
import { expect, test } from "vitest";
import { Stepper } from "../../src/engine/step/stepper.ts";
import { format } from "../../src/report/itf.ts";
import { inNotation } from "../../src/report/notation.ts";
import { modelOf } from "./temporal/cases.ts";

const model = (init: string, next: string, config = "") =>
  modelOf({
    text: `CONSTANT a\nVARIABLE x\nGo(i, j) == x' = i - j\nInit == x = ${init}\nNext == ${next}`,
    config: `INIT Init NEXT Next CONSTANT a = a ${config}`,
  });

test("a step has the arguments of its operator, and the place of its disjunct", () => {
  const stepper = new Stepper(
    model("0", "Go(7, x) \\/ x' = 3 \\/ \\E j \\in {1}, i \\in {2} : Go(i, j) \\/ x' = i"),
  );
  const { successors } = stepper.expand(stepper.initialStates()[0]!);
  expect(
    successors.map(({ text, instance }) => [
      text,
      instance.action.location!.line,
      instance.action.location!.column,
    ]),
  ).toEqual([
    ["Go(7, x)", 5, 1],
    ["Next", 7, 21],
    ["Go(2, 1)", 5, 1],
    ["Next(j = 1, i = 2)", 7, 69],
  ]);
});

test("an argument that is not constant is shown as it is written, with the bound name", () => {
  const stepper = new Stepper(model("0", "\\E i \\in {2} : Go(i (* and *) +\n x, 1)"));
  expect(stepper.expand(stepper.initialStates()[0]!).successors[0]!.text).toBe("Go(i + x, 1, i = 2)");
});

test.each([
  '<<a, "a", "q\\"", -1, TRUE, {}, <<>>>>',
  "[f |-> {<<1>>, <<2>>}]",
  '("#set" :> <<1>>)',
  "(0 :> (a :> 1) @@ 1 :> (a :> 2))",
])("%s is printed as it is written", (text) => {
  const stepper = new Stepper(model(text, "UNCHANGED x"));
  const { x } = stepper.stateOf(stepper.initialStates()[0]!);
  const notation = { modelValues: stepper.model.frontEnd!.modelValues };
  expect(inNotation({ declared: { notation } }, () => format(x!))).toBe(text);
});

test("settings without an effect are named", () => {
  const { unused } = model(
    "0",
    'UNCHANGED x Shown == TLCGet("action")',
    "b = b Ghost = 1 Go = TRUE ALIAS Shown",
  ).frontEnd!;
  expect(unused.map(({ name, location }) => [name, location!.line])).toEqual([
    ["ALIAS", 7],
    ["Ghost", 1],
  ]);
});
