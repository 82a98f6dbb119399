/** Carries an objection out of the engine. Like any error of a spec, it is reported when the current level ends. */
import { RuleError } from "../../spec/errors.ts";
import type { AboutSets, Objection, ObjectionReason } from "./objection.ts";

export class ObjectionError extends RuleError {
  readonly objection: Objection;

  constructor(objection: Objection) {
    const { property, location } = objection as Partial<AboutSets>;
    super(objection.because, property, location);
    this.objection = objection;
  }
}

/** Returns the error for an objection of `--reduce` whose attempt has met `cause`, which is certainly the spec's error. */
export function withSpecError(objection: Objection, cause: Error): ObjectionError {
  return new ObjectionError({
    ...(objection as Objection & AboutSets),
    specError: cause.message.split("\n", 1)[0],
  });
}

/** Returns the objection that an error carries, if it has one of these reasons; else null. */
export function objectionIn(error: unknown, reasons: readonly ObjectionReason[]): Objection | null {
  return error instanceof ObjectionError && reasons.includes(error.objection.reason) ? error.objection : null;
}
