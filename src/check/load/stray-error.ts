/** Errors that a spec causes outside of the functions that dscheck calls. */
import { EXIT, InternalError, UserError } from "../../base/errors.ts";
import { describeThrown } from "../errors/describe-thrown.ts";
import { placeInSpec } from "./bundle.ts";

/** Converts an error thrown by a spec's timer or promise into a UserError. Returns other errors unchanged. */
export function strayError(thrown: unknown): unknown {
  if (thrown instanceof UserError || thrown instanceof InternalError) return thrown;
  const place = placeInSpec(thrown);
  if (place === null) return thrown;
  return new UserError(
    EXIT.spec,
    `${place}: the spec threw an error outside the functions that dscheck calls, for example in a timer or a promise: ${describeThrown(thrown)}`,
  );
}

export function neverLoaded(file: string): UserError {
  return new UserError(
    EXIT.spec,
    `${file}: the file never finishes loading, because a top-level await waits for a promise that never settles`,
  );
}
