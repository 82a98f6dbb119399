/**
 * Chooses how to split each variable into parts, based on its values in a sample of states. The choice only affects
 * speed, because layout.ts can store any value. Permuting symmetric model values must not change a shape.
 */

import { codeOf } from "../values/code.ts";
import { areSame } from "../values/order.ts";
import type { Symmetry } from "../values/symmetry.ts";
import {
  Atom,
  FiniteSet,
  hasSymmetric,
  isString,
  keysOf,
  Mapping,
  mappingOf,
  type TlaValue,
} from "../values/value.ts";
import { FieldBuckets, fieldOf } from "./buckets.ts";

export type CollectionKind = "set" | "function" | "bag";

export type SplitShape =
  | { readonly kind: "whole" }
  /** A function that always has the keys of `example`. */
  | { readonly kind: "keyed"; readonly example: Mapping; readonly children: readonly SplitShape[] }
  /** A set, or a function whose domain changes, with its members or keys sorted into buckets. */
  | { readonly kind: "sorted"; readonly collection: CollectionKind; readonly buckets: FieldBuckets };

/** Hints from the text of the specification about how it uses its values. */
export interface UsageHints {
  /** The fields by which quantifiers select members, each with its number of uses. */
  readonly sifted: ReadonlyMap<TlaValue, number>;
  readonly subtractsBags: boolean;
}

export const WHOLE: SplitShape = { kind: "whole" };

/** The engine indexes a state variable by at most two owner ids (`perPair`). */
export const OWNERS_MAX = 2;

/** Limits the parts of a variable, because each part costs time in every state. */
const PARTS_MAX = 64;

/** A part with at most this many distinct values in the sample is not split further. */
const FEW_VALUES = 10;

/** A collection with fewer distinct members in the sample is not worth splitting. */
const MEMBERS_MIN = 6;

/** Lists the symmetric model values in a key, in order. Null if a permutation may change that order, as in a set. */
export function symmetricIn(key: TlaValue): Atom[] | null {
  if (!hasSymmetric(key)) return [];
  if (key instanceof Atom) return [key];
  if (!(key instanceof Mapping) || key.keys?.some(hasSymmetric)) return null;
  const within = key.values.map(symmetricIn);
  return within.includes(null) ? null : (within as Atom[][]).flat();
}

/** Returns a function that chooses a variable's shape from its values. `samples` has the values of all variables. */
export function shaperOf(
  samples: readonly (readonly TlaValue[])[],
  symmetry: Symmetry | null,
  usage: UsageHints,
) {
  // The domains of the variables that are functions. Members of such a domain are likely to be processes.
  const domains = samples.flatMap((values) => (haveOneDomain(values) ? [keysOf(values[0])] : []));
  return shapeOf;

  function shapeOf(values: readonly TlaValue[], parts = PARTS_MAX, owners = OWNERS_MAX): SplitShape {
    if (haveOneDomain(values)) return keyed(values, parts, owners);
    if (parts < PARTS_MAX) return WHOLE;
    if (values.every((one) => one instanceof FiniteSet))
      return sorted(
        "set",
        values.map(({ members }) => members),
        owners,
      );
    if (!values.every((one) => one instanceof Mapping)) return WHOLE;
    const isBag = usage.subtractsBags && values.every((one) => one.values.every(isCount));
    return sorted(isBag ? "bag" : "function", values.map(keysOf), owners);
  }

  function keyed(values: readonly Mapping[], parts: number, owners: number): SplitShape {
    const example = values[0];
    const keys = keysOf(example);
    const needed = keys.map((key) => symmetricIn(key)?.length ?? Number.POSITIVE_INFINITY);
    if (keys.length > parts || needed.some((count) => count > owners)) return WHOLE;
    if (symmetry?.preserves(new FiniteSet(keys)) === false) return WHOLE;
    // Each field of a record gets its own shape. Entries under other keys, such as processes, share one shape.
    const groups = keys.map((key, at) => (isString(key) ? key : needed[at]));
    const shapes = new Map<unknown, SplitShape>();
    for (const group of new Set(groups)) {
      const within = [
        ...new Set(values.flatMap((one) => one.values.filter((_, at) => groups[at] === group))),
      ];
      const hasFew = distinct(within).length <= FEW_VALUES;
      const left = owners - needed[groups.indexOf(group)];
      shapes.set(group, hasFew ? WHOLE : shapeOf(within, parts / keys.length, left));
    }
    return { kind: "keyed", example, children: groups.map((group) => shapes.get(group)!) };
  }

  function sorted(
    collection: CollectionKind,
    lists: readonly (readonly TlaValue[])[],
    owners: number,
  ): SplitShape {
    const members = distinct(lists.flat()).filter((one) => one instanceof Mapping);
    if (members.length < MEMBERS_MIN || lists.every(({ length }) => length <= 2)) return WHOLE;
    let fields: TlaValue[] = [];
    let labels: Mapping[] = [];
    for (const field of candidates(members)) {
      const finer = labelsOf(members, [...fields, field]);
      if (finer.length < PARTS_MAX && finer.every((label) => symmetricIn(label)!.length <= owners))
        [fields, labels] = [[...fields, field], finer];
    }
    return labels.length < 2
      ? WHOLE
      : { kind: "sorted", collection, buckets: new FieldBuckets(fields, labels) };
  }

  /** Returns the fields to bucket by, best first: tags such as `type`, processes, and fields that quantifiers test. */
  function candidates(members: readonly Mapping[]): TlaValue[] {
    const fields = new Set(members.flatMap((one) => one.keys?.filter(isString) ?? keysOf(one)));
    const scored = [...fields].map((field) => {
      const all = members.flatMap((one) => fieldOf(one, field) ?? []);
      const values = [...new Set(all)];
      if (!values.every(isScalar)) return { field, score: 0 };
      const areNames = values.every((one) => one instanceof Atom);
      const isProcess = domains.some(
        (keys) => values.every((one) => keys.includes(one)) && (areNames || keys.length === values.length),
      );
      const isTag = areNames && all.length === members.length && !isProcess && !values.some(hasSymmetric);
      const share = all.length / members.length;
      return {
        field,
        score: (isTag ? 100 : isProcess ? 3 * share : 0) + (usage.sifted.get(field) ?? 0),
      };
    });
    return scored
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .map(({ field }) => field);
  }

  /** Returns the bucket labels of `members`. Adds their images under symmetry, but stops at about PARTS_MAX labels. */
  function labelsOf(members: readonly Mapping[], fields: readonly TlaValue[]): Mapping[] {
    const labels = new Map<string, Mapping>();
    for (const member of members) {
      const keys = keysOf(member).filter((key) => fields.includes(key));
      const label = mappingOf(
        keys,
        keys.map((key) => fieldOf(member, key)!),
      );
      if (label.values.every(isScalar)) labels.set(codeOf(label), label);
    }
    for (const label of labels.values())
      if (labels.size < PARTS_MAX)
        for (const other of symmetry?.neighbours(label) ?? []) labels.set(codeOf(other), other as Mapping);
    return [...labels.values()];
  }
}

export function isCount(value: TlaValue): boolean {
  return typeof value === "number" && value > 0;
}

export function hasKeysOf(example: Mapping, value: TlaValue): value is Mapping {
  return (
    value instanceof Mapping &&
    value.values.length === example.values.length &&
    areSame(value.keys, example.keys)
  );
}

export function distinct(values: readonly TlaValue[]): TlaValue[] {
  return [...new Map(values.map((value) => [codeOf(value), value])).values()];
}

function haveOneDomain(values: readonly TlaValue[]): values is readonly Mapping[] {
  const [first] = values;
  return first instanceof Mapping && first.values.length > 0 && values.every((one) => hasKeysOf(first, one));
}

function isScalar(value: TlaValue): boolean {
  return typeof value !== "object" || value instanceof Atom;
}
