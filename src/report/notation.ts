/** Selects TypeScript or TLA+ notation for printing values. The setting is global, since most report code needs it. */

/** TLA+ notation. A string that names a model value is printed without quotes. */
export interface Notation {
  readonly modelValues: readonly string[];
}

let current: Notation | undefined;

/** Returns the current TLA+ notation; undefined if values are printed in TypeScript notation. */
export function notation(): Notation | undefined {
  return current;
}

/** Sets the notation for a thread or a page that shows only one spec. */
export function useNotation(next: Notation | undefined): void {
  current = next;
}

/** Calls `print` with the notation of `run`. Pass null for TypeScript notation, as needed for paths in JSON reports. */
export function inNotation<T>(
  run: { readonly declared?: { readonly notation?: Notation } } | null,
  print: () => T,
): T {
  const outer = current;
  current = run?.declared?.notation;
  try {
    return print();
  } finally {
    current = outer;
  }
}

/** Converts a list index to the spec's numbering: from 0 in TypeScript, from 1 in TLA+. */
export function position(index: number): number {
  return current === undefined ? index : index + 1;
}
