/** Traces of the ordered search, and ALIAS. */
import type { PrintedCall } from "../../spec/model/front-end.ts";
import type { ItfVariables, OrderedFinding } from "../../spec/model/ordered.ts";
import { NoValue } from "../errors.ts";
import { asMessage } from "../library/to-string.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { shownState, shownValue } from "../notation.ts";
import type { Program } from "../program.ts";
import { refusalOf } from "../terms/supported.ts";
import { entriesOf } from "../values/functions.ts";
import { isString, Mapping, type TlaValue } from "../values/value.ts";
import type { SolvableInstance } from "./moves.ts";
import { frameOf, type SeenState } from "./seen.ts";

function declaredAs({ model }: TlaModel, { action }: SolvableInstance) {
  return model.actions.find(({ name }) => name === action.name)!;
}

export function callOf(tla: TlaModel, move: SolvableInstance): PrintedCall {
  const bound = move.action.parameters.map((name, at) => [name, tla.toStored(move.row[at])]);
  return tla.program.run.during({ isLive: false }, () =>
    declaredAs(tla, move).call!(Object.fromEntries(bound)),
  );
}

export function stepsOf(tla: TlaModel, path: readonly SeenState[]): OrderedFinding["steps"] {
  const aliases = aliasesOf(
    tla.program,
    path.map(({ values }) => values),
  );
  return path.map(({ values, move }, at) => ({
    call: move && callOf(tla, move),
    location: move && declaredAs(tla, move).location,
    state: shownState(tla.program, values),
    ...(aliases[at] && { alias: aliases[at] }),
  }));
}

/**
 * Evaluates the ALIAS in each state of a trace. As in TLC, the last state is its own successor, a result that is not a
 * record is ignored, and an error is shown as a field.
 */
export function aliasesOf(program: Program, states: readonly (readonly TlaValue[])[]): ItfVariables[] {
  const { alias, run, compiler } = program;
  const { modelValues } = program.names;
  if (alias === null || refusalOf(alias.term) !== null) return [];
  const valueIn = compiler.value(asMessage(alias.term));
  const nodes = states.map((values, at): SeenState => ({ values, level: at + 1, parent: null, move: null }));
  const aliasOf = (node: SeenState, at: number): ItfVariables => {
    try {
      const value = valueIn(frameOf(node, nodes[at + 1] ?? node), []);
      const fields = value instanceof Mapping ? entriesOf(value) : [];
      if (fields.length === 0 || !fields.every(([key]) => isString(key)))
        return shownState(program, node.values);
      return Object.fromEntries(
        fields.map(([key, one]) => [isString(key) && key.text, shownValue(one, modelValues)]),
      );
    } catch (error) {
      if (!(error instanceof NoValue)) throw error;
      return { ...shownState(program, node.values), _ALIASEvalError: error.message };
    }
  };
  return run.during({ isLive: true, registers: run.registers, trace: () => states }, () =>
    nodes.map(aliasOf),
  );
}
