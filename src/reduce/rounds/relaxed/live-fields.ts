/**
 * Learns which fields a lagging node must keep. The end of its round resets all others, so they are *unknown* until a
 * step writes them. No evaluation may read a field that may be unknown.
 *
 * Records are grouped by their strings and booleans, which no renaming or renumbering changes. Any grouping would be sound.
 * This one shows that a follower never reads the `nextIndex` that it has left over as a leader.
 */

import { initialPart } from "../../../engine/evaluation/evaluate-spec.ts";
import type { ActionDefinition, RoundsDefinition } from "../../../spec/model/definitions.ts";
import {
  ALL_FIELDS,
  type FieldMask,
  hasField,
  inBoth,
  maskOf,
  NO_FIELDS,
  unionOf,
  without,
} from "../../sets/field-mask.ts";
import { AssumptionChanged } from "../../sets/locality.ts";
import { fieldsOf, isControl, withFields } from "../fields.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { LAGGING } from "../renumbering/numbers.ts";
import type { RecordGroup, Relaxation } from "./relaxation.ts";

/** Returns the `forget` of a relaxed search. It follows the fields that the search has learned so far. */
export function learnedForget(
  { variable }: RoundsDefinition,
  { keptFields }: Relaxation,
): RoundsDefinition["forget"] {
  return (me, node) => {
    const initial = new Map(fieldsOf(initialPart(variable.kind, variable.kind.locate([node]))));
    const forgotten = fieldsOf(me).filter(([name]) => !keptFields.has(name));
    return withFields(
      me,
      forgotten.map(([name]) => [name, initial.get(name)]),
    );
  };
}

export class LiveFields {
  /** The fields that decide the group of a record. */
  readonly control: FieldMask;
  readonly forgotten: FieldMask;
  readonly #frame: RenumberingContext;
  readonly #relaxation: Relaxation;
  readonly #groups = new Map<number, RecordGroup>();

  constructor(frame: RenumberingContext, relaxation: Relaxation, start: Int32Array) {
    this.#frame = frame;
    this.#relaxation = relaxation;
    relaxation.keptFields.add(frame.roundField);
    const initial = new Map(this.fieldsIn(start[frame.clock.variable.firstSlot], ALL_FIELDS));
    this.control = this.maskWhere((name) => isControl(initial.get(name)));
    this.forgotten = this.maskWhere((name) => !relaxation.keptFields.has(name));
  }

  maskWhere(isWanted: (name: string) => boolean): FieldMask {
    return [...this.#frame.positions]
      .filter(([name]) => isWanted(name))
      .map(([, position]) => maskOf(position))
      .reduce(unionOf, NO_FIELDS);
  }

  /** Returns the names and values of some fields of a record. */
  fieldsIn(record: number, mask: FieldMask): [string, unknown][] {
    const { space, clock, positions } = this.#frame;
    const all = fieldsOf(space.engine.parts.value(clock.variable.ordinal, record));
    return all.filter(([name]) => hasField(mask, positions.get(name) ?? -1));
  }

  /** Lagging nodes keep these fields from now on. If the search has reset one so far, throws an AssumptionChanged. */
  keep(fields: FieldMask): void {
    if (inBoth(fields, this.forgotten) === NO_FIELDS) return;
    for (const [name, position] of this.#frame.positions)
      if (hasField(fields, position)) this.#relaxation.keptFields.add(name);
    // These operations write old values to fields that were reset (opening-steps.ts). They would overwrite a kept value.
    this.#relaxation.restorings.clear();
    throw new AssumptionChanged();
  }

  /** Returns the reads that decide an action's result. The built-in restart reads the others only to omit an idle step. */
  deciding({ isStandardFault, fault }: ActionDefinition, read: FieldMask): FieldMask {
    const { afterCrash, persistent } = this.#frame.clock.variable;
    // A restart also records the calls that it interrupts.
    const isPlain = afterCrash === null && this.#frame.space.engine.model.monitors.size === 0;
    if (isStandardFault !== true || fault !== "restart" || !isPlain) return read;
    return this.maskWhere((name) => persistent.includes(name));
  }

  noteRead(record: number, fields: FieldMask): void {
    const group = this.#groupOf(record);
    group.read = unionOf(group.read, fields);
    this.keep(inBoth(group.read, group.unknown));
  }

  noteStep(record: number, after: number, written: FieldMask): void {
    const [from, to] = [this.#groupOf(record), this.#groupOf(after)];
    const known = from.carried.get(to) ?? NO_FIELDS;
    from.carried.set(to, unionOf(known, without(ALL_FIELDS, written)));
    if (from.carried.get(to) === known) return;
    spread(from);
    const groups = [...this.#relaxation.groups.values()];
    this.keep(groups.map(({ read, unknown }) => inBoth(read, unknown)).reduce(unionOf));
  }

  #groupOf(record: number): RecordGroup {
    return this.#groups.getOrInsertComputed(record, () => {
      const lags = this.#frame.clock.ofRecord(record) === LAGGING;
      const values = this.fieldsIn(record, this.control).filter(([, one]) => isControl(one));
      return this.#relaxation.groups.getOrInsertComputed(
        lags ? "lagging" : JSON.stringify(values.sort()),
        () => ({
          read: NO_FIELDS,
          unknown: lags ? ALL_FIELDS : NO_FIELDS,
          carried: new Map(),
        }),
      );
    });
  }
}

/** Passes the unknown fields of a group on to all groups that its steps lead to. */
function spread(from: RecordGroup): void {
  for (const [to, carried] of from.carried) {
    const unknown = unionOf(to.unknown, inBoth(from.unknown, carried));
    if (unknown === to.unknown) continue;
    to.unknown = unknown;
    spread(to);
  }
}
