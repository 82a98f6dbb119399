/** The patches of Immutable.js that this layer and the engine need. sanitizer/patches/index.ts provides them. */

/** Each function patches Immutable.js in the current thread. Calling it a second time does nothing. */
interface Patches {
  readonly watchOrderReads: () => void;
  readonly watchUpdates: () => void;
}

let provided: Patches | null = null;

export function providePatches(patches: Patches): void {
  provided = patches;
}

/** Returns the patches. Throws if the thread has none, because a check without them could give a wrong verdict. */
export function requirePatches(): Patches {
  if (provided === null)
    throw new Error("bug in dscheck: a thread did not import sanitizer/patches/index.ts");
  return provided;
}
