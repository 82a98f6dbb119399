/** The outcome that each stage of a simulation returns. Only simulate.ts ends the run, and only result.ts builds its result. */

import { EXIT } from "../../base/errors.ts";
import type { SearchFailure, SearchResult } from "../../search/result.ts";
import { errorData } from "../errors/error-data.ts";
import type { FinishedSearch } from "./state.ts";

/** The reason to end a simulation. `searched` supplies the counts of the report. */
export type SimulationEnd = {
  readonly searched: FinishedSearch;
} /** The result of that search stands: a verdict, an error or a limit. */ & (
  | { readonly by: "search" }
  /** A limit or an interrupt has stopped other work, so no property holds. */
  | { readonly by: "limit"; readonly stopped: SearchResult["stopped"] }
  /** An error has occurred outside that search. */
  | { readonly by: "error"; readonly failure: SearchFailure; readonly stopped: SearchResult["stopped"] }
);

/** Null lets the simulation continue. */
export type StageResult = SimulationEnd | null;

export function endedBy(searched: FinishedSearch): SimulationEnd {
  return { by: "search", searched };
}

const KIND_OF_CODE: ReadonlyMap<number, SearchFailure["kind"]> = new Map([
  [EXIT.rule, "rule"],
  [EXIT.system, "system"],
  [EXIT.internal, "internal"],
]);

export function endedByThrow(searched: FinishedSearch, error: unknown): SimulationEnd {
  const { code, message, stack } = errorData(error);
  return endedByError(searched, KIND_OF_CODE.get(code) ?? "spec", stack ?? message);
}

export function endedByError(
  searched: FinishedSearch,
  kind: SearchFailure["kind"],
  message: string,
): SimulationEnd {
  return { by: "error", searched, stopped: null, failure: { kind, message, action: null, location: null } };
}
