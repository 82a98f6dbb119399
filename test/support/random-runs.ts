/**
 * How many random specs are searched, and what is printed of the first that fails. More with DSCHECK_RANDOM=1000, another seed with
 * DSCHECK_SEED.
 */
import type * as fc from "fast-check";
import type { Table } from "../fixtures/random-spec.ts";
import { ALL_OUTSIDE } from "./all-outside.ts";

/** As many as were asked for; 0 if nobody did. */
export const MORE = Number(process.env.DSCHECK_RANDOM ?? 0);
const SEED = Number(process.env.DSCHECK_SEED ?? 20260714);

/** Enough for as many as one may ask for. */
export const TIMEOUT_MS = 100 * 3_600_000;

/** States that the oracle looks at; a larger state space is searched only as deep as it has so many. */
export const STATES_MAX = 700;

/** The check of a seed that failed is repeated with what this prints. */
export function parameters(runs: number, endOnFailure: boolean): fc.Parameters<[Table]> {
  const reporting = { noDefaultPlugins: true, plugins: [() => ({ onAllRunsComplete: reporter })] };
  return { seed: SEED, examples: [[ALL_OUTSIDE]], numRuns: runs + 1, endOnFailure, ...reporting };
}

function reporter(details: fc.RunDetails<[Table]>): void {
  if (!details.failed) return;
  const { counterexample, seed, counterexamplePath } = details;
  const error = details.errorInstance as (Error & { actual?: unknown; expected?: unknown }) | null;
  throw new Error(
    [
      `seed ${seed}, path ${counterexamplePath}, after ${details.numRuns} specs; the table:`,
      JSON.stringify(counterexample?.[0]),
      `found    ${JSON.stringify(error?.actual)}`,
      `expected ${JSON.stringify(error?.expected)}`,
      error?.stack ?? String(error),
    ].join("\n"),
  );
}
