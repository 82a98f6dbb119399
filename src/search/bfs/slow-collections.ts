/**
 * Notices, early in a search, that variables which hold Sets and Maps have a new value in most states. The spec then runs
 * again for each state, and the search is faster if it begins anew with these variables split (engine/split).
 */
import type { Engine } from "../../engine/engine.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { finenessOf, type Plan, type Plans, planFor, UNSPLIT } from "../../engine/split/plan.ts";
import { RuleError } from "../../spec/errors.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/** A search that has stored more states does not begin anew. */
export const STORED_MAX = 100_000;

/** Variables are slow if together they have a value of their own for so many states of a level, or for fewer. */
const STATES_PER_VALUE = 8;

/** Under symmetry a value costs up to so many times as much: it is signed, renamed, and audited under other names. */
const SYMMETRY_COST_MAX = 4;

/** A plan is made from so many values of a variable at most. */
const SAMPLES_MAX = 2000;

export interface Level {
  readonly width: number;
  /** The array is the same each time. */
  readonly states: () => Iterable<Int32Array>;
}

/** Returns plans that split more than the engine's do, if the variables have at least `valuesMin` values in a level; or null. */
export function finerPlans(engine: Engine, level: Level, valuesMin: number): Plans | null {
  const { model, parts, values } = engine;
  const least = Math.max(
    valuesMin / Math.min(parts.names.order, SYMMETRY_COST_MAX),
    level.width / STATES_PER_VALUE,
  );
  // The trials of ignored messages put values of their own choice into a state, part by part.
  if (level.width < least || model.ignores.length > 0) return null;
  /** Returns the variable, and those of its parts that belong to no id. */
  const globalParts = (cell: StateVariable): StateVariable[] =>
    model.variables.filter(
      (variable) => (variable.partOf ?? variable) === cell && variable.owners.length === 0,
    );
  const cells = values.declared.variables.filter(
    ({ role, takesEvents, ordinal }) =>
      role === "cell" && !takesEvents && values.plans[ordinal]?.by !== "nothing",
  );
  const combinations = (some: readonly StateVariable[]): number =>
    some.flatMap(globalParts).reduce((count, { ordinal }) => count * parts.countOf(ordinal), 1);
  if (combinations(cells) < least) return null;
  const finer = new Map<StateVariable, Plan>();
  for (const cell of cells) {
    const samples = differingIn(level, globalParts(cell), Math.min(SAMPLES_MAX, combinations([cell])));
    const plan = planFor(
      samples.map((ids) => values.whole(ids)(cell.firstSlot)),
      model.idSets,
    );
    if (finenessOf(plan) > finenessOf(values.plans[cell.ordinal] ?? UNSPLIT)) finer.set(cell, plan);
  }
  if (finer.size === 0 || differingIn(level, [...finer.keys()].flatMap(globalParts), least).length < least)
    return null;
  return { ...values.plans, ...Object.fromEntries([...finer].map(([{ ordinal }, plan]) => [ordinal, plan])) };
}

/** Throws a RuleError if a search with split variables may have found something else than one on whole values. Serial. */
export function expectSameAsWhole({ values, findings, checks, model }: Engine, keepGoing: boolean): void {
  values.expectDistinctKeys();
  // On whole values an action that throws for one member has no successors for the others.
  const violations = findings.violations();
  const thrown = violations.find(
    ({ kind, action }) => kind === "action-error" && model.actions[action].members !== undefined,
  );
  if (thrown === undefined) return;
  if (keepGoing) throw new RuleError(`action ${thrown.name} throws, and the search goes on`, thrown.name);
  const isLater = (steps: number | null): boolean => steps !== null && steps > thrown.length;
  const decided =
    violations.find(({ length }) => isLater(length)) ??
    checks.all.find((check) => check.kind === "reachable" && isLater(findings.seenAt(check)));
  if (decided !== undefined)
    throw new RuleError(
      `action ${thrown.name} throws for one member, and its steps for the others may have decided ${decided.name}`,
      thrown.name,
    );
}

/** Returns states of a level that differ in the parts of these kinds, until there are `enough`. */
function differingIn({ states }: Level, variables: readonly StateVariable[], enough: number): Int32Array[] {
  const found = new Map<number, Int32Array>();
  for (const ids of states()) {
    let hash = 0;
    for (const { firstSlot } of variables) hash = avalanche(hash + 1) ^ ids[firstSlot];
    if (!found.has(hash) && found.set(hash, ids.slice()).size >= enough) break;
  }
  return [...found.values()];
}
