/** Recognizes an action that is a disjunction of actions of Next, as most fair actions are. */
import type { TlaModel } from "../model/tla-model.ts";
import { unfold } from "../terms/substitute.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { textOf } from "../values/text.ts";
import type { Value } from "../values/value.ts";
import { casesOf, withValues } from "./closed.ts";
import type { Shortcut } from "./formula.ts";
import { TermNumbers } from "./term-numbers.ts";

export class Subactions {
  readonly #tla: TlaModel;
  readonly #numbers = new TermNumbers();
  /** Maps the term of each action instance, by its id in `#numbers`, to the instance's key, such as `Send(n1)`. */
  readonly #steps = new Map<number, string>();

  constructor(tla: TlaModel) {
    this.#tla = tla;
    for (const { name, parameters, rows, term } of tla.actions)
      for (const row of rows) {
        const values = parameters.map(({ local }, at) => [local, row[at]] as const);
        this.#steps.set(this.#numbers.of(withValues(term, values)), keyOf(name, row));
      }
  }

  /** Returns a test for the instances of Next whose disjunction is `action`. Null if there are no such instances. */
  instancesOf(action: Term): Shortcut["isOfAction"] | null {
    const keys = new Set<string>();
    if (!this.#collect(action, keys)) return null;
    const tla = this.#tla;
    return ({ action: { name }, bound }) => {
      const { parameters } = tla.actions.find((one) => one.name === name)!;
      return keys.has(
        keyOf(
          name,
          parameters.map((parameter) => tla.fromStored(bound[parameter.name])),
        ),
      );
    };
  }

  #collect(term: Term, keys: Set<string>): boolean {
    const key = this.#steps.get(this.#numbers.of(term));
    if (key === undefined) return this.#disjunctsOf(term)?.every((one) => this.#collect(one, keys)) ?? false;
    keys.add(key);
    return true;
  }

  #disjunctsOf(term: Term): readonly Term[] | null {
    const inner = unfold(term);
    if (inner !== null) return [inner];
    if (term.kind === "binder" && term.binder === "\\E")
      return casesOf(term, this.#tla.program)?.map((one) => one.term) ?? null;
    return isOperation(term, "or") || (isOperation(term, "and") && term.args.length === 1) ? term.args : null;
  }
}

function keyOf(action: string, values: readonly Value[]): string {
  return `${action}(${values.map((value) => textOf(value)).join()})`;
}
