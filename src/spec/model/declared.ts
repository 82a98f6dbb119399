/** Validates the arguments of declarations. A spec is loaded without type checking, and unknown options are errors. */
import { didYouMean } from "../did-you-mean.ts";
import { SpecError } from "../errors.ts";
import { IdSet } from "../values/ids.ts";
import { show } from "../values/show.ts";

/** The declaration `m.method(name, ..., run, options)`. */
interface Declaration {
  readonly method: string;
  readonly name: unknown;
  readonly run: unknown;
  readonly options?: object | undefined;
  readonly known?: readonly string[];
}

export function checkDeclaration({ method, name, run, options, known = [] }: Declaration): void {
  if (typeof name !== "string" || name === "")
    throw new SpecError(`the first argument of m.${method}() must be a name: m.${method}("Name", ...)`);
  if (typeof run !== "function") throw new SpecError(`${name}: m.${method}() requires a function`);
  checkOptions(`${name}: m.${method}()`, options, known);
}

/** Throws if `options` has a key that is not in `known`. The message starts with `where`. */
export function checkOptions(where: string, options: object | undefined, known: readonly string[]): void {
  if (options === undefined) return;
  if (typeof options !== "object" || options === null)
    throw new SpecError(`${where}: the options must be an object, got ${show(options)}`);
  for (const option of Object.keys(options))
    if (!known.includes(option))
      throw new SpecError(`${where} has no option ${option}${didYouMean(option, known)}`);
}

export function checkIds(name: unknown, ids: unknown): void {
  checkName(name);
  if (!(ids instanceof IdSet))
    throw new SpecError(`${name} requires an id set; create one with m.scalarset() or m.orderedIds()`);
}

export function checkName(name: unknown): void {
  if (typeof name !== "string" || name === "")
    throw new SpecError('the first argument of a declaration must be a name, as in m.cell("leader", null)');
}
