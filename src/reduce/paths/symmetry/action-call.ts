/** Renames the effects of an action, and presents an action to the test of equivariance. */
import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import { type Acted, Acting, type LocalEffect } from "../local/effects.ts";
import { BUDGETS, type Column, type RowLayout } from "../local/layout.ts";
import type { LocalEvaluation, ValueAt } from "../local/tree.ts";
import type { DecomposedModel } from "../subject.ts";
import type { RenamableCall } from "./equivariance.ts";
import { contentText } from "./passed-tests.ts";
import type { RenamedColumns } from "./renamed.ts";

export function renamedEffect(
  { engine }: DecomposedModel,
  effect: LocalEffect,
  renamed: RenamedColumns,
): LocalEffect {
  const { renaming } = renamed;
  const writes = new Map<Column, number>();
  for (const [column, value] of effect.writes)
    writes.set(renamed.column(column), renamed.value(column, value));
  const operations = effect.operations.map((code) =>
    engine.parts.renameOperation(code, renaming, renaming.slots),
  );
  return { ...effect, writes, operations };
}

/** `message` is the engine's id of the message that the instance receives, or -1. */
export class ActionCall implements RenamableCall<Acted> {
  readonly name: string;
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #instance: Instance;
  readonly #message: number;

  constructor(subject: DecomposedModel, layout: RowLayout, instance: Instance, message: number) {
    this.name = instance.action.name;
    this.#subject = subject;
    this.#layout = layout;
    this.#instance = instance;
    this.#message = message;
  }

  get identity(): string {
    const { parts } = this.#subject.engine;
    const { ordinal, slot } = this.#instance;
    const message = this.#message < 0 ? "" : contentText(parts, parts.messageKindAt(slot), this.#message);
    return `action ${ordinal} ${message}`;
  }

  isFixedBy(renaming: Renaming): boolean {
    return this.#instanceUnder(renaming) === this.#instance && this.#messageUnder(renaming) === this.#message;
  }

  evaluateRenamed(renaming: Renaming, valueAt: ValueAt): LocalEvaluation<Acted> {
    const [instance, message] = [this.#instanceUnder(renaming), this.#messageUnder(renaming)];
    return new Acting(this.#subject, this.#layout, instance, message).evaluate(valueAt, "unaudited");
  }

  /** The class of a budgeted step says whether the step has read its budget. So those reads belong to the result. */
  describe({ reads, leaf }: LocalEvaluation<Acted>, renamed: RenamedColumns): string {
    const budgets = new Set(reads.filter(({ node }) => node === BUDGETS).map(({ offset }) => offset));
    const effects = leaf.effects.map((effect) => this.#textOf(renamedEffect(this.#subject, effect, renamed)));
    return JSON.stringify([leaf.threw, leaf.boundsHit, [...budgets].sort(), effects.sort()]);
  }

  /** By lemma 1, the order of the sent messages does not matter. The order of the events of one history does. */
  #textOf({ writes, operations, budget, wrote }: LocalEffect): string {
    const { engine, nodes } = this.#subject;
    const slotOf = (code: number): number => engine.parts.operations.wordsOf(code).slot;
    const isSend = (code: number): boolean => nodes.at(slotOf(code)) === undefined;
    const sends = operations.filter(isSend).sort();
    const appends = operations.filter((code) => !isSend(code)).sort((a, b) => slotOf(a) - slotOf(b));
    const written = [...writes].map(([{ node, offset }, value]) => `${node}.${offset}=${value}`).sort();
    return `${budget} ${wrote} ${written} ${sends} ${appends}`;
  }

  #instanceUnder(renaming: Renaming): Instance {
    return this.#subject.renamedInstances[this.#instance.action.ordinal].of(this.#instance, renaming)!;
  }

  #messageUnder(renaming: Renaming): number {
    const { parts } = this.#subject.engine;
    return this.#message < 0 ? -1 : parts.renameMessage(this.#instance.slot, this.#message, renaming);
  }
}
