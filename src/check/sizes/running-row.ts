/** A row that waits for its lane, or is being searched. */
import type { RunInfo } from "../../report/run-info.ts";
import type { Progress } from "../../search/result.ts";
import type { PlannedRow, SearchedRow } from "./row.ts";

export class RunningRow {
  readonly row: PlannedRow;
  /** Rejects with a UserError if the spec refuses the row's options, or if the row is cancelled before it begins. */
  readonly done: Promise<SearchedRow>;
  /** Null if the row has ended before its spec was loaded. */
  readonly loaded: Promise<RunInfo | null>;
  readonly noteLoaded: (run: RunInfo | null) => void;
  readonly #cancelling = new AbortController();
  readonly #watchers = new Set<(progress: Progress) => void>();
  readonly #ended: Promise<false>;
  #isOver = false;
  #progress: Progress | null = null;

  constructor(row: PlannedRow, search: (self: RunningRow) => Promise<SearchedRow>, cancelling?: AbortSignal) {
    this.row = row;
    ({ promise: this.loaded, resolve: this.noteLoaded } = Promise.withResolvers<RunInfo | null>());
    if (cancelling?.aborted) this.cancel();
    cancelling?.addEventListener("abort", this.cancel);
    this.done = search(this).finally(() => {
      this.#isOver = true;
      this.noteLoaded(null);
      cancelling?.removeEventListener("abort", this.cancel);
    });
    this.#ended = Promise.allSettled([this.done]).then(() => false);
  }

  /** Null before the first one. */
  get progress(): Progress | null {
    return this.#progress;
  }

  get isCancelled(): boolean {
    return this.#cancelling.signal.aborted;
  }

  /** A row that has ended keeps its signal, because the explanation of its failure still uses it. */
  readonly cancel = (): void => {
    if (!this.#isOver) this.#cancelling.abort();
  };

  /** Returns a signal that also ends the search if the row is cancelled. */
  signalWith(interrupt: AbortSignal | undefined): AbortSignal {
    const { signal } = this.#cancelling;
    return interrupt === undefined ? signal : AbortSignal.any([interrupt, signal]);
  }

  noteProgress(progress: Progress): void {
    this.#progress = progress;
    for (const watch of this.#watchers) watch(progress);
  }

  /** Resolves with true when the progress meets the test, and with false if the row ends first. */
  until(test: (progress: Progress) => boolean): Promise<boolean> {
    const met = Promise.withResolvers<true>();
    const watch = (progress: Progress): void => {
      if (!test(progress)) return;
      this.#watchers.delete(watch);
      met.resolve(true);
    };
    this.#watchers.add(watch);
    return Promise.race([met.promise, this.#ended]);
  }
}
