/** A search with few delays, as a track of the bug finder. */
import type { UndelayedCoverage } from "../../search/methods/simulation-result.ts";
import { type DelayRules, DelaySearch } from "../delays/delay-search.ts";
import type { Reproduced } from "../lowering/along-path.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Variant } from "../variants.ts";
import type { TrackReport } from "./order.ts";
import { clusterSizeOf } from "./shares.ts";
import type { Track } from "./track.ts";

/** The search ends when the parts fill this share of their table. The rest is room for the shrinker. */
const FILL_MAX = 0.45;

export interface DelayLimits {
  readonly depthMax: number;
  readonly bytesMax: number;
}

export class DelayTrack implements Track {
  readonly #variant: Variant;
  readonly #system: ModelSystem;
  readonly #search: DelaySearch;
  readonly #bytesMax: number;
  #expandedCount = 0;

  /** Other tracks may use the same system. They then share its memoized evaluations. */
  constructor(variant: Variant, system: ModelSystem, rules: DelayRules, { depthMax, bytesMax }: DelayLimits) {
    this.#variant = variant;
    this.#system = system;
    this.#search = new DelaySearch(system, rules, depthMax);
    this.#bytesMax = bytesMax;
  }

  get work(): number {
    return this.#search.stepping.stepCount + this.#expandedCount;
  }

  get hasEnded(): boolean {
    return (
      this.#search.hasEnded ||
      this.#search.bytes > this.#bytesMax ||
      this.#system.engine.parts.fill > FILL_MAX
    );
  }

  advance(): Reproduced | null {
    this.#expandedCount++;
    const path = this.#search.advance();
    return path && { variant: this.#variant, system: this.#system, path };
  }

  report(): Omit<TrackReport, "track"> {
    const { stepping, stateCount } = this.#search;
    const taken = this.#variant.model.actions.filter(({ ordinal }) => stepping.takenCounts[ordinal] > 0);
    const undelayed = this.#undelayed();
    return {
      method: "delays",
      walks: 0,
      steps: 0,
      states: stateCount,
      ...(undelayed && { undelayed }),
      taken: taken.map(({ name }) => name),
      reached: [...this.#system.reached],
    };
  }

  #undelayed(): UndelayedCoverage | null {
    const { eventsCovered, eventKinds, hasEnded } = this.#search;
    const { model } = this.#variant;
    if (eventsCovered < 1) return null;
    return {
      nodes: clusterSizeOf(this.#variant),
      events: model.actions.filter(({ ordinal }) => eventKinds.has(ordinal)).map(({ name }) => name),
      ...(hasEnded ? { endedWith: this.#variant.parameters } : { eachUpTo: eventsCovered }),
    };
  }
}
