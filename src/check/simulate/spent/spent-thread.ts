/** The thread program that finds low parameters for a counterexample, with the methods of walks/lowering. */

import { specScope } from "../../../base/spec-scope.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import type { ParameterAssignment, SizedModel } from "../../../search/bounds/declare.ts";
import type { Needed } from "../../../search/methods/simulation-result.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import { lowestFor, type Traces } from "../../../walks/lowering/along-trace.ts";
import { Descent } from "../../../walks/lowering/descent.ts";
import { neighboursBelow } from "../../../walks/lowering/neighbours.ts";
import { Probes } from "../../../walks/lowering/probes.ts";
import { VariedModels } from "../../../walks/varied-models.ts";
import { type BundleFile, openBundle } from "../../load/bundle.ts";
import { openSpec } from "../../load/load-spec.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { givenParameters } from "../../options/options-for-spec.ts";
import { lowestForViolation } from "./lowest-for-violation.ts";

export interface NeededRequest extends Traces {
  readonly file: string;
  readonly bundle: BundleFile;
  readonly parameters: ParameterAssignment;
  readonly options: SearchOptions;
  readonly seed: number;
  readonly walkSteps: number;
  /** Whether the traces need messages that `m.ignore` drops. A search for lower parameters drops them. */
  readonly keepsIgnored: boolean;
  /** Null without `--vary`. */
  readonly origin: UnvariedOptions | null;
}

/** The parameters that the user has given, before `--vary` changed them. */
export type UnvariedOptions = Pick<CheckedOptions, "parameters" | "caller" | "given" | "varied">;

/** The answers of `lowerParameters`. */
const later = specScope.variable<Iterator<Needed>>([].values());

/** Returns the parameters that the traces use. */
export async function neededParameters(request: NeededRequest): Promise<Needed> {
  const { file, bundle, parameters, options, seed, walkSteps, spent, violations, ignoreOff } = request;
  const loaded = await openSpec(file, openBundle(bundle));
  const { spec } = loaded;
  const given = { parameters, model: loaded.instantiate(parameters) };
  const hasLasso = violations.some(({ kind }) => kind === "temporal");
  const space = new VariedModels(spec, given, options.properties, { isForLiveness: hasLasso });
  const [violation, ...others] = violations;
  // A search on a library is slow, and one probe cannot stand for several failures.
  const canProbe = given.model.driverHooks === null && others.length === 0;
  const probes = canProbe ? new Probes({ spec, space, violation, options, seed, walkSteps }) : null;
  // A lasso is not replayed, so only a search shows whether a lower parameter has changed more than a budget.
  const isLasso = violation.kind === "temporal";
  const lowest = lowestFor(space, given, request);
  const ofTrace = isLasso && lowest !== given && probes?.search(lowest) === "absent" ? given : lowest;
  const settable = space.limiting.flatMap((name) => space.limitsChangedBy(name));
  const fixedBudgets = Object.keys(spent).filter((name) => !settable.includes(name));
  const needed = (best: SizedModel): Needed => ({ ...valuesOf(space, best, ofTrace), fixedBudgets });
  const lowestForOther = (sized: SizedModel, other: Violation): SizedModel =>
    lowestForViolation(space, sized, other, ignoreOff);
  if (probes !== null) {
    const descent = new Descent(ofTrace, space, probes, lowestForOther);
    // A search that cannot find the failure at all says nothing about a lower value.
    const isConclusive = !request.keepsIgnored && violation.kind !== "no-progress";
    const soFar = (): Needed =>
      isConclusive ? withNecessary(needed(descent.best), descent) : needed(descent.best);
    later.value = afterEachStep(descent, () => neighboursFor(spec, request, ofTrace), soFar);
  }
  return needed(ofTrace);
}

function neighboursFor(
  spec: Spec,
  { origin, options, violations }: NeededRequest,
  failing: SizedModel,
): SizedModel[] {
  if (origin === null) return [];
  const parameters = spec.resolve(givenParameters(spec, origin));
  const space = new VariedModels(
    spec,
    { parameters, model: spec.instantiate(parameters) },
    options.properties,
    {
      choice: origin.varied ?? "cluster",
      isForLiveness: violations[0].kind === "temporal",
    },
  );
  return neighboursBelow(failing, space);
}

/** Looks once for a trace with lower parameters. Returns the lowest so far; null if there is nothing left to try. */
export function lowerParameters(): Needed | null {
  const { done, value } = later.value.next();
  return done ? null : value;
}

function* afterEachStep(
  descent: Descent,
  neighbours: () => SizedModel[],
  soFar: () => Needed,
): Generator<Needed> {
  for (const _ of descent.steps(neighbours())) yield soFar();
  if (descent.isOutOfProbes) yield { ...soFar(), cutShortBy: "attempts" };
}

function withNecessary(needed: Needed, descent: Descent): Needed {
  const necessary = Object.keys(needed.parameters).filter((name) => descent.isNecessary(name));
  return necessary.length === 0 ? needed : { ...needed, necessary };
}

function valuesOf(
  { limiting }: VariedModels,
  lowest: SizedModel,
  ofTrace: SizedModel,
): Omit<Needed, "fixedBudgets"> {
  const differs = (name: string): boolean => lowest.parameters[name] !== ofTrace.parameters[name];
  const others = Object.keys(lowest.parameters).filter((name) => differs(name) && !limiting.includes(name));
  const names = [...others, ...limiting];
  const picked = ({ parameters }: SizedModel, chosen: readonly string[]): ParameterAssignment =>
    Object.fromEntries(chosen.map((name) => [name, parameters[name]]));
  return {
    parameters: picked(lowest, names),
    ...(names.some(differs) && { ofTrace: picked(ofTrace, names.filter(differs)) }),
  };
}
