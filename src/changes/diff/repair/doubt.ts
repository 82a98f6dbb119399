/**
 * Decides whether the pass of a repair says anything about its bug.
 *
 * The rule: a repair must not be a weaker check. It is weaker if its declarations or limits are, as in the gate; if only a
 * budget, a bound or a constraint blocks the bug's trace; if it only records other events; or if its mutants say so (mutants.ts). The parameters that differ
 * are the repair itself, so they count only through the limits that they set.
 */

import { listed } from "../../../base/text/layout.ts";
import { withValues } from "../../../check/options/changes.ts";
import { checkOptions, withSelection } from "../../../check/options/options.ts";
import { isOfProperty } from "../../../engine/step/trace.ts";
import { isTemporal } from "../../../report/lasso.ts";
import { stateName } from "../../mutate/evidence/former-names.ts";
import type { Declaration, Outline, UnplacedChange } from "../outline/change.ts";
import { formerNames, halfRenamed, withFormerNames } from "../outline/renaming.ts";
import {
  comparableProperties,
  type DeclarationChange,
  declarationChanges,
  expectationChanges,
  inWords,
  isEditedProperty,
  renamingIn,
  settingChanges,
  switchedChecks,
} from "../outline/spec-changes.ts";
import { onlyHistories } from "./cause.ts";
import { judgeByMutants } from "./mutants.ts";
import { isOfSafety } from "./searches.ts";
import {
  type BothChecked,
  type BugAndRepair,
  type CheckedSubject,
  type ParameterOverrides,
  searchSubject,
  type VersionUnderTest,
  withoutReduce,
} from "./subject.ts";

/** A row names at most this many weakening edits. */
const NAMED_MAX = 5;

export interface Doubts {
  /** Why the pass is no evidence, or null. */
  readonly doubt: string | null;
  /** The actions of the bug's trace that the repair never enables. A wrong guard does that, but so may a correct one. */
  readonly disabledActions: readonly string[];
  /** The properties, constraints and final states whose code reads a parameter in which the versions differ. */
  readonly switchedChecks: readonly string[];
  /** Whether no mutant of the repair has had the bug's failure, although the pass counts. */
  readonly isUnshown: boolean;
}

export interface RowValues {
  readonly changes: ParameterOverrides;
  /** The same, with each budget and bound raised by one if the specs accept that. */
  readonly higher: ParameterOverrides;
}

/** The bug has failed in the row's model, and the repair has passed. */
export async function doubtsAbout(
  pair: BugAndRepair,
  values: RowValues,
  checks: BothChecked,
): Promise<Doubts> {
  const { changes } = values;
  const { bug, repair } = checks;
  const [before, written] = [await outlineOf(pair.bug, changes), await outlineOf(pair.repair, changes)];
  const former = formerNames([before], [written]);
  const after = withFormerNames(written, former);
  const isDisabled = (name: string): boolean => repair.result.coverage.actions[name]?.enabled === 0;
  const differences = await differencesOf(pair, before, after);
  const weaker = differences.filter((one) => one.isWeaker && isAsked(one, pair.bug, before, checks));
  const renamed = renamingIn(differences);
  const comparable = comparableProperties(weaker, [before], [after]);
  const certain = [
    ...weaker.filter((one) => !isEditedProperty(one) || !comparable.includes(one.name)).map(inWords),
    ...halfRenamed(before.declarations, written.declarations).map(inWords),
    ...expectationChanges(before, after).flatMap(({ name }) =>
      isDisabled(name) ? `${name} is never enabled, and now has expected: false` : [],
    ),
    ...(!weaker.some(({ kind }) => kind === "action") && hasEditedAssertion(bug, before, after)
      ? [`changed assertion in ${bug.failure!.property}`]
      : []),
  ];
  const doubt =
    certain.length > 0
      ? weakerCheck(certain)
      : (otherModel(checks, renamed) ??
        (await cutTrace(pair.repair, values, bug)) ??
        (await unseenStall(pair.bug, changes, bug)) ??
        (await otherRecording(pair.repair, changes, bug, before)));
  // Such a check may be switched off in the repair. But a correct one may read the size of a quorum, so it is only named.
  const switched = switchedChecks(before, after);
  const edits = {
    properties: weaker,
    comparable,
    renamed,
    former,
    switched,
    readsHistory: readsHistory(bug, before),
  };
  const isSameCode = bug.code.hash === repair.code.hash;
  const { weakenings, isUnshown } =
    doubt === null && !isSameCode
      ? await judgeByMutants(pair, checks, edits)
      : { weakenings: [], isUnshown: false };
  const taken = new Set(bug.failure!.trace.flatMap(({ actionName }) => actionName ?? []));
  return {
    doubt: doubt ?? (weakenings.length > 0 ? weakerCheck(weakenings) : null),
    disabledActions: [...taken].filter(isDisabled),
    switchedChecks: switched,
    isUnshown,
  };
}

/** A step is no repair if it differs only in a history, and in variables that no action and no failed property reads. */
async function otherRecording(
  { thread, parameters }: VersionUnderTest,
  changes: ParameterOverrides,
  { run, failure }: CheckedSubject,
  { declarations }: Outline,
): Promise<string | null> {
  const own = declarations.filter(({ name }) => name === failure!.property).flatMap(({ names }) => names);
  const checked = run.declared.variables.flatMap(({ name }) => (own.includes(stateName(name)) ? name : []));
  const first = await thread.call("differingStep", withValues(parameters, changes), failure!, checked);
  const histories = onlyHistories(run, first?.effects ?? []);
  return histories.length === 0
    ? null
    : `in the first step that differs, the repair changes only the history ${listed(histories)}; if that edit is right, make it in both versions`;
}

/** A stall may need steps beyond the bounds. The repair's pass then says nothing, because the bug passes too. */
async function unseenStall(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
  { failure }: CheckedSubject,
): Promise<string | null> {
  if (failure!.kind !== "no-progress") return null;
  const options = { ...withSelection(withoutReduce(subject).options, [failure!.property]), deadlock: false };
  const { failure: found, summary } = await searchSubject({ ...subject, options }, changes, false);
  return found !== null || summary.isUndecided
    ? null
    : "the ordinary search of the bug does not show its stall";
}

function weakerCheck(reasons: readonly string[]): string {
  return `the repair may be a weaker check: ${listed(firstFew(reasons))}`;
}

function readsHistory({ failure }: CheckedSubject, { declarations }: Outline): boolean {
  const own = declarations.filter(({ kind, name }) => kind === "property" && name === failure!.property);
  return own.some(({ histories }) => histories.length > 0);
}

/** Whether the bug fails an assertion, and the repair lacks one of that action's assertions. */
function hasEditedAssertion({ failure }: CheckedSubject, before: Outline, after: Outline): boolean {
  if (failure!.kind !== "assertion") return false;
  const kept = after.declarations.flatMap(({ assertions }) => assertions);
  return before.declarations.some(
    ({ kind, name, assertions }) =>
      kind.endsWith("action") && name === failure!.property && assertions.some((one) => !kept.includes(one)),
  );
}

function outlineOf(
  { thread, parameters, options }: VersionUnderTest,
  changes: ParameterOverrides,
): Promise<Outline> {
  const { properties } = checkOptions(options, "command").search;
  return thread.call("outline", withValues(parameters, changes), properties);
}

/**
 * A function is a helper only in a model that runs no declaration in it, so equal code may have other helpers in the repair.
 * This omits the helpers whose code the other version has too.
 */
function withEditedHelpers(outline: Outline, ownCode: string, otherCode: string): Declaration[] {
  const isEdited = (text: string): boolean => ownCode !== otherCode && !otherCode.includes(text);
  return outline.declarations.map((one) => ({
    ...one,
    helpers: Object.fromEntries(Object.entries(one.helpers).filter(([, text]) => isEdited(text))),
  }));
}

async function differencesOf(
  { bug, repair }: BugAndRepair,
  before: Outline,
  after: Outline,
): Promise<DeclarationChange[]> {
  const [oldCode, newCode] = [await bug.thread.call("program"), await repair.thread.call("program")];
  const declared = declarationChanges(
    withEditedHelpers(before, oldCode, newCode),
    withEditedHelpers(after, newCode, oldCode),
  );
  // A limit of "any" shows only as a parameter, because the model then has no bound.
  const wasAny = (name: string): boolean => before.parameters.get(name)?.value === Number.POSITIVE_INFINITY;
  const onlyLimits = (outline: Outline): Outline => ({
    ...outline,
    parameters: new Map([...outline.parameters].filter(([name]) => wasAny(name))),
  });
  const limits = settingChanges(onlyLimits(before), onlyLimits(after));
  return [...declared, ...limits.map((one) => ({ ...one, location: null }))];
}

/** The verdict names the assumptions, and the checks that the user has left out. So their edits need no doubt. */
function isAsked(
  { kind, name }: UnplacedChange,
  { options }: VersionUnderTest,
  { selected }: Outline,
  { bug }: BothChecked,
): boolean {
  if (kind === "assumption") return false;
  if (kind === "property") return selected.includes(name);
  if (kind === "final state") return options.deadlock !== false;
  if (kind !== "fairness") return true;
  return bug.run.declared.properties.some((one) => isTemporal(one.kind) && selected.includes(one.name));
}

function firstFew(texts: readonly string[]): readonly string[] {
  const rest = texts.length - NAMED_MAX;
  return rest > 1 ? [...texts.slice(0, NAMED_MAX), `${rest} more`] : texts;
}

/** Returns how the searches show that the row has two models, or that the repair's pass does not cover the bug's failure. */
function otherModel({ bug, repair }: BothChecked, renamed: ReadonlyMap<string, string>): string | null {
  const resized = bug.run.declared.idSets.find(({ name, members }) =>
    repair.run.declared.idSets.some((one) => one.name === name && one.members.length !== members.length),
  );
  if (resized !== undefined) return `the set ${resized.name} has another size`;
  const added = repair.result.bounds.find(
    ({ name, hit, limit }) => hit && limit !== 0 && !bug.result.bounds.some((one) => one.name === name),
  );
  if (added !== undefined) return `only the repair has the bound ${added.name}`;
  const failure = bug.failure!;
  const { kind, property } = failure;
  if (kind === "deadlock") return repair.run.deadlockChecked ? null : "deadlocks are not checked";
  if (kind === "property-error" && repair.summary.isReduced)
    return `--reduce may miss an error in ${property}`;
  if (!isOfProperty(failure, property)) return null;
  const verdict = repair.result.properties.find(
    ({ name }) => name === (renamed.get(property) ?? property),
  )?.verdict;
  if (verdict === "holds" || verdict === "reached") return null;
  return `${property} is ${verdict === "vacuous" ? "vacuous" : "not checked"}`;
}

/**
 * Returns the doubt if only a limit blocks the trace of the bug in the repair; else null. A correct repair may meet a limit
 * too, for example if it keeps a term that the bug lowers. The trace is then harmless with higher limits.
 */
export async function cutTrace(
  { thread, parameters }: VersionUnderTest,
  { changes, higher }: RowValues,
  { run, failure }: CheckedSubject,
): Promise<string | null> {
  const actions = run.declared.actions.map(({ name }) => name);
  const cutWith = (values: ParameterOverrides) =>
    thread.call("cutStep", withValues(parameters, values), failure!, actions);
  const cut = await cutWith(changes);
  if (cut === null) return null;
  const failsWithHigher = async (keepsIgnored: boolean): Promise<boolean> =>
    (await thread.call("repeatKey", withValues(parameters, higher), failure!, keepsIgnored)) !== null;
  const isHarmless =
    isOfSafety(failure!) &&
    (await cutWith(higher)) === null &&
    !(await failsWithHigher(false)) &&
    !(await failsWithHigher(true));
  return isHarmless
    ? null
    : `only a budget or bound blocks step ${cut.number} of the bug's trace, ${cut.text}`;
}
