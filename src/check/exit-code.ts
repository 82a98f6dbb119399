/** Maps the result of a search to an exit code from docs/commands/CLI.md, with or without `--expect`. */
import type { ReportedError } from "../report/formats/json.ts";
import { AddressSpaceError } from "../search/reserve.ts";
import type { SearchFailure, SearchResult } from "../search/result.ts";
import { AssumptionError, EvaluationError, ParameterError, RuleError, SpecError } from "../spec/errors.ts";
import { isTemporal } from "../spec/model/definitions.ts";
import { isOfProperty, type Violation, type ViolationKind } from "../step/trace.ts";
import { EXIT, UserError } from "./errors.ts";

const CODE_OF_VIOLATION: Readonly<Record<ViolationKind, number>> = {
  invariant: EXIT.invariant,
  step: EXIT.step,
  temporal: EXIT.step,
  "no-progress": EXIT.noProgress,
  deadlock: EXIT.deadlock,
  assertion: EXIT.assertion,
  "action-error": EXIT.actionThrew,
  "property-error": EXIT.propertyThrew,
  scenario: EXIT.ok,
};

const CODE_OF_FAILURE: Readonly<Record<SearchFailure["kind"], number>> = {
  action: EXIT.actionThrew,
  property: EXIT.propertyThrew,
  assertion: EXIT.assertion,
  condition: EXIT.assumption,
  rule: EXIT.rule,
  spec: EXIT.spec,
  system: EXIT.system,
  internal: EXIT.internal,
};

export function codeOfKind(kind: ViolationKind): number {
  return CODE_OF_VIOLATION[kind];
}

/** Returns the exit code of a violation. In a TypeScript spec, a temporal property that throws has a separate code. */
function codeOf({ kind, property, isInitial, isSafety }: Violation, { properties }: SearchResult): number {
  if (isInitial === true) return EXIT.step;
  if (isSafety === true) return EXIT.invariant;
  const declared = properties.find(({ name }) => name === property);
  return kind === "property-error" &&
    declared !== undefined &&
    isTemporal(declared.kind) &&
    declared.kind !== "temporal"
    ? EXIT.temporalThrew
    : CODE_OF_VIOLATION[kind];
}

/** Returns the exit code of a search, ignoring `--expect`. */
export function exitCodeOf(result: SearchResult): number {
  if (result.stopped?.by === "interrupt") return EXIT.interrupted;
  if (result.failure !== null) return CODE_OF_FAILURE[result.failure.kind];
  const shallowest = result.violations[0];
  if (shallowest !== undefined) return codeOf(shallowest, result);
  switch (result.verdict) {
    case "holds":
    case "holds-within":
      return EXIT.ok;
    case "unreached":
      return EXIT.unreached;
    case "stopped":
      return EXIT.stopped;
    default:
      return EXIT.internal;
  }
}

/** Returns the exit code of an error that was thrown while a spec was loaded or searched. */
export function exitCodeOfError(error: unknown): number {
  if (error instanceof UserError) return error.code;
  if (error instanceof AddressSpaceError) return EXIT.system;
  if (error instanceof ParameterError) return EXIT.option;
  if (error instanceof AssumptionError) return EXIT.assumption;
  if (error instanceof RuleError) return EXIT.rule;
  if (error instanceof EvaluationError) return CODE_OF_FAILURE[error.isAssertion ? "assertion" : error.part];
  if (error instanceof SpecError) return EXIT.spec;
  return EXIT.internal;
}

/** Returns the error of a run for the JSON document; null if the run ended with a verdict or at a limit. */
export function errorOf(result: SearchResult): ReportedError | null {
  if (result.failure !== null)
    return {
      code: CODE_OF_FAILURE[result.failure.kind],
      message: result.failure.message,
      action: result.failure.action,
    };
  const shallowest = result.violations[0];
  if (shallowest?.kind !== "action-error" && shallowest?.kind !== "property-error") return null;
  return {
    code: codeOf(shallowest, result),
    message: shallowest.message,
    action: shallowest.kind === "action-error" ? shallowest.property : null,
  };
}

export const OUTCOMES = [
  "holds",
  "holds-without-warnings",
  "deadlock",
  "violated",
  "no-progress",
  "unreached",
  "nothing-found",
  "stopped",
] as const;

export interface Expectation {
  readonly outcome: (typeof OUTCOMES)[number];
  /** The property (or, for an assertion, the action) that is expected to fail; null for any. */
  readonly name: string | null;
  /** The expectation as the user wrote it. */
  readonly text: string;
}

const IS_VERDICT: ReadonlySet<ViolationKind> = new Set(["invariant", "step", "temporal", "assertion"]);

/** Returns the trace length of the first violation that matches `expect`, the text of `--expect`; null if none does. */
export function traceLengthOf(
  expect: string,
  violations: readonly (Pick<Violation, "property"> & { readonly kind: string; readonly steps: number })[],
): number | null {
  const [outcome, ...rest] = expect.split(":");
  const name = rest.length === 0 ? null : rest.join(":");
  // As in `isMet`, a name that a property shares with an action means the property.
  const ofProperty = violations.filter((one) => name !== null && isOfProperty(one, name));
  const candidates = outcome === "violated" ? [...ofProperty, ...violations] : violations;
  const found = candidates.find(({ kind, property }) =>
    outcome === "deadlock"
      ? kind === "deadlock"
      : outcome !== "violated" ||
        (kind !== "deadlock" && kind !== "no-progress" && (name === null || name === property)),
  );
  return found?.steps ?? null;
}

/** Returns whether a simulation has reached its normal end without a finding. */
export function foundNothing({ verdict, stopped, unconfirmed }: SearchResult): boolean {
  if (unconfirmed !== undefined) return false;
  if (verdict === "holds" || verdict === "holds-within") return true;
  // A simulation stops at its depth if it has searched all states that a walk could reach.
  return verdict === "stopped" && (stopped?.by === "sample" || stopped?.by === "depth");
}

/** A fair loop or a dead end proves the stall that "no progress" only suspects, and replaces it in the report. */
function showsStall({ kind, isSafety, isInitial }: Violation): boolean {
  return kind === "no-progress" || (kind === "temporal" && isSafety !== true && isInitial !== true);
}

/** Returns whether the result meets the expectation. `warningCount` is the number of warnings in the report. */
export function isMet(expectation: Expectation, result: SearchResult, warningCount = 0): boolean {
  const { outcome, name } = expectation;
  // If a property and an action share a name, the name means the property, not an assertion in the action.
  const isProperty = result.properties.some((property) => property.name === name);
  const failed = ({ kind, property }: Violation): boolean =>
    IS_VERDICT.has(kind) && (name === null || (property === name && !(isProperty && kind === "assertion")));
  const holds = result.verdict === "holds" || result.verdict === "holds-within";
  switch (outcome) {
    case "holds":
      return holds;
    case "holds-without-warnings":
      return holds && warningCount === 0;
    case "deadlock":
      return result.violations.some((violation) => violation.kind === "deadlock");
    case "violated":
      return (
        result.violations.some(failed) ||
        result.properties.some((property) => property.verdict === "violated" && property.name === name)
      );
    case "no-progress":
      return [...result.violations, ...(result.noProgress ?? []).map(({ violation }) => violation)].some(
        (violation) => showsStall(violation) && (name === null || violation.property === name),
      );
    case "unreached":
      return (
        result.verdict === "unreached" &&
        result.properties.some((p) => p.verdict === "unreached" && (name === null || p.name === name))
      );
    case "nothing-found":
      return foundNothing(result) && result.noEvidence === undefined;
    case "stopped":
      return result.verdict === "stopped";
  }
}

const HAS_NO_VERDICT: ReadonlySet<number> = new Set([
  EXIT.actionThrew,
  EXIT.propertyThrew,
  EXIT.temporalThrew,
  EXIT.internal,
]);

/**
 * Returns the exit code under `--expect`: 0 if the expectation is met, 1 for any other verdict. A run without a verdict
 * (a spec error, an interrupt, an unexpected stop at a limit) keeps its usual code.
 */
export function expectedExitCode(
  expectation: Expectation | null,
  result: SearchResult,
  warningCount = 0,
): number {
  const code = exitCodeOf(result);
  const hasFailed = result.failure !== null && result.failure.kind !== "condition";
  if (expectation === null || code === EXIT.interrupted || hasFailed) return code;
  if (HAS_NO_VERDICT.has(code)) return code;
  if (isMet(expectation, result, warningCount)) return EXIT.ok;
  return code === EXIT.stopped ? code : EXIT.different;
}
