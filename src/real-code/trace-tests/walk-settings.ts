/** The number and length of the walks, and the names of their files. Both threads use them. */

import { wrongOption } from "../../base/errors.ts";
import { wholeNumber } from "../../base/numbers.ts";
import { show } from "../../check/options/shapes.ts";
import { withSuffix } from "../../report/formats/file-suffix.ts";

/** These take a few seconds on a paper's Raft, and sixty steps suffice for several terms with commits. */
export const DEFAULT_WALKS = { count: 300, depthMax: 60 } as const;

/** A spec function that runs this long ends the walks. It would otherwise keep a test runner alive after its timeout. */
export const CALL_SECONDS_MAX = 60;

const WALKS_MAX = 1_000_000;

export function walkCountOf(label: string, given: unknown): number {
  const count = typeof given === "string" ? wholeNumber(given) : given;
  if (typeof count === "number" && Number.isInteger(count) && count >= 1 && count <= WALKS_MAX) return count;
  throw wrongOption(`${label}: expected a whole number from 1 to ${WALKS_MAX}, got ${show(given)}`);
}

/** Returns the name of a walk's file, given that of a counterexample's. */
export function walkFile(file: string, number: number | "N"): string {
  return withSuffix(file, `walk-${number}`);
}
