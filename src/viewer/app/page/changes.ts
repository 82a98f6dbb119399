/**
 * Compares two states as a tree. Each node holds a value before and after a step, and its children are computed on
 * demand. Lists are aligned, so that removing the first item does not mark all other items as changed.
 */

import type { Itf, ItfState } from "../../../engine/step/trace.ts";
import type { ValueChange } from "../../../report/changes.ts";
import {
  commonItems,
  fieldText,
  format,
  type ItfEntries,
  listItems,
  mapEntries,
  ownerText,
  recordFields,
  same,
  setMembers,
  tupleItems,
} from "../../../report/itf.ts";
import { isOfView, viewsFirst } from "../../../report/library.ts";
import { position } from "../../../report/notation.ts";

export type Mark = "same" | "changed" | "added" | "removed";

export interface MarkedChange extends ValueChange {
  /** The last segment of the path, as it is displayed: `log`, `[2]`, `n1`. */
  readonly label: string;
  readonly mark: Mark;
}

export function difference(
  label: string,
  path: string,
  before: Itf | undefined,
  after: Itf | undefined,
): MarkedChange {
  const mark =
    before === undefined
      ? "added"
      : after === undefined
        ? "removed"
        : same(before, after)
          ? "same"
          : "changed";
  return { label, path, mark, before, after };
}

/** Returns one node for each variable. If `before` is null (the initial state), all nodes are marked `same`. */
export function differencesOf(before: ItfState | null, after: ItfState): MarkedChange[] {
  return viewsFirst(
    Object.entries(after).map(([name, value]) =>
      difference(name, name, before === null ? value : before[name], value),
    ),
  );
}

/** Returns the children of a tree node. There are none for a leaf, or if the value's type changed in the step. */
export function childrenOf({ path, before, after, mark }: MarkedChange): MarkedChange[] {
  const kind = kindOf(after ?? before ?? null);
  if (kind === "leaf" || (mark === "changed" && kindOf(before!) !== kind)) return [];
  const [old, now] = [before ?? null, after ?? null];
  if (kind === "list") return aligned(path, listItems(old) ?? [], listItems(now) ?? []);
  if (kind === "tuple") return aligned(path, tupleItems(old) ?? [], tupleItems(now) ?? []);
  return keyed(entriesOf(old), entriesOf(now), (key) => {
    if (kind === "map") return [ownerText(key), `${path}[${ownerText(key)}]`];
    return kind === "set" ? ["", `${path}{}`] : [String(key), `${path}.${fieldText(key)}`];
  });
}

/** Whether a value is a non-empty collection or record. */
export function hasParts(value: Itf | undefined): boolean {
  if (value === undefined || kindOf(value) === "leaf") return false;
  const parts = mapEntries(value) ?? setMembers(value) ?? tupleItems(value) ?? listItems(value);
  return (parts ?? Object.keys(value as object)).length > 0;
}

/** Counts the changed leaves under a node. */
export function changeCount(one: MarkedChange): number {
  if (one.mark === "same") return 0;
  if (one.mark !== "changed") return 1;
  const children = childrenOf(one).filter(({ mark }) => mark !== "same");
  return children.length === 0 ? 1 : children.reduce((sum, child) => sum + changeCount(child), 0);
}

/** Whether the node's path or one of its values contains `text`, ignoring case. */
export function matches({ path, before, after }: MarkedChange, text: string): boolean {
  const wanted = text.toLowerCase();
  const texts = [
    path,
    ...[before, after].filter((value) => value !== undefined).map((value) => format(value)),
  ];
  return texts.some((one) => one.toLowerCase().includes(wanted));
}

type Kind = "map" | "set" | "tuple" | "list" | "record" | "leaf";

function kindOf(value: Itf): Kind {
  if (mapEntries(value) !== null) return "map";
  if (setMembers(value) !== null) return "set";
  if (tupleItems(value) !== null) return "tuple";
  if (listItems(value) !== null) return "list";
  return recordFields(value) === null ? "leaf" : "record";
}

/** Returns the entries of a map or the fields of a record. A member of a set is its own key. */
function entriesOf(value: Itf): ItfEntries {
  const members = setMembers(value)?.map((member) => [member, member] as const);
  return mapEntries(value) ?? members ?? Object.entries(recordFields(value) ?? {});
}

function keyed(
  before: ItfEntries,
  after: ItfEntries,
  names: (key: Itf) => [label: string, path: string],
): MarkedChange[] {
  const old = new Map(before.map(([key, value]) => [JSON.stringify(key), value]));
  const now = new Set(after.map(([key]) => JSON.stringify(key)));
  const made = after.map(([key, value]) => difference(...names(key), old.get(JSON.stringify(key)), value));
  const gone = before
    .filter(([key]) => !now.has(JSON.stringify(key)))
    .map(([key, value]) => difference(...names(key), value, undefined));
  return [...made, ...gone];
}

/**
 * Compares two lists item by item. A removal and an insertion at the same position count as one changed item. Items are
 * labelled with their index in `after`, or with their old index if they were removed.
 */
function aligned(path: string, before: readonly Itf[], after: readonly Itf[]): MarkedChange[] {
  const made: MarkedChange[] = [];
  const add = (at: number, old: Itf | undefined, now: Itf | undefined): void => {
    made.push(difference(`[${position(at)}]`, `${path}[${position(at)}]`, old, now));
  };
  // Equal entries of a library's log are still different entries, so its lists are compared by position.
  const common = isOfView(path) ? [] : commonItems(before, after);
  let [i, j] = [0, 0];
  for (const [oldCommon, nowCommon] of [...common, [before.length, after.length] as const]) {
    for (; i < oldCommon && j < nowCommon; i++, j++) add(j, before[i], after[j]);
    for (; i < oldCommon; i++) add(i, before[i], undefined);
    for (; j < nowCommon; j++) add(j, undefined, after[j]);
    if (i < before.length && j < after.length) add(j++, before[i++], after[nowCommon]);
  }
  return made;
}
