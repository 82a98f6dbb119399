/** Wraps each call of a spec function: catches errors, and detects dependence on iteration order or object identity. */
import { isImmutable } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { unboundText } from "../../spec/bound-methods.ts";
import { callSite } from "../../spec/call-site.ts";
import { runningFunction } from "../../spec/doubts.ts";
import { takeFailure, takeSpecError, UnsupportedError, withoutHooks } from "../../spec/errors.ts";
import type { PropertyKind } from "../../spec/model/definitions.ts";
import { INITIAL_PREDICATE } from "../../spec/model/wording.ts";
import { Disabled } from "../../spec/state/state-variable.ts";
import { takeOrderRead, traversals } from "../../spec/values/order-reads.ts";
import { show } from "../../spec/values/show.ts";
import { type ComparingEvaluation, refusalOf, unambiguous } from "../identity/comparisons.ts";
import type { Copies } from "../identity/copies.ts";
import { haveSameContent } from "../identity/same.ts";
import type { ObservedSource, PartSource } from "./observe.ts";

export type FunctionKind =
  "action" | "initial" | "history" | "change" | "ignore" | PropertyKind | "premise" | "constraint" | "final";

/** Observes the start and end of each spec function, so that the search can name a function that does not return. */
export interface SpecCallWatcher {
  readonly begins: (kind: FunctionKind, name: string) => void;
  readonly ends: () => void;
}

const watcher = specScope.variable<SpecCallWatcher | null>(null);

/** Sets the watcher for all further calls in this thread; null for none. */
export function watchCalls(next: SpecCallWatcher | null): void {
  watcher.value = next;
}

const hasReadOrder = specScope.variable(false);

/** Whether this thread's last evaluation depended on the order of an unordered collection; see order-reads.ts. */
export function readsOrder(): boolean {
  return hasReadOrder.value;
}

const callCount = specScope.variable(0);
const traversingCallCount = specScope.variable(0);

/** Returns how often this thread has called a function of a spec. */
export function callsSoFar(): number {
  return callCount.value;
}

/** Calls `body`. `isFreeOfOrder` is true if it called spec functions and none of them iterated over a Set or Map. */
export function watchingOrder<T>(body: () => T): { readonly made: T; readonly isFreeOfOrder: boolean } {
  const calls = callCount.value;
  const traversingCalls = traversingCallCount.value;
  const made = body();
  return { made, isFreeOfOrder: callCount.value !== calls && traversingCallCount.value === traversingCalls };
}

export class Thrown {
  readonly error: Error;
  constructor(thrown: unknown) {
    this.error = thrown instanceof Error ? thrown : new Error((isImmutable(thrown) ? show : String)(thrown));
    if (thrown instanceof TypeError) Reflect.set(thrown, "message", explained(thrown.message));
  }
}

/** Matches the errors of V8 for a method of State that was called without a state. */
const UNBOUND_STATE =
  /^Cannot (?:read|set) properties of undefined \(\w+ '(?:_?State|#source|#last|#isUsed)'\)/;

function explained(message: string): string {
  return UNBOUND_STATE.test(message) ? `it ${unboundText("the state", "s.get(x)")}` : withoutHooks(message);
}

export function call<T>(
  kind: FunctionKind,
  name: string,
  sources: readonly ObservedSource[],
  body: () => T,
): T | Thrown {
  takeSpecError();
  takeOrderRead();
  takeFailure();
  let made: T | Thrown;
  const traversalsBefore = traversals();
  watcher.value?.begins(kind, name);
  try {
    made = runningFunction.during(name, body);
  } catch (thrown) {
    made = new Thrown(thrown);
  }
  hasReadOrder.value = takeOrderRead();
  callCount.value++;
  if (traversals() !== traversalsBefore) traversingCallCount.value++;
  watcher.value?.ends();
  const failed = takeFailure();
  // A failed assertion or a mistake in a value counts even if a `try` in the spec caught it.
  if (failed !== null && !(made instanceof Thrown)) made = new Thrown(failed);
  for (let at = 0; at < sources.length; at++) sources[at].close();
  const specError = takeSpecError();
  if (made instanceof Thrown && made.error instanceof UnsupportedError) throw made.error;
  if (specError !== null)
    throw specError.restated(`${nameOf(kind, name)} ${specError.message}`, name, callSite(specError));
  return made;
}

/** Evaluates a function so that the result does not depend on the identity of values (see identity/comparisons.ts). */
export function evaluate<T>(
  kind: FunctionKind,
  name: string,
  states: readonly PartSource[],
  { attempt, agree, drop }: Pick<ComparingEvaluation<T>, "attempt" | "agree" | "drop">,
): T {
  let readsOrder = false;
  const made = unambiguous({
    attempt(copies) {
      const one = attempt(copies);
      // If any attempt depended on iteration order, report it, even if that attempt's result is dropped.
      readsOrder ||= hasReadOrder.value;
      return one;
    },
    agree,
    drop,
    canCopy: states.every(isUnsplit),
    refusal: (message, stack) => refusalOf(nameOf(kind, name), name, message, stack),
  });
  hasReadOrder.value = readsOrder;
  return made;
}

function isUnsplit(parts: PartSource): boolean {
  return typeof parts === "function" || parts.split === undefined;
}

/** Like `evaluate`, for a spec function that returns a plain value or a boolean instead of states. */
export function evaluateValue<T>(
  kind: FunctionKind,
  name: string,
  states: readonly PartSource[],
  attempt: (copies: Copies | null) => T | Thrown,
): T | Thrown {
  return evaluate(kind, name, states, { attempt, agree: areSameValues, drop: ignore });
}

function areSameValues(one: unknown, other: unknown): boolean {
  if (one instanceof Thrown && other instanceof Thrown) return one.error.message === other.error.message;
  if (one instanceof Disabled && other instanceof Disabled) return true;
  return haveSameContent(one, other);
}

function ignore(): void {}

export function nameOf(kind: FunctionKind, name: string): string {
  switch (kind) {
    case "initial":
      return "initial state:";
    case "history":
      return `history ${name}: append`;
    case "change":
      return `m.change(${name}):`;
    case "ignore":
      return `m.ignore(${name})`;
    case "action":
    case "final":
      return `${kind} ${name}:`;
    default:
      return `${name}:`;
  }
}

/** Names a function of the spec within a sentence. */
export function inWords(kind: FunctionKind, name: string): string {
  switch (kind) {
    case "initial":
      return name === "m.initial" || name === INITIAL_PREDICATE ? name : `the initial value of ${name}`;
    case "step":
      return `step property ${name}`;
    case "premise":
      return `the premise of ${name}`;
    case "history":
      return `the append to ${name}`;
    case "change":
      return `m.change(${name})`;
    case "ignore":
      return `m.ignore(${name})`;
    default:
      return `${kind} ${name}`;
  }
}
