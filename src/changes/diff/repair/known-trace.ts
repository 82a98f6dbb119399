/**
 * Turns a known trace into the models in which the repair is checked: the given one, and smaller ones.
 *
 * The rule: a model counts as showing the bug only after a guided search of the old version has found the trace's own
 * failure in that very model. That search audits the spec, like any other.
 */

import { isDeepStrictEqual } from "node:util";
import { wrongOption } from "../../../base/errors.ts";
import { withValues } from "../../../check/options/changes.ts";
import { checkOptions, withSelection } from "../../../check/options/options.ts";
import { isOfProperty, type Violation } from "../../../engine/step/trace.ts";
import type { BudgetParameter, SizeParameter } from "./growable.ts";
import { repeatKey } from "./searches.ts";
import { isSameFailure } from "./shared-failure.ts";
import {
  type BugAndRepair,
  bothAccept,
  type CheckedSubject,
  failureSummary,
  type ParameterOverrides,
  type VersionUnderTest,
} from "./subject.ts";

/** A key of `--repeat` with its seed, or the failure at the end of a scenario. */
export type KnownTrace =
  | { readonly key: string; readonly seed: string | undefined }
  | { readonly scenario: string; readonly failure: Violation };

/** A model in which the bug fails. */
export interface ModelWithBug {
  /** The parameters that are below the given ones. */
  readonly lowered: ParameterOverrides;
  /** The budgets that the lowering has set to 0, without those of faults. */
  readonly switchedOff: readonly string[];
  /** Set for the lowest model that the trace itself allows. In a smaller one, the property may fail for another reason. */
  readonly isOfTrace?: boolean;
  readonly bug: CheckedSubject;
}

export interface FailingModels {
  readonly given: ModelWithBug;
  /** The smallest comes first. */
  readonly smaller: readonly ModelWithBug[];
}

/** Throws a UserError if the trace does not fail in the given model of the old version. */
export async function failingModels(
  pair: BugAndRepair,
  trace: KnownTrace,
  { size, budgets }: { readonly size: SizeParameter; readonly budgets: readonly BudgetParameter[] },
): Promise<FailingModels> {
  const bug = "key" in trace ? await ofKey(pair.bug, trace) : await ofScenario(pair.bug, trace);
  const given = { lowered: {}, switchedOff: [], bug };
  // With lower budgets, a correct protocol may stall too.
  if (bug.failure!.kind === "no-progress") return { given, smaller: [] };
  const { thread, parameters, options } = pair.bug;
  const proposed = await thread.call("smallerModels", parameters, {
    failure: bug.failure!,
    ignoreOff: bug.result.ignoreOff ?? [],
    keepsIgnored: bug.result.simulation?.keepsIgnored === true,
    size: size.isFixed ? null : size.name,
    budgets: budgets.map(({ name }) => name),
    options: checkOptions({ ...options, workers: 1 }, "command").search,
  });
  const smaller: ModelWithBug[] = [];
  const isNew = (lowered: ParameterOverrides): boolean =>
    !smaller.some((one) => isDeepStrictEqual(one.lowered, lowered));
  for (const { lowered, switchedOff, key } of proposed) {
    if (!isNew(lowered)) continue;
    const confirmed =
      (await bothAccept(pair, lowered)) && (await confirm(pair.bug, lowered, key, bug.failure!));
    if (!confirmed) continue;
    const model = { lowered, switchedOff, bug: confirmed };
    smaller.push(model, ...(await withBudgetsOn(pair, model, budgets)).filter((one) => isNew(one.lowered)));
  }
  const ofTrace = proposed.find(({ isOfTrace }) => isOfTrace)?.lowered;
  return {
    given,
    smaller: smaller.map((one) => ({ ...one, isOfTrace: isDeepStrictEqual(one.lowered, ofTrace) })),
  };
}

async function ofKey(bug: VersionUnderTest, { key, seed }: Extract<KnownTrace, { key: string }>) {
  const checked = await repeatKey(bug, {}, key, seed === undefined ? {} : { seed });
  if (checked !== null) return checked;
  throw wrongOption(
    `--repeat: the key leads to no violation in ${bug.thread.label}; give the unrepaired spec first, with the parameters and the seed of the command that has the key`,
  );
}

async function ofScenario(
  bug: VersionUnderTest,
  { scenario, failure }: Extract<KnownTrace, { scenario: string }>,
) {
  const checked = await follow(bug, {}, failure);
  // That search also shortens the trace, and may so arrive at another bug. The repair must face the scenario's own steps.
  if (checked !== null)
    return { ...checked, failure, summary: { ...checked.summary, failure: failureSummary(failure) } };
  throw wrongOption(
    `${scenario}: a search of ${bug.thread.label} does not find the failure of ${failure.property} along these steps; switch off the constraint or shortcut that leaves them out`,
  );
}

/** A repair often waits for something that the bug did not need, such as a request. So it may need these budgets at 1. */
async function withBudgetsOn(
  pair: BugAndRepair,
  { lowered, switchedOff, bug }: ModelWithBug,
  budgets: readonly BudgetParameter[],
): Promise<ModelWithBug[]> {
  if (switchedOff.length === 0) return [];
  const isGiven = ([name, value]: [string, number]): boolean =>
    budgets.some((one) => one.name === name && one.value === value);
  const values = { ...lowered, ...Object.fromEntries(switchedOff.map((name) => [name, 1])) };
  const higher = Object.fromEntries(Object.entries(values).filter((entry) => !isGiven(entry)));
  if (Object.keys(higher).length === 0 || !(await bothAccept(pair, higher))) return [];
  const checked = await follow(pair.bug, higher, bug.failure!);
  return checked === null ? [] : [{ lowered: higher, switchedOff: [], bug: checked }];
}

/** Takes the steps of a failure, first without the messages that `m.ignore` drops. Returns null if they do not fail. */
async function follow(
  bug: VersionUnderTest,
  changes: ParameterOverrides,
  failure: Violation,
): Promise<CheckedSubject | null> {
  for (const keepsIgnored of [false, true]) {
    const key = await bug.thread.call(
      "repeatKey",
      withValues(bug.parameters, changes),
      failure,
      keepsIgnored,
    );
    const checked = key === null ? null : await confirm(bug, changes, key, failure);
    if (checked !== null) return checked;
  }
  return null;
}

/** Checks only the failure's own property, because another one may fail earlier on the same path. */
async function confirm(
  bug: VersionUnderTest,
  changes: ParameterOverrides,
  key: string,
  failure: Violation,
): Promise<CheckedSubject | null> {
  const options = withSelection(
    bug.options,
    isOfProperty(failure, failure.property) ? [failure.property] : [],
  );
  const checked = await repeatKey({ ...bug, options }, changes, key);
  return checked !== null && isSameFailure(checked.failure!, failure) ? checked : null;
}
