/**
 * Shrinks a trace on which the code differs, by deleting steps (Zeller, Hildebrandt, TSE 2002). Any difference counts.
 * walks/shrink.ts does not fit here: it is synchronous, and takes more steps than real code can.
 */
import { groups } from "../../../base/maps.ts";
import type { TraceSource } from "../trace-source.ts";
import type { ItfTrace } from "../transferred.ts";
import type { CodeUnderTest, TraceMismatch } from "./code-under-test.ts";

/** The count makes the result repeatable. The time is for slow code, whose test must fail before it times out. */
const TRIES_MAX = 2000;
const MILLISECONDS_MAX = 3000;

/** Two steps often cancel each other, so a short trace also loses pairs. */
const PAIRED_STEPS_MAX = 30;

export class TraceShrinker {
  best: TraceMismatch;
  /** Whether a limit has ended the shrinking. */
  isCutShort = false;
  readonly #source: TraceSource;
  readonly #code: CodeUnderTest;
  readonly #endAt = performance.now() + MILLISECONDS_MAX;
  readonly #tried = new Set<string>();
  #tryCount = 0;

  constructor(source: TraceSource, code: CodeUnderTest, mismatch: TraceMismatch) {
    this.#source = source;
    this.#code = code;
    this.best = mismatch;
  }

  async shrink(): Promise<void> {
    for (let length = Number.POSITIVE_INFINITY; this.#length < length;) {
      length = this.#length;
      await this.#deleteAny(groupsOf);
      for (let size = Math.ceil(this.#length / 2); size > 1; size >>= 1) await this.#deleteBlocks(size);
      await this.#deleteBlocks(1);
      if (this.#length === length && length <= PAIRED_STEPS_MAX) await this.#deleteAny(pairsOf);
    }
  }

  get #length(): number {
    return this.best.trace.events.length;
  }

  /** Deletes sets of steps until no set can be deleted. */
  async #deleteAny(setsOf: (trace: ItfTrace) => number[][]): Promise<void> {
    for (const removed of setsOf(this.best.trace))
      if (await this.#failsWithout(removed)) return this.#deleteAny(setsOf);
  }

  async #deleteBlocks(size: number): Promise<void> {
    for (let end = this.#length; end > 0; end = Math.min(end - size, this.#length))
      await this.#failsWithout(numbersBelow(end).slice(-size));
  }

  /** Keeps the shorter trace if the code differs on it too. */
  async #failsWithout(removed: readonly number[]): Promise<boolean> {
    this.isCutShort ||= this.#tryCount++ >= TRIES_MAX || performance.now() > this.#endAt;
    if (this.isCutShort || removed.length === 0) return false;
    const trace = await this.#source.without(this.best.trace, removed);
    if (trace === null || this.#tried.has(trace.guide)) return false;
    this.#tried.add(trace.guide);
    const mismatch = await this.#code.mismatchIn(trace);
    if (mismatch !== null) this.best = mismatch;
    return mismatch !== null;
  }
}

function numbersBelow(end: number): number[] {
  return Array.from({ length: end }, (_, at) => at);
}

/** Returns the steps that change nothing, those of each node, and those of each action. The last step always stays. */
function groupsOf({ events, states }: ItfTrace): number[][] {
  const earlier = numbersBelow(events.length).slice(0, -1);
  return [
    earlier.filter((at) => states[at] === states[at + 1]),
    ...groups(earlier, (at) => events[at].node),
    ...groups(earlier, (at) => events[at].action),
  ];
}

function pairsOf({ events }: ItfTrace): number[][] {
  return numbersBelow(events.length).flatMap((second) =>
    numbersBelow(second).map((first) => [first, second]),
  );
}
