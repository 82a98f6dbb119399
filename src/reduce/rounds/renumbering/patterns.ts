/**
 * Describes the input of an evaluation by a text that its renamings share, so that the tests of numberings run only for
 * one of them. The audit shows that the spec is symmetric, but only with the numbers of the search. So the caller must not
 * share a test in which the spec has read the order of ids.
 */
import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { Read } from "../../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../../engine/evaluation/recorded-calls.ts";
import type { Permutation } from "../../../engine/symmetry/permutation.ts";
import { CENTRE } from "../../sets/components.ts";
import { type FieldMask, hasField } from "../../sets/field-mask.ts";
import { hasInterchangeableNodes } from "../compact/box-renamings.ts";
import type { RenumberingContext } from "./frame.ts";

/** A call of an action, with the record of the node that acts. */
export interface CallWithRecord {
  readonly instance: Instance;
  readonly message: number;
  readonly slot: number;
  readonly record: number;
}

export class Patterns {
  readonly #frame: RenumberingContext;
  /** By node: its number among the scalarset members. Empty if the spec can tell the nodes apart. */
  readonly #names: ReadonlyMap<unknown, number>;

  constructor(frame: RenumberingContext) {
    const { engine, sets } = frame.space;
    const mayPick = engine.model.picksByOrder || memoizesCalls(engine.model, false);
    const nodes = hasInterchangeableNodes(frame.space) && !mayPick ? sets.components.nodes : [];
    this.#frame = frame;
    this.#names = new Map(nodes.map((id) => [id, engine.parts.names.nameOf(id)]));
  }

  /** Returns a text that only the cases with the same instance, message and values of these fields share. */
  ofCase({ instance, message, slot, record }: CallWithRecord, fields: FieldMask): string {
    return `instance ${instance.ordinal} ${slot} ${message} ${this.#valuesIn(record, fields)}`;
  }

  /** Like `ofCase`, up to a renaming. Returns null unless the node and all parameters are interchangeable nodes. */
  ofRenamedCase(one: CallWithRecord, fields: FieldMask): string | null {
    const { space, clock } = this.#frame;
    const { parts } = space.engine;
    const { instance } = one;
    const named = this.#namesOf([...clock.variable.ownerIds(one.slot), ...Object.values(instance.bound)]);
    if (named === null || instance.bucket !== undefined) return null;
    const renaming = this.#sortingOf(one, named);
    const record = parts.rename(clock.variable.ordinal, one.record, renaming);
    const message = one.message < 0 ? -1 : parts.renameMessage(instance.slot, one.message, renaming);
    const nodes = named.map((name) => renaming.to[name]);
    return `action ${instance.action.ordinal} ${nodes} ${message} ${this.#valuesIn(record, fields)}`;
  }

  /** Describes the reads of a property in the states before and after a step. Returns null if a value has an id. */
  ofRenamedReads(bound: object, reads: readonly Read[], states: readonly Int32Array[]): string | null {
    const { engine, sets } = this.#frame.space;
    const { parts } = engine;
    const named = this.#namesOf(Object.values(bound));
    if (named === null) return null;
    const ofNodes = [...this.#names.values()].map((name) => [`node ${named.map((one) => one === name)}`]);
    const byComponent = [["centre"], ...ofNodes];
    for (const { side, slot, field } of reads) {
      const { variable, component } = sets.components.cellAt[slot];
      const kind = variable.ordinal;
      const part = states[side][slot];
      const position = parts.positionOf(kind, part, field);
      const id = position < 0 ? part : parts.member(kind, part, position);
      if (variable.owners.length > (component === CENTRE ? 0 : 1)) return null;
      if (parts.namesOf(position < 0 ? kind : parts.kinds[kind].members, id) !== 0) return null;
      byComponent[component].push(`${side} ${kind} ${position} ${id}`);
    }
    return byComponent
      .map((texts) => texts.sort().join())
      .sort()
      .join(";");
  }

  #namesOf(ids: readonly unknown[]): number[] | null {
    const areNodes = this.#names.size > 0 && ids.every((id) => this.#names.has(id));
    return areNodes ? ids.map((id) => this.#names.get(id)!) : null;
  }

  /** Puts the named nodes first, and sorts the others by their signatures in the record. Any renaming would be sound. */
  #sortingOf({ slot, record }: CallWithRecord, named: readonly number[]): Permutation {
    const { parts, memory } = this.#frame.space.engine;
    const start = parts.signaturesAt(this.#frame.clock.variable.ordinal, record, slot);
    const sorted = [...this.#names.values()].sort(
      (a, b) => memory.arena[start + a] - memory.arena[start + b],
    );
    const to = parts.names.positionOf.slice();
    for (const [position, name] of [...new Set([...named, ...sorted])].entries()) to[name] = position;
    return { to, rank: parts.names.rank(to) };
  }

  #valuesIn(record: number, fields: FieldMask): (number | null)[] {
    const { parts } = this.#frame.space.engine;
    const values = parts.content(parts.kinds[this.#frame.clock.variable.ordinal], record);
    return values.map((id, position) => (hasField(fields, position) ? id : null));
  }
}
