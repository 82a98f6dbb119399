/**
 * Collects states in one version of a spec, and evaluates a property on them in either version. The versions run in different
 * threads, so the states are encoded. A variable or a field that only the evaluating version has keeps its initial value.
 */

import { ask } from "../../../engine/evaluation/evaluate-spec.ts";
import { productOf } from "../../../engine/evaluation/instances.ts";
import { type Parts, readerOf, Stepper } from "../../../engine/step/stepper.ts";
import { isTemporal, type PropertyDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { type SeenStep, withStep } from "../../../spec/model/sees.ts";
import { acceptsOtherFields } from "../../../spec/values/record-types.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import { takePacedWalk } from "../../../walks/paced/paced-walk.ts";
import { Random } from "../../../walks/random.ts";
import { follow } from "./follow.ts";
import { type FormerNames, formerVariable } from "./former-names.ts";
import type { WitnessStep } from "./witness.ts";

/** Walks add deep states, which a short breadth-first search of a large model lacks. */
const WALKS = { count: 3, depthMax: 100 } as const;

export interface StateSample {
  /** The name of the variable in each slot. */
  readonly variables: readonly string[];
  readonly states: readonly (readonly Uint8Array[])[];
  readonly steps: readonly SampledStep[];
}

interface SampledStep {
  /** Indexes of `states`. */
  readonly from: number;
  readonly to: number;
  readonly action: string;
  /** The encoded arguments that step properties see, or null. */
  readonly seen: Uint8Array | null;
}

/** Searches breadth-first from the states of the witnesses and of a few walks. It expands at most `statesMax` states. */
export function sampleOf(
  system: ModelSystem,
  witnesses: readonly (readonly WitnessStep[])[],
  statesMax: number,
): StateSample {
  const { values } = system.engine;
  const stepper = new Stepper(values.declared, { isPlain: true, keepsIgnored: false });
  const found: Parts[] = [];
  const indexes = new Map<string, number>();
  const indexOf = (parts: Parts): number =>
    indexes.getOrInsertComputed(stepper.keyOf(parts), () => found.push(parts) - 1);
  for (const start of system.starts) indexOf(values.all(start));
  system.onStep = (to) => indexOf(values.all(to));
  for (const witness of witnesses) follow(system, "first", witness);
  for (let walk = 0; walk < WALKS.count && found.length > 0; walk++)
    takePacedWalk(system, new Random(1, walk), WALKS.depthMax, () => false);
  const steps: SampledStep[] = [];
  for (let from = 0; from < Math.min(found.length, statesMax); from++)
    for (const step of stepper.isInside(found[from]) ? stepper.expand(found[from]).successors : []) {
      const [to, label] = [indexOf(step.parts), stepper.labelOf(step)];
      const seen = label && Buffer.from(label.key, "latin1");
      if (to !== from || seen !== null) steps.push({ from, to, action: step.instance.action.name, seen });
    }
  const encoded = new Map<unknown, Uint8Array>();
  const bytesOf = (part: unknown): Uint8Array =>
    encoded.getOrInsertComputed(part, () => stepper.codec.encode(part));
  return {
    variables: values.declared.variables.flatMap(({ name, slots }) => slots.map(() => name)),
    states: found.map((parts) => parts.map(bytesOf)),
    steps,
  };
}

export interface Answers {
  /** The ids of the model, and the options of the property. Answers can be compared only if this is equal. */
  readonly setting: string;
  /** One for each state; for a step property, one for each step. */
  readonly results: readonly string[];
  /** The same for its premise. */
  readonly premises: readonly string[];
}

export function answersOf(model: Model, name: string, sample: StateSample, former: FormerNames): Answers {
  const stepper = new Stepper(model);
  const property = model.properties.find((one) => one.name === name)!;
  const { kind, premise, only, except, expected, sees, stuttering } = property;
  const states = acceptsOtherFields.during(true, () => statesOf(stepper, sample, former));
  const ofStep = ({ from, to, action, seen }: SampledStep): string => {
    if (only === null ? except.includes(action) : !only.includes(action)) return "true";
    const values = seen && (stepper.codec.decode(seen) as SeenStep["values"]);
    return answerOf(property, kind, [states[from], states[to]], values && { action, values });
  };
  const ids = model.idSets.map((set) => [set.name, set.size]);
  return {
    setting: JSON.stringify([ids, kind, only ?? except, expected, sees, stuttering]),
    results:
      kind === "step" ? sample.steps.map(ofStep) : states.map((one) => answerOf(property, kind, [one, one])),
    premises: premise === null ? [] : states.map((one) => answerOf(property, "premise", [one, one])),
  };
}

function statesOf(stepper: Stepper, { variables, states }: StateSample, former: FormerNames): Parts[] {
  const [initial] = stepper.declaredStates();
  const sources = stepper.model.variables.flatMap(({ name: own, slots }) => {
    const name = formerVariable(former, own);
    const first = variables.indexOf(name);
    return slots.map((_, at) => (variables[first + at] === name ? first + at : null));
  });
  const decoded = new Map<Uint8Array, unknown>();
  const partOf = (bytes: Uint8Array): unknown =>
    decoded.getOrInsertComputed(bytes, () => stepper.codec.decode(bytes));
  return states.map((state) => sources.map((at, slot) => (at === null ? initial[slot] : partOf(state[at]))));
}

/** Joins the answers for all values of the parameters. Each instance of a temporal property has its own answer. */
function answerOf(
  property: PropertyDefinition,
  kind: PropertyDefinition["kind"] | "premise",
  [before, after]: readonly Parts[],
  step: SeenStep | null = null,
): string {
  const answers = productOf(property.bindings).map((bound) =>
    ask({ kind, of: property }, withStep(property, bound, step), readerOf(before), readerOf(after)),
  );
  if (answers.some((answer) => answer instanceof Error)) return "error";
  if (isTemporal(property.kind)) return answers.join();
  return String(
    kind === "reachable" || kind === "premise" ? answers.includes(true) : !answers.includes(false),
  );
}
