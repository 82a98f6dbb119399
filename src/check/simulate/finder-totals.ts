/** Adds up the reports of the bug finder's tracks. */
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type {
  FinderCoverage,
  FinderMethod,
  UndelayedCoverage,
} from "../../search/methods/simulation-result.ts";
import type { WalkScope } from "../../walks/batch.ts";
import type { TrackReport } from "../../walks/finder/order.ts";

export class FinderTotals {
  /** Set while a failure of the finder is among the findings. */
  foundBy: FinderMethod | undefined;
  /** For each batch: the last report of each track. */
  readonly #batches: Map<number, TrackReport>[] = [];
  readonly #failingModels: ParameterAssignment[] = [];

  /** Returns the number of the earlier batches. */
  beginBatch(): number {
    this.#batches.push(new Map());
    return this.#batches.length - 1;
  }

  add(report: TrackReport): void {
    this.#batches.at(-1)!.set(report.track, report);
  }

  /** Drops the counts of a batch with a failure. They depend on how far the other workers had come. */
  dropBatch(failingTrack: number): void {
    const batch = this.#batches.at(-1)!;
    this.#failingModels.push(batch.get(failingTrack)!.parameters);
    batch.clear();
  }

  /** Adds the values of the tracks' models to those that the walks have tried. */
  withTriedValues(varied: WalkScope["varied"]): WalkScope["varied"] {
    const models = [...this.#reports.map(({ parameters }) => parameters), ...this.#failingModels];
    const merged = Object.entries(varied).map(([name, walked]) => {
      const others = models.map((parameters) => Number(parameters[name] ?? 0)).toSorted((a, b) => a - b);
      return [name, [...new Set([...walked, ...others])]];
    });
    return Object.fromEntries(merged);
  }

  get taken(): Set<string> {
    return new Set(this.#reports.flatMap(({ taken }) => taken));
  }

  get reached(): Set<string> {
    return new Set(this.#reports.flatMap(({ reached }) => reached));
  }

  /** Null if the finder has not run. */
  get coverage(): FinderCoverage | null {
    const reports = this.#reports;
    if (reports.length === 0 && this.foundBy === undefined) return null;
    // The searches of each batch begin again, so only those of the largest batch count.
    const [searches = []] = this.#batches
      .map((batch) => [...batch.values()])
      .toSorted((a, b) => sumOf(b, "states") - sumOf(a, "states"));
    return {
      walks: sumOf(reports, "walks"),
      steps: sumOf(reports, "steps"),
      states: sumOf(searches, "states"),
      undelayed: searches.flatMap(({ undelayed }) => undelayed ?? []).toSorted(bySize),
      ...(this.foundBy && { foundBy: this.foundBy }),
    };
  }

  get #reports(): TrackReport[] {
    return this.#batches.flatMap((batch) => [...batch.values()]);
  }
}

function sumOf(reports: readonly TrackReport[], field: "walks" | "steps" | "states"): number {
  return reports.reduce((sum, report) => sum + report[field], 0);
}

function bySize(one: UndelayedCoverage, other: UndelayedCoverage): number {
  return one.nodes - other.nodes;
}
