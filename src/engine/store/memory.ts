/**
 * The memory that worker threads share, as typed arrays over SharedArrayBuffers.
 *
 * Every region is reserved once, at the largest size that it may need. The operating system commits its pages when they
 * are first touched. Structures grow inside their region and never move. The first worker reserves the regions.
 */

/** The control words of the engine and the worker loop. Each is written with Atomics or in the serial section. */
export const CONTROL = {
  /** Barrier: the number of workers that have arrived, and the number of the current generation. */
  arrived: 0,
  generation: 1,
  /** 1 if a thread asks all workers to come to the barrier before the level ends. */
  pause: 2,
  /** Why the search has to end early; see engine/stop.ts. Written by any thread. */
  interrupt: 3,
  /** The workers expand the state ids in [levelStart, levelEnd); levelNext is the first id that is not claimed. */
  levelStart: 4,
  levelEnd: 5,
  levelNext: 6,
  depth: 7,
  phase: 8,
  /** Incremented when the bit layout of states, or the grouping of transitions, changes. */
  layoutVersion: 24,
  groupVersion: 25,
  groupsGrew: 27,
  readsGrew: 28,
  layoutOverflow: 29,
  chunk: 34,
  /** The number of states that all workers together have deferred until after the barrier. */
  postponed: 41,
  levelCount: 43,
  /** The number of reads by properties that have been recorded. */
  readsNoted: 46,
  /** The indexes that the workers must rebuild, as bits: 1 for roots, 2 for inner pairs. */
  reindex: 47,
  /** Set when a worker has found a spec error; see engine/evaluation/spec-errors.ts. */
  refused: 66,
  /** The table that is full, if that ends the search; see FULL in engine/stop.ts. */
  full: 59,
  /**
   * `explored` is 1 once the breadth-first search is over. Its value of `interrupt` is then kept in `stoppedBy`, so
   * that `interrupt` can stop the later phases.
   */
  explored: 60,
  stoppedBy: 61,
  /** 1 while tables grow or state files are in use. Both can be slow, so the watchdog allows more time. */
  makingRoom: 62,
  /** Barrier: how many late workers have asked to join, how many were admitted, and the generation when they start. */
  joining: 63,
  joined: 64,
  joinedAt: 65,
} as const;

const RANGES_AT = 80;
const RANGE_WORDS = 8;
export const CONTROL_WORDS = RANGES_AT + 9 * RANGE_WORDS;

/**
 * Maps named offsets within the `range`-th block of control words to indexes into `memory.control`. Each folder of
 * src/search claims its own block in its control.ts; a test checks that no two words overlap.
 */
export function controlRange<Words extends Record<string, number>>(
  range: number,
  offsets: Words,
): Record<keyof Words, number> {
  const first = RANGES_AT + range * RANGE_WORDS;
  const words = Object.entries(offsets).map(([name, offset]) => [name, first + offset]);
  return Object.fromEntries(words);
}

/** The tables that have a header. Each header fills one cache line, and only its table interprets it. */
const TABLES = ["roots", "inner", "parts", "renames", "effects", "operations", "tree", "treeEdges"] as const;
export const HEADER_WORDS = 16;

export function headerOf(
  { headers }: Pick<SharedMemory, "headers">,
  table: (typeof TABLES)[number],
): Int32Array {
  const at = TABLES.indexOf(table) * HEADER_WORDS;
  return headers.subarray(at, at + HEADER_WORDS);
}

/** The offsets in a worker's row of `stats`. Two counters per action (enabled, generated) begin at `STATS.first`. */
export const STATS = {
  generated: 0,
  distinct: 1,
  boundTerminal: 2,
  expanded: 3,
  excused: 4,
  // Stored searches of Spark hold these rows, so the unused offset 5 must stay.
  first: 6,
} as const;

export function statsOf({ stats, statsStride }: SharedMemory, worker: number): Float64Array {
  return stats.subarray(worker * statsStride, (worker + 1) * statsStride);
}

/** Returns the number of workers for which the memory has room. */
export function workerCountOf({ stats, statsStride }: SharedMemory): number {
  return stats.length / statsStride;
}

/** Returns the sum of one counter of STATS over all workers. */
export function total({ stats, statsStride }: SharedMemory, at: number): number {
  let sum = 0;
  for (let row = at; row < stats.length; row += statsStride) sum += stats[row];
  return sum;
}

/** The regions of shared memory. */
export interface SharedMemory {
  readonly control: Int32Array;
  readonly headers: Int32Array;
  /** One row of `statsStride` numbers for each worker. */
  readonly stats: Float64Array;
  readonly statsStride: number;
  /** Root pairs, two words each; a state's id is its position. */
  readonly roots: Int32Array;
  readonly rootIndex: Int32Array;
  readonly inner: Int32Array;
  readonly innerIndex: Int32Array;
  /** The encoded parts; `partIndex` points into it. */
  readonly arena: Int32Array;
  readonly partIndex: Int32Array;
  /** For each state variable: the number of its parts, and the chunks that map a part id to its place in `arena`. */
  readonly partCounts: Int32Array;
  readonly partChunks: Int32Array;
  readonly effects: Int32Array;
  readonly effectIndex: Int32Array;
  readonly tree: Int32Array;
  readonly treeEdges: Int32Array;
  readonly operations: Int32Array;
  readonly renames: Int32Array;
  /** By state: 0 if no shortest path to the violation visits it; else 1 + the fewest faults left on such a path. */
  readonly marks: Uint8Array;
  /** The liveness data of each state; see search/liveness/nodes.ts. Small if the model has no temporal property. */
  readonly nodes: Int32Array;
  /** Small per-model tables: read sets of actions and properties, bit widths of variables, and flags. */
  readonly tables: Int32Array;
  /** For each depth: the first state id of the level, and the number of its states. */
  readonly levels: Int32Array;
  /** The list of state files, as doubles; see search/disk/state-files.ts. */
  readonly files: Int32Array;
  /** Each worker groups its states by partition before it writes a state file. These are the groups' start offsets. */
  readonly groupStarts: Int32Array;
  /** Hashes of the evaluations that the audit has counted, then of those it has verified; see sanitizer/audit. */
  readonly audited: Int32Array;
  /** For each worker: the number of states that it has deferred until after the barrier, then their ids. */
  readonly deferred: Int32Array;
  /** For each worker: the queues of its requests for evaluations; see search/bfs/roles.ts. */
  readonly requests: Int32Array;
  /** The in-memory savepoint; see savepoint.ts. */
  readonly saved: Int32Array;
}

const GIB = 2 ** 30;
const LEVELS_MAX = 2 ** 20;
/** Each worker has this many words at the start of `effects`, for transitions that are not cached. */
export const SCRATCH_WORDS = 2 ** 18;
export const AUDITED_SLOTS = 2 ** 20;
/** Capacity of one worker's list of deferred states. A worker defers one batch, its claimed ids and its queued states. */
export const DEFERRED_WORDS = 8192;
/** Room in a savepoint for the deferred states of all workers. It suffices unless there are very many workers. */
const DEFERRED_MAX = 2 ** 19;
export const PART_CHUNK = 1024;
export const PART_CHUNKS_MAX = 65_536;

function words(bytes: number): Int32Array {
  return withTrueLength(new Int32Array(new SharedArrayBuffer(Math.max(4096, Math.floor(bytes / 4) * 4))));
}

/**
 * Maglev, the first optimizing compiler of Node.js 26, takes the length of a typed array for a signed integer. So a region
 * of 2^31 elements or more could seem full. An own property keeps that compiler from reading the length itself.
 */
function withTrueLength<Region extends Int32Array | Uint8Array>(region: Region): Region {
  return region.length < 2 ** 31 ? region : Object.defineProperty(region, "length", { value: region.length });
}

/** The parts of SharedMemory that decide the size of a savepoint. */
type SavedMemory = Record<"headers" | "partCounts" | "tables" | "files", Int32Array> & {
  statsStride: number;
};

/** Returns the size in words of an in-memory savepoint without its deferred states; see savepoint.ts. */
export function copiedWords({ statsStride, headers, partCounts, tables, files }: SavedMemory): number {
  const copies = headers.length + partCounts.length + tables.length + files.length;
  return HEADER_WORDS + 2 * statsStride + CONTROL_WORDS + copies;
}

export function savepointWords(memory: SavedMemory): number {
  return copiedWords(memory) + DEFERRED_MAX;
}

function powerOfTwoBelow(bytes: number): number {
  return 2 ** Math.floor(Math.log2(bytes));
}

/** The sizes of shared memory that depend on the model. */
export interface MemoryNeeds {
  readonly statsPerWorker: number;
  readonly stateVariables: number;
  readonly tableWords: number;
  /** Words for the roots of the decision trees, which are never evicted. */
  readonly rootWords: number;
  /** Words of `nodes` for each state. */
  readonly nodeWords: number;
  /** Words of `requests` for each worker. */
  readonly requestWords: number;
  /** Words for `files` and for `groupStarts`; 0 if all states stay in memory. */
  readonly fileWords: number;
  readonly groupWords: number;
}

/**
 * The largest share of the memory that each region may take. For a search in memory the shares add up to more than 1,
 * so that the region that fills first can use what the others leave; the search stops when memory runs out. A search on
 * disk must not stop, so all its regions must fit in memory when they are full.
 */
const SHARES = {
  inMemory: { states: 1, index: 0.5, parts: 0.5, effects: 0.25, others: 0.125, results: 0.25 },
  onDisk: { states: 0.25, index: 0.09, parts: 0.15, effects: 0.08, others: 0.02, results: 0.04 },
} as const;

/** Reserves the regions for a search that may use `bytesMax` bytes in all. */
export function reserveMemory(bytesMax: number, workers: number, needs: MemoryNeeds): SharedMemory {
  const { statsPerWorker, stateVariables, tableWords, rootWords, nodeWords, fileWords, groupWords } = needs;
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
    // DecisionTree clears this region when it is 90 % full. Add twice the size of the tree roots, so that the roots
    // alone stay below that limit.
    tree: words(part(shares.others, 2 * GIB) + 2 * rootWords * 4),
    treeEdges: words(powerOfTwoBelow(part(shares.others, 1 * GIB))),
    operations: words(powerOfTwoBelow(part(shares.results, 2 * GIB))),
    renames: words(powerOfTwoBelow(part(shares.results, 2 * GIB))),
    marks: withTrueLength(new Uint8Array(new SharedArrayBuffer(roots.length / 2))),
    nodes: words(Math.min((roots.length / 2) * nodeWords * 4, 16 * GIB)),
    tables: words(tableWords * 4),
    levels: words(LEVELS_MAX * 8),
    files: words(fileWords * 4),
    groupStarts: words(groupWords * 4),
  };
  return {
    ...regions,
    audited: words(4 * 2 * AUDITED_SLOTS),
    deferred: words(4 * workers * DEFERRED_WORDS),
    requests: words(4 * workers * needs.requestWords),
    saved: words(4 * savepointWords(regions)),
  };
}

/** SharedMemory as raw buffers for sending to a thread, because cloning breaks typed arrays over 4 GiB. */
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
    return withTrueLength(name === "marks" ? new Uint8Array(region) : new Int32Array(region));
  };
  const entries = Object.entries(buffers).map(([name, region]) => [name, arrayOf(name, region)]);
  return Object.fromEntries(entries) as unknown as SharedMemory;
}

/** Returns, for each action, in how many states it is enabled and how many successors it gives. */
export function coverageOf(memory: SharedMemory, actions: readonly string[]) {
  const countsOf = (at: number) => ({ enabled: total(memory, at), generated: total(memory, at + 1) });
  return Object.fromEntries(actions.map((name, n) => [name, countsOf(STATS.first + 2 * n)]));
}
