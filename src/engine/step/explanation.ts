/** Calls the option `explain` of a violated invariant. */

import { messageOf } from "../../spec/errors.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { look } from "../evaluation/evaluate-spec.ts";
import type { PartAt } from "../evaluation/observe.ts";
import type { Violation } from "./trace.ts";

/** A mistake in `explain` must not hide the violation, so its error becomes the explanation. */
export function explanationIn(
  { name, explanation }: PropertyDefinition,
  bound: Record<string, unknown>,
  state: PartAt,
): Pick<Violation, "explanation"> {
  if (explanation === undefined) return {};
  try {
    const text: unknown = look(state, (s) => explanation(s, bound));
    if (typeof text === "string") return text === "" ? {} : { explanation: text };
    return { explanation: `The option explain of ${name} must return a string, got ${typeof text}` };
  } catch (error) {
    const message = messageOf(error);
    return { explanation: `The option explain of ${name} threw an error: ${message}` };
  }
}
