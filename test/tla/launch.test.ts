/** Models of the TLA+ Toolbox. The counts are small enough to follow from the spec. */
import { expect, test } from "vitest";
import type { Model } from "../../src/spec/model/model.ts";
import { specOfTla } from "../../src/tla/spec.ts";
import { modelOfLaunch } from "../../src/tla/toolbox/launch.ts";
import { type Attributes, LAUNCHED, launchOf } from "./launches.ts";
import { errorOf, resultOf } from "./support.ts";

function modelOfText(text: string): Model {
  const { module, config } = modelOfLaunch({ file: "Tickets___Small.launch", text }, "Tickets");
  const modules = Object.entries(LAUNCHED).map(([file, one]) => ({ file, text: one }));
  const spec = specOfTla({ modules: [module, ...modules], config });
  return spec.instantiate(spec.resolve({}));
}

const modelOf = (changed: Attributes): Model => modelOfText(launchOf(changed));

test.each<[string, Attributes, string]>([
  ["constants, model values and an override", {}, "7 generated, 5 distinct"],
  [
    "parameters without a last colon",
    { modelParameterConstants: ["Client;;{c1, c2};1;0", "Top;;2;0;0", "Cost;n;n + 1;0;0"] },
    "7 generated, 5 distinct",
  ],
  [
    "a symmetry set",
    { modelParameterConstants: ["Client;;{c1, c2};1;1", "Top;;2;0;0", "Cost;n:;n + 1;0;0"] },
    "5 generated, 3 distinct",
  ],
  [
    "a constraint with bullets",
    { modelParameterContraint: "/\\ \\/ next < 2\r\n   \\/ next > 5\r\n/\\ next >= 0" },
    "7 generated, 3 distinct",
  ],
  [
    "an action constraint",
    { modelParameterActionConstraint: "next' = next \\/ last = Nobody" },
    "7 generated, 3 distinct",
  ],
  [
    "INIT and NEXT",
    { modelBehaviorSpecType: "2", modelBehaviorInit: "Init", modelBehaviorNext: "Next /\\ next' < 2" },
    "3 generated, 3 distinct",
  ],
  [
    "an override in an instance",
    { modelParameterDefinitions: ["Nobody;;Nobody;1;0", "L!Spare;;1;0;0"] },
    "11 generated, 7 distinct",
  ],
  [
    "an override of an operator that INSTANCE adds",
    { modelParameterDefinitions: ["Nobody;;Nobody;1;0", "Spare;;1;0;0"] },
    "11 generated, 7 distinct",
  ],
  [
    "an invariant whose box is not checked",
    { modelCorrectnessInvariants: ["0next < 1", "1InRange"] },
    "7 generated, 5 distinct",
  ],
  [
    "an invariant that uses new definitions and model values",
    {
      modelParameterModelValues: "{m1}",
      modelParameterNewDefinitions: "Small == /\\ next < 2\n         /\\ last # m1",
      modelCorrectnessInvariants: ["1InRange", '1Small /\\ "&" # "<"'],
    },
    "violated after 2 steps",
  ],
])("%s", (_, changed, result) => expect(resultOf(modelOf(changed))).toBe(result));

test("a property is checked, and deadlocks if their box is checked", () => {
  const checksDeadlock = (value: string) =>
    modelOf({ modelCorrectnessCheckDeadlock: value }).frontEnd!.checksDeadlock;
  expect([checksDeadlock("true"), checksDeadlock("false")]).toEqual([true, false]);
  expect(resultOf(modelOf({ modelCorrectnessProperties: ["1[](next < 1)"] }))).toBe("violated after 1 steps");
});

test.each<[Attributes, string]>([
  [{ specName: "Other" }, "3:1 this Toolbox model belongs to Other, not to Tickets; use it with Other.tla"],
  [{ modelBehaviorSpecType: "3" }, "4:1 expected 0, 1 or 2 for modelBehaviorSpecType, found 3"],
  [{ modelParameterConstants: ["Top;;;0;0"] }, "7:1 Top has no value; set its value in the Toolbox"],
  [{ modelParameterDefinitions: ["Gone;;Gone;1;0"] }, "12:10 Gone is not defined"],
  [{ modelCorrectnessInvariants: ["1InRange", "1TRUE /\\\n  missing"] }, "16:3 missing is not defined"],
])("an error has the line of its entry: %j", (changed, error) => {
  expect(errorOf(() => modelOf(changed))).toBe(error);
});

test.each([
  ["is cut off", launchOf({}).replace("</launchConfiguration>", "")],
  [
    "has an entry in another form",
    launchOf({ modelCorrectnessInvariants: ["1InRange"] }).replace('"1InRange"', "'1InRange'"),
  ],
  ["launches another program", launchOf({}).replace("modelCheck", "other")],
])("a file that %s is refused", (_, text) => {
  expect(errorOf(() => modelOfText(text))).toContain("this is not a valid TLA+ Toolbox model file");
});

test("an invariant whose name is a keyword of a configuration is checked", () => {
  const model = modelOf({
    modelParameterNewDefinitions: "INVARIANT == next < 1",
    modelCorrectnessInvariants: ["1INVARIANT"],
  });
  expect(model.properties.map(({ name }) => name)).toEqual(["model_invariant_1"]);
});
