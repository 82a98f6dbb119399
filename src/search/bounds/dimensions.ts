/** Lists the parameters by which a model can shrink, each with the lowest value that keeps its part of the protocol on. */
import { SEED } from "../../spec/model/front-end.ts";
import type { SizedModel } from "./declare.ts";
import { countsRounds, lowValues, possibleSizes } from "./sizes.ts";
import type { ModelSpace } from "./space.ts";

export interface Dimension {
  readonly name: string;
  /** A size is a number of nodes, or of other ids. "budget" includes bounds. */
  readonly role: "size" | "rounds" | "budget" | "fault";
  readonly value: number;
  /** It is below `value`. The spec accepts the lowest values of all dimensions together. */
  readonly lowest: number;
}

/** A budget of 0 disables its action. One round has no change of leader, and one node has no message. */
const LOWEST = { size: 2, rounds: 2, budget: 1, fault: 1 };

/** Returns the budgets and bounds before the sizes. If the model has neither, as in TLA+, each integer counts as a budget. */
export function dimensionsOf(space: ModelSpace): Dimension[] {
  const known = [...new Set([...space.limiting, ...space.faults, ...space.sizing])];
  const names = known.length > 0 ? known : possibleSizes(space).filter((name) => name !== SEED);
  let smallest = space.given;
  const dimensions: Dimension[] = [];
  for (const name of names) {
    const role = roleOf(space, name);
    const lower = lowestAccepted(space, smallest, name, LOWEST[role]);
    if (lower === null) continue;
    smallest = lower;
    dimensions.push({
      name,
      role,
      value: Number(space.given.parameters[name]),
      lowest: Number(lower.parameters[name]),
    });
  }
  return dimensions;
}

function roleOf(space: ModelSpace, name: string): Dimension["role"] {
  if (space.sizing.includes(name)) return "size";
  if (space.faults.includes(name)) return "fault";
  return countsRounds(space, name, space.limitsChangedBy(name)) ? "rounds" : "budget";
}

/** Returns null for a parameter that is "any", or that cannot be lowered. */
function lowestAccepted(
  space: ModelSpace,
  sized: SizedModel,
  name: string,
  floor: number,
): SizedModel | null {
  const given = Number(sized.parameters[name]);
  if (!Number.isFinite(given)) return null;
  for (const value of lowValues(space.spec, name, floor, given)) {
    const lower = space.with(sized, name, value);
    if (lower !== null) return lower;
  }
  return null;
}
