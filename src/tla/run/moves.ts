/** The instances of actions, in the order in which TLC tries them. */
import type { ActionSolver } from "../compile/compiler.ts";
import type { TlaAction } from "../model/split.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { childrenOf, localsOf } from "../terms/term.ts";
import { compare, tolerantly } from "../values/order.ts";
import type { TlaValue } from "../values/value.ts";

export interface SolvableInstance {
  readonly action: TlaAction;
  readonly row: readonly TlaValue[];
  readonly solve: ActionSolver;
}

export function movesOf({ actions, program }: TlaModel): SolvableInstance[] {
  const ranked = actions.flatMap((action) => {
    const { term, path, locals, rows } = action;
    const solve = program.compiler.solver(term, locals, "next");
    // TLC's order is that of the disjuncts and bound values chosen on the way down from Next. Within one `\E`, the
    // first name varies fastest, so the names are reversed.
    const rankOf = (row: readonly TlaValue[]): TlaValue[] =>
      path.slice(0, -1).flatMap((above, at) =>
        above.kind === "binder"
          ? localsOf(above)
              .toReversed()
              .map((local) => row[locals.lastIndexOf(local)])
          : childrenOf(above).indexOf(path[at + 1]),
      );
    return rows.map((row) => ({ action, row, solve, rank: rankOf(row) }));
  });
  return tolerantly(() =>
    ranked.sort((a, b) =>
      a.rank.reduce<number>((order, one, at) => order || compare(one, b.rank[at] ?? one), 0),
    ),
  );
}
