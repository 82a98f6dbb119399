/**
 * Checks properties of states without the rounds of lagging nodes. A property that reads such a round is evaluated with
 * each placement of it (placements.ts).
 *
 * An invariant may fail for a placement that no behaviour has. That failure is disregarded if the evaluation reads only
 * lagging nodes and histories. It has then failed before the last step too, unless that step has recorded an event, and
 * `answerAfterEvent` tests these steps. So the first violation of a behaviour is never disregarded.
 */

import type { ObjectionError } from "../../../engine/objections/objection-error.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import type { AnswerWithReads, AskedCheck, CheckAnswer } from "../../../engine/properties/checks.ts";
import { breaksRounds } from "../../reduce-off.ts";
import { isAll, maskOf, overlaps } from "../../sets/field-mask.ts";
import type { SlotView } from "../../sets/local-sets.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import type { Relaxation } from "../relaxed/relaxation.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { ascending, LAGGING, LAGGING_REMEDY } from "../renumbering/numbers.ts";
import { usedReads } from "../renumbering/property-tests.ts";
import { Deposed, type LagFacts } from "./deposed.ts";
import { type LaggingNode, type Placement, placementsOf } from "./placements.ts";

/** An instance of a check. All reads that decide the result are appended to `reads`. */
export interface AskableCheck {
  readonly check: Check;
  readonly instance: CheckInstance;
  readonly ask: (state: Int32Array) => AnswerWithReads;
  readonly reads: SlotView[];
}

interface Answered {
  readonly answer: CheckAnswer;
  /** Omits the reads that only the audit has made. */
  readonly ownReads: readonly SlotView[];
}

export class LaggingChecks {
  readonly deposed: Deposed;
  readonly facts: LagFacts;
  readonly #frame: RenumberingContext;
  readonly #relaxation: Relaxation | null;

  constructor(frame: RenumberingContext, facts: LagFacts, relaxation: Relaxation | null) {
    this.#relaxation = relaxation;
    this.#frame = frame;
    this.facts = facts;
    this.deposed = new Deposed(frame, facts);
  }

  /** Returns the answer for all real states that a state stands for. A disregarded failure counts as true. */
  answer(inquiry: AskableCheck, state: Int32Array): CheckAnswer {
    const { check } = inquiry;
    const all = this.#answers(inquiry, [state]).flat();
    if (agree(all)) return all[0].answer;
    const passes = (one: Answered): boolean => one.answer === true || this.#canDisregard(inquiry, one, state);
    if (check.kind !== "invariant" || !all.every(passes)) return this.#suspected(check, all);
    if (this.facts.disregarded.has(check)) return true;
    // The events so far have not been tested for this invariant.
    this.facts.disregarded.add(check);
    throw new AssumptionChanged();
  }

  /** Like `answer`, after a step that records events. `earlier` is the same state with the histories before that step. */
  answerAfterEvent(inquiry: AskableCheck, state: Int32Array, earlier: Int32Array): CheckAnswer {
    const all = this.#answers(inquiry, [state, earlier]);
    if (agree(all.map(([now]) => now))) return all[0][0].answer;
    if (all.every(([now, old]) => now.answer === true || this.#canDisregard(inquiry, old, state)))
      return true;
    return this.#suspected(inquiry.check, []);
  }

  /** The placements disagree. A relaxed search takes the answer that needs a real trace. */
  #suspected(check: Check, all: readonly Answered[]): boolean {
    const isGoal = check.kind !== "invariant";
    if (this.#relaxation === null || (isGoal && all.some(({ answer }) => typeof answer !== "boolean")))
      throw dependsOnLag(check);
    this.#relaxation.rules.add("placements");
    return isGoal;
  }

  /** Whether an evaluation has read the round of a placed node. No behaviour may then have that evaluation. */
  isSupposed(asked: AskedCheck, path: AnswerWithReads): boolean {
    const { check, before } = asked;
    const { clock } = this.#frame;
    const open = Math.max(...clock.variable.slots.map((slot) => clock.ofRecord(before[slot])));
    const isPlaced = (read: SlotView): boolean =>
      this.#isOfRound(read) && clock.ofRecord(before[read.cell.slot]) < open;
    return check.kind !== "step" && this.#ownReadsOf(asked, path).some(isPlaced);
  }

  #canDisregard({ reads }: AskableCheck, { answer, ownReads }: Answered, state: Int32Array): boolean {
    const { space, clock, roundMask } = this.#frame;
    if (answer === true) return false;
    for (const { cell } of ownReads) {
      if (cell.variable.role === "history") continue;
      if (cell.variable !== clock.variable || clock.ofRecord(state[cell.slot]) !== LAGGING) return false;
      // The argument at the top of this file does not cover a state in which this node is in the open round.
      reads.push(...space.trees.views(cell.slot, roundMask));
    }
    return true;
  }

  /** Returns the answers by placement and state. The states have the same records. */
  #answers(inquiry: AskableCheck, states: readonly Int32Array[]): Answered[][] {
    const known = new Map<string, Answered[]>();
    const ownReads = new Set<SlotView>();
    // A placement may lead to further reads, which need further placements.
    for (;;) {
      const { size } = ownReads;
      const all = this.#placementsFor(inquiry, [...ownReads], states).map((placement) =>
        known.getOrInsertComputed([...placement].join(), () =>
          states.map((state) => this.#ask(inquiry, this.#placed(state, placement))),
        ),
      );
      for (const read of all.flat().flatMap((one) => one.ownReads)) ownReads.add(read);
      if (ownReads.size === size) return all;
    }
  }

  #ask({ check, instance, ask, reads }: AskableCheck, state: Int32Array): Answered {
    const { engine, trees } = this.#frame.space;
    const path = ask(state);
    for (const { slot, position } of engine.checks.allReads(path)) {
      const read = trees.view(slot, position);
      if (!reads.includes(read)) reads.push(read);
    }
    const asked = { check, instance, before: state, after: state };
    return { answer: path.answer, ownReads: this.#ownReadsOf(asked, path) };
  }

  /** A lagging node outside the placement gets any closed round. If the property reads it, the answer is not used. */
  #placed(state: Int32Array, placement: Placement): Int32Array {
    const { space, clock, occurrences } = this.#frame;
    const placed = state.slice();
    space.trees.makeRoom();
    for (const [at, slot] of clock.variable.slots.entries()) {
      if (clock.ofRecord(state[slot]) !== LAGGING) continue;
      const round = placement.get(slot) ?? LAGGING - 1 - at;
      placed[slot] = occurrences.record(state[slot], new Map([[LAGGING, round]]));
    }
    return placed;
  }

  #placementsFor(
    { check, reads }: AskableCheck,
    ownReads: readonly SlotView[],
    states: readonly Int32Array[],
  ): Placement[] {
    const frame = this.#frame;
    const { space, clock, numbers } = frame;
    const [state] = states;
    const slots = ownReads.filter((read) => this.#isOfRound(read)).map(({ cell }) => cell.slot);
    const lagging = ascending(slots).filter((slot) => clock.ofRecord(state[slot]) === LAGGING);
    if (lagging.length === 0) return [new Map()];
    const nodes = lagging.map((slot): LaggingNode => {
      const stored = this.#closedRoundsIn(
        ownReads.filter(({ cell }) => cell.slot === slot),
        states,
      );
      return { slot, earliest: stored.at(-1) ?? numbers.initial, isDeposed: this.deposed.has(state[slot]) };
    });
    for (const slot of lagging) reads.push(...space.trees.views(slot, frame.keepingOf(state[slot]).fields));
    const placements = placementsOf(nodes, this.#closedRoundsIn(ownReads, states), numbers.initial);
    if (placements !== null) return placements;
    throw breaksRounds(
      `${check.name} reads the rounds of ${nodes.length} lagging nodes, and dscheck cannot try all orders of these rounds; compare two nodes at a time`,
      check.name,
    );
  }

  #closedRoundsIn(reads: readonly SlotView[], states: readonly Int32Array[]): number[] {
    const { clock, occurrences } = this.#frame;
    const rounds = reads.flatMap(({ cell: { variable, slot }, field }) => {
      if (variable === clock.variable) return occurrences.inRecord(states[0][slot], maskOf(field));
      if (variable.role !== "history") return [];
      return states.flatMap((state) => occurrences.history(variable).content.roundsIn(state[slot]));
    });
    return ascending(rounds).filter((round) => round < LAGGING);
  }

  /** A path counts an unused record as wholly read. Placing such nodes would multiply the evaluations for nothing. */
  #ownReadsOf(asked: AskedCheck, path: AnswerWithReads): SlotView[] {
    const { engine, trees } = this.#frame.space;
    const { parts } = engine;
    const reads = engine.checks.ownReads(path).map(({ slot, position }) => trees.view(slot, position));
    const hasWholeRecord = reads.some((read) => this.#isOfRound(read) && isAll(maskOf(read.field)));
    if (!hasWholeRecord || typeof path.answer !== "boolean") return reads;
    return usedReads(asked, this.#frame).map(({ slot, field }) =>
      trees.view(slot, parts.positionOf(parts.kindAt[slot], asked.before[slot], field)),
    );
  }

  #isOfRound({ cell, field }: SlotView): boolean {
    return cell.variable === this.#frame.clock.variable && overlaps(maskOf(field), this.#frame.roundMask);
  }
}

function agree([first, ...others]: readonly Answered[]): boolean {
  return others.every(({ answer }) =>
    typeof answer === "boolean" ? answer === first.answer : typeof first.answer !== "boolean",
  );
}

function dependsOnLag({ name }: Check): ObjectionError {
  return breaksRounds(`${name} depends on the round of a node that lags; ${LAGGING_REMEDY}`, name);
}
