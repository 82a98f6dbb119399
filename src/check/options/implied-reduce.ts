/**
 * Any number of rounds selects `--reduce`, because the ordinary search would never end. Only the loaded model shows whether
 * its rounds are unlimited. So the first worker answers with NEEDS_REDUCE, and the check starts again with that option.
 *
 * The main thread imports this file, so it must not load the engine.
 */
import { type CheckedOptions, checkOptions } from "./options.ts";

export const NEEDS_REDUCE = "needs --reduce";

/** The form of NEEDS_REDUCE in the main thread. */
export class ReduceNeeded extends Error {}

/** Marks the options of a command that accepts `--reduce`. */
export function allowingReduce(options: CheckedOptions): CheckedOptions {
  return { ...options, maySelectReduce: true };
}

/** Returns the options as if the user had added `--reduce`. Throws a UserError if another option conflicts with it. */
export function withReduce(options: CheckedOptions): CheckedOptions {
  const { checkpoint, ...search } = options.search;
  const asked = { ...requiredOptions(options), reduce: true };
  const { kind, deadlock } = checkOptions(asked, options.caller).search;
  return { ...options, given: asked, search: { ...search, kind, deadlock } };
}

/** A search whose checkpoints are optional runs without them if the model allows none. */
export function requiredOptions({ given, search }: CheckedOptions): CheckedOptions["given"] {
  const { checkpoint, checkpointMinutes, resume, ...others } = given;
  return search.checkpoint?.isOptional ? others : given;
}

/** Calls `search`, and calls it again with `--reduce` if the model needs that. */
export async function selectingReduce<Result>(
  options: CheckedOptions,
  search: (options: CheckedOptions) => Promise<Result>,
): Promise<Result> {
  try {
    return await search(options);
  } catch (error) {
    if (!(error instanceof ReduceNeeded)) throw error;
    return search(withReduce(options));
  }
}
