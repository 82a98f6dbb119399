/** Adds up the workers' reports of all batches of walks. */

import type { UnfinishedRuns, WalkCoverage } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { emptyReport, type WalkReport, type WalkScope } from "../../walks/batch.ts";
import { stallName } from "../../walks/failure-names.ts";
import { addAnswer, addAnswers, isTested, obstaclesOf } from "../../walks/progress/answers.ts";
import { FinderTotals } from "./finder-totals.ts";

export class WalkTotals {
  readonly sum = emptyReport();
  readonly finder = new FinderTotals();
  scope: WalkScope = { varied: {}, checked: [], warnings: [], temporal: [], dropping: [] };
  /** The failure of a walk that a worker was shrinking at the last report, to learn its cause. */
  shrinking: string | undefined;
  #lastNew: WalkCoverage["lastNew"] = null;

  /** The states that all walks have visited, including their initial states. */
  get stateCount(): number {
    return this.sum.steps + this.sum.walks;
  }

  /** The temporal properties on which the progress test has had a result. */
  get tested(): readonly string[] {
    return this.scope.temporal.filter((property) => isTested(this.sum.answers, property));
  }

  get unfinishedRuns(): UnfinishedRuns[] {
    return this.scope.temporal.flatMap((property) =>
      obstaclesOf(this.sum.answers, property).map((one) => ({ property, ...one })),
    );
  }

  add(report: WalkReport, seconds: number): void {
    const { sum } = this;
    sum.walks += report.walks;
    sum.steps += report.steps;
    sum.cutWalks += report.cutWalks;
    sum.skippedWalks += report.skippedWalks;
    this.shrinking = report.shrinking;
    sum.newValues += report.newValues;
    sum.newStates += report.newStates;
    sum.progressTests += report.progressTests;
    sum.fairSteps += report.fairSteps;
    addAnswers(sum.answers, report.answers);
    sum.cutTests.push(...report.cutTests);
    for (const [action, count] of report.taken) sum.taken.set(action, (sum.taken.get(action) ?? 0) + count);
    for (const goal of report.reached) sum.reached.add(goal);
    this.scope = report.scope ?? this.scope;
    if (report.newValues > 0) this.#lastNew = { walk: sum.walks, seconds };
  }

  /** Counts a stall whose confirmation has run out of time as a fair run without a result. */
  noteSlowStall(failure: string): void {
    for (const property of this.scope.temporal)
      if (stallName(property) === failure) addAnswer(this.sum.answers, property, "slow");
  }

  /** Returns the result of a sampled search, with the actions and goals that the walks have covered. */
  mergedInto(result: SearchResult): SearchResult {
    const { taken } = this.sum;
    const reached = new Set([...this.sum.reached, ...this.finder.reached]);
    const found = this.finder.taken;
    const actions = Object.entries(result.coverage.actions).map(([name, { enabled, generated }]) => {
      const names = [name, ...(this.scope.alternatives?.get(name) ?? [])];
      const count = names.reduce((sum, one) => sum + (taken.get(one) ?? (found.has(one) ? 1 : 0)), 0);
      return [name, { enabled: enabled + count, generated: generated + count }];
    });
    return {
      ...result,
      coverage: { actions: Object.fromEntries(actions) },
      properties: result.properties.map((one) =>
        reached.has(one.name) && one.verdict !== "violated" ? { ...one, verdict: "reached" } : one,
      ),
    };
  }

  /** Returns the assumptions of a search together with those of the walks, which have no audit. A trace needs neither. */
  assumptionsOf({ assumed = [], violations }: SearchResult): Pick<SearchResult, "assumed"> {
    const claims = this.scope.dropping.map((name) => `m.ignore(${name}) drops only messages without effect`);
    return claims.length === 0 || violations.length > 0 ? {} : { assumed: [...assumed, ...claims] };
  }

  /** Returns what the walks and a sampled search have covered together. */
  coverage(result: SearchResult): WalkCoverage {
    const { walks, steps, cutWalks, skippedWalks, newValues, progressTests, fairSteps } = this.sum;
    const { varied, fixed, givenSizes, checked, undivided = [] } = this.scope;
    const { properties } = this.mergedInto(result);
    const finder = this.finder.coverage;
    const goals = properties.filter(({ kind, verdict }) => kind === "reachable" && verdict === "undecided");
    return {
      walks,
      steps,
      cutWalks,
      ...(skippedWalks > 0 && { skippedWalks }),
      checked,
      ...(this.tested.length > 0 && {
        progress: { properties: this.tested, walks: progressTests, steps: fairSteps },
      }),
      ...(this.unfinishedRuns.length > 0 && { unfinishedRuns: this.unfinishedRuns }),
      values: newValues,
      lastNew: this.#lastNew,
      neverTaken: this.#neverTaken(result),
      ...(finder && { finder }),
      ...(undivided.length > 0 && { undivided }),
      neverReached: goals.map(({ name }) => name),
      ...(Object.keys(varied).length > 0 && { varied: this.finder.withTriedValues(varied) }),
      ...(fixed && { fixed }),
      ...(givenSizes && { givenSizes }),
    };
  }

  #neverTaken({ coverage, bounds }: SearchResult): string[] {
    const { walks } = this.sum;
    const taken = new Set([...this.sum.taken.keys(), ...this.finder.taken]);
    const { alternatives } = this.scope;
    // In TLA+, a step that leaves a constraint is disabled. A search counts it like any other, so only walks can tell.
    const isConstrained = bounds.some(({ kind, hit }) => kind === "constraint" && hit);
    const countsOnlyWalks = alternatives !== undefined && isConstrained && walks > 0;
    return Object.entries(coverage.actions).flatMap(([name, { generated }]) => {
      const inner = alternatives?.get(name) ?? [];
      const isTaken = (generated > 0 && !countsOnlyWalks) || [name, ...inner].some((one) => taken.has(one));
      return isTaken ? inner.filter((one) => !taken.has(one)) : name;
    });
  }
}
