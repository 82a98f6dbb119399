/** Maps a conclusion to an exit code from docs/commands/CLI.md, with or without `--expect`. */

import { EXIT, UserError } from "../../base/errors.ts";
import { isOfProperty, type Violation, type ViolationKind } from "../../engine/step/trace.ts";
import { type Judgement, judgementOf } from "../../report/conclusion.ts";
import type { ReportedError } from "../../report/formats/json.ts";
import { AddressSpaceError } from "../../search/reserve.ts";
import type { SearchFailure, SearchResult } from "../../search/result.ts";
import { AssumptionError, EvaluationError, ParameterError, RuleError, SpecError } from "../../spec/errors.ts";

const CODE_OF_VIOLATION: Readonly<Record<NonNullable<Judgement["violation"]>, number>> = {
  invariant: EXIT.invariant,
  step: EXIT.step,
  temporal: EXIT.step,
  "no-progress": EXIT.noProgress,
  deadlock: EXIT.deadlock,
  assertion: EXIT.assertion,
  "action-error": EXIT.actionThrew,
  "property-error": EXIT.propertyThrew,
  "temporal-error": EXIT.temporalThrew,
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

/** Returns the exit code of a search, ignoring `--expect`. */
export function exitCodeOf({ isInterrupted, error, violation, isPass, verdict }: Judgement): number {
  if (isInterrupted) return EXIT.interrupted;
  if (error !== null) return CODE_OF_FAILURE[error];
  if (violation !== null) return CODE_OF_VIOLATION[violation];
  if (verdict === "unreached" || verdict === "stopped") return EXIT[verdict];
  return isPass ? EXIT.ok : EXIT.internal;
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
      location: result.failure.location,
      ...(result.failure.suspicion && { suspicion: result.failure.suspicion }),
    };
  const shallowest = result.violations[0];
  if (shallowest?.kind !== "action-error" && shallowest?.kind !== "property-error") return null;
  return {
    code: CODE_OF_VIOLATION[judgementOf(result).violation!],
    message: shallowest.message,
    action: shallowest.kind === "action-error" ? shallowest.property : null,
    location: shallowest.location,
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

/** Returns the trace length of the first violation that matches `expect`, the text of `--expect`; null if none does. */
export function traceLengthOf(
  expect: string,
  violations: readonly (Pick<Violation, "property"> & { readonly kind: string; readonly steps: number })[],
): number | null {
  const { outcome, name } = expectationOf(expect);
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

/** Splits a valid value of `--expect`. */
export function expectationOf(text: string): Expectation {
  const [outcome, ...rest] = text.split(":");
  return {
    outcome: outcome as Expectation["outcome"],
    name: rest.length === 0 ? null : rest.join(":"),
    text,
  };
}

/** Judges only the search. src/check/doubts/conclude.ts adds the doubts. */
export function isMet({ outcome, name }: Expectation, { meets }: Judgement): boolean {
  if (outcome === "holds-without-warnings") return meets.includes("holds");
  return meets.includes(name === null ? outcome : `${outcome}:${name}`);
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
export function expectedExitCode(expectation: Expectation | null, judged: Judgement): number {
  const code = exitCodeOf(judged);
  const hasFailed = judged.error !== null && judged.error !== "condition";
  if (expectation === null || code === EXIT.interrupted || hasFailed) return code;
  if (HAS_NO_VERDICT.has(code)) return code;
  if (isMet(expectation, judged)) return EXIT.ok;
  return code === EXIT.stopped ? code : EXIT.different;
}
