/** The ranges of the parameters of actions and properties. */
import { type Map as ImmutableMap, isMap } from "immutable";
import { SpecError } from "../errors.ts";
import type { State } from "../state/state.ts";
import { StateVariable } from "../state/state-variable.ts";
import type { Cell } from "../state/variables.ts";
import { deferredLength } from "../values/deferred.ts";
import { show } from "../values/show.ts";
import { grouped, INSTANCES_MAX, listWithin } from "../values/sizes.ts";
import { Unordered } from "../values/unordered.ts";
import type { Binding, ComputedBinding } from "./definitions.ts";

export type Range<T> = Iterable<T>;
export type Ranges = Readonly<Record<string, Range<unknown>>>;
type ElementOf<R> = R extends Iterable<infer T> ? T : never;
/** One value for each range, by name. */
export type OneOfEach<R extends Ranges> = { readonly [K in keyof R]: ElementOf<R[K]> };

export type ComputedRanges<R extends Ranges> = Readonly<
  Record<string, (state: State, fixed: OneOfEach<R>) => Range<unknown>>
>;
export type OneOfEachComputed<C> = {
  readonly [K in keyof C]: C[K] extends (...given: never[]) => infer R ? ElementOf<R> : never;
};

/** Ranges of an action, of which some are cells that hold a collection. */
export type CellRanges = Readonly<Record<string, Range<unknown> | Cell<Range<unknown>>>>;
type MemberOf<C> = C extends ImmutableMap<infer Key, infer _> ? Key : ElementOf<C>;
export type OneOfEachCell<R extends CellRanges> = {
  readonly [K in keyof R]: R[K] extends Cell<infer C> ? MemberOf<C> : ElementOf<R[K]>;
};

/** Returns the fixed ranges, and a computed range for each cell: the members of its Set, or the keys of its Map. */
export function fixedAndCells(action: string, ranges: CellRanges): [Ranges, ComputedBinding[]] {
  const fixed: [string, Range<unknown>][] = [];
  const cells: ComputedBinding[] = [];
  for (const [name, range] of Object.entries(ranges))
    if (isCell(range)) cells.push({ name, values: (state) => membersIn(state.get(range)) });
    else if (cells.length === 0) fixed.push([name, range]);
    // Cell ranges are moved behind the fixed ranges, so the spec must already list them last. Otherwise the order of
    // parameters would change. Traces show that order, and faults use it to decide which node takes the step.
    else
      throw new SpecError(
        `${action}: the parameter ${cells[0].name} takes its values from an m.cell() variable, so it must come after the parameter ${name}; make ${cells[0].name} the last parameter. If ${cells[0].name} is the node that takes the step, also add the option { by: "${cells[0].name}" }`,
      );
  return [Object.fromEntries(fixed), cells];
}

export function isCell(range: unknown): range is Cell<Range<unknown>> {
  if (typeof range !== "object" || range === null || !Object.hasOwn(range, "kind")) return false;
  const { kind } = range as { readonly kind: unknown };
  return kind instanceof StateVariable && kind.role === "cell";
}

function membersIn(collection: Range<unknown>): Range<unknown> {
  return isMap(collection) ? collection.keySeq() : collection;
}

export function bindingsOf(declared: string, ranges: Ranges): Binding[] {
  return Object.entries(ranges).map(([name, values]) => {
    const length = deferredLength(values) ?? 0;
    if (length > INSTANCES_MAX)
      throw new SpecError(
        `${declared}: the parameter ${name} has ${grouped(length)} values, and the limit is ${grouped(INSTANCES_MAX)} instances; use fewer members, or test a quorum with count()`,
      );
    if (values instanceof Unordered) return { name, values: Unordered.itemsOf(values) };
    if ((values as { readonly kind?: unknown })?.kind instanceof StateVariable)
      throw new SpecError(
        `${declared}: the parameter ${name} cannot take its values from a state variable here; read the variable with s.get() instead. A parameter can take its values from a variable only in an action, and only from an m.cell()`,
      );
    if (typeof values?.[Symbol.iterator] !== "function")
      throw new SpecError(
        `${declared}: the range of the parameter ${name} must be an id set, an array or a collection, got ${show(values)}`,
      );
    return { name, values: listWithin(values, `values of the parameter ${name} of ${declared}`) };
  });
}
