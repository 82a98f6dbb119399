/**
 * Finds the properties and parameters that a spec's types declare as optional, as in `{ slow?: boolean }`. It scans the source
 * files, because a bundle has no types. Tokens suffice for this, and cost less than parsing TypeScript.
 */
import { tokensOf } from "../../sanitizer/lint/syntax.ts";

const OPENING: ReadonlySet<string> = new Set(["{", "${", "(", "["]);
const CLOSING: ReadonlySet<string> = new Set(["}", ")", "]"]);

interface OptionalInTypes {
  readonly optionalNames: string[];
  readonly optionalParameters: string[];
}

export function optionalInTypes(sources: readonly string[]): OptionalInTypes {
  const found: OptionalInTypes = { optionalNames: [], optionalParameters: [] };
  // The condition only saves time: nothing but white space or a comment can stand between the two tokens.
  for (const source of sources) if (/\?\s*[:/]/.test(source)) addOptional(source, found);
  return found;
}

function addOptional(source: string, found: OptionalInTypes): void {
  const tokens = tokensOf(source);
  const open: string[] = [];
  tokens.forEach(({ label, value }, at) => {
    if (OPENING.has(label)) open.push(label);
    else if (CLOSING.has(label)) open.pop();
    else if (tokens[at + 1]?.label === "?" && tokens[at + 2]?.label === ":") {
      if (open.at(-1) === "{") found.optionalNames.push(String(value));
      if (open.at(-1) === "(") found.optionalParameters.push(String(value));
    }
  });
}
