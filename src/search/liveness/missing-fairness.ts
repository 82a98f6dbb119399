/**
 * Tests whether a temporal property fails only because some actions are not fair. Fairness for any enabled action rules
 * out one lasso, but another may take its place. So the property is decided again on the whole model, if that is small.
 *
 * Unlike in a check, an action that a bound blocks counts as disabled. Otherwise a fair client request would "repair"
 * any spec by exhausting its budget. This only adds behaviours, so a property that holds here holds in a check too.
 */
import { ask, supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { productOf } from "../../engine/evaluation/instances.ts";
import { fairnessOf, lacksFairness } from "../../engine/step/lasso-check.ts";
import { readerOf, type Stepper } from "../../engine/step/stepper.ts";
import type { Violation } from "../../engine/step/trace.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import {
  type FairCycleQuery,
  type FairGraph,
  fairComponents,
  type PermutationGroup,
} from "./fair-components.ts";
import { NO_PROCESS, type SmallGraph, smallGraphOf } from "./small-graph.ts";

const NO_RENAMING: PermutationGroup = {
  composed: () => 0,
  inverse: () => 0,
  process: (process) => process,
  values: () => Int32Array.of(0),
};

/** The result is empty if weak fairness does not help, or if that is unknown. */
export function missingFairnessOf(
  stepper: Stepper,
  property: PropertyDefinition,
): Pick<Violation, "missingFairness"> {
  // The steps of a real library are too slow for this.
  if (stepper.model.driverHooks !== null) return {};
  // The spec may throw in a state that the search has not visited. The failure that it found must still be reported.
  const actions = supposing(() => neededActions(stepper, property)) ?? [];
  return actions.length === 0 ? {} : { missingFairness: actions };
}

function neededActions(stepper: Stepper, property: PropertyDefinition): string[] {
  const { model } = stepper;
  const unfair = model.actions.filter((action) => lacksFairness(model, action)).map(({ name }) => name);
  const graph = unfair.length === 0 ? null : smallGraphOf(stepper);
  if (graph === null) return [];
  const declared = graph.actions.map(({ name }) => fairnessOf(model, name));
  const violations = productOf(property.bindings).map(
    (bound): FairCycleQuery => ({
      ...violatingStates(graph, property, bound),
      valueCount: 1,
      refusedCounts: false,
      isStrong: (process) => declared[process]?.strength === "strong",
    }),
  );
  const holdsWith = (added: readonly string[]): boolean => {
    const isFair = graph.actions.map(
      ({ name }, process) => declared[process] !== undefined || added.includes(name),
    );
    const fair = fairGraphOf(graph, isFair);
    return violations.every((sought) => fairComponents(fair, NO_RENAMING, sought).length === 0);
  };
  if (!holdsWith(unfair)) return [];
  let needed = unfair;
  for (const action of unfair) {
    const others = needed.filter((name) => name !== action);
    if (holdsWith(others)) needed = others;
  }
  return needed;
}

/** Returns the states in which a behaviour stays forever if it violates one instance of the property. */
function violatingStates(
  { states, initial, steps }: SmallGraph,
  property: PropertyDefinition,
  bound: Record<string, unknown>,
): Pick<FairCycleQuery, "region" | "recurring"> {
  const isTrue = (kind: PropertyDefinition["kind"] | "premise", state: number): boolean => {
    const answer = ask({ kind, of: property }, bound, readerOf(states[state]));
    if (answer instanceof Error) throw answer;
    return answer === true;
  };
  const { kind } = property;
  const all = [...states.keys()];
  const unmet = Uint8Array.from(all, (state) => Number(!isTrue(kind, state)));
  if (kind === "eventuallyAlways") return { region: unmet.map(() => 1), recurring: unmet };
  if (kind === "infinitelyOften") return { region: unmet, recurring: null };
  const due = kind === "leadsTo" ? all.filter((state) => isTrue("premise", state)) : initial;
  const waiting = new Set(due.filter((state) => unmet[state] === 1));
  for (const state of waiting) for (const { to } of steps[state]) if (unmet[to] === 1) waiting.add(to);
  return { region: Uint8Array.from(all, (state) => Number(waiting.has(state))), recurring: null };
}

/** Each state gets a stuttering step, so that a behaviour that stops is a loop too. `isFair` is indexed by process. */
function fairGraphOf(graph: SmallGraph, isFair: readonly boolean[]): FairGraph {
  const steps = graph.steps.map((own, state) => [...own, { to: state, process: NO_PROCESS }]);
  const takers = steps.map((own) => own.map(({ process }) => (isFair[process] ? process : NO_PROCESS)));
  const enabled = takers.map((own) => [...new Set(own)].filter((process) => process !== NO_PROCESS));
  const [by, process] = [takers, enabled].map((lists) => Int32Array.from(lists.flat()));
  return {
    size: steps.length,
    firstStep: offsetsOf(steps),
    to: Int32Array.from(steps.flat(), ({ to }) => to),
    rank: new Int32Array(by.length),
    by,
    firstProcess: offsetsOf(enabled),
    process,
    isRefused: new Uint8Array(process.length),
  };
}

function offsetsOf(lists: readonly (readonly unknown[])[]): Int32Array {
  const offsets = new Int32Array(lists.length + 1);
  for (const [at, { length }] of lists.entries()) offsets[at + 1] = offsets[at] + length;
  return offsets;
}
