/** Decides which failures of a library deserve a trace of their own. Each trace needs a search that confirms it, so it is dear. */

import { shortName, withoutLineNumbers } from "./error-texts.ts";
import { covers, type FailureCause, type NameOptions } from "./names.ts";

/** A failure with its cause. */
export interface CausedFailure {
  readonly cause: FailureCause;
  /** See `failureName`. */
  readonly failure: string;
  /** Whether it is a warning, which does not fail the simulation. */
  readonly isWarning: boolean;
  /** Set if a limit, an interrupt or an error has cut the shrinking short. The name may then have needless actions. */
  readonly isHalfShrunk?: true;
}

/** The findings so far, as the main thread sends them to the workers of a batch. */
export interface KnownCauses extends NameOptions {
  /** The failures that have a confirmed trace. */
  readonly traced: readonly CausedFailure[];
  /** The entries of `--known`. */
  readonly listed: readonly string[];
}

export function isListed({ cause }: Pick<CausedFailure, "cause">, { listed, traced }: KnownCauses): boolean {
  return listed.some((entry) => coversInFull(entry, cause) || coversRoughly(entry, cause, traced));
}

function coversInFull(entry: string, { name, ownName }: FailureCause): boolean {
  return covers(entry, name) || covers(entry, ownName);
}

function fitsRoughly(entry: string, { name, ownName }: FailureCause): boolean {
  const forms = [name, ownName].flatMap((one) => [shortName(one), withoutLineNumbers(one)]);
  return forms.some((form) => covers(withoutLineNumbers(entry), form));
}

/**
 * An entry may have only the first line of a text, or outdated line numbers. If it then fits two texts, it covers
 * neither, because one may be a new bug.
 */
export function coversRoughly(entry: string, cause: FailureCause, traced: readonly CausedFailure[]): boolean {
  const isRival = (other: FailureCause): boolean =>
    other.subject !== cause.subject &&
    shortName(other.subject) === shortName(cause.subject) &&
    fitsRoughly(entry, other);
  return fitsRoughly(entry, cause) && !traced.some((other) => isRival(other.cause));
}

/**
 * Every finding has a trace. So have its first harm, every violated property, every text of an assertion or an error,
 * and the reason why the run fails.
 */
export function needsTrace(one: CausedFailure, known: KnownCauses): boolean {
  const { traced } = known;
  const ofFinding = traced.filter(({ cause }) => cause.finding === one.cause.finding);
  if (ofFinding.length === 0) return true;
  if (one.isWarning) return false;
  const harms = ofFinding.filter(({ isWarning }) => !isWarning);
  if (harms.length === 0 || traced.every(({ cause }) => cause.subject !== one.cause.subject)) return true;
  if (!isListed(one, known) && harms.every((harm) => isListed(harm, known))) return true;
  // Only a trace records that an entry has met this text, so that the entry accepts no other text.
  const isFirstFor = (entry: string): boolean =>
    fitsRoughly(entry, one.cause) &&
    !coversInFull(entry, one.cause) &&
    !harms.some(({ cause }) => cause.subject === one.cause.subject && fitsRoughly(entry, cause));
  return known.listed.some(isFirstFor);
}
