/**
 * The variants of `--vary` that have no faults, or only one kind. A state is no deadlock while a fault is possible or
 * only its budget blocks it. So a fault that is always possible, such as a restart, hides every deadlock.
 */
import { FAULT_KINDS, isFaultKind, kindOf } from "../spec/faults/kinds.ts";
import { dispensable } from "./dependencies/dependencies.ts";
import type { Variant, Variants } from "./variants.ts";

/** Returns null if the variant has no fault, or if the spec needs one of its faults. */
export function withoutFaults(variants: Variants, variant: Variant): Variant | null {
  return switchedOff(variants, variant, variants.faults);
}

/** Returns a variant for each transient fault, in which the other faults are off. */
export function withSingleFaults(variants: Variants, variant: Variant): Variant[] {
  const faultless = withoutFaults(variants, variant);
  if (faultless === null) return [];
  return variants.faults.flatMap((kept) => {
    const others = variants.faults.filter((name) => name !== kept);
    const single = switchedOff(variants, variant, others);
    if (single === null) return [];
    // `single` may also have a retry, whose kind must not count.
    const hasRetries = variants.dependencies.retries.length > 0;
    const without = (hasRetries ? variants.with(single, kept, 0) : null) ?? faultless;
    const kinds = kindsOfFault(kept, single, without);
    return kinds.every((kind) => isFaultKind(kind) && FAULT_KINDS[kind].isTransient) ? [single] : [];
  });
}

function switchedOff(variants: Variants, variant: Variant, faults: readonly string[]): Variant | null {
  const names = dispensable(faults, variants.dependencies.retries);
  if (names.length === 0) return null;
  return variants.withValues(variant, Object.fromEntries(names.map((name) => [name, 0])));
}

/** Judges a fault by the actions that its parameter adds. If the spec always declares them, the name decides. */
export function kindsOfFault(parameter: string, on: Variant, off: Variant): string[] {
  const common = new Set(off.model.actions.map(({ name }) => name));
  const kinds = on.model.actions
    .filter(({ name }) => !common.has(name))
    .flatMap((action) => kindOf(action) ?? []);
  return kinds.length === 0 ? [parameter] : kinds;
}
