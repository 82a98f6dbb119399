/** Decides whether the pass of a repair says anything about the failure of the bug. */
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { isOfProperty } from "../../step/trace.ts";
import { assertionCount, codeChanges, type SpecCode } from "../declared-texts.ts";

interface Checked {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly code: SpecCode;
}

/** Returns the reason why the repair's check could not have shown the bug, or null. */
export function doubtAbout(bug: Checked, repair: Checked): string | null {
  return (
    uncheckedProperty(bug, repair) ??
    lowerBound(bug, repair) ??
    otherSize(bug, repair) ??
    editedCheck(bug, repair) ??
    editedConstraint(bug, repair)
  );
}

/** Returns the actions of the bug's trace that the repair never enables. A wrong guard does that, but so may a correct one. */
export function disabledActions(bug: Checked, repair: Checked): string[] {
  const taken = new Set(bug.result.violations[0].trace.flatMap(({ actionName }) => actionName ?? []));
  return [...taken].filter((name) => repair.result.coverage.actions[name]?.enabled === 0);
}

/** The helpers of a property may differ, because the protocol may share them. */
function editedCheck(bug: Checked, repair: Checked): string | null {
  const [failure] = bug.result.violations;
  if (failure.kind === "assertion") {
    const [before, after] = [bug, repair].map(({ code }) =>
      assertionCount(code.texts.map(({ text }) => text).join()),
    );
    return after < before ? "the repair has fewer assertions" : null;
  }
  const edited = codeChanges(bug.code, repair.code).functions.find(({ kind, name, change }) =>
    failure.kind === "deadlock"
      ? kind === "final" && change !== "removed"
      : kind !== "action" && isOfProperty(failure, name),
  );
  return edited === undefined ? null : `the code of ${edited.name} differs`;
}

/** A constraint has no number to compare, so an edit of its code or of a helper that it names may have lowered it. */
function editedConstraint(bug: Checked, repair: Checked): string | null {
  const { functions } = codeChanges(bug.code, repair.code);
  const edited = repair.code.texts
    .filter(
      ({ kind, name }) =>
        kind === "constraint" && repair.result.bounds.some((one) => one.name === name && one.hit),
    )
    .find(({ name, text }) =>
      functions.some((one) => one.name === name || text.split(/[^\w$]+/).includes(one.name)),
    );
  return edited === undefined ? null : `the code of ${edited.name} differs`;
}

function uncheckedProperty(bug: Checked, repair: Checked): string | null {
  const [failure] = bug.result.violations;
  const { property } = failure;
  if (failure.kind === "deadlock") return repair.run.deadlockChecked ? null : "deadlocks are not checked";
  if (failure.kind === "property-error" && repair.result.reduce?.applied === true)
    return `--reduce may miss an error in ${property}`;
  if (!isOfProperty(failure, property)) return null;
  const verdict = repair.result.properties.find(({ name }) => name === property)?.verdict;
  if (verdict === "holds" || verdict === "reached") return null;
  return `${property} is ${verdict === "vacuous" ? "vacuous" : "not checked"}`;
}

function lowerBound(bug: Checked, repair: Checked): string | null {
  for (const { name, kind, limit } of bug.result.bounds) {
    // A fault that is off may have no budget. Any other missing bound does not limit the repair.
    const isOff = kind === "fault" && !repair.run.unlimitedFaults?.includes(name);
    const other = repair.result.bounds.find((one) => one.name === name)?.limit ?? (isOff ? 0 : null);
    if (limit !== null && other !== null && other < limit) return `${name} is ${other} instead of ${limit}`;
  }
  if (bug.run.unlimitedRounds && !repair.run.unlimitedRounds) return "only the repair limits the rounds";
  const limited = bug.run.unlimitedFaults?.find((name) => !repair.run.unlimitedFaults?.includes(name));
  if (limited !== undefined) return `only the repair limits ${limited}`;
  const added = repair.result.bounds.find(
    ({ name, hit, limit }) => hit && limit !== 0 && !bug.result.bounds.some((one) => one.name === name),
  );
  return added === undefined ? null : `only the repair has the bound ${added.name}`;
}

function otherSize(bug: Checked, repair: Checked): string | null {
  const resized = bug.run.declared.idSets.find(({ name, members }) =>
    repair.run.declared.idSets.some((one) => one.name === name && one.members.length !== members.length),
  );
  return resized === undefined ? null : `the set ${resized.name} has another size`;
}
