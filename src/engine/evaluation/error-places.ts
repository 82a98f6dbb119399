/**
 * Finds the line of a spec that made a wrong state. Capturing stack traces is slow, so a spec function first runs
 * without them. If its result looks wrong, it runs again, and each call such as `s.set()` captures a stack trace.
 */

import { callSite, type SourceLocation } from "../../spec/call-site.ts";
import { RuleError } from "../../spec/errors.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import { isOwnPlace, saysUndefined } from "../../spec/source-facts.ts";
import type { Operation } from "../../spec/state/made.ts";
import { State, type StateMethodCall } from "../../spec/state/state.ts";
import { toleratesMistakes } from "../../spec/values/mistakes.ts";
import { mapped } from "../mapped.ts";
import { type FunctionKind, nameOf } from "./call-frame.ts";
import { keepsChanges } from "./kept-changes.ts";
import type { ObservedSource } from "./observe.ts";

export type CallsByOperation = Map<Operation, StateMethodCall>;

/** One successor that an action or initializer returned, as operations on parts. */
export interface ActionOutcome {
  readonly operations: readonly Operation[];
  readonly fault: FaultKind | null;
  /** The argument of the action: bindings by name, or the message. */
  readonly argument: unknown;
}

/** The outcomes of an evaluation, and the state that it started from. That state is still open for reading. */
export interface OpenEvaluation {
  readonly source: ObservedSource;
  readonly outcomes: readonly ActionOutcome[];
}

export type StoreOutcome<Stored> = (outcome: ActionOutcome, source: ObservedSource) => Stored;

/** Stores the outcomes. Throws if the function discarded a state, or set a variable to `undefined` by accident. */
export function checked<Stored>(
  kind: FunctionKind,
  name: string,
  made: OpenEvaluation,
  store: StoreOutcome<Stored>,
  again: (calls: CallsByOperation) => OpenEvaluation,
): Stored[] {
  const place = placeThrownAway(made, again);
  if (place !== null)
    throw new RuleError(
      `${nameOf(kind, name)} creates a new state and discards it; states are immutable, so return the result of s.set(), s.send() and similar calls, or chain the calls, as in s.set(...).send(...). To drop a state on purpose, write void before it`,
      name,
      place,
    );
  const unset = placeUndefined(made, again);
  if (unset !== null)
    throw new RuleError(
      `${nameOf(kind, name)} sets ${unset.variable} to undefined, but no initial value of that variable is undefined; did you forget return in a function? To store "no value", use null`,
      name,
      unset.place,
    );
  return storeAll(made, store, again);
}

/** Returns the source location of a call whose resulting state was discarded, or null. */
function placeThrownAway(
  made: OpenEvaluation,
  again: (calls: CallsByOperation) => OpenEvaluation,
): SourceLocation | null {
  const { discarded } = made.source;
  if (discarded === null) return null;
  const ignored = discarded.find((call) => call.stack !== null && !State.isUsed(call.made));
  if (ignored !== undefined) return placeOf(ignored);
  if (toleratesMistakes.value || lostOperations(made).length === 0) return null;
  const calls: CallsByOperation = new Map();
  const places = lostOperations(again(calls)).map((operation) => placeOf(calls.get(operation)));
  return places.find(isOwnPlace) ?? null;
}

/** Returns the last operation of each unused state whose changes are in no outcome. */
function lostOperations({ source, outcomes }: OpenEvaluation): Operation[] {
  return (source.discarded ?? [])
    .filter(({ made }) => !State.isUsed(made))
    .map(({ made }) => State.operationsOf(made))
    .filter((dropped) => !outcomes.some(({ operations }) => keepsChanges(operations, dropped, source)))
    .map((dropped) => dropped.at(-1)!);
}

function placeOf(call: StateMethodCall | undefined): SourceLocation | null {
  return call?.stack ? callSite(call.stack) : null;
}

/**
 * Finds a call that sets a variable to `undefined` by accident, as with a missing `return`; null if there is none. It
 * is no accident if the spec's text says `undefined` at the call, or if the variable starts as `undefined`.
 */
function placeUndefined(
  { outcomes }: OpenEvaluation,
  again: (calls: CallsByOperation) => OpenEvaluation,
): { readonly variable: string; readonly place: SourceLocation | null } | null {
  if (!outcomes.some(setsUndefined)) return null;
  const calls: CallsByOperation = new Map();
  for (const { operations } of again(calls).outcomes)
    for (const operation of operations.filter(isSetToUndefined)) {
      const place = placeOf(calls.get(operation));
      if (!saysUndefined(place)) return { variable: operation.kind.name, place };
    }
  return null;
}

function setsUndefined({ operations }: ActionOutcome): boolean {
  return operations.some(isSetToUndefined);
}

function isSetToUndefined({ code, operand, kind }: Operation): boolean {
  return code === "assign" && operand === undefined && !kind.holdsUndefined;
}

/** Stores outcomes. If a value is refused, the error names the call that put it into the state. */
function storeAll<Stored>(
  { outcomes, source }: OpenEvaluation,
  store: StoreOutcome<Stored>,
  again: (calls: CallsByOperation) => OpenEvaluation,
): Stored[] {
  try {
    return mapped(outcomes, (outcome) => store(outcome, source));
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    throw error.restated(error.message, error.culprit, placeRefused(store, again) ?? error.place);
  }
}

function placeRefused<Stored>(
  store: StoreOutcome<Stored>,
  again: (calls: CallsByOperation) => OpenEvaluation,
): SourceLocation | null {
  const calls: CallsByOperation = new Map();
  const { outcomes, source } = again(calls);
  for (const outcome of outcomes)
    for (const operation of outcome.operations)
      try {
        store({ ...outcome, operations: [operation] }, source);
      } catch {
        return placeOf(calls.get(operation));
      }
  return null;
}
