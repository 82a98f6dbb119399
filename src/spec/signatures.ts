/**
 * Reads from a function's syntax tree which arguments it takes. `length` cannot tell: it stops counting at the first
 * default or rest parameter, and it counts a parameter that TypeScript marks as optional.
 */
import { isOptionalParameter } from "./source-facts.ts";
import { askingTree, readsArguments, sourceOfFunction } from "./syntax-tree.ts";

/**
 * How a function takes the argument after the documented ones. `any`: it has a rest parameter or reads `arguments`.
 * `optional`: some function of the spec marks a parameter of that name with `?`. `unknown`: the function has no source text.
 */
export type ExtraParameter = "none" | "required" | "optional" | "default" | "any" | "unknown";

/**
 * Matches an arrow function with at most one parameter, which may be destructured. This spares most callbacks the parser.
 * It cannot err: it is anchored, and admits no character that starts a string, a comment or a default value.
 */
const TAKES_ONE = /^(?:\((?:[\w$]+|\{[\w$\s,:]*\}|\[[\w$\s,]*\])?\)|[\w$]+)\s*=>/;

const signatureOf = askingTree((tree) => {
  if (tree === null) return null;
  const { params } = tree;
  return { params, takesAny: params.at(-1)?.type === "RestElement" || readsArguments(tree) };
});

/** `documented` is the number of arguments that the function is meant to take, at least 1. */
export function extraParameterOf(run: (...given: never[]) => unknown, documented: number): ExtraParameter {
  if (TAKES_ONE.test(sourceOfFunction(run))) return "none";
  const signature = signatureOf(run);
  const extra = signature?.params.at(documented);
  if (run.length > documented)
    return extra?.type === "Identifier" && isOptionalParameter(extra.name) ? "optional" : "required";
  if (signature === null) return "unknown";
  if (extra !== undefined) return extra.type === "RestElement" ? "any" : "default";
  return signature.takesAny ? "any" : "none";
}
