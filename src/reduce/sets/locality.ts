/**
 * Decides which steps are local. A local step changes only one node, and nothing that a constraint reads. It reads only
 * that node and the guards. A local delivery may also send.
 *
 * The guards are the slots of the centre that such steps read, such as the set of crashed nodes. The guards, the reads of
 * constraints and the reads of budgets are learned. Memoized closures and the store depend on them, so the search starts
 * again when they grow.
 */
import type { Engine } from "../../engine/engine.ts";
import { ObjectionError } from "../../engine/objections/objection-error.ts";
import { unfitSteps } from "../reduce-off.ts";
import type { LocalWrite } from "./changes.ts";
import { CENTRE, type ComponentSlot, type Components } from "./components.ts";
import {
  type FieldMask,
  hasField,
  isAll,
  maskFromBits,
  maskOf,
  NO_FIELDS,
  overlaps,
  unionOf,
} from "./field-mask.ts";
import type { SlotView } from "./local-sets.ts";

/** Ends a search whose notion of a local step, an unread budget or a lagging node has changed. */
export class AssumptionChanged extends Error {
  override readonly name = "AssumptionChanged";
}

export class Locality {
  readonly guards: number[] = [];
  /** The budgets that no action, property or constraint has read. */
  readonly unreadBudgets: Set<ComponentSlot>;
  /** Whether a step that receives no message may be local. */
  admitsActions = true;
  readonly #engine: Engine;
  readonly #components: Components;
  /** By variable: the fields that constraints have read. */
  readonly #constrained: FieldMask[];

  constructor(engine: Engine, components: Components) {
    this.#engine = engine;
    this.#components = components;
    this.#constrained = engine.model.variables.map(() => NO_FIELDS);
    this.unreadBudgets = new Set(components.cellAt.filter(({ variable }) => variable.role === "budget"));
  }

  /** Whether a local step of a component may make this read. */
  mayRead(component: number, read: SlotView): boolean {
    return this.#isOwn(component, read) || this.guards.includes(read.cell.slot);
  }

  /** Whether a local step of a component may make this write. */
  mayWrite(component: number, { cell, code }: LocalWrite): boolean {
    if (cell.component !== component) return false;
    const read = this.#constrained[cell.variable.ordinal];
    if (read === NO_FIELDS) return true;
    if (isAll(read) || code < 0) return false;
    return !overlaps(read, maskFromBits(this.#engine.parts.operations.positionsChanged(code)));
  }

  /** Whether a step with local writes is local. Throws an AssumptionChanged if more guards make it so. */
  admits(component: number, reads: readonly SlotView[]): boolean {
    const others = reads.filter((read) => !this.mayRead(component, read));
    if (others.length === 0) return true;
    if (others.some(({ cell }) => cell.component !== CENTRE)) return false;
    this.guards.push(...new Set(others.map(({ cell }) => cell.slot)));
    throw new AssumptionChanged();
  }

  /** Throws an AssumptionChanged if the spec has read a budget for the first time. */
  noteReads(reads: readonly SlotView[]): void {
    const { size } = this.unreadBudgets;
    for (const { cell } of reads) this.unreadBudgets.delete(cell);
    if (this.unreadBudgets.size < size) throw new AssumptionChanged();
  }

  /** Ends a search in which a closure is too large. Local actions may be the cause, so they are given up first. */
  giveUp(because: string): never {
    if (!this.admitsActions) throw new ObjectionError({ reason: "large-closure", because });
    this.admitsActions = false;
    throw new AssumptionChanged();
  }

  /** Throws an AssumptionChanged if a constraint has read a field of a node for the first time. */
  noteConstraint(name: string, reads: readonly SlotView[]): void {
    let hasGrown = false;
    for (const { cell, field } of reads) {
      const { ordinal, network } = cell.variable;
      // Every delivery changes a link.
      if (network !== null) throw unfitSteps(`constraint ${name} reads the network`);
      if (cell.component === CENTRE || hasField(this.#constrained[ordinal], field)) continue;
      this.#constrained[ordinal] = unionOf(this.#constrained[ordinal], maskOf(field));
      hasGrown = true;
    }
    if (hasGrown) throw new AssumptionChanged();
  }

  #isOwn(component: number, { cell }: SlotView): boolean {
    return cell.component === component && this.#components.outboxAt[cell.slot] === null;
  }
}
