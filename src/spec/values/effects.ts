/**
 * Whether this thread has run code of a spec that may have a side effect. Such code can see the order of ids without an
 * order read (order-reads.ts), for example by counting the calls of a callback.
 *
 * An effect can reach all later evaluations, so the note lasts as long as the spec is loaded. It cannot reach other
 * threads, because each thread loads its own instance of the spec.
 */

import { specScope } from "../../util/spec-scope.ts";
import { Scoped } from "../scoped.ts";

const hasRun = specScope.variable(false);
const isPreventing = new Scoped(false);

/** Call this before the effect takes place. */
export function noteEffect(): void {
  hasRun.value = true;
  if (isPreventing.value) throw new Error("the audit has stopped a repetition before a side effect");
}

/** Calls `run`, during which a function of the spec throws instead of having an effect. */
export function preventingEffects<T>(run: () => T): T {
  return isPreventing.during(true, run);
}

/** Includes the effects that ran while the spec loaded, or declared a model. Only a bundle reports its effects. */
export function hasRunEffect(): boolean {
  return hasRun.value;
}
