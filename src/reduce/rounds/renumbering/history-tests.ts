/**
 * Tests the appends to histories. Each must give the corresponding result with other numbers in the same order, and the
 * events of different rounds must commute. events.ts explains that condition. Here, the search has met the two batches
 * of events under different numberings, so they are tried in all interleavings.
 */
import { applied } from "../../../engine/evaluation/evaluate-spec.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { breaksRounds } from "../../reduce-off.ts";
import type { Append } from "../events.ts";
import { entriesOf, StandIns } from "./by-round.ts";
import { type RenumberingContext, supposed } from "./frame.ts";
import { ascending, type Numbering, ONLY_ORDER } from "./numbers.ts";

type Batch = Omit<Append, "history">;

export class HistoryTests {
  readonly #frame: RenumberingContext;

  constructor(frame: RenumberingContext) {
    this.#frame = frame;
  }

  test(append: Append): void {
    const { occurrences, numbers, definition } = this.#frame;
    const variable = this.#variableOf(append);
    const { whole, content } = occurrences.history(variable);
    const result = this.#appended(append, append.history);
    // The search itself reports a failure.
    if (result === null) return;
    if (definition.byRound.includes(variable)) this.#testOwnEntry(append, variable);
    const rounds = this.#roundsIn(append);
    const corresponds = (numbering: Numbering): boolean => {
      const other = this.#renumbered(append, numbering);
      return this.#appended(other, other.history) === whole.renumbered(result, numbering);
    };
    const isComputed = content.roundsIn(result).some((round) => !rounds.includes(round));
    if (isComputed || !numbers.numberings(rounds).every(corresponds))
      throw breaksRounds(
        `the history ${variable.name} depends on the numbers of rounds; ${ONLY_ORDER}, and \`renumber.byRound\` each Map with rounds as keys`,
      );
  }

  /** `appends`: all that the search has made, under all renamings. Returns false if `mustEnd` has ended the test. */
  testOrder(appends: readonly Append[], mustEnd: () => boolean): boolean {
    const { numbers, definition } = this.#frame;
    const tested = appends.filter((append) => !definition.byRound.includes(this.#variableOf(append)));
    const known = new Map(tested.map((append) => [this.#patternOf(append), append]));
    const batches = new Map(tested.map((batch) => [this.#patternOfBatch(batch), batch]));
    for (const later of known.values())
      for (const earlier of batches.values()) {
        if (mustEnd()) return false;
        if (earlier.slot !== later.slot) continue;
        for (const [first, second] of numbers.interleavings(
          this.#roundsInBatch(earlier),
          this.#roundsIn(later),
        ))
          this.#testPair(this.#renumberedBatch(earlier, first), this.#renumbered(later, second), known);
      }
    return true;
  }

  #testPair(earlier: Batch, later: Append, known: ReadonlyMap<string, Append>): void {
    const between = this.#appended(earlier, later.history);
    if (between !== null) {
      if (!known.has(this.#patternOf({ ...later, history: between }))) return;
      if (this.#appended(later, between) === this.#appended(earlier, this.#appended(later, later.history)))
        return;
    }
    const rounds = `rounds ${earlier.round} and ${later.round}`;
    throw breaksRounds(
      `the history ${this.#variableOf(later).name} depends on the order of the events of ${rounds}`,
    );
  }

  #testOwnEntry({ round, operations, history }: Append, variable: StateVariable): void {
    const { parts } = this.#frame.space.engine;
    const standIns = new StandIns((key) => key === round);
    const events = operations.map((code) => parts.value(...parts.operations.appended(code)));
    const before = standIns.forAppend(entriesOf(variable, parts.value(variable.ordinal, history)));
    const after = supposed(() =>
      events.reduce((part, event) => applied(variable, part, "record", event), before),
    );
    if (standIns.misused !== null || !standIns.has(after))
      throw breaksRounds(
        `the history ${variable.name} is in \`renumber.byRound\`, so it may only get, set or update the entry of the step's round`,
      );
  }

  /** Returns null if an append throws. */
  #appended({ operations }: Batch, history: number | null): number | null {
    if (history === null) return null;
    const { parts } = this.#frame.space.engine;
    parts.resizeIfNeeded();
    return supposed(() => operations.reduce((part, code) => parts.operations.apply(code, part), history));
  }

  #variableOf({ slot }: Batch): StateVariable {
    return this.#frame.space.sets.components.cellAt[slot].variable;
  }

  #roundsInBatch(batch: Batch): number[] {
    const { occurrences, numbers } = this.#frame;
    const inEvents = batch.operations.flatMap((code) =>
      occurrences.inOperation(code, this.#variableOf(batch)),
    );
    return ascending([batch.round, ...inEvents]).filter((round) => round > numbers.initial);
  }

  #roundsIn(append: Append): number[] {
    const { content } = this.#frame.occurrences.history(this.#variableOf(append));
    return ascending([...this.#roundsInBatch(append), ...content.roundsIn(append.history)]);
  }

  #renumberedBatch(batch: Batch, numbering: Numbering): Batch {
    const { occurrences } = this.#frame;
    return {
      slot: batch.slot,
      round: numbering.get(batch.round) ?? batch.round,
      operations: batch.operations.map((code) =>
        occurrences.operation(code, this.#variableOf(batch), numbering),
      ),
    };
  }

  #renumbered(append: Append, numbering: Numbering): Append {
    const { whole } = this.#frame.occurrences.history(this.#variableOf(append));
    return {
      ...this.#renumberedBatch(append, numbering),
      history: whole.renumbered(append.history, numbering),
    };
  }

  /** Returns the same text for all appends that differ only in their numbering. */
  #patternOf(append: Append): string {
    return JSON.stringify(this.#renumbered(append, this.#frame.numbers.dense(this.#roundsIn(append))));
  }

  #patternOfBatch(batch: Batch): string {
    return JSON.stringify(
      this.#renumberedBatch(batch, this.#frame.numbers.dense(this.#roundsInBatch(batch))),
    );
  }
}
