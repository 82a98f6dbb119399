/** Lists the parameters by which the plain command makes a model larger or smaller. */
import type { Spec } from "../../spec/define-spec.ts";
import { isStandardFault, STANDARD_FAULTS } from "../../spec/faults/index.ts";
import { writtenRange } from "../../spec/parameters.ts";
import { computesWith, hasWord } from "../../spec/source-facts.ts";
import { type ParameterAssignment, type SizedModel, startableWith } from "./declare.ts";
import { type Classified, classify, type ParameterRole } from "./roles.ts";

export interface Resizing {
  readonly name: string;
  readonly role: Exclude<ParameterRole, "unknown">;
  /** Infinity for "any". */
  readonly value: number;
  /** The bounds and budgets whose limits it sets. */
  readonly limits: readonly string[];
  /** Whether it is a finite budget, of steps or of a fault. */
  readonly isBudget: boolean;
  /** The distance to the next higher value; null if dscheck must not raise the parameter. */
  readonly step: number | null;
  /** The lowest value for a smaller model. The spec accepts the lowest values of all parameters together. */
  readonly lowest: number;
  /** The value if even the lowest values are too large: one round, and two nodes if nothing else depends on their number. */
  readonly least: number;
  /** `value`, or a small number in place of "any" if the spec accepts that. */
  readonly usual: number;
  /** Another parameter that may have to change with this one, such as the size of a quorum. */
  readonly tiedTo?: string;
}

/** A spec may refuse the next numbers of ids, for example all but those of the form 3f + 1. */
const STEPS = { bound: [1], fault: [1], cluster: [1, 2, 3], ids: [1, 2, 3] };

/** A budget of 0 disables its action, one round has no change of leader, and two nodes are both needed for a majority. */
const LOWEST = { bound: 1, rounds: 2, fault: 1, cluster: 3, ids: 1 };

const FEWEST_NODES = 2;

/** A spec may refuse a range of low values, but a budget of millions is not tried value by value. */
const TRIED_VALUES_MAX = 8;

/** Returns the bounds, then the faults, then the numbers of ids. It omits any integer with an unknown role. */
export function resizingsOf(spec: Spec, given: SizedModel): Resizing[] {
  const all = classify({ spec, given });
  const others = all.filter(({ role, value }) => role === "unknown" && value !== 0);
  const tiedTo = others.find(({ mayBeQuorum }) => mayBeQuorum)?.name;
  const needNodes = [...others, ...all.filter(isLastingFault)];
  const isFree = needNodes.length === 0 && !hasWord("byzantineQuorum()");
  const resizings: Resizing[] = [];
  let smallest = given.parameters;
  for (const role of ["bound", "fault", "ids", "cluster"] as const)
    for (const one of all.filter((other) => other.role === role)) {
      const { name, value, limits } = one;
      const usual = Number.isFinite(value) ? value : standInForAny(spec, given, one);
      const useful = LOWEST[role === "bound" && (one.countsRounds || value === Infinity) ? "rounds" : role];
      const fitting = role === "cluster" && !isFree ? fittingCluster(one, needNodes) : 0;
      const lowest = lowestAccepted(spec, smallest, name, [Math.max(useful, fitting, floorOf(one)), usual]);
      if (lowest < value) smallest = { ...smallest, [name]: lowest };
      const fewest = role === "bound" ? LOWEST.bound : role === "cluster" && isFree ? FEWEST_NODES : lowest;
      const least = lowestAccepted(spec, smallest, name, [
        Math.max(fewest, Math.min(lowest, floorOf(one))),
        lowest,
      ]);
      const step = mayRise(spec, one)
        ? STEPS[role].find((by) => accepts(spec, given.parameters, name, value + by))
        : null;
      resizings.push({
        name,
        role,
        value,
        limits,
        isBudget:
          Number.isFinite(value) && (role === "fault" ? value > 0 : role === "bound" && !one.countsRounds),
        step: step ?? null,
        lowest,
        least,
        usual,
        ...(role === "cluster" && tiedTo && { tiedTo }),
      });
    }
  return resizings;
}

/** Whether a fault is on, and may take a node or its data away for good. Nothing is known about a spec's own fault. */
function isLastingFault({ name, role, value }: Classified): boolean {
  return role === "fault" && value > 0 && !(isStandardFault(name) && STANDARD_FAULTS[name].isPassing);
}

/** A bound only cuts the search. More faults or ids are another system, for which the protocol may not be meant. */
function mayRise(spec: Spec, { name, declared, role, value, sets }: Classified): boolean {
  if (!Number.isFinite(value) || spec.notTolerated.includes(name)) return false;
  // In a spec without ids, a number that also widens the ranges of actions may count its servers.
  if (role === "bound" && sets.length === 0) return true;
  if (!writtenRange(declared).hasMax) return false;
  // A spec's own fault with whose amount it computes is an assumption, like the f of 3f + 1.
  return role !== "fault" || (value > 0 && (isStandardFault(name) || !hasWord(computesWith(name))));
}

/** Returns the lowest value that the spec allows. With fewer ids than the default, a constant quorum may be out of reach. */
function floorOf({ declared, role }: Classified): number {
  const countsIds = role === "cluster" || role === "ids";
  return countsIds && !writtenRange(declared).hasMin ? declared.default : declared.min;
}

/**
 * `needNodes` has the parameters with which a correct protocol may fail in a small cluster: lasting faults, and integers that
 * may count traitors or the members of a quorum. Only the spec's defaults are known to fit together.
 */
function fittingCluster({ declared, value }: Classified, needNodes: readonly Classified[]): number {
  return needNodes.every((other) => other.value === other.declared.default) ? declared.default : value;
}

/** Returns Infinity if the spec insists on "any". */
function standInForAny(spec: Spec, given: SizedModel, { name, declared, role }: Classified): number {
  const usual = Number.isFinite(declared.default) ? declared.default : 0;
  if (role !== "fault") return Math.max(LOWEST.rounds, usual);
  const amount = Math.max(LOWEST.fault, usual);
  return accepts(spec, given.parameters, name, amount) ? amount : Infinity;
}

function accepts(spec: Spec, values: ParameterAssignment, name: string, value: number): boolean {
  return startableWith(spec, { ...values, [name]: value }) !== null;
}

function lowestAccepted(
  spec: Spec,
  values: ParameterAssignment,
  name: string,
  [floor, highest]: readonly [number, number],
): number {
  for (let value = floor; value < Math.min(highest, floor + TRIED_VALUES_MAX); value++)
    if (accepts(spec, values, name, value)) return value;
  return highest;
}
