/**
 * Finds the properties and parameters that a spec's types declare as optional, as in `{ slow?: boolean }`. It scans the source
 * files, because a bundle has no types. Tokens suffice for this, and cost less than parsing TypeScript.
 */
import { tokensOf } from "../../guard/lint/syntax.ts";

export function optionalInTypes(sources: readonly string[]): string[] {
  return sources.flatMap((source) => optionalIn(source, "{"));
}

export function optionalParametersIn(sources: readonly string[]): string[] {
  return sources.flatMap((source) => optionalIn(source, "("));
}

/** Returns the optional names that stand directly inside this kind of bracket. */
function optionalIn(source: string, bracket: "{" | "("): string[] {
  // This only saves time: nothing but white space or a comment can stand between the two tokens.
  if (!/\?\s*[:/]/.test(source)) return [];
  const tokens = tokensOf(source);
  const names: string[] = [];
  const open: string[] = [];
  for (const [at, { label, value }] of tokens.entries()) {
    if (["{", "${", "(", "["].includes(label)) open.push(label);
    else if (["}", ")", "]"].includes(label)) open.pop();
    else if (tokens[at + 1]?.label === "?" && tokens[at + 2]?.label === ":" && open.at(-1) === bracket)
      names.push(String(value));
  }
  return names;
}
