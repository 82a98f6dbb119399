import type { Engine } from "../../engine/engine.ts";
import {
  evaluateInitializer,
  initialPart,
  refusedInitially,
  storing,
} from "../../engine/evaluation/evaluate-spec.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import { type Parts, type PropertyInstance, Stepper } from "../../engine/step/stepper.ts";
import { SpecError } from "../../spec/errors.ts";
import { initializerName } from "../../spec/model/wording.ts";
import type { Outcome, State } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/**
 * Returns the initial states as part ids, in the spec's order. The audit sets `reversed`: the collections that are
 * passed to the initializers are then built in reverse order.
 */
export function initialStates(engine: Engine, reversed = false): Int32Array[] {
  return [...eachInitialState(engine, reversed)];
}

/** Like `initialStates`, but the states of a TLA+ spec, which may be millions, need not all exist as arrays at once. */
export function eachInitialState(engine: Engine, reversed = false): Iterable<Int32Array> {
  const { model, parts, ignored } = engine;
  const { variables, initializers, slotCount, givenSteps } = model;
  // With split variables, `reversed` is ignored: the earlier, unsplit search has already audited the initial states.
  if (givenSteps.length > 0 || engine.values.isSplit)
    return givenStates(engine).map((values) => {
      const ids = new Int32Array(slotCount);
      for (const [slot, value] of values.entries()) engine.values.put(ids, slot, value);
      ignored.settle(ids);
      parts.resizeIfNeeded();
      return ids;
    });
  const first = new Int32Array(slotCount);
  for (const variable of variables)
    for (let n = 0; n < variable.slotCount; n++) {
      const slot = variable.firstSlot + n;
      first[slot] = intern(parts, variable, slot, initialPart(variable, slot));
    }
  const plain = engine.transitions.plain?.initialStates(model.frontEnd!, first);
  if (plain) return plain;
  let states: Int32Array[] = [first];
  for (const make of initializers)
    states = states.flatMap((ids) => initialized({ model, parts }, ids, make, reversed));
  for (const ids of states) ignored.settle(ids);
  return states;
}

/**
 * Returns the states after the steps of m.startAfter. Throws if a checked property fails during those steps, because
 * the search starts after them and would report that the property holds.
 */
function givenStates({ values, checks }: Engine): Parts[] {
  const isChecked = ({ property }: PropertyInstance): boolean =>
    checks.all.some((check) => check.property === property);
  const stepper = new Stepper(values.declared);
  return stepper.initialStates((step, at) => {
    const before = stepper.violatedInvariants(step.from).find(isChecked);
    const failed = before ?? stepper.violatedSteps(step.from, step).find(isChecked);
    if (failed === undefined) return;
    const { name } = failed.property;
    const earlier = at === 0 ? "before the first step" : `after step ${at}`;
    const where = before === undefined ? `in step ${at + 1}, ${step.text}` : earlier;
    throw new SpecError(
      `m.startAfter(): ${name} fails ${where}. The search would miss this violation, because the search starts after the last given step. To get a counterexample, pass fewer steps to m.startAfter(); to skip the property, select other properties with --property`,
    );
  });
}

function intern(parts: PartStore, variable: StateVariable, slot: number, value: unknown): number {
  return storing(
    () => `initial state: ${variable.describe(slot)}`,
    null,
    () => parts.intern(variable.ordinal, value),
    variable.place,
  );
}

function initialized(
  { model, parts }: Pick<Engine, "model" | "parts">,
  ids: Int32Array,
  make: (state: State) => Outcome,
  reversed: boolean,
): Int32Array[] {
  const partAt = (at: number): unknown =>
    reversed ? parts.valueReversed(parts.kindAt[at], ids[at]) : parts.value(parts.kindAt[at], ids[at]);
  return evaluateInitializer(initializerName(model), make, partAt, (operations) => {
    const made = ids.slice();
    for (const operation of operations) {
      const { slot, kind, code, operand } = operation;
      const part =
        code === "assign"
          ? intern(parts, kind, slot, operand)
          : parts.operations.apply(parts.operations.intern(slot, code, operand), made[slot]);
      if (part < 0) throw refusedInitially(operation);
      made[slot] = part;
    }
    parts.resizeIfNeeded();
    return made;
  });
}

/** Throws if the constraints exclude every initial state, because every property would then hold vacuously. */
export function refuseAllOutside({ model, checks, findings }: Engine, insideCount: number): void {
  // An excluded initial state is still checked, and a violation in it is a valid result.
  if (insideCount > 0 || findings.violations().length > 0) return;
  const names = checks.all
    .filter((check) => check.kind === "constraint" && findings.excluded(check))
    .map(({ name }) => name);
  const states =
    model.givenSteps.length === 0
      ? "every initial state"
      : "every state that the steps of m.startAfter() lead to";
  throw new SpecError(
    `no state is explored: ${states} is outside the constraint${names.length === 1 ? "" : "s"} ${names.join(", ")}; change the constraint or the starting states`,
  );
}
