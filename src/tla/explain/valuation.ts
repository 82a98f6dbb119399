/** Evaluates subformulas in one state or step of a counterexample. The results affect only the report. */
import type { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import type { Program } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import type { Local, QuantifierBound, Term } from "../terms/term.ts";
import { itemsOf } from "../values/functions.ts";
import { members } from "../values/sets.ts";
import { textOf } from "../values/text.ts";
import type { TlaValue } from "../values/value.ts";

/** A longer value would hide the name that it belongs to. */
const VALUE_LENGTH_MAX = 30;

/** Whether a formula has the same value in a Valuation as it had in the search. */
export function isRepeatable(term: Term): boolean {
  return useOf([term], ["level", "count", "get", "draw"], true) === null;
}

/** A state or step, with values for the names that enclosing quantifiers bind. */
export class Valuation {
  readonly #program: Program;
  readonly #frame: Frame;
  readonly bound: ReadonlyMap<Local, TlaValue>;

  constructor(program: Program, frame: Frame, bound: ReadonlyMap<Local, TlaValue> = new Map()) {
    this.#program = program;
    this.#frame = frame;
    this.bound = bound;
  }

  /** Returns null if the term has no value. */
  value(term: Term): TlaValue | null {
    const compiled = this.#program.compiler.value(term, [...this.bound.keys()]);
    return attempt(() => compiled(this.#frame, [...this.bound.values()]), null);
  }

  /** Returns null if the term has no value, or if the value is too long for a label. */
  shortText(term: Term): string | null {
    const value = term.kind === "lambda" ? null : this.value(term);
    const text = value === null ? null : textOf(value);
    return text !== null && text.length <= VALUE_LENGTH_MAX ? text : null;
  }

  with(locals: readonly Local[], values: readonly TlaValue[]): Valuation {
    const added = locals.map((local, at) => [local, values[at]] as const);
    return new Valuation(this.#program, this.#frame, new Map([...this.bound, ...added]));
  }

  /** Binds a quantifier's names to the first values for which `body` is `wanted`. Returns null if there are none. */
  witness([first, ...others]: readonly QuantifierBound[], body: Term, wanted: boolean): Valuation | null {
    if (first === undefined) return this.value(body) === wanted ? this : null;
    const set = first.set && this.value(first.set);
    for (const member of set === null ? [] : members(set)) {
      const inner = this.with(first.locals, first.isTuple ? itemsOf(member) : [member]);
      const found = inner.witness(others, body, wanted);
      if (found !== null) return found;
    }
    return null;
  }
}
