/**
 * Decides whether the failure of a repair is unrelated to its bug.
 *
 * The rule: what the bug fails too is no evidence against the repair, whether it is a goal, another property or a deadlock.
 * The exception is the bug itself, unless raised budgets or the packaged spec explain it. An unrelated failure is never
 * evidence for the repair either, because it may hide the bug, or be the bug after all.
 */

import { isPackaged } from "../../../base/os/packaged.ts";
import { versionName } from "../../../check/compare/repair.ts";
import { withValues } from "../../../check/options/changes.ts";
import { withSelection } from "../../../check/options/options.ts";
import { isOfAction, isOfProperty, type Violation } from "../../../engine/step/trace.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import { GOAL_UNKNOWN } from "./repair-report.ts";
import { hasStopped, isOfLiveness, isOfSafety, WALK_STATES } from "./searches.ts";
import {
  type BothChecked,
  type BugAndRepair,
  type CheckedSubject,
  HOOKS,
  summarized,
  unreachedIn,
  type VersionUnderTest,
  walkSubject,
  withoutReduce,
} from "./subject.ts";

const OF_BOTH = "both versions have this failure";

/** How a failure of the repair relates to the bug's failures in this model and in the smaller ones. */
export type Relation = "the bug" | "maybe of budgets" | "another";

export function isSameFailure(one: Violation, other: Violation): boolean {
  return (
    (one.kind === other.kind || (isOfLiveness(one) && isOfLiveness(other))) && one.property === other.property
  );
}

/** Returns why the repair's violation does not count, or null. */
export async function whyUnrelated(
  pair: BugAndRepair,
  checks: BothChecked,
  relation: Relation,
): Promise<string | null> {
  const { bug, repair } = checks;
  const [failure] = repair.result.violations;
  const packaged = await packagedWithFailure(pair, checks);
  if (packaged === null && relation === "the bug") return null;
  if (
    !isSameFailure(bug.failure!, failure) &&
    (await searchFor(failure, pair.bug, bug, repair.resized)) === null
  )
    return null;
  if (packaged !== null) return `${versionName(packaged)} has this failure too`;
  return relation === "another" ? OF_BOTH : `${OF_BOTH} with raised budgets`;
}

/** Like `whyUnrelated`, for a repair that misses goals. The bug's violation has ended its own search too soon. */
export async function whyGoalsUnrelated(
  { bug: { thread, options } }: BugAndRepair,
  { bug, repair }: BothChecked,
): Promise<string | null> {
  const goals = unreachedIn(repair.result);
  if (goals.length === 0 || !(await thread.call("declares", bug.parameters, goals))) return null;
  const only = { ...withSelection(options, goals), deadlock: false };
  const { result } = await thread.check(bug.parameters, only, HOOKS);
  const isMissed = (goal: string): boolean =>
    result.properties.some(
      ({ name, verdict }) => name === goal && !["reached", "not-checked"].includes(verdict),
    );
  if (!goals.every(isMissed)) return null;
  // This search may have ended early, at a limit or at an error of the bug. Then nothing shows that the repair lost a goal.
  return result.stopped === null ? "neither did the check of the bug" : GOAL_UNKNOWN;
}

/** Returns the parameters that select the packaged spec, if that spec has the repair's failure; else null. */
async function packagedWithFailure(
  pair: BugAndRepair,
  { bug, repair }: BothChecked,
): Promise<ParameterAssignment | null> {
  const { thread } = pair.bug;
  const { changed, bug: seeded = "none" } = bug.run.parameters;
  const isSeeded = typeof seeded === "string" && seeded !== "none";
  if (changed !== true && !(isSeeded && isPackaged(thread.source.path))) return null;
  const switches = { ...(changed === true && { changed: false }), ...(isSeeded && { bug: "none" }) };
  const [failure] = repair.result.violations;
  if (!isOfLiveness(failure)) return thread.call("sameFailure", switches, bug.run, failure);
  return (await searchFor(failure, pair.bug, bug, switches)) === null ? null : switches;
}

/** Searches the model of an earlier check for one failure, which another may have hidden. Returns null if it finds none. */
export async function searchFor(
  failure: Violation,
  subject: VersionUnderTest,
  { parameters, result }: CheckedSubject,
  switches: ParameterAssignment = {},
): Promise<CheckedSubject | null> {
  const { thread, options } = isOfSafety(failure) ? subject : withoutReduce(subject);
  const given = withValues(parameters, switches);
  const properties = isOfProperty(failure, failure.property) ? [failure.property] : [];
  if (!(await thread.call("declares", given, properties))) return null;
  const only = {
    ...withSelection(options, properties),
    deadlock: failure.kind === "deadlock",
    // No option switches an assertion off.
    continue: result.violations.some(isOfAction),
  };
  const searched = { ...subject, parameters: given, options: only };
  const full = summarized(searched, await thread.check(given, only, HOOKS));
  // Walks may have found the failure in the other version, beyond the reach of a full search.
  const found = hasStopped(full) ? await walkSubject(searched, {}, { maxStates: WALK_STATES }) : full;
  const same = found.result.violations.find((one) => isSameFailure(one, failure));
  if (same === undefined) return null;
  return found === full
    ? summarized(searched, { ...full, result: { ...full.result, violations: [same] } })
    : found;
}
