/** TLA+ specs on a cluster in this thread: the results are those of the search in memory, or the spec is refused. */
import { expect, test } from "vitest";
import { refuseOnCluster } from "../../src/spark/refusals.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { exploreOnCluster } from "../support/cluster.ts";
import { type Explored, explore } from "../support/engine.ts";
import { counters, MODELS, type TlaCase } from "./models.ts";
import { modelOf } from "./support.ts";

const { raw } = String;

const COUNTING = raw`Next == (Up /\ UNCHANGED y) \/ (x = 2 /\ y < 2 /\ y' = y + 1 /\ UNCHANGED x)`;

function counting(definitions: string, config: string): TlaCase {
  const { text } = counters(`${COUNTING}\n${definitions}`);
  return { text: `, TLC, Json\n${text}`, config };
}

const CASES: Record<string, TlaCase> = {
  "a property of the initial state only": counting("P == x = 0", "PROPERTY P"),
  "a property that the initial state violates": counting("P == x = 1", "PROPERTY P"),
  "a step property": counting("P == x = 0 /\\ [][y' < 2]_y", "PROPERTY P"),
  "a true postcondition": counting('P == TLCGet("distinct") = 9', "POSTCONDITION P"),
  "a false postcondition": counting('P == TLCGet("distinct") = 8', "POSTCONDITION P"),
  "an action constraint": counting("C == y' < 2", "ACTION_CONSTRAINT C"),
  "a warning from an invariant": counting("P == y = 2 => [<<1>> EXCEPT ![x + 2] = 1] # <<>>", "INVARIANT P"),
  "a failed Assert": counting('P == Assert(y < 2, "high")', "INVARIANT P"),
  "random draws": counting("C == RandomElement(1..9) + x > 2 \\/ y = 0", "CONSTRAINT C"),
  "a Print": counting('P == x + y = 4 => PrintT("last")', "INVARIANT P"),
  "an alias": counting("P == y < 1\nA == [sum |-> x + y]", "INVARIANT P ALIAS A"),
};

function lasting({ violations, ...found }: Explored): unknown {
  const { generated, distinct, levels, properties, bounds, actions, specWarnings, failure } = found;
  const traces = violations.map(({ kind, property, trace }) => [
    kind,
    property,
    trace.map(({ state }) => state),
  ]);
  return { generated, distinct, levels, properties, bounds, actions, specWarnings, failure, traces };
}

const OPTIONS = { deadlock: false, audit: false as const, crossCheck: false };
const TASKS = { partitions: 3, blockStates: 40, isWarm: false };

test.each(Object.entries(CASES))(
  "a cluster gives the result of the search in memory for %s",
  async (_, one) => {
    expect(lasting(await exploreOnCluster(modelOf(one), OPTIONS, TASKS))).toEqual(
      lasting(explore(modelOf(one), OPTIONS)),
    );
  },
);

test.each(Object.entries(MODELS))("a cluster follows the rule of TLC: %s", async (_, one) => {
  const optionsFor = ({ frontEnd }: Model) => ({
    ...OPTIONS,
    symmetry: frontEnd!.findAsymmetry(null) === null,
  });
  const [forCluster, forMemory] = [modelOf(one), modelOf(one)];
  const expected = explore(forMemory, optionsFor(forMemory));
  expect(expected.distinct).toBeGreaterThan(0);
  expect(lasting(await exploreOnCluster(forCluster, optionsFor(forCluster), TASKS))).toEqual(
    lasting(expected),
  );
});

test.each([
  ["P == <>(y = 2)", "PROPERTY P", "P cannot be checked on Spark, because temporal properties"],
  ["P == x = 0 /\\ <>(y = 2)", "PROPERTY P", "P cannot be checked on Spark, because temporal properties"],
  ["V == <<x>>", "VIEW V", "VIEW V is not supported on Spark"],
  ['C == TLCGet("level") < 3', "CONSTRAINT C", 'TLCGet("level") is not supported on Spark'],
  ['C == TLCGet("distinct") < 3', "CONSTRAINT C", 'TLCGet("distinct") is not supported on Spark'],
  ["P == TLCSet(1, x) /\\ TLCGet(1) = x", "INVARIANT P", "TLCGet of a register is not supported on Spark"],
  ["P == y = 2", "_POSSIBLE P", "_POSSIBLE is not supported on Spark"],
  ['P == y = 9 => JsonDeserialize("d.json") = x', "INVARIANT P", "JsonDeserialize is not supported on Spark"],
  ['P == JsonSerialize("d.json", <<x>>)', "INVARIANT P", "JsonSerialize is not supported on Spark"],
])("%s with %s is refused", (definitions, config, message) => {
  const model = modelOf(counting(definitions, config));
  expect(() => refuseOnCluster(model, null)).toThrow(message);
});

test("a postcondition and an unselected temporal property are not refused", () => {
  const model = modelOf(counting("P == <>(y = 2)\nQ == TRUE", "PROPERTY P POSTCONDITION Q"));
  expect(() => refuseOnCluster(model, ["Q"])).not.toThrow();
});
