/**
 * Stops an evaluation at a mistake that JavaScript would let pass, such as `undefined < 1`.
 *
 * The mistake is an ordinary error of the evaluation, like a TypeError, and no RuleError. So it is reported with a trace,
 * and only if its state is reachable.
 */
import { specScope } from "../../base/spec-scope.ts";
import { callSite } from "../call-site.ts";
import { failEvaluation } from "../errors.ts";
import { isOwnPlace } from "../source-facts.ts";

/** Set while mutants run. A property must catch a mutant, so a mistake in its values must not stop it. */
export const toleratesMistakes = specScope.variable(false);

/** The frames of Immutable.js and its patches can push the spec's line out of a default stack trace. */
const FRAMES_MAX = 60;

/** The viewer's type check reaches this file, and lacks the types of Node.js. */
const V8_ERROR = Error as ErrorConstructor & { stackTraceLimit: number };

/** Throws, unless the running code belongs to a package. `message` continues "the spec ...", and ends with the remedy. */
export function refuseMistake(message: string): void {
  if (toleratesMistakes.value) return;
  const { stackTraceLimit } = V8_ERROR;
  V8_ERROR.stackTraceLimit = FRAMES_MAX;
  const error = new Error(`the spec ${message}`);
  V8_ERROR.stackTraceLimit = stackTraceLimit;
  if (isOwnPlace(callSite(error))) failEvaluation(error);
}
