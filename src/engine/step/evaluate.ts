/** Finds what fails at the end of a path, and the values that it read, by evaluating the spec's own functions. */

import { callSite } from "../../spec/call-site.ts";
import { AssertionFailure } from "../../spec/errors.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { type SeenStep, withStep } from "../../spec/model/sees.ts";
import { stutteringRule } from "../../spec/model/stuttering.ts";
import { HIDDEN } from "../../spec/values/value.ts";
import { ask, evaluateAction, type SpecPredicate } from "../evaluation/evaluate-spec.ts";
import { messagesFor, productOf } from "../evaluation/instances.ts";
import { fieldOf, isFielded, type Read, Recorder, SHAPE } from "../evaluation/observe.ts";
import { wholeReads } from "../evaluation/plain-evaluations.ts";
import { toItf } from "../itf.ts";
import { explanationIn } from "./explanation.ts";
import { withLibraryIndexes } from "./library-indexes.ts";
import { stackOf, withLongStacks } from "./stack.ts";
import { attemptedStep, boundText, callText } from "./step-text.ts";
import { type Parts, readerOf, type Stepper } from "./stepper.ts";
import { falseConjunctIn } from "./subformulas.ts";
import type { Itf, ReadValue, Violation, ViolationKind } from "./trace.ts";

export interface EvaluatedFailure
  extends Pick<
    Violation,
    | "instance"
    | "question"
    | "message"
    | "reads"
    | "location"
    | "stack"
    | "failedStep"
    | "falseConjunct"
    | "explanation"
    | "cannotEnd"
  > {
  readonly step: number;
  readonly kind: Exclude<ViolationKind, "scenario" | "no-progress">;
  /** The name of the property, the name of the action that threw, or "deadlock". */
  readonly name: string;
  /** Set for a rule of a library that only warns. It counts only for a claim that names it. */
  readonly isWarning?: true;
}

/** A trace so far: its states, and the names of the actions between them. */
export interface DecodedTrace {
  readonly states: readonly Parts[];
  readonly actions: readonly string[];
  /** The label of the last step (see `Stepper.labelOf`), or null. */
  readonly label: SeenStep | null;
}

/**
 * Returns the predicates to evaluate at the end of a path. They include goals, premises and constraints. For these,
 * false is no failure, but throwing an error is.
 */
export function questionsOf(stepper: Stepper, { states, actions }: DecodedTrace): SpecPredicate[] {
  const { model } = stepper;
  const last = actions.at(-1);
  const [before, after] = [states.at(-2), states.at(-1)!];
  const moved = before !== undefined && stepper.keyOf(before) !== stepper.keyOf(after);
  const asked = model.properties.flatMap((of): SpecPredicate[] => {
    const { kind, expected, except, premise } = of;
    if (of.isInitial === true && before !== undefined) return [];
    const isAsked =
      kind === "step"
        ? last !== undefined && (moved ? !except.includes(last) : stutteringRule(of, last) === "checked")
        : kind === "invariant" || expected;
    return [
      ...(isAsked ? [{ kind, of }] : []),
      ...(premise === null ? [] : [{ kind: "premise" as const, of }]),
    ];
  });
  return [...asked, ...model.constraints.map((of): SpecPredicate => ({ kind: "constraint", of }))];
}

/** Returns the predicates that fail or throw at the end of a path, each with its first failing parameter values. */
export function failedProperties(stepper: Stepper, path: DecodedTrace): EvaluatedFailure[] {
  const found: EvaluatedFailure[] = [];
  for (const question of questionsOf(stepper, path)) {
    const { name, location } = question.of;
    const kind = question.kind === "invariant" || question.kind === "step" ? question.kind : "other";
    const bindings = "bindings" in question.of ? productOf(question.of.bindings) : [{}];
    const [before, after] = [path.states.at(kind === "step" ? -2 : -1)!, path.states.at(-1)!].map(readerOf);
    const asked = bindings.map((bound) => {
      const recorder = new Recorder();
      const given = question.kind === "step" ? withStep(question.of, bound, path.label) : bound;
      const answer = withLongStacks(() => ask(question, given, before, after, recorder));
      return { bound, answer, reads: recorder.reads };
    });
    const wrong = [
      ...(kind === "other" ? [] : asked.filter(({ answer }) => answer === false).slice(0, 1)),
      // A premise needs only one true binding. If it has one, errors for its other bindings are ignored.
      ...(kind === "other" && question.kind !== "reachable" && asked.some(({ answer }) => answer === true)
        ? []
        : asked.filter(({ answer }) => answer instanceof Error).slice(0, 1)),
    ];
    for (const { bound, answer, reads } of wrong)
      found.push({
        step: path.states.length - 1,
        kind: kind === "other" || answer instanceof Error ? "property-error" : kind,
        name,
        ...(question.kind === "constraint" || question.kind === "premise" ? { question: question.kind } : {}),
        instance: boundText(bound, question.of),
        ...(kind === "invariant" && answer === false && falseConjunctIn(stepper, name, path.states.at(-1)!)),
        ...(question.kind === "invariant" &&
          answer === false &&
          explanationIn(question.of, bound, readerOf(path.states.at(-1)!))),
        message: answer instanceof Error ? answer.message : "",
        ...(question.kind === "step" && answer === false && warningAt(stepper, question.of, path)),
        reads: readValues(stepper, path.states, reads, kind === "step" ? "step" : "state"),
        location: (answer instanceof Error ? callSite(answer) : null) ?? location,
        ...stackOf(stepper.model, answer),
      });
  }
  return found;
}

function warningAt(
  stepper: Stepper,
  { isWarning, explain }: PropertyDefinition,
  { states }: DecodedTrace,
): Pick<EvaluatedFailure, "isWarning" | "message"> | undefined {
  return isWarning && { isWarning, message: stepper.look(states.at(-1)!, (s) => explain!(s, s)) };
}

/** Returns the names of the reachability properties that are true at the end of a path. */
export function reachedAt(stepper: Stepper, path: Pick<DecodedTrace, "states">): string[] {
  const reached = stepper.reachedIn(path.states.at(-1)!).filter(({ error }) => error === null);
  return [...new Set(reached.map(({ property }) => property.name))];
}

/** Returns the first failure of each action that throws at the end of a path. */
export function failedActions(stepper: Stepper, { states }: DecodedTrace): EvaluatedFailure[] {
  const found: EvaluatedFailure[] = [];
  const partAt = readerOf(states.at(-1)!);
  for (const instance of stepper.instances)
    for (const message of messagesFor(instance, partAt)) {
      const { name, location } = instance.action;
      if (found.some((failure) => failure.name === name)) break;
      const recorder = new Recorder();
      const { error, argument } = withLongStacks(() => evaluateAction(instance, message, partAt, recorder));
      if (error === null) continue;
      found.push({
        step: states.length - 1,
        kind: error instanceof AssertionFailure ? "assertion" : "action-error",
        name,
        instance: callText(instance, argument),
        message: error.message,
        reads: readValues(stepper, states, recorder.reads, "action"),
        failedStep: attemptedStep(instance, argument),
        location: callSite(error) ?? location,
        ...stackOf(stepper.model, error),
      });
    }
  return found;
}

/** The kind of function that read a value: a failed action, a state predicate or a step property. */
export type ReadBy = "action" | "state" | "step";

/** Returns the value of each read at the end of a path, with the step that last wrote it. */
export function readValues(
  stepper: Stepper,
  states: readonly Parts[],
  reads: readonly Read[],
  by: ReadBy,
): ReadValue[] {
  const last = states.length - 1;
  const { frontEnd } = stepper.model;
  const isShown = ({ slot }: Read): boolean => frontEnd?.partOf(readerOf(states[last]), slot) !== null;
  const values = (frontEnd === null ? reads : wholeReads(reads).filter(isShown))
    .filter(({ field, slot }) => field !== SHAPE && slot < stepper.model.slotCount)
    .filter(({ slot }) => !stepper.model.monitors.has(stepper.variableAt(slot)))
    .map(({ side, slot, field }): ReadValue => {
      const isBeforeStep = by === "step" && side === 0;
      const at = isBeforeStep ? last - 1 : last;
      const writtenAt = writerOf(stepper, states, at, { slot, field });
      const shown = shownAt(stepper, states[at], slot, field);
      const when = isBeforeStep || by === "action" ? "before" : "after";
      const items = itemWriters(stepper, states, writtenAt, { slot, field });
      const isMixed = items?.some((step) => step !== writtenAt) === true;
      return {
        what: shown.what,
        side: when,
        value: shown.value,
        writtenAt,
        ...(isMixed && { itemsWrittenAt: items }),
      };
    });
  if (frontEnd === null) return values;
  // A TLA+ variable may be split over several slots. Report it once, with the latest write to any of them.
  const keyOf = ({ what, side }: ReadValue): string => `${side} ${what}`;
  const byWriter = values.toSorted((a, b) => a.writtenAt - b.writtenAt);
  return [...new Map([...values, ...byWriter].map((one) => [keyOf(one), one])).values()];
}

/** The writers of a collection's items are sought among this many of its last writes. */
const LIST_WRITES_MAX = 50;

/** Returns the step that wrote each item of the collection in the state `at`. Returns null for other values, and at the limit. */
function itemWriters(
  stepper: Stepper,
  states: readonly Parts[],
  at: number,
  read: SlotField,
): number[] | null {
  const itemsAt = (state: number): string[] => {
    const { value } = shownAt(stepper, states[state], read.slot, read.field);
    return itemsOf(value).map((item) => JSON.stringify(item));
  };
  const items = itemsAt(at);
  const writers = items.map(() => 0);
  for (let writer = at, count = 0; writer > 0 && writers.includes(0); count++) {
    if (count === LIST_WRITES_MAX) return null;
    const earlier = new Set(itemsAt(writer - 1));
    for (const [index, item] of items.entries())
      if (writers[index] === 0 && !earlier.has(item)) writers[index] = writer;
    writer = writerOf(stepper, states, writer - 1, read);
  }
  return items.length === 0 ? null : writers;
}

/** An item of a list includes its position. */
function itemsOf(value: Itf): readonly Itf[] {
  if (Array.isArray(value)) return value.map((item, index) => [index, item]);
  const collection = value as { readonly "#set"?: Itf[]; readonly "#map"?: Itf[] } | null;
  return collection?.["#set"] ?? collection?.["#map"] ?? [];
}

/** Returns the name and value of a slot or field as traces show them. For TLA+ specs, `field` is ignored. */
export function shownAt(
  stepper: Stepper,
  parts: Parts,
  slot: number,
  field: string | null,
): Pick<ReadValue, "what" | "value"> {
  const { frontEnd } = stepper.model;
  if (field === HIDDEN) return shownAt(stepper, parts, slot, null);
  return (
    frontEnd?.partOf(readerOf(parts), slot) ?? {
      what: stepper.variableAt(slot).describe(slot) + (field === null ? "" : `.${field}`),
      value: withLibraryIndexes(
        stepper.model,
        stepper.variableAt(slot).name,
        field,
        toItf(valueAt(parts, slot, field)),
      ),
    }
  );
}

type SlotField = Pick<Read, "slot" | "field">;

/** Returns the value in a slot, or one field of that value. */
export function valueAt(parts: Parts, slot: number, field: string | null): unknown {
  const part = parts[slot];
  return field !== null && isFielded(part) ? fieldOf(part, field) : part;
}

/** Returns the last step up to `at` that changed a slot or field, or 0 if it still has its initial value. */
export function writerOf(stepper: Stepper, states: readonly Parts[], at: number, read: SlotField): number {
  let writer = at;
  while (writer > 0 && isSameAt(stepper, states[writer - 1], states[writer], read)) writer--;
  return writer;
}

export function isSameAt(stepper: Stepper, a: Parts, b: Parts, { slot, field }: SlotField): boolean {
  return a[slot] === b[slot] || stepper.isEqual(valueAt(a, slot, field), valueAt(b, slot, field));
}
