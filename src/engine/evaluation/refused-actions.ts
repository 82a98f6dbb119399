/**
 * Explains why an action is never enabled: its guard, a bound, a budget or a refused operation blocks it. Each new
 * evaluation sets bits in a table that all workers share. Bits are never cleared.
 */

import { isRestart } from "../../spec/faults/kinds.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { NamedWords } from "../store/savepoint.ts";

/**
 * Flags per action. `ran`: the action was called. `hadOutcome`: it returned a state, even if an operation then blocked
 * the step. `wrote`: it returned a changed state. Only checkpoints of engine 14 have `missed`; see `hasMissedMessage`.
 * `markedRecovery` is about the whole model, and is stored with the first action.
 */
const KNOWN = { ran: 1, hadOutcome: 2, wrote: 4, missed: 8, markedRecovery: 16 } as const;
/** Words per action: the KNOWN flags, and a mask of the bounds that it hit and the budgets that it spent. */
const WORDS = 2;

export const EMPTY_BUDGET = "the budget that it spends is 0";

export class RefusedActions {
  readonly persisted: NamedWords[];
  readonly #words: Int32Array;
  readonly #limits: readonly { readonly name: string; readonly limit: number; readonly isBudget: boolean }[];

  static tableWords({ actions }: Model): number {
    return WORDS * actions.length;
  }

  /** `names`: the names of the bounds and budgets, in the order of their bits. */
  constructor(model: Model, names: readonly string[], tables: Int32Array, at: number) {
    const { bounds, variables } = model;
    const length = RefusedActions.tableWords(model);
    this.persisted = [{ name: "action was refused by", at, length }];
    this.#words = tables.subarray(at, at + length);
    this.#limits = names.map((name) => {
      const budget = variables.find((variable) => variable.role === "budget" && variable.name === name);
      const { limit } = budget ?? bounds.find((bound) => bound.name === name)!;
      return { name, limit, isBudget: budget !== undefined };
    });
  }

  /** Records one evaluation. `wrote`: whether each outcome writes. `limits`: the bounds hit and budgets spent, as bits. */
  note(action: number, wrote: readonly boolean[], limits: number): void {
    const at = WORDS * action;
    const known =
      KNOWN.ran | (wrote.length > 0 ? KNOWN.hadOutcome : 0) | (wrote.includes(true) ? KNOWN.wrote : 0);
    // No worker waits for these bits: they are read after the search has ended, behind a barrier.
    if ((this.#words[at] & known) !== known) Atomics.or(this.#words, at, known);
    if ((this.#words[at + 1] & limits) !== limits) Atomics.or(this.#words, at + 1, limits);
  }

  /** A copy of the table, for another process. */
  get words(): number[] {
    return [...this.#words];
  }

  /** Adds what other processes have recorded. */
  merge(words: readonly number[]): void {
    for (const [at, word] of words.entries()) this.#words[at] |= word;
  }

  /** Call this before the evaluation is memoized, so that every worker that uses the evaluation sees the flag. */
  noteMarkedRecovery(): void {
    Atomics.or(this.#words, 0, KNOWN.markedRecovery);
  }

  /** Whether `asFault` has marked an outcome as a heal or a restart. */
  get hasMarkedRecovery(): boolean {
    return (this.#words[0] & KNOWN.markedRecovery) !== 0;
  }

  everWrote({ ordinal }: ActionDefinition): boolean {
    return (this.#words[WORDS * ordinal] & KNOWN.wrote) !== 0;
  }

  /** Whether the stored search had found that the action looks for its received message in the network. */
  hasMissedMessage({ ordinal }: ActionDefinition): boolean {
    return (this.#words[WORDS * ordinal] & KNOWN.missed) !== 0;
  }

  /** Returns why an action was never enabled, as the end of a sentence. */
  reason(action: ActionDefinition): string {
    const { ordinal, receive } = action;
    const at = WORDS * ordinal;
    const known = this.#words[at];
    const limits = this.#limits.filter((_, bit) => (this.#words[at + 1] & (1 << bit)) !== 0);
    const named = (some: typeof limits): string =>
      some.map(({ name, limit }) => `${name}=${limit}`).join(", ");
    if (known === 0)
      return receive === null
        ? "the range of one of its parameters is empty"
        : "no message that this action receives can ever be delivered";
    if ((known & KNOWN.hadOutcome) === 0)
      return limits.length === 0 ? falseGuardInWords(action) : `the bound ${named(limits)} disables it`;
    const empty = limits.filter(({ isBudget, limit }) => isBudget && limit === 0);
    if (empty.length > 0) return `${EMPTY_BUDGET} (${named(empty)})`;
    return limits.length === 0
      ? "whenever its guard is true, the action makes a call that disables the step, such as sendOnce() of a message that was already sent"
      : `whenever its guard is true, a budget or bound disables the action (${named(limits)})`;
  }
}

/** The user did not write the guard of a standard fault. Such a fault takes no step that would only spend its budget. */
function falseGuardInWords(action: ActionDefinition): string {
  const { isStandardFault, fault, computed } = action;
  if (isStandardFault && fault !== null) {
    const noEffect = "this fault would change nothing in any reachable state";
    if (isRestart(fault)) return `${noEffect}, because no node would lose data`;
    return fault === "disconnect" ? `${noEffect}, because no message would be lost` : noEffect;
  }
  const orEmpty = computed.length === 0 ? "" : ", or a parameter range that depends on the state is empty";
  return `its guard is false in every reachable state${orFaultInWords(action)}${orEmpty}`;
}

/** A fault disables a step before its guard is evaluated, so the guard may be true in such a state. */
function orFaultInWords({ isHindered, receive, by, bindings, computed }: ActionDefinition): string {
  if (isHindered === undefined) return "";
  const hasArguments = bindings.length + computed.length > 0;
  if (receive !== null || by !== undefined || !hasArguments) return " in which no fault disables it";
  return " in which no fault disables it (without the option by, the first node among its arguments must be up)";
}
