/**
 * The variants of `--vary` that have no faults, or only one kind. A state is no deadlock while a fault is possible or
 * only its budget blocks it. So a fault that is always possible, such as a restart, hides every deadlock.
 */
import { kindOf } from "../../spec/faults/kinds.ts";
import type { Variant, Variants } from "./variants.ts";

/**
 * A correct protocol continues after one of these faults without the help of another. That is not so after a crash,
 * which only a restart ends, and is unknown for a fault without a kind.
 */
const TRANSIENT_KINDS: readonly string[] = ["loss", "duplication", "restart", "amnesia", "pause"];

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
    return single !== null && isTransient(kept, single, faultless) ? [single] : [];
  });
}

function switchedOff(variants: Variants, variant: Variant, faults: readonly string[]): Variant | null {
  if (faults.length === 0) return null;
  return variants.withValues(variant, Object.fromEntries(faults.map((name) => [name, 0])));
}

/** Judges a fault by the actions that its parameter adds. If the spec always declares them, the name decides. */
function isTransient(parameter: string, single: Variant, faultless: Variant): boolean {
  const common = new Set(faultless.model.actions.map(({ name }) => name));
  const kinds = single.model.actions
    .filter(({ name }) => !common.has(name))
    .flatMap((action) => kindOf(action) ?? []);
  return (kinds.length === 0 ? [parameter] : kinds).every((kind) => TRANSIENT_KINDS.includes(kind));
}
