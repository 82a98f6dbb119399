/**
 * Facts that the lint rules (sanitizer/lint) found in the source of a spec. A bundle carries them as data, and registers
 * them in each thread or process that imports it. A module that was not bundled has no facts.
 */

import { specScope } from "../base/spec-scope.ts";
import { bundlePath, type SourceLocation } from "./call-site.ts";

/** The key of the global Map from the URL of a bundle to its facts. */
export const FACTS = "dscheck: source facts";

/** The name of the global through which a bundle calls sanitizer/outer-changes.ts. */
export const OUTER_CHANGES = "dscheck: outer changes";

/** The word for a call of `assert` in a function that a search may evaluate. */
export const ASSERT_CALL = "assert()";

/** The word for an outcome that is marked as a crash. */
export const CRASH_OUTCOME = 'asFault("crash")';

/** Returns the word for code that computes with the amount of a fault. */
export function computesWith(fault: string): string {
  return `amount of ${fault}`;
}

/** Returns the word for the declaration of a state variable that no code can write. */
export function onlyRead(variable: string): string {
  return `only reads of ${variable}`;
}

/** Line and column in the bundle. */
export type BundlePosition = readonly [line: number, column: number];
/** The range of columns in which a stack trace may locate a call. */
export type CallRange = readonly [line: number, first: number, last: number];

export interface SourceFacts {
  /** The parameter and argument names that the spec treats as optional. Reading any other missing name is an error. */
  readonly optionalNames: readonly string[];
  /** The names of the function parameters that the spec's types mark with `?`. */
  readonly optionalParameters: readonly string[];
  readonly callsWithUndefined: readonly CallRange[];
  /**
   * The first location of each field name, of `byzantineQuorum()`, of ASSERT_CALL, of CRASH_OUTCOME, of `computesWith`, of `onlyRead`,
   * of each message type in the form `type: "Ask"`, and of each `instanceof Entry`.
   */
  readonly words: readonly (readonly [word: string, at: BundlePosition])[];
  /** The likely slips in the spec's own code (sanitizer/lint/slips.ts). */
  readonly slips: readonly (readonly [kind: string, name: string, message: string, at: BundlePosition])[];
  /**
   * Whether side effects in the spec's functions may reveal the order in which a collection is iterated. With
   * "ifSplit", they may do so only if the search splits variables.
   */
  readonly recordsCalls: "always" | "ifSplit" | "never";
  /** The variables that the bundle watches for changes. It identifies them by index (sanitizer/outer-changes.ts). */
  readonly watched: readonly (readonly [
    name: string,
    kind: "module" | "closure" | "package",
    at: BundlePosition,
  ])[];
  /** Whether the thread may run other specs after this one (sanitizer/reuse/self-contained.ts). */
  readonly isSelfContained: boolean;
  /** The first line of each source file in the bundle. `isOwn` is null for a module that the loader generated. */
  readonly files: readonly (readonly [line: number, isOwn: boolean | null])[];
}

/** Tests may load this module twice, from src and from dist. Both must use the one Map in which bundles register. */
function globalFacts(): Map<string, SourceFacts> {
  const globals = globalThis as Record<symbol, Map<string, SourceFacts> | undefined>;
  globals[Symbol.for(FACTS)] ??= new Map();
  return globals[Symbol.for(FACTS)]!;
}

const registered = specScope.collection(globalFacts());

/** Whether a TypeScript or JavaScript bundle has begun to load. */
export function hasBundle(): boolean {
  return registered.size > 0;
}

export function areSelfContained(): boolean {
  return [...registered.values()].every(({ isSelfContained }) => isSelfContained);
}

/** Returns the facts of the bundle that contains a location, or null. */
export function factsAt(place: Pick<SourceLocation, "file"> | null): SourceFacts | null {
  for (const [url, facts] of registered) if (bundlePath(url) === place?.file) return facts;
  return null;
}

/** Whether a location is in the spec's own code, and not in a package. */
export function isOwnPlace(place: SourceLocation | null): boolean {
  return factsAt(place)?.files.findLast(([line]) => line <= place!.line)?.[1] === true;
}

let unedit: (file: string, piece: string) => string | null = () => null;

/** Sets the function that undoes the edits of the lint rules in a piece of a bundle. */
export function uneditWith(undo: typeof unedit): void {
  unedit = undo;
}

/** Returns the text of a function without the calls that the lint rules put into it. */
export function textOfFunction(run: unknown): string {
  const text = String(run);
  for (const url of text.includes("__") ? registered.keys() : []) {
    const original = unedit(bundlePath(url), text);
    if (original !== null) return original;
  }
  return text;
}

export function isOptional(name: string): boolean {
  for (const { optionalNames } of registered.values()) if (optionalNames.includes(name)) return true;
  return false;
}

/** Whether a bundle has one of its `words`, such as the name of a field. */
export function hasWord(wanted: string): boolean {
  return [...registered.values()].some(({ words }) => words.some(([word]) => word === wanted));
}

export function isOptionalParameter(name: string): boolean {
  return [...registered.values()].some(({ optionalParameters }) => optionalParameters.includes(name));
}

/** Returns whether the call at this location has a literal `undefined` among its arguments. */
export function saysUndefined(place: SourceLocation | null): boolean {
  if (place === null) return false;
  const { line, column } = place;
  const calls = factsAt(place)?.callsWithUndefined ?? [];
  return calls.some(([at, first, last]) => at === line && first <= column && column <= last);
}

/** Returns the first location of a word in the bundle that contains `near`; `near` itself if the word is not there. */
export function placeOfWord(word: string, near: SourceLocation | null): SourceLocation | null {
  const at = factsAt(near)?.words.find(([known]) => known === word)?.[1];
  return at === undefined ? near : { file: near!.file, line: at[0], column: at[1] };
}

/** Returns the slips of the bundle that contains `near`. */
export function slipsNear(near: SourceLocation | null) {
  return (factsAt(near)?.slips ?? []).map(([kind, name, message, [line, column]]) => ({
    kind,
    name,
    message,
    location: { file: near!.file, line, column },
  }));
}

/** Whether the code of the spec can only read a state variable. */
export function isOnlyRead({
  name,
  place,
}: {
  readonly name: string;
  readonly place: SourceLocation | null;
}): boolean {
  return factsAt(place)?.words.some(([word]) => word === onlyRead(name)) ?? false;
}

/** Whether the bundle that contains `place` has an assertion that a search may evaluate. */
export function callsAssert(place: SourceLocation | null): boolean {
  return factsAt(place)?.words.some(([word]) => word === ASSERT_CALL) ?? false;
}
