/** Rewrites terms to match the way in which the variables are split, so that pieces.ts can divide them. */

import type { Program } from "../program.ts";
import { type NumberedShape, slice } from "../split/views.ts";
import { fieldsOf } from "../terms/forms.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { unfolded } from "../terms/substitute.ts";
import { isOperation, literal, newLocal, operation, type Term, type TermOf, use } from "../terms/term.ts";
import type { LazyValue } from "../values/lazy.ts";
import { compare, same, tolerantly } from "../values/order.ts";
import { members } from "../values/sets.ts";
import { Atom, FiniteSet, type TlaValue } from "../values/value.ts";
import { predecessorOf } from "./sample.ts";
import { profileOf } from "./sampling-profile.ts";

/** A term for some members of a set, and the values of its example. Each member belongs to exactly one of them. */
interface Slice {
  readonly set: Term;
  readonly examples: readonly TlaValue[];
}

const MEMBERS_MAX = 16;

/** Returns a term for the members of `written` that share a bucket with `example`. Null if the set has no buckets. */
export function sliceOf(splits: readonly NumberedShape[], written: Term, example: Term): Slice | null {
  const set = unfolded(written);
  if (set.kind === "binder" && set.binder === "filter") {
    const inner = sliceOf(splits, set.bounds[0].set!, example);
    return inner && { ...inner, set: { ...set, bounds: [{ ...set.bounds[0], set: inner.set }] } };
  }
  const isDomain = isOperation(set, "DOMAIN") || (set.kind === "native" && set.native.name === "BagToSet");
  const split = splitOf(splits, isDomain ? set.args[0] : set);
  if (split?.kind !== "sorted") return null;
  const { buckets } = split;
  return { examples: buckets.examples, set: slicing(set, example, (all, one) => slice(all, buckets, one)) };
}

/**
 * Like `sliceOf`, for a variable that holds a few numbers or names, and that no sampled step changes, such as the correct
 * processes. Each sampled member is a slice. The example FALSE stands for all other members.
 */
export function memberSliceOf(program: Program, written: Term, example: Term): Slice | null {
  const set = unfolded(written);
  if (set.kind !== "variable") return null;
  const { index } = set.variable;
  const known = new Set<TlaValue>();
  for (const state of profileOf(program).actionSample) {
    const value = state[index];
    if (!(value instanceof FiniteSet) || !same(value, (predecessorOf(state) ?? state)[index])) return null;
    for (const member of value.members) known.add(member);
  }
  const examples = [...known];
  const isName = (one: TlaValue): boolean => typeof one === "number" || one instanceof Atom;
  if (
    known.size > MEMBERS_MAX ||
    !examples.every(isName) ||
    program.symmetry?.preservesAll(examples) === false
  )
    return null;
  const select = (all: LazyValue, one: TlaValue): LazyValue =>
    new FiniteSet(members(all).filter((member) => (known.has(member) && member) === one));
  return {
    examples: [...tolerantly(() => examples.sort(compare)), false],
    set: slicing(set, example, select),
  };
}

function slicing(set: Term, example: Term, run: (all: LazyValue, one: TlaValue) => LazyValue): Term {
  const native = { name: "slice", arities: [0, 0], run };
  return { kind: "native", native, args: [set, example], place: set.place };
}

/** Returns how the value of a term is likely to be split, or null if that is unknown. */
function splitOf(splits: readonly NumberedShape[], written: Term): NumberedShape | null {
  const term = unfolded(written);
  if (term.kind === "variable") return splits[term.variable.index];
  const outer = isOperation(term, "apply") ? splitOf(splits, term.args[0]) : null;
  return outer?.kind === "keyed" ? (outer.children.find(({ kind }) => kind !== "whole") ?? null) : null;
}

/** Rewrites a predicate as an equivalent that is easier to divide, such as a conjunction. Null if no rule applies. */
export function rewritten(splits: readonly NumberedShape[], term: Term): Term | null {
  if (term.kind !== "operator") return null;
  const { operator, place } = term;
  const [a, b, c] = term.args as [Term, Term, Term];
  const op = (name: TermOf<"operator">["operator"], ...args: Term[]): Term => operation(name, args, place);
  const forAll = (set: Term, bodyOf: (member: Term) => Term): Term => {
    const local = newLocal("member", "bound");
    return {
      kind: "binder",
      binder: "\\A",
      bounds: [{ locals: [local], isTuple: false, set }],
      body: bodyOf(use(local, place)),
      self: null,
      place,
    };
  };
  if (operator === "if") return op("and", op("=>", a, b), op("=>", op("~", a), c));
  if (operator === "~") {
    const inner = unfolded(a);
    return inner.kind === "binder" && inner.binder === "\\E"
      ? { ...inner, binder: "\\A", body: op("~", inner.body) }
      : null;
  }
  if ((operator !== "\\in" && operator !== "\\subseteq") || levelOf(b) > LEVEL.constant) return null;
  if (operator === "\\subseteq") return forAll(a, (member) => op("\\in", member, b));
  const set = unfolded(b);
  if (isOperation(set, "SUBSET")) return op("\\subseteq", a, set.args[0]);
  if (splitOf(splits, a)?.kind !== "keyed") return null;
  const isIn = (key: Term, range: Term): Term => op("\\in", op("apply", a, key), range);
  if (isOperation(set, "functions"))
    return op(
      "and",
      op("=", op("DOMAIN", a), set.args[0]),
      forAll(set.args[0], (key) => isIn(key, set.args[1])),
    );
  if (!isOperation(set, "records")) return null;
  const fields = fieldsOf(set).map(([key, range]) => [literal(key, place), range] as const);
  return op(
    "and",
    op("=", op("DOMAIN", a), op("set", ...fields.map(([key]) => key))),
    ...fields.map(([key, range]) => isIn(key, range)),
  );
}
