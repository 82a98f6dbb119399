/**
 * Errors that a spec's author can cause. Each message is one line: what happened, where, the value, and what to do. The
 * command maps the classes to exit codes.
 */

import { specScope } from "../base/spec-scope.ts";
import type { SourceLocation } from "./call-site.ts";

/** An error in the spec itself, found while the spec is declared or evaluated. */
export class SpecError extends Error {
  override readonly name: string = "SpecError";
}

/** A mistake in the declaration at `place` that only the finished model shows. The stack then has no line of the spec. */
export class DeclarationError extends SpecError {
  readonly place: SourceLocation | null;
  constructor(place: SourceLocation | null, message: string) {
    super(message);
    this.place = place;
  }
}

/** The spec uses a feature that dscheck does not support. This always ends the run without a verdict. */
export class UnsupportedError extends SpecError {
  override readonly name = "UnsupportedError";
  readonly at: SourceLocation | null;
  constructor(message: string, at: SourceLocation | null) {
    super(message);
    this.at = at;
  }
}

/** A parameter value is unknown, of the wrong type or out of range. */
export class ParameterError extends SpecError {
  override readonly name = "ParameterError";
}

/** Parameters are each in range, but together break an assumption of the spec. */
export class AssumptionError extends SpecError {
  override readonly name = "AssumptionError";
}

/** A function of the spec threw outside any step or state: in an initial state, a history or a final-state test. */
export class EvaluationError extends SpecError {
  override readonly name = "EvaluationError";
  readonly part: "action" | "property";
  /** The original error, whose stack has the line in the spec; null if there is none. */
  readonly thrown: Error | null;
  constructor(part: "action" | "property", message: string, thrown: Error | null = null) {
    super(message);
    this.part = part;
    this.thrown = thrown;
  }

  /** Whether an action failed by a false `assert`. */
  get isAssertion(): boolean {
    return this.part === "action" && this.thrown instanceof AssertionFailure;
  }
}

/** Rewrites an error message to hide the calls that sanitizer/lint has inserted into the spec. */
export function withoutHooks(message: string): string {
  return message
    .replace(/\b__(?:(?:created|changed|linked|dscheck\.\w+)\(\.\.\.\)|held\d+)/g, "(intermediate value)")
    .replace(
      "Class constructor Comparing cannot be invoked without 'new'",
      `JavaScript's Set and Map require 'new'; to store a Set or Map in a state, import it from "immutable"`,
    );
}

export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

export class AssertionFailure extends SpecError {
  override readonly name = "AssertionFailure";
}

/**
 * The spec broke a rule that the engine relies on, such as purity or symmetry. The constructor saves the first such
 * error for `takeSpecError`, so that a `try` in the spec cannot hide it.
 */
export class RuleError extends SpecError {
  override readonly name: string = "RuleError";
  /** The name of the action or property that caused the error; null if unknown. */
  readonly culprit: string | null;
  /** The line that caused the error; null if it is unknown or is the declaration of `culprit`. */
  readonly place: SourceLocation | null;
  constructor(message: string, culprit: string | null = null, place: SourceLocation | null = null) {
    super(message);
    this.culprit = culprit;
    this.place = place;
    specError.value ??= this;
  }

  /** Returns an error that restates this one with more context, and has it as its `cause`. */
  restated(message: string, culprit: string | null, place: SourceLocation | null = null): RuleError {
    const error = new RuleError(message, culprit, place);
    error.cause = this;
    return error;
  }
}

/** A construct of TLA+ that can single out one of several interchangeable values: `CHOOSE`, `SetToSeq`. */
export interface OrderSite {
  readonly construct: string;
  readonly place: SourceLocation;
}

/** The spec treats interchangeable ids differently. `finding`: the message without advice. `sites`: likely causes. */
export class AsymmetryError extends RuleError {
  readonly finding: string;
  readonly sites: readonly OrderSite[];
  constructor(
    finding: string,
    remedy: string,
    culprit: string | null = null,
    sites: readonly OrderSite[] = [],
  ) {
    super(`${finding}${remedy}`, culprit);
    this.finding = finding;
    this.sites = sites;
  }
}

/** A formula may be asymmetric, and dscheck cannot test it. */
export class UntestedSymmetryError extends AsymmetryError {}

/** The test of an `m.ignore` is true for a message that may still matter. */
export class FalseIgnoreError extends RuleError {
  readonly network: string;
  /** The option `reduction` of that `m.ignore`. */
  readonly reduction: string | undefined;
  constructor(message: string, network: string, reduction?: string) {
    super(message);
    this.reduction = reduction;
    this.network = network;
  }
}

export function rangesNotClosed(name: string, culprit: string): AsymmetryError {
  const finding = `${name} is not symmetric: permuting the scalarset ids changes the set of values that one of its parameters can take`;
  return new AsymmetryError(finding, "; let that parameter take every id of the scalarset", culprit);
}

/** Endings for the message "X gave different ...". It is shown when two evaluations of a function disagree. */
export const IMPURITY = {
  action:
    "successors for the same state; actions must not read time, Math.random, module variables, object identity or the order of unordered collections",
  property:
    "results for the same state; a property must not read time, Math.random, module variables or the order of unordered collections, and must compare records and collections with is(), not ===",
} as const;

/** The result of a function depends on more than its input. That is a mistake even if no behaviour has this input. */
export class ImpurityError extends RuleError {}

/** Whether an error is an ImpurityError, or restates one. */
export function isImpurity(error: unknown): boolean {
  return error instanceof ImpurityError || (error instanceof RuleError && isImpurity(error.cause));
}

/** Returns the error for an impure function. `name` is used in the message; `culprit` is its declared name. */
export function impure(name: string, impurity: string, culprit: string | null): RuleError {
  return new ImpurityError(`${name} gave different ${impurity}`, culprit);
}

const specError = specScope.variable<RuleError | null>(null);

/** Returns the first RuleError created since the last call, or null. */
export function takeSpecError(): RuleError | null {
  const taken = specError.value;
  specError.value = null;
  return taken;
}

/** Forgets a RuleError that dscheck itself has provoked and handled. An earlier error stays saved. */
export function withdrawSpecError(error: unknown): void {
  if (specError.value === error) specError.value = null;
}

/** A model value was ordered, used in arithmetic or turned into a string. */
export class ModelValueMisuse extends RuleError {
  override readonly name = "ModelValueMisuse";
  readonly set: string;
  constructor(set: string, use: string) {
    super(
      `uses a model value of ${set} ${use}; members of a scalarset are interchangeable. ` +
        `${use === "as a string" ? "Use the id itself instead of its name" : "Compare ids only with ==="}, or declare ${set} with m.orderedIds()`,
    );
    this.set = set;
  }
}

/** A value cannot be part of a state. */
export class ValueError extends RuleError {
  override readonly name = "ValueError";
}

/** A plain object or an array cannot be part of a state. */
export class PlainValueError extends ValueError {}

/** A ValueError in a field of a larger value. */
export class FieldError extends ValueError {
  /** The fields that lead to the value, such as `vote.term`. */
  readonly path: string;
  override readonly cause: ValueError;
  constructor(path: string, cause: ValueError) {
    super(`at ${path}: ${cause.message}`);
    this.path = path;
    this.cause = cause;
  }
}

/** States a fact that must hold inside an action; a false one ends the run with exit code 14. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) failEvaluation(failure.value ?? new AssertionFailure(message));
}

/** Throws an error that fails the running function of the spec, even if a `try` in the spec catches it. */
export function failEvaluation(error: Error): never {
  failure.value ??= error;
  throw error;
}

const failure = specScope.variable<Error | null>(null);

/** Returns the first error of `failEvaluation` since the last call, or null. */
export function takeFailure(): Error | null {
  const taken = failure.value;
  failure.value = null;
  return taken;
}

/**
 * Calls `run`, and returns its first failed assertion in place of its result, even if `run` caught it. That assertion
 * does not count against the function of the spec that is being evaluated.
 */
export function orFailedAssertion<T>(run: () => T): T | AssertionFailure {
  const outer = takeFailure();
  try {
    const made = run();
    if (failure.value !== null) throw failure.value;
    return made;
  } catch (error) {
    if (error instanceof AssertionFailure) return error;
    throw error;
  } finally {
    failure.value = outer;
  }
}
