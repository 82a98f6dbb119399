/**
 * Evaluates the expressions that a user types in the repl. A TypeScript expression can use the model's names
 * (names.ts), which are evaluated in the given state. It can also use names that the user has bound by an assignment,
 * such as `old = server[n1]`. The front end evaluates a TLA+ expression.
 */

import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { describeThrown } from "../../check/errors/describe-thrown.ts";
import { withoutTypes } from "../../check/load/compile.ts";
import { same } from "../../engine/identity/same.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf, SpecError } from "../../spec/errors.ts";
import type { FrontEnd } from "../../spec/model/front-end.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import type { QueryContext, StateQuery } from "../../viewer/explore/session.ts";
import { wrongLine } from "./commands.ts";
import type { NameEvaluator } from "./names.ts";

export interface Expressions {
  /** Returns all names that an expression can use, other than JavaScript's globals. */
  names(): string[];
  /** Compiles an expression into a function. Syntax errors and errors during evaluation are thrown as UserErrors. */
  compile(text: string): Promise<StateQuery<unknown>>;
}

export function typeScriptExpressions(meanings: ReadonlyMap<string, NameEvaluator>): Expressions {
  const bindings = new Map<string, unknown>();
  const scope = new Proxy(Object.create(null) as object, {
    // Report every name as present, so that an assignment to a new name calls `set` below.
    has: (_, name) => typeof name === "string" && name !== SCOPE,
    get: (_, name) => (typeof name === "string" ? lookUp(name) : undefined),
    set: (_, name, value) => bind(String(name), value),
  });
  let current: QueryContext | null = null;
  const names = (): string[] => [...meanings.keys(), ...bindings.keys()];
  return { names, compile };

  async function compile(text: string): Promise<StateQuery<unknown>> {
    const code = await codeOf(text);
    // Use strict mode, so that writing to a frozen value throws. Strict mode forbids `with`, so `with` goes outside.
    const evaluate = functionOf(`with (${SCOPE}) return (() => { "use strict"; return ${code}; })();`, text);
    return (asked) => {
      const before = current;
      current = asked;
      try {
        return evaluate(scope);
      } catch (error) {
        throw wrongLine(inWords(error));
      } finally {
        current = before;
      }
    };
  }

  /**
   * Strips the types from an expression. The text is put in parentheses, so `{ a: 1 }` is an object and not a block,
   * and a statement is a syntax error. A leading `const`, `let` or `var` is dropped: `x = 1` already creates a binding.
   */
  async function codeOf(text: string): Promise<string> {
    const expression = text.replace(/^(?:const|let|var)\s+/, "").replace(/;\s*$/, "");
    try {
      // Compile it as an assignment, because esbuild drops a statement that is only a constant.
      const code = await withoutTypes(`${SCOPE} = (${expression}\n)`);
      return code.slice(`${SCOPE} = `.length).replace(/;\s*$/, "");
    } catch {
      // Compile the original text again, so that the error message does not refer to the added parentheses.
      const wrong = await withoutTypes(text).then(
        () => "this is not an expression",
        (error: Error) => error.message,
      );
      throw wrongLine(`${text}: ${wrong}`);
    }
  }

  function lookUp(name: string): unknown {
    const meaning = meanings.get(name);
    if (meaning !== undefined) return meaning(current!);
    if (bindings.has(name)) return bindings.get(name);
    if (name === "same") return same;
    if (name in globalThis) return (globalThis as Record<string, unknown>)[name];
    const hint = didYouMean(name, names(), '; type "state" to list the variables');
    throw new Error(`${name} is not defined${hint}`);
  }

  function bind(name: string, value: unknown): true {
    if (meanings.has(name))
      throw new Error(
        `cannot assign to ${name}, because the spec defines this name; to store a value, use another name; to change the state, take a step`,
      );
    bindings.set(name, value);
    return true;
  }
}

function functionOf(code: string, text: string): (scope: object) => unknown {
  try {
    return new Function(SCOPE, code) as (scope: object) => unknown;
  } catch (error) {
    throw wrongLine(`${text}: ${messageOf(error)}`);
  }
}

/** Returns the text of an error, without the class name if dscheck wrote the message. */
function inWords(error: unknown): string {
  const isOwn = error instanceof SpecError || (error instanceof Error && error.name === "Error");
  return isOwn && error.message !== "" ? error.message : describeThrown(error);
}

/** The name of the parameter that holds the scope proxy. */
const SCOPE = "$scope";

/** Converts JavaScript collections to Immutable.js collections, which can be printed. */
export function printable(value: unknown): unknown {
  // A list of scalarset members has no meaningful order, so print it as a set.
  if (value instanceof Unordered) return value.toSet();
  if (value instanceof Map) return ImmutableMap(value);
  if (value instanceof Set) return ImmutableSet(value);
  if (Array.isArray(value)) return List(value.map(printable));
  return value;
}

export function tlaExpressions(
  frontEnd: FrontEnd,
  { declared, parameters }: Pick<RunInfo, "declared" | "parameters">,
): Expressions {
  return {
    names: () => [
      ...[...declared.variables, ...declared.properties].map(({ name }) => name),
      ...Object.keys(parameters),
    ],
    compile: async (text) => {
      const evaluate = asUser(() => frontEnd.expression(text));
      return ({ state }) => asUser(() => evaluate(state));
    },
  };
}

function asUser<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw wrongLine(messageOf(error));
  }
}
