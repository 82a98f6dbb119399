/**
 * Cross-checks the result of a search. Stored states of all depths are renamed at random, and the spec's functions take
 * a few steps from them, without memoization and with ignored messages in the network. Each state on the path must be
 * stored, and each violation must have been reported. A small state space is searched in full, and the counts must
 * match.
 *
 * The cross-check shares only four things with the search: value ids, symmetry representatives, the state table and the
 * code that calls the spec's functions (engine/evaluation/evaluate-spec.ts). It shares no caches, skips nothing, and
 * uses its own copy of the spec's module. It is deterministic, because it chooses states by content and has no time
 * limit.
 */

import { ContentHashes } from "../../engine/content-hashes.ts";
import type { Engine } from "../../engine/engine.ts";
import { isOfFaults } from "../../engine/ignore/ignore-off.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { swapsOf } from "../../engine/symmetry/renamings.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { show } from "../../spec/values/show.ts";
import { type Parts, type PropertyInstance, Stepper, type Successor } from "../../walk/stepper.ts";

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

const VALUE_BYTES_MAX = 2 ** 20;

/** The number of steps taken from each chosen state. */
const STEPS_MAX = 2;

/** A state in which the search and the spec's functions disagree. */
export interface Disagreement {
  /** A sentence with both answers: that of the spec's functions, and that of the search. */
  readonly what: string;
  /** The state, as text and as the ids of its parts. */
  readonly state: string;
  readonly ids: Int32Array;
}

export interface Looked {
  readonly states: number;
  readonly disagreement: Disagreement | null;
}

interface CrossCheckOptions {
  readonly deadlock: boolean;
  /** Whether all states are stored, and not only those of the first levels. */
  readonly isComplete: boolean;
  readonly mustEnd: () => boolean;
}

/**
 * Runs the cross-check up to the first disagreement. If memory runs out, it just stops and the verdict stands.
 * `copy` is the model from a second copy of the spec's module, so it shares no module variables with the search.
 */
export function crossCheck(engine: Engine, copy: Model, options: CrossCheckOptions): Looked {
  const { deadlock, isComplete, mustEnd } = options;
  const { model, parts, values, space, memory, checks, findings, ignored } = engine;
  const stepper = new Stepper(copy, { isPlain: true });
  const reported = new Set(findings.violations().map(({ kind, name }) => `${kind} ${name}`));
  /** The selected properties that were never violated or reached, so the search checked them in every state. */
  const open = new Set(
    checks.all
      .filter(
        ({ kind, property }) =>
          property !== null && kind !== "premise" && (kind !== "reachable" || property.expected),
      )
      .filter((check) => findings.seenAt(check) === null)
      .map(({ name }) => name),
  );
  const propertyCount = checks.all.reduce((sum, { instances }) => sum + instances.length, 0);
  const callsPerState = stepper.instances.length + propertyCount / PROPERTIES_PER_ASKED;
  /** The cross-check repeats the whole search if there are at most this many states. */
  const wholeMax = CALLS / callsPerState;
  /** Caches the values decoded for the copy of the model. `valueBytes` is the total size of their encodings. */
  const decoded = new Map<number | string, unknown>();
  let valueBytes = 0;
  let random = 0;
  let asksAll = false;
  let states = 0;
  try {
    const disagreement = look();
    return { states, disagreement };
  } catch (error) {
    if (!(error instanceof CapacityError)) throw error;
    return { states, disagreement: null };
  }

  function look(): Disagreement | null {
    const { levels, control } = memory;
    const levelCount = control[CONTROL.levelCount];
    const widths = Array.from({ length: levelCount }, (_, depth) => levels[2 * depth + 1]);
    const distinct = widths.reduce((sum, width) => sum + width, 0);
    const calls = CALLS + distinct / STATES_PER_CALL;
    const chosenMax = CHOSEN + distinct / STORED_PER_CHOSEN;
    const share = shareOf(widths, Math.min(chosenMax, calls / (STEPS_MAX * callsPerState)));
    if (isComplete && distinct <= wholeMax) {
      const whole = searchWhole(distinct);
      if (whole !== "given up") return whole;
    }
    const { table } = space;
    const hashes = new ContentHashes(engine);
    const ids = new Int32Array(model.slotCount);
    let following: number[] = [];
    for (let depth = 0; depth < levelCount; depth++) {
      const stepsMax = isComplete ? STEPS_MAX : Math.min(STEPS_MAX, levelCount - 1 - depth);
      if (stepsMax === 0) break;
      const width = widths[depth];
      const end = depth + 1 < levelCount ? levels[2 * (depth + 1)] : table.roots.idCount;
      const isHashed = width <= HASHED_WIDTH_MAX || depth % LEVELS_PER_HASHED === 0 || following.length === 0;
      const chosen = isHashed
        ? hashes.below((share / Math.max(share, width)) * 2 ** 32, levels[2 * depth], end)
        : new Set(following);
      following = [];
      for (const state of chosen) {
        if (mustEnd()) return null;
        states++;
        table.load(state, ids);
        random = hashes.of(state);
        const successors = walk(ids, stepsMax);
        if ("what" in successors) return successors;
        const deeper = successors.filter((next) => next >= end);
        if (deeper.length > 0) following.push(deeper[below(deeper.length)]);
      }
    }
    return null;
  }

  /**
   * Returns whether a search without symmetry would have too many states, estimated by renaming the stored states.
   * Returns false if the initial states are not symmetric, because a renamed state may then be unreachable.
   */
  function hasTooManyRenamed(initial: readonly Int32Array[]): boolean {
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
    for (let state = 0; state < table.roots.idCount && seen.size <= wholeMax; state++) {
      if (!table.has(state)) continue;
      table.load(state, ids);
      for (const renaming of renamings) seen.add(canonicalizer.permute(ids, renaming).join());
    }
    return seen.size > wholeMax;
  }

  function isAsked({ name }: PropertyDefinition): boolean {
    return open.has(name) && (asksAll || below(PROPERTIES_PER_ASKED) === 0);
  }

  function below(count: number): number {
    random = avalanche(random + 0x9e3779b1);
    return (random >>> 0) % count;
  }

  /** Takes random steps from a renamed stored state. Returns the stored successors of that state, or a disagreement. */
  function walk(stored: Int32Array, stepsMax: number): number[] | Disagreement {
    const renaming = parts.names.permutationOf(below(parts.names.order));
    let ids = space.canonicalizer.permute(stored, renaming);
    let successors: number[] = [];
    for (let step = 0; step < stepsMax; step++) {
      makeRoom();
      const from = valuesOf(ids);
      const seen = expand(from, ids);
      if ("what" in seen) return seen;
      const inside = seen.filter(({ isInside }) => isInside);
      if (inside.length === 0) break;
      if (step === 0) successors = inside.map(({ state }) => state);
      const next = inside[below(inside.length)];
      const broken = violatedBy(next, from, ids);
      if (broken !== null) return broken;
      ids = next.ids;
    }
    return successors;
  }

  /** Returns a disagreement if a step violates a step property that the search did not report. */
  function violatedBy(next: Reached, from: Parts, ids: Int32Array): Disagreement | null {
    if (!copy.properties.some(({ kind }) => kind === "step")) return null;
    const reached = { ...next.successor, parts: asStored(next.ids) };
    const failed = stepper.violatedSteps(asStored(ids), reached, isAsked);
    const wrong = unreported(failed, "step");
    if (wrong === null) return null;
    return disagreementIn(`the step ${next.successor.text} violates ${wrong}, ${UNREPORTED}`, from, ids);
  }

  /** Returns all successors, or a disagreement: an unstored successor, or a finding that the search did not report. */
  function expand(from: Parts, ids: Int32Array): Reached[] | Disagreement {
    const settled = asStored(ids);
    const failed = unreported(stepper.violatedInvariants(settled, isAsked), "invariant");
    if (failed !== null) return disagreementIn(`a state violates ${failed}, ${UNREPORTED}`, from, ids);
    const goal = stepper
      .reachedIn(settled, isAsked)
      .find(({ property }) => !reported.has(`property-error ${property.name}`));
    if (goal !== undefined)
      return disagreementIn(
        `${goal.property.name} is reached, but the search reported it as not reached`,
        from,
        ids,
      );
    const { successors, errors, cut } = stepper.expand(from);
    const error = errors.find(({ action }) => !reported.has(`action-error ${action}`));
    if (error !== undefined) return disagreementIn(`${error.text} throws, ${UNREPORTED}`, from, ids);
    if (
      deadlock &&
      successors.length === 0 &&
      errors.length === 0 &&
      !cut &&
      !reported.has("deadlock deadlock") &&
      !stepper.isFinal(settled)
    )
      return disagreementIn(`a state is a deadlock, ${UNREPORTED}`, from, ids);
    const reached: Reached[] = [];
    for (const successor of withFaultsOf(settled, from, successors)) {
      const next = idsOf(successor.parts, from, ids);
      const isInside = meetsConstraints(next);
      const state = isInside ? find(next) : -1;
      if (isInside && state < 0)
        return disagreementIn(`${successor.text} leads to a state that the search did not find`, from, ids);
      reached.push({ successor, ids: next, isInside, state });
    }
    return reached;
  }

  /**
   * Replaces the steps of standard faults in `successors` by those from `settled`, which is `from` without its ignored
   * messages. The search has removed these messages, so it never takes a fault step such as losing one of them.
   */
  function withFaultsOf(settled: Parts, from: Parts, successors: readonly Successor[]): readonly Successor[] {
    const isFault = ({ instance }: Successor): boolean => isOfFaults(instance.action);
    if (!successors.some(isFault) || settled.every((part, at) => part === from[at])) return successors;
    return [
      ...successors.filter((one) => !isFault(one)),
      ...stepper.expand(settled).successors.filter(isFault),
    ];
  }

  function disagreementIn(what: string, from: Parts, ids: Int32Array): Disagreement {
    return { what, state: show(stepper.stateOf(from)), ids };
  }

  function unreported(failed: readonly PropertyInstance[], kind: "invariant" | "step"): string | null {
    const one = failed.find(
      ({ property, error }) => !reported.has(`${error === null ? kind : "property-error"} ${property.name}`),
    );
    return one === undefined ? null : one.property.name + one.instance;
  }

  /** Repeats the whole search, without symmetry and keeping ignored messages. Gives up if it has too many states. */
  function searchWhole(distinct: number): Disagreement | "given up" | null {
    // The steps of m.startAfter are written as in a trace, so they must be replayed without ignored messages.
    const starting = new Stepper(copy, { isPlain: true, keepsIgnored: copy.givenSteps.length === 0 });
    const begun = starting.initialStates().map((from) => idsOf(from, [], null));
    if (hasTooManyRenamed(begun)) return "given up";
    asksAll = true;
    const left = begun.filter((ids) => meetsConstraints(ids));
    const seen = new Set(left.map((ids) => ids.join()));
    const stored = new Set(left.map((ids) => find(ids)));
    for (const ids of left) {
      if (seen.size > wholeMax) {
        asksAll = false;
        return "given up";
      }
      if (mustEnd()) return null;
      makeRoom();
      const from = valuesOf(ids);
      const reached = expand(from, ids);
      if ("what" in reached) return reached;
      for (const next of reached) {
        const broken = next.isInside ? violatedBy(next, from, ids) : null;
        if (broken !== null) return broken;
        const key = next.ids.join();
        if (!next.isInside || seen.has(key)) continue;
        seen.add(key);
        stored.add(next.state);
        left.push(next.ids);
      }
    }
    states = stored.size;
    if (stored.size === distinct) return null;
    const [first] = begun as [Int32Array];
    const what = `${stored.size} states are reachable, but the search counted ${distinct}`;
    return disagreementIn(what, valuesOf(first), first);
  }

  /** Decodes a state into values for the copy of the model, which has its own objects for scalarset members. */
  function valuesOf(ids: Int32Array): Parts {
    return Array.from({ length: copy.slotCount }, (_, at) => valueAt(ids, at));
  }

  function valueAt(ids: Int32Array, slot: number): unknown {
    const kind = parts.kindAt[slot];
    const key = values.isSplitAt(slot) ? `${slot} ${ids.join()}` : ids[slot] * ids.length + kind;
    if (!decoded.has(key)) {
      const bytes = values.bytesAt(ids, slot);
      valueBytes += bytes.length;
      decoded.set(key, stepper.codec.decode(bytes));
    }
    return decoded.get(key);
  }

  /** Empties `decoded` if it is large. Call it only between states, so that unchanged values keep their identity. */
  function makeRoom(): void {
    if (valueBytes < VALUE_BYTES_MAX) return;
    decoded.clear();
    valueBytes = 0;
  }

  /** Converts the values `after` to part ids. A value that is the same as in `before` takes its id from `known`. */
  function idsOf(after: Parts, before: Parts, known: Int32Array | null): Int32Array {
    const ids = known?.slice() ?? new Int32Array(model.slotCount);
    after.forEach((value, at) => {
      if (known !== null && value === before[at]) return;
      // A split variable is looked up by the search model's own id objects, so convert the value to that model.
      values.put(ids, at, values.isSplitAt(at) ? parts.codec.decode(parts.codec.encode(value)) : value);
    });
    return ids;
  }

  /** Returns the state without ignored messages, as the search stores it. Properties are evaluated in it. */
  function asStored(ids: Int32Array): Parts {
    return valuesOf(withoutIgnored(ids));
  }

  function withoutIgnored(ids: Int32Array): Int32Array {
    const settled = ids.slice();
    ignored.settle(settled);
    return settled;
  }

  function meetsConstraints(ids: Int32Array): boolean {
    return copy.constraints.length === 0 || stepper.isInside(asStored(ids));
  }

  /** Returns the stored state that represents this one, or -1. */
  function find(ids: Int32Array): number {
    return space.table.find(space.canonicalizer.representative(withoutIgnored(ids), memory.arena));
  }
}

const UNREPORTED = "but the search did not report it";

interface Reached {
  readonly successor: Successor;
  readonly ids: Int32Array;
  readonly isInside: boolean;
  readonly state: number;
}

/** Returns how many states of each level to test, so that the total is about `statesMax`. */
function shareOf(widths: readonly number[], statesMax: number): number {
  const taken = (share: number): number => widths.reduce((sum, width) => sum + Math.min(share, width), 0);
  // If there are more levels than `statesMax`, the share is below 1, so only some levels are tested.
  let share = Math.min(1, statesMax / widths.length);
  while (taken(2 * share) <= statesMax && taken(2 * share) > taken(share)) share *= 2;
  return taken(share) === taken(Number.POSITIVE_INFINITY) ? Number.MAX_SAFE_INTEGER : share;
}
