/**
 * Marks an argument with its *giver*, the module that passes it to an operator of an instance. This matters if the
 * operator uses ENABLED, fairness or `\cdot`. Under these constructs, TLA+ treats a variable in the argument and a
 * variable of the instance as two variables, even if WITH maps one to the other. shared-variables.ts uses the marks to
 * tell them apart.
 */

import { isFixed } from "./level.ts";
import { type Definition, type ModuleIdentity, type Term, termsIn } from "./term.ts";

const owners = new WeakMap<Definition, readonly ModuleIdentity[]>();

/** Whether a definition uses an ENABLED, WF, SF or `\cdot` that is written in an instance other than `giver`. */
export function bindsElsewhere(definition: Definition, giver: ModuleIdentity): boolean {
  const all = owners.getOrInsertComputed(definition, () =>
    termsIn(definition.body).flatMap((one) => (one.kind === "operator" && one.own ? [one.own] : [])),
  );
  return all.some((owner) => owner !== giver);
}

/**
 * Marks an argument with the module that passes it, unless it is already marked. If the argument is a LET name, its
 * definition is marked instead, because a mark on the name would be lost in substitution.
 */
export function marked(argument: Term, givenBy: ModuleIdentity): Term {
  if (argument.givenBy !== undefined || isFixed(argument)) return argument;
  if (argument.kind === "lambda") return { ...argument, body: marked(argument.body, givenBy) };
  if (argument.kind !== "local") return { ...argument, givenBy };
  return argument.local.meaning === null ? argument : marked(argument.local.meaning, givenBy);
}
