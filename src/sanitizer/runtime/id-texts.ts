/** Keeps a spec from mixing up the name and the number of an ordered id (lint/id-texts.ts). */
import { raiseDoubt } from "../../spec/doubts.ts";
import { OrderedId } from "../../spec/values/ids.ts";

/** Gets the result of a `sort()` without a comparator. Puts an array of ordered ids in the order of `<`, as List does. */
export function sorted(result: unknown): unknown {
  if (!Array.isArray(result) || result.length < 2) return result;
  const isOneSet = result.every((item) => item instanceof OrderedId && item.set === result[0].set);
  return isOneSet ? result.sort((a: OrderedId, b: OrderedId) => a.number - b.number) : result;
}

/**
 * Checks the `i` of `"lock/" + i`. `names` lists the words that follow the same text in the spec's string literals. It
 * is null if the spec may put any name there, as in a template.
 */
export function joined(operand: unknown, names: readonly string[] | null): unknown {
  if (operand instanceof OrderedId && (names === null || names.includes(operand.name)))
    raiseDoubt(
      "id-text",
      operand.set,
      `The spec joins the id ${operand.name} to a string with +, which gives its number, ${operand.number}, but a template or literal with the same text has a name there; write .name or .number after the id`,
    );
  return operand;
}
