/**
 * Chooses the bucket for a member of a split collection, from the node ids or node names that the member contains.
 * Symmetry reduction requires that renaming a member moves it to the bucket of the renamed ids. Any rule with that
 * property is correct; this rule keeps the messages for one node together.
 */
import { isCollection, isIndexed, isRecord } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { type Id, isId } from "../../spec/values/ids.ts";
import { isValueObject } from "../../spec/values/value.ts";
import type { PartWrite } from "./split.ts";

const RECEIVER = /^m?(?:to|dest|destination|dst|receiver|recipient|target)$/i;
const SENDER = /^m?(?:from|source|src|sender)$/i;

const OTHER_RANK = 2;

function rankOf(field: string): number {
  return RECEIVER.test(field) ? 0 : SENDER.test(field) ? 1 : OTHER_RANK;
}

/** A number or string that a spec uses for a node instead of an id. Symmetry does not rename it. */
export type NodeName = string | number;

export function isName(value: unknown): value is NodeName {
  return typeof value === "string" || Number.isSafeInteger(value);
}

export interface NodeBuckets {
  /**
   * The bucket variables, each indexed by some id sets (its owners). A member goes to the first variable for which it
   * contains an id from every owner set. The last variable has no owners, so it accepts any member.
   */
  readonly variables: readonly StateVariable[];
  /**
   * `names` lists the numbers or strings that stand for nodes. `named` has a bucket variable for each pair (receiver,
   * sender) of them. A member goes to one of `variables` only if no variable in `named` fits it.
   */
  readonly names: readonly NodeName[];
  readonly named: readonly StateVariable[];
}

/** Returns the fields of a record or value object: the receiver, the sender, then the others by name. */
function fieldsOf(key: unknown): [string, unknown][] {
  const fields = isRecord(key) ? key.toObject() : isValueObject(key) ? key : {};
  return Object.entries(fields).sort(([a], [b]) => rankOf(a) - rankOf(b) || (a < b ? -1 : 1));
}

/** Returns the ids among a key's items or fields. If no field is an id, searches nested records such as a header. */
export function idsIn(key: unknown): Id[] {
  if (isId(key)) return [key];
  if (isCollection(key) && isIndexed(key)) return key.toArray().filter(isId);
  const values = fieldsOf(key).map(([, value]) => value);
  if (values.some(isId)) return values.filter(isId);
  return values.flatMap((value) => fieldsOf(value).map(([, inner]) => inner)).filter(isId);
}

/** Returns the names of a message's receiver and sender; null if it has neither. If it has one, returns that twice. */
export function namesIn(key: unknown): readonly [NodeName, NodeName] | null {
  const [first, second] = fieldsOf(key)
    .filter(([field]) => rankOf(field) < OTHER_RANK)
    .map(([, value]) => value)
    .filter(isName);
  return first === undefined ? null : [first, second ?? first];
}

export type Bucket = Pick<PartWrite, "kind" | "slot">;

export function bucketOf({ variables, names, named }: NodeBuckets, key: unknown): Bucket {
  const [to = -1, from = -1] =
    names.length === 0 ? [] : (namesIn(key) ?? []).map((name) => names.indexOf(name));
  if (to >= 0 && from >= 0) {
    const kind = named[to * names.length + from];
    return { kind, slot: kind.firstSlot };
  }
  const ids = idsIn(key);
  for (const kind of variables) {
    const left = [...ids];
    // Match the owners from last to first, because the first id is the receiver, which is a link's last owner.
    const owners: Id[] = [];
    for (const { name } of kind.owners.toReversed()) {
      const at = left.findIndex(({ set }) => set === name);
      if (at >= 0) owners.unshift(...left.splice(at, 1));
    }
    if (owners.length === kind.owners.length) return { kind, slot: kind.locate(owners) };
  }
  throw new Error("bug in dscheck: a Set or Map has no storage for members that contain no ids");
}
