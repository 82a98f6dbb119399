/**
 * Plans how to split a variable that holds Sets and Maps into parts, from sample values. A plan affects only the speed
 * of a search, never its result: if a value does not fit the plan, the search restarts.
 */
import { type Map as ImmutableMap, type Set as ImmutableSet, isList, isRecord } from "immutable";
import { type IdSet, isId } from "../../spec/values/ids.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { fieldOf, SHAPE } from "../evaluation/observe.ts";
import { idsIn, isName, type NodeName, namesIn } from "./buckets.ts";
import { isPlainMap, isPlainSet } from "./split.ts";

/** How a value is split. It is JSON, because threads and checkpoints share it. Id sets are given by ordinal. */
export type SplitRule =
  | { readonly by: "nothing" }
  | { readonly by: "id"; readonly set: number }
  | { readonly by: "key"; readonly keys: readonly (string | number)[] }
  | {
      readonly by: "member";
      readonly isMap: boolean;
      readonly buckets: readonly (readonly number[])[];
      /** Set if messages name nodes by numbers or strings. Each pair of these names gets a bucket too. */
      readonly names?: readonly NodeName[];
    }
  | {
      readonly by: "field";
      /** The name of the record type; null for value objects. */
      readonly type: string | null;
      readonly fields: readonly (readonly [string, SplitRule])[];
    };

/** The plans of the split variables, by ordinal. UNSPLIT marks a variable that must stay whole. */
export type Splits = Readonly<Record<number, SplitRule>>;

export const UNSPLIT: SplitRule = { by: "nothing" };

/** A state variable that is added by splitting has at most this many slots. */
const PARTS_MAX = 100;

/** The most node names to make buckets for. The limit is low because each pair of names adds a state variable. */
const NAMES_MAX = 7;

/** A Set with at most this many possible ids, numbers or strings stays whole. A larger Set gets one bucket. */
const SIMPLE_MEMBERS_MAX = 8;

/** Returns a splitting plan that fits all the sample `values`. Their order does not affect the result. */
export function planFor(values: readonly unknown[], sets: readonly IdSet[]): SplitRule {
  if (values.every(isPlainMap)) return planForMaps(values, sets);
  if (values.every(isPlainSet)) return planForSets(values, sets);
  const [first] = values;
  if (!isRecord(first) && !isValueObject(first)) return UNSPLIT;
  const shape = fieldOf(first, SHAPE);
  if (values.some((value) => fieldOf(value, SHAPE) !== shape)) return UNSPLIT;
  const type = isRecord(first) ? recordTypeOf(first as never) : null;
  const fields = (type?.fields ?? Object.keys(first).sort()).map(
    (field) => [field, planFor([...new Set(values.map((value) => fieldOf(value, field)))], sets)] as const,
  );
  if (fields.every(([, plan]) => plan === UNSPLIT)) return UNSPLIT;
  return { by: "field", type: type?.name ?? null, fields };
}

/** Like `planFor`, for a per-node variable. Each node's Set or Map gets one bucket, so that it can be read by key. */
export function planForEachNode(values: readonly unknown[]): SplitRule {
  const isMap = values.every(isPlainMap);
  if (isMap ? values.every(({ size }) => size === 0) : !values.every(isPlainSet) || areFewAndSimple(values))
    return UNSPLIT;
  return { by: "member", isMap, buckets: [[]] };
}

function planForMaps(maps: readonly ImmutableMap<unknown, unknown>[], sets: readonly IdSet[]): SplitRule {
  const keys = [...new Set(maps.flatMap((map) => [...map.keys()]))];
  if (keys.length === 0) return UNSPLIT;
  const set = sets.find((one) => keys.every((key) => isId(key) && one.has(key)));
  if (set !== undefined && set.size <= PARTS_MAX) return { by: "id", set: set.ordinal };
  const areFixed = keys.length <= PARTS_MAX && maps.every(({ size }) => size === keys.length);
  if (areFixed && keys.every(isName)) return { by: "key", keys: keys.sort() };
  return { by: "member", isMap: true, buckets: bucketsFor(keys, sets), ...namesFor(keys) };
}

function planForSets(all: readonly ImmutableSet<unknown>[], sets: readonly IdSet[]): SplitRule {
  if (areFewAndSimple(all)) return UNSPLIT;
  const members = all.flatMap((set) => [...set]);
  const buckets = members.every(isSimple) ? [[]] : bucketsFor(members, sets);
  return { by: "member", isMap: false, buckets, ...namesFor(members) };
}

const isSimple = (member: unknown): boolean => !(isRecord(member) || isValueObject(member) || isList(member));

function areFewAndSimple(all: readonly ImmutableSet<unknown>[]): boolean {
  const members = new Set(all.flatMap((set) => [...set]));
  return members.size <= SIMPLE_MEMBERS_MAX && [...members].every(isSimple);
}

/**
 * Returns the bucket variables to create, each as the list of id sets that index it. For each key, there is a variable
 * indexed by the sets of the key's first two ids. The last list is empty: that variable takes all other keys.
 */
function bucketsFor(keys: readonly unknown[], sets: readonly IdSet[]): number[][] {
  const found = new Map<string, number[]>([["", []]]);
  for (const key of keys) {
    const owners = idsIn(key)
      .slice(0, 2)
      .map((id) => sets.find((set) => set.has(id))!);
    while (owners.reduce((count, { size }) => count * size, 1) > PARTS_MAX) owners.pop();
    const ordinals = owners.map(({ ordinal }) => ordinal);
    found.set(ordinals.join(), ordinals);
  }
  return [...found.values()].sort((a, b) => b.length - a.length || (a.join() < b.join() ? -1 : 1));
}

/** The keys are messages. Returns the numbers and strings used as their senders or receivers; {} if none or too many. */
function namesFor(keys: readonly unknown[]): { readonly names?: NodeName[] } {
  const names = [...new Set(keys.flatMap((key) => namesIn(key) ?? []))];
  // Sort by JSON, because 1 and "1" are different names.
  names.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  return names.length === 0 || names.length > NAMES_MAX ? {} : { names };
}

/** Returns a number that is greater for a plan that splits more. */
export function finenessOf(plan: SplitRule): number {
  if (plan.by === "field") return plan.fields.reduce((sum, [, field]) => sum + finenessOf(field), 0);
  if (plan.by === "member") return plan.buckets.length + (plan.names?.length ?? 0) ** 2;
  return plan.by === "nothing" ? 0 : 1;
}
