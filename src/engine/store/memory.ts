/**
 * The memory that worker threads share, as typed arrays over SharedArrayBuffers.
 *
 * Every region is reserved once, at the largest size that it may ever need. The operating system commits its pages when
 * they are first touched. Structures grow inside their region and are never moved. Nothing here knows what is stored.
 * The thread that starts a search creates the regions and hands them to the workers.
 */

/** Words of the control region. Each is written with Atomics, or in a serial section of the barrier. */
export const CONTROL = {
  /** Barrier: workers that have arrived, and the round that they wait to end. */
  arrived: 0,
  round: 1,
  /** A worker asks all others to come to the barrier before the level ends. */
  pause: 2,
  /** Why the search has to end early; see engine/stop.ts. Written by any thread. */
  interrupt: 3,
  /** The current level is the range [levelStart, levelEnd) of root ids; levelNext is the next to expand. */
  levelStart: 4,
  levelEnd: 5,
  levelNext: 6,
  depth: 7,
  phase: 8,
  /** Counted up when the layout, or the groups of transitions, have changed. */
  layoutVersion: 24,
  groupVersion: 25,
  groupsGrew: 27,
  readsGrew: 28,
  layoutOverflow: 29,
  chunk: 34,
  /** States put off until after the barrier, over all workers. */
  postponed: 41,
  levelCount: 43,
  /** Number of reads of properties that were noted. */
  readsNoted: 46,
  /** The indexes that all workers rebuild, each its share, as bits: 1 for roots, 2 for inner pairs. */
  reindex: 47,
  /** The spec was seen to break a rule; see engine/evaluation/spec-errors.ts. */
  refused: 66,
  /** 1 if an action, and no delivery, was seen to return the state that it was given. */
  returnedSame: 71,
  /** Tells which table has no more room, if that ends the search; see FULL in engine/stop.ts. */
  full: 59,
  /**
   * 1 when the exploration is over, and the reason if it ended early. From then on `interrupt` is about the marking
   * passes.
   */
  explored: 60,
  stoppedBy: 61,
  /** 1 while a serial section makes room, which may take long. */
  makingRoom: 62,
  /**
   * Barrier: the number of workers that have asked to join, the number of those that take part, and the round since
   * which they do.
   */
  joining: 63,
  joined: 64,
  joinedAt: 65,
} as const;

const RANGES_AT = 80;
const RANGE_WORDS = 8;
export const CONTROL_WORDS = RANGES_AT + 8 * RANGE_WORDS;

/**
 * Hands out range number `range` of the control region: turns offsets within the range into indexes of the region.
 * Each folder of src/search claims its own range in its control.ts; a test checks that no two words overlap.
 */
export function controlRange<Words extends Record<string, number>>(
  range: number,
  offsets: Words,
): Record<keyof Words, number> {
  const first = RANGES_AT + range * RANGE_WORDS;
  const words = Object.entries(offsets).map(([name, offset]) => [name, first + offset]);
  return Object.fromEntries(words);
}

/**
 * Tables that keep words about themselves, each in a cache line of its own. Only the table knows what its words mean.
 */
const TABLES = ["roots", "inner", "parts", "renames", "effects", "operations", "tree", "treeEdges"] as const;
export const HEADER_WORDS = 16;

/** Returns the words that a table keeps about itself. */
export function headerOf(
  { headers }: Pick<SharedMemory, "headers">,
  table: (typeof TABLES)[number],
): Int32Array {
  const at = TABLES.indexOf(table) * HEADER_WORDS;
  return headers.subarray(at, at + HEADER_WORDS);
}

/** The numbers that each worker counts, in its own row of Float64 numbers. */
export const STATS = {
  generated: 0,
  distinct: 1,
  boundTerminal: 2,
  expanded: 3,
  faultTerminal: 4,
  idle: 5,
  first: 6,
} as const;

export function statsOf({ stats, statsStride }: SharedMemory, worker: number): Float64Array {
  return stats.subarray(worker * statsStride, (worker + 1) * statsStride);
}

/** Returns the sum of one counter over all workers. */
export function total({ stats, statsStride }: SharedMemory, at: number): number {
  let sum = 0;
  for (let row = at; row < stats.length; row += statsStride) sum += stats[row];
  return sum;
}

export interface SharedMemory {
  readonly control: Int32Array;
  /** See headerOf. */
  readonly headers: Int32Array;
  /** One row of `statsStride` numbers for each worker. */
  readonly stats: Float64Array;
  readonly statsStride: number;
  /** Root pairs, two words each; a state's id is its position. */
  readonly roots: Int32Array;
  readonly rootIndex: Int32Array;
  readonly inner: Int32Array;
  readonly innerIndex: Int32Array;
  /** Records of parts; the index points into it. */
  readonly arena: Int32Array;
  readonly partIndex: Int32Array;
  /** For each part kind: the count of parts, then chunks of the directory from id to record. */
  readonly partCounts: Int32Array;
  readonly partChunks: Int32Array;
  readonly effects: Int32Array;
  readonly effectIndex: Int32Array;
  readonly tree: Int32Array;
  readonly treeEdges: Int32Array;
  readonly operations: Int32Array;
  readonly renames: Int32Array;
  /**
   * For traces: a byte for each state, one more than the fewest faults on the way to the target; 0 if it is not marked.
   */
  readonly marks: Uint8Array;
  /** The search for fair cycles keeps its notes on each state here; see search/temporal. Small if there is no such search. */
  readonly nodes: Int32Array;
  /** Small shared tables of the model: reads of instances and properties, bits of part kinds, flags. */
  readonly tables: Int32Array;
  /** For each depth: the first state id of the level, and the number of its states. */
  readonly levels: Int32Array;
  /** See savepoint.ts. */
  readonly saved: Int32Array;
  /** The list of state files, as doubles; see search/disk/state-files.ts. */
  readonly files: Int32Array;
  /** For each worker: where each partition begins among the states that it has grouped. */
  readonly groupStarts: Int32Array;
  /** Hashes of runs that were counted; see guard/audit/audit-plan.ts. */
  readonly audited: Int32Array;
  /** For each worker: the number of states of the level that it has put off until after the barrier, and their ids. */
  readonly deferred: Int32Array;
}

const GIB = 2 ** 30;
const LEVELS_MAX = 2 ** 20;
/** Words at the start of the effects region that each worker has for entries that are not remembered. */
export const SCRATCH_WORDS = 2 ** 18;
/** Slots for the hashes of counted runs. */
export const AUDITED_SLOTS = 2 ** 20;
/** Words for the states that one worker puts off: at most a batch and its share of the level. */
export const DEFERRED_WORDS = 2048;
/** Words for the states that all workers put off together, if there are not very many workers. */
const DEFERRED_MAX = 2 ** 16;
export const PART_CHUNK = 1024;
export const PART_CHUNKS_MAX = 65_536;

function words(bytes: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Math.max(4096, Math.floor(bytes / 4) * 4)));
}

/** Returns the words that a savepoint needs for its header and its copies; see savepoint.ts. */
export function copiedWords(memory: Omit<SharedMemory, "audited" | "deferred" | "saved">): number {
  const { statsStride, headers, partCounts, tables, files } = memory;
  const copies = headers.length + partCounts.length + tables.length + files.length;
  return HEADER_WORDS + 2 * statsStride + CONTROL_WORDS + copies;
}

export function savepointWords(memory: Parameters<typeof copiedWords>[0]): number {
  return copiedWords(memory) + DEFERRED_MAX;
}

function powerOfTwoBelow(bytes: number): number {
  return 2 ** Math.floor(Math.log2(bytes));
}

/** A model needs this much shared memory beyond what every search needs. */
export interface MemoryNeeds {
  /** Numbers that each worker counts. */
  readonly statsPerWorker: number;
  readonly stateVariables: number;
  readonly tableWords: number;
  /** Words of the roots of the decision trees, which are never forgotten. */
  readonly rootWords: number;
  /** Words of `nodes` for each state. */
  readonly nodeWords: number;
  /** Words about the files of a search on disk, and words where it groups states; 0 if all states stay in memory. */
  readonly fileWords: number;
  readonly groupWords: number;
}

/**
 * The largest share of the memory that each region may take. In memory the shares add up to more than the whole, so
 * that the region that fills first can use what others leave; the search ends when there is no more. A search on disk
 * goes on for as long as it likes, so there all full regions must fit together.
 */
const SHARES = {
  inMemory: { states: 1, index: 0.5, parts: 0.5, effects: 0.25, others: 0.125, results: 0.25 },
  onDisk: { states: 0.25, index: 0.09, parts: 0.15, effects: 0.08, others: 0.02, results: 0.04 },
} as const;

/** Reserves the regions for a search that may use `bytesMax` bytes in all. */
export function reserveMemory(
  bytesMax: number,
  workers: number,
  { statsPerWorker, stateVariables, tableWords, rootWords, nodeWords, fileWords, groupWords }: MemoryNeeds,
): SharedMemory {
  const shares = SHARES[fileWords === 0 ? "inMemory" : "onDisk"];
  const part = (share: number, cap: number): number => Math.max(2 ** 22, Math.min(cap, bytesMax * share));
  const statsStride = STATS.first + statsPerWorker;
  const roots = words(part(shares.states, 16 * GIB));
  const regions = {
    control: words(CONTROL_WORDS * 4),
    headers: words(TABLES.length * HEADER_WORDS * 4),
    stats: new Float64Array(new SharedArrayBuffer(workers * statsStride * 8)),
    statsStride,
    roots,
    rootIndex: words(powerOfTwoBelow(part(shares.index, 8 * GIB))),
    inner: words(part(shares.states / 2, 8 * GIB)),
    innerIndex: words(powerOfTwoBelow(part(shares.index, 4 * GIB))),
    arena: words(part(shares.parts, 8 * GIB)),
    partIndex: words(powerOfTwoBelow(part(shares.others, 1 * GIB))),
    partCounts: words(stateVariables * 4),
    partChunks: words(stateVariables * PART_CHUNKS_MAX * 4),
    effects: words(part(shares.effects, 4 * GIB) + workers * SCRATCH_WORDS * 4),
    effectIndex: words(powerOfTwoBelow(part(shares.others, 1 * GIB))),
    // DecisionTree empties the region at 90 %, so the roots get twice their size.
    tree: words(part(shares.others, 2 * GIB) + 2 * rootWords * 4),
    treeEdges: words(powerOfTwoBelow(part(shares.others, 1 * GIB))),
    operations: words(powerOfTwoBelow(part(shares.results, 2 * GIB))),
    renames: words(powerOfTwoBelow(part(shares.results, 2 * GIB))),
    marks: new Uint8Array(new SharedArrayBuffer(roots.length / 2)),
    nodes: words(Math.min((roots.length / 2) * nodeWords * 4, 16 * GIB)),
    tables: words(tableWords * 4),
    levels: words(LEVELS_MAX * 8),
    files: words(fileWords * 4),
    groupStarts: words(groupWords * 4),
  };
  return {
    ...regions,
    audited: words(4 * AUDITED_SLOTS),
    deferred: words(4 * workers * DEFERRED_WORDS),
    saved: words(4 * savepointWords(regions)),
  };
}

/**
 * The buffers that are sent to another thread. Typed arrays are not sent: a clone of one over more than 4 GiB loses its
 * length.
 */
export type MemoryBuffers = {
  readonly [K in keyof SharedMemory]: SharedMemory[K] extends number ? number : SharedArrayBuffer;
};

export function buffersOf(memory: SharedMemory): MemoryBuffers {
  const entries = Object.entries(memory).map(([name, region]) => [
    name,
    typeof region === "number" ? region : region.buffer,
  ]);
  return Object.fromEntries(entries) as MemoryBuffers;
}

export function memoryOf(buffers: MemoryBuffers): SharedMemory {
  const arrayOf = (name: string, region: number | SharedArrayBuffer): unknown => {
    if (typeof region === "number") return region;
    if (name === "stats") return new Float64Array(region);
    return name === "marks" ? new Uint8Array(region) : new Int32Array(region);
  };
  const entries = Object.entries(buffers).map(([name, region]) => [name, arrayOf(name, region)]);
  return Object.fromEntries(entries) as unknown as SharedMemory;
}
