/** Decides whether a fold has the same result in every order. Then neither TLC's order nor SYMMETRY matters to it. */
import { attempt } from "../errors.ts";
import { armsOf } from "../terms/forms.ts";
import { capturedBy, factsOf, LEVEL } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import { childrenOf, isOperation, type Local, type Term, type TermOf } from "../terms/term.ts";
import { force, type LazyValue } from "../values/lazy.ts";
import { same } from "../values/order.ts";
import type { TlaValue } from "../values/value.ts";

/** The most members for which all orders are tried. Trying n members takes n * 2^(n-1) steps. */
export const TRIED_MAX = 12;

/** Whether folding `all` gives the same result in every order. Also false if there are too many members to try. */
export function agreesInAnyOrder(
  all: readonly TlaValue[],
  base: LazyValue,
  step: (total: LazyValue, member: TlaValue) => LazyValue,
): boolean {
  if (all.length < 2) return true;
  if (all.length > TRIED_MAX) return false;
  const totals = [base];
  return attempt(() => {
    for (let subset = 1; subset < 1 << all.length; subset++)
      for (const [at, last] of all.entries()) {
        if ((subset & (1 << at)) === 0) continue;
        const total = force(step(totals[subset ^ (1 << at)], last));
        totals[subset] ??= total;
        if (!same(total, force(totals[subset]))) return false;
      }
    return true;
  }, false);
}

/**
 * The updates of a fold's accumulator whose order does not matter. Each row has up to two operators, which may be
 * mixed. With the operator `any`, the accumulator may be on either side: `acc + x` or `x + acc`. With the operator
 * `left`, it must be on the left: `acc - x`, but not `x - acc`. "" means that the row has no such operator.
 */
const COMMUTING: readonly (readonly [any: string, left: string])[] = [
  ["+", "-"],
  ["*", ""],
  ["\\cup", ""],
  ["\\cap", "\\"],
  ["and", ""],
  ["or", ""],
  ["(+)", "BagAdd"],
  ["", "BagRemove"],
  ["", "BagRemoveAll"],
];

/** Whether a fold's lambda updates the accumulator, its parameter `at`, only with operators of one COMMUTING row. */
export function commutes({ parameters, body }: TermOf<"lambda">, at: number): boolean {
  return !factsOf(body).hasEffect && COMMUTING.some((operators) => joins(body, parameters[at], operators));
}

function joins(written: Term, total: Local, operators: (typeof COMMUTING)[number]): boolean {
  const term = unfolded(written);
  if (term.kind === "local") return term.local === total;
  if (term.kind !== "native" && term.kind !== "operator") return false;
  const usesTotal = (arg: Term): boolean => factsOf(arg).free.has(total);
  if (isOperation(term, "if") || isOperation(term, "case")) {
    const { arms, other } = armsOf(term);
    return (
      arms.every(([condition, arm]) => !usesTotal(condition) && joins(arm, total, operators)) &&
      (other === null || joins(other, total, operators))
    );
  }
  const name = term.kind === "native" ? term.native.name : term.operator;
  const using = term.args.filter(usesTotal);
  const fits = name === operators[0] || (name === operators[1] && using[0] === term.args[0]);
  return fits && using.length === 1 && joins(using[0], total, operators);
}

/**
 * Recognizes a fold that is written as a recursion, and whose order does not matter. Returns its CHOOSE, or null:
 *
 *     Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
 *
 * `argumentsOf` returns the arguments of a recursive call, and null for any other term.
 */
export function commutingChoiceIn(
  body: Term,
  parameters: readonly Local[],
  argumentsOf: (term: Term) => readonly Term[] | null,
): Term | null {
  const test = withoutLets(body);
  if (!isOperation(test, "if") || !isOperation(test.args[0], "=") || factsOf(body).hasEffect) return null;
  const [whole, empty] = test.args[0].args;
  const set = parameters.find((one) => names(whole, one));
  const step = withoutLets(test.args[2]);
  const operator =
    step.kind === "call" && step.definition.body.kind === "native" ? step.definition.body : step;
  const name =
    operator.kind === "native" ? operator.native.name : operator.kind === "operator" && operator.operator;
  if (set === undefined || !isOperation(empty, "set") || empty.args.length > 0) return null;
  if (!["+", "*", "\\cup", "\\cap"].some((one) => one === name) || childrenOf(step).length !== 2) return null;
  // An argument is passed by name, so under a prime `set` may be another set.
  const { level, hasEnabled, free } = factsOf(body);
  const mayPrime = level > LEVEL.state || hasEnabled || [...free].some(({ arity }) => arity > 0);
  if (set.role === "parameter" && mayPrime) return null;
  for (const [recursion, item] of [childrenOf(step), childrenOf(step).toReversed()]) {
    const args = argumentsOf(recursion);
    if (args === null || !parameters.every((one, at) => one === set || names(args[at], one))) continue;
    const rest = args[parameters.indexOf(set)];
    if (!isOperation(rest, "\\") || !names(rest.args[0], set) || !isOperation(rest.args[1], "set")) continue;
    const [removed, ...others] = rest.args[1].args;
    const choice = removed?.kind === "local" && others.length === 0 ? removed.local.meaning : null;
    if (choice?.kind !== "binder" || choice.binder !== "CHOOSE") continue;
    const isAny = choice.body.kind === "value" && choice.body.value === true;
    if (isAny && names(choice.bounds[0].set, set) && usesOnly(item, set, choice)) return choice;
  }
  return null;
}

function withoutLets(term: Term): Term {
  return term.kind === "let" ? withoutLets(term.body) : term;
}

function names(term: Term | null, local: Local): boolean {
  return term?.kind === "local" && term.local === local;
}

/** Whether a term depends on `set` only through `choice`. */
function usesOnly(term: Term, set: Local, choice: Term): boolean {
  if (term === choice || !factsOf(term).free.has(set)) return true;
  if (term.kind === "local" && term.args.length === 0)
    return term.local.meaning !== null && usesOnly(term.local.meaning, set, choice);
  if (term.kind === "call" && capturedBy(term.definition).includes(set)) return false;
  return childrenOf(term).every((child) => usesOnly(child, set, choice));
}
