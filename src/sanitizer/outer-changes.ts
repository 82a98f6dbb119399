/**
 * Records changes that a spec's functions make to variables and objects created outside the evaluation. The bundle
 * calls these hooks (see lint/watch-changes.ts). Each thread has its own list.
 *
 * An object is "outer" if it was created outside all evaluations. Other objects need no watching: they can outlive
 * their evaluation only by being stored in an outer object, and that store is recorded.
 */

import { specScope } from "../base/spec-scope.ts";
import { bundlePath, type SourceLocation } from "../spec/call-site.ts";
import { factsAt, OUTER_CHANGES } from "../spec/source-facts.ts";

/** `call`: of a method that may change its object. `use`: any read of a variable that may hold an iterator. */
export type ChangeBy = "write" | "call" | "use";

export interface OuterChange {
  readonly kind: "outside";
  readonly name: string;
  readonly message: string;
  readonly location: SourceLocation;
}

/**
 * The objects and scopes that were created outside evaluations. The scope of a package's function maps to the place
 * where the spec called the package. All other keys map to null.
 */
const outer = specScope.object(() => ({ places: new WeakMap<object, SourceLocation | null>() }));
const changes = specScope.collection(new Map<string, OuterChange>());
const depth = specScope.variable(0);

export function evaluationBegins(): void {
  depth.value++;
}

export function evaluationEnds(): void {
  depth.value--;
}

/** Returns a warning for each variable that an evaluation in this thread has changed. */
export function outerChanges(): OuterChange[] {
  return [...changes.values()];
}

/** Installs the hooks. Call it before the spec is loaded. */
export function watchOuterChanges(): void {
  Object.assign(globalThis, { [Symbol.for(OUTER_CHANGES)]: { created, entered, changed } });
}

function created(object: object): void {
  if (depth.value === 0) outer.places.set(object, null);
}

/** Watches the local variables of a package's function, if the spec's own code led to the call while loading. */
function entered(scope: object, url: string): void {
  if (depth.value > 0) return;
  const file = bundlePath(url);
  const files = factsAt({ file })?.files ?? [];
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, entered);
  // The first frame is the hook in the bundle.
  for (const frame of trace.stack!.split("\n").slice(2)) {
    if (!frame.includes(`${url}:`)) return;
    const [line, column] = frame
      .split(":")
      .slice(-2)
      .map((digits) => Number.parseInt(digits, 10)) as [number, number];
    const isOwn = files.findLast(([first]) => first <= line)?.[1] ?? null;
    if (isOwn === true) outer.places.set(scope, { file, line, column });
    if (isOwn !== false) return;
  }
}

/**
 * Records a change to `target` if `target` or `owner` was created outside evaluations. `owner` is the scope or object
 * that holds the target, or true for a module.
 */
function changed(url: string, target: object, index: number, owner: object | true, how: ChangeBy): void {
  if (depth.value === 0 || !(owner === true || outer.places.has(owner) || outer.places.has(target))) return;
  if (how !== "write" && !isOneShot(target) && !(how === "call" && changesInPlace(target))) return;
  const file = bundlePath(url);
  const [name, kind, [line, column]] = factsAt({ file })!.watched[index];
  const location = (owner === true ? null : outer.places.get(owner)) ?? { file, line, column };
  const message = `${name} ${WHAT[kind]}. This data is not part of the state, so dscheck does not check behaviour that depends on the data; declare the data as a state variable, or recompute it in each call`;
  changes.set(`${location.line}:${location.column}`, { kind: "outside", name, message, location });
}

const WHAT = {
  module: "is a module variable that the spec's functions change",
  closure: "is changed by one call of a spec function, and later calls see the changed value",
  package: "is part of an imported package, and has a variable that the spec's functions change",
} as const;

/** An iterator is its own iterable. Those of Immutable.js and of other packages do not inherit from Iterator. */
function isOneShot(target: object): boolean {
  const cursor = target as Partial<IterableIterator<unknown>> | null;
  const isIterator = typeof cursor?.next === "function" && cursor[Symbol.iterator]?.() === cursor;
  return isIterator || target instanceof DisposableStack;
}

/** Whether the methods of `target` mutate it. The same methods of immutable collections and states return a copy. */
function changesInPlace(target: object): boolean {
  return (
    [Array, Map, Set, WeakMap, WeakSet].some((type) => target instanceof type) ||
    ArrayBuffer.isView(target) ||
    // Test the name first, because reading the global loads SQLite. Node.js can be built without it.
    (target?.constructor?.name === "Storage" && "Storage" in globalThis && target instanceof Storage)
  );
}
