/**
 * Decision trees over what spec functions read, shared by all workers: for the runs of actions (run-tree.ts) and the
 * answers of properties (checks.ts).
 *
 * Which part a function reads next depends on what it has read before, so there is no flat key. A node holds 0 if
 * nothing is known there yet, a positive number for what is read next, a negative one for the end of a path. The owner
 * of the tree knows what the numbers mean. An edge leads from a node and the number of what was found to the next node;
 * a node holds its first edge, which saves a cache miss, and a memo holds the rest. The trees are sound because a function
 * is deterministic in what it has observed (see observe.ts): the path to a node determines its content, whichever worker
 * writes it.
 *
 * Threads: a worker writes what a word or an edge leads to before the word or the edge itself. Two workers may make
 * nodes for one path. Nodes that no edge leads to are lost, and what they hold is computed again. All of it may be
 * forgotten at a barrier.
 */
import { Memo } from "../store/memo.ts";
import { headerOf, type SharedMemory } from "../store/memory.ts";

/**
 * Added to a read on which the result does not depend, but the proof that the function is symmetric does: if something
 * else is found there, the audit must look again (see guard/audit/audit.ts).
 */
export const BEYOND = 2 ** 30;

/**
 * Words that the trees keep about themselves: the number of words used, how often everything was forgotten, and whether
 * the trees need more room.
 */
const HEADER = { top: 0, version: 1, needsResizing: 2 } as const;

/** Words of a node: its content, the node behind its first edge, and the number on the edge that leads to it. */
const NODE_WORDS = 3;
const FIRST_CHILD = 1;
const NUMBER = 2;

/** Words that a worker takes from the region at once. */
const CHUNK = 1024 * NODE_WORDS;

export class DecisionTree {
  readonly words: Int32Array;
  readonly #header: Int32Array;
  readonly #edges: Memo;
  /** The roots of the trees are the nodes 1 to `rootCount`. */
  readonly #rootCount: number;
  #version = -1;
  #next = 0;
  #end = 0;

  static rootWords(rootCount: number): number {
    return (rootCount + 1) * NODE_WORDS;
  }

  constructor(memory: SharedMemory, rootCount: number) {
    this.words = memory.tree;
    this.#header = headerOf(memory, "tree");
    this.#rootCount = rootCount;
    this.#edges = new Memo(memory.treeEdges, 3, headerOf(memory, "treeEdges"));
  }

  /** Forgets everything. Serial. */
  reset(): void {
    this.words.fill(0, 0, DecisionTree.rootWords(this.#rootCount));
    this.#header[HEADER.top] = DecisionTree.rootWords(this.#rootCount);
    this.#header[HEADER.version]++;
    this.#edges.reset(2 ** 14);
    // This worker may go on in the serial section, and the words that it had taken from the region are not its own any
    // more.
    this.refresh();
  }

  /** Called after a barrier. */
  refresh(): void {
    this.#edges.refresh();
    const version = this.#header[HEADER.version];
    if (this.#version === version) return;
    this.#version = version;
    this.#next = this.#end = 0;
  }

  /** Makes room for more edges, or forgets everything. Serial. */
  makeRoom(): void {
    if (!this.needsResizing) return;
    this.#header[HEADER.needsResizing] = 0;
    this.#edges.makeRoom();
    if (this.#isFull) this.reset();
  }

  /** Whether the workers should meet to make room. */
  get needsResizing(): boolean {
    return this.#header[HEADER.needsResizing] === 1 || this.#edges.needsResizing;
  }

  /** Changes when everything is forgotten. */
  get version(): number {
    return this.#header[HEADER.version];
  }

  get #isFull(): boolean {
    return this.#header[HEADER.top] > this.words.length * 0.9;
  }

  /** Returns what is at a node. */
  at(node: number): number {
    // A plain load suffices: `put` and `#cut` write the word after what it leads to, and that is read through the word.
    return this.words[node * NODE_WORDS];
  }

  /** Sets what is at a node, if it is not set yet. Returns what was there before, or 0. */
  put(node: number, what: number): number {
    return Atomics.compareExchange(this.words, node * NODE_WORDS, 0, what);
  }

  /** Returns the node behind an edge, or 0. */
  next(node: number, number: number): number {
    // Plain loads suffice here, too: `grow` writes a node before the edge to it.
    const first = this.words[node * NODE_WORDS + FIRST_CHILD];
    if (first === 0 || this.words[first * NODE_WORDS + NUMBER] === number) return first;
    return this.#edges.peek(node, number);
  }

  /** Returns the node behind an edge, and makes it if there is none. Returns 0 if there is no room for it. */
  grow(node: number, number: number): number {
    const known = this.next(node, number);
    if (known !== 0) return known;
    const { words } = this;
    const at = this.allocate(NODE_WORDS);
    if (at === 0) return 0;
    const made = at / NODE_WORDS;
    words[at] = words[at + FIRST_CHILD] = 0;
    words[at + NUMBER] = number;
    // Pairs with the same exchange in other workers: a node gets one first edge, and the memo has none with its number.
    const first = Atomics.compareExchange(words, node * NODE_WORDS + FIRST_CHILD, 0, made);
    if (first === 0) return made;
    if (words[first * NODE_WORDS + NUMBER] === number) return first;
    this.#edges.put(node, number, [made]);
    // Another worker may have been faster, or there may be no room for the edge.
    return this.next(node, number);
  }

  /**
   * Remembers the end of a path, a number below 0, under what was read on it, numbers above 0, and what was found
   * there. Returns the end that the path has, which may be from another worker, or 0 if there is no room. Throws a
   * NotDeterministicError if something else was read in a state that agrees on all earlier reads.
   */
  memoize(root: number, reads: readonly number[], foundBy: (read: number) => number, end: number): number {
    let node = root;
    for (const read of reads) {
      if (node === 0) return 0;
      const said = this.put(node, read);
      if (said !== 0 && said !== read) {
        if (read < BEYOND || (said > 0 && said < BEYOND)) throw new NotDeterministicError();
        return said < 0 ? said : this.#cut(node, end);
      }
      node = this.grow(node, foundBy(read));
    }
    if (node === 0) return 0;
    const said = this.put(node, end);
    if (said >= BEYOND) return this.#cut(node, end);
    if (said > 0) throw new NotDeterministicError();
    return said === 0 ? end : said;
  }

  /** Memoizes an answer as `memoize` does. Returns false if it contradicts an earlier path or answer. */
  memoizeAnswer(
    root: number,
    reads: readonly number[],
    foundBy: (read: number) => number,
    end: number,
  ): boolean {
    try {
      const said = this.memoize(root, reads, foundBy, end);
      return said === 0 || said === end;
    } catch (error) {
      if (error instanceof NotDeterministicError) return false;
      throw error;
    }
  }

  /** Ends a path at a node where only the audit has read further: the end is the same, whatever is found there. */
  #cut(node: number, end: number): number {
    // Pairs with the load in `at`: what the word leads to was written before it.
    Atomics.store(this.words, node * NODE_WORDS, end);
    return end;
  }

  /** Returns the position of new words, for a node or for what a path ends with; 0 if there is no room. */
  allocate(wanted: number): number {
    const count = Math.ceil(wanted / NODE_WORDS) * NODE_WORDS;
    if (this.#next + count > this.#end) {
      const header = this.#header;
      const size = Math.max(CHUNK, count);
      if (this.#isFull) header[HEADER.needsResizing] = 1;
      if (header[HEADER.top] + size > this.words.length) return this.#refuse();
      this.#next = Atomics.add(header, HEADER.top, size);
      this.#end = this.#next + size;
      if (this.#end > this.words.length) return this.#refuse();
    }
    const at = this.#next;
    this.#next += count;
    return at;
  }

  /** Marks the region as full, so that no worker gets room until everything is forgotten. Returns 0. */
  #refuse(): number {
    this.#next = this.#end = 0;
    this.#header[HEADER.top] = this.words.length;
    this.#header[HEADER.needsResizing] = 1;
    return 0;
  }
}

/** Thrown if a spec function read other parts in a state that agrees with an earlier one on all earlier reads. */
export class NotDeterministicError extends Error {
  override readonly name = "NotDeterministicError";
}
