/**
 * Caches the values of one definition or quantifier across states, under the inputs that it reads. Each thread has its
 * own caches.
 *
 * A look-up reads the same inputs as an evaluation would, in the same order. So neither the engine's tracking of reads
 * nor an argument with a side effect can observe the cache. A result is not stored if it is lazy, or if its evaluation
 * read the order of symmetric values or had a miss (values/misses.ts), because a look-up would not report those.
 *
 * A cache pauses when it costs more work than it saves, each time for longer.
 */
import { noteOrderRead, takeOrderRead } from "../../spec/values/order-reads.ts";
import { type Frame, Thunk } from "../compile/frame.ts";
import { NoValue } from "../errors.ts";
import type { Variable } from "../terms/term.ts";
import { Lazy, type LazyValue } from "../values/lazy.ts";
import { missesSoFar } from "../values/misses.ts";
import { isTolerant } from "../values/order.ts";
import type { TlaValue } from "../values/value.ts";
import { addWork } from "../values/work.ts";
import { keyOf } from "./keys.ts";
import { type Argument, Recording, read } from "./recording.ts";
import { ResultTree } from "./tree.ts";

/** All caches of a spec are emptied when they hold this many words together, which is 64 MiB. */
const WORDS_MAX = 2 ** 23;
/** Limits nested look-ups, which would otherwise shorten the deepest possible recursion. */
const DEPTH_MAX = 4;
/** Each argument takes one bit of a tree's number. */
export const ARGUMENTS_MAX = 29;

/** Pauses are counted in calls. */
const FIRST_PAUSE = 200;
const PAUSE_GROWTH = 8;
const PAUSE_MAX = 2 ** 29;

/** Costs and credits are in the units of values/work.ts. */
const LOOK_UP_COST = 2;
const RECORDING_COST = 20;
const RECORDED_INPUT_COST = 3;
const STORED_WORDS_PER_COST = 32;
const FIRST_CREDIT = 2000;
const CREDIT_MAX = 200_000;

/** The state that the caches of one spec share. */
export class Caches {
  readonly variables: readonly Variable[];
  /** The number of look-ups in progress. */
  depth = 0;
  #words = 0;
  readonly #filled = new Set<Map<number, ResultTree>>();

  constructor(variables: readonly Variable[]) {
    this.variables = variables;
  }

  noteGrowth(trees: Map<number, ResultTree>, words: number): void {
    this.#filled.add(trees);
    this.#words += words;
    if (this.#words < WORDS_MAX) return;
    for (const one of this.#filled) one.clear();
    this.#words = 0;
  }
}

/** Compiled code that begins by decrementing `pause`, and calls `get` if the result is negative. */
interface CachedCode {
  run(frame: Frame, ...args: Argument[]): unknown;
}

export class ExpressionCache {
  pause = FIRST_PAUSE;
  #lastPause = FIRST_PAUSE;
  /** The work that the cache may still waste before it pauses. */
  #credit = FIRST_CREDIT;
  /** By `treeNumber`. */
  readonly #trees = new Map<number, ResultTree>();
  readonly #all: Caches;
  readonly #code: CachedCode;

  constructor(all: Caches, code: CachedCode) {
    this.#all = all;
    this.#code = code;
  }

  /** Returns the expression's value, or null if the caller must evaluate it. */
  get(frame: Frame, args: readonly Argument[]): LazyValue | null {
    const all = this.#all;
    this.pause = 0;
    if (!frame.isCaching || all.depth === DEPTH_MAX || isTolerant.value) return null;
    const number = treeNumber(frame, args);
    if (number < 0) return null;
    all.depth++;
    try {
      return this.#find(number, frame, args) ?? this.#record(number, frame, args);
    } finally {
      all.depth--;
      if (this.#credit < 0) this.#beginPause();
    }
  }

  #find(number: number, frame: Frame, args: readonly Argument[]): TlaValue | null {
    let node = this.#trees.get(number) ?? null;
    let cost = LOOK_UP_COST;
    try {
      for (; node !== null && node.input !== null; cost++) {
        const key = keyOf(read(node.input, frame, args), frame.parts);
        node = key === null ? null : node.child(key);
      }
    } catch (error) {
      // Only an evaluation can show whether the expression catches this error.
      if (error instanceof NoValue) return null;
      throw error;
    }
    if (node === null) return null;
    addWork(cost);
    this.#credit = Math.min(CREDIT_MAX, this.#credit + node.work - cost);
    return node.result;
  }

  #record(number: number, frame: Frame, args: readonly Argument[]): LazyValue {
    const recording = new Recording(frame, args);
    const missesBefore = missesSoFar();
    const wasOrderRead = takeOrderRead();
    try {
      const result = recording.evaluate(this.#all.variables, this.#run);
      if (takeOrderRead()) noteOrderRead();
      else if (recording.isComplete && missesSoFar() === missesBefore && !(result instanceof Lazy))
        this.#store(number, recording, result);
      return result;
    } finally {
      if (wasOrderRead) noteOrderRead();
      this.#credit -= RECORDING_COST + RECORDED_INPUT_COST * recording.inputs.length;
    }
  }

  readonly #run = (frame: Frame, args: Argument[]): LazyValue => {
    // Let this call pass the test at the start of the code.
    this.pause++;
    return this.#code.run(frame, ...args) as LazyValue;
  };

  #store(number: number, recording: Recording, result: TlaValue): void {
    if (!this.#trees.has(number)) this.#trees.set(number, new ResultTree(number));
    const words = this.#trees.get(number)!.add(recording, result);
    this.#credit -= Math.floor(words / STORED_WORDS_PER_COST);
    this.#all.noteGrowth(this.#trees, words);
  }

  #beginPause(): void {
    this.#lastPause = Math.min(PAUSE_MAX, PAUSE_GROWTH * this.#lastPause);
    this.pause = this.#lastPause;
    this.#credit = Math.min(CREDIT_MAX, FIRST_CREDIT + (this.pause >> 2));
    this.#trees.clear();
  }
}

/**
 * The order of an expression's reads depends on the kind of frame, and on which arguments are lazy. Returns a number
 * for that combination, or -1 if an argument must be evaluated again at each use.
 */
function treeNumber(frame: Frame, args: readonly Argument[]): number {
  let number = frame.isObserved ? 1 : 0;
  for (let at = 0; at < args.length; at++) {
    const arg = args[at];
    number *= 2;
    if (!(arg instanceof Thunk)) continue;
    if (arg.isRepeated) return -1;
    number++;
  }
  return number;
}
