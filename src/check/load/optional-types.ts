/** Finds the properties that a spec's types declare as optional: `{ slow?: boolean }`. A bundle has no types. */
import { keyName } from "../../guard/lint/parsed-module.ts";
import type { Node } from "../../guard/lint/syntax.ts";

/** `sources`: the texts of the spec's own TypeScript files. */
export async function optionalInTypes(sources: readonly string[]): Promise<string[]> {
  // The parser is slow, and most files need none.
  const candidates = sources.filter((text) => text.includes("?:"));
  if (candidates.length === 0) return [];
  const { parse } = await import("./typescript-syntax.ts");
  const names: string[] = [];
  const visit = (node: unknown): void => {
    if (typeof node !== "object" || node === null) return;
    const { optional, key, computed } = node as { optional?: boolean; key?: Node; computed?: boolean };
    const name = optional === true && key !== undefined ? keyName(key, computed === true) : null;
    if (name !== null) names.push(name);
    for (const field in node) if (field !== "loc") visit(node[field as keyof typeof node]);
  };
  for (const text of candidates)
    try {
      visit(parse(text));
    } catch (error) {
      // esbuild knows syntax that this parser does not. The spec is then refused if it reads a name that it lacks.
      if (!(error instanceof SyntaxError)) throw error;
    }
  return names;
}
