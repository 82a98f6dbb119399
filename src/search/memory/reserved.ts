/**
 * Frees the address space of finished searches. A search reserves several times its memory limit, and Linux refuses to
 * start a process meanwhile. Only a garbage collection in every thread that has seen a shared buffer frees it, and V8
 * starts none for such buffers.
 */
import { once } from "node:events";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { MessageChannel } from "node:worker_threads";
import type { SharedMemory } from "../../engine/store/memory.ts";

/** The small regions, such as the control words, do not matter. */
const WATCHED_BYTES_MIN = 2 ** 20;

const TURNS_MAX = 3;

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
  // A search is garbage only after its callbacks have returned.
  if (heldCount > 0) await nextTurn();
  if (heldCount > 0) collectGarbage();
  // The registry calls back in a task of its own.
  for (let turn = 0; turn < TURNS_MAX && heldCount > 0; turn++) await nextTurn();
  return heldCount === 0;
}

/** Lets the event loop run. It uses no timer, because the tests of a user may have replaced the timers. */
async function nextTurn(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  await once(port1, "message");
  port1.close();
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
