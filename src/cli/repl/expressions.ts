/**
 * Evaluates expressions of TypeScript about a state, as a user types them. They see the names of the model (names.ts)
 * with the values that these have in the state, and values that the user has kept with `old = server[n1]`, which are
 * the same in every state.
 */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { describeThrown, EXIT, UserError } from "../../check/errors.ts";
import { withoutTypes } from "../../check/load/compile.ts";
import { same } from "../../engine/identity/same.ts";
import type { Asked, Question } from "../../explore/session.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf, SpecError } from "../../spec/errors.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import type { Meaning } from "./names.ts";

export class Expressions {
  readonly #names: ReadonlyMap<string, Meaning>;
  readonly #kept = new Map<string, unknown>();
  readonly #scope: object;
  #asked: Asked | null = null;

  constructor(names: ReadonlyMap<string, Meaning>) {
    this.#names = names;
    this.#scope = new Proxy(Object.create(null) as object, {
      // Every name is looked up here, so that new names can be assigned.
      has: (_, name) => typeof name === "string" && name !== SCOPE,
      get: (_, name) => (typeof name === "string" ? this.#valueOf(name) : undefined),
      set: (_, name, value) => this.#keep(String(name), value),
    });
  }

  /** Returns all names that expressions can use, besides those of JavaScript. */
  get names(): string[] {
    return [...this.#names.keys(), ...this.#kept.keys()];
  }

  /**
   * Compiles an expression. Throws a UserError if the text is none. Errors of the expression itself are UserErrors,
   * too.
   */
  async compile(text: string): Promise<Question<unknown>> {
    const code = await this.#codeOf(text);
    // The function is strict, so that changing a value fails instead of doing nothing. `with` is not allowed there, so
    // it is around it.
    const run = functionOf(`with (${SCOPE}) return (() => { "use strict"; return ${code}; })();`, text);
    return (asked) => {
      const before = this.#asked;
      this.#asked = asked;
      try {
        return run(this.#scope);
      } catch (error) {
        throw new UserError(EXIT.different, inWords(error));
      } finally {
        this.#asked = before;
      }
    };
  }

  /**
   * Returns the JavaScript of an expression. It is compiled in parentheses, so that braces are an object, and a
   * statement is an error. `const` is dropped, as an assignment keeps the value anyway.
   */
  async #codeOf(text: string): Promise<string> {
    const expression = text.replace(/^(?:const|let|var)\s+/, "").replace(/;\s*$/, "");
    try {
      // It is compiled as an assignment, because esbuild drops a statement that consists of a constant.
      const code = await withoutTypes(`${SCOPE} = (${expression}\n)`);
      return code.slice(`${SCOPE} = `.length).replace(/;\s*$/, "");
    } catch {
      // Compiled again without the parentheses, which the user did not write, the text gives the right error.
      const wrong = await withoutTypes(text).then(
        () => "is no expression",
        (error: Error) => error.message,
      );
      throw new UserError(EXIT.different, `${text}: ${wrong}`);
    }
  }

  #valueOf(name: string): unknown {
    const meaning = this.#names.get(name);
    if (meaning !== undefined) return meaning(this.#asked!);
    if (this.#kept.has(name)) return this.#kept.get(name);
    if (name === "same") return same;
    if (name in globalThis) return (globalThis as Record<string, unknown>)[name];
    const hint = didYouMean(name, this.names);
    throw new Error(
      `there is no ${name} here${hint.startsWith("; did") ? hint : "; state shows the variables"}`,
    );
  }

  #keep(name: string, value: unknown): true {
    if (this.#names.has(name))
      throw new Error(
        `${name} is of the spec, and an expression cannot change it; take a step, or use another name`,
      );
    this.#kept.set(name, value);
    return true;
  }
}

function functionOf(code: string, text: string): (scope: object) => unknown {
  try {
    return new Function(SCOPE, code) as (scope: object) => unknown;
  } catch (error) {
    throw new UserError(EXIT.different, `${text}: ${messageOf(error)}`);
  }
}

/** Returns the text of an error. The name of the error class is left out if the message is one of dscheck. */
function inWords(error: unknown): string {
  const isOwn = error instanceof SpecError || (error instanceof Error && error.name === "Error");
  return isOwn && error.message !== "" ? error.message : describeThrown(error);
}

/** The parameter that has all names. */
const SCOPE = "$scope";

/** Returns a result in a form that can be printed: collections of JavaScript become those of Immutable.js. */
export function printable(value: unknown): unknown {
  // An array of interchangeable ids has no order.
  if (value instanceof Unordered) return value.toSet();
  if (value instanceof Map) return ImmutableMap(value);
  if (value instanceof Set) return ImmutableSet(value);
  if (Array.isArray(value)) return List(value.map(printable));
  return value;
}
