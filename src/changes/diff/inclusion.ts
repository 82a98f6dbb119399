/**
 * Decides trace inclusion: whether transition system B can take every finite sequence of observed steps that A can.
 * Infinite repetition and branching are not compared. Termination is compared only if the observer turns the end of a
 * behaviour into a step (behaviours.ts).
 *
 * The search is breadth-first over pairs (a, S): a state a of A, and the set S of all states that B can be in after the
 * same observations. It stops if state `a` has an observed step that no state in S can take. That step ends a shortest
 * sequence that A has and B lacks. Hidden steps have length 0, so they stay within a level. The sets are built
 * on demand. This subset construction can be exponential in the size of B, hence `pairsMax`.
 *
 * A pair (a, S) is skipped if a pair (a, T) was already explored, where T is a subset of S. B can do no more from T
 * than from S. So every difference that is reachable from (a, S) is reachable from (a, T), in at most as many steps
 * (antichains: De Wulf, Doyen, Henzinger, Raskin, CAV 2006).
 *
 * A limit may have left states unexpanded, and an unexpanded state might take any step. So the search does not continue
 * from a pair (a, S) if a or a member of S is unexpanded. A difference that is found is then still real, but may not be
 * a shortest one. If none is found, the result is "undecided".
 */
import { BEFORE, HIDDEN, type TransitionSystem } from "./behaviours.ts";

export interface InclusionCounterexample {
  /** The labels of the observed steps. B can take all of them except the last. */
  readonly word: readonly number[];
  /** The step indexes of a shortest path in A with the labels `word`. The first step leads to an initial state. */
  readonly path: readonly number[];
  /** The labels that B could take instead of the last label of `word`, in ascending order. */
  readonly instead: readonly number[];
  /** False if unexpanded states might hide a shorter difference. */
  readonly isShortest: boolean;
}

export interface Inclusion {
  /** The number of pairs (a state of A, a set of states of B) that were explored. */
  readonly pairs: number;
  readonly difference: InclusionCounterexample | null;
  /** The limit that left the question open; null if a difference was found or inclusion holds. */
  readonly undecided: "pairs" | "states" | null;
}

/** The number of pairs between two yields. */
const PAIRS_AT_ONCE = 4096;

/** Decides whether `b` has every behaviour of `a`. Their labels must be numbered alike. Yields so callers can abort. */
export function* inclusionInParts(
  a: TransitionSystem,
  b: TransitionSystem,
  pairsMax: number,
): Generator<void, Inclusion, void> {
  const sets = new StateSets(b, pairsMax * MEMBERS_PER_PAIR);
  const take = antichains(sets);
  let isPartial = false;
  let pairs = 0;
  let level: Pair[] = [];
  const enter = (into: Pair[], pair: Pair): void => {
    if (sets.isOpen(pair.set)) isPartial = true;
    else into.push(pair);
  };
  enter(level, { state: BEFORE, set: sets.initial(), before: null, label: HIDDEN });
  while (level.length > 0) {
    const next: Pair[] = [];
    // A difference found at this level is known to be shortest only if no earlier level had an unexpanded state.
    const isShortest = !isPartial;
    // The loop also visits the pairs that hidden steps add to this level.
    for (const pair of level) {
      const { state, set } = pair;
      if (!take(state, set)) continue;
      if (state >= a.expandedCount) {
        isPartial = true;
        continue;
      }
      if (pairs === pairsMax || sets.isFull) return { pairs, difference: null, undecided: "pairs" };
      pairs++;
      if (pairs % PAIRS_AT_ONCE === 0) yield;
      for (let step = a.firstStep[state]; step < a.firstStep[state + 1]; step++) {
        const label = a.label[step];
        const target = a.target[step];
        if (label === HIDDEN) {
          level.push({ state: target, set, before: pair, label });
          continue;
        }
        const after = sets.after(set, label);
        if (after === EMPTY) {
          const word = [...labelsTo(pair), label];
          const instead = sets.labelsOf(set);
          const difference = { word, path: shortestPath(a, word), instead, isShortest };
          return { pairs, difference, undecided: null };
        }
        enter(next, { state: target, set: after, before: pair, label });
      }
    }
    level = next;
  }
  return { pairs, difference: null, undecided: isPartial ? "states" : null };
}

/** Limits memory: all sets of B's states together may have at most `pairsMax` times this many members. */
const MEMBERS_PER_PAIR = 10;

const EMPTY = -1;

/** A state of A and a set of B's states, with the previous pair and the label of the step from that pair. */
interface Pair {
  readonly state: number;
  readonly set: number;
  readonly before: Pair | null;
  readonly label: number;
}

/** Returns the labels of the observed steps on the path to a pair. */
function labelsTo(pair: Pair): number[] {
  const labels: number[] = [];
  for (let at: Pair | null = pair; at !== null; at = at.before)
    if (at.label !== HIDDEN) labels.push(at.label);
  return labels.reverse();
}

/** A new set is compared with at most this many earlier sets, so that the test costs less than it saves. */
const LOOKED_AT_MAX = 16;

/**
 * Returns a function that records a pair, to skip redundant pairs (see the file header). That function returns false if
 * `state` was already paired with `set`, or recently with a subset of `set`.
 */
function antichains(sets: StateSets): (state: number, set: number) => boolean {
  /** For each state: all sets that it was paired with, and those among them that were explored. */
  const byState = new Map<number, { readonly seen: Set<number>; readonly least: number[] }>();
  return (state, set) => {
    const { seen, least } = byState.getOrInsertComputed(state, () => ({
      seen: new Set<number>(),
      least: [],
    }));
    if (seen.has(set)) return false;
    seen.add(set);
    const from = Math.max(0, least.length - LOOKED_AT_MAX);
    for (let at = from; at < least.length; at++) if (sets.isWithin(least[at], set)) return false;
    least.push(set);
    return true;
  };
}

/** Interns sets of states of one system as numbers. Each set is closed under hidden steps. */
class StateSets {
  readonly #system: TransitionSystem;
  readonly #membersMax: number;
  /** The sorted members of each set. */
  readonly #members: Int32Array[] = [];
  readonly #isOpen: boolean[] = [];
  readonly #byHash = new Map<number, number[]>();
  /** For each set, the target states of each label. Computed on demand. */
  readonly #targets: (Map<number, number[]> | undefined)[] = [];
  readonly #after: Map<number, number>[] = [];
  /** Visited marks for `#closed`: a state is visited if its mark equals `#stamp`. */
  readonly #mark: Int32Array;
  #stamp = 0;
  #memberCount = 0;

  constructor(system: TransitionSystem, membersMax: number) {
    this.#system = system;
    this.#membersMax = membersMax;
    this.#mark = new Int32Array(system.stateCount);
  }

  get isFull(): boolean {
    return this.#memberCount > this.#membersMax;
  }

  initial(): number {
    return this.#closed([BEFORE]);
  }

  /** Whether the set contains an unexpanded state. */
  isOpen(set: number): boolean {
    return this.#isOpen[set];
  }

  /** Returns the set that an observed step leads to, or EMPTY if no member can take the step. */
  after(set: number, label: number): number {
    return this.#after[set].getOrInsertComputed(label, () => {
      const targets = this.#targetsOf(set).get(label);
      return targets === undefined ? EMPTY : this.#closed(targets);
    });
  }

  /** Returns the labels of the observed steps that some member can take, in ascending order. */
  labelsOf(set: number): number[] {
    return [...this.#targetsOf(set).keys()].sort((x, y) => x - y);
  }

  /** Whether `inner` is a subset of `outer`. */
  isWithin(inner: number, outer: number): boolean {
    const [few, many] = [this.#members[inner], this.#members[outer]];
    if (few.length > many.length) return false;
    let at = 0;
    for (const member of few) {
      while (at < many.length && many[at] < member) at++;
      if (many[at] !== member) return false;
    }
    return true;
  }

  #targetsOf(set: number): Map<number, number[]> {
    let targets = this.#targets[set];
    if (targets !== undefined) return targets;
    targets = new Map();
    const { firstStep, label, target } = this.#system;
    for (const state of this.#members[set])
      for (let step = firstStep[state]; step < firstStep[state + 1]; step++)
        if (label[step] !== HIDDEN) targets.getOrInsert(label[step], []).push(target[step]);
    this.#targets[set] = targets;
    return targets;
  }

  #closed(states: readonly number[]): number {
    const { firstStep, label, target } = this.#system;
    const stamp = ++this.#stamp;
    const members: number[] = [];
    const reach = (state: number): void => {
      if (this.#mark[state] === stamp) return;
      this.#mark[state] = stamp;
      members.push(state);
    };
    states.forEach(reach);
    for (let at = 0; at < members.length; at++) {
      const state = members[at];
      for (let step = firstStep[state]; step < firstStep[state + 1]; step++)
        if (label[step] === HIDDEN) reach(target[step]);
    }
    return this.#intern(Int32Array.from(members).sort());
  }

  #intern(members: Int32Array): number {
    let hash = members.length;
    for (const member of members) hash = Math.imul(hash ^ member, 0x01000193);
    for (const set of this.#byHash.get(hash) ?? []) {
      const known = this.#members[set];
      if (known.length === members.length && known.every((member, at) => member === members[at])) return set;
    }
    const set = this.#members.length;
    this.#members.push(members);
    this.#isOpen.push(members[members.length - 1] >= this.#system.expandedCount);
    this.#after.push(new Map());
    this.#byHash.getOrInsert(hash, []).push(set);
    this.#memberCount += members.length;
    return set;
  }
}

/** Returns a shortest path of step indexes whose observed labels are `word`. Such a path must exist. */
function shortestPath({ firstStep, label, target }: TransitionSystem, word: readonly number[]): number[] {
  // A node encodes a state and the number of labels of `word` that were matched so far.
  const width = word.length + 1;
  const start = BEFORE * width;
  const cameBy = new Map<number, { readonly step: number; readonly from: number }>();
  const queue = [start];
  for (const node of queue) {
    const seen = node % width;
    const state = (node - seen) / width;
    if (seen === word.length) {
      const path: number[] = [];
      for (let at = node; at !== start; at = cameBy.get(at)!.from) path.push(cameBy.get(at)!.step);
      return path.reverse();
    }
    for (let step = firstStep[state]; step < firstStep[state + 1]; step++) {
      const isSeen = label[step] === word[seen];
      if (!isSeen && label[step] !== HIDDEN) continue;
      const to = target[step] * width + seen + (isSeen ? 1 : 0);
      if (to === start || cameBy.has(to)) continue;
      cameBy.set(to, { step, from: node });
      queue.push(to);
    }
  }
  throw new Error("bug in dscheck: cannot build the trace for a difference that diff found");
}
