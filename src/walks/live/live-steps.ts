/**
 * The action instances and steps of a model whose library runs on live nodes. Evaluating a choice advances a real node, and a step
 * that the walk then does not take costs a rebuild of that node.
 */

import {
  type ActionResult,
  applied,
  evaluateAction,
  storing,
  supposing,
} from "../../engine/evaluation/evaluate-spec.ts";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import type { PartAt } from "../../engine/evaluation/observe.ts";
import { droppedFrom } from "../../engine/ignore/ignored.ts";
import { hashOfText } from "../../engine/parts/words.ts";
import { type Parts, readerOf, Stepper } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import type { SeenStep } from "../../spec/model/sees.ts";
import type { Operation } from "../../spec/state/made.ts";
import { Disabled } from "../../spec/state/state-variable.ts";
import { HIDDEN } from "../../spec/values/value.ts";
import { describedInstance, nodeNames } from "../model-steps.ts";
import type { ActionInstance, Choice, WalkStep } from "../system.ts";
import { holdsNode, isOfLibrary, type LiveState, nextState } from "./live-state.ts";
import { MemoizedCall } from "./memoized-call.ts";

export interface LiveChoice extends Choice {
  /** The message itself; null if the action instance receives none. */
  readonly received: unknown;
  readonly memory: ChoiceMemory;
}

/** For each outcome of an action, its operations that spend a budget. */
type Spendings = readonly (readonly Operation[])[];

/** The memoized calls of a choice's action. Each is null until it is needed. */
interface ChoiceMemory {
  evaluations: MemoizedCall<ActionResult> | null;
  spendings: MemoizedCall<Spendings> | null;
}

/** The choices of an action instance, for the value that its link had last. */
interface KnownChoices {
  /** The slot of the link; -1 if the action instance has none. */
  readonly slot: number;
  link: unknown;
  choices: readonly LiveChoice[];
}

/** Splits items into runs of those that `joins` accepts. Every other item is a run of its own. */
function runsOf<T>(items: readonly T[], joins: (item: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const [at, item] of items.entries())
    if (at > 0 && joins(item) && joins(items[at - 1])) runs.at(-1)!.push(item);
    else runs.push([item]);
  return runs;
}

function isDisabled({ outcomes, error }: ActionResult): boolean {
  return outcomes.length === 0 && error === null;
}

/** A message in a network. Only those of the library have the hidden field. */
export interface LiveMessage {
  readonly to: unknown;
  readonly type?: unknown;
  readonly [HIDDEN]?: string;
}

export interface LiveStep extends WalkStep<LiveState> {
  /** The action and its arguments, if a step property sees that action. */
  readonly label?: SeenStep | null;
  /** The text of the error, if the action threw. */
  readonly thrown?: string;
  /** The number of commands that the action gave the library; absent if it threw. */
  readonly commands?: number;
  /** The messages that the action sent; absent if it threw. */
  readonly sent?: readonly LiveMessage[];
}

export class LiveSteps {
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly stepper: Stepper;
  readonly #library: LiveLibrary;
  /** By action instance. */
  readonly #choices: readonly KnownChoices[];
  /** The action instances in their order. Neighbours without a link share an array, because their choices never change. */
  readonly #runs: readonly (readonly ActionInstance[])[];
  /** By run, for the runs without a link. */
  readonly #fixedChoices: (readonly LiveChoice[])[] = [];
  /** By kind: the slot of a budget that the kind was seen to spend. */
  readonly #budgets: number[] = [];
  readonly #hashes = new WeakMap<object, number>();
  readonly #normalized = new WeakMap<object, object>();

  constructor(model: Model, library: LiveLibrary) {
    this.#library = library;
    this.stepper = new Stepper(model);
    this.nodes = nodeNames(model);
    this.instances = this.stepper.instances.map((instance) => describedInstance(instance, this.nodes));
    this.#choices = this.stepper.instances.map(({ slot }) => ({ slot, link: undefined, choices: [] }));
    this.#runs = runsOf(this.instances, ({ ordinal }) => this.#choices[ordinal].slot < 0);
  }

  choicesOf({ parts }: LiveState, instance: ActionInstance): readonly LiveChoice[] {
    const known = this.#choices[instance.ordinal];
    const link = known.slot < 0 ? null : parts[known.slot];
    if (known.link !== link) {
      const choices = messagesFor(this.stepper.instances[instance.ordinal], readerOf(parts)).map(
        (received) => {
          const content = received === null ? 0 : this.#hashOf(received as object);
          return {
            instance,
            message: received === null ? -1 : content,
            content,
            received,
            memory: { evaluations: null, spendings: null },
          };
        },
      );
      known.choices = choices.sort((a, b) => a.content - b.content);
      known.link = link;
    }
    return known.choices;
  }

  choices(state: LiveState): Choice[] {
    const byRun = this.#runs.map((instances, at) => {
      if (instances.length === 1) return this.choicesOf(state, instances[0]);
      this.#fixedChoices[at] ??= instances.flatMap((instance) => this.choicesOf(state, instance));
      return this.#fixedChoices[at];
    });
    return ([] as Choice[]).concat(...byRun);
  }

  steps(state: LiveState, choice: Choice): readonly LiveStep[] {
    if (this.lacksBudget(state, choice)) return [];
    const { role, from, to, kind } = choice.instance;
    const node = role === "delivery" ? to : from;
    const { commandCount } = this.#library;
    const { outcomes, error } = this.#evaluate(state, choice as LiveChoice);
    if (error !== null) {
      const unchanged = { choice, outcome: 0, to: state, node, isFault: false, spendsBudget: false };
      return [{ ...unchanged, threw: true, thrown: error.message }];
    }
    const instance = this.stepper.instances[choice.instance.ordinal];
    const steps: LiveStep[] = [];
    for (const { operations, fault, argument } of outcomes) {
      const parts = this.#applied(state.parts, operations);
      if (parts === null) continue;
      const label = this.stepper.labelOf({ instance, argument });
      const isStuttering = parts.every((part, slot) => part === state.parts[slot]);
      if (isStuttering && this.stutteringFailure(state.shown, label) === null) continue;
      const spending = operations.find(({ code }) => code === "spend");
      if (spending !== undefined && role !== "delivery") this.#budgets[kind] = spending.slot;
      steps.push({
        choice,
        outcome: steps.length,
        to: nextState(state, parts),
        node,
        isFault: fault !== null,
        spendsBudget: spending !== undefined,
        threw: false,
        label,
        commands: this.#library.commandCount - commandCount,
        sent: operations.filter(({ code }) => code === "send").map(({ operand }) => operand as LiveMessage),
      });
    }
    return steps;
  }

  /** Returns the name of a step property that a stuttering step violates, or null. */
  protected stutteringFailure(_parts: Parts, _label: SeenStep | null): string | null {
    return null;
  }

  budgetOf(state: LiveState, choice: Choice): number | null {
    const spent = this.#spendingsOf(state, choice as LiveChoice).at(0);
    if (spent === undefined) return null;
    return spent.at(0)?.kind.limit ?? Number.POSITIVE_INFINITY;
  }

  /** Returns a part as a search would decode it, because a spec may depend on the order of a Set or Map. */
  normalized(part: unknown, slot: number): unknown {
    if (typeof part !== "object" || part === null || holdsNode(this.#library, slot) || isOfLibrary(part))
      return part;
    const { codec } = this.stepper;
    const name = (): string => this.stepper.variableAt(slot).describe(slot);
    return this.#normalized.getOrInsertComputed(part, () =>
      storing(name, null, () => codec.decode(codec.encode(part)) as object),
    );
  }

  /** Most choices that a walk tries are disabled, and stay so. A choice is memoized once it has been disabled. */
  #evaluate({ parts }: LiveState, choice: LiveChoice): ActionResult {
    const { memory } = choice;
    if (memory.evaluations !== null) return memory.evaluations.resultIn(parts);
    const result = this.#call(choice, readerOf(parts));
    if (isDisabled(result))
      memory.evaluations = new MemoizedCall(
        this.#library,
        (partAt) => this.#call(choice, partAt),
        isDisabled,
      );
    return result;
  }

  #call({ instance, received }: LiveChoice, partAt: PartAt): ActionResult {
    const declared = this.stepper.instances[instance.ordinal];
    return evaluateAction(declared, received, (slot) => this.normalized(partAt(slot), slot));
  }

  /** Runs the action without the library. */
  #spendingsOf({ parts }: LiveState, choice: LiveChoice): Spendings {
    choice.memory.spendings ??= new MemoizedCall<Spendings>(this.#library, (partAt) => {
      const outcomes = this.#library.dryRun(() => supposing(() => this.#call(choice, partAt).outcomes)) ?? [];
      return outcomes.map(({ operations }) => operations.filter(({ code }) => code === "spend"));
    });
    return choice.memory.spendings.resultIn(parts);
  }

  /** An empty budget disables a step only after the action has run, so this asks a dry run. */
  lacksBudget(state: LiveState, choice: Choice): boolean {
    const budget = this.#budgets[choice.instance.kind];
    if (budget === undefined || state.parts[budget] !== 0) return false;
    const spendings = this.#spendingsOf(state, choice as LiveChoice);
    const spends = ({ slot, operand }: Operation): boolean => slot === budget && operand !== 0;
    return spendings.length > 0 && spendings.every((operations) => operations.some(spends));
  }

  /** Returns the parts after the operations of an outcome, or null if one is not possible. */
  #applied(old: Parts, operations: readonly Operation[]): Parts | null {
    const parts = [...old];
    for (const { kind, slot, code, operand } of operations) {
      const isChange = code === "record" && kind.role !== "history";
      parts[slot] = applied(kind, isChange ? this.normalized(parts[slot], slot) : parts[slot], code, operand);
      if (parts[slot] instanceof Disabled) return null;
    }
    for (const link of this.stepper.ignoringLinks)
      parts[link.slot] = droppedFrom(link, readerOf(parts))?.left ?? parts[link.slot];
    return parts;
  }

  #hashOf(message: object): number {
    return this.#hashes.getOrInsertComputed(message, () =>
      hashOfText(isOfLibrary(message) ? String(message[HIDDEN]) : this.stepper.keyOf([message])),
    );
  }
}
