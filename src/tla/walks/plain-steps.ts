/**
 * The steps of a spec for the walks of `--simulate`. They use the evaluator directly, because the states of walks
 * seldom repeat, so the engine's encoding and memoization cost more than they save. Effects such as Print are off.
 */
import type { PlainCall, PlainSteps, PlainTest } from "../../spec/front-end/plain-steps.ts";
import { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import { namesRequest } from "../guess/names.ts";
import { guessedNodes } from "../guess/nodes.ts";
import { profileOf } from "../model/sampling-profile.ts";
import { columnsOf, type TlaAction } from "../model/split.ts";
import type { TlaModel } from "../model/tla-model.ts";
import type { Program } from "../program.ts";
import { type CompiledPredicate, testsOf } from "../run/checks.ts";
import { useOf } from "../terms/effects.ts";
import type { Term } from "../terms/term.ts";
import { Inputs } from "../tlc-walks/inputs.ts";
import { codeOf } from "../values/code.ts";
import { hashOf } from "../values/hash.ts";
import { areSame } from "../values/order.ts";
import { textOf } from "../values/text.ts";
import type { TlaValue } from "../values/value.ts";
import { type ActionBranch, branchesOf, hidesActions, isFaultBranch, nameOfBranch } from "./alternatives.ts";
import { type Solvable, SubactionCall, type TlaWalkState } from "./call.ts";
import { Inboxes } from "./inboxes.ts";

/** `selected` has the names of the properties to check. */
export function plainStepsOf(tla: TlaModel, selected: readonly string[]): PlainSteps {
  const { program } = tla;
  const starts = profileOf(program)
    .initialStates()
    .map((values) => ({ values, level: 1 }));
  const tests = testsOf(program, selected);
  /** Returns whether an instance of an action has a solution; null after an error. `isComplete` evaluates all solutions. */
  const isEnabled = (action: TlaAction, row: readonly TlaValue[], state: TlaWalkState, isComplete = false) =>
    attempt(() => {
      let isFound = false;
      program.compiler.solver(action.term, action.locals, "uncounted")(frameOf(state), row, () => {
        isFound = true;
        return !isComplete;
      });
      return isFound;
    }, null);
  return {
    nodes: guessedNodes(program).map(textOf),
    starts,
    calls: callsOf(tla),
    properties: [
      ...tests.states.map(ofStates),
      ...tests.initial.map(ofInitialStates),
      ...tests.steps.map(ofSteps),
    ],
    constraints: [...tests.constraints.map(ofStates), ...tests.actionConstraints.map(ofSteps)].map(
      (test) => ({ ...test, kind: "constraint" }),
    ),
    isDeadlock: (state: TlaWalkState) =>
      tla.actions.every((action) => action.rows.every((row) => isEnabled(action, row, state) === false)),
    throwsAround: ({ alternative: { tlaAction }, row }: SubactionCall, state: TlaWalkState) =>
      isEnabled(tlaAction, row.slice(0, tlaAction.locals.length), state, true) === null,
    changedValues: (from: TlaWalkState, to: TlaWalkState) =>
      to.values.flatMap((value, at) => (value === from.values[at] ? [] : hashOf(value) + at)),
    sizeOf: ({ values }: TlaWalkState) =>
      values.reduce<number>((sum, value) => sum + codeOf(value).length, 0),
    equals: ({ values }: TlaWalkState, partAt) => areSame(values, tla.join(partAt)),
  };
}

/** Does not list the initial states, because `describe` also works if they are too many or have an error. */
export function callsOf({ program, actions }: TlaModel): PlainCall[] {
  const { firstStart } = profileOf(program);
  const start = firstStart && { values: firstStart, level: 1 };
  const inboxes = new Inboxes(program);
  const branches = actions.flatMap((action) =>
    branchesOf(program, action).map((branch) => ({ action, branch })),
  );
  return branches.flatMap(({ action, branch }, kind) => {
    const alternative = solvableOf(program, action, branch, kind);
    const nodesIn = nodeFinder(program, branch);
    const calls = branch.rows.map(
      (row) =>
        new SubactionCall(
          alternative,
          { row, nodes: nodesIn(row), inbox: inboxes.of(branch, row) },
          inputsOf(branch.term),
        ),
    );
    // An action that needs no earlier step, such as a timeout, would otherwise take over the walk.
    if (branch.source === null && start !== undefined)
      alternative.isBudgeted ||= calls.some((call) => (call.successors(start, null, 1)?.length ?? 0) > 0);
    return calls;
  });
}

function solvableOf(program: Program, action: TlaAction, branch: ActionBranch, kind: number): Solvable {
  const { term, locals, names, source, outline } = branch;
  const own = names.at(-1) ?? action.definitionName;
  const isFault = isFaultBranch(action, branch);
  return {
    kind,
    action: action.name,
    name: nameOfBranch(program, action, branch),
    isUndivided: hidesActions(term),
    isFault,
    isBudgeted: isFault || (source === null && namesRequest(own)),
    tlaAction: action,
    variables: program.variables,
    solve: program.compiler.solver(term, [...locals, ...(source?.bound.locals ?? [])], "uncounted"),
    solveOutline: outline === undefined ? null : program.compiler.solver(outline, locals, "uncounted"),
  };
}

/** Returns a function that finds the nodes in a row. A number is a node only if its column has exactly the nodes. */
function nodeFinder(program: Program, branch: ActionBranch): (row: readonly TlaValue[]) => number[] {
  const nodes = guessedNodes(program);
  const hasNodes = columnsOf(branch).map(
    (column) =>
      column.every((one) => nodes.includes(one)) &&
      (typeof column[0] !== "number" || column.length === nodes.length),
  );
  return (row) => row.filter((_, at) => hasNodes[at]).map((one) => nodes.indexOf(one));
}

/** Effects are off, so only the level can make a formula depend on more than the variables that it reads. */
function inputsOf(term: Term): Inputs {
  return new Inputs(term, useOf([term], ["level"]) === null);
}

function frameOf({ values, level }: TlaWalkState): Frame {
  return Frame.of(values, level);
}

function ofStates({ name, term, holds }: CompiledPredicate): PlainTest {
  const heldIn = inputsOf(term);
  return {
    name,
    kind: "invariant",
    holds(_, to: TlaWalkState) {
      if (heldIn.areSameIn(to.values)) return true;
      const frame = frameOf(to);
      const answer = attempt(() => holds(frame, []), null);
      if (answer === true) heldIn.record(to.values, frame);
      return answer;
    },
  };
}

function ofInitialStates({ name, holds }: CompiledPredicate): PlainTest {
  return {
    name,
    kind: "invariant",
    holds: (from, to: TlaWalkState) => from !== null || attempt(() => holds(frameOf(to), []), null),
  };
}

function ofSteps({ name, holds }: CompiledPredicate): PlainTest {
  return {
    name,
    kind: "step property",
    holds(from: TlaWalkState | null, to: TlaWalkState) {
      if (from === null) return true;
      const frame = frameOf(from);
      frame.next = frameOf(to);
      return attempt(() => holds(frame, []), null);
    },
  };
}
