/** Reports a violation of a TLA+ spec in place of an error that follows it. src/tla/run/before-error.ts has the rule. */

import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import type { TraceStep } from "../../engine/step/trace.ts";
import type { Model } from "../../spec/model/model.ts";
import { kindOf } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";
import type { Explained } from "../trace/counterexample.ts";
import { plainViolationOf, withReplay } from "./ordered-trace.ts";

/**
 * Returns `found` unless it is the error of an action that follows a violation. With `keepGoing` the error stays: it has
 * hidden states from a search that should see all of them. A simulation has no order that TLC shares.
 */
export function orEarlierViolation(found: Explained, model: Model, options: SearchOptions): Explained {
  const { violation: error, path } = found;
  const { frontEnd } = model;
  if (frontEnd === null || options.keepGoing || kindOf(options).name !== "levels") return found;
  if (path === null || (error.kind !== "action-error" && error.kind !== "assertion")) return found;
  const properties = model.checkedProperties(options.properties);
  const finding = supposing(() => frontEnd.run.violationBeforeError(path.states, properties));
  if (finding === null) return found;
  const plain = plainViolationOf(finding);
  const trace = plain.trace.map((step, at) => withCall(step, error.trace[at]));
  return { violation: withReplay(model, { ...plain, trace }), path: null };
}

/** An ALIAS may read the next state, so the alias of the shorter trace does not fit. */
function withCall(step: TraceStep, known: TraceStep | undefined): TraceStep {
  return known === undefined ? step : { ...known, relevant: false, ...(step.alias && { alias: step.alias }) };
}
