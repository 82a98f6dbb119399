/** Searches the first levels of a model as if the spec had called `m.ignore`. */

import { orElse } from "../../../base/errors.ts";
import { STOP } from "../../../engine/stop.ts";
import { type Chosen, searchHere } from "../../../search/search-here.ts";
import type { SourceLocation } from "../../../spec/call-site.ts";
import type { ActionDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { AskedModel } from "./question.ts";

export interface IgnoreTrial {
  /** The networks that get an `m.ignore`. */
  readonly networks: readonly string[];
  readonly search: Chosen;
}

export interface Handler {
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** Each count is that of the distinct states up to the trial's depth, or null. */
export interface IgnoreTried {
  readonly asWritten: number | null;
  /** The count if each handler consumes the messages that it refuses. */
  readonly consuming: number | null;
  readonly refusing: readonly Handler[];
}

export function tryIgnore({ loaded, parameters }: AskedModel, trial: IgnoreTrial): IgnoreTried {
  const declare = (): Model => {
    const model = loaded.instantiate(loaded.resolve(parameters));
    for (const variable of model.variables)
      if (trial.networks.includes(variable.name)) model.learnedNetworks.add(variable);
    return model;
  };
  const refusing = new Set<ActionDefinition>();
  const asWritten = trial.networks.length === 0 ? null : statesOf(declare(), trial.search);
  const model = declare();
  const hasHandlers = makeHandlersConsume(model, refusing) > 0;
  const consuming = hasHandlers ? statesOf(model, trial.search) : null;
  return {
    asWritten,
    consuming: refusing.size === 0 ? null : consuming,
    refusing: [...refusing].map(({ name, location }) => ({ name, location })),
  };
}

/**
 * Returns null if the search stops earlier, or needs another attempt. A wrong drop in the first levels suggests more of them in
 * later levels, and each repeats the search.
 */
function statesOf(model: Model, search: Chosen): number | null {
  const searched = orElse(() => searchHere(model, search, []), null);
  if (searched === null) return null;
  return searched.stop === STOP.depth || searched.stop === STOP.none ? searched.distinct : null;
}

/**
 * Changes the handlers as if each bare `return` were `return s`, and returns their number. A handler that reaches such a
 * `return` is added to `refusing`.
 */
function makeHandlersConsume(model: Model, refusing: Set<ActionDefinition>): number {
  let count = 0;
  for (const [index, action] of model.actions.entries()) {
    const { receive, transport, run, withoutFaults } = action;
    if (receive === null || transport !== null || !model.learnedNetworks.has(receive.network)) continue;
    // In a queue, a refused message waits, and the order of later messages depends on that.
    if (receive.keep || receive.network.role === "channel") continue;
    const handle = withoutFaults ?? run;
    const consuming =
      (original: ActionDefinition["run"]): ActionDefinition["run"] =>
      (state, message) => {
        const outcome = original(state, message);
        // A fault that disables the handler is no refusal.
        if (outcome || (original !== handle && handle(state, message))) return outcome;
        refusing.add(action);
        return state;
      };
    model.actions[index] = {
      ...action,
      run: consuming(run),
      ...(withoutFaults && { withoutFaults: consuming(withoutFaults) }),
    };
    count++;
  }
  return count;
}
