/**
 * A snapshot of the search at a barrier. The main thread writes it to disk while the workers continue.
 *
 * States, parts and levels are append-only. A snapshot therefore needs only their lengths and a copy of the few words
 * that change in place, and it stays valid whatever happens to the workers. A worker takes it in the serial section: at
 * the start of each level, and within a level on request. Two events invalidate a snapshot and any data read for it:
 * re-encoding all states for a new layout, and moving all states to disk.
 *
 * A savepoint holds no indexes, no other derived data, and no data that is local to a worker.
 */
import { CONTROL_WORDS, copiedWords, DEFERRED_WORDS, HEADER_WORDS, type SharedMemory } from "./memory.ts";

/**
 * Header offsets. `taken` and `rewritten` are sequence locks: odd while a savepoint is being taken, or while all states
 * are being re-encoded. `isAtStart` and `deferred` are described at `Saved`, and `isDropped` at `drop`.
 */
const HEADER = { taken: 0, rewritten: 1, isAtStart: 2, deferred: 3, isDropped: 4 } as const;

/** A range of `memory.tables` that is persisted in checkpoints under `name`. */
export interface NamedWords {
  readonly name: string;
  readonly at: number;
  readonly length: number;
}

/** The content of a savepoint: copies of the shared memory that the search changes in place. */
export interface Saved {
  /** The counters of STATS, summed over all workers. */
  readonly stats: Float64Array;
  readonly control: Int32Array;
  readonly headers: Int32Array;
  readonly partCounts: Int32Array;
  readonly tables: Int32Array;
  /** The list of state files of a search on disk. */
  readonly files: Int32Array;
  /** Ids of states that workers claimed but did not expand. The states from `levelNext` on are unexpanded too. */
  readonly deferred: Int32Array;
  /** Whether the savepoint was taken before any state of the current level was expanded. */
  readonly isAtStart: boolean;
}

export class Savepoint {
  readonly #memory: SharedMemory;
  readonly #words: Int32Array;
  /** The offset in `#words` at which the ids of deferred states begin. */
  readonly #copiedEnd: number;

  constructor(memory: SharedMemory) {
    this.#memory = memory;
    this.#words = memory.saved;
    this.#copiedEnd = copiedWords(memory);
  }

  /** Changes with every savepoint, and is 0 before the first. */
  get version(): number {
    return Atomics.load(this.#words, HEADER.taken);
  }

  // The methods below are for workers. All except `noteDeferred` must run in the serial section.

  /** Records the states that a worker has deferred. Call it before each barrier. */
  noteDeferred(worker: number, states: readonly number[]): void {
    const at = worker * DEFERRED_WORDS;
    const fits = states.length < DEFERRED_WORDS;
    this.#memory.deferred[at] = fits ? states.length : -1;
    if (fits) this.#memory.deferred.set(states, at + 1);
  }

  takeAtStart(): void {
    this.#take([]);
  }

  /** Takes a savepoint within a level. If the deferred states do not fit, the previous savepoint stays. */
  takeWithin(): void {
    const { deferred } = this.#memory;
    const lists: Int32Array[] = [];
    let count = 0;
    for (let at = 0; at < deferred.length; at += DEFERRED_WORDS) {
      if (deferred[at] < 0) return;
      lists.push(deferred.subarray(at + 1, at + 1 + deferred[at]));
      count += deferred[at];
    }
    if (this.#copiedEnd + count <= this.#words.length) this.#take(lists);
  }

  #take(deferred: readonly Int32Array[]): void {
    this.#write(() => {
      const words = this.#words;
      const { control, headers, partCounts, tables, stats, statsStride } = this.#memory;
      let end = this.#copiedEnd;
      for (const states of deferred) {
        words.set(states, end);
        end += states.length;
      }
      words[HEADER.isDropped] = 0;
      words[HEADER.isAtStart] = deferred.length === 0 ? 1 : 0;
      words[HEADER.deferred] = end - this.#copiedEnd;
      const saved = this.of(words);
      saved.control.set(control.subarray(0, CONTROL_WORDS));
      saved.headers.set(headers);
      saved.partCounts.set(partCounts);
      saved.tables.set(tables);
      saved.files.set(this.#memory.files);
      saved.stats.fill(0);
      for (let at = 0; at < stats.length; at++) saved.stats[at % statsStride] += stats[at];
    });
  }

  /**
   * Calls `rewrite`, which re-encodes all states, and then updates the savepoint's copy of `changed`: the words of
   * `headers` and `tables` that describe the encoding. If `rewrite` throws, no savepoint can be read any more.
   */
  rewriting(changed: readonly Int32Array[], rewrite: () => void): void {
    Atomics.add(this.#words, HEADER.rewritten, 1);
    rewrite();
    const { headers, tables } = this.#memory;
    if (this.version > 0)
      this.#write(() => {
        const saved = this.of(this.#words);
        for (const words of changed) {
          const [from, to] =
            words.buffer === headers.buffer ? [headers, saved.headers] : [tables, saved.tables];
          to.set(words, (words.byteOffset - from.byteOffset) / words.BYTES_PER_ELEMENT);
        }
      });
    // Pairs with the load in `isValid`, which from now on rejects states that were read before the rewrite ended.
    Atomics.add(this.#words, HEADER.rewritten, 1);
  }

  /** Invalidates the savepoint before its states are overwritten. `read` returns null until the next one is taken. */
  drop(): void {
    this.#write(() => {
      this.#words[HEADER.isDropped] = 1;
      // Pairs with the load in `isValid`.
      Atomics.add(this.#words, HEADER.rewritten, 2);
    });
  }

  /** Runs `fill`, which changes the savepoint, inside a sequence lock, so that `read` can discard a torn copy. */
  #write(fill: () => void): void {
    Atomics.add(this.#words, HEADER.taken, 1);
    fill();
    Atomics.add(this.#words, HEADER.taken, 1);
  }

  // The thread that writes checkpoints calls the following methods.

  /** Returns a private copy of the savepoint; null if there is no savepoint, or if a worker is changing it. */
  read(): Int32Array | null {
    const { version } = this;
    if (version === 0 || version % 2 === 1) return null;
    const words = this.#words.slice(0, this.#copiedEnd + this.#words[HEADER.deferred]);
    if (words[HEADER.isDropped] === 1) return null;
    return this.version === version && words[HEADER.rewritten] % 2 === 0 ? words : null;
  }

  /** Whether the savepoint is unchanged since `read` returned `words`. */
  isLast(words: Int32Array): boolean {
    return this.version === words[HEADER.taken];
  }

  /** Whether all states are still encoded as they were when `read` returned `words`. */
  isValid(words: Int32Array): boolean {
    return Atomics.load(this.#words, HEADER.rewritten) === words[HEADER.rewritten];
  }

  /** Splits the words of a savepoint into its regions. */
  of(words: Int32Array): Saved {
    const { statsStride, headers, partCounts, tables, files } = this.#memory;
    let at = HEADER_WORDS + 2 * statsStride;
    const next = (length: number): Int32Array => {
      at += length;
      return words.subarray(at - length, at);
    };
    return {
      stats: new Float64Array(words.buffer, words.byteOffset + 4 * HEADER_WORDS, statsStride),
      control: next(CONTROL_WORDS),
      headers: next(headers.length),
      partCounts: next(partCounts.length),
      tables: next(tables.length),
      files: next(files.length),
      deferred: next(words[HEADER.deferred]),
      isAtStart: words[HEADER.isAtStart] === 1,
    };
  }
}

/** Returns `count` words of a region, starting at `from`. Throws a RangeError if the region is too short. */
export function beginningOf(region: Int32Array, count: number, from = 0): Int32Array {
  if (count < 0 || from + count > region.length) throw new RangeError("the saved data exceeds its buffer");
  return region.subarray(from, from + count);
}
