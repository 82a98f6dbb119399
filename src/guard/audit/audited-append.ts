/** The audit's adapter for appending an event to a history. */

import type { PartStore } from "../../engine/parts/part-store.ts";
import { Checks } from "../../engine/properties/checks.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { EvaluationError } from "../../spec/errors.ts";
import {
  type AuditContext,
  type AuditedEvaluation,
  type RenamedEvaluation,
  wideHash,
} from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

/** Stands for the result of an `append` that threw under a renaming. Such an error must not end the search. */
const THREW = -1;

function orThrew(append: () => number): number {
  try {
    return append();
  } catch (error) {
    if (error instanceof EvaluationError) return THREW;
    throw error;
  }
}

export class AuditedAppend implements AuditedEvaluation<number> {
  readonly of: number;
  readonly name: string;
  readonly culprit = null;
  readonly impurity =
    "histories for the same event; the history's append function must not read time, Math.random, module variables or the order of unordered collections";
  readonly reads = [];
  readonly made: number;
  readonly places = 0;
  readonly content: number;
  readonly #parts: PartStore;
  readonly #operation: number;
  readonly #kind: number;
  readonly #part: number;

  /** `part` is the id of the old history in `slot`. `result` is the id of the history after `operation`. */
  constructor(context: AuditContext, operation: number, slot: number, part: number, result: number) {
    const { model, parts } = context;
    const variable = model.variables[parts.kindAt[slot]];
    this.#parts = parts;
    this.#operation = operation;
    this.#kind = variable.ordinal;
    this.#part = part;
    this.made = result;
    this.name = variable.eventNames.change;
    this.of = model.actions.length + Checks.count(model) + variable.ordinal;
    const pattern = new NamePattern(parts);
    pattern.addPart(variable.ordinal, part, slot, 1);
    pattern.addPart(...parts.operations.appended(operation), slot, 2);
    this.content = pattern.hash;
  }

  save(): void {}

  isRepeatable(): boolean {
    return this.#parts.operations.apply(this.#operation, this.#part, true) === this.made;
  }

  under(renaming: Renaming): RenamedEvaluation<number> {
    const parts = this.#parts;
    const operation = parts.renameOperation(this.#operation, renaming, renaming.slots);
    const part = parts.rename(this.#kind, this.#part, renaming);
    return {
      input: () => wideHash(operation, part),
      make: () => ({ made: orThrew(() => parts.operations.apply(operation, part)), reads: [] }),
      describe: (history) =>
        history === THREW ? "error" : `${parts.rename(this.#kind, history, renaming.inverse)}`,
      whole: () => null,
    };
  }
  describeUnder(renaming: Renaming): string {
    return `${this.#parts.rename(this.#kind, this.made, renaming)}`;
  }
}
