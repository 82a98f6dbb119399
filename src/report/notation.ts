/**
 * The notation in which values are printed: that of TypeScript specs, or TLA+. It is a setting of the thread, as nearly
 * every function of a report prints values.
 */

/** TLA+. A text that names a model value is printed without quotes. */
export interface Notation {
  readonly modelValues: readonly string[];
}

let current: Notation | undefined;

/** Returns undefined for the notation of TypeScript specs. */
export function notation(): Notation | undefined {
  return current;
}

/** Sets the notation of a thread or a page that shows one spec. */
export function useNotation(next: Notation | undefined): void {
  current = next;
}

/** Prints in the notation of a run. With null, in that of paths in documents, which is the same for all specs. */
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

/** Returns the position of a list's item as the spec counts it. */
export function position(index: number): number {
  return current === undefined ? index : index + 1;
}
