/** Runs the searches of `--minimal-faults`, one for each combination of faults, and keeps their results. */

import { UserError } from "../../base/errors.ts";
import { interrupted } from "../../base/os/interrupt.ts";
import { type Doubt, distinctDoubts, idOfDoubt } from "../../report/doubts.ts";
import { doubtsOf, isAbsence } from "../../report/doubts-of-check.ts";
import type { CheckReport } from "../../report/formats/json.ts";
import { type CheckedOptions, checkOptions, type RawOptions, withSelection } from "../options/options.ts";
import type { FinishedRun } from "../run/in-this-process.ts";
import { checkLeniently } from "../run/runner.ts";
import type { FaultCounts, MinimalFaults } from "./minimal-faults.ts";

export class FaultSearches {
  /** The fault budgets that --faults does not vary. */
  readonly fixed: Record<string, number> = {};
  /** The faults of which every combination has any number. */
  unlimited: readonly string[] | undefined;
  /** The first combination that needed a search after the time limit or an interrupt; null if there is none. */
  unsearched: FaultCounts | null = null;
  readonly #finished = new Map<FaultCounts, FinishedRun>();
  readonly #path: string;
  readonly #raw: RawOptions;
  readonly #showsProgress: boolean;
  /** The end of --max-seconds, on the clock of `performance.now`; null without that limit. */
  readonly #deadlineMs: number | null;

  constructor(path: string, raw: RawOptions, showsProgress: boolean) {
    const { secondsMax } = checkOptions(raw, "command").search;
    this.#path = path;
    this.#raw = raw;
    this.#showsProgress = showsProgress;
    this.#deadlineMs = secondsMax === null ? null : performance.now() + 1000 * secondsMax;
  }

  /** Resolves to null if there is no time left. Throws a UserError if the search ends with an error. */
  readonly check = async (
    budgets: FaultCounts,
    properties: readonly string[],
  ): Promise<CheckReport | null> => {
    const secondsLeft = this.#deadlineMs === null ? null : (this.#deadlineMs - performance.now()) / 1000;
    if (interrupted.aborted || (secondsLeft !== null && secondsLeft <= 0)) {
      this.unsearched = budgets;
      return null;
    }
    const time = secondsLeft === null ? {} : { maxSeconds: secondsLeft };
    const asked = optionsWith(budgets, { ...withSelection(this.#raw, properties), ...time, continue: true });
    this.#showProgress(wordsOf(budgets).join(" "));
    const finished = await checkLeniently(this.#path, asked, { signal: interrupted }).finally(() =>
      this.#showProgress(""),
    );
    const { report } = finished;
    // An error gives no verdict for this combination or any larger one, so give up.
    if (report.error !== null && !interrupted.aborted) {
      // This search has left out the properties that fewer faults violate, so it cannot say that there is no violation.
      const refusal = report.ignoreOff?.find((off) => off.refusal !== undefined)?.refusal;
      const message =
        refusal === undefined
          ? report.error.message
          : `${refusal}. To look for a violation that the test hides, check without --minimal-faults`;
      throw new UserError(report.error.code, `with ${wordsOf(budgets).join(" ")}: ${message}`);
    }
    for (const { name, kind, limit } of report.bounds)
      if (kind === "fault" && limit && Object.values(budgets).every((count) => count === 0))
        this.fixed[name] = limit;
    this.unlimited ??= report.unlimitedFaults;
    this.#finished.set(budgets, finished);
    return report;
  };

  /** Returns the searches of the smallest violating combinations, then the first undecided search and the last one. */
  decisive({ breaking, undecided }: Pick<MinimalFaults, "breaking" | "undecided">): FinishedRun[] {
    const smallest = [...breaking.values()].flat().map(({ faults }) => faults);
    const last = [...this.#finished.keys()].slice(-1);
    const combinations = new Set([...smallest, ...(undecided === null ? [] : [undecided]), ...last]);
    return [...combinations].flatMap((budgets) => this.#finished.get(budgets) ?? []);
  }

  /** Returns the doubts of all searches. Code counts as untested only if no combination of faults has tested it. */
  doubts(): Doubt[] {
    const lists = [...this.#finished.values()].map(({ run, result }) => doubtsOf(run, result));
    const isInAll = (doubt: Doubt): boolean =>
      this.unsearched === null &&
      lists.every((list) => list.some((other) => idOfDoubt(other) === idOfDoubt(doubt)));
    return distinctDoubts(lists.flat().filter((doubt) => !isAbsence(doubt) || isInAll(doubt)));
  }

  #showProgress(text: string): void {
    if (this.#showsProgress && process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
  }
}

export function wordsOf(budgets: FaultCounts): string[] {
  return Object.entries(budgets).map(([name, count]) => `${name}=${count}`);
}

/** Returns the options for one combination. Budgets of 0 are included, because the spec's default may not be 0. */
export function optionsWith(budgets: FaultCounts, raw: RawOptions): CheckedOptions {
  return checkOptions({ ...raw, faults: wordsOf(budgets) }, "command");
}
