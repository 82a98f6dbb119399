/**
 * The boxes that wait for their expansion, level by level. The order affects no verdict.
 *
 * With any number of rounds (rounds/renumbering), most closed boxes are dominated by later ones. So they wait until the
 * open boxes are done. A round that closes right after its first step often gives such a larger box, so these rounds
 * come before all others.
 *
 * Such a search postpones more. The closed boxes with most budget left come first, because they lead to boxes that widen
 * the others. The steps of competing nodes come last, because most of their boxes are dominated by then.
 */
import { type BoxStore, MANY_BOXES, NO_BOX } from "../sets/box-store.ts";

/** So many boxes take the steps of competing nodes at once. That finds a mistake in the first elections without delay. */
const EAGER_BOXES = 300;

/** Postponed work is due once the store has grown by this factor. So a search that never ends still gets to it. */
const DELAY_FACTOR = 8;

type Store = Pick<BoxStore, "count" | "parentOf" | "budgetLeftIn">;

export interface BoxLevel {
  readonly boxes: readonly number[];
  /** Whether the boxes were expanded before, without the steps of competing nodes. */
  readonly takesCompetingSteps: boolean;
}

export class BoxQueue {
  readonly #isCompact: boolean;
  readonly #store: Store;
  readonly #closed = new Set<number>();
  readonly #first: number[] = [];
  readonly #open: number[] = [];
  readonly #last: number[] = [];
  readonly #postponed: number[] = [];

  constructor(store: Store, isCompact: boolean) {
    this.#isCompact = isCompact;
    this.#store = store;
  }

  push(index: number, isClosed: boolean): void {
    if (isClosed) this.#closed.add(index);
    if (this.#opensRound(isClosed ? this.#store.parentOf(index) : index)) this.#first.push(index);
    else (isClosed ? this.#last : this.#open).push(index);
  }

  postponesCompetingSteps(index: number): boolean {
    return this.#isCompact && index >= EAGER_BOXES;
  }

  pushPostponed(index: number): void {
    this.#postponed.push(index);
  }

  /** Removes the boxes of the next level. Returns none if the search is complete. */
  takeLevel(): BoxLevel {
    const due = this.#takeDue(this.#postponed);
    if (due.length > 0) return { boxes: due.reverse(), takesCompetingSteps: true };
    const boxes = this.#takeNew();
    if (boxes.length > 0) return { boxes, takesCompetingSteps: false };
    // Later boxes are larger, so their results tend to dominate those of earlier ones.
    return { boxes: this.#postponed.splice(0).reverse(), takesCompetingSteps: true };
  }

  #takeNew(): number[] {
    const next = [this.#first, this.#open, this.#last].find(({ length }) => length > 0) ?? [];
    if (!this.#isCompact) return next.splice(0);
    const due = [...this.#takeDue(this.#open), ...this.#takeDue(this.#last)];
    return due.concat(next === this.#last ? this.#takeRichest(next) : next.splice(0));
  }

  #takeRichest(boxes: number[]): number[] {
    const store = this.#store;
    const most = boxes.reduce((amount, index) => Math.max(amount, store.budgetLeftIn(index)), 0);
    return takeFrom(boxes, (index) => store.budgetLeftIn(index) === most);
  }

  #takeDue(boxes: number[]): number[] {
    return takeFrom(boxes, (index) => this.#store.count > DELAY_FACTOR * Math.max(index, EAGER_BOXES));
  }

  #opensRound(index: number): boolean {
    const parent = index === NO_BOX ? NO_BOX : this.#store.parentOf(index);
    return parent !== NO_BOX && (this.#closed.has(parent) || this.#store.parentOf(parent) === MANY_BOXES);
  }
}

/** Removes the wanted boxes from a list, and returns them. */
function takeFrom(boxes: number[], isWanted: (index: number) => boolean): number[] {
  const taken: number[] = [];
  for (const index of boxes.splice(0)) (isWanted(index) ? taken : boxes).push(index);
  return taken;
}
