/** Recognizes an action that is a disjunction of actions of Next, as most fair actions are. */
import type { TlaModel } from "../model/tla-model.ts";
import { unfold } from "../terms/substitute.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { textOf } from "../values/text.ts";
import type { TlaValue } from "../values/value.ts";
import { casesOf, withValues } from "./closed.ts";
import type { Shortcut } from "./formula.ts";
import { TermNumbers } from "./term-numbers.ts";

/** Returns a test for the instances of Next whose disjunction is `action`. Null if there are no such instances. */
export type InstancesOf = (action: Term) => Shortcut["isOfAction"] | null;

export function subactionsOf(tla: TlaModel): InstancesOf {
  const numbers = new TermNumbers();
  /** Maps the term of each action instance, by its id in `numbers`, to the instance's key, such as `Send(n1)`. */
  const steps = new Map<number, string>();
  for (const { name, locals, rows, term } of tla.actions)
    for (const row of rows) {
      const values = locals.map((local, at) => [local, row[at]] as const);
      steps.set(numbers.of(withValues(term, values)), keyOf(name, row));
    }
  const collect = (term: Term, keys: Set<string>): boolean => {
    const key = steps.get(numbers.of(term));
    if (key === undefined) return disjunctsOf(term, tla)?.every((one) => collect(one, keys)) ?? false;
    keys.add(key);
    return true;
  };
  return (action) => {
    const keys = new Set<string>();
    if (!collect(action, keys)) return null;
    return ({ action: { name }, bound }) => {
      const { parameters } = tla.actions.find((one) => one.name === name)!;
      const row = parameters.map((parameter) => tla.fromStored(bound[parameter]));
      return keys.has(keyOf(name, row));
    };
  };
}

function disjunctsOf(term: Term, { program }: TlaModel): readonly Term[] | null {
  const inner = unfold(term);
  if (inner !== null) return [inner];
  if (term.kind === "binder" && term.binder === "\\E")
    return casesOf(term, program)?.map((one) => one.term) ?? null;
  return isOperation(term, "or") || (isOperation(term, "and") && term.args.length === 1) ? term.args : null;
}

function keyOf(action: string, values: readonly TlaValue[]): string {
  return `${action}(${values.map((value) => textOf(value)).join()})`;
}
