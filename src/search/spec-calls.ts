/**
 * Publishes in shared memory which of the spec's functions each thread is evaluating, because a thread whose function
 * never returns cannot send a message. Each thread writes its own slot, and the watching thread reads all slots.
 *
 * A slot holds a count of call starts and ends, the length of the name (0 outside a call), a count of the call's waits
 * for a driver process (odd during a wait), and the name in UTF-8.
 */

import { specScope } from "../base/spec-scope.ts";
import type { Spec } from "../spec/define-spec.ts";

const SLOT_BYTES = 256;
const SLOT_WORDS = SLOT_BYTES / 4;
const COUNT = 0;
const LENGTH = 1;
const WAITS = 2;
const NAME_BYTE = 12;

export function callMemory(threads: number): SharedArrayBuffer {
  return new SharedArrayBuffer(threads * SLOT_BYTES);
}

interface Slot {
  readonly words: Int32Array;
  readonly name: Uint8Array;
  /** The text that `name` holds, and its length in bytes. */
  text: string;
  length: number;
}

/** This thread's slot; null if the thread does not publish its calls. */
const slot = specScope.variable<Slot | null>(null);
const encodedNames = specScope.collection(new Map<string, Uint8Array>());

/** Makes this thread publish its calls in slot `thread` from now on. */
export function publishCalls(memory: SharedArrayBuffer, thread: number): void {
  slot.value = {
    words: new Int32Array(memory, thread * SLOT_BYTES, SLOT_WORDS),
    name: new Uint8Array(memory, thread * SLOT_BYTES + NAME_BYTE, SLOT_BYTES - NAME_BYTE),
    text: "",
    length: 0,
  };
}

function encodeName(name: string): Uint8Array {
  return new TextEncoder().encode(name).subarray(0, SLOT_BYTES - NAME_BYTE);
}

export function callBegins(name: string): void {
  if (slot.value === null) return;
  // The audit calls one function many times in a row.
  if (name !== slot.value.text) {
    const encoded = encodedNames.getOrInsertComputed(name, encodeName);
    slot.value.name.set(encoded);
    slot.value.text = name;
    slot.value.length = encoded.length;
  }
  slot.value.words[LENGTH] = slot.value.length;
  slot.value.words[WAITS] = 0;
  // Pairs with the load in `CallReader.look`, which reads the name when the count has changed.
  Atomics.add(slot.value.words, COUNT, 1);
}

export function callEnds(): void {
  if (slot.value === null) return;
  slot.value.words[LENGTH] = 0;
  Atomics.add(slot.value.words, COUNT, 1);
}

/** Returns the number of calls that this thread has completed in its present job. */
export function ownCalls(): number {
  return (slot.value?.words[COUNT] ?? 0) >>> 1;
}

/** Returns the number of calls that all threads have completed. */
export function callsIn(memory: SharedArrayBuffer): number {
  const counts = new Int32Array(memory).filter((_, at) => at % SLOT_WORDS === COUNT);
  return counts.reduce((sum, count) => sum + (count >>> 1), 0);
}

/** Publishes that the current call waits for another answer of a driver process. */
export function driverWaitBegins(): void {
  // Pairs with the load in `lookAtWaits`, as does the store in `driverWaitEnds`.
  if (slot.value !== null) Atomics.store(slot.value.words, WAITS, (slot.value.words[WAITS] + 1) | 1);
}

export function driverWaitEnds(): void {
  if (slot.value !== null) Atomics.store(slot.value.words, WAITS, (slot.value.words[WAITS] + 1) & ~1);
}

/** Calls `run` and publishes `name` until it returns or, if it returns a promise, until that settles. */
export function asSpecCall<T>(name: string, run: () => T): T {
  callBegins(name);
  let made: T | undefined;
  try {
    made = run();
    return made instanceof Promise ? (made.finally(callEnds) as T) : made;
  } finally {
    if (!(made instanceof Promise)) callEnds();
  }
}

interface Seen {
  count: number;
  /** When this count was first seen. */
  since: number;
  name: string | null;
  waits: number;
  /** When this count of waits was first seen. */
  waitsSince: number;
  longestWaitMs: number;
}

export interface RunningCall {
  readonly name: string;
  readonly since: number;
  /** The longest wait for one answer of a driver process. Null if the call has not asked one. */
  readonly longestWaitMs: number | null;
}

/** Polls all slots, to find the calls that have not returned for a long time. */
export class CallReader {
  readonly #memory: SharedArrayBuffer;
  readonly #words: Int32Array;
  readonly #seen: Seen[];

  constructor(memory: SharedArrayBuffer) {
    this.#memory = memory;
    this.#words = new Int32Array(memory);
    this.#seen = Array.from({ length: this.#words.length / SLOT_WORDS }, () => ({
      count: -1,
      since: 0,
      name: null,
      waits: 0,
      waitsSince: 0,
      longestWaitMs: 0,
    }));
  }

  look(now: number): void {
    for (const [thread, seen] of this.#seen.entries()) {
      const count = Atomics.load(this.#words, thread * SLOT_WORDS + COUNT);
      if (count !== seen.count) {
        seen.count = count;
        seen.since = now;
        seen.name = this.#nameOf(thread);
        seen.waitsSince = now;
        seen.longestWaitMs = 0;
      }
      this.#lookAtWaits(thread, now);
    }
  }

  /** The calls that were running at the last `look`. */
  get running(): RunningCall[] {
    return this.#seen.flatMap(({ name, since, waits, longestWaitMs }) =>
      name === null ? [] : { name, since, longestWaitMs: waits === 0 ? null : longestWaitMs },
    );
  }

  /** Returns the name of the longest call in `threads` (default: all), if it has lasted at least `ms`; else null. */
  unended(now: number, ms: number, threads?: ReadonlySet<number>): string | null {
    let longest: Seen | null = null;
    for (const [thread, seen] of this.#seen.entries()) {
      if (threads?.has(thread) === false || seen.name === null || now - seen.since < ms) continue;
      if (longest === null || seen.since < longest.since) longest = seen;
    }
    return longest?.name ?? null;
  }

  #lookAtWaits(thread: number, now: number): void {
    const seen = this.#seen[thread];
    const waits = Atomics.load(this.#words, thread * SLOT_WORDS + WAITS);
    if ((seen.waits & 1) === 1) seen.longestWaitMs = Math.max(seen.longestWaitMs, now - seen.waitsSince);
    if (waits !== seen.waits) seen.waitsSince = now;
    seen.waits = waits;
  }

  /** Reads the name of a thread's current call. A concurrent write may garble it; the next `look` corrects that. */
  #nameOf(thread: number): string | null {
    const length = this.#words[thread * SLOT_WORDS + LENGTH];
    if (length === 0) return null;
    // TextDecoder does not accept shared memory.
    const name = new Uint8Array(this.#memory, thread * SLOT_BYTES + NAME_BYTE, length).slice();
    return new TextDecoder().decode(name);
  }
}

export const TLA_DECLARATION = "the evaluation of constants, assumptions or initial states";

/** Returns the name that messages use for the call that declares a spec's model. */
export function declarationName({ location }: Spec): string {
  const isTla = /\.(tla|launch)$/i.test(location?.file ?? "");
  return isTla ? TLA_DECLARATION : "model()";
}
