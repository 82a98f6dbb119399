/** Classifies the integer parameters of a spec, by declaring its model with other values. No description matters here. */

import type { Spec } from "../../spec/define-spec.ts";
import type { IntegerParameter } from "../../spec/parameters.ts";
import { declaredWith, type ParameterAssignment } from "./declare.ts";
import { type GivenModel, limitsOf, probed, sizesOf } from "./sizes.ts";

/** "bound" includes budgets. "cluster" is a number of nodes, and "ids" that of any other ids, such as clients. */
export type ParameterRole = "bound" | "fault" | "cluster" | "ids" | "unknown";

/** A set that grows with a parameter. */
interface Growth {
  readonly set: string;
  readonly size: number;
  /** The members that the set gains if the parameter rises by one. */
  readonly rate: number;
}

export interface Classified {
  readonly name: string;
  readonly declared: IntegerParameter;
  readonly role: ParameterRole;
  /** Infinity for "any". */
  readonly value: number;
  /** The bounds and budgets whose limits it sets. A number of ids may set some too. */
  readonly limits: readonly string[];
  /** Empty if another set shrinks, as the honest nodes do with more traitors. */
  readonly sets: readonly Growth[];
  /** The size of the largest of `sets`, or 0. */
  readonly idCount: number;
  /** Whether it may limit the rounds: the spec says that it may be "any", or one of its limits is no budget. */
  readonly countsRounds: boolean;
  /** Whether it could be the size of a quorum: it counts several members of a set, but sizes no set of ids. */
  readonly mayBeQuorum: boolean;
}

type Effects = Pick<Classified, "limits" | "sets"> & {
  readonly setsFault: boolean;
  readonly setsBound: boolean;
};

const NO_EFFECTS: Effects = { limits: [], sets: [], setsFault: false, setsBound: false };

/** Returns the integer parameters of a model in their order, with the standard faults that the spec does not declare. */
export function classify(around: GivenModel): Classified[] {
  const all = Object.keys(around.given.parameters).flatMap((name) => {
    const declared = around.spec.parameterNamed(name);
    return declared?.type === "integer" ? classified(around, name, declared) : [];
  });
  return all.map((one) =>
    one.role === "ids" && isCluster(one, all, around) ? { ...one, role: "cluster" } : one,
  );
}

/** Returns the parameters that may limit the rounds; null if the spec refuses the values. */
export function limitsOnRounds(spec: Spec, values: ParameterAssignment): string[] | null {
  const given = declaredWith(spec, values);
  return given && classify({ spec, given }).flatMap(({ name, countsRounds }) => (countsRounds ? name : []));
}

function classified(around: GivenModel, name: string, declared: IntegerParameter): Classified {
  const { parameters, model } = around.given;
  const value = Number(around.spec.withLimits(parameters)[name]);
  const effects = declared.fault && value === 0 ? NO_EFFECTS : effectsOf(around, name);
  const sets = declared.fault ? [] : effects.sets;
  const sizesIds = sets.length > 0 && model.idSets.length > 0;
  return {
    name,
    declared,
    role: declared.fault ? "fault" : roleOf(effects, value, name === "nodes" || sizesIds),
    value,
    limits: effects.limits,
    sets,
    idCount: Math.max(0, ...sets.map(({ size }) => size)),
    countsRounds: !declared.fault && (declared.allowsAny ?? effects.setsBound),
    mayBeQuorum:
      !declared.fault &&
      !sizesIds &&
      value > 1 &&
      sizesOf(model)
        .values()
        .some((size) => value <= size),
  };
}

/** In a spec without ids, a parameter that widens the range of an action and sets no limit may number the nodes. */
function roleOf({ limits, sets, setsFault }: Effects, value: number, sizesIds: boolean): ParameterRole {
  if (value === Infinity) return "bound";
  if (sizesIds) return "ids";
  if (limits.length > 0) return setsFault ? "fault" : "bound";
  return sets.length > 0 ? "ids" : "unknown";
}

function effectsOf(around: GivenModel, name: string): Effects {
  const near = probed(around, name);
  if (near === null) return NO_EFFECTS;
  const { model } = around.given;
  const [before, after] = [limitsOf(model), limitsOf(near.model)];
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (one) => before.get(one) !== after.get(one),
  );
  // A parameter that can only change by two or three is no plain limit.
  const limits = [2, 3].includes(Math.abs(near.change)) ? [] : changed;
  const sizes = sizesOf(near.model);
  const sets = [...sizesOf(model)].map(([set, size]) => ({
    set,
    size,
    rate: ((sizes.get(set) ?? size) - size) / near.change,
  }));
  const budgets = [...model.variables, ...near.model.variables].filter(
    (one) => one.role === "budget" && limits.includes(one.name),
  );
  return {
    limits,
    sets: sets.some(({ rate }) => rate < 0) ? [] : sets.filter(({ rate }) => rate > 0),
    setsFault: budgets.some(({ fault }) => fault),
    setsBound: limits.some((limit) => !budgets.some((one) => one.name === limit)),
  };
}

/** One member does for a set of clients. It does not for the largest set, for one whose members may fail, or for one that may form a quorum. */
function isCluster(
  { name, idCount, sets }: Classified,
  all: readonly Classified[],
  { given: { model } }: GivenModel,
): boolean {
  if (name === "nodes") return true;
  if (all.some((other) => other.role === "unknown" && other.mayBeQuorum && other.value <= idCount))
    return true;
  if (model.appliedFaults.some(({ nodes }) => sets.some(({ set }) => set === nodes))) return true;
  if (all.some((other) => other.name === "nodes")) return false;
  const largest = Math.max(...model.idSets.map(({ size }) => size), ...all.map((other) => other.idCount));
  const hasOwnFaults = model.actions.some(
    ({ fault, isStandardFault, transport }) => fault !== null && !isStandardFault && transport === null,
  );
  return idCount === largest || hasOwnFaults;
}
