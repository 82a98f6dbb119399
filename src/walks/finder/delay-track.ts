/** A search with few delays, as a track of the bug finder. */

import type { SizedModel } from "../../search/bounds/declare.ts";
import type { UndelayedCoverage } from "../../search/methods/simulation-result.ts";
import type { Model } from "../../spec/model/model.ts";
import { type DelayRules, DelaySearch } from "../delays/delay-search.ts";
import type { Reproduced } from "../lowering/along-path.ts";
import type { ModelSystem } from "../model-system.ts";
import type { TrackReport } from "./order.ts";
import type { Track } from "./track.ts";

/** The search ends when the parts fill this share of their table. The rest is room for the shrinker. */
const FILL_MAX = 0.45;

export interface DelayLimits {
  readonly depthMax: number;
  readonly bytesMax: number;
}

export class DelayTrack implements Track {
  readonly #sized: SizedModel;
  readonly #system: ModelSystem;
  readonly #search: DelaySearch;
  readonly #bytesMax: number;
  #expandedCount = 0;

  /** Other tracks may use the same system. They then share its memoized evaluations. */
  constructor(
    sized: SizedModel,
    system: ModelSystem,
    rules: DelayRules,
    { depthMax, bytesMax }: DelayLimits,
  ) {
    this.#sized = sized;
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
    return path && { sized: this.#sized, system: this.#system, path };
  }

  report(): Omit<TrackReport, "track"> {
    const { stepping, stateCount } = this.#search;
    const taken = this.#sized.model.actions.filter(({ ordinal }) => stepping.takenCounts[ordinal] > 0);
    const undelayed = this.#undelayed();
    return {
      method: "delays",
      parameters: this.#sized.parameters,
      walks: 0,
      steps: 0,
      states: stateCount,
      ...(undelayed && { undelayed }),
      taken: taken.map(({ name }) => name),
      reached: [...this.#system.reached],
    };
  }

  #undelayed(): UndelayedCoverage | null {
    const { eventsCovered, coveredCounts, hasEnded } = this.#search;
    const { model, parameters } = this.#sized;
    if (eventsCovered < 1) return null;
    const events = model.actions.filter(({ ordinal }) => coveredCounts.has(ordinal));
    return {
      nodes: receiverCountOf(model),
      idSets: Object.fromEntries(model.idSets.map(({ name, size }) => [name, size])),
      parameters,
      events: events.map(({ name }) => name),
      stepsUpTo: Object.fromEntries(events.map(({ name, ordinal }) => [name, coveredCounts.get(ordinal)!])),
      ...(hasEnded ? { endedWith: parameters } : { eachUpTo: eventsCovered }),
    };
  }
}

function receiverCountOf({ variables }: Model): number {
  return Math.max(0, ...variables.map(({ network, owners }) => (network === null ? 0 : owners.at(-1)!.size)));
}
