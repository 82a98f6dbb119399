/**
 * Reads from a function's source text which arguments it takes. `length` cannot tell: it stops counting at the first
 * default or rest parameter, and it counts a parameter that TypeScript marks as optional.
 */
import { unwrapped } from "./notes.ts";
import { isOptionalParameter } from "./source-facts.ts";

/**
 * How a function takes the argument after the documented ones. `any`: it has a rest parameter or reads `arguments`.
 * `optional`: some function of the spec marks a parameter of that name with `?`. `unknown`: the function has no source text.
 */
export type ExtraParameter = "none" | "required" | "optional" | "default" | "any" | "unknown";

/** Matches an arrow function with at most one parameter, which may be destructured but has no default value. */
const TAKES_ONE = /^(?:\(\s*(?:[\w$]+|\{[^{}()=]*\}|\[[^[\]()=]*\])?\s*\)|[\w$]+)\s*=>/;

/** Matches strings and comments, so that brackets and commas inside them are skipped. */
const TOKENS = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`(?:\\.|[^`\\])*`|\/\*[\s\S]*?\*\/|\/\/.*|[()[\]{},]/g;

/** `documented` is the number of arguments that the function is meant to take, at least 1. */
export function extraParameterOf(run: (...given: never[]) => unknown, documented: number): ExtraParameter {
  const text = Function.prototype.toString.call(unwrapped(run));
  if (TAKES_ONE.test(text)) return "none";
  const parameters = parametersIn(text);
  const extra = parameters[documented];
  if (run.length > documented)
    return extra !== undefined && isOptionalParameter(extra) ? "optional" : "required";
  if (text.endsWith("{ [native code] }")) return "unknown";
  if (extra !== undefined) return extra.startsWith("...") ? "any" : "default";
  return parameters.at(-1)?.startsWith("...") || /\barguments\b/.test(text) ? "any" : "none";
}

/** Returns the text of each parameter. */
function parametersIn(text: string): string[] {
  const parameters: string[] = [];
  let depth = 0;
  let start = 0;
  for (const { 0: token, index } of text.matchAll(TOKENS)) {
    if ("([{".includes(token)) depth++;
    if (depth === 1 && (token === "," || token === ")")) parameters.push(text.slice(start, index).trim());
    if (depth === 1 && (token === "," || token === "(")) start = index + 1;
    if (")]}".includes(token) && --depth === 0) break;
  }
  return parameters.filter((parameter) => parameter !== "");
}
