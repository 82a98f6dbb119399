/**
 * Finds the smallest combinations of faults that violate each property. It checks every combination of fault budgets up
 * to the limits, fewest faults first. Each check skips the properties that a smaller combination already violates. If a
 * check finds no violation of a property, the property holds for that combination, within the other bounds. A spec may
 * declare different properties for different budgets, so the properties are listed per combination.
 *
 * Deadlock freedom counts as a property unless the user selected specific properties. A failed assertion is reported
 * when it is found, but no combination is checked only for assertions.
 */

import { isOfAction } from "../../engine/step/trace.ts";
import type { CheckReport } from "../../report/formats/json.ts";
import type { PropertyResult } from "../../search/result.ts";

export type FaultCounts = Readonly<Record<string, number>>;

export type DeclaredProperty = Pick<PropertyResult, "name" | "kind">;

/** A minimal combination of budgets that violates a property. */
export interface Breaking {
  readonly faults: FaultCounts;
  /** The length of the shortest trace. */
  readonly steps: number;
}

export interface MinimalFaults {
  /**
   * Maps each property to its minimal violating combinations. The properties are in declaration order, followed by
   * deadlock and assertions.
   */
  readonly breaking: ReadonlyMap<string, readonly Breaking[]>;
  /** The properties that at least one combination declares. Does not include DEADLOCK. */
  readonly declared: readonly string[];
  /** The properties that only some combinations declare. */
  readonly partlyDeclared: readonly string[];
  /** The claims of `m.assume` in the combinations that were checked. */
  readonly assumed: readonly string[];
  /** The names of the `m.reachable` goals. They are only listed, and never checked. */
  readonly goals: readonly string[];
  readonly checked: number;
  /**
   * The first combination that left a property undecided; null if none did. This happens when a search stops at a
   * limit, or when a reduction of the spec relies on a property that is violated.
   */
  readonly undecided: FaultCounts | null;
  /** The most stuck states that a bound or budget excused in one combination. */
  readonly excused: number;
}

/** The name under which a deadlock is reported. */
export const DEADLOCK = "deadlock";

export interface Combinations {
  /** Returns the selected properties that the spec declares with these budgets. */
  readonly propertiesOf: (budgets: FaultCounts) => readonly DeclaredProperty[];
  /** Checks a combination. Resolves to null if there is no time left. */
  readonly check: (budgets: FaultCounts, properties: readonly string[]) => Promise<CheckReport | null>;
}

/** Checks all combinations within `limits`. `others` is [DEADLOCK] if deadlocks count as violations, else []. */
export async function minimalFaults(
  limits: FaultCounts,
  { propertiesOf, check }: Combinations,
  others: readonly string[] = [],
): Promise<MinimalFaults> {
  const combinations = combinationsOf(limits);
  const namesOf = (budgets: FaultCounts, areGoals = false): string[] =>
    propertiesOf(budgets)
      .filter(({ kind }) => (kind === "reachable") === areGoals)
      .map(({ name }) => name);
  const declared = [...new Set(combinations.flatMap((budgets) => namesOf(budgets)))];
  const goals = [...new Set(combinations.flatMap((budgets) => namesOf(budgets, true)))];
  const partlyDeclared = declared.filter((name) => combinations.some((one) => !namesOf(one).includes(name)));
  const breaking = new Map<string, Breaking[]>([...declared, ...others].map((name) => [name, []]));
  const assumed = new Set<string>();
  let checked = 0;
  let undecided: FaultCounts | null = null;
  let excused = 0;
  let hasFailedAction = false;
  for (const budgets of combinations) {
    const isBroken = (name: string): boolean =>
      (breaking.get(name) ?? []).some(({ faults }) => isWithin(faults, budgets));
    const left = namesOf(budgets).filter((name) => !isBroken(name));
    if (checked > 0 && left.length === 0 && others.every(isBroken)) continue;
    const report = await check(budgets, left);
    if (report === null) {
      undecided ??= budgets;
      break;
    }
    checked++;
    for (const claim of report.assumed ?? []) assumed.add(claim);
    for (const { kind, property, steps } of report.violations) {
      const name = isOfAction({ kind }) && declared.includes(property) ? `action ${property}` : property;
      if (!isBroken(name)) breaking.getOrInsert(name, []).push({ faults: budgets, steps });
    }
    const isOpen = report.properties.some(
      ({ kind, verdict }) => kind !== "reachable" && verdict === "undecided",
    );
    hasFailedAction ||= report.violations.some(isOfAction);
    if (isOpen || report.stopped !== null) undecided ??= budgets;
    excused = Math.max(excused, report.excused ?? 0);
  }
  // A search cannot know whether a failed step would have led to a final state, so the analysis makes no claim.
  if (hasFailedAction && breaking.get(DEADLOCK)?.length === 0) breaking.delete(DEADLOCK);
  return { breaking, declared, checked, undecided, excused, goals, partlyDeclared, assumed: [...assumed] };
}

/** Returns all combinations within the limits, sorted by their total number of faults. */
export function combinationsOf(limits: FaultCounts): FaultCounts[] {
  let all: FaultCounts[] = [{}];
  for (const [name, limit] of Object.entries(limits))
    all = all.flatMap((one) => Array.from({ length: limit + 1 }, (_, count) => ({ ...one, [name]: count })));
  const sumOf = (budgets: FaultCounts): number =>
    Object.values(budgets).reduce((sum, count) => sum + count, 0);
  return all.sort((a, b) => sumOf(a) - sumOf(b));
}

function isWithin(few: FaultCounts, many: FaultCounts): boolean {
  return Object.entries(few).every(([name, count]) => count <= many[name]);
}
