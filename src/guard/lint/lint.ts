/** Parses a bundle once, and applies every rule to it. The thread that bundles does this; workers get the result. */
import type { Edited, Position } from "./edits.ts";
import { ignoredChanges } from "./ignored-changes.ts";
import { ParsedModule, type SourceFile } from "./parsed-module.ts";
import { applyRules, type Rule } from "./rule.ts";

/** If two rules wrap the same node, the earlier one is outside. */
const RULES: readonly Rule[] = [ignoredChanges];

export type Linted = Edited | { readonly mistake: string; readonly position: Position };

/** `text`: a module as esbuild prints it. `moreRules` come before the usual ones. */
export function lint(text: string, files: readonly SourceFile[], moreRules: readonly Rule[] = []): Linted {
  let module: ParsedModule;
  try {
    module = new ParsedModule(text, files);
  } catch (error) {
    if (!(error instanceof SyntaxError && "loc" in error)) throw error;
    const { line, column } = error.loc as Position;
    return {
      mistake: error.message.replace(` (${line}:${column})`, ""),
      position: { line, column: column + 1 },
    };
  }
  applyRules(module, [...moreRules, ...RULES]);
  const [first] = module.mistakes.toSorted((a, b) => a.at - b.at);
  if (first !== undefined) return { mistake: first.message, position: module.edits.positionOf(first.at) };
  return module.edits.apply();
}
