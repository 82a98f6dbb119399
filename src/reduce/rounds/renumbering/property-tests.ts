/**
 * Tests that an evaluation of a property stands for those with all real numbers. With other numbers in the same order, it
 * must give the same answer, and read nothing more. That also holds for each round that a lagging node may have.
 */

import { readsOrder } from "../../../engine/evaluation/call-frame.ts";
import { ask } from "../../../engine/evaluation/evaluate-spec.ts";
import { type ObservedParts, type Read, Recorder } from "../../../engine/evaluation/observe.ts";
import type { ObjectionError } from "../../../engine/objections/objection-error.ts";
import type { CheckInstance } from "../../../engine/properties/check.ts";
import type { AskedCheck } from "../../../engine/properties/checks.ts";
import { breaksRounds } from "../../reduce-off.ts";
import { maskOf } from "../../sets/field-mask.ts";
import { entriesOf, StandIns } from "./by-round.ts";
import { type RenumberingContext, supposed } from "./frame.ts";
import { ascending, LAGGING, LAGGING_REMEDY, type Numbering, ONLY_ORDER, OPEN } from "./numbers.ts";
import { Patterns } from "./patterns.ts";

interface Answered {
  /** Null if the property has failed. */
  readonly answer: boolean | null;
  readonly recorder: Recorder;
  readonly readsOrder: boolean;
}

export class PropertyTests {
  readonly #frame: RenumberingContext;
  readonly #tested = new Map<CheckInstance, Set<string>>();
  readonly #patterns: Patterns;
  /** The patterns whose tests cover all their renamings. */
  readonly #testedRenamed = new Set<string>();
  /** Whether any evaluation of the current test has read the order of ids. */
  #hasReadOrder = false;

  constructor(frame: RenumberingContext) {
    this.#frame = frame;
    this.#patterns = new Patterns(frame);
  }

  test(asked: AskedCheck): void {
    const { numbers, space } = this.#frame;
    const { parts } = space.engine;
    const first = answered(asked, parts.observed(asked.before), parts.observed(asked.after));
    this.#hasReadOrder = first.readsOrder;
    const { reads } = first.recorder;
    const all = reads.flatMap((read) => this.#roundsIn(asked, read));
    const lagging = this.#laggingSlot(asked, reads);
    const rounds = ascending(all.map((round) => (round === LAGGING ? OPEN : round)));
    const { exact, renamed } = this.#patternsOf(asked, first, rounds);
    if (this.#tested.getOrInsertComputed(asked.instance, () => new Set()).has(exact)) return;
    if (renamed !== null && this.#testedRenamed.has(renamed)) return;
    const stored = reads
      .filter(({ slot, side }) => slot === lagging && side === 0)
      .flatMap((read) => this.#roundsIn(asked, read));
    for (const numbering of numbers.numberings(rounds))
      for (const one of lagging === null ? [numbering] : numbers.withLagging(numbering, stored))
        this.#expectSame(asked, first, one, null);
    this.#tested.get(asked.instance)!.add(exact);
    if (renamed !== null && !this.#hasReadOrder) this.#testedRenamed.add(renamed);
  }

  /** Returns the same texts for two evaluations that have the same tests. */
  #patternsOf(
    { check, instance, before, after }: AskedCheck,
    { answer, recorder: { reads } }: Answered,
    rounds: readonly number[],
  ): { exact: string; renamed: string | null } {
    const { parts } = this.#frame.space.engine;
    const numbering = this.#frame.numbers.dense(rounds);
    const states = [before, after].map((state) => this.#renumbered(state, reads, numbering));
    const values = reads.map(({ side, slot, field }) => {
      const [kind, part] = [parts.kindAt[slot], states[side][slot]];
      const position = parts.positionOf(kind, part, field);
      return [side, slot, position, position < 0 ? part : parts.member(kind, part, position)];
    });
    const common = `${check.ordinal} ${answer} ${rounds.includes(OPEN)}`;
    const renamed = this.#patterns.ofRenamedReads(instance.bound, reads, states);
    return { exact: `${common} ${values}`, renamed: renamed && `${common} ${renamed}` };
  }

  /** Returns the slot of the lagging node whose round the property has read, or null. */
  #laggingSlot(asked: AskedCheck, reads: readonly Read[]): number | null {
    const ofLagging = reads.filter((read) => this.#roundsIn(asked, read).includes(LAGGING));
    const [slot = null, other] = new Set(ofLagging.map((read) => read.slot));
    if (other === undefined) return slot;
    const { name } = asked.check;
    throw breaksRounds(`${name} reads the rounds of two nodes that lag; ${LAGGING_REMEDY}`, name);
  }

  #roundsIn({ before, after }: AskedCheck, { side, slot, field }: Read): readonly number[] {
    const { space, clock, occurrences } = this.#frame;
    const { variable } = space.sets.components.cellAt[slot];
    const part = (side === 0 ? before : after)[slot];
    if (variable.role === "history") return occurrences.history(variable).content.roundsIn(part);
    if (variable !== clock.variable) return [];
    return occurrences.inRecord(part, maskOf(space.engine.parts.positionOf(variable.ordinal, part, field)));
  }

  #expectSame(asked: AskedCheck, first: Answered, numbering: Numbering, guess: number | null): void {
    const { answer, recorder } = first;
    const { numbers, space } = this.#frame;
    space.trees.makeRoom();
    const standIns = new StandIns(
      (key) => typeof key === "number" && (key <= numbers.initial || key === numbering.get(OPEN)),
      guess,
    );
    const partsOf = (state: Int32Array): ObservedParts =>
      this.#withStandIns(this.#renumbered(state, recorder.reads, numbering), standIns);
    const before = partsOf(asked.before);
    const after = asked.after === asked.before ? before : partsOf(asked.after);
    const found = answered(asked, before, after);
    this.#hasReadOrder ||= found.readsOrder;
    if (standIns.misused !== null)
      throw off(
        asked,
        `uses \`${standIns.misused}\` on a history of \`renumber.byRound\`; it may only look up one closed round, or call every or some without the keys`,
      );
    const isKnown = (read: Read): boolean => recorder.has(read) || recorder.has({ ...read, field: null });
    if (found.answer !== answer || !found.recorder.reads.every(isKnown)) {
      const counts = standIns.hasVisited ? "counts the entries of a history of `renumber.byRound`, or " : "";
      const { name } = asked.check;
      throw breaksRounds(`${name} ${counts}depends on ${causeOf(numbering, guess)}`, name);
    }
    if (guess === null)
      for (const at of standIns.candidates.keys()) this.#expectSame(asked, first, numbering, at);
  }

  #renumbered(state: Int32Array, reads: readonly Read[], numbering: Numbering): Int32Array {
    const { space, clock, occurrences } = this.#frame;
    const ids = state.slice();
    for (const slot of new Set(reads.map((read) => read.slot))) {
      const { variable } = space.sets.components.cellAt[slot];
      if (variable === clock.variable) ids[slot] = occurrences.record(state[slot], numbering);
      else if (variable.role === "history")
        ids[slot] = occurrences.history(variable).whole.renumbered(state[slot], numbering);
    }
    return ids;
  }

  #withStandIns(state: Int32Array, standIns: StandIns): ObservedParts {
    const { space, definition } = this.#frame;
    const observed = space.engine.parts.observed(state);
    const value = (slot: number): unknown => {
      const { variable } = space.sets.components.cellAt[slot];
      const part = observed.value(slot);
      return definition.byRound.includes(variable) ? standIns.forProperty(entriesOf(variable, part)) : part;
    };
    return { ...observed, value };
  }
}

/** Returns the reads that decide an answer, without the records that the property gets but does not use. */
export function usedReads(asked: AskedCheck, { space }: RenumberingContext): readonly Read[] {
  const { parts } = space.engine;
  return answered(asked, parts.observed(asked.before), parts.observed(asked.after)).recorder.reads;
}

function answered({ check, instance }: AskedCheck, before: ObservedParts, after: ObservedParts): Answered {
  const recorder = new Recorder();
  recorder.notesUnused = false;
  const answer = supposed(() => ask(check.question, instance.bound, before, after, recorder));
  return {
    answer: typeof answer === "boolean" ? answer : null,
    recorder,
    readsOrder: answer === null || readsOrder(),
  };
}

function causeOf(numbering: Numbering, guess: number | null): string {
  if (guess !== null) return "the entry of one closed round in a history of `renumber.byRound`";
  if (numbering.has(LAGGING)) return `the round of a node that lags; ${LAGGING_REMEDY}`;
  if (numbering.size === 0) return "the numbers of rounds";
  return `the numbers of the rounds ${[...numbering.values()].join(", ")}; ${ONLY_ORDER}`;
}

function off({ check: { name } }: AskedCheck, what: string): ObjectionError {
  return breaksRounds(`${name} ${what}`, name);
}
