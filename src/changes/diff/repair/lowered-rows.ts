/**
 * Decides whether the result of a repair is due to the lowering of its model.
 *
 * The rule: dscheck has chosen that model, not the user. So a failure does not refute the repair if a correct protocol may
 * have it there too, and a pass does not count if the repair may be idle there.
 */

import { listed } from "../../../base/text/layout.ts";
import type { Parameter } from "../../../spec/parameters.ts";
import type { SizeParameter } from "./growable.ts";
import { OF_LOWERING } from "./repair-report.ts";
import { isOfLiveness, repeatTrace } from "./searches.ts";
import { isSameFailure } from "./shared-failure.ts";
import type { CheckedSubject, ParameterOverrides, VersionUnderTest } from "./subject.ts";

/** How a row's model relates to the given one. */
export interface LoweredModel {
  readonly given: SizeParameter;
  readonly size: number;
  readonly hasLowerBudgets: boolean;
  /** The row's model without the lowering of its budgets. Its faults stay, because no progress may depend on a fault. */
  readonly withGivenBudgets: ParameterOverrides;
}

export function isLowered({ given, size, hasLowerBudgets }: LoweredModel): boolean {
  return size < given.value || hasLowerBudgets;
}

/** Returns why the repair may fail only because dscheck has lowered the model, or null. */
export async function whyOfLowering(
  lowering: LoweredModel,
  repair: VersionUnderTest,
  checked: CheckedSubject,
): Promise<string | null> {
  if (!isLowered(lowering)) return null;
  if (checked.summary.unreached !== undefined) return OF_LOWERING.goal;
  if (checked.result.violations.length === 0) return null;
  if (await lacksBudget(lowering, repair, checked)) return OF_LOWERING.progress;
  if (lowering.size >= lowering.given.value || lowering.given.isOfClients) return null;
  const declared = await repair.thread.call("parameters");
  return hasEnoughNodes(lowering, declared, checked) ? null : OF_LOWERING.nodes;
}

/** A guard that reads `s.left` stops any protocol at the end of that budget. The same steps then continue with more of it. */
async function lacksBudget(
  lowering: LoweredModel,
  repair: VersionUnderTest,
  checked: CheckedSubject,
): Promise<boolean> {
  const { failure } = checked;
  if (
    !lowering.hasLowerBudgets ||
    failure === null ||
    !(failure.kind === "deadlock" || isOfLiveness(failure))
  )
    return false;
  const repeated = await repeatTrace(repair, lowering.withGivenBudgets, checked);
  return repeated === null || !isSameFailure(repeated.failure!, failure);
}

/**
 * Only the spec's defaults show how many nodes the protocol needs. A higher number, such as two Byzantine nodes or a quorum
 * of four, may need all the given nodes. But a fault that is off by default may occur once.
 */
function hasEnoughNodes(
  { given, size }: LoweredModel,
  declared: Readonly<Record<string, Parameter>>,
  { run }: CheckedSubject,
): boolean {
  const defaultOf = (name: string): number => Number(declared[name]?.default ?? 0);
  const isHigher = ([name, value]: [string, unknown]): boolean =>
    name !== given.name && typeof value === "number" && value > Math.max(1, defaultOf(name));
  return size >= defaultOf(given.name) && !Object.entries(run.parameters).some(isHigher);
}

/**
 * A repair may wait for something that the lowering rules out. It then holds only because it does nothing. `switchedOff`
 * has the budgets that are now 0, and `inGiven` is the repair's check in the given model.
 */
export function whyIdle(
  disabledActions: readonly string[],
  switchedOff: readonly string[],
  inGiven: CheckedSubject | undefined,
): string | null {
  if (disabledActions.length === 0) return null;
  if (switchedOff.length > 0)
    return `the repair never enables ${listed(disabledActions)} with ${listed(switchedOff.map((name) => `${name}=0`))}`;
  const waiting = disabledActions.filter(
    (name) => (inGiven?.result.coverage.actions[name]?.enabled ?? 0) > 0,
  );
  return waiting.length === 0 ? null : `the repair enables ${listed(waiting)} only in a larger model`;
}
