/** Exempts the look-ups of the engine from guard/patches/mistaken-keys.ts. */

let isAllowed = false;

/** Calls a function that compares the types of what it finds by itself. */
export function allowingMistakenKeys<T>(call: () => T): T {
  const outer = isAllowed;
  isAllowed = true;
  try {
    return call();
  } finally {
    isAllowed = outer;
  }
}

export function areMistakenKeysAllowed(): boolean {
  return isAllowed;
}
