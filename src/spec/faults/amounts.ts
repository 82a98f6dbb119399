/**
 * The amount of a fault: a number, or "any". Commands, reports and stored files use the word, because JSON has no
 * infinity. The code of a spec gets Infinity, so that a test such as `p.restart > 0` needs no special case.
 */
import { ParameterError } from "../errors.ts";
import type { Budget } from "../state/variables.ts";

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

/** Whether a value from the user means "any". A configuration may have Infinity, which its commands then print. */
export function isAny(given: unknown): boolean {
  return [ANY, "infinity"].includes(String(given).trim().toLowerCase());
}

/** Refuses an unlimited budget for a fault that can always reach a new state. `growth` says how. */
export function expectLimited({ kind, limit }: Budget, growth: string): void {
  if (limit === UNLIMITED) throw needsNumber(kind.name, `${growth}, so the model would be infinite`);
}

export function needsNumber(fault: string, reason: string): ParameterError {
  return new ParameterError(`${fault}=any is not possible: ${reason}; give a number, such as ${fault}=1`);
}
