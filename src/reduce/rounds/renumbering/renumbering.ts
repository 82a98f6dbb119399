/**
 * Lets a search with rounds cover any number of them. The open round always has the same number. Each box of that round
 * is also closed (closing.ts), and only a closed box takes the steps that open a round. If the records and histories store
 * boundedly many rounds, there are finitely many boxes.
 *
 * The tests in this folder throw an objection if the spec breaks a condition; the check then has no verdict.
 * docs/internals/any-rounds.md has the argument.
 */
import { writesOf } from "../../../engine/transitions/action-evaluations.ts";
import { breaksRounds } from "../../reduce-off.ts";
import type { BoxCall } from "../../sets/calls.ts";
import type { EvaluatedRow } from "../../sets/evaluated-row.ts";
import type { FieldMask } from "../../sets/field-mask.ts";
import type { SlotView } from "../../sets/local-sets.ts";
import type { LagFacts } from "../compact/deposed.ts";
import { LaggingChecks } from "../compact/lagging-checks.ts";
import { RelaxationLearner } from "../relaxed/learner.ts";
import type { Relaxation } from "../relaxed/relaxation.ts";
import { ActionTests, type TestTaker } from "./action-tests.ts";
import { Closing } from "./closing.ts";
import type { RenumberingContext } from "./frame.ts";
import { HistoryTests } from "./history-tests.ts";
import { ascending, LAGGING, type Numbering, OPEN } from "./numbers.ts";
import { PropertyTests } from "./property-tests.ts";

export interface MessageAndReceiver {
  readonly message: number;
  readonly record: number;
}

export interface RenumberingSetup {
  /** Null unless the number of rounds is unlimited. */
  readonly lagFacts: LagFacts | null;
  /** Null unless the search is compact. */
  readonly taker: TestTaker | null;
  /** Null if the search is exact. */
  readonly relaxation: Relaxation | null;
}

export class Renumbering {
  readonly closing: Closing;
  readonly actions: ActionTests;
  readonly properties: PropertyTests;
  readonly histories: HistoryTests;
  readonly lagging: LaggingChecks;
  /** Null if the search is exact. */
  readonly learner: RelaxationLearner | null;
  readonly frame: RenumberingContext;

  constructor(
    frame: RenumberingContext,
    start: Int32Array,
    { lagFacts, taker, relaxation }: RenumberingSetup,
  ) {
    this.learner = relaxation && new RelaxationLearner(frame, relaxation, start);
    this.frame = frame;
    this.closing = new Closing(frame);
    this.actions = new ActionTests(frame, start, taker, this.learner);
    this.properties = new PropertyTests(frame);
    this.histories = new HistoryTests(frame);
    this.lagging = new LaggingChecks(frame, lagFacts!, relaxation);
  }

  isClosed(round: number): boolean {
    return round > this.frame.numbers.initial && round < OPEN;
  }

  /** Whether a box of the round `current` takes a step of `round`. */
  takes(round: number, current: number): boolean {
    return round === (this.isClosed(current) ? OPEN : current);
  }

  /** Tests an evaluation of an action. Returns further reads that the search must distinguish. */
  testAction({ instance, message }: BoxCall, state: Int32Array, { reads, writes }: EvaluatedRow): SlotView[] {
    const { clock, space } = this.frame;
    const { cellAt } = space.sets.components;
    const { slots } = clock.variable;
    this.learner?.roundFields?.noteWrites(writes, state, message);
    const used = [...reads.map(({ cell }) => cell), ...writes.flatMap((steps) => writesOf({ steps }))];
    const slot =
      message < 0
        ? used.find((one) => slots.includes(one.slot))?.slot
        : slots.find((one) => cellAt[one].component === cellAt[instance.slot].component);
    // An action without a node and a message sees no round.
    return slot === undefined ? [] : this.actions.test(instance, message, state, slot);
  }

  /** Returns the forms in which a message can reach a record of a later round. Only the fields in `mask` matter. */
  staleForms({ message, record }: MessageAndReceiver, mask: FieldMask): MessageAndReceiver[] {
    const { clock, occurrences, numbers } = this.frame;
    // The messages of other rounds come from steps that the search has evaluated, but not taken.
    const isSent = [OPEN, numbers.initial].includes(clock.ofMessage(message));
    if (!isSent || clock.ofRecord(record) !== OPEN) return [];
    const sent = occurrences.messages.roundsIn(message);
    return numbers
      .interleavings(sent, ascending(occurrences.inRecord(record, mask)))
      .map(([first, second]) => {
        const form = occurrences.messages.renumbered(message, first);
        if (clock.ofMessage(form) !== (first.get(OPEN) ?? numbers.initial))
          throw breaksRounds("`ofMessage` must return a field that `renumber.fields` names");
        return { message: form, record: occurrences.record(record, second) };
      });
  }

  /** Returns the same text for a real state and for the state of an open box that stands for it. */
  patternOf(given: Int32Array): string {
    const frame = this.frame;
    const { clock, occurrences, numbers } = frame;
    const state = given.slice();
    const open = this.roundOf(state);
    for (const slot of clock.variable.slots)
      if (clock.ofRecord(state[slot]) < open) state[slot] = frame.lagging(slot, state[slot]);
    const messages = this.#messagesIn(state).filter((message) => clock.ofMessage(message) === open);
    const rounds = [
      ...frame.roundsIn(state),
      ...messages.flatMap((one) => occurrences.messages.roundsIn(one)),
    ];
    const numbering = numbers.dense(ascending(rounds).filter((round) => round !== LAGGING));
    const inFlight = messages.map((message) => occurrences.messages.renumbered(message, numbering));
    return `${this.#withoutMessages(state, numbering, open)} ${inFlight.sort()}`;
  }

  roundOf(state: Int32Array): number {
    const { clock } = this.frame;
    return Math.max(...clock.variable.slots.map((slot) => clock.ofRecord(state[slot])));
  }

  /** Lists each message once for each copy. */
  #messagesIn(state: Int32Array): number[] {
    const { space, clock } = this.frame;
    return clock.network.slots.flatMap((slot) =>
      space.outboxes.messagesIn(space.sets.components.cellAt[slot], state[slot]),
    );
  }

  #withoutMessages(state: Int32Array, numbering: Numbering, open: number): Int32Array {
    const frame = this.frame;
    return state.map((part, slot) => {
      const { variable } = frame.space.sets.components.cellAt[slot];
      if (variable === frame.clock.variable) return frame.occurrences.record(part, numbering);
      if (variable.role === "history") return frame.closedHistory(variable, part, numbering, open);
      return variable === frame.clock.network ? 0 : part;
    });
  }
}
