/**
 * Frees the address space of finished searches. A search reserves several times its memory limit, and Linux refuses to
 * start a process meanwhile. Only a garbage collection in every thread that has seen a shared buffer frees it, and V8
 * starts none for such buffers.
 */
import { setImmediate as immediate, setTimeout as timeout } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { SharedMemory } from "../../engine/store/memory.ts";

/** The small regions, such as the control words, do not matter. */
const WATCHED_BYTES_MIN = 2 ** 20;

/**
 * The pause before each collection. A search is garbage only after its callbacks have returned, and V8 keeps the objects
 * of a function while it optimizes that function in the background.
 */
const PAUSES_MS = [0, 20, 60];

type Collect = (options?: { readonly type: "minor" }) => void;

/** The large buffers of this thread that have not been collected. */
let heldCount = 0;

// A WeakRef would keep its buffer until the next turn of the event loop, and some jobs run many searches in one turn.
const registry = new FinalizationRegistry<null>(() => heldCount--);

let collect: Collect | undefined;

/** Lets `freeReserved` know that this thread holds the memory of a search. Returns `memory`. */
export function holding(memory: SharedMemory): SharedMemory {
  for (const region of Object.values(memory)) {
    if (typeof region === "number" || region.byteLength < WATCHED_BYTES_MIN) continue;
    registry.register(region.buffer, null);
    heldCount++;
  }
  return memory;
}

/** Returns false if this thread still refers to the memory of a search. */
export async function freeReserved(): Promise<boolean> {
  for (const pauseMs of PAUSES_MS) {
    if (heldCount > 0) await timeout(pauseMs);
    if (heldCount === 0) break;
    collectGarbage();
    await immediate();
  }
  return heldCount === 0;
}

export function collectGarbage(): void {
  collect ??= exposedCollector();
  collect?.();
  // V8 frees buffers in the background. The next collection waits for that.
  collect?.({ type: "minor" });
}

/** Returns undefined if another thread has reset the flag at the wrong moment. */
function exposedCollector(): Collect | undefined {
  const inNewContext = (): Collect | undefined => runInNewContext("globalThis.gc");
  const exposed = inNewContext();
  if (exposed !== undefined) return exposed;
  setFlagsFromString("--expose-gc");
  try {
    return inNewContext();
  } finally {
    // While any flag differs, new threads compile the modules of Node.js without its cache.
    setFlagsFromString("--no-expose-gc");
  }
}
