/** Lets the engine's own look-ups bypass the guard against equal keys of different types (patches/mistaken-keys.ts). */

let isAllowed = false;

/** Runs `call` with the guard off. `call` must itself compare the types of the keys that it finds. */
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
