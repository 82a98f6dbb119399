/**
 * Runs the scenarios and checks of a configuration, one after another.
 *
 * A check with a gap (coverage/gaps.ts) waits for its result until another check closes the gap, or none is left that
 * could. That result does not depend on which checks are selected: a skipped check runs too if a gap needs it.
 *
 * Start here to read `src/changes`, which judges a change of a spec: `dscheck ci` (gate/), `diff` and `mutate`. This folder may
 * not know the commands that print its results.
 */

import type { Doubt } from "../../report/doubts.ts";
import { mayClose, openGaps } from "./coverage/gaps.ts";
import { concludedRow } from "./doubts.ts";
import { comparedWithBase } from "./failure/comparison.ts";
import { rowWithFallback } from "./fallback/fallback.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiScenario } from "./load-config.ts";
import type { CiCheck } from "./recorded-check.ts";
import { notRun } from "./rows.ts";
import type { CiOptions, LookedUp } from "./run-check.ts";
import { scenarioNotRun, scenarioRow } from "./scenarios/scenarios.ts";
import { isOutgrown, rowWithSmallerSettings } from "./smaller.ts";
import { uncoveredDoubts } from "./uncovered.ts";

const NOT_SELECTED = "the command names other checks";

/** Returns a row for each check and scenario, in the order of their indexes. */
export async function runGate(
  checks: readonly LookedUp[],
  scenarios: readonly CiScenario[],
  options: CiOptions,
): Promise<CiRow[]> {
  const run = new GateRun(checks, options);
  for (const scenario of scenarios) await run.replay(scenario);
  // The checks that are not selected come last, because a gap may need one of them to run.
  const isSelected = ({ check }: LookedUp): boolean => options.isSelected(check);
  for (const looked of inRunningOrder(checks.filter(isSelected), options)) await run.check(looked);
  for (const looked of checks.filter((one) => !isSelected(one))) await run.check(looked);
  return run.rows.sort((a, b) => a.index - b.index);
}

/** If the checks share a time limit, simulations run first. Each has its own budget, but a search may use all the time. */
function inRunningOrder(checks: readonly LookedUp[], { secondsMax }: CiOptions): readonly LookedUp[] {
  if (secondsMax === null) return checks;
  return [...checks.filter(({ check }) => check.simulate), ...checks.filter(({ check }) => !check.simulate)];
}

class GateRun {
  /** The rows with final results. */
  readonly rows: CiRow[] = [];
  readonly #checks: readonly LookedUp[];
  readonly #options: CiOptions;
  /** The checks that have run or come from the cache, by index, before their gaps are judged. */
  readonly #results = new Map<number, CiRow>();
  /** The uncovered properties that a check has reported. */
  readonly #uncovered = new Set<string>();
  #startedAt = performance.now();

  constructor(checks: readonly LookedUp[], options: CiOptions) {
    this.#checks = checks;
    this.#options = options;
  }

  async replay(scenario: CiScenario): Promise<void> {
    const why = this.#whySkipped(scenario);
    if (why !== null) return this.#finish(scenarioNotRun(scenario, why));
    this.#finish(await scenarioRow(scenario, this.#secondsLeft(), this.#options.signal));
  }

  async check(looked: LookedUp): Promise<void> {
    const { check } = looked;
    const { base, signal } = this.#options;
    const why = this.#whySkipped(check);
    // A check that has run for a gap may have found the real mistake, so neither --fail-fast nor a name hides it.
    const known = this.#results.get(check.index);
    const isKnown = known !== undefined && (why !== NOT_SELECTED || known.good === false);
    if (why !== null && !isKnown) return this.#finish(notRun(check, why));
    const found = await this.#resultOf(looked);
    await this.#closeGaps(found);
    const advisedAt = performance.now();
    const judged = this.#judged(found, looked);
    const row = await comparedWithBase(rowWithSmallerSettings(judged, check), base, signal);
    // The comparison must not use the time of later checks, which could fail for lack of it.
    this.#startedAt += performance.now() - advisedAt;
    this.#finish(row);
  }

  async #resultOf(looked: LookedUp): Promise<CiRow> {
    const { index } = looked.check;
    const row =
      this.#results.get(index) ?? (await rowWithFallback(looked, this.#options, () => this.#secondsLeft()));
    if (row.good !== null) this.#results.set(index, row);
    return row;
  }

  /** Runs other checks of the spec before their turn, until they have closed the gaps of `row`. */
  async #closeGaps(row: CiRow): Promise<void> {
    for (const looked of this.#checks) {
      const open = openGaps(row, [...this.#results.values()]);
      if (open.length === 0 || this.#options.signal.aborted) return;
      // Walks do not record whether a premise was true.
      const canDecide = !looked.check.simulate || open.some(({ kind }) => kind === "never-enabled");
      if (canDecide && mayClose(notRun(looked.check, null), row))
        await this.#resultOf({ ...looked, runs: true });
    }
  }

  #judged(row: CiRow, looked: LookedUp): CiRow {
    const { check } = looked;
    if (row.input === null) return row;
    const others = [...this.#results.values()];
    const open = openGaps(row, others);
    if (open.length > 0 && this.#options.signal.aborted) return notRun(check, "interrupted");
    const { run } = row.input;
    const notes = [...(run.notes ?? []), ...this.#newUncovered(row)];
    return concludedRow({ ...row, input: { ...row.input, run: { ...run, notes } } }, looked, others);
  }

  /** An uncovered property fails the first check after which that is certain. Until a check has run, its options count. */
  #newUncovered({ file }: CiRow): Doubt[] {
    const rows = this.#checks.map(({ check }) => this.#results.get(check.index) ?? notRun(check, null));
    const doubts = uncoveredDoubts(rows.filter((row) => row.file === file));
    const added = doubts.filter(({ id }) => !this.#uncovered.has(`${file} ${id}`));
    for (const { id } of added) this.#uncovered.add(`${file} ${id}`);
    return added;
  }

  #whySkipped(one: Pick<CiCheck, "name" | "simulate">): string | null {
    const { isSelected, signal, failFast } = this.#options;
    if (!isSelected(one)) return NOT_SELECTED;
    if (signal.aborted) return "interrupted";
    // A model that is too large to search needs its simulation most.
    const hasFailed = this.rows.some((row) => row.good === false && !(one.simulate && isOutgrown(row)));
    return failFast && hasFailed ? "--fail-fast: an earlier check failed" : null;
  }

  #secondsLeft(): number {
    return (
      (this.#options.secondsMax ?? Number.POSITIVE_INFINITY) - (performance.now() - this.#startedAt) / 1000
    );
  }

  #finish(row: CiRow): void {
    this.rows.push(row);
    if (this.#options.isSelected(row) || row.good === false) this.#options.onRow(row);
  }
}
