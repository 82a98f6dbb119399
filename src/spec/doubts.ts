/**
 * A doubt is a suspicion that can also hit a correct spec. dscheck refuses only what is certainly wrong. A
 * doubt lets the search continue, and then fails a pass unless the spec accepts it (src/check/doubts/conclude.ts).
 *
 * Each thread that runs a spec has its own list, and passes every new observation to its listener at once, so a thread
 * that is terminated loses none. src/check/doubts collects the observations of all threads. Memoization hides no doubt,
 * because each action and property has its own cache, and its first evaluation makes every doubt that a repeated one would.
 */

import { specScope } from "../base/spec-scope.ts";
import { callSite, type SourceLocation } from "./call-site.ts";
import { Scoped } from "./scoped.ts";

export interface Doubt {
  /** The rule that made the doubt, such as `unused`. The kind `spec` belongs to `m.note`. */
  readonly kind: string;
  /** The subject of the doubt, such as an action or a variable. */
  readonly name: string;
  /**
   * The action, property or variable whose function made the doubt. It is absent if the doubt has another subject.
   * A checkpoint of 0.5.0 has one doubt without it for all functions, so an id with `@` must not accept such a doubt.
   */
  readonly within?: string;
  /** Says what is suspicious, and what to do about it. It has no final full stop. */
  readonly message: string;
  /** What to do about it, if `message` does not say. */
  readonly remedy?: string;
  readonly location: SourceLocation | null;
}

/** A function is called only if the doubt is new. */
type GivenLocation = SourceLocation | null | (() => SourceLocation | null);

/** A fact about a search that decides which doubts its report has. */
export type Observation =
  | { readonly type: "note"; readonly note: Doubt }
  /** A function of `m.noteIfUnused` was called, or `s.within` on a bound that is "any". */
  | { readonly type: "used"; readonly name: string }
  /** A part of the search was stored without its observations, so any function may have been called. */
  | { readonly type: "gap" };

/** The name of the spec's function that is being evaluated. All remaining code, such as `model()`, shares one name. */
export const runningFunction = new Scoped("other");

const observations = specScope.collection(new Map<string, Observation>());
const watchedFunctions = new WeakMap<object, object>();
const listener = specScope.variable<((observation: Observation) => void) | null>(null);

/**
 * Adds a doubt, unless this thread already has it. Without `location`, the doubt is about the running code: it gets the
 * spec's current line, and each action or property gets its own doubt. A repeated call is cheap, so an evaluation may
 * make it every time.
 */
export function raiseDoubt(kind: string, name: string, message: string, location?: GivenLocation): void {
  const within = runningFunction.value;
  const key = location === undefined ? `note ${kind}:${name}@${within}` : `note ${kind}:${name}`;
  if (isKnown(key)) return;
  const found = typeof location === "function" ? location() : location;
  const place = found === undefined ? { within, location: callSite() } : { location: found };
  observe(key, { type: "note", note: { kind, name, message, ...place } });
}

/** The name of the use that is observed if a function other than an action tests a lifted bound. */
export function liftedTestIn(functionName: string): string {
  return `s.within in ${functionName}`;
}

export function observeUse(name: string): void {
  observe(`used ${name}`, { type: "used", name });
}

/** Returns a function that behaves like `watched`, and records its first call under `name`. */
export function recordingUse<Given extends readonly unknown[], Result>(
  name: string,
  watched: (...given: Given) => Result,
): (...given: Given) => Result {
  let isUsed = false;
  function recording(this: unknown, ...given: Given): Result {
    if (!isUsed) observeUse(name);
    isUsed ||= holder.value === null;
    return Reflect.apply(watched, this, given);
  }
  watchedFunctions.set(recording, watched);
  return Object.defineProperties(recording, {
    length: { value: watched.length },
    name: { value: watched.name },
  });
}

/** Returns the function behind any wrappers of `recordingUse`. Only its text shows which arguments it takes. */
export function unwrapped<Run extends object>(run: Run): Run {
  const watched = watchedFunctions.get(run);
  return watched === undefined ? run : unwrapped(watched as Run);
}

/** Passes this thread's earlier and later observations to `next`, which replaces the previous listener. */
export function listenToDoubts(next: (observation: Observation) => void): void {
  listener.value = next;
  for (const observation of observations.values()) next(observation);
}

/** Returns this thread's observations and forgets them. Tests use it, because they run many specs in one thread. */
export function takeObservations(): Observation[] {
  const taken = [...observations.values()];
  observations.clear();
  return taken;
}

/** Takes the observations of code that may run on unreachable states. It can pass them to `observe` later. */
export interface ObservationHolder {
  /** The keys that it needs no longer. It gets each other observation every time. */
  readonly known: ReadonlySet<unknown>;
  readonly hold: (key: string, observation: Observation) => void;
}

const holder = specScope.variable<ObservationHolder | null>(null);

/** Calls `run`, and gives its observations to `next` instead of this thread's list. */
export function holdingObservations<Result>(next: ObservationHolder, run: () => Result): Result {
  const outer = holder.value;
  holder.value = next;
  try {
    return run();
  } finally {
    holder.value = outer;
  }
}

function isKnown(key: string): boolean {
  return observations.has(key) || holder.value?.known.has(key) === true;
}

export function observe(key: string, observation: Observation): void {
  if (isKnown(key)) return;
  if (holder.value !== null) return holder.value.hold(key, observation);
  observations.set(key, observation);
  listener.value?.(observation);
}
