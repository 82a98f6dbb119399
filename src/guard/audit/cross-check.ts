/**
 * A second opinion on the result of a search: stored states of all depths are renamed at random and taken a few steps
 * further by the spec's own functions. Nothing is remembered, and ignored messages stay in the network. Each state on
 * the way must be stored, and each violation there must have been reported. A small state space is also searched as a
 * whole from its initial states; then no other states may be stored.
 *
 * It shares with the search what it has to look up: the numbers of parts, representatives, and the table of states;
 * also the code that calls the spec's functions (engine/evaluation/evaluate-spec.ts). It shares no remembered runs and answers,
 * effects, groups or decision trees, skips nothing, and uses its own copy of the spec's module. States are chosen by
 * content, and their number does not depend on time, so each run of a search gives the same second opinion.
 */
import type { Engine } from "../../engine/engine.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { swapsOf } from "../../engine/symmetry/renamings.ts";
import { ContentHashes } from "../../search/bfs/content-hashes.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Parts, type PropertyInstance, Stepper, type Successor } from "../../walk/stepper.ts";
import { isOfFaults } from "./ignored-looks.ts";

/**
 * Number of calls of the spec's functions, about: CALLS, and one more for each STATES_PER_CALL stored states. It
 * decides how many states are tested, because the calls take most of the time.
 */
const CALLS = 3_000;
const STATES_PER_CALL = 15;

/** Stored states that are looked at, at most: so many, and one more for so many that are stored. */
const CHOSEN = 300;
const STORED_PER_CHOSEN = 50_000;

/** One property in so many is asked of a chosen state, at random: what the actions do there is tested on more states by it. */
const PROPERTIES_PER_ASKED = 4;

/**
 * To choose by content, all states of a level are hashed. Of levels wider than this, one in LEVELS_PER_HASHED is; in the
 * others each chosen state is a successor of one that was chosen in the level before.
 */
const HASHED_WIDTH_MAX = 20_000;
const LEVELS_PER_HASHED = 6;

const RENAMINGS_COUNTED = 6;

const VALUE_BYTES_MAX = 2 ** 20;

/** Steps that are made from each chosen state. */
const STEPS_MAX = 2;

/** Where the search and the spec's functions disagree. */
export interface Disagreement {
  /** Gives both answers: that of the spec's functions, and that of the search. */
  readonly what: string;
  /** The state, as text and as the ids of its parts. */
  readonly state: string;
  readonly ids: Int32Array;
}

export interface Looked {
  readonly states: number;
  readonly disagreement: Disagreement | null;
}

export class CrossCheck {
  readonly #engine: Engine;
  readonly #stepper: Stepper;
  /** Values of parts, decoded for the copy of the model, and the bytes of their encodings. */
  readonly #values = new Map<number | string, unknown>();
  #valueBytes = 0;
  readonly #deadlock: boolean;
  /** Whether all states are stored, and not only those of the first levels. */
  readonly #isComplete: boolean;
  readonly #mustEnd: () => boolean;
  readonly #failed: ReadonlySet<string>;
  /** Properties that the search has asked to its end: selected, and neither violated nor reached. */
  readonly #open: ReadonlySet<string>;
  #random = 0;
  #asksAll = false;
  /** Number of stored states that were tested. */
  #states = 0;

  /**
   * `copy`: the model from its own copy of the spec's module, so that it does not share what functions remember outside
   * the state.
   */
  constructor(
    engine: Engine,
    copy: Model,
    {
      deadlock,
      isComplete,
      mustEnd,
    }: { readonly deadlock: boolean; readonly isComplete: boolean; readonly mustEnd: () => boolean },
  ) {
    this.#engine = engine;
    this.#stepper = new Stepper(copy, { isPlain: true });
    this.#deadlock = deadlock;
    this.#isComplete = isComplete;
    this.#mustEnd = mustEnd;
    this.#failed = new Set(engine.findings.violations().map(({ kind, name }) => `${kind} ${name}`));
    this.#open = new Set(
      engine.checks.all
        .filter(
          ({ kind, property }) =>
            property !== null && kind !== "premise" && (kind !== "reachable" || property.expected),
        )
        .filter((check) => engine.findings.seenAt(check) === null)
        .map(({ name }) => name),
    );
  }

  /**
   * Stops at the first disagreement. It also stops, without one, if memory has no room for more values: the search
   * itself has ended well by then.
   */
  look(): Looked {
    try {
      const disagreement = this.#look();
      return { states: this.#states, disagreement };
    } catch (error) {
      if (!(error instanceof CapacityError)) throw error;
    }
    return { states: this.#states, disagreement: null };
  }

  #look(): Disagreement | null {
    const { levels, control } = this.#engine.memory;
    const levelCount = control[CONTROL.levelCount];
    const widths = Array.from({ length: levelCount }, (_, depth) => levels[2 * depth + 1]);
    const distinct = widths.reduce((sum, width) => sum + width, 0);
    const calls = CALLS + distinct / STATES_PER_CALL;
    const chosenMax = CHOSEN + distinct / STORED_PER_CHOSEN;
    const share = shareOf(widths, Math.min(chosenMax, calls / (STEPS_MAX * this.#callsPerState)));
    if (this.#isComplete && distinct <= this.#wholeMax) {
      const whole = this.#searchWhole(distinct);
      if (whole !== "given up") return whole;
    }
    const { table } = this.#engine.space;
    const hashes = new ContentHashes(this.#engine);
    const ids = new Int32Array(this.#engine.model.slotCount);
    let following: number[] = [];
    for (let depth = 0; depth < levelCount; depth++) {
      const stepsMax = this.#isComplete ? STEPS_MAX : Math.min(STEPS_MAX, levelCount - 1 - depth);
      if (stepsMax === 0) break;
      const width = widths[depth];
      const end = depth + 1 < levelCount ? levels[2 * (depth + 1)] : table.roots.idCount;
      const isHashed = width <= HASHED_WIDTH_MAX || depth % LEVELS_PER_HASHED === 0 || following.length === 0;
      const chosen = isHashed
        ? hashes.below((share / Math.max(share, width)) * 2 ** 32, levels[2 * depth], end)
        : new Set(following);
      following = [];
      for (const state of chosen) {
        if (this.#mustEnd()) return null;
        this.#states++;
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

  /** Number of calls of the spec's functions for one state. */
  get #callsPerState(): number {
    const asked = this.#engine.checks.all.reduce((sum, { instances }) => sum + instances.length, 0);
    return this.#stepper.instances.length + asked / PROPERTIES_PER_ASKED;
  }

  /** Number of states up to which all are searched. */
  get #wholeMax(): number {
    return CALLS / this.#callsPerState;
  }

  /**
   * Whether the stored states are too many under some renamings, so that a search of all is not begun. That says nothing
   * unless the initial states are symmetric: else a renamed state need not be reachable.
   */
  #hasTooManyRenamed(initial: readonly Int32Array[]): boolean {
    const { parts, space, model } = this.#engine;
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
    const countMax = this.#wholeMax;
    for (let state = 0; state < table.roots.idCount && seen.size <= countMax; state++) {
      if (!table.has(state)) continue;
      table.load(state, ids);
      for (const renaming of renamings) seen.add(canonicalizer.permute(ids, renaming).join());
    }
    return seen.size > countMax;
  }

  readonly #isAsked = ({ name }: PropertyDefinition): boolean =>
    this.#open.has(name) && (this.#asksAll || this.#below(PROPERTIES_PER_ASKED) === 0);

  #below(count: number): number {
    this.#random = avalanche(this.#random + 0x9e3779b1);
    return (this.#random >>> 0) % count;
  }

  /** Makes some steps from a stored state under other names. Returns the stored states one step away, or a disagreement. */
  #walk(stored: Int32Array, stepsMax: number): number[] | Disagreement {
    const { parts, space } = this.#engine;
    const renaming = parts.names.permutationOf(this.#below(parts.names.order));
    let ids = space.canonicalizer.permute(stored, renaming);
    let successors: number[] = [];
    for (let step = 0; step < stepsMax; step++) {
      this.#makeRoom();
      const from = this.#valuesOf(ids);
      const seen = this.#expand(from, ids);
      if ("what" in seen) return seen;
      const inside = seen.filter(({ isInside }) => isInside);
      if (inside.length === 0) break;
      if (step === 0) successors = inside.map(({ state }) => state);
      const next = inside[this.#below(inside.length)];
      const broken = this.#brokenBy(next, from, ids);
      if (broken !== null) return broken;
      ids = next.ids;
    }
    return successors;
  }

  /** Returns a disagreement if a step breaks a step property and that was not reported. */
  #brokenBy(next: Reached, from: Parts, ids: Int32Array): Disagreement | null {
    if (!this.#stepper.model.properties.some(({ kind }) => kind === "step")) return null;
    const reached = { ...next.successor, parts: this.#stored(next.ids) };
    const failed = this.#stepper.violatedSteps(this.#stored(ids), reached, this.#isAsked);
    const wrong = this.#unreported(failed, "step");
    if (wrong === null) return null;
    return {
      what: `${wrong} fails in the step ${next.successor.text}, ${UNREPORTED}`,
      ...this.#at(from, ids),
    };
  }

  /**
   * Returns all successors of a state. Returns a disagreement if one of them is not stored, or if the state has a
   * violation, error, goal or deadlock that was not reported.
   */
  #expand(from: Parts, ids: Int32Array): Reached[] | Disagreement {
    const stepper = this.#stepper;
    const settled = this.#stored(ids);
    const failed = this.#unreported(stepper.violatedInvariants(settled, this.#isAsked), "invariant");
    if (failed !== null) return { what: `${failed} fails in a state, ${UNREPORTED}`, ...this.#at(from, ids) };
    const goal = stepper
      .reachedIn(settled, this.#isAsked)
      .find(({ property }) => !this.#failed.has(`property-error ${property.name}`));
    if (goal !== undefined)
      return {
        what: `${goal.property.name} is reached, and the search says that it is not`,
        ...this.#at(from, ids),
      };
    const { successors, errors, cut } = stepper.expand(from);
    const error = errors.find(({ action }) => !this.#failed.has(`action-error ${action}`));
    if (error !== undefined) return { what: `${error.text} throws, ${UNREPORTED}`, ...this.#at(from, ids) };
    if (
      this.#deadlock &&
      successors.length === 0 &&
      errors.length === 0 &&
      !cut &&
      !this.#failed.has("deadlock deadlock") &&
      !stepper.isFinal(settled)
    )
      return { what: `a state is a deadlock, ${UNREPORTED}`, ...this.#at(from, ids) };
    const reached: Reached[] = [];
    for (const successor of this.#withFaultsOf(settled, from, successors)) {
      const next = this.#idsOf(successor.parts, from, ids);
      const isInside = this.#isInside(next);
      const state = isInside ? this.#find(next) : -1;
      if (isInside && state < 0)
        return {
          what: `${successor.text} leads to a state that the search does not know`,
          ...this.#at(from, ids),
        };
      reached.push({ successor, ids: next, isInside, state });
    }
    return reached;
  }

  /** An ignored message enables no standard fault, such as a loss: these are taken from the state without ignored messages. */
  #withFaultsOf(settled: Parts, from: Parts, successors: readonly Successor[]): readonly Successor[] {
    const isFault = ({ instance }: Successor): boolean => isOfFaults(instance);
    if (!successors.some(isFault) || settled.every((part, at) => part === from[at])) return successors;
    return [
      ...successors.filter((one) => !isFault(one)),
      ...this.#stepper.expand(settled).successors.filter(isFault),
    ];
  }

  #at(from: Parts, ids: Int32Array): Pick<Disagreement, "state" | "ids"> {
    return { state: JSON.stringify(this.#stepper.stateOf(from)), ids };
  }

  #unreported(failed: readonly PropertyInstance[], kind: "invariant" | "step"): string | null {
    const one = failed.find(
      ({ property, error }) =>
        !this.#failed.has(`${error === null ? kind : "property-error"} ${property.name}`),
    );
    return one === undefined ? null : one.property.name + one.instance;
  }

  /** Searches all states from the initial ones. Gives up if they are many under all names and with ignored messages. */
  #searchWhole(distinct: number): Disagreement | "given up" | null {
    // The steps of m.startAfter are named as in a trace, which has no ignored messages.
    const { model } = this.#stepper;
    const starting = new Stepper(model, { isPlain: true, keepsIgnored: model.givenSteps.length === 0 });
    const begun = starting.initialStates().map((from) => this.#idsOf(from, [], null));
    if (this.#hasTooManyRenamed(begun)) return "given up";
    this.#asksAll = true;
    const left = begun.filter((ids) => this.#isInside(ids));
    const seen = new Set(left.map((ids) => ids.join()));
    const stored = new Set(left.map((ids) => this.#find(ids)));
    for (const ids of left) {
      if (seen.size > this.#wholeMax) {
        this.#asksAll = false;
        return "given up";
      }
      if (this.#mustEnd()) return null;
      this.#makeRoom();
      const from = this.#valuesOf(ids);
      const reached = this.#expand(from, ids);
      if ("what" in reached) return reached;
      for (const next of reached) {
        const broken = next.isInside ? this.#brokenBy(next, from, ids) : null;
        if (broken !== null) return broken;
        const key = next.ids.join();
        if (!next.isInside || seen.has(key)) continue;
        seen.add(key);
        stored.add(next.state);
        left.push(next.ids);
      }
    }
    this.#states = stored.size;
    if (stored.size === distinct) return null;
    const [first] = begun as [Int32Array];
    const what = `${stored.size} states can be reached, and the search says ${distinct}`;
    return { what, ...this.#at(this.#valuesOf(first), first) };
  }

  // --- values and ids --------------------------------------------------------------------------------

  /** Returns the values of parts for the copy of the model, which has its own id objects. */
  #valuesOf(ids: Int32Array): Parts {
    return Array.from({ length: this.#stepper.model.slotCount }, (_, at) => this.#valueAt(ids, at));
  }

  #valueAt(ids: Int32Array, slot: number): unknown {
    const { parts, values } = this.#engine;
    const kind = parts.kindAt[slot];
    const key = values.isSplitAt(slot) ? `${kind} ${ids.join()}` : ids[slot] * ids.length + kind;
    if (!this.#values.has(key)) {
      const bytes = values.bytesAt(ids, slot);
      this.#valueBytes += bytes.length;
      this.#values.set(key, this.#stepper.codec.decode(bytes));
    }
    return this.#values.get(key);
  }

  /** Forgets decoded values if they are many. Equal parts of a state and its successors are to be one object. */
  #makeRoom(): void {
    if (this.#valueBytes < VALUE_BYTES_MAX) return;
    this.#values.clear();
    this.#valueBytes = 0;
  }

  /** Returns the ids of parts. A part that the step did not change keeps its id. */
  #idsOf(after: Parts, before: Parts, known: Int32Array | null): Int32Array {
    const { model, parts, values } = this.#engine;
    const ids = known?.slice() ?? new Int32Array(model.slotCount);
    after.forEach((value, at) => {
      if (known !== null && value === before[at]) return;
      // Buckets and keys are found by the id objects of the search's own model.
      values.put(ids, at, values.isSplitAt(at) ? parts.codec.decode(parts.codec.encode(value)) : value);
    });
    return ids;
  }

  /** Returns the state without ignored messages, as the search stores it. Properties are evaluated in it. */
  #stored(ids: Int32Array): Parts {
    const settled = ids.slice();
    this.#engine.ignored.settle(settled);
    return this.#valuesOf(settled);
  }

  #isInside(ids: Int32Array): boolean {
    return this.#stepper.model.constraints.length === 0 || this.#stepper.isInside(this.#stored(ids));
  }

  /** Returns the stored state that represents this one, or -1. */
  #find(ids: Int32Array): number {
    const { ignored, space, memory } = this.#engine;
    const settled = ids.slice();
    ignored.settle(settled);
    return space.table.find(space.canonicalizer.representative(settled, memory.arena));
  }
}

const UNREPORTED = "and the search did not report it";

interface Reached {
  readonly successor: Successor;
  readonly ids: Int32Array;
  readonly isInside: boolean;
  readonly state: number;
}

/** Returns how many states of each level to test, so that there are about `statesMax` in all. */
function shareOf(widths: readonly number[], statesMax: number): number {
  const taken = (share: number): number => widths.reduce((sum, width) => sum + Math.min(share, width), 0);
  // Where levels are many, only some of them are tested.
  let share = Math.min(1, statesMax / widths.length);
  while (taken(2 * share) <= statesMax && taken(2 * share) > taken(share)) share *= 2;
  return taken(share) === taken(Number.POSITIVE_INFINITY) ? Number.MAX_SAFE_INTEGER : share;
}
