/** Finds the parameters by which a model can grow. Runs in the thread of a version. */
import { type Variant, Variants } from "../../../search/walks/variants.ts";
import type { Spec } from "../../../spec/define-spec.ts";

/** A parameter of budgets or bounds. */
export interface Budget {
  readonly name: string;
  readonly value: number;
  /** The names of the limits that it sets. */
  readonly limits: readonly string[];
}

export interface Dimensions {
  /** The parameter `nodes`, or else the first one that sets a number of ids; null if there is none. */
  readonly size: { readonly name: string; readonly value: number } | null;
  /** Faults come first, because a larger cluster tolerates more of them. */
  readonly budgets: readonly Budget[];
}

/** `asked` has the parameters that the user gave. The bug probably depends on them, so they precede others of their kind. */
export function dimensionsOf(spec: Spec, given: Variant, asked: readonly string[]): Dimensions {
  const variants = new Variants(spec, given, null, { choice: "cluster" });
  const { sizing, limiting, faults } = variants;
  const withValue = (name: string) => ({ name, value: Number(given.parameters[name]) });
  const rank = (name: string): number => (faults.includes(name) ? 0 : 2) + (asked.includes(name) ? 0 : 1);
  return {
    size: sizing.length === 0 ? null : withValue(sizing[0]),
    budgets: limiting
      .filter((name) => !sizing.includes(name))
      .sort((a, b) => rank(a) - rank(b))
      .map((name) => ({ ...withValue(name), limits: variants.limitsChangedBy(name) })),
  };
}
