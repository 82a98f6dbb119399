/**
 * Refuses clocks and random numbers in a spec. Used while the spec loads, they would give each worker a different spec.
 * Used in an evaluation, they would make the cache store one possible result, and the others would never be explored.
 *
 * A call whose value is only printed is accepted (lint/printed-clocks.ts). So are calls by Node.js itself, and calls
 * that a package makes for itself while the spec loads.
 */

import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { isImmutable } from "immutable";
import { nextSeed } from "../../base/congruential.ts";
import { specScope } from "../../base/spec-scope.ts";
import { proxyOf } from "../../engine/evaluation/record-proxy.ts";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { isCompound, isObject } from "../../engine/identity/same.ts";
import { ImpurityError } from "../../spec/errors.ts";
import { Scoped } from "../../spec/scoped.ts";
import { hasBundle } from "../../spec/source-facts.ts";
import { State } from "../../spec/state/state.ts";
import { StateVariable } from "../../spec/state/state-variable.ts";
import { isId } from "../../spec/values/ids.ts";

type Method = (...given: never[]) => unknown;

/** Returns whether a stack frame is in one of the spec's files. */
type IsOwnFrame = (frame: string) => boolean;

/** Node.js can be built without Temporal. */
export const HAS_TEMPORAL: boolean = "Temporal" in globalThis;

const loading: IsOwnFrame[] = specScope.collection([]);
const isPrinting = new Scoped(false);
let isWatching = false;
/** The state of the random source while a real library runs; otherwise null. */
const seed = new Scoped<number | null>(null);

export type FixedSource = "clock" | "random";
const fixedReads = specScope.collection(new Set<FixedSource>());

/** Marks that a spec is loading, until the returned function is called. */
export function beginLoading(isOwnFrame: IsOwnFrame): () => void {
  loading.push(isOwnFrame);
  return () => void loading.splice(loading.lastIndexOf(isOwnFrame), 1);
}

export function isLoading(): boolean {
  return loading.length > 0;
}

/** How often this thread has read a clock for a print, or a variable that holds such a value. */
export const prints = specScope.object(() => ({ count: 0 }));

/** Calls `call` with the guard disabled, because its value is only printed. */
export function printed<T>(call: () => T): T {
  prints.count++;
  return isPrinting.during(true, call);
}

/** Returns a value that is used under a condition on a clock, or formatted with one. Refuses it if it has code. */
export function plainData(value: unknown, isOwn: boolean): unknown {
  if ((currentAttempt() === null && !(isOwn && isLoading())) || isPlain(value)) return value;
  throw new ImpurityError(
    "uses a function, an iterator or an object with methods in a print that depends on a clock or a random number, so the print could have effects; build that text first, and print the string",
  );
}

function isPlain(value: unknown, outer: readonly unknown[] = []): boolean {
  if (!isObject(value) || isId(value)) return typeof value !== "function";
  if (proxyOf(value) || value instanceof State || outer.includes(value)) return true;
  const isPlainPart = (part: unknown): boolean => isPlain(part, [...outer, value]);
  if (isCompound(value) && isImmutable(value)) return value.toSeq().every(isPlainPart);
  const described = Reflect.ownKeys(value).map((key) => Object.getOwnPropertyDescriptor(value, key)!);
  const fields = described.map((one) => one.get ?? one.value);
  if (fields.some((one) => one instanceof StateVariable)) return true;
  const hasNoClass = [null, Object.prototype, ...timePrototypes()].includes(Object.getPrototypeOf(value));
  return (hasNoClass || Array.isArray(value) || isCompound(value)) && fields.every(isPlainPart);
}

function timePrototypes(): object[] {
  const classes = HAS_TEMPORAL ? Object.values(Object.getOwnPropertyDescriptors(Temporal)) : [];
  return [Date.prototype, ...classes.flatMap(({ value }) => Reflect.get(Object(value), "prototype") ?? [])];
}

/** Returns an error that leaves a `try` block. Refuses a built-in one if a print after `since` may have thrown it. */
export function catchable(error: unknown, since: number): unknown {
  const isBuiltIn = [TypeError, RangeError, ReferenceError, SyntaxError].some((one) => error instanceof one);
  if (!isBuiltIn || prints.count === since || (currentAttempt() === null && !isLoading())) return error;
  return new ImpurityError(
    `throws "${error}" inside a try that also prints a clock or a random number, so the error could depend on chance; avoid the error, or move that print`,
  );
}

/** Calls a real library. For it, the time is always 0, and `Math.random()` repeats one sequence for each `start`. */
export function withFixedClock<T>(start: number, call: () => T): { made: T; read: FixedSource[] } {
  fixedReads.clear();
  // Spread the seeds, because nearby ones would give nearly the same first number.
  const made = seed.during(Math.imul(start, 0x9e3779b1), call);
  return { made, read: [...fixedReads] };
}

export function isClockFixed(): boolean {
  return seed.value !== null;
}

function fixedTime(): number {
  if (!isPrinting.value) fixedReads.add("clock");
  return 0;
}

function fixedRandom(): number {
  if (!isPrinting.value) fixedReads.add("random");
  seed.value = nextSeed(seed.value!);
  return seed.value / 2 ** 32;
}

/** Returns replacements for the clocks of `Temporal.Now`, which take the time from `nowMs`. */
export function temporalClocks(nowMs: () => number): Readonly<Record<string, Method>> {
  const instant = (): Temporal.Instant => new Temporal.Instant(BigInt(Math.round(nowMs() * 1000)) * 1000n);
  const zoned = (zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId()): Temporal.ZonedDateTime =>
    instant().toZonedDateTimeISO(zone);
  return {
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainTime(),
  };
}

const FIXED_TEMPORAL = temporalClocks(fixedTime);

/** The replacements that a real library gets, by name. It may not call the other sources. */
const FIXED: Readonly<Record<string, Method | undefined>> = {
  now: fixedTime,
  random: fixedRandom,
  ...FIXED_TEMPORAL,
};

/** The functions of `node:crypto` whose purpose is a random result. */
const OF_CRYPTO = /^(random|generate|pseudoRandom|p?rng$|encapsulate$)/;

/** Patches the clocks and random functions in this thread. Call it before the spec loads and can alias them. */
export function watchClocks(): void {
  if (isWatching) return;
  isWatching = true;
  const sources: readonly (readonly [owner: object, prefix: string, names: readonly string[]])[] = [
    [Math, "Math", ["random"]],
    [Date, "Date", ["now"]],
    ...(HAS_TEMPORAL ? [[Temporal.Now, "Temporal.Now", Object.keys(FIXED_TEMPORAL)] as const] : []),
    [performance, "performance", ["now"]],
    [process.hrtime, "process.hrtime", ["bigint"]],
    [process.memoryUsage, "process.memoryUsage", ["rss"]],
    [process, "process", ["uptime", "hrtime", "cpuUsage", "threadCpuUsage", "resourceUsage"]],
    [process, "process", ["memoryUsage", "availableMemory"]],
    [globalThis.crypto, "crypto", ["randomUUID", "getRandomValues"]],
    [crypto, "crypto", Object.getOwnPropertyNames(crypto).filter((name) => OF_CRYPTO.test(name))],
  ];
  const replace = (owner: object, name: string, value: unknown): void =>
    void Object.defineProperty(owner, name, { value, configurable: true, writable: true });
  for (const [owner, prefix, names] of sources)
    for (const name of names) {
      const apply = (target: Method, self: unknown, given: never[]): unknown => {
        if (seed.value !== null && FIXED[name] !== undefined) return FIXED[name](...given);
        refuse(`${prefix}.${name}()`, apply);
        return Reflect.apply(target, self, given);
      };
      replace(owner, name, new Proxy(Reflect.get(owner, name) as Method, { apply }));
    }
  replace(globalThis, "Date", watchedDate());
  replace(Date.prototype, "constructor", Date);
  syncBuiltinESMExports();
}

function watchedDate(): DateConstructor {
  const construct = (target: DateConstructor, given: never[], of: unknown): object => {
    const time = given.length === 0 && seed.value !== null ? [fixedTime()] : given;
    if (time.length === 0) refuse("new Date()", construct);
    return Reflect.construct(target, time, of === watched ? target : (of as typeof Date));
  };
  const apply = (target: DateConstructor): string => {
    refuse("Date()", apply);
    return target();
  };
  const watched: DateConstructor = new Proxy(Date, { construct, apply });
  return watched;
}

function refuse(call: string, trap: Method): void {
  const isEvaluating = currentAttempt() !== null || seed.value !== null;
  if (isPrinting.value || (!isEvaluating && loading.length === 0)) return;
  // The patches stay in a thread that later runs a TLA+ spec, whose evaluator may read the clock.
  if (!hasBundle()) return;
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, trap);
  // Skip the frames of built-in functions such as Array.from, which have no location. Also skip those of node:crypto,
  // whose getRandomValues cannot be patched, and calls the global one.
  const frames = trace.stack!.split("\n").filter((frame) => /(?<!node:crypto):\d+:\d+\)?$/.test(frame));
  const [caller = ""] = frames;
  // While the spec loads, only a direct call counts as the spec's. Math.random() also counts if the spec calls it
  // through a package, unless a `__require` frame shows that the package itself is loading.
  const isDrawn = call === "Math.random()" && !frames.some((frame) => frame.includes("__require"));
  const callers = isDrawn ? frames : [caller];
  if (isEvaluating && !/[( ]node:/.test(caller))
    throw new ImpurityError(
      `calls ${call}, but the spec's functions must depend only on the state; return every possible outcome instead of a random one, and model time with a state variable or m.clock(). To print only sometimes, build the text before the condition`,
    );
  if (!isEvaluating && loading.some((isOwnFrame) => callers.some(isOwnFrame)))
    throw new ImpurityError(
      `calls ${call} while the spec is loading, so each run and each thread would check a different spec; use a parameter instead`,
    );
}
