/** Describes what `--simulate` covered, and the budgets that its counterexamples spent. */
import type { SearchResult, WalkCoverage } from "../../search/result.ts";
import { isTemporal } from "../lasso.ts";
import { duration, grouped, plural } from "../layout.ts";
import type { RunInfo } from "../run-info.ts";

/** Returns the "Walks" lines. After a violation or an error, the gaps in coverage do not matter. */
export function walksInWords(result: SearchResult): string[] {
  const { simulation, violations, failure, properties, inOrder } = result;
  if (simulation === undefined) return [];
  if (inOrder !== undefined) return [`none, because ${inOrder} depends on the order of the search`];
  const { walks, steps, varied = {}, isNotRepeated, unconfirmed } = simulation;
  const texts = isNotRepeated ? ["--repeat gave no violation, so a new simulation followed"] : [];
  if (walks === 0) return texts;
  texts.push(`${plural(walks, "walk")} with ${plural(steps, "step")}`);
  if (unconfirmed !== undefined)
    texts.push(`${unconfirmed} FAILED in a walk, but the run ended before a search confirmed that`);
  const values = Object.entries(varied).map(([name, all]) => `${name}=${all.join("/")}`);
  if (values.length > 0) texts.push(`tried ${values.join(", ")}`);
  if (violations.length > 0 || failure !== null) return texts;
  const unchecked = properties.filter(({ kind, role }) => isTemporal(kind) || role !== undefined);
  const names = [...unchecked.map(({ name }) => name), "whether a property is vacuous"];
  return [
    ...texts,
    noveltyInWords(simulation),
    ...gapsInWords(simulation),
    `not checked: ${names.join(", ")}`,
  ];
}

function noveltyInWords({ values, lastNew }: WalkCoverage): string {
  if (lastNew === null) return "no variable changed, apart from networks";
  return `${plural(values, "distinct value")} of variables; the last new one after ${duration(lastNew.seconds)}, near walk ${grouped(lastNew.walk)}`;
}

export function gapsInWords({ neverTaken, neverReached }: WalkCoverage): string[] {
  return [
    neverTaken.length === 0 ? "every action was taken" : `actions never taken: ${neverTaken.join(", ")}`,
    ...(neverReached.length === 0 ? [] : [`goals never reached: ${neverReached.join(", ")}`]),
  ];
}

/** Returns the "Spent" line. Budgets named PARAMETER.PART share one limit, so the line gives the highest use. */
export function spentInWords({ parameters }: RunInfo, { simulation }: SearchResult): string[] {
  const needed = new Map<string, number>();
  for (const [budget, count] of Object.entries(simulation?.spent ?? {})) {
    const [prefix] = budget.split(".");
    const name = Object.hasOwn(parameters, prefix) ? prefix : budget;
    needed.set(name, Math.max(count, needed.get(name) ?? 0));
  }
  const spent = [...needed].map(([name, count]) => `${name}=${count}`);
  if (spent.length === 0) return [];
  return [`${spent.join(", ")}; to check a repair, search with these budgets and without --simulate`];
}
