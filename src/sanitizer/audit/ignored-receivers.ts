/** The values and changes that one worker has seen in the receivers of `m.ignore`; see ignored-audit.ts. */

import type { Engine } from "../../engine/engine.ts";
import type { ChosenValues } from "./chosen-values.ts";

/** A change of a receiver's variable, and the action that made it, if known. */
export interface ReceiverChange {
  readonly before: number;
  readonly after: number;
  readonly action: string | null;
}

export class Receivers {
  /** For each receiver's slot: the ids of all values that it has had, and all its changes (old, new, action). */
  readonly valuesAt: (Set<number> | undefined)[] = [];
  readonly changesAt: (Map<string, ReceiverChange> | undefined)[] = [];
  readonly #engine: Engine;
  readonly #choices: ChosenValues;
  /** The caches of `differentIn` and `changesIn`, by receiver and mask of fields. */
  readonly #different = new Map<string, readonly number[]>();
  readonly #differentChanges = new Map<string, readonly ReceiverChange[]>();

  constructor(engine: Engine, choices: ChosenValues) {
    this.#engine = engine;
    this.#choices = choices;
    for (const { receiver, isLearned } of engine.ignored.links)
      if (!isLearned) {
        this.valuesAt[receiver] = new Set();
        this.changesAt[receiver] = new Map();
      }
  }

  /** Records a receiver's value `after`, and the change that led to it. Returns whether either is new. */
  add(receiver: number, before: number, after: number, action: string | null): boolean {
    const values = this.valuesAt[receiver]!;
    const changes = this.changesAt[receiver]!;
    const key = `${before} ${after} ${action}`;
    if (values.has(after) && (before === after || changes.has(key))) return false;
    values.add(after);
    if (before !== after) changes.set(key, { before, after, action });
    return true;
  }

  /** Returns past values of a receiver, one for each distinct combination of the fields in the mask `seen`. */
  differentIn(receiver: number, seen: number): readonly number[] {
    return this.#different.getOrInsertComputed(`${receiver} ${seen}`, () => {
      const projections = this.#choices.projectionsOf(this.#engine.parts.kindAt[receiver], seen);
      const values = [...this.valuesAt[receiver]!];
      return [...new Map(values.map((value) => [projections.of(value), value])).values()];
    });
  }

  /** Returns the receiver's changes to the fields in mask `seen`. Changes equal in these fields are listed once. */
  changesIn(receiver: number, seen: number): readonly ReceiverChange[] {
    return this.#differentChanges.getOrInsertComputed(`${receiver} ${seen}`, () => {
      const projections = this.#choices.projectionsOf(this.#engine.parts.kindAt[receiver], seen);
      const byProjections = new Map<string, ReceiverChange>();
      for (const change of this.changesAt[receiver]!.values()) {
        const [before, after] = [projections.of(change.before), projections.of(change.after)];
        if (before !== after) byProjections.set(`${before} ${after}`, change);
      }
      return [...byProjections.values()];
    });
  }
}
