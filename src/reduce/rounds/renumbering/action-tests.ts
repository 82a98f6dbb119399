/**
 * Tests that an evaluation of an action stands for those with all real numbers:
 * - With other numbers in the same order, it has the corresponding outcomes, whatever the round of a lagging node is.
 * - It stores only rounds that it has read, and the round that it enters. Without a message, that is the next round.
 * - A lagging node can repeat the action that enters the next round, so it can catch up.
 * - A delivery to a lagging node reads no forgotten field, and overwrites them all if it has an effect.
 *
 * A relaxed search needs only the first two conditions. It learns from the evaluations instead (relaxed/learner.ts).
 */

import { assert } from "../../../base/assert.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { isOfMessage } from "../../../engine/parts/operations.ts";
import { writesOf } from "../../../engine/transitions/action-evaluations.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import {
  ALL_FIELDS,
  type FieldMask,
  maskFromBits,
  maskOf,
  NO_FIELDS,
  overlaps,
  unionOf,
  without,
} from "../../sets/field-mask.ts";
import type { SlotView } from "../../sets/local-sets.ts";
import { isOfAction, off } from "../acts.ts";
import { REMEDIES } from "../infer/remedies.ts";
import type { RelaxationLearner } from "../relaxed/learner.ts";
import { type RenumberingContext, supposed } from "./frame.ts";
import { ascending, LAGGING, type Numbering, ONLY_ORDER, OPEN } from "./numbers.ts";
import { type CallWithRecord, Patterns } from "./patterns.ts";

interface Outcome {
  readonly after: number;
  /** The mask of the fields that the outcome writes. */
  readonly written: FieldMask;
  readonly others: readonly { readonly variable: StateVariable; readonly code: number }[];
}

interface Result {
  readonly outcomes: readonly Outcome[];
  readonly hasFailed: boolean;
}

/** The reads of an action's first evaluations. The search assumes that other numberings add no read. */
export interface AssumedReads {
  readonly fields: FieldMask;
  readonly readsOrder: boolean;
}

/** Tests the numberings of cases elsewhere (apart/tests-apart.ts). */
export interface TestTaker {
  /** If it returns true, the search may assume that the test passes and reads nothing more. */
  takes(one: CallWithRecord, assumed: AssumedReads): boolean;
  /** Reports a case whose test has read more. */
  keep(one: CallWithRecord): void;
  /** Throws if a test that it has taken is known to have failed. */
  expectNoFailure(): void;
}

const FAILED: Result = { outcomes: [], hasFailed: true };

export class ActionTests {
  readonly #frame: RenumberingContext;
  readonly #state: Int32Array;
  /** The mask of the fields that any evaluation of the current case has read. */
  #read = NO_FIELDS;
  /** False while no such evaluation has read the record, as in the loss of a message. */
  #hasRead = false;
  /** For the deliveries to lagging nodes: the mask of the fields whose old values matter. */
  readonly #exposed = new Map<Instance, FieldMask>();
  /** Whether any evaluation of the current case has read the order of ids. */
  #hasReadOrder = false;
  readonly #patterns: Patterns;
  /** By the pattern of a case that has passed with all numberings: the lists of rounds with which the search has met it. */
  readonly #passed = new Map<string, Set<string>>();
  readonly #taker: TestTaker | null;
  readonly #learner: RelaxationLearner | null;

  constructor(
    frame: RenumberingContext,
    start: Int32Array,
    taker: TestTaker | null,
    learner: RelaxationLearner | null = null,
  ) {
    this.#learner = learner;
    this.#taker = taker;
    this.#patterns = new Patterns(frame);
    this.#frame = frame;
    this.#state = start.slice();
  }

  /** Tests an evaluation. Returns the reads that decide the test, which the search must distinguish too. */
  test(instance: Instance, message: number, state: Int32Array, slot: number): SlotView[] {
    const { space, roundMask } = this.#frame;
    const one: CallWithRecord = { instance, message, slot, record: state[slot] };
    this.#read = unionOf(maskOf(0), roundMask);
    this.#hasRead = false;
    this.#hasReadOrder = false;
    const result = this.#evaluate(one, this.#isWaiting(one));
    // A forgotten field could make a test fail, and a test may read more fields.
    this.#learner?.note(one, this.#read, result.outcomes);
    for (const outcome of result.outcomes) this.#testOutcome(one, outcome);
    this.#testUnlessPassed(one, result);
    if (this.#learner !== null) this.#learner.note(one, this.#read, result.outcomes);
    else if (message >= 0 && this.#lags(one)) this.#noteExposed(one, result);
    if (!this.#hasRead && result.outcomes.every(({ written }) => written === NO_FIELDS) && message >= 0)
      return [];
    return space.trees.views(slot, unionOf(this.#read, this.#learner?.live.control ?? NO_FIELDS));
  }

  /** Tests the numberings of a case that a TestTaker has taken. Returns whether they read only what was assumed. */
  confirms(one: CallWithRecord, assumed: AssumedReads): boolean {
    this.#read = assumed.fields;
    this.#hasReadOrder = assumed.readsOrder;
    this.#testNumberings(one, this.#evaluate(one, this.#isWaiting(one)));
    return this.#hasReadOnly(assumed);
  }

  /** Tests the deliveries so far against the fields that `forget` has changed so far. */
  testForgotten(): void {
    for (const [instance, exposed] of this.#exposed)
      if (overlaps(exposed, this.#frame.clock.fieldsForgotten))
        throw off(
          { instance },
          "reads a field that `forget` changes, or does not reset it, when a node enters a round",
        );
  }

  #lags({ record }: CallWithRecord): boolean {
    const { clock, numbers } = this.#frame;
    return clock.ofRecord(record) > numbers.initial && clock.ofRecord(record) < OPEN;
  }

  /** Whether the search takes only those steps of this case that enter a round. */
  #isWaiting(one: CallWithRecord): boolean {
    return this.#lags(one) && (one.message < 0 || this.#frame.clock.ofMessage(one.message) === LAGGING);
  }

  #roundsRead({ message, record }: CallWithRecord): number[] {
    const { occurrences } = this.#frame;
    const received = message < 0 ? [] : occurrences.messages.roundsIn(message);
    return [...occurrences.inRecord(record, this.#read), ...received].filter((round) => round !== LAGGING);
  }

  #testOutcome(one: CallWithRecord, outcome: Outcome): void {
    const { clock, occurrences, roundMask } = this.#frame;
    const [from, to] = [clock.ofRecord(one.record), clock.ofRecord(outcome.after)];
    const known = [...this.#roundsRead(one), ...(to === LAGGING ? [] : [to])];
    const isIdle = one.message >= 0 && outcome.after === one.record;
    const { operations } = this.#frame.space.engine.parts;
    const made = outcome.others.filter(
      ({ code }) => one.message < 0 || operations.messageTaken(code) !== one.message,
    );
    const stored = [
      ...occurrences.inRecord(outcome.after, isIdle ? NO_FIELDS : unionOf(outcome.written, roundMask)),
      ...made.flatMap(({ code, variable }) => occurrences.inOperation(code, variable)),
    ];
    if (stored.includes(LAGGING)) throw off(one, "stores or sends the round that its node leaves");
    if (stored.some((round) => !known.includes(round))) throw off(one, `computes a round; ${ONLY_ORDER}`);
    if (one.message >= 0 || to <= from) return;
    if (to > from + 1) throw off(one, "raises the round of its node by more than 1");
    if (from === LAGGING) this.#testRepeated(one, outcome);
    else assert(!this.#lags(one), "closing gives each node the round of a lagging node", from);
  }

  /** The search lets each lagging node enter the open round. A real node may need several steps for that. */
  #testRepeated(one: CallWithRecord, outcome: Outcome): void {
    if (this.#frame.clock.variable.slots.length === 1) return;
    const onlySends = outcome.others.every(({ variable }) => variable.network !== null);
    const { outcomes } = this.#evaluate({ ...one, record: outcome.after }, true);
    const expected = this.#textOf(this.#renumbered(outcome, new Map([[OPEN, OPEN + 1]])));
    if (onlySends && outcomes.some((again) => this.#textOf(again) === expected)) return;
    if (this.#learner === null)
      throw off(one, "starts a round, but a node cannot repeat it at once without another effect");
    this.#learner.relaxation.rules.add("jumps");
  }

  /** If an equal case has passed, one numbering shows that the numbers of this case agree with all others. */
  #testUnlessPassed(one: CallWithRecord, result: Result): void {
    // The tests would have to show whether other numbers lead to a read.
    if (!this.#hasRead) return this.#testNumberings(one, result);
    const fields = this.#read;
    const numbering = this.#denseNumberingOf(one);
    const dense = this.#renumberedCase(one, numbering);
    const places = `${numbering.get(LAGGING)} ${numbering.get(OPEN)}`;
    const exact = this.#patterns.ofCase(dense, fields);
    const renamed = this.#hasReadOrder ? null : this.#patterns.ofRenamedCase(dense, fields);
    const patternOf = (): string => `${places} ${renamed === null || this.#hasReadOrder ? exact : renamed}`;
    const rounds = [...numbering.keys()].join();
    if (this.#passed.get(patternOf())?.has(rounds)) return;
    this.#testNumbering(one, result, numbering);
    if (this.#read !== fields) this.#testNumberings(one, result);
    else if (!this.#passed.has(patternOf())) this.#testHereOrApart(one, result);
    // The pattern says nothing about a further field that a test has read.
    if (this.#read === fields)
      this.#passed.getOrInsertComputed(patternOf(), () => new Set<string>()).add(rounds);
  }

  #testHereOrApart(one: CallWithRecord, result: Result): void {
    const assumed = { fields: this.#read, readsOrder: this.#hasReadOrder };
    if (this.#taker?.takes(one, assumed)) return;
    this.#testNumberings(one, result);
    if (!this.#hasReadOnly(assumed)) this.#taker?.keep(one);
  }

  #hasReadOnly({ fields, readsOrder }: AssumedReads): boolean {
    return this.#read === fields && this.#hasReadOrder === readsOrder;
  }

  #testNumberings(one: CallWithRecord, result: Result): void {
    // Another numbering may lead to a further field, which may have further rounds.
    for (let mask = NO_FIELDS; mask !== this.#read;) {
      mask = this.#read;
      for (const numbering of this.#numberingsOf(one))
        if (mask === this.#read) this.#testNumbering(one, result, numbering);
    }
  }

  /** Returns one of `#numberingsOf` that gives different rounds different numbers. */
  #denseNumberingOf(one: CallWithRecord): Numbering {
    const { clock, numbers } = this.#frame;
    const round = clock.ofRecord(one.record);
    const hasNext = round === LAGGING || round === OPEN;
    return numbers.dense(ascending([...this.#roundsRead(one), ...(hasNext ? [round, round + 1] : [])]));
  }

  #renumberedCase(one: CallWithRecord, numbering: Numbering): CallWithRecord {
    const { occurrences } = this.#frame;
    const message = one.message < 0 ? one.message : occurrences.messages.renumbered(one.message, numbering);
    return { ...one, message, record: occurrences.record(one.record, numbering) };
  }

  #numberingsOf(one: CallWithRecord): Numbering[] {
    const { clock, numbers, occurrences } = this.#frame;
    const round = clock.ofRecord(one.record);
    const rounds = this.#roundsRead(one);
    const numberings = numbers.numberings(ascending(round === LAGGING ? [...rounds, OPEN] : rounds));
    if (round === OPEN) return numberings.map((to) => new Map(to).set(OPEN + 1, to.get(OPEN)! + 1));
    if (round !== LAGGING) return numberings;
    if (this.#isWaiting(one)) return numberings.map((to) => new Map(to).set(LAGGING, to.get(OPEN)! - 1));
    return numberings.flatMap((to) => numbers.withLagging(to, occurrences.inRecord(one.record, this.#read)));
  }

  #testNumbering(one: CallWithRecord, { outcomes, hasFailed }: Result, numbering: Numbering): void {
    const { clock } = this.#frame;
    const { message, record } = this.#renumberedCase(one, numbering);
    const readBefore = this.#read;
    const found = this.#evaluate({ ...one, message, record }, this.#isWaiting(one));
    // The caller repeats the test with the new fields.
    if (this.#read !== readBefore) return;
    const expected = outcomes.map((outcome) => this.#renumbered(outcome, numbering));
    if (found.hasFailed === hasFailed && this.#textOfAll(found.outcomes) === this.#textOfAll(expected))
      return;
    const given = message < 0 ? Number.NEGATIVE_INFINITY : clock.ofMessage(message);
    if (
      given > clock.ofRecord(record) &&
      found.outcomes.some(({ after }) => clock.ofRecord(after) === given + 1)
    )
      throw off(
        one,
        `adopts the round of ${clock.showMessage(message)} and starts the next round in the same step. ${REMEDIES.adopting}`,
      );
    const receiving = message < 0 ? "" : ` receives ${clock.showMessage(message)} and`;
    const leaving = this.#lags(one) ? ", or on the round that the node leaves" : "";
    throw off(
      one,
      `depends on the numbers of rounds when a node${receiving} is in round ${clock.ofRecord(record)}${leaving}; ${ONLY_ORDER}`,
    );
  }

  #noteExposed({ instance, record }: CallWithRecord, { outcomes }: Result): void {
    let exposed = unionOf(this.#read, this.#exposed.get(instance) ?? NO_FIELDS);
    for (const { after, written } of outcomes)
      exposed = unionOf(exposed, after === record ? written : without(ALL_FIELDS, written));
    this.#exposed.set(instance, exposed);
  }

  /** `onlyEntering`: omits the outcomes that stay in their round, and counts a failure as no outcome. */
  #evaluate(one: CallWithRecord, onlyEntering: boolean): Result {
    const { space, clock } = this.#frame;
    const { parts, transitions } = space.engine;
    space.trees.makeRoom();
    this.#state[one.slot] = one.record;
    const evaluation = supposed(() => transitions.observe(one.instance, one.message, this.#state));
    this.#hasReadOrder ||= evaluation?.readsOrder ?? true;
    if (evaluation === null) this.#read = ALL_FIELDS;
    for (const { slot, field } of evaluation?.reads ?? []) {
      this.#hasRead ||= slot === one.slot;
      if (slot === one.slot)
        this.#read = unionOf(this.#read, maskOf(parts.positionOf(clock.variable.ordinal, one.record, field)));
      else if (isOfAction(space.trees.view(slot)))
        throw off(one, `reads ${this.#variableAt(slot).describe(slot)}`);
    }
    const outcomes = evaluation?.outcomes.map(({ steps }) => this.#outcomeOf(one, steps)) ?? [];
    if (!onlyEntering) return evaluation?.error === null ? { outcomes, hasFailed: false } : FAILED;
    const round = clock.ofRecord(one.record);
    return { outcomes: outcomes.filter(({ after }) => clock.ofRecord(after) > round), hasFailed: false };
  }

  #outcomeOf(one: CallWithRecord, steps: Int32Array): Outcome {
    const { operations } = this.#frame.space.engine.parts;
    const others: Outcome["others"][number][] = [];
    let after = one.record;
    let written = NO_FIELDS;
    for (const { slot, code } of writesOf({ steps })) {
      const variable = this.#variableAt(slot);
      if (slot !== one.slot) {
        if (!this.#isShared(variable, code)) throw off(one, `changes ${variable.describe(slot)}`);
        others.push({ variable, code });
        continue;
      }
      // The reads of an `m.change` are not observed.
      if (code >= 0 && operations.isRecording(code)) throw off(one, "calls s.apply; use s.update");
      after = code < 0 ? -1 - code : operations.apply(code, after);
      written = unionOf(written, code < 0 ? ALL_FIELDS : maskFromBits(operations.positionsChanged(code)));
    }
    return { after, written, others };
  }

  #isShared(variable: StateVariable, code: number): boolean {
    const { space, clock } = this.#frame;
    if (variable.role === "budget" || variable.role === "history") return true;
    return variable === clock.network && isOfMessage(space.engine.parts.operations.operationOf(code).code);
  }

  #variableAt(slot: number): StateVariable {
    return this.#frame.space.sets.components.cellAt[slot].variable;
  }

  #renumbered({ after, written, others }: Outcome, numbering: Numbering): Outcome {
    const { occurrences } = this.#frame;
    return {
      after: occurrences.record(after, numbering),
      written,
      others: others.map(({ code, variable }) => ({
        variable,
        code: occurrences.operation(code, variable, numbering),
      })),
    };
  }

  /** A field that was not read may have any value, so it matters whether the outcome writes it. */
  #textOf({ after, written, others }: Outcome): string {
    return `${after} ${without(written, this.#read)} ${others.map(({ code }) => code)}`;
  }

  #textOfAll(outcomes: readonly Outcome[]): string {
    return [...new Set(outcomes.map((outcome) => this.#textOf(outcome)))].sort().join(";");
  }
}
