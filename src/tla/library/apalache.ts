/** The modules Apalache and Variants, as TLC evaluates them. The hints for Apalache have no effect. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { fail } from "../errors.ts";
import { operation, type Term } from "../terms/term.ts";
import { apply, asMapping, domain, fromEntries, itemsOf, lookUp, tabulate } from "../values/functions.ts";
import { expected, force, integer, type LazyValue } from "../values/lazy.ts";
import { expectFirst, expectOrder, mayBeOpen } from "../values/open-order.ts";
import { same, setOf } from "../values/order.ts";
import { Interval, members } from "../values/sets.ts";
import { EMPTY_SET, mappingOf, type TlaValue } from "../values/value.ts";
import { agreesInAnyOrder } from "./any-order.ts";
import { type Callback, type Host, type LibraryModule, taking } from "./native.ts";
import { fromLeft } from "./sequences.ts";

/** An operator that expands to a term, like a macro. Its arguments may be actions, or may stay unevaluated. */
export interface MacroOperator {
  readonly arities: readonly number[];
  readonly termOf: (args: readonly Term[], place: SourceLocation) => Term;
}

export interface ModuleWithForms extends LibraryModule {
  readonly forms?: Readonly<Record<string, MacroOperator>>;
}

/** Returns `CHOOSE x \in set : TRUE`. */
function firstOf(host: Host, operator: string, set: LazyValue): TlaValue {
  const all = members(set);
  const first = all[0] ?? fail(`${operator} cannot be applied to an empty set or function`);
  host.readsOrder(all);
  if (mayBeOpen(host.names, set)) expectFirst(`a ${operator}`, set, 0, () => true);
  return first;
}

function foldSet(this: Host, op: Callback, base: LazyValue, set: LazyValue, commutes: boolean): LazyValue {
  const all = members(set);
  const step = (total: LazyValue, member: TlaValue): LazyValue => op(total, member);
  this.readsOrder(all);
  const result = all.reduce(step, base);
  if (!commutes) expectOrder("an ApaFoldSet", this.names, set, () => agreesInAnyOrder(all, base, step));
  return result;
}

function setAsFunction(this: Host, set: LazyValue): LazyValue {
  const groups: [key: TlaValue, values: TlaValue[]][] = [];
  // Members are sorted, so pairs with the same key are adjacent.
  for (const pair of members(set)) {
    const [key, value] = itemsOf(pair).length === 2 ? itemsOf(pair) : expected("a pair", pair);
    const last = groups.at(-1);
    if (last !== undefined && same(last[0], key)) last[1].push(value);
    else groups.push([key, [value]]);
  }
  return fromEntries(groups.map(([key, values]) => [key, firstOf(this, "SetAsFun", setOf(values))]));
}

const HINT: MacroOperator = { arities: [0], termOf: ([hinted]) => hinted };

export const Apalache: ModuleWithForms = {
  forms: {
    ":=": { arities: [0, 0], termOf: (args, place) => operation("=", args, place) },
    Skolem: HINT,
    Expand: HINT,
    ConstCardinality: HINT,
  },
  operators: {
    Gen: (_size) => EMPTY_SET,
    SetAsFun: setAsFunction,
    MkSeq: taking([0, 1], (length, f) => tabulate(new Interval(1, integer(length)), (at) => f(at))),
    FunAsSeq: (f, length, capacity) =>
      integer(length) > Math.max(0, integer(capacity))
        ? fail(`FunAsSeq: the length ${length} exceeds the capacity ${capacity}`)
        : tabulate(new Interval(1, integer(length)), (at) => apply(f, at)),
    ApaFoldSet: { arities: [2, 0, 0], totalAt: 0, run: foldSet },
    ApaFoldSeqLeft: taking([2, 0, 0], (op, base, s) => fromLeft(op, base, itemsOf(s))),
    Repeat: taking([2, 0, 0], (op, count, base) =>
      fromLeft(op, base, members(new Interval(1, integer(count)))),
    ),
    Guess(set) {
      return firstOf(this, "Guess", set);
    },
  },
};

/** A variant is a function with a single key, its tag. */
export const Variants: ModuleWithForms = {
  forms: {
    // The default is evaluated only if it is needed.
    VariantGetOrElse: {
      arities: [0, 0, 0],
      termOf([tag, variant, otherwise], place) {
        const isTagged = operation("\\in", [tag, operation("DOMAIN", [variant], place)], place);
        return operation("if", [isTagged, operation("apply", [variant, tag], place), otherwise], place);
      },
    },
  },
  operators: {
    Variant: (tag, value) => mappingOf([force(tag)], [force(value)]),
    VariantGetUnsafe: (tag, variant) => apply(variant, force(tag)),
    VariantFilter: (tag, set) =>
      setOf(
        members(set).flatMap((one) => (lookUp(asMapping(one), force(tag)) as TlaValue | undefined) ?? []),
      ),
    UNIT() {
      return this.names.string("U_OF_UNIT");
    },
    VariantTag(variant) {
      return firstOf(this, "VariantTag", domain(variant));
    },
  },
};
