/**
 * Cross-checks the result of a search. Stored states of all depths are renamed at random, and the spec's functions take
 * a few steps from them, without memoization and with ignored messages in the network. Each state on the path must be
 * stored, and each violation must have been reported. A small state space is searched in full, and the counts must
 * match.
 *
 * The cross-check shares only four things with the search: value ids, symmetry representatives, the state table and the
 * code that calls the spec's functions (engine/evaluation/evaluate-spec.ts). It shares no caches, skips nothing, and
 * uses its own copy of the spec's module. It is deterministic, because it chooses states by content and has no time
 * limit. Workers divide it by levels, and together test the same states and steps as one worker does.
 */

import { ContentHashes } from "../../engine/content-hashes.ts";
import type { Engine } from "../../engine/engine.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { swapsOf } from "../../engine/symmetry/renamings.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Disagreement, StateCheck } from "./cross-check-state.ts";
import type { CopyValues } from "./cross-check-values.ts";

/** The cross-check makes about CALLS evaluations, plus one per STATES_PER_CALL stored states. */
const CALLS = 3_000;
const STATES_PER_CALL = 15;

/** At most CHOSEN states are tested, plus one per STORED_PER_CHOSEN stored states. */
const CHOSEN = 300;
const STORED_PER_CHOSEN = 50_000;

/** In each state, one in this many properties is evaluated, chosen at random. That leaves time to test more states. */
const PROPERTIES_PER_ASKED = 4;

/**
 * Sampling a level means hashing all its states. A level with more than HASHED_WIDTH_MAX states is "wide". To save
 * time, only one wide level in LEVELS_PER_HASHED is hashed. The others use successors of the previous level's sample.
 */
const HASHED_WIDTH_MAX = 20_000;
const LEVELS_PER_HASHED = 6;

const RENAMINGS_COUNTED = 6;

/** The number of steps taken from each chosen state. */
const STEPS_MAX = 2;

export interface Looked {
  readonly states: number;
  readonly disagreement: Disagreement | null;
  /** The last task that this worker claimed, which is that of its disagreement. */
  readonly task: number;
}

/** The levels from `first` up to, but not including, `end`. Their sample does not depend on other levels. */
interface LevelRange {
  readonly first: number;
  readonly end: number;
}

interface CrossCheckOptions {
  readonly deadlock: boolean;
  /** Whether all states are stored, and not only those of the first levels. */
  readonly isComplete: boolean;
  readonly mustEnd: () => boolean;
  /** Returns the number of the next task, counting from 0 over all workers. */
  readonly claim: () => number;
}

/**
 * Runs tasks of the cross-check up to the first disagreement. If memory runs out, it just stops and the verdict stands.
 * `copy` is the model from a second copy of the spec's module, so it shares no module variables with the search.
 */
export function crossCheck(engine: Engine, copy: Model, options: CrossCheckOptions): Looked {
  const check = new CrossCheck(engine, copy, options);
  try {
    const disagreement = check.look();
    return { states: check.states, task: check.task, disagreement };
  } catch (error) {
    if (!(error instanceof CapacityError)) throw error;
    return { states: check.states, task: check.task, disagreement: null };
  }
}

/** Chooses the states, steps and properties to test. */
class CrossCheck {
  /** The number of stored states that have been tested. */
  states = 0;
  task = 0;
  readonly #engine: Engine;
  readonly #copy: Model;
  readonly #options: CrossCheckOptions;
  readonly #check: StateCheck;
  readonly #values: CopyValues;
  #hashes: ContentHashes | null = null;
  readonly #open: ReadonlySet<string>;
  readonly #callsPerState: number;
  /** The cross-check repeats the whole search if there are at most this many states. */
  readonly #wholeMax: number;
  #random = 0;
  #asksAll = false;

  constructor(engine: Engine, copy: Model, options: CrossCheckOptions) {
    this.#engine = engine;
    this.#copy = copy;
    this.#options = options;
    this.#check = new StateCheck(engine, copy, {
      deadlock: options.deadlock,
      isAsked: (property) => this.#isAsked(property),
    });
    this.#values = this.#check.values;
    this.#open = openProperties(engine);
    const propertyCount = engine.checks.all.reduce((sum, { instances }) => sum + instances.length, 0);
    this.#callsPerState = this.#check.instanceCount + propertyCount / PROPERTIES_PER_ASKED;
    this.#wholeMax = CALLS / this.#callsPerState;
  }

  look(): Disagreement | null {
    const { levels, control } = this.#engine.memory;
    const levelCount = control[CONTROL.levelCount];
    const widths = Array.from({ length: levelCount }, (_, depth) => levels[2 * depth + 1]);
    const distinct = widths.reduce((sum, width) => sum + width, 0);
    const calls = CALLS + distinct / STATES_PER_CALL;
    const chosenMax = CHOSEN + distinct / STORED_PER_CHOSEN;
    const share = shareOf(widths, Math.min(chosenMax, calls / (STEPS_MAX * this.#callsPerState)));
    if (!this.#options.isComplete || distinct > this.#wholeMax)
      return this.#claiming(independentRanges(widths), (range) => this.#sample(range, widths, share));
    return this.#claiming([{ first: 0, end: levelCount }], (all) => {
      const whole = this.#searchWhole(distinct);
      return whole === "given up" ? this.#sample(all, widths, share) : whole;
    });
  }

  /** Tests the ranges that no other worker claims, up to the first disagreement. */
  #claiming(
    ranges: readonly LevelRange[],
    test: (range: LevelRange) => Disagreement | null,
  ): Disagreement | null {
    const { claim, mustEnd } = this.#options;
    for (this.task = claim(); this.task < ranges.length && !mustEnd(); this.task = claim()) {
      const disagreement = test(ranges[this.task]);
      if (disagreement !== null) return disagreement;
    }
    return null;
  }

  /** Tests about `share` states of each level of a range. `widths` has the number of states in each level. */
  #sample(range: LevelRange, widths: readonly number[], share: number): Disagreement | null {
    const { model, space, memory } = this.#engine;
    const { table } = space;
    const { levels } = memory;
    const levelCount = widths.length;
    this.#hashes ??= new ContentHashes(this.#engine);
    const hashes = this.#hashes;
    const ids = new Int32Array(model.slotCount);
    let following: number[] = [];
    for (let depth = range.first; depth < range.end; depth++) {
      const stepsMax = this.#options.isComplete ? STEPS_MAX : Math.min(STEPS_MAX, levelCount - 1 - depth);
      if (stepsMax === 0) break;
      const width = widths[depth];
      const end = depth + 1 < levelCount ? levels[2 * (depth + 1)] : table.roots.idCount;
      const isHashed = isAlwaysHashed(width, depth) || following.length === 0;
      const chosen = isHashed
        ? hashes.below((share / Math.max(share, width)) * 2 ** 32, levels[2 * depth], end)
        : new Set(following);
      following = [];
      for (const state of chosen) {
        if (this.#options.mustEnd()) return null;
        this.states++;
        table.load(state, ids);
        this.#random = hashes.of(state);
        const successors = this.#walk(ids, stepsMax);
        if ("what" in successors) return successors;
        const deeper = successors.filter((next) => next >= end);
        if (deeper.length > 0) following.push(deeper[this.#below(deeper.length)]);
      }
    }
    return null;
  }

  /** Takes random steps from a renamed stored state. Returns the stored successors of that state, or a disagreement. */
  #walk(stored: Int32Array, stepsMax: number): number[] | Disagreement {
    const { parts, space } = this.#engine;
    const renaming = parts.names.permutationOf(this.#below(parts.names.order));
    let ids = space.canonicalizer.permute(stored, renaming);
    let successors: number[] = [];
    for (let step = 0; step < stepsMax; step++) {
      this.#values.makeRoom();
      const from = this.#values.valuesOf(ids);
      const seen = this.#check.expand(from, ids);
      if ("what" in seen) return seen;
      // A skipped step may lead to the last level of an incomplete search, whose successors are not stored.
      const inside = seen.filter((next) => next.isInside && (this.#options.isComplete || !next.mayBeSkipped));
      if (inside.length === 0) break;
      if (step === 0) successors = inside.map(({ state }) => state);
      const next = inside[this.#below(inside.length)];
      const broken = this.#check.violatedBy(next, from, ids);
      if (broken !== null) return broken;
      ids = next.ids;
    }
    return successors;
  }

  /** Repeats the whole search, without symmetry and keeping ignored messages. Gives up if it has too many states. */
  #searchWhole(distinct: number): Disagreement | "given up" | null {
    // The steps of m.startAfter are written as in a trace, so they must be replayed without ignored messages.
    const starting = new Stepper(this.#copy, {
      isPlain: true,
      keepsIgnored: this.#copy.givenSteps.length === 0,
    });
    const begun = starting.initialStates().map((from) => this.#values.idsOf(from, [], null));
    if (this.#hasTooManyRenamed(begun)) return "given up";
    this.#asksAll = true;
    const left = begun.filter((ids) => this.#check.meetsConstraints(ids));
    const seen = new Set(left.map((ids) => ids.join()));
    const stored = new Set(left.map((ids) => this.#values.find(ids)));
    for (const ids of left) {
      if (seen.size > this.#wholeMax) {
        this.#asksAll = false;
        return "given up";
      }
      if (this.#options.mustEnd()) return null;
      this.#values.makeRoom();
      const from = this.#values.valuesOf(ids);
      const reached = this.#check.expand(from, ids);
      if ("what" in reached) return reached;
      for (const next of reached) {
        const broken = next.isInside ? this.#check.violatedBy(next, from, ids) : null;
        if (broken !== null) return broken;
        const key = next.ids.join();
        if (!next.isInside || seen.has(key)) continue;
        seen.add(key);
        stored.add(next.state);
        left.push(next.ids);
      }
    }
    this.states = stored.size;
    if (stored.size === distinct) return null;
    const [first] = begun as [Int32Array];
    const what = `${stored.size} states are reachable, but the search counted ${distinct}`;
    return this.#check.disagreementIn(what, this.#values.valuesOf(first), first);
  }

  /**
   * Returns whether a search without symmetry would have too many states, estimated by renaming the stored states.
   * Returns false if the initial states are not symmetric, because a renamed state may then be unreachable.
   */
  #hasTooManyRenamed(initial: readonly Int32Array[]): boolean {
    const { space, parts, model } = this.#engine;
    const { canonicalizer, table } = space;
    const begun = new Set(initial.map((ids) => ids.join()));
    const renamings = Array.from({ length: Math.min(parts.names.order, RENAMINGS_COUNTED) }, (_, rank) =>
      parts.names.permutationOf(rank),
    );
    const isSymmetric = swapsOf(model, parts.names, true).every((swap) =>
      initial.every((ids) => begun.has(canonicalizer.permute(ids, swap).join())),
    );
    if (!isSymmetric) return false;
    const ids = new Int32Array(model.slotCount);
    const seen = new Set<string>();
    for (let state = 0; state < table.roots.idCount && seen.size <= this.#wholeMax; state++) {
      if (!table.has(state)) continue;
      table.load(state, ids);
      for (const renaming of renamings) seen.add(canonicalizer.permute(ids, renaming).join());
    }
    return seen.size > this.#wholeMax;
  }

  #isAsked({ name }: PropertyDefinition): boolean {
    return this.#open.has(name) && (this.#asksAll || this.#below(PROPERTIES_PER_ASKED) === 0);
  }

  #below(count: number): number {
    this.#random = avalanche(this.#random + 0x9e3779b1);
    return (this.#random >>> 0) % count;
  }
}

function isAlwaysHashed(width: number, depth: number): boolean {
  return width <= HASHED_WIDTH_MAX || depth % LEVELS_PER_HASHED === 0;
}

function independentRanges(widths: readonly number[]): LevelRange[] {
  const firsts = [...widths.keys()].filter((depth) => isAlwaysHashed(widths[depth], depth));
  return firsts.map((first, at) => ({ first, end: firsts[at + 1] ?? widths.length }));
}

/** Returns the selected properties that were never violated or reached, so the search checked them in every state. */
function openProperties({ checks, findings }: Engine): Set<string> {
  return new Set(
    checks.all
      .filter(
        ({ kind, property }) =>
          property !== null && kind !== "premise" && (kind !== "reachable" || property.expected),
      )
      .filter((check) => findings.seenAt(check) === null)
      .map(({ name }) => name),
  );
}

/** Returns how many states of each level to test, so that the total is about `statesMax`. */
function shareOf(widths: readonly number[], statesMax: number): number {
  const taken = (share: number): number => widths.reduce((sum, width) => sum + Math.min(share, width), 0);
  // If there are more levels than `statesMax`, the share is below 1, so only some levels are tested.
  let share = Math.min(1, statesMax / widths.length);
  while (taken(2 * share) <= statesMax && taken(2 * share) > taken(share)) share *= 2;
  return taken(share) === taken(Number.POSITIVE_INFINITY) ? Number.MAX_SAFE_INTEGER : share;
}
