/** Evaluates one alternative of an action, with fixed arguments, on plain values. */
import type {
  FrontEndMessage,
  FrontEndState,
  Inbox,
  PlainCall,
  Subaction,
} from "../../spec/front-end/plain-steps.ts";
import type { ActionSolver } from "../compile/compiler.ts";
import { Frame, KEPT } from "../compile/frame.ts";
import { NoValue } from "../errors.ts";
import type { TlaAction } from "../model/split.ts";
import type { Variable } from "../terms/term.ts";
import type { Inputs } from "../tlc-walks/inputs.ts";
import { force } from "../values/lazy.ts";
import { same } from "../values/order.ts";
import { textOf } from "../values/text.ts";
import type { TlaValue } from "../values/value.ts";
import { NO_MESSAGE } from "./inboxes.ts";

export interface TlaWalkState extends FrontEndState {
  readonly values: readonly TlaValue[];
}

/** The data that all calls of one alternative share. */
export interface Solvable extends Subaction {
  readonly tlaAction: TlaAction;
  readonly variables: readonly Variable[];
  readonly solve: ActionSolver;
  /** Evaluates the outline of an alternative that takes a message; see ActionBranch. */
  readonly solveOutline: ActionSolver | null;
  /** Whether every step is guessed to spend a budget. */
  isBudgeted: boolean;
}

export interface SubactionArguments {
  readonly row: readonly TlaValue[];
  readonly nodes: readonly number[];
  readonly inbox: Inbox | null;
}

export class SubactionCall implements PlainCall {
  readonly alternative: Solvable;
  readonly row: readonly TlaValue[];
  readonly words: readonly string[];
  readonly nodes: readonly number[];
  readonly inbox: Inbox | null;
  /** The inputs of the last evaluation without a step. */
  readonly #disabledBy: Inputs;

  constructor(alternative: Solvable, { row, nodes, inbox }: SubactionArguments, disabledBy: Inputs) {
    this.alternative = alternative;
    this.row = row;
    this.words = row.map(textOf);
    this.nodes = nodes;
    this.inbox = inbox;
    this.#disabledBy = disabledBy;
  }

  isKnownDisabled({ values }: TlaWalkState): boolean {
    return this.#disabledBy.areSameIn(values);
  }

  forget(): void {
    this.#disabledBy.forget();
  }

  successors(
    state: TlaWalkState,
    message: FrontEndMessage | null,
    countMax = Number.POSITIVE_INFINITY,
  ): TlaWalkState[] | null {
    const frame = Frame.of(state.values, state.level);
    const found: TlaWalkState[] = [];
    const { solve, solveOutline } = this.alternative;
    try {
      (message === NO_MESSAGE ? solveOutline! : solve)(
        frame,
        message === null || message === NO_MESSAGE ? this.row : [...this.row, message.value as TlaValue],
        (built) => {
          const values = this.#changed(state.values, frame, built);
          if (values !== null) found.push({ values, level: state.level + 1 });
          return found.length >= countMax;
        },
      );
    } catch (error) {
      if (error instanceof NoValue) return null;
      throw error;
    }
    if (found.length === 0 && message === null) this.#disabledBy.record(state.values, frame);
    return found;
  }

  /** A step that raises a number, such as a count of elections, spends a budget too. */
  spends(from: TlaWalkState, to: TlaWalkState): boolean {
    if (this.alternative.isBudgeted) return true;
    return to.values.some((value, at) => typeof value === "number" && value > (from.values[at] as number));
  }

  /** Returns null for a stuttering step. An unchanged variable keeps its object, because Inputs compares identities. */
  #changed(before: readonly TlaValue[], frame: Frame, built: Frame): TlaValue[] | null {
    let values: TlaValue[] | null = null;
    for (const variable of this.alternative.variables) {
      if (built.values[variable.index] === KEPT) continue;
      const value = force(built.get(variable));
      // Read the old value through the frame, which then counts it as an input.
      if (same(value, frame.get(variable) as TlaValue)) continue;
      values ??= before.slice();
      values[variable.index] = value;
    }
    return values;
  }
}
