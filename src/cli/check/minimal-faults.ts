/**
 * Finds which faults break which property, and how few are enough. It checks every combination of fault budgets up to
 * the given ones, fewest faults first, for the properties that no smaller combination breaks. A property that a checked
 * combination does not break holds there, within the other bounds. A spec may declare other properties for other budgets,
 * so each combination is checked for its own.
 *
 * The absence of deadlocks counts as a property, unless only some properties were asked for. A failed assertion is
 * reported where it is found, but no combination is checked for assertions alone.
 */
import type { CheckReport } from "../../report/formats/json.ts";

export type Budgets = Readonly<Record<string, number>>;

export interface DeclaredProperty {
  readonly name: string;
  readonly kind: CheckReport["properties"][number]["kind"];
}

/** A smallest combination of budgets that breaks a property. */
export interface Breaking {
  readonly faults: Budgets;
  /** The length of the shortest trace. */
  readonly steps: number;
}

export interface MinimalFaults {
  /** By property, in the order of their declaration; deadlocks and failed assertions, if there are any, last. */
  readonly breaking: ReadonlyMap<string, readonly Breaking[]>;
  /** The properties that any combination declares. A deadlock is not among them; it is reported as DEADLOCK. */
  readonly declared: readonly string[];
  /** Those of them that some combination does not declare. */
  readonly partlyDeclared: readonly string[];
  /** The claims of `m.assume` in the combinations that were checked. */
  readonly assumed: readonly string[];
  /** Names of the goals (m.reachable). No combination is checked for them. */
  readonly goals: readonly string[];
  /** The number of combinations that were checked. */
  readonly checked: number;
  /**
   * A combination whose search left a property undecided, because it ended at a limit or because a reduction of the
   * spec rests on what is broken; null if none did.
   */
  readonly undecided: Budgets | null;
  /**
   * A combination with which some state can be left by another fault alone, and so may be a deadlock; null if there is
   * none.
   */
  readonly waiting: Budgets | null;
}

/** The name under which a deadlock is reported. */
export const DEADLOCK = "deadlock";

export interface Combinations {
  /** Returns the properties that are asked for, of those that the spec declares with these budgets. */
  readonly propertiesOf: (budgets: Budgets) => readonly DeclaredProperty[];
  /** Checks a combination. Resolves to null if there is no time left. */
  readonly check: (budgets: Budgets, properties: readonly string[]) => Promise<CheckReport | null>;
}

/** `others`: what must not happen besides violations of properties: DEADLOCK, or nothing. */
export async function minimalFaults(
  limits: Budgets,
  { propertiesOf, check }: Combinations,
  others: readonly string[] = [],
): Promise<MinimalFaults> {
  const combinations = combinationsOf(limits);
  const namesOf = (budgets: Budgets, areGoals = false): string[] =>
    propertiesOf(budgets)
      .filter(({ kind }) => (kind === "reachable") === areGoals)
      .map(({ name }) => name);
  const declared = [...new Set(combinations.flatMap((budgets) => namesOf(budgets)))];
  const goals = [...new Set(combinations.flatMap((budgets) => namesOf(budgets, true)))];
  const partlyDeclared = declared.filter((name) => combinations.some((one) => !namesOf(one).includes(name)));
  const breaking = new Map<string, Breaking[]>([...declared, ...others].map((name) => [name, []]));
  const assumed = new Set<string>();
  let checked = 0;
  let undecided: Budgets | null = null;
  let waiting: Budgets | null = null;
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
    for (const { property, steps } of report.violations) {
      if (isBroken(property)) continue;
      const known = breaking.get(property) ?? [];
      breaking.set(property, [...known, { faults: budgets, steps }]);
    }
    const isOpen = report.properties.some(
      ({ kind, verdict }) => kind !== "reachable" && verdict === "undecided",
    );
    if (isOpen || report.stopped !== null) undecided ??= budgets;
    if (report.warnings.some(({ kind }) => kind === "stuck")) waiting ??= budgets;
  }
  return { breaking, declared, partlyDeclared, assumed: [...assumed], goals, checked, undecided, waiting };
}

/** All combinations within the limits, those with fewer faults first. */
export function combinationsOf(limits: Budgets): Budgets[] {
  let all: Budgets[] = [{}];
  for (const [name, limit] of Object.entries(limits))
    all = all.flatMap((one) => Array.from({ length: limit + 1 }, (_, count) => ({ ...one, [name]: count })));
  const sumOf = (budgets: Budgets): number => Object.values(budgets).reduce((sum, count) => sum + count, 0);
  return all.sort((a, b) => sumOf(a) - sumOf(b));
}

function isWithin(few: Budgets, many: Budgets): boolean {
  return Object.entries(few).every(([name, count]) => count <= many[name]);
}
