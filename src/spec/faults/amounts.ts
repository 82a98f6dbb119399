/**
 * The amount of a fault: a number, or "any". Commands, reports and stored files use the word, because JSON has no
 * infinity. The code of a spec gets Infinity, so that a test such as `p.restart > 0` needs no special case.
 */

export const ANY = "any";
export const UNLIMITED = Number.POSITIVE_INFINITY;

/** How often a fault may happen in one behaviour. */
export type FaultAmount = number | "any";

/** Converts "any" to Infinity, and returns other values unchanged. */
export function asLimit<Other>(amount: Other | "any"): Other | number {
  return amount === ANY ? UNLIMITED : amount;
}

/** Converts Infinity to "any", and returns other values unchanged. */
export function asAmount<Other>(limit: Other): Other | "any" {
  return limit === UNLIMITED ? ANY : limit;
}

/** Whether a value from the user means "any". */
export function isAny(given: unknown): boolean {
  return typeof given === "string" ? given.trim() === ANY : given === UNLIMITED;
}
