/** The cells of the table, and the functions that give one cell to several features. */
import type { Feature, Features, FeatureUsage } from "./features.ts";

export type Compatibility = Works | Incompatibility;

export interface Works {
  readonly works: true;
}

export interface Incompatibility {
  readonly works: false;
  /** Limits the refusal to some values of an option, or to runs that lack a third feature. */
  readonly when?: (features: Features) => boolean;
  /** Absent if the pair never reaches the row, because the parser or another cell has refused it. */
  readonly error?: (pair: FeatureConflict) => Error;
}

export interface ConditionalRefusal extends Incompatibility {
  readonly when: (features: Features) => boolean;
}

/** The options that a message may recommend. */
export type Remedy = "simulate" | "checkpoint" | "disk" | "properties";

/** Two features of a run that do not combine. */
export interface FeatureConflict {
  /** The label of the row's mode. */
  readonly mode: string;
  /** The label of the column's feature. */
  readonly other: string;
  readonly usage: FeatureUsage;
  /** Returns the label of an option that a remedy names. */
  readonly label: (option: Remedy) => string;
}

const WORKS: Works = { works: true };

export function works<Name extends Feature>(...names: Name[]): Record<Name, Works> {
  return all(WORKS, ...names);
}

export function all<Same extends Compatibility, Name extends Feature>(
  cell: Same,
  ...names: Name[]
): Record<Name, Same> {
  return Object.fromEntries(names.map((name) => [name, cell])) as Record<Name, Same>;
}

export function refusal(error: (pair: FeatureConflict) => Error): Incompatibility {
  return { works: false, error };
}

/** A pair that the parser or another cell refuses first, and that therefore needs no message. */
export const REFUSED_EARLIER: Incompatibility = { works: false };

export function onlyIf(when: (features: Features) => boolean, cell: Incompatibility): ConditionalRefusal {
  return { ...cell, when };
}
