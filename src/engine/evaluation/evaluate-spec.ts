/**
 * The only place that calls a spec's functions: actions and their computed ranges, initializers, questions (properties,
 * premises, constraints, final tests) and history appends. So the search and the stepper evaluate a spec alike.
 *
 * A call forces lazy results, closes the states that the function was given, and refuses a result of the wrong type. A
 * spec error (errors.ts) is thrown even if a `try` in the spec caught it. Any other error is part of the result. This
 * file works on values: it knows neither part ids nor memoization.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import {
  AssertionFailure,
  EvaluationError,
  messageOf,
  RuleError,
  SpecError,
  takeSpecError,
} from "../../spec/errors.ts";
import { faultOfOutcome } from "../../spec/faults/own-faults.ts";
import type {
  ActionDefinition,
  IgnoreDefinition,
  PredicateDefinition,
  PropertyDefinition,
  PropertyKind,
} from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { observeHiddenReads } from "../../spec/shortcuts/hidden-fields.ts";
import type { Operation } from "../../spec/state/made.ts";
import { areSameOperations } from "../../spec/state/operations.ts";
import { outcomeOf } from "../../spec/state/outcomes.ts";
import { type Outcome, State, type StateView, type ValueSource } from "../../spec/state/state.ts";
import type { OperationCode, StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed, Bound } from "../../spec/state/variables.ts";
import { withNames } from "../../spec/values/ids.ts";
import { show } from "../../spec/values/show.ts";
import { expectRoom } from "../../spec/values/sizes.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { argumentsOf, argumentsWith } from "../../spec/values/value.ts";
import { type Copies, copyOf } from "../identity/copies.ts";
import { haveSameOutcomes } from "../identity/outcomes.ts";
import { mapped } from "../mapped.ts";
import { call, evaluate, evaluateValue, readsOrder, Thrown } from "./call-frame.ts";
import { detachedArgument } from "./detached.ts";
import {
  type ActionOutcome,
  type CallsByOperation,
  checked,
  type OpenEvaluation,
  type StoreOutcome,
} from "./error-places.ts";
import type { Instance } from "./instances.ts";
import { ObservedSource, type PartAt, type PartSource, type Recorder } from "./observe.ts";
import { asAnswer, forced, isSeveral } from "./returned.ts";

/** A predicate of the spec: a property, a property's `premise` function, a constraint, or a test for final states. */
export type SpecPredicate =
  | { readonly kind: PropertyKind | "premise"; readonly of: PropertyDefinition }
  | { readonly kind: "constraint" | "final"; readonly of: PredicateDefinition };

const dropMade = ({ source }: OpenEvaluation): void => source.drop();

/** Returns the state to pass to a function in plain-evaluations.ts. */
export function stateOver(source: ValueSource): State {
  return new State(source);
}

/**
 * Calls `store`, which encodes a value that the spec made. If the value cannot be part of a state, the error message is
 * prefixed with its origin, as in `action Fill: box`.
 */
export function storing<T>(
  from: () => string,
  culprit: string | null,
  store: () => T,
  place: SourceLocation | null = null,
): T {
  try {
    return store();
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    throw unstorable(error, from(), culprit, place);
  }
}

/** Returns the error that `storing` throws, for callers that cannot afford its closures. */
export function unstorable(
  error: RuleError,
  from: string,
  culprit: string | null,
  place: SourceLocation | null = null,
): RuleError {
  takeSpecError();
  return error.restated(`${from} ${error.message}`, culprit, place);
}

/** Returns and clears the spec error raised during loading, even if a `try` in the spec caught it; or null. */
export function specErrorWhileLoading(): RuleError | null {
  return takeSpecError();
}

/** Call this after catching a RuleError. The next evaluation would otherwise throw it again. */
export function dismissSpecError(): void {
  takeSpecError();
}

export interface ActionResult<Stored = ActionOutcome> {
  /** In the order in which the action returned them. Empty if the action threw. */
  readonly outcomes: readonly Stored[];
  readonly boundsHit: readonly Bound[];
  /** Whether `within` has returned true, as it does in a step that starts a term. */
  readonly passedBound: boolean;
  /** The arguments for which a bound was hit. */
  readonly bounded: readonly unknown[];
  /** Whether a computed range hit a bound, so that arguments may be missing. */
  readonly isRangeBounded: boolean;
  readonly error: Error | null;
  /** The argument of the last call of the action. Read it only if that call threw: it may hold proxies otherwise. */
  readonly argument: unknown;
  /** Whether the action depended on the order of an unordered collection. */
  readonly readsOrder: boolean;
}

/** Evaluates an action for all values of its computed ranges or, if it is a delivery, for one message. */
export function evaluateAction(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder?: Recorder | null,
): ActionResult;
/**
 * Also calls `store` on each outcome while the state can still be read. Callers that observe fields need this: an
 * outcome may contain the proxy of a record, and storing the outcome reads that proxy.
 */
export function evaluateAction<Stored>(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  store: StoreOutcome<Stored>,
): ActionResult<Stored>;
export function evaluateAction(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null = null,
  store: StoreOutcome<unknown> = (outcome) => outcome,
): ActionResult<unknown> {
  const attemptWith = (calls: CallsByOperation | null) =>
    perform(instance, message, parts, calls === null ? recorder : null, calls);
  const made = attemptWith(null);
  const { source, error, isRangeBounded, readsOrder } = made;
  const outcomes = error === null ? checked("action", instance.action.name, made, store, attemptWith) : [];
  const bounded = mapped(made.bounded, (one) => detachedArgument(instance.action, one, source));
  const argument = error === null ? made.argument : detachedArgument(instance.action, made.argument, source);
  source.close();
  if (source.looksForReceived && error === null && needsMessage(instance, message, parts))
    noteMissedMessage(instance.action);
  const { boundsHit, passedBound } = source;
  return { outcomes, boundsHit, passedBound, bounded, isRangeBounded, error, argument, readsOrder };
}

/** Calls an action for a debugger: with one argument, without proxies, and without the tests of its result. */
export function repeatAction(instance: Instance, argument: unknown, parts: PartAt): void {
  const action = { ...instance.action, computed: [] };
  const bound = action.receive === null ? (argument as Instance["bound"]) : instance.bound;
  perform({ ...instance, action, bound }, argument, parts, null, null).source.close();
}

/** This is no error, because the action may mean the other messages. */
export function noteMissedMessage({ name, receive, location }: ActionDefinition): void {
  raiseDoubt(
    "mailbox",
    name,
    `Action ${name} receives a message and also reads the mailbox, but does not see that message there: m.receive() removes the message from ${receive!.network.name} before the action runs. The action would behave differently if the message were still in the mailbox. To see it there, add the option { keep: true } and remove it with s.discard()`,
    location,
  );
}

/** Whether a receiving action would have other outcomes if the received message were left in the network. */
function needsMessage(instance: Instance, message: unknown, parts: PartSource): boolean {
  const { action } = instance;
  const keeping = { ...instance, action: { ...action, receive: { ...action.receive!, keep: true } } };
  const [taken, kept] = [instance, keeping].map((one) =>
    supposing(() => {
      const { source, outcomes, error } = perform(one, message, parts, null, null);
      source.close();
      return error === null ? outcomes.map(({ operations }) => operations) : null;
    }),
  );
  if (taken == null || kept == null) return false;
  // The first operation of each outcome in `taken` removes the message.
  return (
    taken.length !== kept.length ||
    taken.some((operations, at) => !areSameOperations(operations.slice(1), kept[at]))
  );
}

type Performed = OpenEvaluation & Omit<ActionResult, "outcomes" | "boundsHit" | "passedBound">;

function perform(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  calls: CallsByOperation | null,
): Performed {
  const made = evaluate("action", instance.action.name, [parts], {
    attempt(copies) {
      calls?.clear();
      if (copies === null) return performOnce(instance, message, parts, recorder, calls);
      const received = instance.action.receive === null ? message : copies.message(message, instance.slot);
      return performOnce(instance, received, copies.parts(parts, false), recorder, calls);
    },
    agree: agreePerformed,
    drop: dropMade,
  });
  return made.readsOrder === readsOrder() ? made : { ...made, readsOrder: readsOrder() };
}

function agreePerformed(one: Performed, other: Performed): boolean {
  return one.error === null && other.error === null
    ? haveSameOutcomes(one, other)
    : one.error?.message === other.error?.message;
}

function performOnce(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  calls: CallsByOperation | null,
): Performed {
  const { action } = instance;
  const source = new ObservedSource(parts, recorder, false, 0, calls);
  const outcomes: ActionOutcome[] = [];
  const bounded: unknown[] = [];
  let isRangeBounded = false;
  let argument: unknown = instance.bound;
  const made = call("action", action.name, [], () => {
    const given = action.receive === null ? computedBindings(instance, source, message) : [message];
    let hits = source.boundsHit.length;
    isRangeBounded = hits > 0;
    for (argument of given) {
      for (const state of forced(outcomeOf(action, stateFor(instance, argument, source), argument), source))
        outcomes.push({
          operations: State.operationsOf(state),
          fault: faultOfOutcome(action, state),
          argument,
        });
      expectRoom(outcomes.length, "successors");
      if (source.boundsHit.length > hits) bounded.push(argument);
      hits = source.boundsHit.length;
    }
  });
  const error = made instanceof Thrown ? made.error : null;
  return { source, outcomes, error, argument, bounded, isRangeBounded, readsOrder: readsOrder() };
}

/**
 * Returns the arguments to call an instance with: its static bindings plus each combination of values from its
 * state-dependent ranges. If the instance belongs to a bucket of a split collection, its range is just `entry`.
 */
function computedBindings(
  { action, bound }: Instance,
  source: ObservedSource,
  entry: unknown,
): Record<string, unknown>[] {
  if (action.computed.length === 0) return [argumentsOf(bound)];
  let rows = [bound];
  for (const { name, values } of action.computed) {
    const state = new State(source);
    const range: unknown =
      action.members?.range(state, bound, entry, !source.isSplit) ?? values(state, bound);
    if (!isSeveral(range))
      throw new RuleError(`the range of its parameter ${name} must be a set or list, got ${show(range)}`);
    const members = Unordered.listOf(range, `values of the parameter ${name}`);
    expectRoom(rows.length * members.length, "combinations of parameter values");
    const longer: Record<string, unknown>[] = [];
    for (const row of rows) for (const member of members) longer.push(argumentsWith(row, name, member));
    rows = longer;
  }
  return rows;
}

/** Returns the state to pass to an action. A received message has already left the network in that state. */
function stateFor({ action, slot }: Instance, message: unknown, source: ObservedSource): State {
  const { receive } = action;
  if (receive === null || receive.keep) return new State(source);
  source.received = { network: receive.network, message: message as Addressed };
  return State.after(source, { slot, kind: receive.network, code: "remove", operand: message });
}

/** Runs `body` on a state that may be unreachable. Returns null if it throws, as an error there proves nothing. */
export function supposing<T>(body: () => T): T | null {
  try {
    return body();
  } catch {
    return null;
  } finally {
    takeSpecError();
  }
}

/** Evaluates a parameter range of an action on a made-up state. Returns null if it throws or hits a bound. */
export function supposedRange<T>(action: string, partAt: PartAt, range: (state: State) => T): T | null {
  const source = new ObservedSource(partAt, null, false);
  const made = supposing(() => call("action", action, [source], () => range(new State(source))));
  return made instanceof Thrown || source.boundsHit.length > 0 ? null : made;
}

/** Returns the value of a slot before `m.initial` changes it. */
export function initialPart(variable: StateVariable, slot: number): unknown {
  const made = evaluateValue("initial", variable.name, [], () =>
    call("initial", variable.name, [], () => variable.initial(variable.ownerIds(slot))),
  );
  return made instanceof Thrown ? throwInitial(made.error) : made;
}

/** Evaluates a function given to `m.initial`. Returns the result of `store` for each state that it returns. */
export function evaluateInitializer<Stored>(
  name: string,
  make: (state: State) => Outcome,
  partAt: PartAt,
  store: (operations: readonly Operation[]) => Stored,
): Stored[] {
  const attempt = (calls: CallsByOperation | null, copies: Copies | null): OpenEvaluation => {
    calls?.clear();
    const source = new ObservedSource(copies?.parts(partAt, false) ?? partAt, null, false, 0, calls);
    const made = call("initial", name, [], () =>
      forced(outcomeOf({ run: (s) => make(s) }, new State(source), null), source),
    );
    if (made instanceof Thrown) throwInitial(made.error);
    const operations = made.map(State.operationsOf);
    return {
      source,
      outcomes: operations.map((each) => ({ operations: each, fault: null, argument: null })),
    };
  };
  const attemptWith = (calls: CallsByOperation | null): OpenEvaluation =>
    evaluate("initial", name, [partAt], {
      attempt: (copies) => attempt(calls, copies),
      agree: haveSameOutcomes,
      drop: dropMade,
    });
  const made = attemptWith(null);
  const stored = checked("initial", name, made, ({ operations }) => store(operations), attemptWith);
  made.source.close();
  return stored;
}

function throwInitial(error: Error): never {
  if (error instanceof SpecError && !(error instanceof AssertionFailure)) throw error;
  throw new EvaluationError("action", `initial state: ${error.message}`, error);
}

/** Returns the error for an impossible operation in `m.initial`. In an action, it would only disable the step. */
export function refusedInitially({ kind, slot, code }: Operation): RuleError {
  return new RuleError(
    `initial state: ${code === "remove" ? "discard" : code}() cannot be applied to the current value of ${kind.describe(slot)}; change or remove the call in m.initial()`,
  );
}

/** Evaluates a predicate on a state, or a step property on a step. Returns its result or the error that it threw. */
export function ask(
  question: SpecPredicate,
  bound: Record<string, unknown>,
  before: PartSource,
  after: PartSource = before,
  recorder: Recorder | null = null,
): boolean | Error {
  const { kind, of } = question;
  const answer = evaluateValue(kind, of.name, [before], (copies) => {
    const from = new ObservedSource(copies?.parts(before, true) ?? before, recorder, true, 0);
    const to =
      kind === "step" ? new ObservedSource(copies?.parts(after, true) ?? after, recorder, true, 1) : from;
    return call(kind, of.name, [from, to], () => {
      try {
        return asAnswer(answerOf(question, new State(from), to, bound));
      } finally {
        // Closing a state would add a read of each record that the function got but did not use.
        if (recorder !== null && "hidden" in of) observeHiddenReads(of.name, of.hidden!, recorder.reads);
      }
    });
  });
  return answer instanceof Thrown ? answer.error : answer;
}

function answerOf(
  question: SpecPredicate,
  state: State,
  after: ObservedSource,
  bound: Record<string, unknown>,
): unknown {
  switch (question.kind) {
    case "step":
      return question.of.step(state, new State(after), bound);
    case "premise":
      return question.of.premise!(state, bound);
    case "constraint":
    case "final":
      return question.of.test(state);
    default:
      return question.of.test(state, bound);
  }
}

/** Evaluates a user's own query on a state, with the same read access as a property. Errors are thrown. */
export function look<T>(parts: PartSource, question: (state: StateView) => T): T {
  const source = new ObservedSource(parts, null, true);
  try {
    return withNames(true, () => question(new State(source)));
  } finally {
    source.close();
    // A spec error that the user's query caused must not be blamed on the spec.
    takeSpecError();
  }
}

/** Whether any `m.ignore` rule says that the receiver ignores `message`. `slot` holds the receiver's variable. */
export function ignores(
  rules: readonly IgnoreDefinition[],
  message: unknown,
  slot: number,
  parts: PartSource,
  recorder: Recorder | null = null,
): boolean {
  const { name } = rules[0].network;
  const answer = evaluateValue("ignore", name, [parts], (copies) => {
    const source = new ObservedSource(copies?.parts(parts, false) ?? parts, recorder, false);
    const given = copies === null ? message : copyOf(message);
    return call("ignore", name, [source], () => {
      const receiver = source.read(slot);
      return rules.some(({ test }) => asAnswer(test(receiver, given)));
    });
  });
  if (!(answer instanceof Thrown)) return answer;
  throw new EvaluationError("action", `m.ignore(${name}) threw: ${answer.error.message}`, answer.error);
}

/** Whether a `final` test of the spec accepts a stuck state, so that it is no deadlock. */
export function isFinal(model: Model, partAt: PartAt): boolean {
  return model.finals.some((of) => {
    const answer = ask({ kind: "final", of }, {}, partAt);
    if (answer instanceof Error) throw finalThrew(of.name, answer);
    return answer;
  });
}

/** Returns the error for a final test that throws. It is then not known whether the state is a deadlock. */
export function finalThrew(name: string, error: Error): EvaluationError {
  return new EvaluationError("property", `final ${name} threw: ${error.message}`, error);
}

/** Applies an operation to the value of a part. Returns the new value, or Disabled. */
export function applied(
  variable: StateVariable,
  part: unknown,
  code: OperationCode,
  operand: unknown,
): unknown {
  if (code !== "record") return variable.apply(part, code, operand);
  const role = variable.role === "history" ? "history" : "change";
  const made = evaluateValue(role, variable.name, [], (copies) => {
    const [old, event] = copies === null ? [part, operand] : [copyOf(part), copyOf(operand)];
    return call(role, variable.name, [], () => variable.apply(old, code, event));
  });
  const what =
    variable.role === "history" ? `history ${variable.name}: append` : `m.change(${variable.name})`;
  if (made === undefined && !variable.holdsUndefined)
    throw new RuleError(
      `${variable.role === "history" ? what : `${what}: the function`} returns nothing; did you forget return?`,
      variable.name,
      variable.placeOfRecorder(operand),
    );
  if (!(made instanceof Thrown)) return made;
  const threw = made.error instanceof AssertionFailure ? "failed an assertion" : "threw";
  throw new EvaluationError("action", `${what} ${threw}: ${messageOf(made.error)}`, made.error);
}
