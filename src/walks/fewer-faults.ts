/** The models of `--vary` that have no faults, or only one kind. */
import type { SizedModel } from "../bounds/declare.ts";
import { FAULT_KINDS, isFaultKind, kindOf } from "../spec/faults/kinds.ts";
import { dispensable } from "./dependencies/dependencies.ts";
import type { VariedModels } from "./varied-models.ts";

/** Returns null if the model has no fault, or if the spec needs one of its faults. */
export function withoutFaults(space: VariedModels, sized: SizedModel): SizedModel | null {
  return switchedOff(space, sized, space.faults);
}

/** Returns a model for each transient fault, in which the other faults are off. */
export function withSingleFaults(space: VariedModels, sized: SizedModel): SizedModel[] {
  const faultless = withoutFaults(space, sized);
  if (faultless === null) return [];
  return space.faults.flatMap((kept) => {
    const others = space.faults.filter((name) => name !== kept);
    const single = switchedOff(space, sized, others);
    if (single === null) return [];
    // `single` may also have a retry, whose kind must not count.
    const hasRetries = space.dependencies.retries.length > 0;
    const without = (hasRetries ? space.with(single, kept, 0) : null) ?? faultless;
    const kinds = kindsOfFault(kept, single, without);
    return kinds.every((kind) => isFaultKind(kind) && FAULT_KINDS[kind].isTransient) ? [single] : [];
  });
}

function switchedOff(space: VariedModels, sized: SizedModel, faults: readonly string[]): SizedModel | null {
  const names = dispensable(faults, space.dependencies.retries);
  if (names.length === 0) return null;
  return space.withValues(sized, Object.fromEntries(names.map((name) => [name, 0])));
}

/** Judges a fault by the actions that its parameter adds. If the spec always declares them, the name decides. */
export function kindsOfFault(parameter: string, on: SizedModel, off: SizedModel): string[] {
  const common = new Set(off.model.actions.map(({ name }) => name));
  const kinds = on.model.actions
    .filter(({ name }) => !common.has(name))
    .flatMap((action) => kindOf(action) ?? []);
  return kinds.length === 0 ? [parameter] : kinds;
}
