/** Properties of the table of plans, on every plan that any sequence of objections reaches. */

import { expect, test } from "vitest";
import type { Objection, ObjectionReason } from "../../../src/engine/objections/objection.ts";
import type { Manifest } from "../../../src/search/checkpoint/checkpoint-file.ts";
import { marksOf, storedPlan } from "../../../src/search/checkpoint/stored-plan.ts";
import { nextPlan, REFINEMENTS_MAX, REFUSED } from "../../../src/search/plan/next-plan.ts";
import {
  firstPlan,
  isForAnyRounds,
  isRefuting,
  type Plan,
  planFor,
  type RoundsOfModel,
  reducedMethod,
  splitsOf,
} from "../../../src/search/plan/plan.ts";
import type { IgnoreOff } from "../../../src/spec/state/ignoring.ts";

const network = { network: "net", because: "" };

/** The compiler demands a row for each reason. A spec has finitely many shortcuts and networks; this one has one of each. */
const DETAILS: Record<ObjectionReason, object> = {
  "unlimited-rounds": {},
  "hiding-shortcuts": { shortcuts: [{ shortcut: "one" }] },
  "large-collection": { splits: {} },
  "needs-idle-steps": {},
  "needs-messages": { networks: [network] },
  "wrong-drop": { learned: { rounds: 2 } },
  "false-ignore": { network, statesSearched: 1 },
  asymmetric: { remark: {} },
  "broken-rule": {},
  error: {},
  "unfit-model": {},
  "unfit-steps": {},
  "large-closure": {},
  "needs-lasting-messages": {},
  "large-search": { turn: { setsMin: 1, workMax: 1, lostWork: 1 } },
  "asymmetric-instance": {},
  "long-paths": { progress: null },
  "unfit-paths": { progress: null },
  "breaks-rounds": {},
  "stale-effect": { bounded: { hasRounds: false } },
  "too-many-rounds": {},
  "endless-growth": {},
  "pile-up": {},
  "tester-disagrees": {},
  "long-search": {},
  "nothing-found": {},
  "no-real-trace": { hasSentEarly: true },
};

const OBJECTIONS = Object.entries(DETAILS).map(
  ([reason, details]) => ({ reason, because: "x", ...details }) as Objection,
);

const FIRST_PLANS = (["levels", "ordered", "simulation", "reduce"] as const).flatMap((method) =>
  [false, true].map((skipsIdle) => firstPlan({ method, skipsIdle, symmetry: true })),
);

const ROUNDS: readonly RoundsOfModel[] = ["none", "bounded", "any-declared", "any-other"];

/** Once the bug finder has run, the table only asks whether the postponed objection was a long search. */
function keyOf(whole: Plan): string {
  const { history: _, postponed, ...plan } = whole;
  const wasLong = postponed && postponed.objection.reason === "long-search";
  return JSON.stringify([plan, isRefuting(whole) ? postponed : wasLong]);
}

/** Returns the plans that can follow, after so many attempts. */
function successors(plan: Plan, rounds: RoundsOfModel, attemptCount: number): Plan[] {
  const method = plan.method === "reduce" ? reducedMethod(plan.method, rounds) : plan.method;
  const running = { ...plan, method, history: Array(attemptCount).fill({ method }) };
  return OBJECTIONS.map((one) => nextPlan(running, one)).filter((next) => next !== REFUSED);
}

function reachable(rounds: RoundsOfModel): Plan[] {
  const all = new Map(FIRST_PLANS.map((plan) => [keyOf(plan), plan]));
  for (const plan of all.values()) for (const next of successors(plan, rounds, 0)) all.set(keyOf(next), next);
  return [...all.values()];
}

// Each attempt extends the history. So an endless sequence would have a cycle after REFINEMENTS_MAX attempts.
test.each(ROUNDS)("no sequence of objections is endless, with the rounds %s", (rounds) => {
  const hasEnd = new Map<string, boolean>();
  const ends = (plan: Plan): boolean => {
    const key = keyOf(plan);
    if (!hasEnd.has(key)) {
      hasEnd.set(key, false);
      hasEnd.set(key, successors(plan, rounds, REFINEMENTS_MAX).every(ends));
    }
    return hasEnd.get(key)!;
  };
  expect(reachable(rounds).find((plan) => !ends(plan))).toBeUndefined();
});

test("no search that could pass within a bound follows one for any number of rounds, and no shortcut comes back", () => {
  const plans = reachable("any-declared").filter(({ method }) => isForAnyRounds(method));
  const steps = plans.flatMap((plan) => successors(plan, "any-declared", 0).map((next) => [plan, next]));
  expect(new Set(steps.map(([, next]) => next.method))).toEqual(
    new Set(["reduce", "compact", "relaxed", "simulation"]),
  );
  expect(steps.find(([plan, next]) => next.shortcutsOff.length < plan.shortcutsOff.length)).toBeUndefined();
});

test("the search by paths takes turns with that of sets, until it is unfit", () => {
  const plans = [firstPlan({ method: "sets", skipsIdle: false, symmetry: true })];
  for (const reason of ["large-search", "long-paths", "large-search", "unfit-paths"] as const)
    plans.push(nextPlan(plans.at(-1)!, OBJECTIONS.find((one) => one.reason === reason)!) as Plan);
  expect(plans.map(({ method }) => method).join()).toBe("sets,paths,sets,paths,sets");
  expect(plans.map(({ paths }) => paths.setsMin)).toEqual([5000, 1, 1, 1, null]);
});

test("after an asymmetric instance, only the search by paths loses its symmetry, and its solved cases", () => {
  const first = firstPlan({ method: "sets", skipsIdle: false, symmetry: true });
  const plans: Plan[] = [{ ...first, paths: { ...first.paths, solved: [{}] } }];
  for (const reason of ["large-search", "asymmetric-instance", "long-paths", "large-search"] as const)
    plans.push(nextPlan(plans.at(-1)!, OBJECTIONS.find((one) => one.reason === reason)!) as Plan);
  expect(plans.map(({ method, symmetry, paths }) => `${method} ${symmetry} ${paths.solved.length}`)).toEqual([
    "sets true 1",
    "paths true 1",
    "paths false 0",
    "sets true 0",
    "paths false 0",
  ]);
});

function manifestOf(plan: Plan): Manifest {
  const model = { ignoreOff: plan.ignoreOff, learned: plan.learned, plans: splitsOf(plan) };
  return JSON.parse(JSON.stringify({ ...marksOf(plan), states: 70_000, search: { model } }));
}

test("a checkpoint restores every plan of a search that can write one", () => {
  const plans = reachable("none").filter(({ asked }) => asked.method === "levels");
  expect(plans.some(({ statesMax }) => statesMax !== null)).toBe(true);
  for (const plan of plans) {
    // The description of the check has the shortcuts.
    const expected = { ...plan, shortcutsOff: [], history: [] };
    expect(storedPlan(firstPlan(plan.asked), manifestOf(plan))).toEqual(expected);
  }
});

test("a checkpoint of 0.8.0 gets a new limit if it follows a false m.ignore", () => {
  const first = planFor("levels");
  const limitWith = (off: IgnoreOff) =>
    storedPlan(first, manifestOf({ ...first, ignoreOff: [off] })).statesMax;
  expect(limitWith({ network: "net", because: "x" })).toBeNull();
  expect(limitWith({ network: "net", because: "x", refusal: "false" })).toBe(1_400_000);
});

test.for<[ObjectionReason, unknown]>([
  ["stale-effect", REFUSED],
  ["long-search", expect.objectContaining({ method: "relaxed", sendsEarly: true })],
  ["no-real-trace", expect.objectContaining({ method: "relaxed", sendsEarly: false })],
])("the objection %s waits for the bug finder", ([reason, expected]) => {
  const after = (plan: Plan, given: ObjectionReason) =>
    nextPlan(plan, OBJECTIONS.find((one) => one.reason === given)!) as Plan;
  const finding = after({ ...FIRST_PLANS[0], method: "relaxed" }, reason);
  expect([finding.method, isRefuting(finding)]).toEqual(["simulation", true]);
  expect(after(finding, "nothing-found")).toEqual(expected);
});
