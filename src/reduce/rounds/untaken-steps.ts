/**
 * Tries the steps that the search in the order of rounds never takes. It runs after the search and the audit.
 * - A message has no effect on a record of a later round.
 * - A record and its forgotten form have the same steps into later rounds.
 * - With any number of rounds: a message that `m.ignore` drops has no effect, whatever the numbers are.
 *
 * A relaxed search for any number of rounds needs only the first test, and allows an answer in it (relaxed/stale-answers.ts).
 *
 * Each record of a node is tried with each message that was sent to that node, under all renamings. Of the records that
 * agree on the fields that decide a test, one is tried. A pair need not be reachable, so a test can fail without need.
 */

import type { Instance } from "../../engine/evaluation/instances.ts";
import type { FilteredLink } from "../../engine/ignore/ignored.ts";
import { ObjectionError } from "../../engine/objections/objection-error.ts";
import { Projection } from "../../engine/parts/projection.ts";
import { writesOf } from "../../engine/transitions/action-evaluations.ts";
import { locateMessage } from "../../spec/state/messages.ts";
import { SENDING } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { BoxSpace } from "../sets/box-space.ts";
import { expectNoIgnore } from "../sets/checks/kept-messages.ts";
import type { ComponentSlot } from "../sets/components.ts";
import type { EvaluatedRow } from "../sets/evaluated-row.ts";
import {
  ALL_FIELDS,
  type FieldMask,
  inOnlyOne,
  isAll,
  maskFromBits,
  maskOf,
  NO_FIELDS,
  unionOf,
} from "../sets/field-mask.ts";
import { Rows } from "../sets/tables.ts";
import { isOfAction, off } from "./acts.ts";
import type { RoundFunctions } from "./clock.ts";
import type { RelaxationLearner } from "./relaxed/learner.ts";
import type { Remarks } from "./remarks.ts";
import type { ActionTests } from "./renumbering/action-tests.ts";
import { LAGGING, OPEN } from "./renumbering/numbers.ts";
import type { Renumbering } from "./renumbering/renumbering.ts";
import { attemptedRow } from "./unreal-failures.ts";

/** A record, and the form that the search has instead. */
interface Sample {
  readonly record: number;
  readonly forgotten: number;
}

/** The samples of one node, and their representatives by mask of fields. */
interface Samples {
  readonly all: readonly Sample[];
  readonly different: Map<FieldMask, readonly Sample[]>;
  /** By action: the fields that have decided its tests. */
  readonly masks: FieldMask[];
}

interface Try {
  readonly instance: Instance;
  readonly message: number;
}

interface Outcome {
  readonly after: number;
  /** The mask of the fields that the outcome writes. */
  readonly written: FieldMask;
  /** All other writes, apart from taking the message. */
  readonly others: string;
  /** The messages that it sends; null if it has yet another write. */
  readonly answers: readonly number[] | null;
}

interface UntakenStepsSetup {
  readonly start: Int32Array;
  readonly remarks: Remarks;
  readonly renumbering: Renumbering | null;
  readonly mustEnd: () => boolean;
}

export class UntakenSteps {
  readonly #space: BoxSpace;
  readonly #clock: RoundFunctions;
  readonly #remarks: Remarks;
  readonly #renumbering: Renumbering | null;
  readonly #learner: RelaxationLearner | null;
  readonly #state: Int32Array;
  readonly #mustEnd: () => boolean;
  /** The fields that have decided the current test. */
  #seen = NO_FIELDS;
  /** The actions that have a step without effect in a test, which the search does not take. */
  readonly mayBeTaken = new Set<number>();
  /** The actions that have a step without effect on a forgotten record, but not on the real one. */
  readonly mayBeUntaken = new Set<number>();

  constructor(
    space: BoxSpace,
    clock: RoundFunctions,
    { start, remarks, renumbering, mustEnd }: UntakenStepsSetup,
  ) {
    this.#renumbering = renumbering;
    this.#learner = renumbering?.learner ?? null;
    this.#remarks = remarks;
    this.#space = space;
    this.#clock = clock;
    this.#state = start.slice();
    this.#mustEnd = mustEnd;
  }

  /** Returns false if `mustEnd` has ended the tests. */
  run(sent: ReadonlySet<number>): boolean {
    const deliveries = this.#deliveries(sent);
    if (this.#renumbering !== null) this.#tryAllIgnored(deliveries, this.#renumbering);
    const { instances } = this.#space.engine.transitions;
    const spontaneous = instances
      .filter(({ slot }) => slot < 0)
      .map((instance) => ({ instance, message: -1 }));
    const { cellAt } = this.#space.sets.components;
    for (const slot of this.#clock.variable.slots) {
      const cell = cellAt[slot];
      const own = deliveries.filter(({ instance }) => cellAt[instance.slot].component === cell.component);
      const records = samplesOf(this.#recordsIn(cell));
      const forgettings = samplesOf(this.#clock.forgettings.filter((one) => one.slot === slot));
      for (const one of own) this.#forAll(records, one, (sample) => this.#tryStaleForms(one, cell, sample));
      if (this.#learner !== null) continue;
      for (const one of [...spontaneous, ...own])
        this.#forAll(forgettings, one, (sample) => this.#tryForgotten(one, cell, sample));
    }
    return !this.#mustEnd();
  }

  #deliveries(sent: ReadonlySet<number>): Try[] {
    const { parts, transitions } = this.#space.engine;
    const { network, swaps } = this.#clock;
    const messages = new Set(sent);
    for (const message of messages)
      for (const swap of swaps) {
        parts.resizeIfNeeded();
        const renamed = parts.renameMessage(network.firstSlot, message, swap);
        if (this.#clock.ofMessage(renamed) !== this.#clock.ofMessage(message))
          throw breaksRounds("the function `ofMessage` is not symmetric");
        messages.add(renamed);
      }
    return [...messages].flatMap((message) => {
      const link = locateMessage(network, parts.message(network.ordinal, message) as Addressed);
      const { type } = parts.message(network.ordinal, message) as { type?: unknown };
      return transitions.instances
        .filter(({ slot, action }) => slot === link && (action.receive!.type ?? type) === type)
        .map((instance) => ({ instance, message }));
    });
  }

  #recordsIn(cell: ComponentSlot): Sample[] {
    const { sets } = this.#space;
    const records = new Set<number>();
    for (let local = 0; local < sets.locals.count; local++)
      if (sets.componentOf(local) === cell.component) records.add(sets.partIn(local, cell));
    return [...records].map((record) => ({ record, forgotten: record }));
  }

  /** Runs a test on one sample of each class. Starts again with finer classes if further fields have decided it. */
  #forAll(samples: Samples, { instance }: Try, test: (sample: Sample) => void): void {
    const { ordinal } = instance.action;
    for (let mask = NO_FIELDS; mask !== samples.masks[ordinal] && !this.#mustEnd();) {
      mask = unionOf(samples.masks[ordinal] ?? maskOf(0), this.#clock.fieldsRead);
      mask = unionOf(mask, this.#learner?.live.control ?? NO_FIELDS);
      this.#seen = mask;
      for (const sample of samples.different.getOrInsertComputed(mask, () =>
        this.#differentIn(samples.all, mask),
      )) {
        test(sample);
        this.#seen = unionOf(this.#seen, this.#clock.fieldsRead);
        if (this.#seen !== mask) break;
      }
      samples.masks[ordinal] = this.#seen;
    }
  }

  #differentIn(all: readonly Sample[], mask: FieldMask): Sample[] {
    const { parts } = this.#space.engine;
    const projection = Projection.seenBy(parts, this.#clock.variable.ordinal, mask);
    const keys = new Rows();
    return all.filter(({ record, forgotten }) => {
      parts.resizeIfNeeded();
      const difference = record === forgotten ? NO_FIELDS : this.#clock.difference(record, forgotten);
      if (isAll(difference)) return true;
      const next = keys.count;
      const round = this.#clock.ofRecord(record);
      return keys.intern([round, difference, projection.of(record), projection.of(forgotten)]) === next;
    });
  }

  #tryAllIgnored(deliveries: readonly Try[], { actions }: Renumbering): void {
    const { engine, sets } = this.#space;
    const records = new Map<ComponentSlot, Samples>();
    for (const one of deliveries) {
      // The audit covers the initial round, which has only one number. A fault may handle an ignored message.
      if (this.#clock.ofMessage(one.message) !== OPEN || one.instance.action.transport !== null) continue;
      for (const link of engine.ignored.linksAt[one.instance.slot]) {
        const cell = sets.components.cellAt[link.receiver];
        const samples = records.getOrInsertComputed(cell, () => samplesOf(this.#recordsIn(cell)));
        this.#forAll(samples, one, ({ record }) => {
          if (this.#isDropped(one, link, record)) this.#tryIgnored(one, cell, record, actions);
        });
      }
    }
    actions.testForgotten();
  }

  #isDropped({ message }: Try, link: FilteredLink, record: number): boolean {
    const { ignored } = this.#space.engine;
    if (![LAGGING, OPEN].includes(this.#clock.ofRecord(record))) return false;
    this.#space.trees.makeRoom();
    const isIgnored = ignored.isIgnored(link, message, record);
    this.#seen = unionOf(this.#seen, maskFromBits(ignored.positionsAsked(link)));
    return isIgnored;
  }

  /** The audit of `m.ignore` knows neither the records of lagging nodes nor other numbers. */
  #tryIgnored(one: Try, cell: ComponentSlot, record: number, tests: ActionTests): void {
    const { model } = this.#space.engine;
    const { name, ordinal } = one.instance.action;
    const { writes, threw } = this.#evaluate(one, cell, record);
    if (threw || writes.some((steps) => !this.#isIdle(this.#outcomeOf(one, cell, record, steps), record)))
      expectNoIgnore(model, `action ${name} may act on an ignored message`);
    // An action that is never enabled can fail `dscheck ci`.
    if (!this.#space.hasStep(ordinal) && writes.length > 0)
      expectNoIgnore(model, `action ${name} receives only ignored messages`);
    for (const { field } of tests.test(one.instance, one.message, this.#state, cell.slot))
      this.#seen = unionOf(this.#seen, maskOf(field));
  }

  #tryStaleForms({ instance, message }: Try, cell: ComponentSlot, { record }: Sample): void {
    if (this.#learner !== null) return this.#tryAnswering({ instance, message }, cell, record, this.#learner);
    const forms = this.#renumbering?.staleForms({ message, record }, this.#seen) ?? [{ message, record }];
    for (const form of forms) this.#tryStale({ instance, message: form.message }, cell, form.record);
  }

  #tryAnswering(
    { instance, message }: Try,
    cell: ComponentSlot,
    record: number,
    { stale, live, relaxation }: RelaxationLearner,
  ): void {
    if (this.#clock.ofRecord(record) !== OPEN) return;
    const mask = this.#seen;
    this.#space.trees.makeRoom();
    const pattern = stale.patternOf({ instance, message, slot: cell.slot, record }, mask);
    if (relaxation.tried.has(pattern)) return;
    for (const form of this.#renumbering!.staleForms({ message, record }, mask)) {
      const one = { instance, slot: cell.slot, ...form };
      const read = this.#evaluate(one, cell, form.record).reads.filter((view) => view.cell === cell);
      live.noteRead(record, read.map(({ field }) => maskOf(field)).reduce(unionOf, NO_FIELDS));
      const outcomes = this.#outcomes(one, cell, form.record);
      // Whether a write changes the record depends on the old value.
      const written = outcomes.map((outcome) => outcome.written).reduce(unionOf, NO_FIELDS);
      this.#seen = unionOf(this.#seen, written);
      // The further fields may have rounds that this form has not renumbered. The caller starts again with them.
      if (this.#seen !== mask) return;
      for (const { after, answers } of outcomes) {
        if (after !== form.record || answers === null) throw this.#staleEffect(one, form.record);
        relaxation.takenWhenStale.add(instance.action.ordinal);
        for (const answer of answers) stale.note(one, answer);
      }
      live.noteRead(record, written);
    }
    relaxation.tried.add(pattern);
  }

  #staleEffect({ instance: { action }, message }: Try, record: number): ObjectionError {
    const receiving = `a node in round ${this.#clock.ofRecord(record)} receives ${this.#clock.showMessage(message)}`;
    const { name, location } = action;
    const because = `action ${name} has an effect when ${receiving}`;
    return new ObjectionError({ reason: "stale-effect", because, ...(location && { location }) });
  }

  #tryStale(one: Try, cell: ComponentSlot, record: number): void {
    const clock = this.#clock;
    if (clock.ofMessage(one.message) >= clock.ofRecord(record)) return;
    const outcomes = this.#outcomes(one, cell, record);
    if (outcomes.some((outcome) => !this.#isIdle(outcome, record))) throw this.#staleEffect(one, record);
    const isIgnored = this.#space.engine.ignored.linksAt[one.instance.slot].some(
      (link) =>
        link.receiver === cell.slot && this.#space.engine.ignored.isIgnored(link, one.message, record),
    );
    if (outcomes.length > 0 && !isIgnored) this.mayBeTaken.add(one.instance.action.ordinal);
  }

  #tryForgotten(one: Try, cell: ComponentSlot, { record, forgotten }: Sample): void {
    const clock = this.#clock;
    const round = clock.ofRecord(record);
    if (one.message >= 0 && clock.ofMessage(one.message) <= round) return;
    const all = [this.#outcomes(one, cell, record), this.#outcomes(one, cell, forgotten, one.message < 0)];
    const [real, searched] = [record, forgotten].map((form, at) =>
      all[at].filter((outcome) =>
        one.message < 0 ? clock.ofRecord(outcome.after) > round : !this.#isIdle(outcome, form),
      ),
    );
    if (one.message >= 0 && (all[0].length === 0) !== (all[1].length === 0))
      (all[0].length > 0 ? this.mayBeTaken : this.mayBeUntaken).add(one.instance.action.ordinal);
    // A field that only some outcomes write keeps its old value in the others.
    for (const { written } of [...real, ...searched])
      this.#seen = unionOf(this.#seen, inOnlyOne(written, real[0]?.written ?? NO_FIELDS));
    if (textOf(real) === textOf(searched)) return;
    throw off(one, `depends on a field that \`forget\` changes in ${clock.showRecord(record)}`);
  }

  #isIdle({ after, written, others }: Outcome, record: number): boolean {
    const isIdle = after === record && others === "";
    if (isIdle) this.#seen = unionOf(this.#seen, written);
    return isIdle;
  }

  /** Returns the outcomes in which the node of `cell` acts. `mayFail`: a failure counts as no outcome. */
  #outcomes(one: Try, cell: ComponentSlot, record: number, mayFail = false): Outcome[] {
    const { writes, threw, ...row } = this.#evaluate(one, cell, record);
    const reads = row.reads.filter(isOfAction);
    // The first read of an instance is the same in every state, so another node takes this action.
    if (one.message < 0 && reads.length > 0 && reads[0].cell !== cell) return [];
    for (const read of reads) {
      if (read.cell !== cell) throw off(one, `reads ${read.cell.variable.describe(read.cell.slot)}`);
      this.#seen = unionOf(this.#seen, maskOf(read.field));
    }
    if (threw && !mayFail) throw off(one, `may throw for ${this.#clock.showRecord(record)}`);
    const acting = writes.filter(
      (steps) => reads.length > 0 || writesOf({ steps }).some(({ slot }) => slot === cell.slot),
    );
    return acting.map((steps) => this.#outcomeOf(one, cell, record, steps));
  }

  #evaluate({ instance, message }: Try, cell: ComponentSlot, record: number): EvaluatedRow {
    this.#space.trees.makeRoom();
    this.#state[cell.slot] = record;
    const state =
      this.#learner === null
        ? this.#state
        : this.#space.outboxes.withMessage(this.#state, instance.slot, message);
    const { row, made } = this.#remarks.ofAction(() => attemptedRow(this.#space, instance, message, state));
    // The search has already evaluated each action without a message on each real record.
    if (message >= 0) for (const remark of made) this.#remarks.doubt(remark);
    return row;
  }

  #outcomeOf({ instance, message }: Try, cell: ComponentSlot, record: number, steps: Int32Array): Outcome {
    const { operations } = this.#space.engine.parts;
    const others: number[] = [];
    let after = record;
    let written = NO_FIELDS;
    for (const [at, { slot, code }] of writesOf({ steps }).entries()) {
      if (slot === cell.slot) {
        after = this.#space.changes.operate(code, slot, after);
        written = unionOf(written, code < 0 ? ALL_FIELDS : maskFromBits(operations.positionsChanged(code)));
        // Such an operation may depend on any field: it is an `m.change`, or it sets fields that a mask cannot name.
        if (code >= 0 && isAll(written)) this.#seen = ALL_FIELDS;
      } else if (at > 0 || slot !== instance.slot || operations.messageTaken(code) !== message)
        others.push(slot, code);
    }
    return { after, written, others: others.join(), answers: this.#answersIn(steps, cell, message) };
  }

  #answersIn(steps: Int32Array, cell: ComponentSlot, received: number): number[] | null {
    const { operations } = this.#space.engine.parts;
    const { cellAt } = this.#space.sets.components;
    const answers: number[] = [];
    for (const { slot, code } of writesOf({ steps })) {
      if (slot === cell.slot) continue;
      if (cellAt[slot].variable !== this.#clock.network) return null;
      const operation = operations.operationOf(code);
      if (SENDING.has(operation.code)) answers.push(operation.operand);
      else if (operations.messageTaken(code) !== received) return null;
    }
    return answers;
  }
}

function samplesOf(all: readonly Sample[]): Samples {
  return { all, different: new Map(), masks: [] };
}

function textOf(outcomes: readonly Outcome[]): string {
  return [...new Set(outcomes.map(({ after, others }) => `${after} ${others}`))].sort().join(";");
}
