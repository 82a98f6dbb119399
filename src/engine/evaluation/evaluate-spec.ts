/**
 * Calls of a spec's functions: actions with their computed ranges, initial states, questions (properties, premises,
 * constraints, final tests) and functions that append to a history. They are called nowhere else, so a run means the
 * same to the search and to the stepper.
 *
 * A call computes all that the function returns, closes the states that it was given, and refuses a result that is no
 * outcome or no answer. If the spec broke a rule (see errors.ts), that is thrown even if a `try` in the spec caught it.
 * An error that the function throws itself is part of the result.
 *
 * This file knows values and operations on them. It knows neither ids of parts nor remembered results.
 */
import { is } from "immutable";
import type { SourceLocation } from "../../spec/call-site.ts";
import {
  AssertionFailure,
  EvaluationError,
  messageOf,
  RuleError,
  SpecError,
  takeSpecError,
} from "../../spec/errors.ts";
import type {
  IgnoreDefinition,
  PredicateDefinition,
  PropertyDefinition,
  PropertyKind,
} from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Operation, type Outcome, type Source, State, type StateView } from "../../spec/state/state.ts";
import type { OperationCode, StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed, Bound } from "../../spec/state/variables.ts";
import { withNames } from "../../spec/values/ids.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { argumentsOf } from "../../spec/values/value.ts";
import { type Copies, copyOf } from "../identity/copies.ts";
import { haveSameOutcomes } from "../identity/outcomes.ts";
import { call, evaluate, evaluateValue, type FunctionKind, readsOrder, Thrown } from "./call-frame.ts";
import { type Calls, checked, type Made, type RunOutcome, type Store } from "./error-places.ts";
import type { Instance } from "./instances.ts";
import { ObservedSource, type PartAt, type PartSource, type Recorder } from "./observe.ts";
import { asAnswer, forced, isSeveral } from "./returned.ts";

/** A function of the spec that answers true or false. */
export type Question =
  | { readonly kind: PropertyKind | "premise"; readonly of: PropertyDefinition }
  | { readonly kind: "constraint" | "final"; readonly of: PredicateDefinition };

const dropMade = ({ source }: Made): void => source.drop();

/** Calls a function for plain-runs.ts. Returns null if it threw, or if its result may depend on the order of ids. */
export function plainly<T>(kind: FunctionKind, name: string, body: () => T): T | null {
  const made = call(kind, name, [], body);
  return made instanceof Thrown || (readsOrder() && kind !== "initial") ? null : made;
}

/** Returns the state that a function is given within `plainly`. */
export function stateOver(source: Source): State {
  return new State(source);
}

/**
 * Stores a value that the spec made, or makes it canonical. If it cannot be part of a state, the error begins with the
 * place that the value is from: `action Fill: box`.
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
    takeSpecError();
    throw new RuleError(`${from()} ${error.message}`, culprit, place);
  }
}

/**
 * Returns the rule that a spec broke while it was loaded, or null. It is returned once, even if a `try` in the spec
 * caught it.
 */
export function specErrorWhileLoading(): RuleError | null {
  return takeSpecError();
}

// --- actions -------------------------------------------------------------------------------------------------

export interface ActionResult<Stored = RunOutcome> {
  /** In the order in which the action returns them; none if it threw. */
  readonly outcomes: readonly Stored[];
  readonly boundsHit: readonly Bound[];
  /** The arguments for which a bound was hit. */
  readonly bounded: readonly unknown[];
  /** Whether a computed range hit a bound, so that arguments may be missing. */
  readonly isRangeBounded: boolean;
  /** The error that the action threw, or null. */
  readonly error: Error | null;
  /** The argument of the last call of the action. */
  readonly argument: unknown;
  /** See `readsOrder`. */
  readonly readsOrder: boolean;
  /**
   * Whether the action looks into the network for the message that it handles, and would do something else if the
   * message were still there.
   */
  readonly missesMessage: boolean;
}

/** Runs an action for all values of its computed ranges, or for one message if it receives any (see `messagesFor`). */
export function runAction(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder?: Recorder | null,
): ActionResult;
/**
 * The same, with `store` called on each outcome while the state can still be read. Callers that observe an action by
 * fields need it: a record that was given to the action may be part of another value now, and is read when that is
 * stored.
 */
export function runAction<Stored>(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  store: Store<Stored>,
): ActionResult<Stored>;
export function runAction(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null = null,
  store: Store<unknown> = (outcome) => outcome,
): ActionResult<unknown> {
  const attemptWith = (calls: Calls | null) =>
    perform(instance, message, parts, calls === null ? recorder : null, calls);
  const made = attemptWith(null);
  const { source, error, argument, bounded, isRangeBounded, readsOrder } = made;
  const outcomes = error === null ? checked("action", instance.action.name, made, store, attemptWith) : [];
  source.close();
  const missesMessage = source.looksForReceived && error === null && needsMessage(instance, message, parts);
  const { boundsHit } = source;
  return { outcomes, boundsHit, bounded, isRangeBounded, error, argument, readsOrder, missesMessage };
}

/** Whether a delivery does something else if the message stays in the network. */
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
  // The first operation of each takes the message out.
  return (
    taken.length !== kept.length || taken.some((operations, at) => !areSame(operations.slice(1), kept[at]))
  );
}

function areSame(some: readonly Operation[], others: readonly Operation[]): boolean {
  return (
    some.length === others.length &&
    some.every(({ slot, code, operand }, at) => {
      const other = others[at];
      return slot === other.slot && code === other.code && is(operand, other.operand);
    })
  );
}

/** The result of one run of an action. */
interface Performed extends Made, Pick<ActionResult, "bounded" | "isRangeBounded" | "readsOrder"> {
  readonly source: ObservedSource;
  readonly error: Error | null;
  readonly argument: unknown;
}

function perform(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  calls: Calls | null,
): Performed {
  const made = evaluate("action", instance.action.name, [parts], {
    attempt(copies) {
      calls?.clear();
      if (copies === null) return performOnce(instance, message, parts, recorder, calls);
      const received = instance.action.receive === null ? message : copies.message(message, instance.slot);
      return performOnce(instance, received, copies.parts(parts, false), recorder, calls);
    },
    agree: (one, other) =>
      one.error === null && other.error === null
        ? haveSameOutcomes(one, other)
        : one.error?.message === other.error?.message,
    drop: dropMade,
  });
  return made.readsOrder === readsOrder() ? made : { ...made, readsOrder: readsOrder() };
}

function performOnce(
  instance: Instance,
  message: unknown,
  parts: PartSource,
  recorder: Recorder | null,
  calls: Calls | null,
): Performed {
  const { action } = instance;
  const source = new ObservedSource(parts, recorder, false, 0, calls);
  const outcomes: RunOutcome[] = [];
  const bounded: unknown[] = [];
  let isRangeBounded = false;
  let argument: unknown = instance.bound;
  const made = call("action", action.name, [], () => {
    const given = action.receive === null ? computedBindings(instance, source, message) : [message];
    let hits = source.boundsHit.length;
    isRangeBounded = hits > 0;
    for (argument of given) {
      for (const state of forced(action.run(stateFor(instance, argument, source), argument), source))
        outcomes.push({
          operations: State.operationsOf(state),
          fault: State.faultOf(state) ?? action.fault,
          argument,
        });
      if (source.boundsHit.length > hits) bounded.push(argument);
      hits = source.boundsHit.length;
    }
  });
  const error = made instanceof Thrown ? made.error : null;
  return { source, outcomes, error, argument, bounded, isRangeBounded, readsOrder: readsOrder() };
}

/**
 * Returns all bindings of an instance in a state: the static ones, with each combination of members of computed ranges.
 * An instance for a bucket ranges over one `entry` of it.
 */
function computedBindings(
  { action, bound }: Instance,
  source: ObservedSource,
  entry: unknown,
): Record<string, unknown>[] {
  let rows = [argumentsOf(bound)];
  for (const { name, values } of action.computed) {
    const state = new State(source);
    const range: unknown =
      action.members?.range(state, bound, entry, !source.isSplit) ?? values(state, bound);
    if (!isSeveral(range))
      throw new RuleError(
        `its range ${name} gave ${range === null ? "null" : `a ${typeof range}`}, not a set or list`,
      );
    const members = Unordered.itemsOf(range);
    rows = rows.flatMap((row) => members.map((member) => argumentsOf({ ...row, [name]: member })));
  }
  return rows;
}

/** Returns the state that an action is given. A message that it receives has left the network. */
function stateFor({ action, slot }: Instance, message: unknown, source: ObservedSource): State {
  const { receive } = action;
  if (receive === null || receive.keep) return new State(source);
  source.received = { network: receive.network, message: message as Addressed };
  return State.after(source, { slot, kind: receive.network, code: "remove", operand: message });
}

/**
 * Runs functions of a spec on a state that need not be reachable. If they throw or break a rule there, that says
 * nothing about the spec, and the result is null.
 */
export function supposing<T>(body: () => T): T | null {
  try {
    return body();
  } catch {
    return null;
  } finally {
    takeSpecError();
  }
}

/** Runs a range of an action on parts that stand for any state. Null if it throws, breaks a rule or hits a bound. */
export function supposedRange<T>(action: string, partAt: PartAt, range: (state: State) => T): T | null {
  const source = new ObservedSource(partAt, null, false);
  const made = supposing(() => call("action", action, [source], () => range(new State(source))));
  return made instanceof Thrown || source.boundsHit.length > 0 ? null : made;
}

// --- initial states ------------------------------------------------------------------------------------------

/** Returns the part at a location before `m.initial` changes it. */
export function initialPart(variable: StateVariable, slot: number): unknown {
  const made = evaluateValue("initial", variable.name, [], () =>
    call("initial", variable.name, [], () => variable.initial(variable.ownerIds(slot))),
  );
  return made instanceof Thrown ? throwInitial(made.error) : made;
}

/** Runs a function given to `m.initial` on a state. Returns what `store` returns for each state that it makes. */
export function runInitializer<Stored>(
  make: (state: State) => Outcome,
  partAt: PartAt,
  store: (operations: readonly Operation[]) => Stored,
): Stored[] {
  const attempt = (calls: Calls | null, copies: Copies | null): Made => {
    calls?.clear();
    const source = new ObservedSource(copies?.parts(partAt, false) ?? partAt, null, false, 0, calls);
    const made = call("initial", "m.initial", [], () => forced(make(new State(source)), source));
    if (made instanceof Thrown) throwInitial(made.error);
    const operations = made.map(State.operationsOf);
    return {
      source,
      outcomes: operations.map((each) => ({ operations: each, fault: null, argument: null })),
    };
  };
  const attemptWith = (calls: Calls | null): Made =>
    evaluate("initial", "m.initial", [partAt], {
      attempt: (copies) => attempt(calls, copies),
      agree: haveSameOutcomes,
      drop: dropMade,
    });
  const made = attemptWith(null);
  const stored = checked("initial", "m.initial", made, ({ operations }) => store(operations), attemptWith);
  made.source.close();
  return stored;
}

function throwInitial(error: Error): never {
  if (error instanceof SpecError && !(error instanceof AssertionFailure)) throw error;
  throw new EvaluationError("action", `initial state: ${error.message}`, error);
}

/**
 * Returns the error for an operation that is refused in an initial state. In an action a refused operation is no error:
 * the successor does not exist.
 */
export function refusedInitially({ kind, slot, code }: Operation): RuleError {
  return new RuleError(`initial state: ${kind.describe(slot)} refuses ${code}`);
}

// --- questions -----------------------------------------------------------------------------------------------

/**
 * Returns the answer to a question about a state or, for a step property, about a step; or the error that the function
 * threw.
 */
export function ask(
  question: Question,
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
    return call(kind, of.name, [from, to], () => asAnswer(answerOf(question, new State(from), to, bound)));
  });
  return answer instanceof Thrown ? answer.error : answer;
}

function answerOf(
  question: Question,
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

/**
 * Answers a question that a user asks about a state, on the view of it that a property gets. Errors are thrown.
 * Functions of the spec are not called this way.
 */
export function look<T>(parts: PartSource, question: (state: StateView) => T): T {
  const source = new ObservedSource(parts, null, true);
  try {
    return withNames(true, () => question(new State(source)));
  } finally {
    source.close();
    // If the user's question breaks a rule, that says nothing about the spec.
    takeSpecError();
  }
}

/** Whether a node ignores a message from now on, by one of the rules. `slot`: of the node's variable. */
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
  throw new EvaluationError("action", `ignore(${name}) threw: ${answer.error.message}`, answer.error);
}

/** Whether a `final` test of the spec accepts a state without successors as an end. */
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

// --- operations ----------------------------------------------------------------------------------------------

/** Applies an operation to a part, both as values. Returns the new part, or Disabled. */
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
    variable.role === "history" ? `history ${variable.name}: append` : `change of ${variable.name}`;
  if (made === undefined && !variable.holdsUndefined)
    throw new RuleError(
      `${variable.role === "history" ? what : `${what}: its function`} returns nothing; did you forget return?`,
      variable.name,
      variable.placeOfRecorder(operand),
    );
  if (!(made instanceof Thrown)) return made;
  const threw = made.error instanceof AssertionFailure ? "failed an assertion" : "threw";
  throw new EvaluationError("action", `${what} ${threw}: ${messageOf(made.error)}`, made.error);
}
