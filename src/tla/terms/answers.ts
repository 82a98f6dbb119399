/** Translates the supported uses of TLCGet, TLCSet and IOEnv, which it recognizes by syntax. Other uses are refused. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { configured } from "../../spec/model/ordered.ts";
import type { Native } from "../library/native.ts";
import { EXIT, GET_REGISTER, GETTERS, SET_REGISTER } from "../run/operators.ts";
import type { AtomTable } from "../values/names.ts";
import { EMPTY_TUPLE, isString, mappingOf } from "../values/value.ts";
import { isOperation, lambda, literal, operation, type Term } from "./term.ts";

/** The environment variables that a specification names. The value is undefined if the variable is not set. */
export type EnvironmentVariables = ReadonlyMap<string, string | undefined>;

const ARITIES = { IOEnv: 0, TLCGet: 1, TLCSet: 2 } as const;

export class TlcQueries {
  /** Where the spec first asks for the search mode. The answer, "bfs", is correct only in a breadth-first search. */
  modeAskedAt: SourceLocation | null = null;
  readonly #names: AtomTable;
  readonly #environment: EnvironmentVariables;
  readonly #replaced: readonly string[];

  /** `replaced` lists the names that the configuration overrides. */
  constructor(names: AtomTable, environment: EnvironmentVariables, replaced: readonly string[]) {
    this.#names = names;
    this.#environment = environment;
    this.#replaced = replaced.map((name) => name.split("!").at(-1)!);
  }

  /** Returns the translation of a supported use. Returns any other term unchanged. */
  to(term: Term): Term {
    return this.#setting(term) ?? this.#ofRun(term) ?? this.#variable(term) ?? term;
  }

  #setting(term: Term): Term | null {
    const { place } = term;
    // Specifications ASSUME that this TLC option is on before they use \cdot.
    if (stringIn(this.#argsOf(term, "TLCGet")?.[0]) === "-Dtlc2.tool.impl.Tool.cdot")
      return literal(this.#names.string("true"), place);
    if (!isOperation(term, "apply") || stringIn(this.#argsOf(term.args[0], "TLCGet")?.[0]) !== "config")
      return null;
    const field = stringIn(term.args[1]);
    // A search answers 1, because it gives the same result, with a shortest trace, for any number of workers.
    if (field === "worker") return literal(configured.workers, place);
    if (field !== "mode") return null;
    this.modeAskedAt ??= place;
    return literal(this.#names.string("bfs"), place);
  }

  #ofRun(term: Term): Term | null {
    const { place } = term;
    const [key, value] = this.#argsOf(term, "TLCSet") ?? this.#argsOf(term, "TLCGet") ?? [];
    if (key === undefined) return null;
    const name = stringIn(key);
    const isRegister = name === null || name.startsWith("s:");
    // Wrap the native term in `IF TRUE`. Otherwise a definition with this term as its body would be mistaken for a
    // library operator, and would be called with its own arguments instead of `args`.
    const call = (native: Native, ...args: Term[]): Term =>
      operation(
        "if",
        [literal(true, place), { kind: "native", native, args, place }, literal(true, place)],
        place,
      );
    if (value === undefined)
      return isRegister ? call(GET_REGISTER, key) : GETTERS.has(name) ? call(GETTERS.get(name)!) : null;
    // These Java properties only affect TLC's output.
    if (name?.startsWith("-Dtlc2.output.")) return literal(true, place);
    if (!isRegister && name !== "exit") return null;
    return call(
      isRegister ? SET_REGISTER : EXIT,
      key,
      lambda(0, () => value, place),
    );
  }

  #variable(term: Term): Term | null {
    if (term.kind !== "operator") return null;
    const [a, b] = term.args as [Term, Term];
    if (term.operator === "apply") {
      const part = this.#partOfEnvironment(a, b);
      return part && { ...term, args: [part, b] };
    }
    if ((term.operator !== "\\in" && term.operator !== "\\notin") || !isOperation(b, "DOMAIN")) return null;
    const part = this.#partOfEnvironment(b.args[0], a);
    return part && { ...term, args: [a, operation("DOMAIN", [part], b.place)] };
  }

  /** Returns IOEnv restricted to the name `key`. Returns null if `whole` is not IOEnv or the name is unknown. */
  #partOfEnvironment(whole: Term, key: Term): Term | null {
    const name = stringIn(key);
    if (this.#argsOf(whole, "IOEnv") === null || name === null || !this.#environment.has(name)) return null;
    const text = this.#environment.get(name);
    const part =
      text === undefined ? EMPTY_TUPLE : mappingOf([this.#names.string(name)], [this.#names.string(text)]);
    return literal(part, whole.place);
  }

  /** Returns the arguments if `term` calls the library operator `name` and the spec does not replace it; else null. */
  #argsOf(term: Term, name: keyof typeof ARITIES): readonly Term[] | null {
    if (term.kind !== "call" || this.#replaced.includes(name)) return null;
    const { body } = term.definition;
    // library/index.ts gives the library operator the text "this use of ...". A user's constant of that name lacks it.
    const isRefused = body.kind === "unsupported" && body.construct === `this use of ${name}`;
    return isRefused ? term.args.slice(term.args.length - ARITIES[name]) : null;
  }
}

function stringIn(term: Term | undefined): string | null {
  return term?.kind === "value" && isString(term.value) ? term.value.text : null;
}
