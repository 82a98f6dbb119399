/** Phrases of messages that depend on the language of the spec. */
import { SpecError } from "../errors.ts";
import type { FrontEnd } from "./front-end.ts";

interface WithFrontEnd {
  readonly frontEnd: FrontEnd | null;
}

export const INITIAL_PREDICATE = "the initial predicate";

export function initializerName({ frontEnd }: WithFrontEnd): string {
  return frontEnd === null ? "m.initial" : INITIAL_PREDICATE;
}

export function noInitialState({ frontEnd }: WithFrontEnd): SpecError {
  const why =
    frontEnd === null
      ? "the function passed to m.initial() must return at least one state"
      : `no state satisfies ${INITIAL_PREDICATE}`;
  return new SpecError(`the spec has no initial state; ${why}`);
}
