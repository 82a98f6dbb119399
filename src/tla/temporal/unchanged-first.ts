/**
 * Rewrites a step predicate so that it reads less of the state. The search already knows which variables a step
 * changes, so `UNCHANGED x` costs no read. The rewrite moves such tests to the front of each disjunct. In a property
 * `[][A \/ B \/ ...]_v`, most disjuncts are then false before their guards read anything.
 */
import { opened } from "../model/split.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import { childrenOf, isOperation, operation, type Term, termsIn } from "../terms/term.ts";

/** Limits the subterms rewritten in one formula, because expanding definitions can produce exponentially many. */
const VISITS_MAX = 1000;

/** Reorders `[A]_v` for speed, unless it contains an Assert: reordering could skip an Assert that TLC reaches. */
export function unchangedFirst(step: Term): Term {
  if (termsIn(step).some((one) => one.kind === "native" && one.native.name === "Assert")) return step;
  let visits = 0;
  const rewritten = (term: Term): Term => {
    if (++visits > VISITS_MAX || levelOf(term) < LEVEL.action) return term;
    if (term.kind === "let" || (term.kind === "binder" && term.binder === "\\E"))
      return { ...term, body: rewritten(term.body) };
    const inner = opened(term);
    if (inner !== null) return rewritten(inner);
    if (isOperation(term, "or") || isOperation(term, "if"))
      return { ...term, args: term.args.map(rewritten) };
    if (!isOperation(term, "and") && !isOperation(term, "UNCHANGED")) return term;
    const conjuncts = conjunctsOf(term);
    const others = conjuncts
      .filter((one) => !keepsVariable(one))
      .map((one) => (isOperation(one, "UNCHANGED") ? byVariables(one) : rewritten(one)));
    return operation("and", [...conjuncts.filter(keepsVariable), ...others], term.place);
  };
  const [action, subscript] = childrenOf(step);
  return rewritten(operation("or", [unchanged(subscript), action], step.place));
}

function unchanged(term: Term): Term {
  return operation("UNCHANGED", [term], term.place);
}

/** Returns the conjuncts of a term. UNCHANGED of a tuple gives one conjunct for each item. */
function conjunctsOf(term: Term): Term[] {
  if (isOperation(term, "and")) return term.args.flatMap(conjunctsOf);
  const kept = isOperation(term, "UNCHANGED") ? unfolded(term.args[0]) : null;
  return kept !== null && isOperation(kept, "tuple") && kept.args.length > 0
    ? kept.args.map(unchanged).flatMap(conjunctsOf)
    : [term];
}

function keepsVariable(term: Term): boolean {
  return isOperation(term, "UNCHANGED") && unfolded(term.args[0]).kind === "variable";
}

/** Rewrites `UNCHANGED e` to test the variables in e first, so that e is evaluated only if one of them changed. */
function byVariables(kept: Term): Term {
  const uses = new Map(
    termsIn(kept).flatMap((one) => (one.kind === "variable" ? [[one.variable, one]] : [])),
  );
  return operation("or", [unchanged(operation("tuple", [...uses.values()], kept.place)), kept], kept.place);
}
