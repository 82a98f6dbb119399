/** Corrects the guess of the fields that a lagging node forgets. The guess has to pass all tests of a written `forget`. */
import type { Engine } from "../../../engine/engine.ts";
import { type FieldMask, hasField } from "../../field-mask.ts";
import { AssumptionChanged } from "../../locality.ts";
import type { Clock } from "../clock.ts";
import { fieldsOf } from "../fields.ts";
import type { Relaxation } from "../relaxed/relaxation.ts";

export class GuessedForget {
  readonly #keptFields: Set<string>;
  readonly #forgotten: readonly { readonly name: string; readonly position: number }[];

  constructor({ parts }: Engine, { variable }: Clock, { keptFields }: Relaxation, start: Int32Array) {
    const record = start[variable.firstSlot];
    this.#keptFields = keptFields;
    this.#forgotten = fieldsOf(parts.value(variable.ordinal, record))
      .filter(([name]) => !keptFields.has(name))
      .map(([name]) => ({ name, position: parts.positionOf(variable.ordinal, record, name) }));
  }

  /** Throws an AssumptionChanged if the search has forgotten one of these fields so far. */
  keep(fields: FieldMask): void {
    const needed = this.#forgotten.filter(({ position }) => hasField(fields, position));
    for (const { name } of needed) this.#keptFields.add(name);
    if (needed.length > 0) throw new AssumptionChanged();
  }
}
