/**
 * Any number of rounds selects `--reduce`, because the ordinary search would never end. Only the loaded model shows whether
 * its rounds are unlimited. So the first worker raises an objection, and the next plan has that option.
 *
 * The main thread imports this file, so it must not load the engine.
 */

import type { Objection } from "../../engine/objections/objection.ts";
import { type CheckedOptions, checkOptions } from "./options.ts";

export const UNLIMITED_ROUNDS: Objection = {
  reason: "unlimited-rounds",
  because: "the model has any number of rounds",
};

/** Marks the options of a command that accepts `--reduce`. */
export function allowingReduce(options: CheckedOptions): CheckedOptions {
  return { ...options, maySelectReduce: true };
}

/** Returns the options as if the user had added `--reduce`. Throws a UserError if another option conflicts with it. */
export function withReduce(options: CheckedOptions): CheckedOptions {
  const { checkpoint, ...search } = options.search;
  const asked = { ...requiredOptions(options), reduce: true };
  const { plan, deadlock } = checkOptions(asked, options.caller).search;
  return { ...options, given: asked, search: { ...search, plan, deadlock } };
}

/** A search whose checkpoints are optional runs without them if the model allows none. */
export function requiredOptions({ given, search }: CheckedOptions): CheckedOptions["given"] {
  const { checkpoint, checkpointMinutes, resume, ...others } = given;
  return search.checkpoint?.isOptional ? others : given;
}
