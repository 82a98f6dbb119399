/**
 * The pending timers of a clock that stands still. No timer fires by itself. They must act as those of Node.js, or a library
 * fails in a run that cannot happen. @sinonjs/fake-timers turns the time back for a late timer, and revives a cleared one.
 */
import { createHash } from "node:crypto";

/** The first time of every clock. A library often stores 0 for "never", which must lie further back than any timeout. */
const START_MS = 1_000_000_000;

/** A timer's function, and its arguments. */
interface Call {
  readonly callback: (...values: unknown[]) => unknown;
  readonly values: readonly unknown[];
}

/** Has the methods of Node's `Timeout` that libraries call. */
export class Timer {
  readonly id: number;
  readonly call: Call;
  readonly delayMs: number;
  readonly repeats: boolean;
  readonly #timers: Timers;
  #hasRef = true;

  constructor(timers: Timers, call: Call, delayMs: number, repeats: boolean) {
    this.#timers = timers;
    this.id = ++timers.lastId;
    this.call = call;
    // As in Node.js, a missing or smaller delay is 1 ms.
    this.delayMs = delayMs >= 1 ? Math.trunc(delayMs) : 1;
    this.repeats = repeats;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  refresh(): this {
    if (!this.#timers.cleared.has(this)) this.#timers.schedule(this);
    return this;
  }

  close(): this {
    this.#timers.clear(this);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.id;
  }
}

export class Timers {
  nowMs = START_MS;
  lastId = 0;
  readonly cleared = new WeakSet<Timer>();
  /** The time at which each timer is due, in the order of scheduling. */
  readonly #due = new Map<Timer, number>();

  get count(): number {
    return this.#due.size;
  }

  /** Covers the time, and each timer's times and code. The library cannot see which of two timers fires first. */
  get digest(): string {
    const hash = createHash("sha256").update(String(this.nowMs));
    for (const [{ call, delayMs, repeats }, dueMs] of this.#due)
      hash.update(JSON.stringify([dueMs, delayMs, repeats, String(call.callback)]));
    return hash.digest("base64");
  }

  add(call: Call, delayMs: number, repeats: boolean): Timer {
    const timer = new Timer(this, call, delayMs, repeats);
    this.schedule(timer);
    return timer;
  }

  schedule(timer: Timer): void {
    this.#due.delete(timer);
    this.#due.set(timer, this.nowMs + timer.delayMs);
  }

  /** Takes a timer or its id, and ignores any other value. */
  clear(handle: unknown): void {
    const timer = handle instanceof Timer ? handle : this.#withId(handle);
    if (timer === undefined) return;
    this.#due.delete(timer);
    this.cleared.add(timer);
  }

  clearAll(): void {
    for (const timer of [...this.#due.keys()]) this.clear(timer);
  }

  fireNext(): void {
    if (this.#due.size === 0) return;
    const [timer, dueMs] = [...this.#due].reduce((first, other) => (other[1] < first[1] ? other : first));
    this.#due.delete(timer);
    this.nowMs = Math.max(this.nowMs, dueMs);
    if (timer.repeats) this.schedule(timer);
    Reflect.apply(timer.call.callback, timer, timer.call.values);
  }

  #withId(id: unknown): Timer | undefined {
    const isId = typeof id === "number" || typeof id === "string";
    return isId ? [...this.#due.keys()].find((timer) => timer.id === Number(id)) : undefined;
  }
}
