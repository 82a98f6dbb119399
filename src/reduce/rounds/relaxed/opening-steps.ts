/**
 * Collects the messages and forgotten values with which nodes have entered the next round. Closing drops both, so the search
 * gives them back to each lagging node (lasting/moves.ts).
 */
import { isCollection } from "immutable";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { type FieldMask, inBoth, maskOf, NO_FIELDS, without } from "../../sets/field-mask.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import { off } from "../acts.ts";
import { fieldsOf, withFields } from "../fields.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { LAGGING, OPEN } from "../renumbering/numbers.ts";
import type { CallWithRecord } from "../renumbering/patterns.ts";
import type { LiveFields } from "./live-fields.ts";
import type { Relaxation } from "./relaxation.ts";

export class OpeningSteps {
  readonly #frame: RenumberingContext;
  readonly #relaxation: Relaxation;
  readonly #live: LiveFields;

  constructor(frame: RenumberingContext, relaxation: Relaxation, live: LiveFields) {
    this.#frame = frame;
    this.#relaxation = relaxation;
    this.#live = live;
  }

  /**
   * Notes a step into the next round, which has read these fields. Throws an AssumptionChanged if the step needs a
   * message or value that was not collected yet.
   */
  note(one: CallWithRecord, read: FieldMask): void {
    const { space, clock } = this.#frame;
    const { parts } = space.engine;
    const { openers, restorings } = this.#relaxation;
    if (one.message >= 0) this.#relaxation.needLasting();
    const restored = this.#restorable(one.record, inBoth(read, this.#live.forgotten));
    this.#live.keep(without(read, restored));
    if (clock.ofRecord(one.record) === LAGGING) return;
    const count = openers.size + restorings.size;
    if (one.message >= 0) {
      this.#relaxation.rules.add("opening-deliveries");
      addRenamings(openers, this.#openerOf(one), this.#frame, (message, swap) =>
        parts.renameMessage(clock.network.firstSlot, message, swap),
      );
    }
    if (restored !== NO_FIELDS) {
      const values = this.#live.fieldsIn(one.record, restored);
      const restoring = parts.operations.internChange(one.slot, one.record, values);
      addRenamings(restorings, restoring, this.#frame, (code, swap) =>
        parts.renameOperation(code, swap, swap.slots),
      );
    }
    if (openers.size + restorings.size > count) throw new AssumptionChanged();
  }

  /** Any other field is better kept: it has few values, or its rounds must be renumbered. */
  #restorable(record: number, fields: FieldMask): FieldMask {
    if (!this.#relaxation.isLasting || fields === NO_FIELDS) return NO_FIELDS;
    const { occurrences, positions } = this.#frame;
    const values = new Map(this.#live.fieldsIn(record, fields));
    return this.#live.maskWhere(
      (name) =>
        isCollection(values.get(name)) &&
        occurrences.inRecord(record, maskOf(positions.get(name)!)).length === 0,
    );
  }

  /** Returns the message as a lagging node would get it. */
  #openerOf(one: CallWithRecord): number {
    const { space, clock, occurrences, definition } = this.#frame;
    const { parts } = space.engine;
    if (occurrences.messages.roundsIn(one.message).some((round) => round !== OPEN))
      throw off(
        one,
        `starts a round when it receives ${clock.showMessage(one.message)}, which has two rounds`,
      );
    if (clock.ofMessage(one.message) === OPEN)
      return occurrences.messages.renumbered(one.message, new Map([[OPEN, LAGGING]]));
    // The initial round is a constant, so only a test shows which field holds it.
    const message = parts.message(clock.network.ordinal, one.message);
    const opener = fieldsOf(message)
      .filter(([name, old]) => definition.fields.has(name) && old === clock.ofMessage(one.message))
      .map(([name]) => parts.internMessage(clock.network.ordinal, withFields(message, [[name, LAGGING]])))
      .find((form) => clock.ofMessage(form) === LAGGING);
    if (opener !== undefined) return opener;
    throw off(one, "starts a round when it receives a message whose round is not one of its fields");
  }
}

/** Adds an id and all its renamings to a set that is closed under renamings. */
export function addRenamings(
  all: Set<number>,
  first: number,
  { space, clock }: RenumberingContext,
  renamed: (id: number, swap: Renaming) => number,
): void {
  if (all.has(first)) return;
  const added = new Set([first]);
  for (const id of added) {
    all.add(id);
    space.engine.parts.resizeIfNeeded();
    for (const swap of clock.swaps) added.add(renamed(id, swap));
  }
}
