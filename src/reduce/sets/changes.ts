/** Applies the writes of a step to local states, and shows the effects to the audit. */
import type { Engine } from "../../engine/engine.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import { BFS } from "../../search/bfs/control.ts";
import { copiesIn, expectFewCopies } from "./checks/kept-messages.ts";
import type { ComponentSlot } from "./components.ts";
import { type LocalFunction, type LocalSets, NONE } from "./local-sets.ts";
import { ABSENT, PairMap, Rows } from "./tables.ts";

/** `code` is an operation, or an assignment; see `CompiledOutcome.steps`. */
export interface LocalWrite {
  readonly cell: ComponentSlot;
  readonly code: number;
}

export class LocalWrites {
  /** The most copies of one message that an unordered link has had. */
  copiesMax = 0;
  readonly #engine: Engine;
  readonly #sets: LocalSets;
  /** Any state. The audit of `m.ignore` takes the other variables from it. */
  readonly #state: Int32Array;
  readonly #keys = new Rows();
  readonly #mappings: LocalFunction[] = [];
  /** By local state and mapping. */
  readonly #results = new PairMap();
  /** By operation and part. */
  readonly #operated = new PairMap();

  constructor(engine: Engine, sets: LocalSets, state: Int32Array) {
    this.#engine = engine;
    this.#sets = sets;
    this.#state = state;
  }

  /**
   * Returns the mapping that makes these writes to one component, and then drops the messages in its inboxes that it
   * ignores. `action` is for the audit's messages.
   */
  of(writes: readonly LocalWrite[], action: string | null): LocalFunction {
    const key = this.#keys.intern(writes.flatMap(({ cell, code }) => [cell.component, cell.position, code]));
    this.#mappings[key] ??= this.#sets.mapping(writes[0].cell.component, (local) => {
      const known = this.#results.get(local, key);
      return known !== ABSENT ? known : this.#results.set(local, key, this.#written(local, writes, action));
    });
    return this.#mappings[key];
  }

  /** Returns the part after a write; negative if the write is not possible. Records a budget that refuses it. */
  operate(code: number, slot: number, part: number): number {
    if (code < 0) return -1 - code;
    const known = this.#operated.get(code, part);
    if (known !== ABSENT) return known;
    const { parts, transitions, memory } = this.#engine;
    const result = parts.operations.apply(code, part);
    if (parts.operations.isRecording(code)) transitions.onAppend?.(code, slot, part, result);
    if (result < NONE) memory.control[BFS.boundsHit] |= transitions.bitOfBudget[-2 - result];
    if (result >= 0) this.#noteCopies(slot, result);
    return this.#operated.set(code, part, Math.max(NONE, result));
  }

  #noteCopies(slot: number, part: number): void {
    const { variable } = this.#sets.components.cellAt[slot];
    expectFewCopies(this.#engine, variable, part);
    if (variable.role === "mailbox")
      this.copiesMax = Math.max(this.copiesMax, ...copiesIn(this.#engine, variable, part));
  }

  #written(local: number, writes: readonly LocalWrite[], action: string | null): number {
    const row = this.#sets.locals.list(local);
    for (const { cell, code } of writes) {
      row[cell.position] = this.operate(code, cell.slot, row[cell.position]);
      if (row[cell.position] === NONE) return NONE;
    }
    const { transitions, ignored } = this.#engine;
    const { cellAt } = this.#sets.components;
    for (const { cell } of writes) {
      const before = this.#sets.partIn(local, cell);
      if (cell.isOutbox || before === row[cell.position]) continue;
      transitions.onChange?.(cell.slot, before, row[cell.position], this.#state, action);
      for (const link of ignored.linksAt[cell.slot]) {
        const inbox = cellAt[link.slot].position;
        if (row[inbox] !== EMPTY_LINK)
          row[inbox] = ignored.without(link, row[inbox], row[cellAt[link.receiver].position]);
      }
    }
    return this.#sets.locals.intern(row);
  }
}
