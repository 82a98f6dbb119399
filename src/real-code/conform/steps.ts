/**
 * Computes the steps of a spec that match a log line. Unlike the Stepper, it does not encode the values that a step
 * writes: values in a real system grow with the log, and the cost of a step must depend only on its changes.
 */

import { applied, evaluateAction } from "../../engine/evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import type { PartAt } from "../../engine/evaluation/observe.ts";
import { Codec } from "../../engine/parts/codec.ts";
import { actionText } from "../../engine/step/step-text.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import { AssertionFailure, EvaluationError } from "../../spec/errors.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Operation } from "../../spec/state/made.ts";
import {
  type Channel,
  Disabled,
  type Mailbox,
  SENDING,
  type StateVariable,
} from "../../spec/state/state-variable.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import type { Fields, LogClaim, ShownPart } from "./claims.ts";
import { IgnorableMessages } from "./ignored-messages.ts";
import { Bag, fits } from "./pattern.ts";
import { checkWritten } from "./written-values.ts";

/** An action with all its arguments, or with its message. */
export interface AppliedAction {
  readonly instance: Instance;
  readonly argument: unknown;
  /** Operations that remove the ignored messages that are queued ahead of the received message. */
  readonly skips?: readonly Operation[];
}

export interface MatchedStep extends AppliedAction {
  readonly fault: FaultKind | null;
  readonly operations: readonly Operation[];
}

/** A step and its next state. `step` is null if the line only shows a state. */
export interface StepWithState {
  readonly step: MatchedStep | null;
  readonly parts: Parts;
}

export interface AppliedActionResult {
  readonly moves: readonly (StepWithState & { readonly step: MatchedStep })[];
  /** An operation that disabled an outcome because it was not possible; null if there was none. */
  readonly refused: Operation | null;
  readonly assertion: AssertionFailure | null;
}

/** Observes the slots that steps access. */
export interface SlotWatcher {
  reads(slot: number): void;
  /** Called when the messages of a link are offered to an action. */
  receives(slot: number): void;
  /** `isDelivery` is true if the operation removes the message that the action receives. */
  operates(operation: Operation, isDelivery: boolean): void;
}

/** Calls spec code. Returns undefined if it throws, so that other steps can still be tried. */
export type Guard = <T>(call: () => T) => T | undefined;

export class StepMatcher {
  /** The budgets that the spec has read with `s.left`. Only these budgets count when states are compared. */
  readonly budgetsRead = new Set<StateVariable>();
  readonly #codec: Codec;
  readonly #ignored: IgnorableMessages;
  #watcher: SlotWatcher | null = null;
  readonly #budgetAt: (StateVariable | undefined)[];

  constructor(model: Model) {
    const { variables, slotCount } = model;
    this.#codec = new Codec(model.idSets);
    this.#ignored = new IgnorableMessages(model);
    this.#budgetAt = Array.from({ length: slotCount });
    for (const variable of variables)
      if (variable.role === "budget") this.#budgetAt[variable.firstSlot] = variable;
  }

  comparedSlots(): number[] {
    return this.#budgetAt.flatMap((budget, at) =>
      budget === undefined || this.budgetsRead.has(budget) ? [at] : [],
    );
  }

  /** Calls a function, and reports all slot accesses during the call to `watcher`. */
  watched<T>(watcher: SlotWatcher | null, body: () => T): T {
    this.#watcher = watcher;
    try {
      return body();
    } finally {
      this.#watcher = null;
    }
  }

  /** Returns the reader that actions use. It hides ignored messages. */
  reader(parts: Parts): PartAt {
    return this.#ignored.hiding(this.propertyReader(parts));
  }

  /** Returns the reader that properties use. It shows ignored messages. */
  propertyReader(parts: Parts): PartAt {
    return (slot) => {
      const budget = this.#budgetAt[slot];
      if (budget !== undefined) this.budgetsRead.add(budget);
      this.#watcher?.reads(slot);
      return parts[slot];
    };
  }

  /** Returns all moves from a state that make a claim true. */
  claimed(claim: LogClaim, parts: Parts, guard: Guard): StepWithState[] {
    if (this.#watcher !== null)
      for (const { slot } of [...claim.before, ...claim.after]) this.#watcher.reads(slot);
    if (!shows(claim.before, parts)) return [];
    if (claim.action === null) return [{ step: null, parts }];
    return this.moves(claim.instances, parts, guard, claim.argument).filter(
      (move) =>
        shows(claim.after, move.parts) && (claim.sends === null || fits(claim.sends, sentBy(move.step))),
    );
  }

  moves(
    instances: readonly Instance[],
    parts: Parts,
    guard: Guard,
    pattern: unknown = {},
  ): AppliedActionResult["moves"] {
    return instances
      .flatMap((instance) => guard(() => this.calls([instance], parts, pattern)) ?? [])
      .flatMap((call) => guard(() => this.evaluate(call, parts).moves) ?? []);
  }

  /** Returns the calls whose message or arguments match `pattern`. Tries at most `membersMax` values per range. */
  calls(
    instances: readonly Instance[],
    parts: Parts,
    pattern: unknown = {},
    membersMax = Infinity,
  ): AppliedAction[] {
    const calls: AppliedAction[] = [];
    const reader = this.reader(parts);
    for (const instance of instances) {
      const { receive, computed } = instance.action;
      if (receive !== null) {
        for (const call of this.#deliveries(instance, parts))
          if (fits(pattern, call.argument)) calls.push(call);
      } else if (computed.length === 0) calls.push({ instance, argument: instance.bound });
      else
        for (const argument of computedArguments(instance, reader, pattern as Fields, membersMax))
          calls.push({ instance, argument });
    }
    return calls;
  }

  #deliveries(instance: Instance, parts: Parts): AppliedAction[] {
    const { slot } = instance;
    const link = parts[slot];
    this.#watcher?.receives(slot);
    const calls: AppliedAction[] = messagesFor(instance, () => link).map((argument) => ({
      instance,
      argument,
    }));
    const skips = this.#ignored.skips(slot, link, this.reader(parts));
    for (let count = 1; count <= skips.length; count++) {
      // Skipping ignored messages looks past the head of the queue, so report a read of the whole link.
      this.#watcher?.reads(slot);
      for (const argument of messagesFor(instance, () => (link as Channel).skip(count)))
        calls.push({ instance, argument, skips: skips.slice(0, count) });
    }
    return calls;
  }

  /** Evaluates a call. A failed assertion disables the step; any other error is a spec error and is thrown. */
  evaluate(call: AppliedAction, from: Parts): AppliedActionResult {
    const { instance, argument } = call;
    const { outcomes, error } = evaluateAction(alone(call), argument, this.reader(from));
    if (error instanceof AssertionFailure) return { moves: [], refused: null, assertion: error };
    if (error !== null) throw threw(actionText(instance, argument), error);
    const moves: AppliedActionResult["moves"][number][] = [];
    let refused: Operation | null = null;
    for (const { operations: made, fault } of outcomes) {
      const own = this.#ignored.withoutFaults(made, this.reader(from));
      const operations = call.skips === undefined ? own : [...call.skips, ...own];
      for (const [at, operation] of operations.entries())
        this.#watcher?.operates(operation, at === 0 && instance.action.receive?.keep === false);
      const parts = [...from];
      const failed = applyAll(operations, parts);
      refused = failed ?? refused;
      if (failed !== null) continue;
      checkWritten(this.#codec, instance.action.name, operations, parts);
      moves.push({ step: { instance, argument, fault, operations }, parts });
    }
    return { moves, refused, assertion: null };
  }
}

/** Applies operations to `parts` in place. Returns the first operation that is not possible, or null. */
export function applyAll(operations: readonly Operation[], parts: unknown[]): Operation | null {
  for (const operation of operations) {
    const { kind, slot, code, operand } = operation;
    const part = applied(kind, parts[slot], code, operand);
    if (part instanceof Disabled) return operation;
    parts[slot] = part;
  }
  return null;
}

/** Returns a copy of the call's instance whose computed parameters are fixed to the call's arguments. */
export function alone({ instance, argument }: AppliedAction): Instance {
  if (instance.action.computed.length === 0) return instance;
  return { ...instance, action: { ...instance.action, computed: [] }, bound: argument as Instance["bound"] };
}

/** Returns the members of each computed range of an instance. All ranges are empty if one fails an assertion. */
export function rangesOf(instance: Instance, reader: PartAt): (readonly unknown[])[] {
  const { action, bound } = instance;
  let ranges: (readonly unknown[])[] = action.computed.map(() => []);
  const run: typeof action.run = (state) => {
    ranges = action.computed.map(({ values }) => Unordered.itemsOf(values(state, bound)));
    return null;
  };
  const { error } = evaluateAction({ ...instance, action: { ...action, computed: [], run } }, null, reader);
  if (error !== null && !(error instanceof AssertionFailure)) throw threw(action.name, error);
  return ranges;
}

/** Returns the argument combinations that match `pattern`. Filters each range first, as the product may be large. */
function computedArguments(
  instance: Instance,
  reader: PartAt,
  pattern: Fields,
  membersMax: number,
): object[] {
  const ranges = rangesOf(instance, reader);
  return instance.action.computed.reduce(
    (rows: object[], { name }, at) => {
      const members = ranges[at].filter((one) => !Object.hasOwn(pattern, name) || fits(pattern[name], one));
      return rows.flatMap((row) =>
        members.slice(0, membersMax).map((member) => ({ ...row, [name]: member })),
      );
    },
    [instance.bound],
  );
}

function threw(action: string, error: Error): EvaluationError {
  return new EvaluationError("action", `action ${action} threw: ${error.message}`, error);
}

export function sentBy({ operations }: MatchedStep): Bag {
  return new Bag(operations.filter(({ code }) => SENDING.has(code)).map(({ operand }) => operand));
}

/** Returns the slot's value for matching against a pattern. A mailbox becomes a bag of its deliverable messages. */
export function shownValue({ kind, slot }: ShownPart, parts: Parts): unknown {
  if (kind.role !== "mailbox") return parts[slot];
  return new Bag([...(parts[slot] as Mailbox)].flatMap(([message, copies]) => Array(copies).fill(message)));
}

function shows(shown: readonly ShownPart[], parts: Parts): boolean {
  return shown.every((part) => fits(part.pattern, shownValue(part, parts)));
}
