/**
 * Explores the whole state graph of a small model breadth-first, in one thread, without symmetry or memoization. The
 * graph has the same states as a search without symmetry, and one edge for each generated successor. It also has the
 * states that violate a constraint, because a search checks its properties on them too.
 */

import { BreadthFirstQueue } from "../../base/breadth-first.ts";
import { withNeededMessages } from "../../engine/step/ignore-off.ts";
import {
  type Parts,
  type PropertyInstance,
  type StateExpansion,
  Stepper,
} from "../../engine/step/stepper.ts";
import type { ItfState } from "../../engine/step/trace.ts";
import type { SearchOptions } from "../../search/options.ts";
import type { Model } from "../../spec/model/model.ts";

export interface GraphState {
  /** From 1, in breadth-first order. */
  readonly number: number;
  readonly state: ItfState;
  readonly initial: boolean;
  /** The number of steps from an initial state. */
  readonly depth: number;
  /** The number of the state from which this state was first reached; null for an initial state. */
  readonly from: number | null;
  /** The invariants that are false or throw in this state, such as `Agreement(n1)`, and the actions that throw. */
  readonly violated: readonly string[];
  readonly deadlock: boolean;
  /** Whether the state has no successor and the spec declares it final. */
  readonly final: boolean;
  /** Whether the state has no successor only because a bound or a budget prevents all steps. */
  readonly cut: boolean;
  /** Why the state was not expanded: it is outside a constraint or at --max-depth. Null if it was expanded. */
  readonly unexplored: "constraint" | "depth" | null;
}

export interface GraphStep {
  readonly from: number;
  readonly to: number;
  /** For example `Timeout(n1)`. */
  readonly action: string;
  readonly fault: boolean;
  readonly violated: readonly string[];
}

export interface ExploredGraph {
  /** Ordered by number. Includes the states outside a constraint. */
  readonly states: readonly GraphState[];
  /** One step for each successor, so two actions between the same states are two steps. */
  readonly steps: readonly GraphStep[];
}

export interface GraphOptions extends Pick<SearchOptions, "depthMax" | "properties" | "deadlock"> {
  readonly statesMax: number;
}

interface Found extends Pick<GraphState, "number" | "initial" | "depth" | "from" | "unexplored"> {
  readonly parts: Parts;
  /** Null if the state is not explored. */
  readonly expansion: StateExpansion | null;
  /** The state number of each successor in `expansion`. */
  readonly targets: readonly number[];
}

/**
 * Returns the graph, or null if it has more than `statesMax` states. Throws a RuleError on a spec error. Like a check,
 * it turns `m.ignore` off on the networks where that reduction could change a verdict.
 */
export function exploreGraph(model: Model, options: GraphOptions): ExploredGraph | null {
  const stepper = new Stepper(withNeededMessages(model, options));
  const found = findStates(stepper, options);
  if (found === null) return null;
  const checked = new Set(model.checkedProperties(options.properties).map(({ name }) => name));
  const wanted = ({ property }: PropertyInstance): boolean => checked.has(property.name);
  const steps = found.flatMap(({ parts, number, expansion, targets }) =>
    (expansion?.successors ?? []).map(
      (successor, at): GraphStep => ({
        from: number,
        to: targets[at],
        action: successor.text,
        fault: successor.fault !== null,
        violated: stepper.violatedSteps(parts, successor).filter(wanted).map(nameOf),
      }),
    ),
  );
  const states = found.map(({ parts, expansion, targets: _, ...place }): GraphState => {
    const broken = stepper.violatedInvariants(parts).filter(wanted).map(nameOf);
    const thrown = (expansion?.errors ?? []).map(({ text, message }) => `${text}: ${message.split("\n")[0]}`);
    const standstill = expansion === null ? null : stepper.deadlocks.standstillIn(parts);
    const [cut, final] = [standstill === "bound", standstill === "final"];
    const deadlock = options.deadlock && standstill === "deadlock";
    return {
      ...place,
      state: stepper.stateOf(parts),
      violated: [...broken, ...thrown],
      deadlock,
      final,
      cut,
    };
  });
  return { states, steps };
}

/** Finds all states without evaluating properties, so that a model that is too large is rejected cheaply. */
function findStates(stepper: Stepper, { statesMax, depthMax }: GraphOptions): Found[] | null {
  const states = new BreadthFirstQueue<Pick<Found, "parts" | "from">>();
  const add = (parts: Parts, from: number | null): number =>
    states.add(stepper.keyOf(parts), { parts, from }) + 1;
  for (const parts of stepper.initialStates()) add(parts, null);
  const found: Found[] = [];
  for (const { state, index, depth } of states) {
    if (states.size > statesMax) return null;
    const { parts, from } = state;
    const number = index + 1;
    const isOutside = stepper.constraintsBroken(parts).length > 0;
    const unexplored = isOutside ? "constraint" : depth === depthMax ? "depth" : null;
    const expansion = unexplored === null ? stepper.expand(parts) : null;
    const targets = (expansion?.successors ?? []).map((successor) => add(successor.parts, number));
    found.push({ parts, number, initial: from === null, depth, from, unexplored, expansion, targets });
  }
  return found;
}

function nameOf({ property, instance }: PropertyInstance): string {
  return property.name + instance;
}
