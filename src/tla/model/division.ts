/** Caches the compiled pieces of formulas. A thread declares its model twice, but divides each formula only once. */

import type { ActionSolver, CompiledFormula } from "../compile/compiler.ts";
import type { Program } from "../program.ts";
import type { NumberedShape } from "../split/views.ts";
import type { Term } from "../terms/term.ts";
import { judgesOf } from "./judge.ts";
import { Divider, type Piece } from "./pieces.ts";
import { profileOf } from "./sampling-profile.ts";
import { ONE_ROW, type TlaAction } from "./split.ts";

export type Pieces<Code> = readonly (Piece & { readonly run: Code })[];

/**
 * `action` and `predicate` are for the search. A scenario's `choice` counts the successors of an action in the order of its
 * pieces for `choice`. Stored scenarios rely on that order, so no new rule may apply to it.
 */
type Purpose = "action" | "predicate" | "choice";

const divisions = new WeakMap<Program, Map<string, Division>>();

export class Division {
  readonly #program: Program;
  readonly #divider: (purpose: Purpose) => Divider;
  readonly #actions = new Map<TlaAction, Pieces<ActionSolver>>();
  readonly #predicates = new Map<Term, Pieces<CompiledFormula<boolean>>>();

  /**
   * Returns the cached Division for `splits`. The cache key has only the kind of each split. So a variable must be
   * either unsplit ("whole"), or split in the way that the sampling profile chose for it.
   */
  static of(program: Program, splits: readonly NumberedShape[], divides: boolean): Division {
    const known = divisions.getOrInsertComputed(program, () => new Map<string, Division>());
    const key = [divides, ...splits.map(({ kind }) => kind)].join();
    return known.getOrInsertComputed(key, () => new Division(program, splits, divides));
  }

  constructor(program: Program, splits: readonly NumberedShape[], divides: boolean) {
    const { sample, actionSample } = profileOf(program);
    const judges = new Map<typeof sample, ReturnType<typeof judgesOf>>();
    const judgeOf = (states: typeof sample) =>
      judges.getOrInsertComputed(states, () => judgesOf(program, splits, states));
    this.#program = program;
    this.#divider = (purpose) => {
      const states = purpose === "action" ? actionSample : sample;
      const kind = purpose === "predicate" ? purpose : "action";
      return new Divider(
        program,
        splits,
        divides ? judgeOf(states)(kind) : () => false,
        purpose === "action",
      );
    };
  }

  action(action: TlaAction): Pieces<ActionSolver> {
    return this.#actions.getOrInsertComputed(action, () => this.#divided(action, "action"));
  }

  forChoice(action: TlaAction): Pieces<ActionSolver> {
    return this.#divided(action, "choice");
  }

  #divided({ term, locals, rows }: TlaAction, purpose: Purpose): Pieces<ActionSolver> {
    return this.#divider(purpose)
      .action(term, { locals, rows })
      .map((piece) => ({ ...piece, run: this.#program.compiler.solver(piece.term, piece.locals, "next") }));
  }

  predicate(term: Term): Pieces<CompiledFormula<boolean>> {
    return this.#predicates.getOrInsertComputed(term, () =>
      this.#divider("predicate")
        .predicate(term, ONE_ROW)
        .map((piece) => ({ ...piece, run: this.#program.compiler.predicate(piece.term, piece.locals) })),
    );
  }
}
