/** Values in TLA+ notation, on one line. */
import { Atom, FiniteSet, isString, type TlaValue } from "./value.ts";

const ESCAPES: Readonly<Record<string, string>> = { "\n": "n", "\t": "t", "\r": "r", "\f": "f" };
const BRIEF_LENGTH_MAX = 120;

export function textOf(value: TlaValue): string {
  if (typeof value !== "object") return value === true ? "TRUE" : value === false ? "FALSE" : String(value);
  if (value instanceof Atom) return value.isModelValue ? value.text : quoted(value.text);
  if (value instanceof FiniteSet) return `{${value.members.map(textOf).join(", ")}}`;
  const { keys } = value;
  const texts = value.values.map(textOf);
  if (keys === null) return `<<${texts.join(", ")}>>`;
  if (keys.every(isFieldName)) return `[${keys.map((key, at) => `${key.text} |-> ${texts[at]}`).join(", ")}]`;
  return `(${keys.map((key, at) => `${textOf(key)} :> ${texts[at]}`).join(" @@ ")})`;
}

/** Returns the text of a value, shortened for a message. */
export function brief(value: TlaValue): string {
  const text = textOf(value);
  return text.length > BRIEF_LENGTH_MAX ? `${text.slice(0, BRIEF_LENGTH_MAX)}...` : text;
}

export function quoted(text: string): string {
  return `"${text.replace(/["\\\n\t\r\f]/g, (one) => `\\${ESCAPES[one] ?? one}`)}"`;
}

export function isFieldName(key: TlaValue): key is Atom {
  return isString(key) && /^[\d_]*[a-zA-Z]\w*$/.test(key.text);
}
