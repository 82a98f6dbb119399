/** Parses TypeScript. This is a separate module because the parser plugin is slow to load, and checks seldom need it. */
import { tsPlugin } from "@sveltejs/acorn-typescript";
import { Parser } from "acorn";
import type { SyntaxNode } from "../../sanitizer/lint/syntax.ts";

const TypeScriptParser = Parser.extend(tsPlugin());

/** Throws a SyntaxError with line and column if the source cannot be parsed. */
export function parse(source: string): SyntaxNode {
  // The plugin requires `locations`.
  return TypeScriptParser.parse(source, { sourceType: "module", ecmaVersion: "latest", locations: true });
}
