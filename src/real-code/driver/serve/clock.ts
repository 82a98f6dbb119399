/**
 * The clock of a driver process. The global functions are replaced once, and use the timers of the current node. So a
 * library may keep them in its own variables across a reset.
 */
import { syncBuiltinESMExports } from "node:module";
import nodeTimers from "node:timers";
import promisedTimers from "node:timers/promises";
import { promisify } from "node:util";
import {
  type FixedSource,
  HAS_TEMPORAL,
  isClockFixed,
  isLoading,
  temporalClocks,
} from "../../../sanitizer/patches/clocks.ts";
import { RuleError } from "../../../spec/errors.ts";
import { Random } from "../../../walks/random.ts";
import { type Timer, Timers } from "./timers.ts";

/** A clock that moves only when a driver says so. Call its methods in the driver's inputs. */
export interface DriverClock {
  /** Returns the number of pending timers. Put it into the view, if an action should need a timer. */
  timerCount(): number;
  /** Moves the time to the earliest pending timer, and runs that timer. Does nothing if there is none. */
  fireNext(): void;
  /** Moves the time, for example to end a lease. It runs no timer: one that becomes due is late, and waits for `fireNext`. */
  advance(milliseconds: number): void;
  /** Drops all pending timers, as a crash does, and keeps the time. dscheck does this before the input `restart`. */
  dropTimers(): void;
}

let isInstalled = false;
/** Whether `serveDriver` starts each node's clock. */
let isServed = false;
let timers = new Timers();
let random = new Random(0, 0);
const used = new Set<FixedSource>();

const CLOCK: DriverClock = {
  timerCount: () => timers.count,
  fireNext: () => timers.fireNext(),
  dropTimers: () => timers.clearAll(),
  advance(milliseconds) {
    if (!(Number.isFinite(milliseconds) && milliseconds >= 0))
      throw new RuleError(`clock.advance() got ${milliseconds}; give a number of milliseconds, at least 0`);
    timers.nowMs += milliseconds;
  },
};

/**
 * Stops the clock of a driver process, and returns it. Each node gets a new clock, which shows 1,000,000,000 ms.
 *
 * It replaces `setTimeout` and `setInterval` (also those of `node:timers`), the `setTimeout` of `node:timers/promises`,
 * `AbortSignal.timeout`, `Date`, `Temporal.Now`, `performance.now`, `process.hrtime`, `process.uptime` and `Math.random`.
 * It leaves `node:crypto` alone. In a program without `serveDriver`, each call starts a new clock, so call it first at each reset.
 * Throws in a driver function that a spec has imported, because that function shares its globals with dscheck.
 */
export function installClock(): DriverClock {
  if (isLoading() || isClockFixed())
    throw new RuleError(
      'installClock() works only in a driver process; give the path of the driver\'s module as "driver", and not its function',
    );
  // A new clock would drop the timers that the node has set so far, and turn its time back.
  if (!isServed) startClock();
  return CLOCK;
}

/** Gives the next node of `serveDriver` a new clock. Returns the number of timers that the first node does not inherit. */
export function startServedClock(): number {
  const droppedCount = isServed ? 0 : timers.count;
  isServed = true;
  startClock();
  return droppedCount;
}

function startClock(): void {
  if (!isInstalled) replaceGlobals();
  isInstalled = true;
  timers = new Timers();
  restartRandom(0);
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
    return timers.add({ callback, values }, Number(delayMs), repeats);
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

function signalAfter(delayMs: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  setTimeout(() => controller.abort(reason), delayMs);
  return controller.signal;
}

function nowInNanoseconds(): bigint {
  return BigInt(Math.round(now() * 1000)) * 1000n;
}

function hrtime([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] {
  const second = 1_000_000_000n;
  const elapsed = nowInNanoseconds() - BigInt(seconds) * second - BigInt(nanoseconds);
  return [Number(elapsed / second), Number(elapsed % second)];
}

function replaceGlobals(): void {
  replaceTimers();
  replaceClocks();
  Math.random = nextRandom;
  syncBuiltinESMExports();
}

function replaceTimers(): void {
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
  // The real timer of such a signal does not keep the process alive, so `ServedNode` would not notice it.
  AbortSignal.timeout = signalAfter;
}

function replaceClocks(): void {
  process.hrtime = Object.assign(hrtime, { bigint: nowInNanoseconds });
  process.uptime = () => now() / 1000;
  performance.now = now;
  if (HAS_TEMPORAL) Object.assign(Temporal.Now, temporalClocks(now));
  Date.now = now;
  globalThis.Date = new Proxy(Date, {
    apply: (target) => new target(now()).toString(),
    construct: (target, given, of) => Reflect.construct(target, given.length === 0 ? [now()] : given, of),
  });
}
