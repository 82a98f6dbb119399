/**
 * Tests that the events of different rounds commute.
 *
 * A behaviour may record the events E of one step after the events F of a later round, while the search records E first.
 * Moving E past one F at a time gives the same history if F(E(h)) = E(F(h)) wherever the search has appended F both to
 * h and to E(h). Other combinations occur in no behaviour, so they need not commute.
 */
import type { Engine } from "../../engine/engine.ts";
import { attempted } from "../../engine/evaluation/attempted.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { breaksRounds } from "../reduce-off.ts";
import { ABSENT, PairMap, Rows } from "../sets/tables.ts";

/** The result of an append that throws. */
const THREW = -1;

/** The events that one step appends to one history. */
export interface Append {
  readonly slot: number;
  readonly round: number;
  readonly operations: readonly number[];
  readonly history: number;
}

export class EventCommutation {
  readonly #engine: Engine;
  /** A row has the events of a step for one history: the history's slot, the round, and then the operations. */
  readonly #batches = new Rows();
  /** A row has a batch, and a history to which the search has appended it. */
  readonly #appends = new Rows();
  readonly #results = new PairMap();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Returns whether the append is new. */
  note({ slot, round, operations, history }: Append): boolean {
    const { count } = this.#appends;
    return this.#appends.intern([this.#batches.intern([slot, round, ...operations]), history]) === count;
  }

  /** After `test`, the list has all renamings too. */
  get all(): Append[] {
    return Array.from({ length: this.#appends.count }, (_, append) => this.#appendAt(append));
  }

  /** Returns false if `mustEnd` has ended the test. */
  test(swaps: readonly Renaming[], mustEnd: () => boolean): boolean {
    // The loop also visits the renamings that it adds.
    for (let append = 0; append < this.#appends.count; append++)
      for (const swap of swaps) this.#noteRenamed(append, swap);
    for (let append = 0; append < this.#appends.count; append++) {
      if (mustEnd()) return false;
      const [later, history] = this.#appends.list(append);
      for (let earlier = 0; earlier < this.#batches.count; earlier++) this.#testPair(earlier, later, history);
    }
    return true;
  }

  #testPair(earlier: number, later: number, history: number): void {
    const batches = this.#batches;
    const slot = batches.at(later, 0);
    if (batches.at(earlier, 0) !== slot || batches.at(earlier, 1) >= batches.at(later, 1)) return;
    const between = this.#appended(earlier, history);
    // If the earlier events throw only here, the search has missed that error.
    if (between !== THREW) {
      if (this.#appends.find([later, between]) === ABSENT) return;
      if (this.#appended(later, between) === this.#appended(earlier, this.#appended(later, history))) return;
    }
    const { model, parts } = this.#engine;
    const rounds = `rounds ${batches.at(earlier, 1)} and ${batches.at(later, 1)}`;
    throw breaksRounds(
      `the history ${model.variables[parts.kindAt[slot]].name} depends on the order of the events of ${rounds}`,
    );
  }

  #appended(batch: number, history: number): number {
    const known = history === THREW ? THREW : this.#results.get(batch, history);
    if (known !== ABSENT) return known;
    const { parts } = this.#engine;
    parts.resizeIfNeeded();
    const operations = this.#batches.list(batch).slice(2);
    const result = attempted(() =>
      operations.reduce((part, code) => parts.operations.apply(code, part), history),
    );
    return this.#results.set(batch, history, result ?? THREW);
  }

  #appendAt(append: number): Append {
    const [batch, history] = this.#appends.list(append);
    const [slot, round, ...operations] = this.#batches.list(batch);
    return { slot, round, operations, history };
  }

  #noteRenamed(append: number, swap: Renaming): void {
    const { parts } = this.#engine;
    const { slot, round, operations, history } = this.#appendAt(append);
    parts.resizeIfNeeded();
    const renamed = operations.map((code) => parts.renameOperation(code, swap, swap.slots));
    this.note({
      slot: swap.slots[slot],
      round,
      operations: renamed,
      history: parts.rename(parts.kindAt[slot], history, swap),
    });
  }
}
