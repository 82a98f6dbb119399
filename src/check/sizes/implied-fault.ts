/** Searches the main size with a fault that the spec implies. A correct protocol may then stop, so the row checks only safety. */

import { EXIT } from "../../base/errors.ts";
import { ACCEPTED, doubtFields, failingDoubts, idOfDoubt } from "../../report/doubts.ts";
import { doubtsOf, isAbsence } from "../../report/doubts-of-check.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { errorData } from "../errors/error-data.ts";
import { countOf, type EndedRow, hasFailed, hasFinding, holds, isSearched, type SearchedRow } from "./row.ts";
import { changesOf, onlySafety, rowOptions } from "./row-options.ts";
import type { RowSource } from "./row-runner.ts";

/** Up to this many states, a search costs little more than its start. It may then try any number of a fault first. */
const TINY_STATES = 500;

/** A search with one such fault has each state of the main size at least twice: before the fault, and after it. */
const STATES_FACTOR_OF_ONE = 2;

interface ImpliedFault {
  readonly name: string;
  /** Whether a protocol that tolerates one tolerates any number. */
  readonly isRepeatable: boolean;
  readonly workMax: number;
}

/** Any number of the fault replaces one if that has no more states. */
export async function searchWithFault(
  runner: RowSource,
  main: SearchedRow,
  { name, isRepeatable, workMax }: ImpliedFault,
): Promise<EndedRow> {
  const search = async (amount: number | string, maxStates?: number): Promise<EndedRow> => {
    const given = { ...onlySafety(main), maxStates };
    const options = rowOptions(main.options, "support", given, changesOf({ [name]: amount }, [name]));
    return unlessInDoubt(await runner.attempt({ role: "fault", name, options, workMax }), main);
  };
  const mayRepeat = isRepeatable && countOf(main) <= TINY_STATES && !main.result.reduce;
  if (!mayRepeat) return search(1);
  const any = await search(ANY, STATES_FACTOR_OF_ONE * countOf(main) + 1).catch(nullIfOfSpec);
  if (any === null) return search(1);
  if (holds(any) && !(any as SearchedRow).claimsNothing) return any;
  const one = await search(1);
  return hasFinding(any) && !hasFailed(one) ? any : one;
}

/** The code of a spec need not work with "any". Any other error of the spec returns with one such fault. */
export function nullIfOfSpec(error: unknown): null {
  if (errorData(error).code === EXIT.internal) throw error;
  return null;
}

/** A doubt that only a size of dscheck's choice raises must neither fail the check nor pass as "holds". */
function unlessInDoubt(row: EndedRow, main: SearchedRow): EndedRow {
  if (!isSearched(row) || !holds(row)) return row;
  const known = doubtsOf(main.run, main.result).map(idOfDoubt);
  const notes = doubtsOf(row.run, row.result).filter(
    (one) => one.kind === ACCEPTED || !(isAbsence(one) || known.includes(idOfDoubt(one))),
  );
  const isInDoubt = failingDoubts(doubtFields(notes, { isStrict: true, allowed: [] })).length > 0;
  return isInDoubt ? { ...row, claimsNothing: true } : row;
}
