/**
 * Prints a step as a call of the operator that names its action: `Send(n1, 7)`. Names that `\E` binds inside that
 * operator are appended: `Send(n1, 7, to = n2)`. An argument that is not constant is printed as source text. If a call
 * has such an argument, the names that `\E` binds outside the operator are appended too.
 */

import type { SourceLocation } from "../spec/call-site.ts";
import type { ActionDefinition } from "../spec/model/definitions.ts";
import type { ItfValue } from "../spec/model/formulas.ts";
import { NO_STATE } from "./compile/frame.ts";
import { attempt } from "./errors.ts";
import type { TlaAction } from "./model/split.ts";
import type { TlaModel } from "./model/tla-model.ts";
import { factsOf, LEVEL, levelOf } from "./terms/level.ts";
import { childrenOf, localsOf, type Term } from "./terms/term.ts";
import { textOf } from "./values/text.ts";
import type { TlaValue } from "./values/value.ts";

export function declareCalls(tla: TlaModel, shown: (value: TlaValue) => ItfValue): void {
  const { actions, properties } = tla.model;
  for (const [at, declared] of actions.entries()) {
    const action = tla.actions.find(({ name }) => name === declared.name)!;

    // All disjuncts of a definition are shown under the definition's name, so give each its own source location.
    const isDisjunct = action.path
      .slice(namerOf(action) + 1)
      .some((one) => one.kind === "operator" && one.operator === "or");
    actions[at] = {
      ...declared,
      call: callOf(tla, action, shown),
      forChoice: () => tla.forChoice(action),
      location: isDisjunct ? startOf(action.term) : declared.location,
    };
  }
  // Hide a property's parameters from reports. They only select a piece of the property, which is divided for speed.
  for (const [at, property] of properties.entries())
    properties[at] = { ...property, call: () => ({ name: property.name, text: "", arguments: {} }) };
}

/** Returns the index in an action's path of the call that names the action, or -1. */
function namerOf({ path, definitionName }: TlaAction): number {
  return path.findLastIndex((one) => one.kind === "call" && one.definition.name === definitionName);
}

function callOf(
  tla: TlaModel,
  action: TlaAction,
  shown: (value: TlaValue) => ItfValue,
): NonNullable<ActionDefinition["call"]> {
  const { path, parameters, locals, definitionName } = action;
  const at = namerOf(action);
  const call = path[at];
  const args =
    call?.kind === "call"
      ? call.args.map((term, n) => ({ name: call.definition.parameters[n].name, term }))
      : [];
  const written = call?.kind === "call" ? call.written : undefined;
  const inner = path.slice(at + 1).flatMap(localsOf);
  const compiled: ((state: typeof NO_STATE, row: readonly TlaValue[]) => TlaValue)[] = [];
  return (bound) => {
    const row = parameters.map((name) => tla.fromStored(bound[name]));
    const given = args.map(({ name, term }, n) => {
      if (term.kind === "lambda" || levelOf(term) > LEVEL.constant || factsOf(term).draws)
        return { name, value: null };
      compiled[n] ??= tla.program.compiler.value(term, locals);
      return { name, value: attempt(() => compiled[n](NO_STATE, row), null) };
    });
    const isOpen = given.some(({ value }) => value === null);
    const chosen = locals.flatMap((local, n) =>
      inner.includes(local) ||
      (isOpen && !given.some(({ name, value }) => value !== null && name === local.name))
        ? [{ name: local.name, value: row[n] }]
        : [],
    );
    const texts = [
      ...given.map(({ value }, n) => (value === null ? (written?.[n] ?? "_") : textOf(value))),
      ...chosen.map(({ name, value }) => `${name} = ${textOf(value)}`),
    ];
    return {
      name: definitionName,
      text: texts.length === 0 ? "" : `(${texts.join(", ")})`,
      arguments: Object.fromEntries(
        [...given, ...chosen].flatMap(({ name, value }) => (value === null ? [] : [[name, shown(value)]])),
      ),
    };
  };
}

/** Returns where a term begins. For an infix operation, `place` is the operator and not the start. */
export function startOf(term: Term): SourceLocation {
  const [first] = childrenOf(term);
  const { file, line, column } = term.place;
  const inner = first && startOf(first);
  return inner?.file === file && inner.line === line && inner.column < column
    ? inner
    : { file, line, column };
}
