/**
 * Memoizes a function of the spec, such as one instance of a property, under the values that it reads: fields of the
 * nodes' views, and other slots as a whole. A pure function chooses each read from the values read so far, so its
 * evaluations form a decision tree, as in engine/evaluation/decision-tree.ts.
 *
 * The values of a walk have no ids, so objects are compared by identity. An object seldom returns once a step has
 * replaced it, so a branch keeps only its last object, but all its primitive values.
 */
import type { PartAt } from "../../engine/evaluation/observe.ts";
import { isObject } from "../../engine/identity/same.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import { holdsNode } from "./live-state.ts";

interface Read {
  readonly isAfter: boolean;
  readonly slot: number;
  /** Null for the whole part. */
  readonly field: string | null;
}

type Tree<Result> = Branch<Result> | Leaf<Result>;

interface Leaf<Result> {
  readonly result: Result;
}

class Branch<Result> implements Read {
  readonly isAfter: boolean;
  readonly slot: number;
  readonly field: string | null;
  #lastValue: unknown;
  #lastChild: Tree<Result> | undefined;
  #byPrimitive: Map<unknown, Tree<Result>> | null = null;

  constructor({ isAfter, slot, field }: Read) {
    this.isAfter = isAfter;
    this.slot = slot;
    this.field = field;
  }

  childFor(value: unknown): Tree<Result> | undefined {
    if (value === this.#lastValue) return this.#lastChild;
    const child = isObject(value) ? undefined : this.#byPrimitive?.get(value);
    if (child !== undefined) this.setChild(value, child);
    return child;
  }

  setChild(value: unknown, child: Tree<Result>): void {
    if (this.#lastChild !== undefined && !isObject(this.#lastValue)) {
      this.#byPrimitive ??= new Map();
      this.#byPrimitive.set(this.#lastValue, this.#lastChild);
    }
    this.#lastValue = value;
    this.#lastChild = child;
  }
}

/** `before` and `after` are the two states of a step. Only a step property reads `after`. */
export type StepFunction<Result> = (before: PartAt, after: PartAt) => Result;

export class MemoizedCall<Result> {
  readonly #library: LiveLibrary;
  readonly #call: StepFunction<Result>;
  readonly #isKept: (result: Result) => boolean;
  #root: Tree<Result> | undefined;

  /** A result for which `isKept` is false is not stored. */
  constructor(library: LiveLibrary, call: StepFunction<Result>, isKept = (_: Result): boolean => true) {
    this.#library = library;
    this.#call = call;
    this.#isKept = isKept;
  }

  resultIn(before: Parts, after: Parts = before): Result {
    let tree = this.#root;
    while (tree instanceof Branch) tree = tree.childFor(valueAt(tree, before, after));
    if (tree !== undefined) return tree.result;
    const reads = new ReadLog(this.#library);
    const result = this.#call(reads.readerOf(before, false), reads.readerOf(after, true));
    const all = reads.close();
    if (this.#isKept(result)) this.#store(all, { result }, before, after);
    return result;
  }

  /** A branch that expects another read is replaced. The results below it were valid, and are only forgotten. */
  #store(reads: readonly Read[], leaf: Leaf<Result>, before: Parts, after: Parts): void {
    let parent: Branch<Result> | null = null;
    let value: unknown;
    for (const read of reads) {
      const known: Tree<Result> | undefined = parent === null ? this.#root : parent.childFor(value);
      const branch: Branch<Result> =
        known instanceof Branch && isSameRead(known, read) ? known : new Branch(read);
      if (branch !== known) this.#attach(parent, value, branch);
      parent = branch;
      value = valueAt(read, before, after);
    }
    this.#attach(parent, value, leaf);
  }

  #attach(parent: Branch<Result> | null, value: unknown, child: Tree<Result>): void {
    if (parent === null) this.#root = child;
    else parent.setChild(value, child);
  }
}

/** Collects the reads of one evaluation in order, without duplicates. */
class ReadLog {
  readonly #library: LiveLibrary;
  /** Null after the evaluation. An action may have put a watched view into the state, which others then read. */
  #reads: Read[] | null = [];

  constructor(library: LiveLibrary) {
    this.#library = library;
  }

  readerOf(parts: Parts, isAfter: boolean): PartAt {
    const nodes: object[] = [];
    return (slot) => {
      if (!holdsNode(this.#library, slot)) {
        this.#note({ isAfter, slot, field: null });
        return parts[slot];
      }
      const node = slot - this.#library.variable.firstSlot;
      nodes[node] ??= this.#library.watched(parts[slot], (field) => this.#note({ isAfter, slot, field }));
      return nodes[node];
    };
  }

  close(): readonly Read[] {
    const reads = this.#reads!;
    this.#reads = null;
    return reads;
  }

  #note(read: Read): void {
    if (this.#reads === null) return;
    for (const known of this.#reads) if (isSameRead(known, read)) return;
    this.#reads.push(read);
  }
}

function valueAt({ isAfter, slot, field }: Read, before: Parts, after: Parts): unknown {
  const part = (isAfter ? after : before)[slot];
  return field === null ? part : (part as Readonly<Record<string, unknown>>)[field];
}

function isSameRead(one: Read, other: Read): boolean {
  return one.slot === other.slot && one.field === other.field && one.isAfter === other.isAfter;
}
