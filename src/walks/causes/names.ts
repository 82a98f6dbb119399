/**
 * Names the cause of a library's failure, from a shrunk trace. A name has no node, number or length, so that other
 * traces of the same bug get the same name. The workers and the main thread share these rules.
 *
 * A name is a heuristic. In doubt it separates two failures, because a known name would otherwise hide a new bug.
 */

import { DEADLOCK } from "../../search/finding-names.ts";
import { isCrashName } from "../failure-names.ts";
import { nameOfText } from "./error-texts.ts";

export interface NamedStep {
  readonly action: string;
  readonly isDelivery: boolean;
  /** The type of the delivered message; null if there is none. */
  readonly type: string | null;
}

/** A failure or a warning within a trace. */
export interface Alarm {
  /** See `failureName`. */
  readonly failure: string;
  /** The text of a rule of `watch`; null for other alarms. */
  readonly warning: string | null;
  /** The text of a false assertion, or of an error of an action or a property; null for other alarms. */
  readonly thrown: string | null;
  /** The number of steps up to the alarm, including an action that threw. */
  readonly stepCount: number;
}

export interface FailureCause {
  /** The name of the finding to which the failure belongs. */
  readonly finding: string;
  /** The name that `--known` must match. It differs from `finding` for a crash, and after another alarm. */
  readonly name: string;
  /** The name without the alarm that the failure follows. An entry of `--known` may also match this. */
  readonly ownName: string;
  /** The failure, and the text of its assertion or error. */
  readonly subject: string;
  /** The finding's first alarm and its step, such as `Linearizable at Read`. */
  readonly site: string;
  /** The actions of the finding's trace that are not routine. */
  readonly needs: readonly string[];
}

/** Returns the alarm and the kind of its step. A warning whose text starts with `case:` has that case instead. */
export function siteOf(alarm: Alarm, step: NamedStep | undefined): string {
  const { failure, warning } = alarm;
  const named = /^([^:\d]+): /.exec(warning ?? "");
  if (named !== null) return `${failure} (${named[1]})`;
  const kind = step?.type ?? step?.action ?? failure;
  const hasNoStep = kind === failure || failure === DEADLOCK;
  return hasNoStep ? subjectOf(alarm) : `${subjectOf(alarm)} at ${kind}`;
}

/** Only their texts tell the assertions and errors of one action or property apart. */
function subjectOf({ failure, thrown }: Alarm): string {
  return thrown === null ? failure : `${failure} (${nameOfText(thrown)})`;
}

function rareActions(steps: readonly NamedStep[], routine: readonly string[]): string[] {
  const actions = steps.flatMap(({ action, isDelivery }) => (isDelivery ? [] : [action]));
  return [...new Set(actions)].filter((action) => !routine.includes(action)).sort();
}

/** Returns the actions of these steps that are part of a name. That of the last step is part of the site instead. */
export function needsOf(steps: readonly NamedStep[], routine: readonly string[]): string[] {
  return rareActions(steps, routine).filter((action) => action !== steps.at(-1)!.action);
}

/** The options of `m.implementation` that shorten names. */
export interface NameOptions {
  /** The actions that are no part of a name. */
  readonly routine: readonly string[];
  /** The properties whose names have no actions but that of the last step. */
  readonly direct: readonly string[];
}

export interface ShrunkTrace {
  readonly steps: readonly NamedStep[];
  readonly alarm: Alarm;
  /** The other alarms of the trace, in their order. */
  readonly earlier: readonly Alarm[];
}

/** `findings`: the causes of the findings so far. */
export function causeOf(
  { steps, alarm, earlier }: ShrunkTrace,
  { routine, direct }: NameOptions,
  findings: readonly FailureCause[],
): FailureCause {
  const siteAt = (one: Alarm): string => siteOf(one, steps[one.stepCount - 1]);
  // The text of a crash says more than any step before it.
  if (isCrashName(alarm.failure))
    return { ...standingAlone(alarm, siteAt(alarm), []), finding: alarm.failure };
  const own = standingAlone(
    alarm,
    siteAt(alarm),
    direct.includes(alarm.failure) ? [] : needsOf(steps, routine),
  );
  const warned = [...earlier, alarm].find(({ warning }) => warning !== null);
  if (warned !== undefined) {
    const cause = standingAlone(warned, siteAt(warned), []);
    return alarm.warning === null ? consequenceOf(cause, own) : cause;
  }
  // A violation is the consequence of an earlier one if it needs no further action.
  const needed = rareActions(steps, routine);
  const explains = ({ site, needs }: FailureCause, one: Alarm): boolean =>
    site === siteAt(one) &&
    needed.every((action) => needs.includes(action) || action === steps[one.stepCount - 1]?.action);
  const parent = findings.find((cause) => earlier.some((one) => explains(cause, one)));
  return parent === undefined ? own : consequenceOf(parent, own);
}

/** A consequence has a name of its own, so that accepting a finding does not accept everything that follows it. */
function consequenceOf(cause: FailureCause, { ownName, subject }: FailureCause): FailureCause {
  return { ...cause, name: `${ownName} after ${cause.finding}`, ownName, subject };
}

function standingAlone(alarm: Alarm, site: string, needs: readonly string[]): FailureCause {
  const name = needs.length === 0 ? site : `${site} with ${needs.join("+")}`;
  return { finding: name, name, ownName: name, subject: subjectOf(alarm), site, needs };
}

/**
 * Returns the finding under which the report lists a cause: that of the same site which needs the fewest of its actions.
 * Shrinking often keeps an action that another trace can do without.
 */
export function simplestOf(cause: FailureCause, all: readonly FailureCause[]): string {
  const isSimpler = ({ site, needs }: FailureCause): boolean =>
    site === cause.site &&
    needs.length < cause.needs.length &&
    needs.every((one) => cause.needs.includes(one));
  const simpler = all.filter(isSimpler).sort((a, b) => a.needs.length - b.needs.length);
  return (simpler.at(0) ?? cause).finding;
}

/** Returns whether an entry of `--known` covers a name. A `*` stands for any text. */
export function covers(entry: string, name: string): boolean {
  const pieces = entry.split("*").map(RegExp.escape);
  return new RegExp(`^${pieces.join(".*")}$`, "s").test(name);
}
