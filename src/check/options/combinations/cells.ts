/** The cells of the table, and the functions that give one cell to several features. */
import type { Feature, Features, Usage } from "./features.ts";

export type Cell = Works | Refusal;

export interface Works {
  readonly works: true;
  /** The manual prints this text about the limit. */
  readonly limit?: string;
}

export interface Refusal {
  readonly works: false;
  /** Limits the refusal to some values of an option, or to runs that lack a third feature. */
  readonly when?: (features: Features) => boolean;
  /** Absent if the pair never reaches the row, because the parser or another cell has refused it. */
  readonly error?: (pair: Pair) => Error;
}

export interface ConditionalRefusal extends Refusal {
  readonly when: (features: Features) => boolean;
}

/** The options that a message may recommend. */
export type Remedy = "simulate" | "checkpoint" | "disk" | "properties";

/** Two features of a run that do not combine. */
export interface Pair {
  /** The label of the row's mode. */
  readonly mode: string;
  /** The label of the column's feature. */
  readonly other: string;
  readonly usage: Usage;
  /** Returns the label of an option that a remedy names. */
  readonly label: (option: Remedy) => string;
}

const WORKS: Works = { works: true };

export function works<Name extends Feature>(...names: Name[]): Record<Name, Works> {
  return all(WORKS, ...names);
}

export function worksWithLimit(limit: string): Works {
  return { works: true, limit };
}

export function all<Same extends Cell, Name extends Feature>(
  cell: Same,
  ...names: Name[]
): Record<Name, Same> {
  return Object.fromEntries(names.map((name) => [name, cell])) as Record<Name, Same>;
}

export function refusal(error: (pair: Pair) => Error): Refusal {
  return { works: false, error };
}

/** A pair that the parser or another cell refuses first, and that therefore needs no message. */
export const REFUSED_EARLIER: Refusal = { works: false };

export function onlyIf(when: (features: Features) => boolean, cell: Refusal): ConditionalRefusal {
  return { ...cell, when };
}
