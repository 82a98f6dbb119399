/**
 * The thread program that lowers the parameters of budgets and bounds as far as some counterexamples allow. A parameter
 * may also change what the spec does, so each lower value is tested by a replay. It then looks for other traces
 * with still lower parameters (descent.ts).
 */
import { isDeepStrictEqual } from "node:util";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import type { SearchOptions } from "../../search/result.ts";
import type { ParameterValues } from "../../search/walks/round.ts";
import { limitsOf, type Variant, Variants } from "../../search/walks/variants.ts";
import type { Model } from "../../spec/model/model.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import { argumentsOf } from "../../step/step-text.ts";
import { type Parts, readerOf, Stepper, type Successor } from "../../step/stepper.ts";
import type { TraceStep, Violation } from "../../step/trace.ts";
import { firstByKey } from "../../util/maps.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { openSpec } from "../load/load-spec.ts";
import { Descent } from "./lowering/descent.ts";
import { Probes } from "./lowering/probes.ts";
import { spentIn } from "./outcome.ts";

/** The text of a step may fit several outcomes. A replay follows at most this many states at once. */
const STATES_MAX = 100;

export interface NeededRequest {
  readonly file: string;
  readonly bundle: BundleFile;
  readonly parameters: ParameterValues;
  readonly options: SearchOptions;
  readonly seed: number;
  readonly spent: Readonly<Record<string, number>>;
  readonly violations: readonly Violation[];
  readonly ignoreOff: readonly IgnoreOff[];
}

export interface Needed {
  readonly parameters: ParameterValues;
  /** The values that the reported traces need, for those of `parameters` that are lower. Absent if there are none. */
  readonly ofTrace?: ParameterValues;
  /** The budgets of `spent` that depend on no parameter. */
  readonly fixedBudgets: readonly string[];
}

type Traces = Pick<NeededRequest, "spent" | "violations" | "ignoreOff">;

/** The answers of `lowerParameters`. */
let later: Iterator<Needed> = [].values();

/** Returns the parameters that the traces need. */
export async function neededParameters(request: NeededRequest): Promise<Needed> {
  const { file, bundle, parameters, options, seed, spent, violations, ignoreOff } = request;
  const loaded = await openSpec(file, openBundle(bundle));
  const { spec } = loaded;
  const given = { parameters, model: loaded.instantiate(parameters) };
  const hasLasso = violations.some(({ kind }) => kind === "temporal");
  const variants = new Variants(spec, given, options.properties, { isForLiveness: hasLasso });
  const [violation, ...others] = violations;
  // A search on a library is slow, and one probe cannot stand for several failures.
  const canProbe = given.model.driverHooks === null && others.length === 0;
  const probes = canProbe ? new Probes({ spec, variants, violation, options, seed }) : null;
  // A lasso is not replayed, so only a search shows whether a lower parameter has changed more than a budget.
  const isLasso = violation.kind === "temporal";
  const lowest = lowestFor(variants, given, request);
  const ofTrace = isLasso && lowest !== given && probes?.search(lowest) === "absent" ? given : lowest;
  const settable = variants.limiting.flatMap((name) => variants.limitsChangedBy(name));
  const fixedBudgets = Object.keys(spent).filter((name) => !settable.includes(name));
  const needed = (best: Variant): Needed => ({ ...valuesOf(variants, best, ofTrace), fixedBudgets });
  const lowestForOther = (variant: Variant, other: Violation): Variant =>
    isLasso
      ? variant
      : lowestFor(variants, variant, {
          spent: spentBy(variant.model, other),
          violations: [other],
          ignoreOff,
        });
  if (probes !== null) later = afterEachStep(new Descent(ofTrace, variants, probes, lowestForOther), needed);
  return needed(ofTrace);
}

/** Looks once for a trace with lower parameters. Returns the lowest so far; null if there is nothing left to try. */
export function lowerParameters(): Needed | null {
  const { done, value } = later.next();
  return done ? null : value;
}

function* afterEachStep(descent: Descent, needed: (lowest: Variant) => Needed): Generator<Needed> {
  for (const _ of descent.steps()) yield needed(descent.best);
}

function valuesOf({ limiting }: Variants, lowest: Variant, ofTrace: Variant): Omit<Needed, "fixedBudgets"> {
  const differs = (name: string): boolean => lowest.parameters[name] !== ofTrace.parameters[name];
  const names = differs("nodes") ? ["nodes", ...limiting] : limiting;
  const picked = ({ parameters }: Variant, chosen: readonly string[]): ParameterValues =>
    Object.fromEntries(chosen.map((name) => [name, parameters[name]]));
  return {
    parameters: picked(lowest, names),
    ...(names.some(differs) && { ofTrace: picked(ofTrace, names.filter(differs)) }),
  };
}

function spentBy({ variables }: Model, violation: Violation): Traces["spent"] {
  return spentIn(
    variables.filter(({ role }) => role === "budget"),
    [violation],
  );
}

/** Lowers the parameters of budgets and bounds, from those of a variant in which the traces occur. */
function lowestFor(variants: Variants, from: Variant, { spent, violations, ignoreOff }: Traces): Variant {
  const replays = (model: Model): boolean =>
    violations.every((one) => failsAlong(new Stepper(model.switchIgnoreOff(ignoreOff)), one));
  // A replay on a library is slow. Without a replay, nothing says how far a bound may fall.
  const canReplay = from.model.driverHooks === null && replays(from.model);
  // A lower budget may also remove the initial state of a trace, as it does with the shapes of a Raft library.
  const startCount = Math.max(...violations.map(({ trace }) => trace[0]?.choice?.of ?? 1));
  const hasAllStarts = (model: Model): boolean =>
    startCount === 1 || new Stepper(model).initialStates().length >= startCount;
  const fits = ({ model }: Variant): boolean => {
    const limits = limitsOf(model);
    if (Object.entries(spent).some(([name, count]) => (limits.get(name) ?? 0) < count)) return false;
    return canReplay
      ? replays(model)
      : from.model.bounds.every(({ name, limit }) => limits.get(name) === limit) && hasAllStarts(model);
  };
  return variants.limiting.reduce((variant, name) => lowered(variants, variant, name, fits), from);
}

function lowered(variants: Variants, from: Variant, name: string, fits: (one: Variant) => boolean): Variant {
  let best = from;
  for (let low = 0; low < Number(best.parameters[name]); ) {
    const middle = Math.floor((low + Number(best.parameters[name])) / 2);
    const smaller = variants.with(best, name, middle);
    if (smaller !== null && fits(smaller)) best = smaller;
    else low = middle + 1;
  }
  return best;
}

/** Returns whether the model can take steps with the texts of the trace, and then fails in the same way. */
function failsAlong(stepper: Stepper, violation: Violation): boolean {
  let states = stepper.initialStates();
  let last: Successor[] = [];
  for (const step of violation.trace.slice(1)) {
    last = successorsLike(stepper, states, step).slice(0, STATES_MAX);
    states = firstByKey(
      last.map(({ parts }) => parts),
      (parts) => stepper.keyOf(parts),
    );
  }
  const isViolated = ({ property }: { readonly property: { readonly name: string } }): boolean =>
    property.name === violation.property;
  return (
    last.some((step) => stepper.violatedSteps(step.from, step).some(isViolated)) ||
    states.some(
      (parts) => stepper.violatedInvariants(parts).some(isViolated) || endsIn(stepper, parts, violation),
    )
  );
}

/** Prefers the steps that deliver the same message as the trace. Its content may depend on a parameter. */
function successorsLike(stepper: Stepper, states: readonly Parts[], step: TraceStep): Successor[] {
  const instances = stepper.instances.filter(({ action }) => action.name === step.actionName);
  const expanded = (parts: Parts): Successor[] =>
    instances.flatMap((instance) =>
      messagesFor(instance, readerOf(parts)).flatMap(
        (one) => stepper.expandBy(instance, one, parts).successors,
      ),
    );
  const named = states
    .filter((parts) => stepper.isInside(parts))
    .flatMap(expanded)
    .filter(({ text }) => text === step.action);
  const same = named.filter((one) =>
    isDeepStrictEqual(argumentsOf(one.instance, one.argument), step.arguments),
  );
  return same.length > 0 ? same : named;
}

/** Returns whether a state is the deadlock of the violation, or lets its action throw. */
function endsIn(stepper: Stepper, parts: Parts, { kind, property }: Violation): boolean {
  if (kind !== "deadlock" && kind !== "assertion" && kind !== "action-error") return false;
  const { successors, errors, cut } = stepper.expand(parts);
  if (kind !== "deadlock") return errors.some(({ action }) => action === property);
  return successors.length === 0 && !cut && !stepper.isFinal(parts);
}
