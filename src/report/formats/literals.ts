/** Values and comments as source text, for scenarios and generated tests. */

import { printable } from "../../base/text/printable.ts";
import type { Itf, StepChoice } from "../../engine/step/trace.ts";

/** Returns a one-line comment that begins with `start`. Line breaks in the text become spaces. */
export function comment(start: string, given: string): string {
  return `${start} ${printable(given.replace(/[\r\n\u2028\u2029]+/g, " "))}`;
}

/** Several enabled steps may have the same name. Returns the extra fields that a scenario needs to pick one of them. */
export function choiceFields({ arguments: given, place }: StepChoice): Record<string, Itf> {
  const isMessage = given?.message !== undefined && Object.keys(given).length === 1;
  return {
    ...(given && (isMessage ? given : { arguments: given })),
    ...(place !== null && { choice: place }),
  };
}

/** Formats a value like JSON on one line. `keyText` formats field names, and `stringText` formats strings. */
export function literal(value: Itf, keyText = key, stringText = text): string {
  if (typeof value === "string") return stringText(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const inner = (item: Itf): string => literal(item, keyText, stringText);
  if (Array.isArray(value)) return `[${value.map(inner).join(", ")}]`;
  const entries = Object.entries(value).map(([name, own]) => `${keyText(name)}: ${inner(own as Itf)}`);
  return entries.length === 0 ? "{}" : `{ ${entries.join(", ")} }`;
}

export function key(name: string): string {
  // `__proto__: value` would set the prototype.
  return /^[A-Za-z_$][\w$]*$/.test(name) && name !== "__proto__" ? name : JSON.stringify(name);
}

export function text(given: string): string {
  return JSON.stringify(given);
}
