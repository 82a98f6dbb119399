/** Errors in a TLA+ specification. Each message is one line, and `at` is the place of the cause. */
import type { SourceLocation } from "../spec/call-site.ts";
import { SpecError } from "../spec/errors.ts";

/** Why a specification is refused before the search. */
export type RefusalKind = "syntax" | "meaning" | "config" | "unsupported" | "assumption";

/** The specification cannot be checked. The message does not repeat the place. */
export class TlaError extends SpecError {
  override readonly name = "TlaError";
  readonly refusal: RefusalKind;
  readonly at: SourceLocation;
  constructor(refusal: RefusalKind, place: SourceLocation, message: string) {
    super(message);
    this.refusal = refusal;
    this.at = place;
  }
}

/** An ASSUME has the value FALSE. */
export class FalseAssumption extends TlaError {
  constructor(place: SourceLocation, name: string) {
    super("assumption", place, `the assumption ${name && `${name} `}is false`);
  }
}

/** No declaration or definition of a name is visible where the name is used. */
export class UndefinedName extends TlaError {
  readonly missing: string;
  constructor(place: SourceLocation, missing: string, remedy: string) {
    super("meaning", place, `${missing === "-." ? "unary -" : missing} is not defined${remedy}`);
    this.missing = missing;
  }
}

export function wrong(place: SourceLocation, message: string): TlaError {
  return new TlaError("meaning", place, message);
}

export function misconfigured(place: SourceLocation, message: string): TlaError {
  return new TlaError("config", place, message);
}

export function unsupported(place: SourceLocation, construct: string, remedy = ""): TlaError {
  return new TlaError("unsupported", place, `${construct} is not supported${remedy && `; ${remedy}`}`);
}

/** An expression has no value, such as `Head(<<>>)`, or an `Assert` is false. */
export class NoValue extends Error {
  override readonly name = "NoValue";
  /** The innermost expression that failed. It is set before the error leaves a compiled formula. */
  at: SourceLocation | null = null;
}

export class FalseAssertion extends NoValue {}

/** The stack overflowed, so it is unknown whether the expression has a value. */
export class TooDeep extends NoValue {}

export function isStackOverflow(thrown: unknown): boolean {
  return thrown instanceof RangeError && thrown.message.includes("call stack");
}

/** The expression has a value, but dscheck cannot compute it. This is a refusal, not a spec error. */
export class BeyondLimits extends NoValue {}

/**
 * An infinite set would have to be listed. TLC cannot do that either. So once the search has a state, this is an error of
 * evaluation like any other, and gets a trace. Before that, it refuses the spec.
 */
export class InfiniteSet extends BeyondLimits {}

/** Whether an error that was thrown during the search refuses the spec, instead of being a finding. */
export function refusesSearch(error: NoValue): boolean {
  return error instanceof BeyondLimits && !(error instanceof InfiniteSet);
}

export function fail(message: string): never {
  throw new NoValue(message);
}

export function attempt<T>(run: () => T, otherwise: T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof NoValue) return otherwise;
    throw error;
  }
}
