/** Collects on the main thread what the workers of a search have found. */

import { withCauses } from "../engine/step/ranking.ts";
import type { Violation } from "../engine/step/trace.ts";
import type { OuterChange } from "../sanitizer/outer-changes.ts";
import type { WalkerResults } from "../spec/model/ordered.ts";
import type { Halt } from "./attempt/outcome.ts";
import type { SearchOptions } from "./options.ts";
import type { WalkerReport } from "./ordered/walk-program.ts";
import type { Unjudged } from "./result.ts";
import type { SearchData } from "./result-data.ts";
import type { WorkerMessage } from "./worker-messages.ts";

/** The first spec error that one worker found. `place` orders the errors of all workers. */
interface PlacedRefusal {
  readonly place: number;
  readonly failure: Halt;
}

function byPlace(a: PlacedRefusal, b: PlacedRefusal): number {
  return a.place - b.place || (a.failure.message < b.failure.message ? -1 : 1);
}

/** A message that only adds to the result, and does not affect the course of the search. */
type Finding = Extract<WorkerMessage, { type: "found" | "outcomes" | "violation" | "causes" | "refusal" }>;

export class WorkerReports {
  #outcomes: SearchData | null = null;
  /** The module variables that the spec has changed. Each worker reports its own, so there may be duplicates. */
  readonly changes: OuterChange[] = [];
  /** Ordered by length, kind and name. */
  readonly violations: Violation[] = [];
  /** The names of the findings, which the workers report before the traces. */
  readonly #found = new Set<string>();
  readonly #refusals: PlacedRefusal[] = [];
  /** The workers of `dscheck tlc -simulate` that have ended their walks. */
  readonly walkers: WalkerReport[] = [];

  get walked(): WalkerResults[] {
    return this.walkers.toSorted((a, b) => a.worker - b.worker).map(({ walked }) => walked);
  }

  /** If the workers were terminated before they combined their walks, a violation of any one of them still counts. */
  get knownViolations(): readonly Violation[] {
    const lists = [this.violations, ...this.walkers.map(({ violations }) => violations)];
    return lists.find(({ length }) => length > 0) ?? [];
  }

  /** Null if the workers did not finish. */
  get outcomes(): SearchData | null {
    if (this.#outcomes === null) return null;
    const specWarnings = [...this.#outcomes.specWarnings, ...distinctChanges(this.changes)];
    return { ...this.#outcomes, specWarnings };
  }

  add(message: Finding): void {
    switch (message.type) {
      case "found":
        for (const name of message.names) this.#found.add(name);
        return;
      case "outcomes":
        this.#outcomes = message.outcomes;
        return;
      case "violation":
        this.violations[message.place] = message.violation;
        return;
      case "causes":
        this.violations[message.place] &&= withCauses(this.violations[message.place], message.causes);
        return;
      case "refusal":
        this.#refusals.push(message);
    }
  }

  /** Adds the findings that have no trace, because an interrupt, a limit or an error came first. */
  withUnconfirmed(result: Unjudged, { keepGoing }: SearchOptions): Unjudged {
    const { violations, failure } = result;
    if (violations.length > 0 && !keepGoing) return result;
    // The workers also record an action as failed if its driver dies. That is the search's error, and no finding.
    const unconfirmed = [...this.#found].filter(
      (name) =>
        name !== failure?.action && violations.every((one) => (one.failureName ?? one.property) !== name),
    );
    return unconfirmed.length === 0 ? result : { ...result, unconfirmed };
  }

  /** Returns the first spec error in a fixed order. All workers saw the same levels, so every run picks the same error. */
  firstRefusal(): Halt | null {
    return this.#refusals.sort(byPlace)[0]?.failure ?? null;
  }

  /** Sets `isCutShort` on each violation whose causes the workers have not reported yet. */
  cutShort(): void {
    for (const [at, violation] of this.violations.entries())
      if (violation !== undefined && mayHaveCauses(violation))
        this.violations[at] = { ...violation, isCutShort: true };
  }
}

function mayHaveCauses({ kind, causes, ending }: Violation): boolean {
  return causes === undefined && ending === undefined && kind !== "deadlock";
}

/** Removes duplicates from the changes of several threads, and sorts them by location. */
function distinctChanges(all: readonly OuterChange[]): OuterChange[] {
  const byPlace = new Map(all.map((one) => [`${one.location.line}:${one.location.column}`, one]));
  return [...byPlace.values()].sort(
    ({ location: a }, { location: b }) => a.line - b.line || a.column - b.column,
  );
}
