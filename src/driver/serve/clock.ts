/**
 * The clock of a driver process. The global functions are replaced once, and use the timers of the current node. So a
 * library may keep them in its own variables across a reset.
 */
import { syncBuiltinESMExports } from "node:module";
import nodeTimers from "node:timers";
import promisedTimers from "node:timers/promises";
import { promisify } from "node:util";
import { type FixedSource, isClockFixed, isLoading } from "../../sanitizer/patches/clocks.ts";
import { RuleError } from "../../spec/errors.ts";
import { Random } from "../../walks/random.ts";
import { type Timer, Timers } from "./timers.ts";

/** A clock that moves only when a driver says so. Call its methods in the driver's inputs. */
export interface DriverClock {
  /** Returns the number of pending timers. Put it into the view, if an action should need a timer. */
  timerCount(): number;
  /** Moves the time to the earliest pending timer, and runs that timer. Does nothing if there is none. */
  fireNext(): void;
  /** Moves the time, for example to end a lease. It runs no timer: one that becomes due is late, and waits for `fireNext`. */
  advance(milliseconds: number): void;
}

let isInstalled = false;
let timers = new Timers();
let random = new Random(0, 0);
const used = new Set<FixedSource>();

const CLOCK: DriverClock = {
  timerCount: () => timers.count,
  fireNext: () => timers.fireNext(),
  advance(milliseconds) {
    if (!(Number.isFinite(milliseconds) && milliseconds >= 0))
      throw new RuleError(`clock.advance() got ${milliseconds}; give a number of milliseconds, at least 0`);
    timers.nowMs += milliseconds;
  },
};

/**
 * Stops the clock of a driver process at 0, drops its timers, and returns it. Call it first when you create a node.
 *
 * It replaces `setTimeout` and `setInterval` (also those of `node:timers`), the `setTimeout` of `node:timers/promises`,
 * `Date.now`, `new Date()`, `performance.now` and `Math.random`. It leaves `process.hrtime` and `node:crypto` alone.
 * Throws in a driver function that a spec has imported, because that function shares its globals with dscheck.
 */
export function installClock(): DriverClock {
  if (isLoading() || isClockFixed())
    throw new RuleError(
      'installClock() works only in a driver process; give the path of the driver\'s module as "driver", and not its function',
    );
  if (!isInstalled) replaceGlobals();
  isInstalled = true;
  timers = new Timers();
  restartRandom(0);
  return CLOCK;
}

/** A node's digest must include this, because the library cannot see its timers. */
export function digestOfClock(): string {
  return timers.digest;
}

/** Lets `Math.random()` begin the sequence of this node again. */
export function restartRandom(node: number): void {
  random = new Random(0, node);
}

/** Returns the sources that the library has used since the last call. */
export function takeUsedSources(): FixedSource[] {
  const sources = [...used];
  used.clear();
  return sources;
}

function now(): number {
  used.add("clock");
  return timers.nowMs;
}

function nextRandom(): number {
  used.add("random");
  return random.fraction();
}

function timerFunction(repeats: boolean) {
  return (callback: (...values: unknown[]) => unknown, delayMs?: number, ...values: unknown[]): Timer => {
    used.add("clock");
    const timer: Timer = timers.add(() => callback.apply(timer, values), Number(delayMs), repeats);
    return timer;
  };
}

const setTimeout = timerFunction(false);

function sleep(
  delayMs?: number,
  value?: unknown,
  { signal }: { signal?: AbortSignal } = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(value), delayMs);
    const abort = (): void => {
      timer.close();
      const error = new Error("The operation was aborted", { cause: signal!.reason });
      reject(Object.assign(error, { name: "AbortError", code: "ABORT_ERR" }));
    };
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort, { once: true });
  });
}

function replaceGlobals(): void {
  const clearRealTimer = nodeTimers.clearTimeout;
  const clear = (handle: NodeJS.Timeout | undefined): void => {
    // A timer from before the installation is a real one.
    if (handle?.constructor?.name === "Timeout") clearRealTimer(handle);
    else timers.clear(handle);
  };
  const functions = {
    setTimeout: Object.assign(setTimeout, { [promisify.custom]: sleep }),
    setInterval: timerFunction(true),
    clearTimeout: clear,
    clearInterval: clear,
  };
  Object.assign(globalThis, functions);
  Object.assign(nodeTimers, functions);
  Object.assign(promisedTimers, { setTimeout: sleep });
  syncBuiltinESMExports();
  Math.random = nextRandom;
  performance.now = now;
  Date.now = now;
  globalThis.Date = new Proxy(Date, {
    construct: (target, given, of) => Reflect.construct(target, given.length === 0 ? [now()] : given, of),
  });
}
