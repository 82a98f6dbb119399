/** The pending timers of a clock that stands still. No timer fires by itself. */

/** Has the methods of Node's `Timeout` that libraries call. */
export class Timer {
  readonly id: number;
  readonly run: () => unknown;
  readonly delayMs: number;
  readonly repeats: boolean;
  readonly #timers: Timers;
  #hasRef = true;

  constructor(timers: Timers, run: () => unknown, delayMs: number, repeats: boolean) {
    this.#timers = timers;
    this.id = ++timers.lastId;
    this.run = run;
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
  nowMs = 0;
  lastId = 0;
  readonly cleared = new WeakSet<Timer>();
  /** The time at which each timer is due, in the order of scheduling. */
  readonly #due = new Map<Timer, number>();

  get count(): number {
    return this.#due.size;
  }

  /** The time, and when each timer is due. */
  get digest(): string {
    return [this.nowMs, ...this.#due.values()].join();
  }

  add(run: () => unknown, delayMs: number, repeats: boolean): Timer {
    const timer = new Timer(this, run, delayMs, repeats);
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

  fireNext(): void {
    if (this.#due.size === 0) return;
    const [timer, dueMs] = [...this.#due].reduce((first, other) => (other[1] < first[1] ? other : first));
    this.#due.delete(timer);
    this.nowMs = Math.max(this.nowMs, dueMs);
    if (timer.repeats) this.schedule(timer);
    timer.run();
  }

  #withId(id: unknown): Timer | undefined {
    const isId = typeof id === "number" || typeof id === "string";
    return isId ? [...this.#due.keys()].find((timer) => timer.id === Number(id)) : undefined;
  }
}
