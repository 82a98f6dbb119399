/** Confirms the failures of a continuing batch one after another, while its workers go on walking. */
import { isDeepStrictEqual } from "node:util";
import type { WalkFailure } from "../../walks/batch.ts";
import { confirm } from "./confirm.ts";
import type { StageResult } from "./ending.ts";
import { type Suspect, suspectOf } from "./findings.ts";
import type { SimulationState } from "./state.ts";

export class CauseQueue {
  readonly #state: SimulationState;
  readonly #keepsIgnored: boolean;
  /** By walk: the candidates that are being shrunk, or that wait for their confirmation. */
  readonly #open = new Map<number, WalkFailure>();
  readonly #ending = new AbortController();
  #confirmed: Promise<void> = Promise.resolve();
  #outcome: StageResult = null;
  #error: { readonly thrown: unknown } | null = null;

  constructor(state: SimulationState, keepsIgnored: boolean) {
    this.#state = state;
    this.#keepsIgnored = keepsIgnored;
  }

  /** Aborted if a confirmation has ended the simulation. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /** The outcome of the last confirmation. */
  get outcome(): StageResult {
    return this.#outcome;
  }

  add(candidate: WalkFailure): void {
    this.#open.set(candidate.walk, candidate);
    this.#noteOpenFailure();
    if (candidate.route !== null) this.#confirmed = this.#confirmed.then(() => this.#confirm(candidate));
  }

  /** Waits for the remaining confirmations. The failures that have got none stay the simulation's suspects. */
  async drained(): Promise<void> {
    await this.#confirmed;
    const { findings } = this.#state;
    findings.waiting = this.#openFailures().filter(
      ({ key }) => !isDeepStrictEqual(key, findings.suspect?.key),
    );
    if (this.#error !== null) throw this.#error.thrown;
  }

  async #confirm(candidate: WalkFailure): Promise<void> {
    if (this.signal.aborted) return;
    const state = this.#state;
    const suspect = suspectOf(candidate, this.#keepsIgnored);
    try {
      // The progress line stays that of the walks.
      this.#outcome = await confirm(state, suspect, { onProgress: () => {} });
    } catch (thrown) {
      this.#error = { thrown };
    }
    if (state.findings.suspect !== suspect) this.#open.delete(candidate.walk);
    if (this.#outcome !== null || this.#error !== null) this.#ending.abort();
    this.#noteOpenFailure();
  }

  /** The simulation has one suspect. That must not be a warning while a failure is open. */
  #noteOpenFailure(): void {
    const state = this.#state;
    const { suspect } = state.findings;
    if (suspect !== null && !state.tolerates(suspect.failure)) return;
    const failing = this.#openFailures().at(0);
    if (failing !== undefined) state.noteSuspect(failing, "shrinking");
  }

  #openFailures(): Suspect[] {
    const failing = [...this.#open.values()].filter(({ failure }) => !this.#state.tolerates(failure));
    return failing.map((one) => suspectOf(one, this.#keepsIgnored));
  }
}
