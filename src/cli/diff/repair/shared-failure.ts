/**
 * Decides whether the failure of a repair is unrelated to its bug. Such a model is no evidence against the repair. It is
 * never evidence for the repair either, because the unrelated failure may hide the bug, or be the bug after all.
 */
import { type Values, versionName } from "../../../check/compare/repair.ts";
import { withSelection } from "../../../check/options/options.ts";
import { isPackaged } from "../../../check/packaged.ts";
import { withValues } from "../../../check/shortcuts/switch-off.ts";
import type { SearchResult } from "../../../search/result.ts";
import { isOfAction, isOfProperty, type Violation } from "../../../step/trace.ts";
import { type CheckedSubject, HOOKS, type Pair, type Subject } from "./subject.ts";

/** The checks of one model, in which both versions fail. */
export interface BothFailed {
  readonly bug: CheckedSubject;
  readonly repair: CheckedSubject;
}

const OF_BUDGETS = "both versions have this failure with raised budgets";

export function isSameFailure(one: Violation, other: Violation): boolean {
  return one.kind === other.kind && one.property === other.property;
}

/** Returns why the repair's failure does not count, or null. `mayBeOfBudgets`: whether raised budgets could explain it. */
export async function whyUnrelated(
  pair: Pair,
  checks: BothFailed,
  mayBeOfBudgets: boolean,
): Promise<string | null> {
  const { bug, repair } = checks;
  const [failure] = repair.result.violations;
  const packaged = await packagedWithFailure(pair, checks);
  if (packaged === null && !mayBeOfBudgets) return null;
  if (!isSameFailure(bug.result.violations[0], failure) && !(await hasFailure(pair.bug, bug, failure)))
    return null;
  return packaged === null ? OF_BUDGETS : `${versionName(packaged)} has this failure too`;
}

/** Like `whyUnrelated`, for a repair that misses goals with raised budgets. The bug's violation has ended its own search too soon. */
export async function whyGoalsUnrelated(
  { bug: { thread, options } }: Pair,
  { bug, repair }: BothFailed,
): Promise<string | null> {
  const goals = unreachedIn(repair.result);
  if (goals.length === 0 || !(await thread.call("declares", bug.parameters, goals))) return null;
  const only = { ...withSelection(options, goals), deadlock: false };
  const { result } = await thread.check(bug.parameters, only, HOOKS);
  return goals.every((goal) => unreachedIn(result).includes(goal)) ? OF_BUDGETS : null;
}

function unreachedIn({ verdict, properties }: SearchResult): string[] {
  return verdict === "unreached"
    ? properties.flatMap((one) => (one.verdict === "unreached" ? one.name : []))
    : [];
}

/** Returns the parameters that select the packaged spec, if that spec has the repair's failure; else null. */
async function packagedWithFailure(pair: Pair, { bug, repair }: BothFailed): Promise<Values | null> {
  const { thread } = pair.bug;
  const { changed, bug: seeded = "none" } = bug.run.parameters;
  const isSeeded = typeof seeded === "string" && seeded !== "none";
  if (changed !== true && !(isSeeded && isPackaged(thread.source.path))) return null;
  const switches = { ...(changed === true && { changed: false }), ...(isSeeded && { bug: "none" }) };
  const [failure] = repair.result.violations;
  if (failure.kind !== "temporal") return thread.call("sameFailure", switches, bug.run, failure);
  return (await hasFailure(pair.bug, bug, failure, switches)) ? switches : null;
}

/** Searches the model of an earlier check for one failure, which another may have hidden. */
async function hasFailure(
  { thread, options }: Subject,
  { parameters, result }: CheckedSubject,
  failure: Violation,
  switches: Values = {},
): Promise<boolean> {
  const given = withValues(parameters, switches);
  const properties = isOfProperty(failure, failure.property) ? [failure.property] : [];
  if (!(await thread.call("declares", given, properties))) return false;
  const only = {
    ...withSelection(options, properties),
    deadlock: failure.kind === "deadlock",
    // No option switches an assertion off.
    continue: result.violations.some(isOfAction),
  };
  const found = await thread.check(given, only, HOOKS);
  return found.result.violations.some((one) => isSameFailure(one, failure));
}
