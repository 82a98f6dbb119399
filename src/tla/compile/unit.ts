/**
 * One generated JavaScript function. Its source contains only fixed words and numbered names. Data from the
 * specification is passed in as objects and never becomes source text.
 */

import type { Host } from "../library/native.ts";
import { factsOf } from "../terms/level.ts";
import type { Definition, Local, Term, Variable } from "../terms/term.ts";
import { RUNTIME } from "./runtime.ts";

/**
 * How an action is evaluated. The kind "enabled" is for ENABLED, which needs only one solution. Inside an INSTANCE,
 * ENABLED assigns the instance's variables, listed in `own`, and not the terms that WITH substitutes for them.
 */
export interface EvaluationMode {
  readonly kind: "initial" | "next" | "enabled";
  readonly own: readonly Variable[];
  /** Whether a guard passes only once, however many of its branches hold. TLC's count of generated states is then lost. */
  readonly mergesGuards?: true;
}

/** A compiled subterm either lists its solutions in an EvaluationMode, or is written by the named method of ExpressionWriter. */
export type Purpose = EvaluationMode | "truth" | "value" | "result";

export interface Linker {
  readonly host: Host;
  readonly variables: readonly Variable[];
  readonly isSymmetric: boolean;
  /** Whether each expression adds its place to an error. Traced code is slow. */
  readonly isTraced: boolean;
  /** Returns an object with `run(state, ...captured, ...arguments)`. */
  operator(definition: Definition): object;
  /** Returns an object with `run(state, target, continuation, ...captured, ...arguments)`. */
  action(definition: Definition, mode: EvaluationMode): object;
  /** Returns an object with `run(state, ...free)` or, for an EvaluationMode, `run(state, target, continuation, ...free)`. */
  subterm(term: Term, purpose: Purpose): object;
  /** Returns an object with `get()`. */
  constant(term: Term): object;
}

const RUNTIME_NAMES = new RegExp(`\\b(?:${Object.keys(RUNTIME).join("|")})\\b`, "g");

export class CompilationUnit {
  readonly linker: Linker;
  /** The expression for which this is the separate function, if there is one. */
  readonly root: Term | null;
  readonly #objects = new Map<unknown, string>();
  readonly #locals = new Map<Local, string>();
  #count = 0;

  constructor(linker: Linker, root: Term | null = null) {
    this.root = root;
    this.linker = linker;
  }

  /** Returns code that refers to an arbitrary JavaScript value. */
  refer(object: unknown): string {
    if (typeof object === "number" || typeof object === "boolean" || object === null) return `(${object})`;
    return this.#objects.getOrInsertComputed(object, () => this.fresh());
  }

  name(local: Local): string {
    return this.#locals.getOrInsertComputed(local, () => this.fresh());
  }

  names(locals: readonly Local[]): string {
    return locals.map((local) => this.name(local)).join();
  }

  /** Returns a call of a separate function for `term`, which is compiled when it is first called. */
  deferred(term: Term, purpose: Purpose, first = "s"): string {
    const code = this.refer(this.linker.subterm(term, purpose));
    return `${code}.run(${first},${this.names([...factsOf(term).free])})`;
  }

  fresh(): string {
    return `$${this.#count++}`;
  }

  finish<Run>(parameters: string, statements: string): Run {
    const text = `"use strict";const{${[...new Set(statements.match(RUNTIME_NAMES))]}}=runtime,[${[...this.#objects.values()]}]=objects;
return(function(${parameters}){${statements}})`;
    return new Function("runtime", "objects", text)(RUNTIME, [...this.#objects.keys()]) as Run;
  }
}
