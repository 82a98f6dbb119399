/**
 * Finds smaller models in which a known failure occurs. Runs in the thread of the bug. Nothing here is audited, so each
 * model comes with a key, which a guided search must confirm.
 */

import { orElse } from "../../../base/errors.ts";
import { type GuideKey, keysText } from "../../../check/options/repeat-keys.ts";
import { guideAlong } from "../../../check/questions/trace-guide.ts";
import { spentIn } from "../../../check/simulate/outcome.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import type { ParameterAssignment, SizedModel } from "../../../search/bounds/declare.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import type { IgnoreOff } from "../../../spec/state/ignoring.ts";
import { guideOf } from "../../../walks/guide.ts";
import { lowestFor as lowestForTraces } from "../../../walks/lowering/along-trace.ts";
import { Descent, type FewestNodes } from "../../../walks/lowering/descent.ts";
import { type KnownWay, Probes } from "../../../walks/lowering/probes.ts";
import { VariedModels } from "../../../walks/varied-models.ts";

/** The probes get as much work as after a simulation of this many steps. A smaller model saves the repair's search far more. */
const WALK_STEPS = 50_000;

const SEED = 1;

/** One node has no message. */
const NODES_MIN = 2;

export interface LoweringRequest {
  readonly failure: Violation;
  readonly ignoreOff: readonly IgnoreOff[];
  readonly keepsIgnored: boolean;
  /** The parameter of the number of nodes; null if that is fixed. */
  readonly size: string | null;
  /** The budgets and bounds that may fall. */
  readonly budgets: readonly string[];
  readonly options: SearchOptions;
}

export interface SmallerModel {
  /** The parameters that are below the given ones. */
  readonly lowered: Readonly<Record<string, number>>;
  /** The lowered budgets that are now 0, without those of faults. */
  readonly switchedOff: readonly string[];
  /** False if probes have found the model, along other steps than those of the trace. */
  readonly isOfTrace: boolean;
  /** A key of `--repeat` that leads to the failure. */
  readonly key: string;
}

/** A model in which the failure occurs, and a way to it. The way may come from a model with higher budgets. */
interface Lowest {
  readonly sized: SizedModel;
  readonly way: KnownWay;
}

/** Returns the smallest model in which a probe has found the failure, and then the model that the trace itself needs. */
export function smallerModelsOf(spec: Spec, given: SizedModel, request: LoweringRequest): SmallerModel[] {
  const { failure, ignoreOff, budgets, keepsIgnored } = request;
  const space = spaceAround(spec, given, request);
  const ofTrace = lowestForViolation(space, given, failure, ignoreOff);
  // A search on a library is too slow for probes.
  const probed = given.model.driverHooks === null ? lowestByProbes(space, request) : null;
  const found = [
    ...(probed === null ? [] : [{ sized: probed.sized, isOfTrace: false, key: keyOf(spec, probed) }]),
    { sized: ofTrace, isOfTrace: true, key: keyIn(spec, ofTrace, failure, keepsIgnored) },
  ];
  return found.flatMap(({ sized, isOfTrace, key }) => {
    const lowered = loweredIn(sized.parameters, given.parameters);
    if (key === null || Object.keys(lowered).length === 0) return [];
    const switchedOff = budgets.filter((name) => lowered[name] === 0 && !space.faults.includes(name));
    return { lowered, switchedOff, isOfTrace, key: keysText([key]) };
  });
}

/** A lasso is not replayed, so it lowers nothing. */
function lowestForViolation(
  space: VariedModels,
  sized: SizedModel,
  violation: Violation,
  ignoreOff: readonly IgnoreOff[],
): SizedModel {
  if (violation.kind === "temporal") return sized;
  const budgets = sized.model.variables.filter(({ role }) => role === "budget");
  return lowestForTraces(space, sized, {
    spent: spentIn(budgets, [violation]),
    violations: [violation],
    ignoreOff,
  });
}

function spaceAround(spec: Spec, sized: SizedModel, request: LoweringRequest): VariedModels {
  const { size, budgets, options, failure } = request;
  return new VariedModels(spec, sized, options.properties, {
    choice: size === null ? budgets : [size, ...budgets],
    isForLiveness: failure.kind === "temporal",
  });
}

/** Returns null if no probe finds the failure. */
function lowestByProbes(around: VariedModels, request: LoweringRequest): Lowest | null {
  const { spec } = around;
  const { failure, ignoreOff, options, size } = request;
  const fewest = size === null ? null : { name: size, lowest: NODES_MIN };
  const fewer = fewest && withFewestNodes(around, fewest, request);
  const space = fewer === null ? around : spaceAround(spec, fewer.sized, request);
  const violation = fewer?.violation ?? failure;
  const lowestFor = (sized: SizedModel, other: Violation): SizedModel =>
    lowestForViolation(space, sized, other, ignoreOff);
  const probes = new Probes({ spec, space, violation, options, seed: SEED, walkSteps: WALK_STEPS });
  const descent = new Descent(lowestFor(space.given, violation), space, probes, lowestFor);
  const sized = descent.lowest(fewer === null ? fewest : null);
  const way = probes.found ?? fewer;
  return way && { sized, way };
}

/** One node less saves more than any budget, so these searches have no allowance. They end after the first that is too large. */
function withFewestNodes(
  space: VariedModels,
  { name, lowest }: FewestNodes,
  { failure, options }: LoweringRequest,
): { readonly sized: SizedModel; readonly violation: Violation } | null {
  const probes = new Probes({ spec: space.spec, space, violation: failure, options, seed: SEED });
  for (let count = lowest; count < Number(space.given.parameters[name]); count++) {
    const sized = space.with(space.given, name, count);
    if (sized === null) continue;
    const answer = probes.search(sized);
    if (answer === "too large") return null;
    if (typeof answer !== "string") return { sized, violation: answer };
  }
  return null;
}

function loweredIn(values: ParameterAssignment, given: ParameterAssignment): SmallerModel["lowered"] {
  const names = Object.keys(values).filter((name) => values[name] !== given[name]);
  return Object.fromEntries(names.map((name) => [name, Number(values[name])]));
}

/** A walk's path is already in the lowest model. */
function keyOf(spec: Spec, { sized, way }: Lowest): GuideKey | null {
  if ("path" in way) return { guide: guideOf(way.system, way.path), keepsIgnored: false };
  return keyIn(spec, sized, way.violation, false);
}

function keyIn(spec: Spec, sized: SizedModel, failure: Violation, keepsIgnored: boolean): GuideKey | null {
  return orElse(() => guideAlong(spec.instantiate(sized.parameters), failure, keepsIgnored), null);
}
