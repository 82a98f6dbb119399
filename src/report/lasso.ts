/**
 * Describes a lasso, the counterexample to a temporal property: its loop, and why the loop is fair. If the behaviour
 * stops (stutters forever), `loopTo` is the last step itself; see `LassoLoop`.
 */

import { groups } from "../base/maps.ts";
import { listed, plural } from "../base/text/layout.ts";
import type { FairProcess, LassoLoop, Violation } from "../engine/step/trace.ts";
import type { PropertyResult } from "../search/result.ts";

/** Whether a property is about whole behaviours, so that no single state or step can violate it. */
export function isTemporal(kind: PropertyResult["kind"]): boolean {
  return kind !== "invariant" && kind !== "step" && kind !== "reachable";
}

/** Whether the loop has steps; false if the behaviour stops. `last` is the number of the last step. */
export function repeats({ loopTo }: LassoLoop, last: number): boolean {
  return loopTo < last;
}

/** Describes the loop: `steps 2 to 4 can repeat forever`, or `the system may stop after step 3`. */
export function loopText(ending: LassoLoop, last: number): string {
  const first = ending.loopTo + 1;
  if (!repeats(ending, last))
    return `the system may stop ${last === 0 ? "in its initial state" : `after step ${last}`}`;
  const steps =
    first === last ? `step ${last}` : `steps ${first} ${last - first === 1 ? "and" : "to"} ${last}`;
  return `${steps} can repeat forever`;
}

/** Returns the line to print after the last step: `back to the state after step 1`. */
export function afterLast(ending: LassoLoop, last: number): string {
  if (!repeats(ending, last)) return "the system may stay in this state forever";
  return ending.loopTo === 0 ? "back to the initial state" : `back to the state after step ${ending.loopTo}`;
}

/** The reason why a behaviour that stops is fair. A fair action may still run there, without effect. */
export const NO_FAIR_ACTION = "no fair action can change the state";

/** An action with a fairness condition (`who`), and why the loop satisfies that condition. */
export interface FairRow {
  readonly who: string;
  readonly why: string;
}

/** If there are more fair action instances than this, the instances of each action share a row. */
const ROWS_MAX = 8;
/** Up to this many step numbers are listed; more are given as a range. */
const STEPS_MAX = 4;

/**
 * Returns a row for each fair action instance. Instances that are sometimes enabled but never taken come first, because
 * they explain the lack of progress. The instances of an action that are never enabled share a row.
 */
export function fairRows({ fair }: LassoLoop): FairRow[] {
  const enabled = fair.filter(({ isNeverPossible }) => isNeverPossible !== true);
  const disabled = fair.filter(({ isNeverPossible }) => isNeverPossible === true);
  const sorted = [
    ...enabled.filter(({ takenAt }) => takenAt === null),
    ...enabled.filter(isTaken),
    ...disabled,
  ];
  return groups(sorted, (one) => {
    const isAlone = enabled.length <= ROWS_MAX && one.isNeverPossible !== true;
    const kind = one.isNeverPossible === true ? "never" : String(isTaken(one));
    return isAlone ? one.name : `${kind} ${actionOf(one.name)}`;
  }).map((group) => ({ who: withOthers(group.map(({ name }) => name)), why: whyFair(group) }));
}

function isTaken({ takenAt }: FairProcess): boolean {
  return takenAt !== null;
}

/** Returns `Timeout` for `Timeout(n1)`. */
export function actionOf(step: string): string {
  return step.replace(/\(.*$/s, "");
}

export function withOthers([first, ...others]: readonly string[]): string {
  return others.length === 0 ? first : `${first} and ${plural(others.length, "other")}`;
}

/** Returns a reason such as `taken at step 3` or `disabled after steps 3 and 5`. */
function whyFair(group: readonly FairProcess[]): string {
  if (group[0].isNeverPossible === true) return "disabled throughout the loop";
  const steps = [...new Set(group.map(({ takenAt, impossibleAt }) => takenAt ?? impossibleAt ?? 0))];
  steps.sort((a, b) => a - b);
  if (!isTaken(group[0]) && steps.length === 1 && steps[0] === 0) return "disabled in the initial state";
  const where =
    steps.length === 1
      ? `step ${steps[0]}`
      : steps.length <= STEPS_MAX
        ? `steps ${listed(steps.map(String))}`
        : `steps between ${steps[0]} and ${steps.at(-1)}`;
  return `${isTaken(group[0]) ? "taken at" : "disabled after"} ${where}`;
}

/** Returns sentences that explain how the lasso violates a property. `named` is the property with its arguments. */
export function lassoSentences(
  named: string,
  kind: PropertyResult["kind"],
  ending: LassoLoop,
  last: number,
): string[] {
  return [stays(named, kind, ending, last), passedOver(ending)].filter((text) => text !== "");
}

/** Returns a sentence if weak fairness for some actions is known to remove the failure. */
export function fairnessSentences({ property, missingFairness: actions }: Violation): string[] {
  if (actions === undefined) return [];
  const [verb, pronoun] = actions.length === 1 ? ["is", "it"] : ["are", "them"];
  return [
    `${listed(actions)} ${verb} not declared fair. With weak fairness for ${pronoun}, ${property} holds in this model.`,
  ];
}

function stays(named: string, kind: PropertyResult["kind"], ending: LassoLoop, last: number): string {
  const { loopTo, dueAt } = ending;
  switch (kind) {
    case "eventually":
      return `${named} never becomes true.`;
    case "leadsTo":
      return `The premise of ${named} is true${dueAt === undefined ? "" : dueAt === 0 ? " in the initial state" : ` after step ${dueAt}`}, but its goal never becomes true.`;
    case "infinitelyOften":
      return `${named} is never true${loopTo === 0 ? "" : ` after step ${loopTo}`}.`;
    case "eventuallyAlways":
      return repeats(ending, last) ? `${named} is false infinitely often.` : `${named} stays false forever.`;
    default:
      return "";
  }
}

/** Names the actions that are sometimes enabled but never taken. */
function passedOver({ fair }: LassoLoop): string {
  const never = fair.filter((one) => !isTaken(one) && one.isNeverPossible !== true);
  const [first, ...others] = never;
  if (first === undefined) return "";
  const why = others.length === 0 ? `it is ${whyFair(never)}` : "each is disabled at some point of the loop";
  return `${withOthers(never.map(({ name }) => name))} ${others.length === 0 ? "is" : "are"} never taken. Weak fairness allows that, because ${why}.`;
}
