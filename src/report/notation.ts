/** Selects TypeScript or TLA+ notation for printing values. The setting is global, since most report code needs it. */

import { specScope } from "../base/spec-scope.ts";
import type { TraceStep } from "../engine/step/trace.ts";

/** TLA+ notation. A string that names a model value is printed without quotes. */
export interface Notation {
  readonly modelValues: readonly string[];
  /** Set if dscheck has guessed several networks. */
  readonly hasSeveralNetworks?: true;
}

/** The variables of `m.implementation`. */
export interface LibraryVariables {
  readonly views: string;
  readonly network: string;
  /** The spec's histories. */
  readonly histories: readonly string[];
  /** The index of the first item of a list. */
  readonly firstIndex: number;
}

interface Printed {
  readonly notation?: Notation;
  readonly library?: LibraryVariables;
}

const current = specScope.variable<Notation | undefined>(undefined);
const currentLibrary = specScope.variable<LibraryVariables | undefined>(undefined);

/** Returns the variables of the spec's real library; undefined if it has none. */
export function library(): LibraryVariables | undefined {
  return currentLibrary.value;
}

/** Returns the current TLA+ notation; undefined if values are printed in TypeScript notation. */
export function notation(): Notation | undefined {
  return current.value;
}

/** Whether a message is shown with the name of its network. `networks` are the declared ones. */
export function namesNetworks(networks: readonly string[]): boolean {
  return networks.length > 1 || current.value?.hasSeveralNetworks === true;
}

/** Sets the notation for a thread or a page that shows only one spec. */
export function useNotation(declared: Printed | undefined): void {
  current.value = declared?.notation;
  currentLibrary.value = declared?.library;
}

/** Calls `print` with the notation of `run`. Pass null for TypeScript notation, as needed for paths in JSON reports. */
export function inNotation<T>(run: { readonly declared?: Printed } | null, print: () => T): T {
  const outer = {
    ...(current.value && { notation: current.value }),
    ...(currentLibrary.value && { library: currentLibrary.value }),
  };
  useNotation(run?.declared);
  try {
    return print();
  } finally {
    useNotation(outer);
  }
}

/** Calls `compare` as if the spec had no library. Stored formats name the changes of a library like any others. */
export function withoutLibrary<T>(compare: () => T): T {
  return inNotation({ declared: { ...(current.value && { notation: current.value }) } }, compare);
}

/** Converts a list index to the spec's numbering: from 0 in TypeScript, from 1 in TLA+, or as a library counts. */
export function position(index: number): number {
  return index + (current.value === undefined ? (currentLibrary.value?.firstIndex ?? 0) : 1);
}

/** Names a step. Includes the alternative that it took inside its action, as in `Next > Timeout(n1)`. */
export function stepName({ action, innerAction }: TraceStep): string {
  return (action ?? "initial state") + (innerAction === undefined ? "" : ` > ${innerAction.text}`);
}
