/** The findings of `--simulate --continue` on a library: its confirmed failures, grouped by their causes. */

import { groups } from "../../base/maps.ts";
import type { AttemptedStep, Violation } from "../../engine/step/trace.ts";
import { isError } from "../../report/text/verdict-text.ts";
import type { LibraryFinding } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { type Alarm, causeOf, covers, type NamedStep, simplestOf } from "../../walks/causes/names.ts";
import {
  type CausedFailure,
  coversRoughly,
  isListed,
  type KnownCauses,
  needsTrace,
} from "../../walks/causes/traced.ts";
import { failureName } from "../../walks/failure-names.ts";
import type { RepeatKey } from "../options/repeat-keys.ts";

/** A confirmed failure, and the key of the search that repeats it. */
export interface TracedFailure extends CausedFailure {
  readonly violation: Violation;
  readonly key: RepeatKey;
  /** The time from the start of the simulation to the confirmation. */
  readonly seconds: number;
}

export interface CauseNaming extends Pick<KnownCauses, "listed" | "routine" | "direct"> {
  /** The rules of `watch`. They fail the simulation only if properties are selected. */
  readonly rules: readonly string[];
  readonly hasSelection: boolean;
}

export class CauseBook {
  readonly traced: TracedFailure[] = [];
  readonly naming: CauseNaming;

  constructor(naming: CauseNaming) {
    this.naming = naming;
  }

  get known(): KnownCauses {
    const { listed, routine, direct } = this.naming;
    const traced = this.traced.map(({ cause, failure, isWarning }) => ({ cause, failure, isWarning }));
    return { traced, listed, routine, direct };
  }

  /** Returns whether a failure fails the simulation. An error of the spec always does. */
  fails(one: TracedFailure): boolean {
    return isError(one.violation) || (!one.isWarning && !isListed(one, this.known));
  }

  /** Names the violations of a search that no walk has prepared. Returns those that need a trace, which it records. */
  addAll(key: RepeatKey, violations: readonly Violation[], seconds: number): TracedFailure[] {
    const rank = (one: Violation): number =>
      2 * stepsOf(one).length + Number(this.#alarmOf(one).warning === null);
    const ordered = violations.toSorted((a, b) => rank(a) - rank(b));
    const count = this.traced.length;
    for (const [at, violation] of ordered.entries()) {
      const earlier = ordered.slice(0, at).filter((other) => isPrefix(other, violation));
      const one = { ...this.#caused(violation, earlier), violation, key, seconds };
      // Only a guided search checks the rules of `watch`. Another one finds the harm of a warning without that warning.
      const isUnwarned =
        !("guide" in key) && this.traced.some(({ cause }) => cause.ownName === one.cause.name);
      if (!isUnwarned && needsTrace(one, this.known)) this.traced.push(one);
    }
    return this.traced.slice(count);
  }

  /**
   * `commandOf` returns the command that repeats a failure. New findings come first. Only a run that `isWhole` shows
   * that an entry of `--known` is unmatched.
   */
  fields(
    commandOf: (one: TracedFailure) => string,
    isWhole: boolean,
  ): Pick<SearchResult, "findings" | "unmatchedKnown"> {
    const { listed } = this.naming;
    const causes = this.traced.map(({ cause }) => cause);
    const findingOf = ({ cause }: TracedFailure): string => simplestOf(cause, causes);
    const findings = groups(this.traced, findingOf).map((all) =>
      this.#finding(findingOf(all[0]), all, commandOf),
    );
    const names = this.traced.flatMap(({ cause }) => [cause.name, cause.ownName, cause.finding]);
    const unmatchedKnown = listed
      .filter((entry) => !names.some((name) => covers(entry, name)))
      .filter((entry) => !causes.some((cause) => coversRoughly(entry, cause, this.traced)));
    return {
      findings: findings.sort((a, b) => STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status)),
      ...(isWhole && unmatchedKnown.length > 0 && { unmatchedKnown }),
    };
  }

  #finding(
    name: string,
    traced: readonly TracedFailure[],
    commandOf: (one: TracedFailure) => string,
  ): LibraryFinding {
    const all = traced.toSorted((a, b) => a.cause.needs.length - b.cause.needs.length);
    const harms = all.filter(({ isWarning }) => !isWarning);
    const shown = harms.find((one) => this.fails(one)) ?? harms.at(0) ?? all[0];
    const others = harms.filter((one) => one !== shown);
    const isPartlyListed = this.fails(shown) && this.naming.listed.some((entry) => covers(entry, name));
    return {
      name,
      ...(shown.isHalfShrunk && { isHalfShrunk: true }),
      ...(isPartlyListed && { newName: shown.cause.name }),
      status: this.fails(shown) ? "new" : isListed(shown, this.known) ? "known" : "warning",
      names: [...new Set(all.map(({ cause }) => cause.name))],
      violation: shown.violation,
      others: others.map(({ violation }) => violation),
      command: commandOf(shown),
      seconds: Math.min(...(harms.length > 0 ? harms : all).map(({ seconds }) => seconds)),
    };
  }

  #caused(violation: Violation, earlier: readonly Violation[]): CausedFailure {
    const alarm = this.#alarmOf(violation);
    const trace = {
      steps: stepsOf(violation).map(namedStep),
      alarm,
      earlier: earlier.map((one) => this.#alarmOf(one)),
    };
    const cause = causeOf(
      trace,
      this.naming,
      this.traced.map((one) => one.cause),
    );
    return { cause, failure: alarm.failure, isWarning: alarm.warning !== null && !this.naming.hasSelection };
  }

  #alarmOf(violation: Violation): Alarm {
    const warning = this.naming.rules.includes(violation.property) ? violation.message : null;
    const thrown = violation.failedStep !== undefined || isError(violation) ? violation.message : null;
    return { failure: failureName(violation), warning, thrown, stepCount: stepsOf(violation).length };
  }
}

const STATUSES: readonly LibraryFinding["status"][] = ["new", "warning", "known"];

function stepsOf({ trace, failedStep }: Violation): AttemptedStep[] {
  return [...trace.slice(1), ...(failedStep === undefined ? [] : [failedStep])];
}

function namedStep({ actionName, received }: AttemptedStep): NamedStep {
  const type = (received.at(0)?.message as { readonly type?: unknown } | null | undefined)?.type;
  return {
    action: actionName!,
    isDelivery: received.length > 0,
    type: typeof type === "string" ? type : null,
  };
}

/** Returns whether the trace of `whole` passes through the violation `first`. */
function isPrefix(first: Violation, whole: Violation): boolean {
  const isSame = (at: number): boolean =>
    JSON.stringify(first.trace[at].state) === JSON.stringify(whole.trace.at(at)?.state);
  return (
    first.failedStep === undefined && first.kind !== "deadlock" && first.trace.every((_, at) => isSame(at))
  );
}
