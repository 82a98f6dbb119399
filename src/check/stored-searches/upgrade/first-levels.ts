/**
 * Before a checkpoint of another version continues, this version searches its first levels again, and compares their
 * sizes and findings. That can reveal a correction which corrections.ts overlooks. It is a safety net, not a proof: a
 * difference may begin in a later level.
 */
import { grouped, listed, plural } from "../../../base/text/layout.ts";
import type { StoredSearch } from "../../../search/checkpoint/checkpoint.ts";
import { type Manifest, storedLevels } from "../../../search/checkpoint/checkpoint-file.ts";
import { storedPlan } from "../../../search/checkpoint/stored-plan.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { SearchResult } from "../../../search/result.ts";

/** The repeated levels have at most this many states together, which takes seconds for most specs. */
const STATES_MAX = 20_000;

/** `unknown`: the repetition was interrupted, or the system failed. `difference` continues "the checkpoint". */
export type Repetition =
  { readonly outcome: "same" | "unknown" } | { readonly outcome: "different"; readonly difference: string };

export async function repeatFirstLevels(
  { directory, manifest }: { readonly directory: string; readonly manifest: Manifest },
  options: SearchOptions,
  search: (options: SearchOptions) => Promise<SearchResult>,
): Promise<Repetition> {
  const levels = storedLevels(directory, manifest);
  const found = await search({ ...asStored(options, manifest), depthMax: lastDepth(levels) });
  if (found.stopped?.by === "interrupt" || found.failure?.kind === "system") return { outcome: "unknown" };
  const difference = differenceBetween(manifest.search!, levels, found);
  if (difference === null) return { outcome: "same" };
  return { outcome: "different", difference: `does not agree with this version of dscheck: ${difference}` };
}

/** Returns the options of a new search with the reductions that the stored search ended up with. */
function asStored({ checkpoint: _, ...options }: SearchOptions, manifest: Manifest): SearchOptions {
  return { ...options, statesMax: null, plan: { ...storedPlan(options.plan, manifest), statesMax: null } };
}

function lastDepth(levels: readonly number[]): number {
  let depth = 0;
  for (let states = levels[0]; depth + 1 < levels.length; depth++) {
    states += levels[depth + 1];
    if (states > STATES_MAX) break;
  }
  return depth;
}

function differenceBetween(
  stored: StoredSearch,
  levels: readonly number[],
  found: SearchResult,
): string | null {
  if (found.failure !== null) return "a new search of its first levels fails";
  // A limit of time or memory can end the repetition inside a level. Only the levels before it are compared then.
  const isComplete = found.stopped === null || found.stopped.by === "depth";
  const depth = isComplete ? lastDepth(levels) : Math.min(lastDepth(levels), found.levels.length - 1);
  const storedFailures = failuresIn(stored, isComplete ? depth : Number.POSITIVE_INFINITY);
  const failures = failuresOf(found);
  const added = failures.filter((name) => !storedFailures.includes(name));
  if (added.length > 0)
    return `${listed(added)} now ${added.length === 1 ? "fails" : "fail"} in its first levels`;
  const at = levels.findIndex((width, at) => at <= depth && width !== (found.levels[at] ?? 0));
  if (at >= 0)
    return `it has ${plural(levels[at], "state")} at depth ${at}, but a new search has ${grouped(found.levels[at] ?? 0)}`;
  if (!isComplete) return null;
  const gone = storedFailures.find((name) => !failures.includes(name));
  if (gone !== undefined) return `${gone} no longer fails in its first levels`;
  const goal = found.reached.find(({ property, steps }) => steps !== stepsToGoal(stored, property, depth));
  return goal === undefined ? null : `the goal ${goal.property} is reached after a different number of steps`;
}

/** Returns the properties and actions that failed in a search. Only a complete search decides a temporal property. */
function failuresOf({ violations, untraced = [] }: SearchResult): string[] {
  const all = [...violations, ...untraced].filter(({ kind }) => kind !== "temporal");
  return [
    ...new Set(all.map(({ kind, property }) => (kind === "deadlock" ? "the deadlock check" : property))),
  ];
}

/** Returns the failures that the stored search had found before it expanded the level `depth`. */
function failuresIn({ model, tables }: StoredSearch, depth: number): string[] {
  const has = (table: string, at: number): boolean => isEarly(tables[table][at], depth);
  const checks = model.checks.filter(
    ([kind], at) =>
      has("check threw", at) || ((kind === "invariant" || kind === "step") && has("found by check", at)),
  );
  return [
    ...checks.map(([, name]) => name),
    ...model.actions.filter((_, at) => has("action threw", at)),
    ...(has("deadlock", 0) ? ["the deadlock check"] : []),
  ];
}

function stepsToGoal({ model, tables }: StoredSearch, goal: string, depth: number): number | null {
  const at = model.checks.findIndex(([kind, name]) => kind === "reachable" && name === goal);
  const noted = tables["found by check"][at] ?? 0;
  return isEarly(noted, depth) ? noted - 1 : null;
}

/** `noted` is 0 for no finding, and d + 2 for a finding in the expansion of level d (engine/properties/findings.ts). */
function isEarly(noted: number, depth: number): boolean {
  return noted !== 0 && noted <= depth + 1;
}
