/** Parses TypeScript. The plugin takes long to load, and a check does not need it. */
import { tsPlugin } from "@sveltejs/acorn-typescript";
import { Parser } from "acorn";
import type { Node } from "../../guard/lint/syntax.ts";

const TypeScriptParser = Parser.extend(tsPlugin());

/** Throws a SyntaxError, which names line and column, for what the parser does not know. */
export function parse(source: string): Node {
  // The plugin reads line numbers.
  return TypeScriptParser.parse(source, { sourceType: "module", ecmaVersion: "latest", locations: true });
}
