/** Explains a stack overflow during loading. A long chain `a + b + ...` parses in a loop, but later stages recurse. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { type TlaError, unsupported } from "../errors.ts";
import type { SourceText } from "./lexer.ts";
import { parseModule } from "./parser.ts";

/** A syntax tree up to this depth is harmless. If no tree is deeper, the error blames nested definitions. */
const HARMLESS_MAX = 500;

/** Returns the error for a specification that overflowed the stack while it was loaded. */
export function tooDeep(modules: readonly SourceText[]): TlaError {
  const parsed = modules.map((source) => parseModule(source).module);
  let place = parsed[0].place;
  let deepest = HARMLESS_MAX;
  const left = parsed.map((module): [node: object, depth: number, place: SourceLocation] => [
    module,
    0,
    module.place,
  ]);
  for (const [node, depth, around] of left) {
    const at = "place" in node ? (node.place as SourceLocation) : around;
    if (depth > deepest) [deepest, place] = [depth, at];
    for (const child of Object.values(node))
      if (typeof child === "object" && child !== null) left.push([child, depth + 1, at]);
  }
  return deepest > HARMLESS_MAX
    ? unsupported(
        place,
        "such a long chain of operators",
        "use parentheses to split the chain into groups of about 100 operands",
      )
    : unsupported(
        place,
        "such deep nesting of definitions",
        "shorten the longest chain in which each definition uses the next one",
      );
}
