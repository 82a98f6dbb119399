/**
 * Takes the steps of a reduced search in the order of their rounds (`m.rounds`). The round of a box is the highest round
 * of its nodes. No step of a lower round is taken. A step into a higher round first empties the network, and lets the
 * other nodes forget.
 *
 * That is sound only under conditions, which acts.ts, readers.ts, events.ts and untaken-steps.ts test. If one fails, they throw
 * an objection. docs/internals/rounds.md has the argument.
 */

import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { RoundsDefinition } from "../../spec/model/definitions.ts";
import { unlimitedRoundsOf } from "../../spec/rounds.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { BoxSpace } from "../sets/box-space.ts";
import type { BoxStore } from "../sets/box-store.ts";
import type { BoxCall, BoxCallWatcher, CallEffect } from "../sets/calls.ts";
import { CENTRE, type ComponentSlot } from "../sets/components.ts";
import type { EvaluatedRow } from "../sets/evaluated-row.ts";
import type { Box, LocalFunction, SlotView } from "../sets/local-sets.ts";
import { AssumptionChanged } from "../sets/locality.ts";
import { ABSENT, IdMap, PairMap } from "../sets/tables.ts";
import { Acts, ANY_ROUND } from "./acts.ts";
import { RoundFunctions } from "./clock.ts";
import { EventCommutation } from "./events.ts";
import { expectNoOutage, expectStepsWithoutOutage } from "./outages.ts";
import { Readers } from "./readers.ts";
import type { Relaxation } from "./relaxed/relaxation.ts";
import { RemarkSources } from "./remark-sources.ts";
import type { Remarks } from "./remarks.ts";
import type { TestTaker } from "./renumbering/action-tests.ts";
import { RenumberingContext } from "./renumbering/frame.ts";
import { LAGGING } from "./renumbering/numbers.ts";
import { Renumbering, type RenumberingSetup } from "./renumbering/renumbering.ts";
import { attemptedRow, UnrealFailures } from "./unreal-failures.ts";
import { UntakenSteps } from "./untaken-steps.ts";

/** The data that a search with rounds keeps when it starts again for new local steps. */
export interface RoundsSetup extends RenumberingSetup {
  readonly definition: RoundsDefinition;
  readonly remarks: Remarks;
}

export class Rounds implements BoxCallWatcher {
  readonly acts: Acts;
  readonly clock: RoundFunctions;
  readonly readers: Readers;
  /** Null unless the number of rounds is unlimited. */
  readonly renumbering: Renumbering | null;
  readonly taker: TestTaker | null;
  /** Null if the search is exact. */
  readonly relaxation: Relaxation | null;
  readonly start: Int32Array;
  readonly #space: BoxSpace;
  readonly #events: EventCommutation;
  readonly #failures: UnrealFailures;
  readonly #remarks: Remarks;
  /** The records of the nodes. */
  readonly #cells: readonly ComponentSlot[];
  /** For each of `#cells`: the mappings that open a round, for the node that opens it and for another. */
  readonly #openings: readonly { readonly own: LocalFunction; readonly other: LocalFunction }[];
  /** By set and effect: a row of `LocalSets.splits`, which groups the members by the round of the step. */
  readonly #splits = new PairMap();
  /** By set: the highest round of a member. */
  readonly #highestRounds = new IdMap();

  constructor(space: BoxSpace, setup: RoundsSetup, starts: readonly Int32Array[]) {
    const { engine, sets } = space;
    const { definition, remarks, taker, relaxation } = setup;
    this.relaxation = relaxation;
    this.#space = space;
    this.#remarks = remarks;
    this.clock = new RoundFunctions(engine, definition);
    this.acts = new Acts(space, this.clock, relaxation);
    this.#events = new EventCommutation(engine);
    this.#failures = new UnrealFailures(this.clock);
    this.start = starts[0];
    this.#cells = this.clock.variable.slots.map((slot) => sets.components.cellAt[slot]);
    this.#openings = this.#cells.map((cell) => ({
      own: this.#opening(cell, false),
      other: this.#opening(cell, true),
    }));
    const [constraint] = engine.model.constraints;
    if (constraint !== undefined)
      throw breaksRounds(`the spec has the constraint ${constraint.name}`, null, constraint.location);
    for (const start of starts) this.#expectFresh(start);
    const renumber = unlimitedRoundsOf(engine.model) === null ? null : definition.renumber;
    this.taker = taker;
    const frame = renumber && new RenumberingContext(space, this.clock, { definition: renumber, starts });
    this.renumbering = frame && new Renumbering(frame, starts[0], setup);
    this.readers = new Readers(space, remarks, this);
  }

  /** All states of a box have the same round, because the node that opened it has that round in all its local states. */
  roundOf(box: Box): number {
    let round = 0;
    for (const cell of this.#cells) round = Math.max(round, this.#highestIn(box[cell.component], cell));
    return this.renumbering?.isClosed(round) ? LAGGING : round;
  }

  isClosed(box: Box): boolean {
    return this.renumbering !== null && this.roundOf(box) === LAGGING;
  }

  /** Returns the boxes in which the round of a box has closed. `whole`: the stored box, if `box` is a part of it. */
  closed(box: Box, whole: Box | null): Box[] {
    if (this.renumbering === null || this.isClosed(box)) return [];
    const { closing } = this.renumbering;
    return whole === null ? closing.newlyClosed(box) : closing.closedPart(box, whole);
  }

  #highestIn(set: number, cell: ComponentSlot): number {
    const known = this.#highestRounds.get(set);
    if (known !== ABSENT) return known;
    const { sets } = this.#space;
    const rounds = sets.sets.list(set).map((local) => this.clock.ofRecord(sets.partIn(local, cell)));
    return this.#highestRounds.set(
      set,
      rounds.reduce((one, other) => Math.max(one, other)),
    );
  }

  evaluate(call: BoxCall, state: Int32Array): EvaluatedRow {
    const row = this.#evaluate(
      call,
      this.#space.outboxes.withMessage(state, call.instance.slot, call.message),
    );
    if (this.renumbering === null) return row;
    return { ...row, reads: [...row.reads, ...this.renumbering.testAction(call, state, row)] };
  }

  #evaluate({ instance, message }: BoxCall, state: Int32Array): EvaluatedRow {
    const remarks = this.#remarks;
    const { row, made } = remarks.ofAction(() => attemptedRow(this.#space, instance, message, state));
    if (!row.threw && made.length === 0) return row;
    const slot = row.reads.find(({ cell }) => this.#mayBeForgotten(cell, state))?.cell.slot;
    const isOwnStep = message < 0 || (this.relaxation?.openers.has(message) ?? false);
    if (row.threw && isOwnStep && slot !== undefined) {
      this.#failures.note(instance, slot, state[slot]);
      return { ...row, threw: false };
    }
    if (row.specError) this.#space.engine.transitions.onSpecError(instance.action.ordinal, row.specError);
    for (const remark of made) {
      if (slot === undefined) remarks.confirm(remark);
      else remarks.noteSource(remark, { instance, message, slot, record: state[slot] });
    }
    return row;
  }

  admit(call: BoxCall, effects: readonly CallEffect[], reads: readonly SlotView[]): void {
    this.acts.admit(call, effects, reads);
  }

  /** Tests a local step, and compares its round with that of a box. A delivery is always of that round, like its message. */
  timingOf(effect: CallEffect, local: number, box: Box): "never" | "now" | "later" {
    const { actor } = this.acts.all[effect.id];
    const round = this.acts.roundOf(effect, actor === null ? 0 : this.#space.sets.partIn(local, actor));
    const current = this.roundOf(box);
    if (!this.#takes(round, current)) return "never";
    return round === current ? "now" : "later";
  }

  /** Whether a lagging node takes a step without a message. The tests read its round, so its whole set agrees on that. */
  isCompetingStep(effect: CallEffect, box: Box): boolean {
    const { call, actor } = this.acts.all[effect.id];
    return call.message < 0 && actor !== null && this.#highestIn(box[actor.component], actor) === LAGGING;
  }

  #takes(round: number, current: number): boolean {
    return this.renumbering?.takes(round, current) ?? round >= current;
  }

  /** Calls `visit` for each round in which states of a box have a step with this effect. The box then has these states. */
  forEachRound(effect: CallEffect, box: Box, visit: (round: number) => void): void {
    const { actor } = this.acts.all[effect.id];
    if (actor === null) return visit(this.acts.roundOf(effect, 0));
    const { splits } = this.#space.sets;
    const set = box[actor.component];
    const cases = this.#split(set, effect, actor);
    for (let at = 0; at < splits.lengthOf(cases); at += 2) {
      box[actor.component] = splits.at(cases, at + 1);
      visit(splits.at(cases, at));
    }
    box[actor.component] = set;
  }

  /**
   * Returns the box to which a step of `round` applies, given the round of `box`. Returns null if it is too late for the
   * step.
   */
  before(effect: CallEffect, round: number, box: Box, current: number): Box | null {
    if (round !== ANY_ROUND && !this.#takes(round, current)) return null;
    const { sets } = this.#space;
    const { actor } = this.acts.all[effect.id];
    this.noteEvents(effect, round, box);
    // The nodes of a closed box have already forgotten.
    if (round <= current || this.renumbering !== null) return box;
    const opened = box.slice();
    for (const [at, cell] of this.#cells.entries()) {
      const { own, other } = this.#openings[at];
      opened[cell.component] = sets.image(box[cell.component], cell === actor ? own : other);
    }
    return opened;
  }

  /** Tests the appends of a step that is taken in a box. */
  noteEvents(effect: CallEffect, round: number, box: Box): void {
    const { sets } = this.#space;
    for (const [slot, operations] of this.acts.all[effect.id].events) {
      const cell = sets.components.cellAt[slot];
      const append = { slot, round, operations, history: sets.partIn(sets.firstOf(box[CENTRE]), cell) };
      if (!this.#events.note(append)) continue;
      this.renumbering?.learner?.roundFields?.noteAppend(cell.variable, operations, append.history);
      this.renumbering?.histories.test(append);
    }
  }

  /** Returns null if `mustEnd` has ended the tests. Throws an AssumptionChanged if a relaxed search has learned from them. */
  testUntakenSteps(mustEnd: () => boolean): UntakenSteps | null {
    const { start, renumbering, relaxation } = this;
    const answers = [...(relaxation?.answers ?? [])];
    const untaken = new UntakenSteps(this.#space, this.clock, {
      start,
      remarks: this.#remarks,
      renumbering,
      mustEnd,
    });
    if (!untaken.run(new Set([...this.acts.sent, ...answers]))) return null;
    if (relaxation !== null && relaxation.answers.size > answers.length) throw new AssumptionChanged();
    return untaken;
  }

  /** Runs the tests that need the whole search. Returns false if `mustEnd` has ended them. */
  finish(store: BoxStore, mustEnd: () => boolean): boolean {
    this.readers.test();
    this.#noteBudgets();
    const remarks = this.#remarks;
    const start = this.start;
    remarks.isExact = false;
    const { renumbering } = this;
    const untaken = this.#events.test(this.clock.swaps, mustEnd) ? this.testUntakenSteps(mustEnd) : null;
    if (untaken === null) return false;
    if (renumbering?.histories.testOrder(this.#events.all, mustEnd) === false) return false;
    for (const action of this.relaxation?.takenWhenStale ?? []) this.#space.noteStep(action);
    this.#expectKnownCoverage(untaken);
    expectStepsWithoutOutage(this.#space);
    const recordsAt = (slot: number): Set<number> => this.#realRecords(store, slot);
    this.#failures.expectUnreal(recordsAt);
    if (!new RemarkSources(this.#space, this.clock, remarks, { start, recordsAt }).decide(mustEnd))
      return false;
    if (this.relaxation !== null) remarks.confirmDoubtful();
    remarks.expectNoDoubt();
    return true;
  }

  /** Only a node that lags behind another has forgotten anything. */
  #mayBeForgotten({ variable, slot }: ComponentSlot, state: Int32Array): boolean {
    const clock = this.clock;
    if (variable !== clock.variable) return false;
    if (this.renumbering !== null) return this.renumbering.isClosed(clock.ofRecord(state[slot]));
    if (this.#remarks.isExact) return false;
    return variable.slots.some((other) => clock.ofRecord(state[other]) > clock.ofRecord(state[slot]));
  }

  /** Returns the records that a slot has had while their round was open. */
  #realRecords(store: BoxStore, slot: number): Set<number> {
    const { sets } = this.#space;
    const cell = sets.components.cellAt[slot];
    const records = new Set<number>();
    for (let index = 0; index < store.count; index++) {
      const box = store.boxAt(index);
      if (this.isClosed(box)) continue;
      const round = this.roundOf(box);
      for (const local of sets.sets.list(box[cell.component])) {
        const record = sets.partIn(local, cell);
        if (this.clock.ofRecord(record) === round) records.add(record);
      }
    }
    return records;
  }

  /** An action that is never enabled can fail `dscheck ci`, and a test cannot tell whether its step is reachable. */
  #expectKnownCoverage({ mayBeTaken, mayBeUntaken }: UntakenSteps): void {
    const hasEffect = (action: number): boolean =>
      this.acts.all.some(
        ({ call, codes, sent, events }) =>
          call.instance.action.ordinal === action && codes.length + sent.length + events.size > 0,
      );
    const [unknown] = [
      ...[...mayBeTaken].filter((action) => !this.#space.hasStep(action)),
      ...[...mayBeUntaken].filter((action) => !hasEffect(action)),
    ];
    if (unknown === undefined) return;
    const { name } = this.#space.engine.model.actions[unknown];
    throw breaksRounds(`action ${name} only drops messages of other rounds, so it may never be enabled`);
  }

  /** Whether `searched` could be the state `real` without old messages and forgotten fields. */
  represents(searched: Int32Array, real: Int32Array): boolean {
    const { renumbering } = this;
    if (renumbering !== null) return renumbering.patternOf(searched) === renumbering.patternOf(real);
    const { model, parts } = this.#space.engine;
    return searched.every((part, slot) => {
      if (part === real[slot]) return true;
      const variable = model.variables[parts.kindAt[slot]];
      if (variable === this.clock.variable) return part === this.clock.forgotten(slot, real[slot]);
      if (variable !== this.clock.network) return false;
      const [some, all] = [part, real[slot]].map((link) =>
        parts.content(parts.kinds[variable.ordinal], link),
      );
      const countOf = (message: number): number =>
        all.find((_, at) => at % 2 === 1 && all[at - 1] === message) ?? 0;
      return some.every((count, at) => at % 2 === 0 || count <= countOf(some[at - 1]));
    });
  }

  /** In another order, a step could find any amount left in its budget. So a budget counts as reached if it might be. */
  #noteBudgets(): void {
    const { engine, changes } = this.#space;
    for (const { slot, code } of this.acts.all.flatMap(({ spends }) => spends))
      for (let left = engine.parts.countOf(engine.parts.kindAt[slot]) - 1; left >= 0; left--)
        changes.operate(code, slot, left);
  }

  #split(set: number, effect: CallEffect, actor: ComponentSlot): number {
    const known = this.#splits.get(set, effect.id);
    if (known !== ABSENT) return known;
    const { sets } = this.#space;
    const cases = sets.grouped(set, (local) => this.acts.roundOf(effect, sets.partIn(local, actor)));
    return this.#splits.set(set, effect.id, cases);
  }

  #opening(record: ComponentSlot, forgets: boolean): LocalFunction {
    const { sets, engine } = this.#space;
    return sets.mapping(record.component, (local) => {
      const row = sets.locals.list(local);
      for (const { variable, position } of sets.components.cellsOf[record.component])
        if (variable === this.clock.network) row[position] = EMPTY_LINK;
      if (forgets) {
        const forgotten = this.clock.forgotten(record.slot, row[record.position]);
        if (forgotten !== row[record.position]) this.#remarks.isExact = false;
        // The audit of `m.ignore` must know the value. Forgetting is no step, so the audit gets no change.
        engine.transitions.onChange?.(record.slot, forgotten, forgotten, this.start, null);
        row[record.position] = forgotten;
      }
      return sets.locals.intern(row);
    });
  }

  #expectFresh(start: Int32Array): void {
    expectNoOutage(this.#space.engine, start);
    const { variables } = this.#space.engine.model;
    if (
      variables.some(
        ({ network, slots }) => network !== null && slots.some((slot) => start[slot] !== EMPTY_LINK),
      )
    )
      throw breaksRounds("an initial state has a message in flight");
    if (new Set(this.#cells.map(({ slot }) => this.clock.ofRecord(start[slot]))).size > 1)
      throw breaksRounds("the nodes start in different rounds");
  }
}
