/** The entries of `checks` that a variant inherits from its packaged protocol. `defineRaft` and `defineZab` share this file. */
import type { SpecCheck } from "dscheck";
import type { Parameters } from "./parameters.ts";

/** A module may make any size too large, so a variant's row only looks for a bug. A correct variant may stop after a fault. */
const LOOK = { maxStates: 10_000, only: "safety", deadlock: false } as const;

interface Heir {
  readonly defaults?: object;
  readonly parameters?: Parameters;
  readonly notTolerated?: readonly string[];
  readonly startAfter?: readonly string[];
}

/**
 * Returns the entries without the values that the variant sets itself. A prefix may need any default of `packaged`,
 * so with `startAfter` an entry only adds faults. An entry that has no fault left is omitted.
 */
export function inheritedChecks(
  entries: readonly SpecCheck[],
  packaged: Parameters,
  { defaults = {}, parameters: own = {}, notTolerated = [], startAfter }: Heir,
): SpecCheck[] {
  const isOpen = (name: string): boolean => !Object.hasOwn({ ...defaults, ...own }, name);
  const mayAdd = (fault: string): boolean =>
    isOpen(fault) && !notTolerated.includes(fault) && !(startAfter && packaged[fault]?.default);
  return entries
    .map(({ parameters = {}, faults = {}, ...entry }) => ({
      ...LOOK,
      ...entry,
      parameters: startAfter ? {} : picked(parameters, isOpen),
      faults: picked(faults, mayAdd),
    }))
    .filter(({ faults }) => Object.values(faults).some((amount) => amount !== 0));
}

function picked<Value>(all: Readonly<Record<string, Value>>, isKept: (name: string) => boolean) {
  return Object.fromEntries(Object.entries(all).filter(([name]) => isKept(name)));
}

/** Returns the entries with a number of nodes, so that `--nodes` does not make them larger. */
export function withNodes(nodes: number, entries: readonly SpecCheck[]): SpecCheck[] {
  return entries.map((entry) => ({ ...entry, parameters: { nodes, ...entry.parameters } }));
}
