/**
 * Divides formulas into pieces that each read few parts of the state. The engine evaluates a formula once for each
 * combination of values of the parts that it reads. So if two pieces cost m and n evaluations, together they cost
 * m + n, while the undivided formula costs m * n.
 *
 * The pieces of an action yield the same successors as the action, equally often. A predicate holds if all pieces hold.
 *
 * A piece is a term with a table. Each row of the table gives values to the term's free names. For example,
 * `\A i \in {1, 2} : P(i)` can become the term `P(i)` with the two rows i = 1 and i = 2.
 */

import type { Program } from "../program.ts";
import type { NumberedShape } from "../split/views.ts";
import { factsOf, LEVEL, levelOf } from "../terms/level.ts";
import { flattened } from "../terms/substitute.ts";
import { isOperation, literal, newLocal, type Term, type TermOf, use } from "../terms/term.ts";
import { memberSliceOf, rewritten, sliceOf } from "./divisible-forms.ts";
import { extended, opened, type Table } from "./split.ts";

export interface Piece extends Table {
  readonly term: Term;
}

/** Returns whether the pieces are likely to be faster than the whole formula. */
export type Judge = (whole: Piece, pieces: readonly Piece[]) => boolean;

/** Puts a subterm back into its enclosing formula. */
type Context = (inner: Term) => Term;

const ROWS_MAX = 512;

/** Limits the subterms visited in one formula, because expanding definitions can produce exponentially many. */
const VISITS_MAX = 1000;

/** Divides one formula. */
export class Divider {
  readonly #program: Program;
  readonly #splits: readonly NumberedShape[];
  readonly #isWorth: Judge;
  readonly #slicesMembers: boolean;
  #visits = 0;

  constructor(program: Program, splits: readonly NumberedShape[], isWorth: Judge, slicesMembers: boolean) {
    this.#program = program;
    this.#splits = splits;
    this.#isWorth = isWorth;
    this.#slicesMembers = slicesMembers;
  }

  /** Divides an action. `assignedMax` is an upper bound on the number of variables that are assigned before `term`. */
  action(term: Term, table: Table, around: Context = (inner) => inner, assignedMax = 0): Piece[] {
    if (++this.#visits > VISITS_MAX || factsOf(term).draws) return [{ ...table, term: around(term) }];
    const inner = opened(term);
    if (inner !== null) return this.action(inner, table, around, assignedMax);
    const whole = { ...table, term: around(term) };
    if (isOperation(term, "or"))
      return this.#better(
        whole,
        term.args.flatMap((arg) => this.action(arg, table, around, assignedMax)),
      );
    if (isOperation(term, "and")) {
      const at = term.args.findIndex((arg) => levelOf(arg) > LEVEL.state && !isOperation(arg, "UNCHANGED"));
      const kept = term.args.slice(0, at).filter((arg) => isOperation(arg, "UNCHANGED"));
      const before = assignedMax + kept.flatMap(({ args }) => flattened(args[0], "tuple")).length;
      // Once all variables are assigned, TLC treats a conjunct as a mere test and does not branch on its disjuncts.
      // Dividing such a conjunct would add duplicate successors.
      if (at >= 0 && before < this.#splits.length)
        return this.action(
          term.args[at],
          table,
          (one) => around({ ...term, args: term.args.with(at, one) }),
          before,
        );
    }
    if (isOperation(term, "if")) {
      const never = literal(false, term.place);
      const arm = (at: number): Piece[] =>
        this.action(
          term.args[at],
          table,
          (one) => around({ ...term, args: [term.args[0], never, never].with(at, one) }),
          assignedMax,
        );
      return this.#better(whole, [...arm(1), ...arm(2)]);
    }
    if (term.kind !== "binder" || term.binder !== "\\E") return [whole];
    return this.#better(
      whole,
      this.#quantified(term, table, around, (...given) => this.action(...given, assignedMax)),
    );
  }

  predicate(written: Term, table: Table, around: Context = (inner) => inner): Piece[] {
    const whole = { ...table, term: around(written) };
    if (++this.#visits > VISITS_MAX || levelOf(written) === LEVEL.constant || factsOf(written).draws)
      return [whole];
    const inner = opened(written) ?? rewritten(this.#splits, written);
    if (inner !== null) {
      const pieces = this.predicate(inner, table, around);
      return pieces.length === 1 && pieces[0].rows === table.rows ? [whole] : pieces;
    }
    const term = written;
    if (isOperation(term, "and"))
      return this.#better(
        whole,
        term.args.flatMap((arg) => this.predicate(arg, table, around)),
      );
    if (isOperation(term, "=>"))
      return this.predicate(term.args[1], table, (one) => around({ ...term, args: term.args.with(1, one) }));
    if (term.kind !== "binder" || term.binder !== "\\A") return [whole];
    return this.#better(
      whole,
      this.#quantified(term, table, around, (...given) => this.predicate(...given)),
    );
  }

  #better(whole: Piece, pieces: Piece[] | null): Piece[] {
    return pieces !== null && this.#isWorth(whole, pieces) ? pieces : [whole];
  }

  /**
   * Divides a quantifier by splitting its first set. For a constant set, the table gets one row per member. For a set
   * that is stored in buckets, the table gets one row per bucket. In an action, a set that Init chooses gets one row per
   * likely member. Returns null if none of these is possible.
   */
  #quantified(
    term: TermOf<"binder">,
    table: Table,
    around: Context,
    divide: (term: Term, table: Table, around: Context) => Piece[],
  ): Piece[] | null {
    const [bound, ...others] = term.bounds;
    const wider = extended(this.#program, table, [bound], ROWS_MAX);
    if (wider !== null)
      return divide(others.length === 0 ? term.body : { ...term, bounds: others }, wider, around);
    const local = newLocal("bucket", "bound");
    const example = use(local, term.place);
    const sliced =
      bound.set &&
      (sliceOf(this.#splits, bound.set, example) ??
        (this.#slicesMembers ? memberSliceOf(this.#program, bound.set, example) : null));
    if (sliced === null) return null;
    const rows = table.rows.flatMap((row) => sliced.examples.map((one) => [...row, one]));
    const piece = around({ ...term, bounds: [{ ...bound, set: sliced.set }, ...others] });
    return rows.length > ROWS_MAX ? null : [{ term: piece, locals: [...table.locals, local], rows }];
  }
}
