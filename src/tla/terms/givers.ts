/**
 * Marks the arguments that a module gives to an operator of an instance which has ENABLED, fairness or `\cdot`. TLA+ renames the
 * instance's variables there before the arguments are put in, so the marks separate two uses of one variable; see shared-variables.ts.
 */
import { isFixed } from "./level.ts";
import { type Definition, type Giver, type Term, termsIn } from "./term.ts";

const owners = new WeakMap<Definition, ReadonlySet<Giver>>();

/** Whether a definition uses an ENABLED, WF, SF or `\cdot` that stands in the text of another instance. */
export function bindsElsewhere(definition: Definition, giver: Giver): boolean {
  if (!owners.has(definition)) {
    const all = termsIn(definition.body).flatMap((one) =>
      one.kind === "operator" && one.own ? [one.own] : [],
    );
    owners.set(definition, new Set(all));
  }
  return [...owners.get(definition)!].some((owner) => owner !== giver);
}

/** Returns an argument with its giver, unless it has one. Substitution replaces names, so the mark goes to their meanings. */
export function marked(argument: Term, givenBy: Giver): Term {
  if (argument.givenBy !== undefined || isFixed(argument)) return argument;
  if (argument.kind === "lambda") return { ...argument, body: marked(argument.body, givenBy) };
  if (argument.kind !== "local") return { ...argument, givenBy };
  return argument.local.meaning === null ? argument : marked(argument.local.meaning, givenBy);
}
