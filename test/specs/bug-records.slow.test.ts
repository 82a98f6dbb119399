/** The claims of each published bug that its declared models can confirm, without a search. */
import { describe, expect, test } from "vitest";
import records from "../../specs/bugs/index.ts";
import { bugOf } from "../../src/cli/bugs/recorded-repair.ts";
import { type BugRun, firstFailure } from "../../src/cli/bugs/registry.ts";
import { limitsOf } from "../../src/search/bounds/sizes.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { selectedAmong } from "../../src/spec/selection.ts";
import { modelOfRow } from "../reduce/rows.ts";

/** A model has the whole of a protocol if it has these steps of a leader change and of replication. */
const WHOLE_PROTOCOLS = {
  Raft: ["HandleRequestVote", "HandleAppendEntries", "HandleAppendEntriesResponse"],
  Zab: ["NEWLEADER", "ACKLD", "PROPOSE", "ACK", "COMMIT"],
  ZooKeeper: ["Elect", "NEWLEADER", "UPTODATE", "PROPOSAL", "ACK", "COMMIT"],
  Paxos: ["Prepare", "OnPromise", "Propose", "OnAccept", "OnAccepted"],
};

const namesOf = (declared: readonly { readonly name: string }[]): string[] =>
  declared.map(({ name }) => name);

const lacking = (all: readonly string[], some: readonly string[]): string[] =>
  all.filter((one) => !some.includes(one));

function checkedBy(run: BugRun, { properties }: Model): string[] {
  const { only = null, skipProperties: skipped = [] } = run;
  const selected = namesOf(selectedAmong(properties, run.properties ?? { only, skipped }));
  return run.deadlock === false ? selected : [...selected, "deadlock"];
}

function faultsOf({ actions }: Model): string[] {
  return namesOf(actions.filter(({ fault }) => fault));
}

/** Returns the fault budgets, the bounds and the numbers of ids. */
function sizesOf(model: Model): Map<string, number> {
  return new Map([
    ...limitsOf(model),
    ...model.unlimitedBudgets.map(({ name }) => [name, Number.POSITIVE_INFINITY] as const),
    ...model.idSets.map(({ name, size }) => [`${name} ids`, size] as const),
  ]);
}

/** A repair may add a fair action, so this lists only the fairness of the actions that `other` has too. */
function fairnessOf({ fairness }: Model, other: Model): string[] {
  return fairness.flatMap(({ actions, strength, per }) =>
    actions
      .filter((name) => namesOf(other.actions).includes(name))
      .map((name) => `${strength} fairness of ${name} per ${per}`),
  );
}

function restrictionsOf({ constraints, finals, givenSteps }: Model): string[] {
  return [...namesOf(constraints), ...namesOf(finals), ...givenSteps];
}

/** Lists the ways in which the run of a repair asks less than the run of its bug. */
async function weakenings(bug: BugRun, repair: BugRun): Promise<string[]> {
  if (repair.spec !== bug.spec) return [`has the spec ${repair.spec}`];
  const [before, after] = [await modelOfRow(bug), await modelOfRow(repair)];
  const sizes = sizesOf(after);
  const lowered = [...sizesOf(before)].filter(([name, size]) => (sizes.get(name) ?? size) < size);
  const added = [
    ...lacking(fairnessOf(after, before), fairnessOf(before, after)),
    ...lacking(restrictionsOf(after), restrictionsOf(before)),
  ];
  return [
    ...lacking(checkedBy(bug, before), checkedBy(repair, after)).map((name) => `does not check ${name}`),
    ...lacking(faultsOf(before), faultsOf(after)).map((name) => `lacks the fault ${name}`),
    ...lowered.map(([name]) => `lowers ${name}`),
    ...added.map((text) => `adds ${text}`),
  ];
}

describe.each(records)("$id", ({ kind, cause, runs, whyNoRepair, whyNoSymptom }) => {
  const symptoms = runs.filter(({ isSymptom }) => isSymptom);
  const repairs = runs.filter(({ isMainRepair }) => isMainRepair);

  test("names one failing run that ends in the symptom, or says why none does", () => {
    expect(symptoms.map(({ steps }) => steps !== null)).toEqual(whyNoSymptom === undefined ? [true] : []);
  });

  test("names one main repair that holds, or says why it has none", () => {
    expect(repairs.map((run) => run.expect)).toEqual(whyNoRepair === undefined ? ["holds"] : []);
  });

  test.for(repairs)(
    "checks its main repair with the properties, faults and fairness of the bug",
    async (repair) => {
      expect(await weakenings(firstFailure(runs)!, repair)).toEqual([]);
      // `reproduce --max-nodes` compares the repair with this run.
      expect(await weakenings(bugOf(repair, runs)!, repair)).toEqual([]);
    },
  );

  test("has the kind of its main model", async () => {
    const actions = namesOf((await modelOfRow(runs[0]!)).actions);
    const isWhole = Object.values(WHOLE_PROTOCOLS).some((steps) => lacking(steps, actions).length === 0);
    const ofModel = isWhole ? "protocol" : "automaton";
    expect(kind).toBe(cause!.includes("model assumes") ? "assumed" : ofModel);
  });
});

describe("the comparison of a repair with its bug", () => {
  const run = (spec: string, parameters: BugRun["parameters"], more: Partial<BugRun> = {}): BugRun => ({
    shows: "",
    expect: "holds",
    steps: null,
    seconds: 1,
    spec,
    parameters,
    ...more,
  });

  test.for([
    ["does not check HistoryConsistency", run("zab.ts", {}), run("zab.ts", { write: "history-first" })],
    ["does not check deadlock", run("raft.ts", {}), run("raft.ts", {}, { deadlock: false })],
    ["lacks the fault Restart", run("raft.ts", { restart: 1 }), run("raft.ts", {})],
    ["lowers restart", run("raft.ts", { restart: 2 }), run("raft.ts", { restart: 1 })],
    ["lowers node ids", run("raft.ts", {}), run("raft.ts", { nodes: 2 })],
    ["adds Timeout(n1)", run("raft-members.ts", {}), run("raft-members.ts", { started: true })],
    [
      "adds strong fairness of Elect per instance",
      run("zookeeper-disk-error.ts", {}),
      run("zookeeper-disk-error.ts", { permanent: true, turns: true }),
    ],
  ] as const)("reports a repair that %s", async ([weakening, bug, repair]) => {
    expect(await weakenings(bug, repair)).toContain(weakening);
  });
});
