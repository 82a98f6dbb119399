/**
 * Converts states and steps for reports: the spec's own variables and arguments, in the ITF encoding. A model value is
 * shown as its name, and a string as its text. If a string's text is also the name of a model value, the string is
 * shown in quotes instead, inside ITF's tag `#unserializable`.
 */

import type { ItfValue } from "../spec/model/formulas.ts";
import type { FrontEnd } from "../spec/model/front-end.ts";
import type { ItfVariables } from "../spec/model/ordered.ts";
import { carriersOf } from "./guess/carriers.ts";
import { networksOf } from "./guess/networks.ts";
import { guessedNodes, nameOfNode } from "./guess/nodes.ts";
import { profileOf } from "./model/sampling-profile.ts";
import type { TlaModel } from "./model/tla-model.ts";
import { declareCalls } from "./notation-calls.ts";
import type { Program } from "./program.ts";
import { areSame, same } from "./values/order.ts";
import { isFieldName, textOf } from "./values/text.ts";
import { Atom, FiniteSet, isModelValue, keysOf, Mapping, type TlaValue } from "./values/value.ts";

type Printing = Pick<
  FrontEnd,
  "modelValues" | "hasSeveralNetworks" | "variables" | "idSets" | "stateOf" | "partOf" | "expression"
>;

/** Makes the model print its actions and properties in TLA+ notation. Returns the functions that print states. */
export function declareNotation(tla: TlaModel): Printing {
  const { program } = tla;
  const modelValues = program.names.modelValues;
  const shown = (value: TlaValue): ItfValue => shownValue(value, modelValues);
  declareCalls(tla, shown);
  return {
    modelValues,
    hasSeveralNetworks: () => carriersOf(program).length > 1 && networksOf(program).length > 1,
    ...nodesOf(program),
    stateOf: (partAt) => shownState(program, tla.join(partAt), modelValues),
    partOf: (partAt, slot) => {
      const path = tla.pathAt(slot);
      if (path === null) return null;
      let [what, value] = [path.variable.name, tla.join(partAt)[path.variable.index]];
      for (const key of path.keys) {
        const inner =
          value instanceof Mapping
            ? value.values[keysOf(value).findIndex((one) => same(one, key))]
            : undefined;
        if (inner === undefined) break;
        [what, value] = [what + (isFieldName(key) ? `.${key.text}` : `[${textOf(key)}]`), inner];
      }
      return { what, value: shown(value) };
    },
    expression: (text) => {
      const valueIn = tla.stateFunction(program.expression({ file: "the expression", text }));
      return (state) => shown(valueIn(state));
    },
  };
}

/**
 * Guesses the nodes, for the lanes of diagrams: the set of model values that is the domain of the most variables.
 * Numbers and strings are often other things than nodes, so they count only in a spec with messages.
 */
function nodesOf(program: Program): Pick<Printing, "variables" | "idSets"> {
  const [state = []] = profileOf(program).sample;
  const guessed = guessedNodes(program);
  const arePlain = !guessed.every(isModelValue) && networksOf(program).length > 0;
  const domains = state.map((value) => {
    if (!(value instanceof Mapping)) return null;
    if (arePlain) return areSame(keysOf(value), guessed) ? guessed : null;
    return value.keys?.every(isModelValue) ? value.keys : null;
  });
  const names = domains.map((keys) => keys && textOf(new FiniteSet(keys)));
  const uses = (name: string): number => names.filter((other) => other === name).length;
  const [nodes] = names.filter((name) => name !== null).sort((a, b) => uses(b) - uses(a));
  const keys = nodes === undefined ? [] : domains[names.indexOf(nodes)]!;
  const sets = [...(keys.length === 0 ? [] : [keys]), ...program.orbits].map((members) => {
    const name = textOf(new FiniteSet(members));
    return [
      name,
      { name, ordered: !program.orbits.some((orbit) => orbit === members), members: members.map(nameOfNode) },
    ] as const;
  });
  return {
    variables: program.variables.map(({ name, index }) => ({
      name,
      owners: nodes !== undefined && names[index] === nodes ? [nodes] : [],
    })),
    idSets: [...new Map(sets).values()],
  };
}

export function shownState(
  program: Program,
  values: readonly TlaValue[],
  modelValues: readonly string[] = program.names.modelValues,
): ItfVariables {
  return Object.fromEntries(
    program.variables.map(({ name, index }) => [name, shownValue(values[index], modelValues)]),
  );
}

export function shownValue(value: TlaValue, modelValues: readonly string[]): ItfValue {
  if (typeof value !== "object") return value;
  if (value instanceof Atom)
    return value.isModelValue || !modelValues.includes(value.text)
      ? value.text
      : { "#unserializable": textOf(value) };
  const shown = (inner: TlaValue): ItfValue => shownValue(inner, modelValues);
  if (value instanceof FiniteSet) return { "#set": value.members.map(shown) };
  const { keys } = value;
  const values = value.values.map(shown);
  if (keys === null) return values;
  if (keys.every(isFieldName)) return Object.fromEntries(keys.map(({ text }, at) => [text, values[at]!]));
  return { "#map": keys.map((key, at) => [shown(key), values[at]!]) };
}
