/** The action instances among which a step of TLC's simulation chooses. */
import type { TlaModel } from "../model/tla-model.ts";
import { movesOf, type SolvableInstance } from "../run/moves.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { localsOf, type Term } from "../terms/term.ts";
import { Inputs } from "./inputs.ts";

export interface GuardedInstance extends SolvableInstance {
  /** The inputs of the last evaluation in which the move was disabled. */
  readonly disabledBy: Inputs;
}

/** The moves that TLC treats as one action instance. */
export type InstanceGroup = readonly GuardedInstance[];

export function choicesOf(tla: TlaModel): InstanceGroup[] {
  const choices: GuardedInstance[][] = [];
  for (const move of movesOf(tla)) {
    const candidate = { ...move, disabledBy: new Inputs(move.action.term) };
    const last = choices.at(-1);
    if (last !== undefined && areOneAction(last[0], move)) last.push(candidate);
    else choices.push([candidate]);
  }
  return choices;
}

function areOneAction(one: SolvableInstance, other: SolvableInstance): boolean {
  const shared = one.action.path.slice(0, one.action.path.findIndex(isOpaque) + 1);
  return (
    shared.length > 0 &&
    shared.every((term, at) => term === other.action.path[at]) &&
    shared
      .flatMap((term) => (term.kind === "binder" ? localsOf(term) : []))
      .every((_, at) => one.row[at] === other.row[at])
  );
}

/** TLC does not look for actions inside a call with an argument that depends on the state, or inside an instance. */
function isOpaque(term: Term): boolean {
  if (term.kind !== "call") return false;
  return term.definition.isOfInstance === true || term.args.some((arg) => levelOf(arg) > LEVEL.constant);
}
