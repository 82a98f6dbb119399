/**
 * The queue of a search that knows how far each state has come. It takes in turn a state of the highest rank, and one of each
 * rank.
 */
export class RankedQueue<State> {
  readonly #ranks: { readonly states: State[]; next: number }[] = [];
  #turn = 0;

  push(state: State, rank: number): void {
    while (this.#ranks.length <= rank) this.#ranks.push({ states: [], next: 0 });
    this.#ranks[rank].states.push(state);
  }

  pop(): State | undefined {
    const open = this.#ranks.filter(({ states, next }) => next < states.length);
    const turn = this.#turn++;
    const rank = turn % 2 === 0 ? open.at(-1) : open[(turn >> 1) % open.length];
    return rank?.states[rank.next++];
  }
}
