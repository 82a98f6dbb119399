/** Facts about the operators of TLA+ that the generation of code needs. */
import type { BuiltInOperator, Term } from "../terms/term.ts";

export const CALLED: Partial<Record<BuiltInOperator, string>> = {
  "=": "equals",
  "#": "!equals",
  "\\in": "isIn",
  "\\notin": "!isIn",
  "\\subseteq": "isSubset",
  "\\cup": "union",
  "\\cap": "intersection",
  "\\": "difference",
  SUBSET: "new PowerSet",
  DOMAIN: "domain",
  functions: "functionsFrom",
};

export const BOOLEAN: ReadonlySet<string> = new Set(
  "and or ~ => <=> = # \\in \\notin \\subseteq \\A \\E".split(" "),
);
export const WRITTEN_OUT: ReadonlySet<string> = new Set([...BOOLEAN, "set", "map", "CHOOSE"]);
/** The sets that may be too large to list at once; see `streamed`. */
export const SPACES: ReadonlySet<string> = new Set(["SUBSET", "functions", "records", "product"]);

/** The binders whose results are not lazy. Each gets a separate function with a cache, if it is cacheable. */
export const SEPARATE: ReadonlySet<string> = new Set(["\\A", "\\E", "map", "function"]);

export function formOf(term: Term): string {
  return term.kind === "operator" ? term.operator : term.kind === "binder" ? term.binder : "";
}
