/** Locates the first error in invalid JSON (RFC 8259), because `JSON.parse` does not do so in every engine. */
import { type ParseError, parse, printParseErrorCode } from "jsonc-parser";
import { inLine } from "../base/text/printable.ts";

/** The number of characters shown on each side of the error. */
const CONTEXT = 24;

/** The parser places these errors at the start of their string or number. `VALID_START` leads to the wrong character. */
const IN_TOKEN = /^(?:InvalidCharacter|InvalidEscapeCharacter|InvalidUnicode|UnexpectedEndOf\w+)$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in strings
const VALID_START = /^"(?:[^"\\\u0000-\u001f]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*|^-?\d+(?:\.\d+)?/;

/** Returns a text like `unexpected NaN at column 9: {"time":NaN}`; null if the text is valid JSON. */
export function jsonMistake(text: string): string | null {
  try {
    JSON.parse(text);
    return null;
  } catch (error) {
    const at = firstMistake(text);
    return inLine(at === null ? (error as Error).message : described(text, at));
  }
}

/** Returns the offset of the first error. Returns null if it lies so deep that the parser overflows the stack. */
function firstMistake(text: string): number | null {
  const errors: ParseError[] = [];
  try {
    parse(text, errors, { disallowComments: true });
    const [{ offset }] = errors;
    const first = errors.filter((other) => other.offset === offset);
    const isInToken = first.every(({ error }) => IN_TOKEN.test(printParseErrorCode(error)));
    return offset + (isInToken ? VALID_START.exec(text.slice(offset))![0].length : 0);
  } catch {
    return null;
  }
}

function described(text: string, at: number): string {
  const lines = text.slice(0, at).split("\n");
  const before = lines.at(-1)!;
  const [after] = /^[^\r\n]*/.exec(text.slice(at))!;
  const [found] = /^-?[A-Za-z]{1,20}|^./su.exec(text.slice(at)) ?? ["end"];
  const line = text.includes("\n") ? `line ${lines.length}, ` : "";
  const left = before.length > CONTEXT ? `...${before.slice(-CONTEXT)}` : before;
  const right = after.length > CONTEXT ? `${after.slice(0, CONTEXT)}...` : after;
  const around = `${left}${right}`.trim();
  return `unexpected ${found} at ${line}column ${before.length + 1}${around === "" ? "" : `: ${around}`}`;
}
