/** Errors that a spec causes outside of the functions that dscheck calls. */
import { describeThrown, EXIT, InternalError, UserError } from "../errors.ts";
import { placeInSpec } from "./bundle.ts";

/** Converts an error thrown by a spec's timer or promise into a UserError. Returns other errors unchanged. */
export function strayError(thrown: unknown): unknown {
  if (thrown instanceof UserError || thrown instanceof InternalError) return thrown;
  const place = placeInSpec(thrown);
  if (place === null) return thrown;
  return new UserError(
    EXIT.spec,
    `${place}: threw outside the functions that dscheck calls: ${describeThrown(thrown)}`,
  );
}

export function neverLoaded(file: string): UserError {
  return new UserError(
    EXIT.spec,
    `${file}: never finishes loading; it awaits something that does not happen`,
  );
}
