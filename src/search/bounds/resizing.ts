/** Lists the parameters by which the plain command makes a model larger or smaller. */
import type { Spec } from "../../spec/define-spec.ts";
import { isStandardFault, STANDARD_FAULTS } from "../../spec/faults/index.ts";
import { type IntegerParameter, writtenRange } from "../../spec/parameters.ts";
import { computesWith, hasWord } from "../../spec/source-facts.ts";
import { declaredWith, type ParameterAssignment, type SizedModel, startableWith } from "./declare.ts";
import { countsRounds, grownBy, limitsOf, lowValues, mayBeQuorum } from "./sizes.ts";

export interface Resizing {
  readonly name: string;
  /** "cluster" is a number of nodes, and "ids" that of any other ids, such as clients. "bound" includes budgets. */
  readonly role: "bound" | "fault" | "cluster" | "ids";
  /** Infinity for "any". */
  readonly value: number;
  /** The bounds and budgets whose limits it sets. */
  readonly limits: readonly string[];
  /** The distance to the next higher value; null if dscheck must not raise the parameter. */
  readonly step: number | null;
  /** The lowest value for a smaller model. The spec accepts the lowest values of all parameters together. */
  readonly lowest: number;
  /** The value if even the lowest values are too large: two nodes if nothing else depends on their number. */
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

interface Classified extends Pick<Resizing, "name" | "value" | "limits"> {
  /** Null for any other integer. dscheck cannot know what it means, and leaves it alone. */
  readonly role: Resizing["role"] | null;
  /** The sets that grow with it, and the size of the largest. */
  readonly sets: readonly string[];
  readonly idCount: number;
}

/** Returns the bounds, then the faults, then the numbers of ids. */
export function resizingsOf(spec: Spec, given: SizedModel): Resizing[] {
  const integers = Object.keys(given.parameters).filter(
    (name) => spec.parameterNamed(name)?.type === "integer",
  );
  const first = integers.map((name) => classified(spec, given, name));
  const others = first.filter(({ role, value }) => role === null && value !== 0).map(({ name }) => name);
  const quorums = others.filter((name) => mayBeQuorum({ spec, given }, name));
  const [tiedTo] = quorums;
  const all = withCluster(first, given, Math.min(...quorums.map((name) => Number(given.parameters[name]))));
  const needNodes = [...others, ...all.filter(isLastingFault).map(({ name }) => name)];
  const isFree = needNodes.length === 0 && !hasWord("byzantineQuorum()");
  const resizings: Resizing[] = [];
  let smallest = given.parameters;
  for (const role of ["bound", "fault", "ids", "cluster"] as const)
    for (const { name, value, limits } of all.filter((one) => one.role === role)) {
      const usual = Number.isFinite(value) ? value : standInForAny(spec, given, name, role);
      const declared = spec.parameterNamed(name) as IntegerParameter;
      const kind = role === "bound" && countsRounds({ spec, given }, name, limits) ? "rounds" : role;
      const useful = role === "cluster" ? clusterFloor(spec, given, name, needNodes) : LOWEST[kind];
      // Fewer ids are another system, in which a constant quorum may be out of reach.
      const allowed =
        role === "bound" || role === "fault" || writtenRange(declared).hasMin ? 0 : declared.default;
      const floor = Math.max(useful, allowed);
      const lowest = lowestAccepted(spec, smallest, name, [floor, usual]);
      if (name in smallest && lowest < value) smallest = { ...smallest, [name]: lowest };
      const step = stepOf(spec, given, { name, role, value });
      const fewest = role === "cluster" && isFree ? Math.max(FEWEST_NODES, allowed) : lowest;
      const least = fewest < lowest && accepts(spec, smallest, name, fewest) ? fewest : lowest;
      resizings.push({
        name,
        role,
        value,
        limits,
        step,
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

function classified(spec: Spec, given: SizedModel, name: string): Classified {
  const value = Number(spec.withLimits(given.parameters)[name] ?? 0);
  const declared = spec.parameterNamed(name);
  const plain = { name, value, limits: [], sets: [], idCount: 0 };
  if (declared?.type === "integer" && declared.fault) return { ...plain, role: "fault" };
  if (!Number.isFinite(value)) return { ...plain, role: "bound" };
  const grown = grownBy({ spec, given }, name);
  const idCount = Math.max(0, ...grown.map(({ size }) => size));
  if (name === "nodes" || (grown.length > 0 && given.model.idSets.length > 0))
    return { ...plain, role: "ids", sets: grown.map(({ set }) => set), idCount };
  const other = [1, -1].reduce<SizedModel | null>(
    (found, change) => found ?? declaredWith(spec, { ...given.parameters, [name]: value + change }),
    null,
  );
  const limits = other === null ? [] : changedLimits(given, other);
  const faults = [given, other].flatMap((one) => one?.model.variables.filter(({ fault }) => fault) ?? []);
  if (faults.some((one) => limits.includes(one.name))) return { ...plain, role: "fault" };
  return { ...plain, limits, idCount, role: limits.length > 0 ? "bound" : grown.length > 0 ? "ids" : null };
}

function changedLimits(given: SizedModel, other: SizedModel): string[] {
  const [before, after] = [limitsOf(given.model), limitsOf(other.model)];
  return [...new Set([...before.keys(), ...after.keys()])].filter(
    (one) => before.get(one) !== after.get(one),
  );
}

/** One member does for a set of clients. It does not for the largest set, for one whose members may fail, or for one that may form a `quorum`. */
function withCluster(all: readonly Classified[], { model }: SizedModel, quorum: number): Classified[] {
  const largest = Math.max(...model.idSets.map(({ size }) => size), ...all.map(({ idCount }) => idCount));
  const hasNodes = all.some(({ name }) => name === "nodes");
  const hasOwnFaults = model.actions.some(
    ({ fault, isStandardFault, transport }) => fault !== null && !isStandardFault && transport === null,
  );
  const isCluster = ({ name, idCount, sets }: Classified): boolean =>
    name === "nodes" ||
    idCount >= quorum ||
    (!hasNodes && (idCount === largest || hasOwnFaults)) ||
    model.appliedFaults.some(({ nodes }) => sets.some((set) => set === nodes));
  return all.map((one) => (one.role === "ids" && isCluster(one) ? { ...one, role: "cluster" } : one));
}

function stepOf(
  spec: Spec,
  given: SizedModel,
  { name, role, value }: Pick<Resizing, "name" | "role" | "value">,
): number | null {
  if (!Number.isFinite(value) || spec.notTolerated.includes(name)) return null;
  // A bound only cuts the search. More faults or ids are another system, for which the protocol may not be meant.
  if (role !== "bound" && !writtenRange(spec.parameterNamed(name) as IntegerParameter).hasMax) return null;
  if (role === "fault" && value === 0) return null;
  // The amount of such a fault is an assumption of the protocol, like the f of 3f + 1.
  if (role === "fault" && !isStandardFault(name) && hasWord(computesWith(name))) return null;
  return STEPS[role].find((step) => accepts(spec, given.parameters, name, value + step)) ?? null;
}

/**
 * `needNodes` has the parameters with which a correct protocol may fail in a small cluster: lasting faults, and integers that
 * may count traitors or the members of a quorum. Only the spec's defaults are known to fit together.
 */
function clusterFloor(spec: Spec, given: SizedModel, name: string, needNodes: readonly string[]): number {
  if (needNodes.length === 0 && !hasWord("byzantineQuorum()")) return LOWEST.cluster;
  const areUsual = needNodes.every(
    (other) => given.parameters[other] === spec.parameterNamed(other)!.default,
  );
  return Math.max(LOWEST.cluster, Number(areUsual ? spec.parameters[name].default : given.parameters[name]));
}

/** Returns Infinity if the spec insists on "any". */
function standInForAny(spec: Spec, given: SizedModel, name: string, role: Resizing["role"]): number {
  const usual = Number(spec.withLimits({ [name]: spec.parameterNamed(name)!.default })[name]);
  const standIn = Math.max(
    role === "fault" ? LOWEST.fault : LOWEST.rounds,
    Number.isFinite(usual) ? usual : 0,
  );
  return role !== "fault" || accepts(spec, given.parameters, name, standIn) ? standIn : Infinity;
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
  for (const value of lowValues(spec, name, floor, highest))
    if (accepts(spec, values, name, value)) return value;
  return highest;
}
