/** The models of `--vary` that have no faults, or only one kind. */
import type { SizedModel } from "../search/bounds/declare.ts";
import { FAULT_KINDS, isFaultKind, kindOf } from "../spec/faults/kinds.ts";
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
    const kinds = kindsOfFault(kept, single, faultless);
    return kinds.every((kind) => isFaultKind(kind) && FAULT_KINDS[kind].isTransient) ? [single] : [];
  });
}

function switchedOff(space: VariedModels, sized: SizedModel, faults: readonly string[]): SizedModel | null {
  if (faults.length === 0) return null;
  return space.withValues(sized, Object.fromEntries(faults.map((name) => [name, 0])));
}

/** Judges a fault by the actions that its parameter adds. If the spec always declares them, the name decides. */
function kindsOfFault(parameter: string, on: SizedModel, off: SizedModel): string[] {
  const common = new Set(off.model.actions.map(({ name }) => name));
  const kinds = on.model.actions
    .filter(({ name }) => !common.has(name))
    .flatMap((action) => kindOf(action) ?? []);
  return kinds.length === 0 ? [parameter] : kinds;
}
