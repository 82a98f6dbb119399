/**
 * Decision trees that memoize spec functions by their reads, for actions and for checks. All workers share them.
 *
 * A function's next read depends on its earlier reads, so there is no flat key. A node holds a positive number for the
 * next read, a negative number for a result, or 0 if neither is known yet. The caller decides how reads and results are
 * numbered. An edge is labelled with the id that the read found. A node's first edge is stored in the node, which saves
 * a processor cache miss. Its other edges are in a shared hash table (a Memo). The trees are sound because a function
 * depends only on its reads (observe.ts).
 *
 * Threads: a worker writes a node or result completely before it stores a reference to it. If two workers create a node
 * for the same path, one node is lost and its result is computed again. A barrier may clear all trees.
 */
import { Memo } from "../store/memo.ts";
import { headerOf, type SharedMemory } from "../store/memory.ts";

/**
 * Added to the number of a read that only the audit made. The audit repeats an evaluation under renamings, and may then
 * read slots that the original evaluation did not. The memoized result does not depend on these slots, but the audit's
 * verdict does. So the audit runs again when such a slot holds a new id; see sanitizer/audit/audit.ts.
 */
export const BEYOND = 2 ** 30;

/** Header offsets. `top` is the number of words used, and `version` counts the resets. */
const HEADER = { top: 0, version: 1, needsResizing: 2 } as const;

/** Words of a node: its content, its first child, and the label of the edge that leads to the node. */
const NODE_WORDS = 3;
const FIRST_CHILD = 1;
const NUMBER = 2;

/** Words that a worker allocates from the shared region at once. */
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

  /** Clears all trees. Runs in the serial section. */
  reset(): void {
    this.words.fill(0, 0, DecisionTree.rootWords(this.#rootCount));
    this.#header[HEADER.top] = DecisionTree.rootWords(this.#rootCount);
    this.#header[HEADER.version]++;
    this.#edges.reset(2 ** 14);
    // Give up this worker's chunk now, not after the barrier: the worker may allocate again in this serial section.
    this.refresh();
  }

  /** Called after a barrier. If the trees were cleared, gives up this worker's chunk. */
  refresh(): void {
    this.#edges.refresh();
    const version = this.#header[HEADER.version];
    if (this.#version === version) return;
    this.#version = version;
    this.#next = this.#end = 0;
  }

  /** Grows the memo of edges, and clears the trees if they are full. Runs in the serial section. */
  makeRoom(): void {
    if (!this.needsResizing) return;
    this.#header[HEADER.needsResizing] = 0;
    this.#edges.makeRoom();
    if (this.#isFull) this.reset();
  }

  get needsResizing(): boolean {
    return this.#header[HEADER.needsResizing] === 1 || this.#edges.needsResizing;
  }

  /** Changes whenever the trees are cleared. */
  get version(): number {
    return this.#header[HEADER.version];
  }

  get #isFull(): boolean {
    return this.#header[HEADER.top] > this.words.length * 0.9;
  }

  at(node: number): number {
    // No atomic load is needed: `put` and `#cut` store this word only after the data that it points to is written.
    return this.words[node * NODE_WORDS];
  }

  /** Sets the content of a node if it is still 0. Returns the previous content. */
  put(node: number, what: number): number {
    return Atomics.compareExchange(this.words, node * NODE_WORDS, 0, what);
  }

  /** Returns the child of a node along the edge labelled `number`, or 0 if there is none. */
  next(node: number, number: number): number {
    // Plain loads suffice: `grow` writes a node before the edge to it.
    const first = this.words[node * NODE_WORDS + FIRST_CHILD];
    if (first === 0 || this.words[first * NODE_WORDS + NUMBER] === number) return first;
    return this.#edges.peek(node, number);
  }

  /** Like `next`, but creates a missing child. Returns 0 if memory is full. */
  grow(node: number, number: number): number {
    const known = this.next(node, number);
    if (known !== 0) return known;
    const { words } = this;
    const at = this.allocate(NODE_WORDS);
    if (at === 0) return 0;
    const made = at / NODE_WORDS;
    words[at] = words[at + FIRST_CHILD] = 0;
    words[at + NUMBER] = number;
    // Only one worker's edge becomes the node's first edge. Other labels go into the memo, so no edge is stored twice.
    const first = Atomics.compareExchange(words, node * NODE_WORDS + FIRST_CHILD, 0, made);
    if (first === 0) return made;
    if (words[first * NODE_WORDS + NUMBER] === number) return first;
    this.#edges.put(node, number, [made]);
    // Look the edge up again, because another worker may have added it first, or the memo may have been full.
    return this.next(node, number);
  }

  /**
   * Adds the path of `reads` (positive numbers) to a tree, with the result `end` (negative) as its leaf. `foundBy`
   * gives the id that a read found. Returns the stored result, possibly another worker's, or 0 if memory is full.
   * Throws a NotDeterministicError if the path contradicts the tree.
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

  /** Like `memoize`, but returns false instead of throwing if the path or the result contradicts the tree. */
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

  /** Replaces a subtree by the leaf `end`. This is safe because the subtree holds only audit reads (see BEYOND). */
  #cut(node: number, end: number): number {
    // Pairs with the load in `at`: the row that `end` refers to is complete.
    Atomics.store(this.words, node * NODE_WORDS, end);
    return end;
  }

  /** Returns the position of new words for a node or a result; 0 if memory is full. */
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

  /** Marks the region as full, so that all allocations fail until the trees are cleared. Returns 0. */
  #refuse(): number {
    this.#next = this.#end = 0;
    this.#header[HEADER.top] = this.words.length;
    this.#header[HEADER.needsResizing] = 1;
    return 0;
  }
}

/** Thrown if a spec function made different reads in two states that agree on all its earlier reads. */
export class NotDeterministicError extends Error {
  override readonly name = "NotDeterministicError";
}
