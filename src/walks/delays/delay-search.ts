/**
 * A search with few delays. Most bugs of consensus protocols need several terms, but hardly any reordering of messages.
 *
 * The search finds the size that a bug needs by itself: it runs on a model with generous limits, and expands the cheapest
 * runs first (cost.ts). Every step is a real step and is checked. The search skips most runs, so it never says that a property holds.
 * It looks for no deadlock, because its own rules stop runs.
 */
import { equalWords, withRoomFor } from "../../engine/parts/words.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { WalkStep, WalkTrace } from "../system.ts";
import { COSTS, costOfEvents, eventsAfter, peakOf, raiseCounts } from "./cost.ts";
import { ExactStates } from "./exact-states.ts";
import { Links } from "./links.ts";
import { type Deviations, Macrosteps, type PendingDeliveries } from "./macrosteps.ts";
import { NewValues } from "./new-values.ts";
import { SeenStates } from "./seen-states.ts";
import { StateIdentity } from "./state-identity.ts";
import { type QueuedState, StateQueue } from "./state-queue.ts";
import { StepFailed, Stepping, type UnresolvedStep } from "./stepping.ts";

export interface DelayRules extends Deviations {
  /**
   * Set if the search must miss none of its runs, so that a report can claim them. It must have no deviations, and completes
   * one size after the other, instead of preferring short runs. It uses no fingerprint, and no symmetry: a broadcast reaches
   * the nodes in the order of their ids, so symmetric states have different runs.
   */
  readonly isExact?: true;
  /** Set if the search prefers states with new values; see new-values.ts. */
  readonly prefersNewValues?: true;
  /** The budgets that the search does not spend. It then comes further with the other kinds of event. */
  readonly unspent?: readonly string[];
}

/** The parent of an initial state. Its choice is its index among the initial states. */
const NO_PARENT = -1;

/** The state of a search that is discarded when it begins again. */
class Progress {
  readonly seen: SeenStates | ExactStates;
  /** By cost. */
  readonly queues: StateQueue[] = [];
  /** The lowest cost that a queued state may have. */
  cost = 0;
  /** By the number of events of the most frequent kind: the queued states. */
  readonly queuedByPeak: number[] = [];
  /** By the ordinal of an action: the most events of that action in the run to a stored state. */
  readonly eventsMax = new Map<number, number>();
  /** Two words for each stored state: the number of its parent, and its place among that parent's successors. */
  origins: Int32Array = new Int32Array(1024);
  storedCount = 0;

  constructor({ isExact }: DelayRules) {
    this.seen = isExact ? new ExactStates() : new SeenStates();
  }
}

export class DelaySearch {
  readonly stepping: Stepping;
  readonly #system: ModelSystem;
  readonly #rules: DelayRules;
  readonly #depthMax: number;
  readonly #links: Links;
  #newValues: NewValues | null = null;
  #identity!: StateIdentity;
  #macrosteps!: Macrosteps;
  #progress!: Progress;
  #networksReadCount = 0;

  /** No run has more than `depthMax` steps. */
  constructor(system: ModelSystem, rules: DelayRules, depthMax: number) {
    this.stepping = new Stepping(system, rules.isExact === true, rules.unspent);
    this.#system = system;
    this.#rules = rules;
    this.#depthMax = depthMax;
    this.#links = new Links(system);
    this.#begin();
  }

  get stateCount(): number {
    return this.#progress.seen.count;
  }

  get hasEnded(): boolean {
    return this.#progress.cost === this.#progress.queues.length;
  }

  /**
   * An exact search has followed all its runs that have at most this many events of each kind. The result is
   * Infinity if it has ended, and -1 if there is no such number.
   */
  get eventsCovered(): number {
    if (!this.#rules.isExact || this.stepping.isTruncated) return -1;
    // A check that reads a network could tell two states apart which the search has treated as one.
    if (this.#system.networksReadByChecks.some((network) => !this.stepping.networksRead.has(network)))
      return -1;
    return this.hasEnded
      ? Number.POSITIVE_INFINITY
      : this.#progress.queuedByPeak.findIndex((count) => count > 0) - 1;
  }

  /** By the ordinal of an action: its events in the covered runs. A budget or a guard may allow fewer than `eventsCovered`. */
  get coveredCounts(): Map<number, number> {
    const { eventsCovered } = this;
    return new Map(
      [...this.#progress.eventsMax].map(([kind, most]) => [kind, Math.min(most, eventsCovered)]),
    );
  }

  get bytes(): number {
    const { queues, seen, origins } = this.#progress;
    return queues.reduce((sum, { bytes }) => sum + bytes, seen.bytes + origins.byteLength);
  }

  /** Expands one state. The search must not have ended. Returns a path that ends with a failure, or null. */
  advance(): WalkTrace<Ids> | null {
    const progress = this.#progress;
    const queued = progress.queues[progress.cost].shift(this.stepping.stateAt(0));
    progress.queuedByPeak[peakOf(queued.events)]--;
    try {
      this.#expand(queued);
    } catch (error) {
      if (!(error instanceof StepFailed)) throw error;
      this.stepping.isTruncated = true;
      return this.#pathTo(queued.number, error);
    }
    while (!this.hasEnded && progress.queues[progress.cost].isEmpty) progress.cost++;
    if (this.stepping.networksRead.size > this.#networksReadCount) this.#begin();
    return null;
  }

  #expand(parent: QueuedState): void {
    const { stepping } = this;
    const costs = this.#rules.isExact ? COSTS.bySize : COSTS.byLength;
    let choice = 0;
    stepping.begin(this.#depthMax - parent.depth);
    this.#macrosteps.expand(parent, (depth, { cutCount, refused }, isLate) => {
      const events = eventsAfter(parent.events, stepping, depth, isLate);
      const ofEvents = costOfEvents(events, parent.events.length, costs);
      const ofValues = this.#newValues?.costOf(stepping.stateAt(depth)) ?? 0;
      const added = costs.transition + cutCount - parent.cutCount + ofEvents + ofValues;
      const number = this.#progress.storedCount;
      const child = { number, depth: parent.depth + depth, events, cutCount, refused };
      this.#store(stepping.stateAt(depth), child, this.#progress.cost + added, parent.number, choice++);
    });
  }

  /** The search begins again when an action reads a further network, because that network then makes states differ. */
  #begin(): void {
    const { stepping } = this;
    const rules = this.#rules;
    const identity = new StateIdentity(this.#system, this.#links, stepping.networksRead);
    this.#identity = identity;
    this.#newValues = rules.prefersNewValues ? new NewValues(this.#system) : null;
    this.#networksReadCount = stepping.networksRead.size;
    this.#macrosteps = new Macrosteps(stepping, this.#links, rules, (link) => identity.isCompared(link));
    this.#progress = new Progress(rules);
    for (const [index, start] of this.#system.starts.entries()) {
      const queued = { ...this.#pendingAt(start), number: this.#progress.storedCount, depth: 0, events: [] };
      // The messages of an initial state have no order of sending, and the search delivers only one copy of each.
      stepping.isTruncated ||= queued.refused.length > 0;
      if (this.#system.startFailures[index] === null) this.#store(start, queued, 0, NO_PARENT, index);
    }
  }

  /** An initial state may have messages in flight. */
  #pendingAt(start: Ids): PendingDeliveries {
    return { cutCount: 0, refused: this.#links.envelopesIn(start) };
  }

  #store(state: Ids, queued: QueuedState, cost: number, parent: number, choice: number): void {
    const progress = this.#progress;
    if (!this.#addToSeen(state, queued, cost)) return;
    const number = progress.storedCount++;
    progress.origins = withRoomFor(progress.origins, 2 * number + 1);
    progress.origins[2 * number] = parent;
    progress.origins[2 * number + 1] = choice;
    while (progress.queues.length <= cost) progress.queues.push(new StateQueue());
    progress.queues[cost].push(state, queued);
    const peak = peakOf(queued.events);
    progress.queuedByPeak[peak] = (progress.queuedByPeak[peak] ?? 0) + 1;
    if (this.#rules.isExact) raiseCounts(progress.eventsMax, queued.events);
  }

  /** Returns whether the state must be expanded. In an exact search, runs with different events end in different states. */
  #addToSeen(state: Ids, { refused, events }: QueuedState, cost: number): boolean {
    const { seen } = this.#progress;
    if (seen instanceof ExactStates) return seen.add(this.#identity.keyOf(state, refused, events));
    const { low, high } = this.#identity.of(state, refused);
    return seen.add(low, high, cost);
  }

  /** No state is kept after its expansion. So this repeats the expansions from an initial state on. */
  #pathTo(number: number, failed: StepFailed): WalkTrace<Ids> {
    const { stepping } = this;
    const { origins } = this.#progress;
    const choices: number[] = [];
    for (let at = number; at !== NO_PARENT; at = origins[2 * at]) choices.unshift(origins[2 * at + 1]);
    const start = choices.shift()!;
    const taken: UnresolvedStep[] = [];
    let state = this.#system.starts[start];
    let pending = this.#pendingAt(state);
    for (const choice of choices) {
      let index = 0;
      stepping.stateAt(0).set(state);
      stepping.begin(this.#depthMax - taken.length);
      this.#macrosteps.expand(pending, (depth, next) => {
        if (index++ !== choice) return;
        taken.push(...stepping.stepsTo(depth));
        [state, pending] = [stepping.stateAt(depth).slice(), next];
      });
    }
    return { start, steps: this.#realSteps(start, [...taken, ...failed.steps]), failure: failed.failure };
  }

  /** Leaves out the stuttering steps, such as a send of a message that is still in flight. */
  #realSteps(start: number, taken: readonly UnresolvedStep[]): WalkStep<Ids>[] {
    const system = this.#system;
    const steps: WalkStep<Ids>[] = [];
    for (const { instance, message, to } of taken) {
      const from = steps.at(-1)?.to ?? system.starts[start];
      const choice = system.choicesOf(from, instance).find((one) => one.message === message)!;
      const step = system
        .steps(from, choice)
        .find((one) => (to === null ? one.threw : !one.threw && equalWords(one.to, 0, to, to.length)));
      if (step !== undefined) steps.push(step);
    }
    return steps;
  }
}
