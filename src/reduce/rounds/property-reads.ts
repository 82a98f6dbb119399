/**
 * Finds the properties that could see the order of rounds. No property may read the network or a forgotten field. An
 * instance of a step property must read only one node, and hold if that node does not change.
 *
 * A search with rounds ends at the first such property (readers.ts). The search that replaces it finds all of them.
 */

import type { Engine } from "../../engine/engine.ts";
import { attempted } from "../../engine/evaluation/attempted.ts";
import { ask } from "../../engine/evaluation/evaluate-spec.ts";
import { Recorder } from "../../engine/evaluation/observe.ts";
import type { Check, CheckInstance } from "../../engine/properties/check.ts";
import type { AnswerWithReads, AskedCheck } from "../../engine/properties/checks.ts";
import { holdingObservations } from "../../spec/doubts.ts";
import type { RoundsDefinition } from "../../spec/model/definitions.ts";
import { type FieldMask, isAll, maskOf, NO_FIELDS, overlaps, unionOf } from "../sets/field-mask.ts";
import { RoundFunctions } from "./clock.ts";

/** Without rounds, `forget` is tried on about this many records, to find the fields that it changes. */
const SAMPLE_RECORDS = 2000;

export class PropertyReads {
  /** By the name of a property: the condition that one of its evaluations has broken, to follow "because". */
  readonly broken = new Map<string, string>();
  readonly #engine: Engine;
  readonly #definition: RoundsDefinition;
  /** The mask of the fields of records that each check has read. */
  readonly #fields = new Map<Check, FieldMask>();
  /** For an instance of a step property: the slot that it reads. */
  readonly #slots = new Map<CheckInstance, number>();

  constructor(engine: Engine, definition: RoundsDefinition) {
    this.#engine = engine;
    this.#definition = definition;
    for (const { name, seen } of engine.checks.all)
      if (seen.size > 0) this.broken.set(name, `step property ${name} has the option sees`);
  }

  note(asked: AskedCheck, path: AnswerWithReads): void {
    const { check, instance } = asked;
    const { name } = check;
    if (check.property === null || this.broken.has(name)) return;
    let fields = NO_FIELDS;
    for (const { slot, kind, position } of this.#engine.checks.ownReads(path)) {
      const variable = this.#engine.model.variables[kind];
      const isRecord = variable === this.#definition.variable.kind;
      if (variable.network !== null) return void this.broken.set(name, `${name} reads the network`);
      if (this.#engine.model.outages?.hides(variable))
        return void this.broken.set(name, `${name} reads ${variable.name}`);
      if (check.kind === "step" && (!isRecord || this.#slots.getOrInsert(instance, slot) !== slot))
        return void this.broken.set(name, `step property ${name} reads more than the variable of one node`);
      if (isRecord) fields = unionOf(fields, maskOf(position));
    }
    const known = this.#fields.get(check) ?? NO_FIELDS;
    if (!isAll(known))
      this.#fields.set(check, unionOf(known, isAll(fields) ? this.#fieldsUsed(asked) : fields));
  }

  fieldsOf(check: Check): FieldMask {
    return this.#fields.get(check) ?? NO_FIELDS;
  }

  /** Like `broken`, but also has the conditions that depend on the whole search so far. */
  obstacles(fieldsForgotten: FieldMask): Map<string, string> {
    const found = new Map(this.broken);
    for (const { name } of this.#engine.checks.reads.irreflexive)
      found.set(name, `step property ${name} fails if its node does not change`);
    for (const [{ name }, fields] of this.#fields) {
      const does = isAll(fields)
        ? "uses a whole record that `forget` changes; read or compare only the fields that it keeps"
        : "reads a field that `forget` changes";
      if (overlaps(fields, fieldsForgotten) && !found.has(name)) found.set(name, `${name} ${does}`);
    }
    return found;
  }

  /** Names the obstacles after a search without rounds, which has never called `forget`. */
  obstaclesAfterSearch(): string[] {
    const { parts } = this.#engine;
    const clock = new RoundFunctions(this.#engine, this.#definition);
    const { ordinal, firstSlot } = clock.variable;
    const count = parts.countOf(ordinal);
    // These calls are no part of the search, so they must add no doubt.
    holdingObservations({ known: new Set(), hold: () => {} }, () => {
      for (let record = 0; record < count; record += Math.ceil(count / SAMPLE_RECORDS)) {
        parts.resizeIfNeeded();
        attempted(() => clock.forgotten(firstSlot, record));
      }
    });
    return [...this.obstacles(clock.fieldsForgotten).keys()];
  }

  /**
   * A path has a read of the whole record also if the property gets a record and does not use it. That read makes the
   * audit look for a comparison of identities in each value. It cannot affect the answer, because the property sees only
   * a proxy. So this evaluates the property again without such reads.
   */
  #fieldsUsed({ check, instance, before, after }: AskedCheck): FieldMask {
    const { parts } = this.#engine;
    const { ordinal } = this.#definition.variable.kind;
    const recorder = new Recorder();
    recorder.notesUnused = false;
    ask(check.question, instance.bound, parts.observed(before), parts.observed(after), recorder);
    let fields = NO_FIELDS;
    for (const { slot, side, field } of recorder.reads)
      if (parts.kindAt[slot] === ordinal)
        fields = unionOf(
          fields,
          maskOf(parts.positionOf(ordinal, (side === 0 ? before : after)[slot], field)),
        );
    return fields;
  }
}
