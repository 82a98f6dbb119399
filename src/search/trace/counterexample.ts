/**
 * Builds the trace of a finding.
 *
 * The marking pass has given a cost to every state on a shortest path: the fewest faults from there to the violation.
 * The trace always takes a successor with the least cost. Among those, it takes the step that is easiest to read, and
 * breaks remaining ties by content. So every run prints the same trace.
 *
 * The trace starts in a real initial state, not in its representative under symmetry. So it is a behaviour of the spec
 * as written, and no node changes its name. Each step is replayed through the spec's functions before it is printed.
 */

import type { Engine } from "../../engine/engine.ts";
import { ask, evaluateAction } from "../../engine/evaluation/evaluate-spec.ts";
import { boundValue, type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import { type PartAt, partsOf, type Read, Recorder } from "../../engine/evaluation/observe.ts";
import { compareBytes } from "../../engine/parts/codec.ts";
import { type Check, instanceOn } from "../../engine/properties/check.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import type { FailedCall, FailedTrace } from "../../engine/step/causes.ts";
import { type ReadBy, readValues } from "../../engine/step/evaluate.ts";
import { explanationIn } from "../../engine/step/explanation.ts";
import { givenBefore } from "../../engine/step/given-steps.ts";
import { stackOf, withLongStacks } from "../../engine/step/stack.ts";
import { idleStepsAtEnd } from "../../engine/step/stall.ts";
import { attemptedStep, boundText, callText } from "../../engine/step/step-text.ts";
import { type Parts, readerOf, Stepper, type Successor } from "../../engine/step/stepper.ts";
import { falseConjunctIn } from "../../engine/step/subformulas.ts";
import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { traceStep, withRelevance } from "../../engine/step/trace-step.ts";
import type { ActionEvaluation, CompiledOutcome } from "../../engine/transitions/action-evaluations.ts";
import type { Audit } from "../../sanitizer/audit/audit.ts";
import { outerChanges } from "../../sanitizer/outer-changes.ts";
import { callSite } from "../../spec/call-site.ts";
import { AssertionFailure, AsymmetryError, IMPURITY, impure, RuleError } from "../../spec/errors.ts";
import { SENDING } from "../../spec/state/state-variable.ts";
import { type Id, isId } from "../../spec/values/ids.ts";
import { nameOfFinding } from "../finding-names.ts";
import { withAllMessages } from "./all-messages.ts";
import { expectSameOnFreshNodes } from "./fresh-nodes.ts";
import { shortened } from "./shorten.ts";

export interface TraceContext
  extends Pick<Engine, "model" | "memory" | "parts" | "transitions" | "checks" | "findings" | "space"> {
  readonly engine: Engine;
  readonly initialStates: readonly Int32Array[];
  /** Returns the mark of a state at `depth`: its cost + 1, or 0 if no shortest path leads through it. */
  readonly markOf: (ids: Int32Array, depth: number) => number;
  /** Whether the search skipped states, so that shorter paths may exist. */
  readonly isSampled: boolean;
  /** Set if the finding is a state that cannot reach a final state; see search/stuck. */
  readonly whyStuck: string | null;
  /** Null if the audit is off. */
  readonly audit: Pick<Audit, "expectStep" | "expectAnswer"> | null;
}

export interface EncodedStep {
  readonly instance: Instance;
  readonly outcome: CompiledOutcome;
  readonly to: Int32Array;
}

export interface EncodedTrace {
  readonly start: Int32Array;
  readonly steps: readonly EncodedStep[];
}

/** `path` is the input for finding causes. It is null for a deadlock, which has no reads to explain. */
export interface Explained {
  readonly violation: Violation;
  readonly path: FailedTrace | null;
}

/** Returns the violation of a finding, with a shortest trace. Runs in the serial section, after the marking pass. */
export function explained(finding: Finding, context: TraceContext): Explained {
  const path = markedPath(finding, context);
  const follow = (fewer: readonly EncodedStep[]) => followed(finding, context, { ...path, steps: fewer });
  const steps = context.isSampled ? shortened(path.steps, follow) : path.steps;
  const full = withAllMessages(context.engine, path.start, steps, {
    compare: (a, b) => compareSteps(context, a, b),
    isEnd: (ids) => finding.check !== null || context.whyStuck !== null || endsSo(finding, context, ids),
  });
  return describe(finding, context, full);
}

/** Follows the marks along a shortest path to the finding. Prefers paths with fewer faults. */
export function markedPath(finding: Finding, context: TraceContext): EncodedTrace {
  const start = firstState(finding, context);
  const prefix = new TracePrefix(context);
  let ids = start;
  while (prefix.steps.length < finding.length) {
    const step = nextStep(finding, context, ids, prefix);
    prefix.push(step);
    ids = step.to;
  }
  return { start, steps: prefix.steps };
}

function firstState(finding: Finding, context: TraceContext): Int32Array {
  let candidates = [...context.initialStates];
  if (finding.levelDepth < 0)
    candidates = candidates.filter((ids) => context.findings.violates(finding, -1, ids, ids));
  else {
    const costs = candidates.map((ids) => context.markOf(ids, 0));
    const least = costs.reduce(
      (min, cost) => (cost > 0 && cost < min ? cost : min),
      Number.POSITIVE_INFINITY,
    );
    candidates = candidates.filter((_, n) => costs[n] === least);
  }
  candidates.sort((a, b) => compareByContent(context, a, b));
  if (candidates.length === 0) throw lost(context, `no initial state leads to ${finding.name}`);
  return candidates[0];
}

/**
 * Returns the error to throw when a trace cannot be reconstructed. With symmetry reduction, the cause is an asymmetry
 * in the spec that the audit missed. Without it, the cause is a bug in the engine, unless the spec has data outside its state.
 */
function lost({ parts }: TraceContext, what: string): Error {
  const [outside] = outerChanges();
  if (outside !== undefined) return new RuleError(outside.message, null, outside.location);
  const { sets } = parts.names;
  if (sets.length === 0) return new Error(`bug in dscheck: ${what}`);
  const names = sets.map((set) => set.name).join(", ");
  return new AsymmetryError(
    `the spec is not symmetric in ${names}: when the ids are permuted, ${what}`,
    ". Do not select ids by order or position. If the spec must do so, declare the ids with m.orderedIds(), or use --no-symmetry unless the spec calls arrange()",
  );
}

function nextStep(
  finding: Finding,
  context: TraceContext,
  ids: Int32Array,
  before: TracePrefix,
): EncodedStep {
  const depth = before.steps.length;
  const leap = before.leap();
  const last = depth === finding.levelDepth;
  let best: EncodedStep | null = null;
  let bestCost = Number.POSITIVE_INFINITY;
  for (const step of context.transitions.replay.successors(ids)) {
    const fault = step.outcome.fault ? 1 : 0;
    let cost: number;
    if (last) {
      if (!violates(finding, context, ids, step)) continue;
      cost = fault;
    } else {
      const mark = context.markOf(step.to, depth + 1);
      if (mark === 0) continue;
      cost = mark - 1 + fault;
    }
    if (cost > bestCost) continue;
    if (cost === bestCost && best !== null) {
      const further = leap(step) - leap(best);
      if (further > 0 || (further === 0 && compareSteps(context, step, best) >= 0)) continue;
    }
    best = step;
    bestCost = cost;
  }
  if (best === null)
    throw lost(context, `the trace to ${finding.name} breaks off at step ${depth} of ${finding.length}`);
  return best;
}

function violates(finding: Finding, { findings }: TraceContext, ids: Int32Array, step: EncodedStep): boolean {
  return (
    findings.violates(finding, step.instance.action.ordinal, ids, step.to) &&
    findings.blames(finding, step.outcome.label, ids, step.to)
  );
}

/** The steps of a trace so far, and the nodes that took them. */
export class TracePrefix {
  readonly steps: EncodedStep[] = [];
  readonly #context: TraceContext;
  readonly #nodes = new Set<Id | null>();

  constructor(context: TraceContext) {
    this.#context = context;
  }

  push(step: EncodedStep): void {
    this.steps.push(step);
    this.#nodes.add(nodeOf(step));
  }

  /**
   * Returns a function that rates a possible next step. The lower the rating, the easier the step is for a reader:
   * 0 if it delivers a message that was just sent, 1 if its node also took the last step, 2 if its node took an earlier
   * step, and 3 otherwise.
   */
  leap(): (step: EncodedStep) => number {
    const last = this.steps.at(-1);
    if (last === undefined) return () => 0;
    const encoded = (message: unknown): string => this.#context.parts.codec.encode(message).join();
    const sent = new Set(
      sentBy(this.#context, last).map(({ slot, message }) => `${slot} ${encoded(message)}`),
    );
    const here = nodeOf(last);
    return (step) => {
      const { instance, outcome } = step;
      if (instance.action.receive !== null && sent.has(`${instance.slot} ${encoded(outcome.argument)}`))
        return 0;
      const node = nodeOf(step);
      return node === here ? 1 : this.#nodes.has(node) ? 2 : 3;
    };
  }
}

/** Returns the node that takes a step: the receiver of a message, or the first id among the arguments; else null. */
function nodeOf({ instance, outcome }: EncodedStep): Id | null {
  const argument = outcome.argument as Record<string, unknown>;
  const ids = (instance.action.receive === null ? Object.values(argument) : [argument.to]).filter(isId);
  return ids[0] ?? null;
}

export function compareSteps(context: TraceContext, a: EncodedStep, b: EncodedStep): number {
  const action = a.instance.action.ordinal - b.instance.action.ordinal;
  if (action !== 0) return action;
  const binding = a.instance.declared - b.instance.declared;
  if (binding !== 0) return binding;
  const given = compareBytes(
    argumentBytes(context.parts, a.instance, a.outcome),
    argumentBytes(context.parts, b.instance, b.outcome),
  );
  return given !== 0 ? given : compareByContent(context, a.to, b.to);
}

/** Encodes the message of a delivery, or the values of an action's computed parameters. */
function argumentBytes(
  { codec }: Pick<Stepper, "codec">,
  instance: Instance,
  { argument }: Pick<CompiledOutcome, "argument">,
): Uint8Array {
  if (instance.action.receive !== null) return codec.encode(argument);
  // Only computed parameters are encoded, because `instance` already determines the others.
  const bound = argument as Record<string, unknown>;
  const values = instance.action.computed.map(({ name }) => boundValue(bound[name]));
  return Uint8Array.from(values.flatMap((value) => [...codec.encode(value)]));
}

/** Orders states by the encodings of their parts. */
export function compareByContent(
  { transitions: { values } }: Pick<TraceContext, "transitions">,
  a: Int32Array,
  b: Int32Array,
): number {
  for (let at = 0; at < values.declared.slotCount; at++) {
    if (a[at] === b[at] && !values.isSplitAt(at)) continue;
    const order = compareBytes(values.bytesAt(a, at), values.bytesAt(b, at));
    if (order !== 0) return order;
  }
  return 0;
}

/** Replays `steps` from `start`. Returns the steps up to where the finding occurs, or null if it does not occur. */
function followed(
  finding: Finding,
  context: TraceContext,
  { start, steps }: EncodedTrace,
): EncodedStep[] | null {
  const made: EncodedStep[] = [];
  let ids = start;
  for (const step of steps) {
    const next = sameStep(context, ids, step);
    if (next === null) return null;
    made.push(next);
    if (finding.check !== null && violates(finding, context, ids, next)) return made;
    if (!isInside(context.checks, next.to)) return null;
    ids = next.to;
  }
  return finding.check === null && endsSo(finding, context, ids) ? made : null;
}

/** Returns whether a state satisfies all constraints. */
export function isInside(checks: Checks, ids: Int32Array): boolean {
  return checks.all.every(
    (check) => check.kind !== "constraint" || checks.evaluate(check, ids, ids, null) === 0,
  );
}

/** Replays a step's action and arguments in the state `ids`. Returns null if the action is not enabled there. */
function sameStep(context: TraceContext, ids: Int32Array, step: EncodedStep): EncodedStep | null {
  const { parts, transitions } = context;
  const argument = argumentBytes(parts, step.instance, step.outcome);
  const found = transitions
    .evaluationsOf(step.instance, ids)
    .flatMap(({ outcomes }) => outcomes)
    .filter((outcome) => compareBytes(argumentBytes(parts, step.instance, outcome), argument) === 0);
  const isSame = ({ steps }: CompiledOutcome): boolean => steps.join() === step.outcome.steps.join();
  const outcome = found.find(isSame) ?? found[0];
  const to = outcome === undefined ? null : transitions.replay.applyTo(outcome.steps, ids);
  return to === null ? null : { instance: step.instance, outcome: outcome, to };
}

/** Returns whether a finding occurs in a state: the state is a deadlock, or the finding's action throws in it. */
function endsSo({ kind, action }: Finding, { transitions }: TraceContext, ids: Int32Array): boolean {
  if (kind === "deadlock") return transitions.deadlocks.standstillIn(ids) === "deadlock";
  return transitions.instances.some(
    (instance) =>
      instance.action.ordinal === action &&
      transitions.evaluationsOf(instance, ids).some(({ error }) => error !== null),
  );
}

function describe(finding: Finding, context: TraceContext, { start, steps }: EncodedTrace): Explained {
  const states = [start, ...steps.map((step) => step.to)];
  const stepper = new Stepper(context.transitions.values.declared);
  const failedAction = finding.kind === "action-error" ? finding.action : null;
  const { trace, values } = traceOf(context, stepper, states, steps, failedAction);
  const { read, by, instance, error, failure } = withLongStacks(() =>
    why(finding, context, stepper, { start, steps }),
  );
  const reads = readValues(stepper, values, read, by);
  const declared = finding.check?.question.of ?? context.model.actions[finding.action];
  const asked = finding.check?.kind;
  const explain = finding.check?.property?.explain;
  const [before, after] = [values.at(asked === "step" ? -2 : -1)!, values.at(-1)!];
  const failureName = nameOfFinding(context.model, finding);
  const violation: Violation = {
    kind: error instanceof AssertionFailure && finding.kind === "action-error" ? "assertion" : finding.kind,
    property: finding.name,
    ...(failureName !== finding.name && { failureName }),
    ...(finding.kind === "invariant" && finding.check!.property!.isInitial ? { isInitial: true } : {}),
    ...(asked === "constraint" || asked === "premise" ? { question: asked } : {}),
    ...(context.whyStuck !== null && { cannotEnd: true }),
    instance,
    message:
      error?.message ??
      context.whyStuck ??
      (finding.kind === "deadlock" ? context.transitions.deadlocks.whyStuck(states.at(-1)!) : null) ??
      (explain ? stepper.look(before, (s) => stepper.look(after, (t) => explain(s, t))) : ""),
    ...(finding.kind === "invariant" && falseConjunctIn(stepper, finding.name, after)),
    ...(finding.kind === "invariant" &&
      failure !== null &&
      "bound" in failure &&
      explanationIn(finding.check!.property!, failure.bound, readerOf(after))),
    ...(finding.kind === "deadlock" && context.whyStuck === null && idleStepsAtEnd(stepper, values)),
    trace: withRelevance(trace, reads),
    reads,
    ...(failure !== null &&
      "instance" in failure && { failedStep: attemptedStep(failure.instance, failure.argument) }),
    location: (error === null ? null : callSite(error)) ?? declared?.location ?? null,
    ...stackOf(stepper.model, error),
  };
  const taken = steps.map((step) => ({
    instance: stepper.instances[step.instance.declared],
    argument: step.outcome.argument,
    sent: sentBy(context, step),
  }));
  return { violation, path: failure === null ? null : { states: values, steps: taken, failure } };
}

/** Replays each step, and returns the printable trace and the states as values. `failedAction` throws at the end. */
export function traceOf(
  context: Pick<TraceContext, "audit" | "parts" | "transitions">,
  stepper: Stepper,
  states: readonly Int32Array[],
  steps: readonly EncodedStep[],
  failedAction: number | null = null,
): { readonly trace: readonly TraceStep[]; readonly values: readonly Parts[] } {
  const values = states.map((ids) => context.transitions.values.all(ids));
  const made = steps.map((step, at) => {
    expectRepeatable(context, states[at], step);
    const instance = stepper.instances[step.instance.declared];
    return madeAgain(stepper, values[at], { ...step, instance }, values[at + 1]);
  });
  expectSameOnFreshNodes(stepper, made, values.at(-1)!, failedAction);
  const aliases = stepper.model.frontEnd?.run.aliases(values) ?? [];
  const trace = values.map((value, at) => ({
    ...traceStep(stepper, at, at === 0 ? null : made[at - 1], value),
    ...(at === 0 && givenBefore(stepper, value)),
    ...(aliases[at] && { alias: aliases[at] }),
  }));
  return { trace, values };
}

/** Audits a step of the trace, whether or not the audit sampled it during the search. */
function expectRepeatable(
  { audit, parts, transitions }: Pick<TraceContext, "audit" | "parts" | "transitions">,
  ids: Int32Array,
  { instance, outcome }: EncodedStep,
): void {
  if (audit === null) return;
  const { receive } = instance.action;
  const messages =
    receive === null
      ? transitions.messagesFor(instance, ids)
      : [parts.internMessage(receive.network.ordinal, outcome.argument)];
  for (const message of messages)
    audit.expectStep(instance, message, ids, transitions.observe(instance, message, ids));
}

/** Replays a step with the spec's own functions. Throws a RuleError if they do not lead to the same state. */
function madeAgain(stepper: Stepper, from: Parts, { instance, outcome }: EncodedStep, to: Parts): Successor {
  const { name, receive } = instance.action;
  const argument = argumentBytes(stepper, instance, outcome);
  const wanted = stepper.keyOf(to);
  const { successors } = stepper.expandBy(instance, receive === null ? null : outcome.argument, from);
  const made = successors.find(
    (one) =>
      one.fault === outcome.fault &&
      compareBytes(argumentBytes(stepper, instance, one), argument) === 0 &&
      stepper.keyOf(one.parts) === wanted,
  );
  if (made === undefined) throw impure(`action ${name}`, IMPURITY.action, name);
  return made;
}

/** Returns the messages that a step sent, with the slots of their links. */
function sentBy({ parts }: TraceContext, { outcome }: EncodedStep): FailedTrace["steps"][number]["sent"] {
  const sent: { slot: number; message: unknown }[] = [];
  for (let n = 0; n < outcome.steps.length; n += 2) {
    if (outcome.steps[n + 1] < 0) continue;
    const { code, operand } = parts.operations.describe(outcome.steps[n + 1]);
    if (SENDING.has(code)) sent.push({ slot: outcome.steps[n], message: operand });
  }
  return sent;
}

interface Why {
  readonly read: readonly Read[];
  readonly by: ReadBy;
  readonly instance: string;
  readonly error: Error | null;
  readonly failure: FailedCall | null;
}

function why(finding: Finding, context: TraceContext, stepper: Stepper, { start, steps }: EncodedTrace): Why {
  const states = [start, ...steps.map((step) => step.to)];
  const lastStep = states.length - 1;
  const after = states[lastStep];
  const { values } = context.transitions;
  if (finding.check === null) {
    if (finding.kind !== "action-error")
      return { read: [], by: "state", instance: "", error: null, failure: null };
    for (const instance of values.isSplit ? stepper.instances : context.transitions.instances) {
      if (instance.action.ordinal !== finding.action) continue;
      for (const evaluation of values.isSplit
        ? wholeEvaluations(instance, values.whole(after))
        : context.transitions.evaluationsOf(instance, after)) {
        if (evaluation.error === null) continue;
        const called = callText(instance, evaluation.argument);
        const failure = { instance, argument: evaluation.argument };
        return { read: evaluation.reads, by: "action", instance: called, error: evaluation.error, failure };
      }
    }
    throw new (values.isSplit ? RuleError : Error)(
      `${finding.name} threw an error during the search, but does not throw when the trace is replayed`,
    );
  }
  const { check } = finding;
  const stepped = check.kind === "step" && lastStep > 0;
  const before = stepped ? states[lastStep - 1] : after;
  const skipped = stepped && check.except.has(steps[lastStep - 1].instance.action.ordinal);
  for (const instance of skipped ? [] : check.instances) {
    const asked = instanceOn(check, instance, steps.at(-1)?.outcome.label ?? null);
    const { bound } = asked;
    const { answer, reads } = context.checks.observe(check, bound, before, after);
    if (answer === true || answer instanceof Error !== (finding.kind === "property-error")) continue;
    context.audit?.expectAnswer({ check, instance: asked, before, after, answer, reads });
    return {
      read: values.isSplit ? wholeReads(check, bound, values.whole(before), values.whole(after)) : reads,
      by: stepped ? "step" : "state",
      instance: boundText(bound, check.property),
      error: answer instanceof Error ? answer : null,
      failure: { question: check.question, bound },
    };
  }
  throw lost(context, `${finding.name} holds in the last state of its own counterexample`);
}

/** Evaluates an action on unsplit values, because a trace names the declared variables and not their pieces. */
function wholeEvaluations(
  instance: Instance,
  partAt: PartAt,
): Pick<ActionEvaluation, "error" | "argument" | "reads">[] {
  return messagesFor(instance, partAt).map((message) => {
    const recorder = new Recorder();
    return { ...evaluateAction(instance, message, partsOf(partAt), recorder), reads: recorder.reads };
  });
}

/** Evaluates a violated property on unsplit values, and returns what it read. */
function wholeReads(
  { question, name }: Check,
  bound: Record<string, unknown>,
  before: PartAt,
  after: PartAt,
): Read[] {
  const recorder = new Recorder();
  if (ask(question, bound, before, after, recorder) === true) throw impure(name, IMPURITY.property, name);
  return recorder.reads;
}
