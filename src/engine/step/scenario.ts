/**
 * Runs a scenario: a path through a model, given step by step, with a claim about its last state. Finds each step among
 * the enabled steps, collects the failures along the path, and checks the claim. Reads no files.
 */

import { firstByKey } from "../../base/maps.ts";
import { EvaluationError, messageOf, SpecError } from "../../spec/errors.ts";
import { takesStepsBeforeError } from "../../spec/model/ordered.ts";
import { whyStuck } from "../stuck/stuck-rule.ts";
import { differentInitialStates, differentStates, initialChoice, stepChoice } from "./choice.ts";
import {
  type DecodedTrace,
  type EvaluatedFailure,
  failedActions,
  failedProperties,
  reachedAt,
} from "./evaluate.ts";
import { givenBefore } from "./given-steps.ts";
import { matches } from "./pattern.ts";
import { expectSameFindings, expectSameStep } from "./repeatable.ts";
import { actionName, argumentsOf } from "./step-text.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";
import type { Itf, ItfState, StepChoice, StepDifference, TraceStep, ValueDifference } from "./trace.ts";
import { OUTCOMES } from "./trace.ts";
import { operationsOf, traceStep, withRelevance } from "./trace-step.ts";

export interface ScenarioStep {
  /** The text of the step as traces print it: `Timeout(n1)`, `HandleVote(n1->n2)`. */
  readonly action: string;
  /** Whether `action` is only the action's name. Some trace formats give just the name and the next state. */
  readonly nameOnly?: boolean;
  /** A pattern for the arguments (`message` for a delivery), to choose among steps with the same text. */
  readonly arguments?: Readonly<Record<string, Itf>>;
  /** If several next states match `action` and `arguments`, picks one of them. Counts from 1. */
  readonly choice?: number;
  /** The clients' operations that the recorded step marked, as JSON. Recorded states do not show them. */
  readonly operations?: unknown;
  /** Compares a candidate step with the recorded step. `networks` lists the names of the network variables. */
  readonly differences?: (
    before: ItfState,
    after: ItfState,
    networks: readonly string[],
  ) => ValueDifference[];
  /**
   * Compares a candidate step's arguments with the recorded arguments. Returns null to reject the candidate. With
   * `stepsOnly`, it replaces the pattern `arguments`. With `nameOnly`, it decides between steps to the same state.
   */
  readonly argumentDifferences?: (given: Readonly<Record<string, Itf>>) => ValueDifference[] | null;
}

/** The expected outcome of a scenario. */
export interface ScenarioClaim {
  readonly outcome: (typeof CLAIMS)[number];
  /** The name of the property or action. Null matches any name; it is also null for "holds" and "deadlock". */
  readonly name: string | null;
  /** The claim as the user wrote it. */
  readonly text: string;
}

/**
 * - `holds`: nothing fails in any state or step.
 * - `reached:NAME`: the same, and the reachability property NAME is true at the end.
 * - `violated:NAME`: the invariant or step property NAME, or an assertion in the action NAME, first fails at the end.
 * - `throws:NAME`: the action or property NAME first throws at the end, and the error is not a failed assertion.
 * - `deadlock`: the last state is a deadlock (engine/evaluation/deadlock.ts).
 */
export const CLAIMS = ["holds", "violated", "reached", "deadlock", "throws"] as const;

type RecordedState = (state: ItfState, networks: readonly string[]) => ValueDifference[];

export interface Scenario {
  /** Selects the initial state by position (from 1), by pattern or by comparison. Null if the spec has only one. */
  readonly initial: number | ItfState | RecordedState | null;
  readonly steps: readonly ScenarioStep[];
  /** Whether values may differ from the recorded ones. Each step then takes the next state closest to the recording. */
  readonly stepsOnly?: boolean;
  /** Whether the last state should be a deadlock. It then also gets the short search for a final state. */
  readonly endsStuck?: boolean;
}

export interface ScenarioRun {
  readonly trace: readonly TraceStep[];
  /** The failures, in the order of the steps. */
  readonly findings: readonly EvaluatedFailure[];
  /** Reachability properties that are true at the end. */
  readonly reached: readonly string[];
  /** The steps that lead to a state that violates a constraint. A search would not expand such a state. */
  readonly outside: readonly { readonly step: number; readonly constraint: string }[];
  /** The values that differ from the recording. Empty without `stepsOnly`. */
  readonly differences: readonly StepDifference[];
}

/** One of the next states that an ambiguous step could mean. */
export interface PossibleSuccessor {
  readonly state: ItfState;
  readonly choice: StepChoice;
}

export type StepRefusal =
  /** No enabled step has this text. `thrown` is the error message if the action threw, else null. */
  | { readonly kind: "not-enabled"; readonly enabled: readonly string[]; readonly thrown: string | null }
  /** The action is enabled only with other arguments, which `offered` lists. */
  | { readonly kind: "no-match"; readonly offered: readonly Itf[] }
  /** The step is enabled, but no next state has the recorded values. Lists the differences of the closest state. */
  | { readonly kind: "differs"; readonly differences: readonly ValueDifference[] }
  | { readonly kind: "no-choice"; readonly count: number }
  | {
      readonly kind: "ambiguous";
      readonly before: ItfState | null;
      readonly alternatives: readonly PossibleSuccessor[];
    };

/** A step of the scenario is not enabled, or is ambiguous. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
  /** 0 for the initial state. */
  readonly step: number;
  readonly reason: StepRefusal;

  constructor(step: number, reason: StepRefusal) {
    super(`step ${step}: ${reason.kind}`);
    this.step = step;
    this.reason = reason;
  }
}

/** Receives each state of a scenario with the step that led to it, which is null for the initial state. */
export type OnState = (parts: Parts, step: Successor | null) => void;

/** Takes the steps of a scenario. Throws a ScenarioError at the first step that cannot be taken. */
export function runScenario(stepper: Stepper, scenario: Scenario, onState?: OnState): ScenarioRun {
  const recording = new Recording(stepper, scenario.stepsOnly === true);
  let parts = initialState(stepper, scenario.initial, recording);
  const states: Parts[] = [parts];
  const actions: string[] = [];
  const findings: EvaluatedFailure[] = [];
  const outside: { step: number; constraint: string }[] = [];
  const look = (label: DecodedTrace["label"]): void => {
    const path = { states, actions, label };
    const failed = failedProperties(stepper, path);
    expectSameFindings(stepper, path, failed);
    const mayBeStuck = scenario.endsStuck === true && actions.length === scenario.steps.length;
    findings.push(...findingsAt(stepper, path, { failed, mayBeStuck }));
    for (const constraint of stepper.constraintsBroken(parts))
      outside.push({ step: states.length - 1, constraint });
  };
  look(null);
  onState?.(parts, null);
  const trace: TraceStep[] = [{ ...traceStep(stepper, 0, null, parts), ...givenBefore(stepper, parts) }];
  for (const [at, wanted] of scenario.steps.entries()) {
    // `look` has recorded the error of a later branch as a finding of the state before.
    const made = beforeError(() => successorFor(stepper, parts, wanted, at + 1, recording));
    beforeError(() => expectSameStep(stepper, made));
    parts = made.parts;
    states.push(parts);
    actions.push(made.instance.action.name);
    look(stepper.labelOf(made));
    onState?.(parts, made);
    trace.push(beforeError(() => traceStep(stepper, at + 1, made, parts)));
  }
  return {
    trace: withRelevance(trace, findings.find(({ step }) => step === trace.length - 1)?.reads ?? []),
    findings,
    reached: reachedAt(stepper, { states }),
    outside,
    differences: recording.differences,
  };
}

function beforeError<T>(run: () => T): T {
  return takesStepsBeforeError.during(true, run);
}

interface FindingsOptions {
  /** The result of `failedProperties`, if the caller has it. */
  readonly failed?: readonly EvaluatedFailure[];
  /** Whether to look for a deadlock that only a search from the last state shows. */
  readonly mayBeStuck?: boolean;
}

/** Returns all failures at the end of a path: failed properties, actions that throw, and deadlock. */
export function findingsAt(
  stepper: Stepper,
  path: DecodedTrace,
  { failed = failedProperties(stepper, path), mayBeStuck = false }: FindingsOptions = {},
): EvaluatedFailure[] {
  const parts = path.states.at(-1)!;
  const findings = [...failed];
  // The search does not expand a state that violates a constraint.
  if (stepper.constraintsBroken(parts).length > 0) return findings;
  const { errors } = evaluated("an m.history update", () => stepper.expand(parts));
  if (errors.length > 0) return [...findings, ...failedActions(stepper, path)];
  const step = path.states.length - 1;
  if (evaluated("m.final()", () => stepper.isDeadlock(parts)))
    return [...findings, deadlock(step, stepper.deadlocks.whyStuck(parts))];
  const why = mayBeStuck ? whyStuck(stepper, parts) : null;
  return why === null ? findings : [...findings, { ...deadlock(step, why), cannotEnd: true }];
}

/** Evaluates spec code that belongs to no step, and wraps any error other than a SpecError. */
function evaluated<T>(what: string, evaluate: () => T): T {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof SpecError) throw error;
    throw new EvaluationError("property", `${what} threw: ${messageOf(error)}`);
  }
}

function deadlock(step: number, message: string): EvaluatedFailure {
  return { step, kind: "deadlock", name: "deadlock", instance: "", message, reads: [], location: null };
}

function initialState(stepper: Stepper, wanted: Scenario["initial"], recording: Recording): Parts {
  const all = evaluated("computing an initial state", () => differentInitialStates(stepper));
  if (typeof wanted === "number") {
    const chosen = all[wanted - 1];
    if (chosen === undefined) throw new ScenarioError(0, { kind: "no-choice", count: all.length });
    return chosen;
  }
  const left =
    typeof wanted === "function"
      ? recording.matching(0, all, (parts) => wanted(stepper.stateOf(parts), recording.networks))
      : all.filter((parts) => wanted === null || matches(wanted, stepper.stateOf(parts)));
  if (left.length === 1) return left[0];
  if (left.length === 0)
    throw new ScenarioError(0, { kind: "no-match", offered: all.map((parts) => stepper.stateOf(parts)) });
  throw new ScenarioError(0, {
    kind: "ambiguous",
    before: null,
    alternatives: left.map((parts) => ({
      state: stepper.stateOf(parts),
      choice: initialChoice(stepper, parts)!,
    })),
  });
}

function successorFor(
  stepper: Stepper,
  parts: Parts,
  wanted: ScenarioStep,
  step: number,
  recording: Recording,
): Successor {
  const { successors, errors } = evaluated("an m.history update", () => stepper.expand(parts));
  const named = successors.filter(
    ({ text, instance, argument }) =>
      (wanted.nameOnly === true ? actionName(instance, argument) : text) === wanted.action,
  );
  if (named.length === 0)
    throw new ScenarioError(step, {
      kind: "not-enabled",
      enabled: [...new Set(successors.map(({ text }) => text))],
      thrown: errors.find(({ text }) => text === wanted.action)?.message ?? null,
    });
  const { arguments: pattern, argumentDifferences, differences } = wanted;
  const given = ({ instance, argument }: Successor): Record<string, Itf> => argumentsOf(instance, argument);
  const fitting =
    recording.stepsOnly && argumentDifferences !== undefined
      ? recording.nearest(step, named, (one) => argumentDifferences(given(one)))
      : named.filter((one) => pattern === undefined || matches(pattern, given(one)));
  if (fitting.length === 0)
    throw new ScenarioError(step, {
      kind: "no-match",
      offered: firstByKey(named.map(given), JSON.stringify),
    });
  const alike = fitting.filter(
    (one) => JSON.stringify(operationsOf(stepper, one).operations) === wanted.operations,
  );
  let left = differentStates(stepper, differences !== undefined && alike.length > 0 ? alike : fitting);
  if (differences !== undefined) {
    const before = stepper.stateOf(parts);
    left = recording.matching(step, left, (one) =>
      differences(before, stepper.stateOf(one.parts), recording.networks),
    );
  }
  // Steps to one state still differ if a property sees their arguments, and a trace with only names needs those.
  const same = left.filter((one) => argumentDifferences?.(given(one))?.length === 0);
  if (wanted.nameOnly === true && same.length > 0) left = same;
  if (wanted.choice !== undefined) {
    const chosen = left[wanted.choice - 1];
    if (chosen === undefined) throw new ScenarioError(step, { kind: "no-choice", count: left.length });
    return chosen;
  }
  if (left.length === 1) return left[0];
  throw new ScenarioError(step, {
    kind: "ambiguous",
    before: stepper.stateOf(parts),
    alternatives: left.map((one) => ({
      state: stepper.stateOf(one.parts),
      choice: stepChoice(stepper, one) ?? { of: left.length, arguments: given(one), place: null },
    })),
  });
}

/** Returns the failure at the last step that the claim expects, or null. */
export function claimedFinding(run: ScenarioRun, claim: ScenarioClaim): EvaluatedFailure | null {
  const last = run.trace.length - 1;
  return run.findings.find((finding) => finding.step === last && isClaimed(finding, claim)) ?? null;
}

/** Returns null if the claim is met, or else a message that says why not. */
export function judge(run: ScenarioRun, claim: ScenarioClaim): string | null {
  const last = run.trace.length - 1;
  if (claim.outcome === "holds" || claim.outcome === "reached") {
    const first = run.findings.find(({ isWarning }) => !isWarning);
    if (first !== undefined) return `${findingText(first)} ${stepText(first.step)}`;
    return claim.name === null || run.reached.includes(claim.name)
      ? null
      : `${claim.name} is false in the last state`;
  }
  const early = run.findings.find((finding) => finding.step < last && isClaimed(finding, claim));
  if (early !== undefined)
    return `${findingText(early)} ${stepText(early.step)}, but this failure is expected only after the last step`;
  if (run.findings.some((finding) => isClaimed(finding, claim))) return null;
  const other = run.findings.find(({ step }) => step === last);
  if (other === undefined) return "the expected failure does not occur";
  return `a different failure occurs: ${findingText(other)} ${stepText(last)}`;
}

function isClaimed({ kind, name, isWarning }: EvaluatedFailure, claim: ScenarioClaim): boolean {
  return OUTCOMES[kind] === claim.outcome && (claim.name === null ? !isWarning : claim.name === name);
}

function findingText({ kind, name, instance }: EvaluatedFailure): string {
  switch (kind) {
    case "invariant":
    case "step":
    case "temporal":
      return `${name}${instance} is violated`;
    case "deadlock":
      return "a deadlock occurs";
    case "assertion":
      return `an assertion in ${name}${instance} fails`;
    case "action-error":
    case "property-error":
      return `${name}${instance} throws`;
  }
}

function stepText(step: number): string {
  return step === 0 ? "in the initial state" : `after step ${step}`;
}

/** Finds the steps that are closest to the steps of a recorded trace, and collects the values that differ. */

class Recording {
  /** Whether values may differ from the recorded values. */
  readonly stepsOnly: boolean;
  readonly networks: readonly string[];
  readonly differences: StepDifference[] = [];
  /** The differences reported so far, so that one that persists is not reported again for every later state. */
  readonly #noted = new Set<string>();
  /** The paths of a library's warnings. A search that checks no warning records none, but a replay does. */
  readonly #warnings: readonly string[];

  constructor({ model }: Stepper, stepsOnly: boolean) {
    this.stepsOnly = stepsOnly;
    this.#warnings = model.properties.flatMap(({ name, isWarning }) => (isWarning ? `warnings.${name}` : []));
    this.networks = model.variables.filter(({ network }) => network !== null).map(({ name }) => name);
  }

  /**
   * Finds the first candidate with the fewest differences from the recording, and adds its differences to
   * `this.differences`. Returns all candidates with exactly those differences. `compare` returns null to exclude one.
   */
  nearest<T>(step: number, candidates: readonly T[], compare: (one: T) => ValueDifference[] | null): T[] {
    const all = candidates.map(compare);
    const [fewest] = all.filter((one) => one !== null).sort((a, b) => a.length - b.length);
    if (fewest === undefined) return [];
    for (const difference of fewest) {
      const key = JSON.stringify([difference.path, difference.recorded]);
      if (!this.#noted.has(key)) this.differences.push({ step, ...difference });
      this.#noted.add(key);
    }
    const text = JSON.stringify(fewest);
    return candidates.filter((_, at) => JSON.stringify(all[at]) === text);
  }

  /** Returns the candidates that match the recording. If none does: returns the closest if `stepsOnly`, else throws. */
  matching<T>(step: number, candidates: readonly T[], compareAll: (one: T) => ValueDifference[]): T[] {
    const compare = (one: T) => compareAll(one).filter(({ path }) => !this.#warnings.includes(path));
    const nearest = this.nearest(step, candidates, compare);
    const differences = nearest.length === 0 ? [] : compare(nearest[0]!);
    if (differences.length === 0) return nearest;
    if (!this.stepsOnly) throw new ScenarioError(step, { kind: "differs", differences });
    return nearest.slice(0, 1);
  }
}
